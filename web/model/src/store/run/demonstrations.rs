//! What the start page's actions, *Cause a rejection* and *Cause a split vote* have done to a run.
//! The narration tells it, but the inputs alone do not show it.

use super::commands::{CausedRejection, CausedSplitVote};
use crate::action::StartAction;
use crate::store::base::lines::{LineWriter, Lines};
use crate::store::run::undo::placed::PlacedInputs;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Demonstrations {
    /// The start page's action that was played last.
    pub(super) start_action: Option<PlayedStartAction>,
    /// Whether that action has the page to itself. Once it has lost it, it does not get it back.
    pub(in crate::store) is_watched: bool,
    /// The result of the last *Cause a rejection* command.
    pub(super) caused_rejection: Option<CausedRejection>,
    /// The result of the last *Cause a split vote* command.
    pub(super) caused_split_vote: Option<CausedSplitVote>,
    /// The writes that *Cause a rejection* has made.
    pub(super) prepared_writes: PlacedInputs,
}

/// An action of the start page, with the positions between which it plays.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct PlayedStartAction {
    pub action: StartAction,
    pub start: usize,
    pub end: usize,
}

impl Demonstrations {
    /// Ends the demonstration that is being shown, because the run has changed.
    pub(crate) fn end(&mut self) {
        (self.start_action, self.caused_rejection, self.caused_split_vote) = (None, None, None);
    }

    pub(in crate::store) fn write(&self, lines: &mut LineWriter) {
        if let Some(PlayedStartAction { action, start, end }) = self.start_action {
            lines.variant("demonstration", Some(action));
            lines.numbers("demonstration-steps", &[start as u64, end as u64]);
            lines.flag("demonstration-watched", self.is_watched);
        }
        if let Some(caused) = &self.caused_rejection {
            caused.write(lines);
        }
        if let Some(caused) = &self.caused_split_vote {
            caused.write(lines);
        }
        self.prepared_writes.write("prepared", lines);
    }

    pub(in crate::store) fn read(lines: Lines) -> Self {
        let actions =
            [StartAction::FollowProposal, StartAction::Reconnect, StartAction::CrashLeader];
        let steps = lines.numbers("demonstration-steps");
        let start_action = match (lines.variant("demonstration", actions), &steps[..]) {
            (Some(action), &[start, end]) if start <= end => {
                Some(PlayedStartAction { action, start: start as usize, end: end as usize })
            }
            _ => None,
        };
        Demonstrations {
            start_action,
            is_watched: lines.flag("demonstration-watched"),
            caused_rejection: CausedRejection::read(lines),
            caused_split_vote: CausedSplitVote::read(lines),
            prepared_writes: PlacedInputs::read("prepared", lines),
        }
    }
}
