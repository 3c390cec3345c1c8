//! The one value that describes what is on the screen.
//!
//! A link, the address bar, an embed, a saved run and a slide all hold its lines. Whatever changes
//! the words or the picture belongs in one of its parts, or it is lost in all of them.

use super::Screen;
use super::choices::Choices;
use crate::store::base::lines::{LineWriter, Lines};
use crate::store::lectures::stored_view::Illustrated;
use crate::store::run::playback::Playback;
use crate::store::run::stored::StoredRun;
use crate::store::run::undo::record::RunRecord;
use activity::fields;
use course::link::Link;

/// The field of a link that has the lines.
const FIELD: &str = "screen";
/// The line that has the version of the format. Earlier releases did not write it.
const VERSION: &str = "screen";

#[derive(Clone)]
pub(crate) struct ScreenState {
    /// `None` if something else names the run and the position: a URL's query, a card or a slide.
    pub(in crate::store) run: Option<StoredRun>,
    /// `None` on a card, whose lesson decides how its run is told.
    pub(in crate::store) record: Option<RunRecord>,
    pub(in crate::store) choices: Choices,
    /// `None` unless the state is shown apart from its lesson and its marks, as on a slide.
    pub(in crate::store) illustrated: Option<Illustrated>,
}

impl Screen<'_> {
    /// Returns the state for this browser.
    pub(in crate::store) fn state_to_save(&self, playback: &Playback) -> ScreenState {
        let (run, record) = (Some(self.run.to_saved()), Some(self.run.record()));
        ScreenState { run, record, choices: self.choices(playback), illustrated: None }
    }

    /// Returns the state for somebody else, without the run.
    pub(in crate::store) fn state_to_share(&self, playback: &Playback) -> ScreenState {
        let mut record = self.run.record();
        record.keep_for_others(&self.run.timeline);
        let choices = Choices { depth: None, is_stepping: false, ..self.choices(playback) };
        ScreenState { run: None, record: Some(record), choices, illustrated: None }
    }

    pub(super) fn state_with_run(&self, playback: &Playback) -> ScreenState {
        let run = Some(self.run.to_shared(self.view.prefs.locale));
        ScreenState { run, ..self.state_to_share(playback) }
    }
}

impl ScreenState {
    /// Writes everything but the script and the position, which have their own places.
    pub(in crate::store) fn write(&self, lines: &mut LineWriter) {
        if let Some(illustrated) = &self.illustrated {
            illustrated.write(lines);
        }
        lines.value(VERSION, &1);
        if let Some(run) = &self.run {
            run.write(lines);
        }
        if let Some(record) = &self.record {
            record.write(lines);
        }
        self.choices.write(lines);
    }

    pub(super) fn to_lines(&self) -> Vec<String> {
        let mut lines = LineWriter::default();
        self.write(&mut lines);
        lines.into_list()
    }

    /// Returns whether `lines` have a state. Those of earlier releases have only parts of one.
    pub(in crate::store) fn is_in(lines: Lines) -> bool {
        lines.value(VERSION).is_some()
    }

    /// Adds the state to `link`, which gets the script and the position of the run.
    pub(super) fn add_to(self, mut link: Link) -> Link {
        let lines = self.to_lines();
        fields::push(&mut link.view, FIELD, &Vec::from_iter(lines.iter().map(String::as_str)));
        if let Some(run) = self.run {
            (link.script, link.position) = (run.script, run.position);
        }
        link
    }

    /// Returns the text of the lines in a link. It is empty for a link of an earlier release.
    pub(crate) fn lines_of(link: &Link) -> String {
        fields::all(&link.view, FIELD).next().unwrap_or_default().join("\n")
    }
}
