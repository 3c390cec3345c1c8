//! Opens the Backoff diagram, and lets the playback controls go through its probes.

use crate::action::{Direction, Time};
use crate::store::Store;
use diagram::request::backoff::ShownBackoff;
use diagram::request::look::Diagram;
use raft_core::NodeId;

impl Store {
    /// Handles an action on time that applies to the probes. Returns `false` if it is for the run.
    pub(super) fn reduce_probes(&mut self, time: &Time) -> bool {
        let is_playing_probes = self.playback.is_playing_probes();
        let is_free_play = self.study.lesson.is_none() && self.study.path_position.is_none();
        let direction = match *time {
            Time::Elapsed(ms) if is_playing_probes => {
                self.continue_probes(ms);
                return true;
            }
            Time::TogglePlay if is_playing_probes => {
                self.playback.pause();
                return true;
            }
            Time::TogglePlay => return !self.playback.is_playing() && self.play_probes(),
            Time::Step => Direction::Next,
            Time::Back => Direction::Previous,
            Time::Clicker(direction) if is_free_play && self.view.panel.is_none() => direction,
            _ => return false,
        };
        let Some(shown) = self.screen().stepped_backoff() else {
            return false;
        };
        self.player().pause_here();
        let probe = match direction {
            Direction::Next if shown.is_at_end() => 1,
            Direction::Next => shown.probe + 1,
            Direction::Previous => (shown.probe - 1).max(1),
        };
        self.show_probe(&shown, probe);
        true
    }

    /// Plays from the shown probe, or after the last from the first. Returns `false` if the
    /// controls do not go through probes.
    fn play_probes(&mut self) -> bool {
        let Some(shown) = self.screen().stepped_backoff() else {
            return false;
        };
        let probe = if shown.is_at_end() { 1 } else { shown.probe };
        self.show_probe(&shown, probe);
        self.player().play_probe(&shown.comparison, probe);
        true
    }

    fn continue_probes(&mut self, ms: f64) {
        let Some(shown) = self.screen().stepped_backoff().filter(|it| !it.is_at_end()) else {
            return self.playback.pause();
        };
        if !self.playback.wait_at_probe(ms) {
            return;
        }
        let probe = shown.probe + 1;
        self.show_probe(&shown, probe);
        if probe < shown.comparison.probe_count() {
            self.player().play_probe(&shown.comparison, probe);
        } else {
            self.playback.pause();
        }
        self.revision += 1;
    }

    fn show_probe(&mut self, shown: &ShownBackoff, probe: usize) {
        let is_last = probe == shown.comparison.probe_count();
        self.diagram_choice().probe = (!is_last).then_some(probe);
    }

    /// Pauses and shows the narrated backoff under each probe strategy.
    pub(super) fn compare_strategies(&mut self) {
        self.player().pause_here();
        self.selection.source.is_open = false;
        self.choose_diagram(Diagram::Backoff);
        let narrated = self.run.narrated_follower(self.screen().depth());
        if let Some(follower) = narrated.filter(|_| !self.screen().diagram().focus.is_empty()) {
            self.show_backoff_of(follower);
        }
    }

    /// Makes the leader and a follower the focus, and shows all of its probes.
    pub(super) fn show_backoff_of(&mut self, follower: NodeId) {
        let leader = self.run.leader().filter(|leader| *leader != follower);
        let choice = self.diagram_choice();
        (choice.focus, choice.probe) = (leader.into_iter().chain([follower]).collect(), None);
    }

    /// In the Backoff diagram, plays the probes of the rejection that has just been caused, in
    /// place of its steps.
    pub(super) fn show_caused_backoff(&mut self) {
        let is_shown = self.screen().diagram().diagram == Diagram::Backoff;
        if is_shown && self.run.caused_rejection().is_some() && !self.study.predict.is_on {
            self.compare_strategies();
            self.play_probes();
        }
    }
}
