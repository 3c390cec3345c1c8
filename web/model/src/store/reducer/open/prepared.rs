//! Opens the scenarios that Learn lists, and a rule's story with the rule on.
#[cfg(test)]
mod tests;

use crate::i18n::Locale;
use crate::store::Store;
use crate::store::base::prefs::Depth;
use crate::store::base::stories;
use crate::store::run::setup::{Setup, Source};
use timeline::Timeline;

impl Store {
    pub(super) fn open_at_first_mark(&mut self, id: &str) {
        self.view.panel = None;
        if !self.start(Setup::of_script(Source::BuiltIn(id.to_owned()))) {
            return;
        }
        self.run.origin.is_in_url = true;
        self.selection.diagram = self.run.setup.notes.diagram.clone();
        if self.run.has_captions() {
            self.player().start_tour();
            self.player().start_at_first_mark();
        }
    }

    /// The run opens at the step at which the rule first makes a difference.
    pub(super) fn turn_rule_on(&mut self) {
        let (story, rule) = (&self.run.setup.notes.text, self.run.setup.story());
        let Some(script) = rule.and_then(|rule| stories::with_rule_on(story, rule)) else {
            return;
        };
        let (harmful, depth) = (self.run.timeline.clone(), self.screen().depth());
        self.restart(&|setup| setup.source = Source::Custom(script.clone()));
        let run = &mut self.run;
        (run.origin.is_user_script, run.user.has_moved, run.origin.telling.is_told_by_marks) =
            (true, true, true);
        run.origin.telling.varied_story = rule;
        if let Some(position) = first_difference(harmful, run.timeline.clone(), depth) {
            self.player().seek(position);
        }
    }
}

/// Returns the first step at which two runs differ in a way that the narration tells.
fn first_difference(mut a: Timeline, mut b: Timeline, depth: Depth) -> Option<usize> {
    let headline = |run: &Timeline| {
        narration::describe_step(run.lab(), run.events(), depth).headline_text(Locale::EN)
    };
    a.seek(0);
    b.seek(0);
    while a.position() < a.len().min(b.len()) && a.step() && b.step() {
        if a.events() != b.events() && headline(&a) != headline(&b) {
            return Some(b.position());
        }
    }
    None
}
