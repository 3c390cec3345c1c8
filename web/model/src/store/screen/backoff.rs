//! The backoff and the probe that the Backoff diagram shows.

mod words;

pub(crate) use words::{Teller, direct_repair_text};

use super::Screen;
use crate::store::run::playback::Playback;
use crate::store::study::lesson::Lesson;
use diagram::backoff::Probes;
use diagram::request::backoff::ShownBackoff;
use diagram::request::look::Diagram;
use what_if::strategies::BackoffComparison;

impl Screen<'_> {
    /// Returns `None` unless Backoff is the diagram, and has a backoff to show.
    pub(crate) fn shown_backoff(&self) -> Option<ShownBackoff> {
        let choice = self.diagram();
        if choice.diagram != Diagram::Backoff {
            return None;
        }
        let comparison =
            self.run.backoff(&choice.focus, self.hides_open_backoffs(), self.depth())?;
        let count = comparison.probe_count();
        Some(ShownBackoff { comparison, probe: choice.probe.unwrap_or(count).clamp(1, count) })
    }

    /// Returns the shown backoff if the playback controls go through its probes. Predict needs them
    /// for the run.
    pub(crate) fn stepped_backoff(&self) -> Option<ShownBackoff> {
        self.shown_backoff()
            .filter(|_| !self.holds_back_answers() && self.shown_question().is_none())
    }

    /// Returns the backoff whose probe the narration and the step counter are about. While the run
    /// plays, they are about the run.
    pub(crate) fn narrated_backoff(&self, playback: &Playback) -> Option<ShownBackoff> {
        let is_run_playing = playback.is_playing() && !playback.is_playing_probes();
        self.stepped_backoff().filter(|_| !is_run_playing)
    }

    /// Returns whether a backoff that has not ended could reveal the answer to a question.
    pub(crate) fn hides_open_backoffs(&self) -> bool {
        self.holds_back_answers() || self.study.lesson.as_ref().is_some_and(Lesson::shows_premise)
    }

    /// Returns whether to offer the diagram of the backoff that *Cause a rejection* has played.
    pub fn offers_backoff(&self) -> bool {
        self.run.finished_backoff().is_some() && self.can_open_backoff()
    }

    /// Returns whether a button may lead to the Backoff diagram. The switch is the way back.
    pub(crate) fn can_open_backoff(&self) -> bool {
        self.offers.actions.chooses_diagram
            && self.run.lab().is_interactive()
            && self.diagram().diagram != Diagram::Backoff
    }

    pub(crate) fn teller<'b>(&self, shown: &'b ShownBackoff) -> Teller<'b> {
        let BackoffComparison { position, term, .. } = *shown.comparison;
        let repair = self.run.direct_repair(&self.diagram().focus);
        let later_repair = repair.filter(|it| it.position > position);
        let nodes = self.run.lab().node_summaries();
        let has_later_leader = status::leader(&nodes).is_some_and(|it| it.term > term);
        let is_earlier = later_repair.is_some() || has_later_leader;
        Teller { probes: self.probes(shown), is_earlier, later_repair }
    }

    pub(crate) fn probes<'b>(&self, shown: &'b ShownBackoff) -> Probes<'b> {
        let (locale, depth) = (self.view.prefs.locale, self.depth());
        Probes { backoff: &shown.comparison, probe: shown.probe, locale, depth }
    }
}
