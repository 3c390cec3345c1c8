//! Moves through a run and changes it, while keeping playback and the derived state consistent.
//!
//! The methods are in the modules of their topics: [`playback`](crate::store::run::playback),
//! [`undo`](crate::store::run::undo) and `commands`.

use super::RunState;
use super::playback::Playback;
use super::task::Task;
use super::undo::ChangeCounter;
use crate::action::Panel;
use crate::i18n::Locale;
use crate::mode::Offers;
use crate::store::base::notice::Notices;
use crate::store::base::prefs::{Depth, StopAt};
use cluster::event::{Event, NetworkEvent};
use stops::Shown;
use timeline::Timeline;

/// The parts of the store that a move in the run changes, and the preferences that affect it.
pub struct Player<'a> {
    pub(in crate::store) run: &'a mut RunState,
    pub(in crate::store) playback: &'a mut Playback,
    pub(in crate::store) changes: &'a mut ChangeCounter,
    pub(in crate::store) notices: &'a mut Notices,
    /// The open panel. The player closes it if it would hide the result of a move.
    pub(in crate::store) panel: &'a mut Option<Panel>,
    /// The goal to check after each step, if its card is shown. It is `None` while moving between
    /// cards, because those moves must not count as reaching the goal.
    pub(in crate::store) task: Option<&'a mut Task>,
    /// Whether the animation in progress leads to a card.
    pub(in crate::store) is_turning_card: bool,
    pub(in crate::store) depth: Depth,
    /// What has stops. Its view is `depth`.
    pub(in crate::store) shown: Shown,
    pub(in crate::store) stop: StopAt,
    /// The ID of the selected message, whose delivery is always narrated.
    pub(in crate::store) selected_message: Option<u64>,
    pub(in crate::store) locale: Locale,
    pub(in crate::store) offers: Offers,
}

impl<'a> Player<'a> {
    pub(in crate::store) fn watching(self, task: Option<&'a mut Task>) -> Self {
        Player { task, ..self }
    }

    /// Reborrows all parts as a new `Player`, so that another struct can use them temporarily.
    pub(in crate::store) fn reborrow(&mut self) -> Player<'_> {
        Player {
            run: self.run,
            playback: self.playback,
            changes: self.changes,
            notices: self.notices,
            panel: self.panel,
            task: self.task.as_deref_mut(),
            ..*self
        }
    }

    /// Updates everything that depends on the step that led to the current position: the
    /// explanation, the calls, the compared branch and the lesson's goal.
    pub(in crate::store) fn record_step(&mut self) {
        self.run.record_step();
        if self.task.as_mut().is_some_and(|task| task.check(self.run)) {
            // The panel that the learner used would hide the card.
            *self.panel = None;
        }
    }

    /// Sets the displayed time to the current position's and calls [`Self::record_step`]. Call this
    /// after the position changed by any means other than playback.
    pub(in crate::store) fn show_position(&mut self) {
        self.playback.display_ms = self.run.now_ms();
        self.playback.forget_way();
        self.run.panels.history_anchor = None;
        self.record_step();
    }
}

/// Returns whether the step that led to the position of `timeline` delivered the message `id`.
pub(crate) fn delivers(timeline: &Timeline, id: u64) -> bool {
    timeline.events().iter().any(|event| {
        matches!(event, Event::Network(NetworkEvent::Delivered { message }) if message.id.0 == id)
    })
}
