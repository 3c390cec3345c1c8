//! Keeps the captions of a script when its run is written out, linked or presented.
#[cfg(test)]
mod tests;

use super::{MarkNote, Source};
use crate::i18n::Locale;
use crate::store::base::scenarios::DEFAULT_SCENARIO;
use crate::store::run::RunState;
use script::{Caption, Captions};
use sorting::SortWithKey;
use std::rc::Rc;

impl RunState {
    /// Returns whether the run has captions that the app shows.
    pub(in crate::store) fn has_captions(&self) -> bool {
        let is_default = self.setup.source == Source::BuiltIn(DEFAULT_SCENARIO.to_owned());
        !is_default && self.lab().is_interactive() && !self.setup.notes.captions.is_empty()
    }

    /// Iterates over the position and the caption of each captioned mark on the current branch.
    pub(crate) fn captioned_marks(&self) -> impl Iterator<Item = (usize, &Caption)> {
        let marks = self.marks().filter(|_| self.has_captions());
        marks.filter_map(|mark| Some((mark.position, mark.caption.as_ref()?)))
    }

    /// Returns whether the script has captioned marks and the user has not moved since it opened.
    /// In that case a presentation starts at the first mark instead of the current position.
    pub(in crate::store) fn awaits_presentation(&self) -> bool {
        let is_untouched = !self.user.has_moved && self.position() == self.setup.start_position;
        is_untouched && self.captioned_marks().next().is_some()
    }

    /// Makes these positions and captions the marks of the run, as if its script had them.
    pub(in crate::store) fn replace_marks(&mut self, mut marks: Vec<(usize, &str)>) {
        if !self.lab().is_interactive() {
            return;
        }
        marks.sort_with_key(|(position, _)| *position);
        marks.dedup_by_key(|(position, _)| *position);
        let (here, notes) = (self.timeline.position(), Rc::make_mut(&mut self.setup.notes));
        (notes.marks, notes.captions) = (Vec::new(), Vec::new());
        for (line, (position, text)) in (notes.text.lines().count() + 1..).zip(marks) {
            let name = format!("slide-{position}");
            if self.timeline.named(&name).is_none() {
                self.timeline.seek(position);
                self.timeline.name_position(&name);
            }
            let caption = Caption { line, position, text: text.into(), others: Vec::new() };
            notes.captions.push(caption.clone());
            notes.marks.push(MarkNote {
                name: name.into(),
                line,
                position,
                caption: Some(caption),
                withheld: Default::default(),
            });
        }
        self.timeline.seek(here);
    }

    /// Returns the run as a script, with the captions that apply to the current branch. For an etcd
    /// test script or a trace, returns the original text.
    pub fn to_script(&self) -> String {
        self.write_script(Caption::clone)
    }

    /// Returns the script to put in a link. For a built-in scenario, it includes only the captions
    /// in `locale`, because all translations would make the link too long for many programs.
    pub(crate) fn to_short_script(&self, locale: Locale) -> String {
        if !matches!(self.setup.source, Source::BuiltIn(_)) {
            return self.to_script();
        }
        self.write_script(|caption| Caption {
            text: caption.text_in(locale.tag()).into(),
            others: Vec::new(),
            ..*caption
        })
    }

    /// Writes the run as a script, passing each caption through `convert`.
    fn write_script(&self, convert: impl Fn(&Caption) -> Caption) -> String {
        if !self.has_captions() {
            return self.to_bare_script();
        }
        let notes = &self.setup.notes;
        let opening = notes.caption_at(0);
        let shown = self.placed_captions().map(|(_, caption)| caption);
        let others = Vec::from_iter(shown.filter(|it| Some(*it) != opening).map(&convert));
        let opening = opening.map(&convert);
        let captions = Captions {
            opening: opening.as_ref(),
            others: others.iter().collect(),
            mark_lines: self.marks().map(|mark| (&*mark.name, mark.line)).collect(),
        };
        script::write_captioned(&self.timeline, &captions)
    }
}
