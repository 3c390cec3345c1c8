//! Whether playback moves, and where it is heading.

use super::consequences::Consequences;
use super::guided::Itinerary;

/// The position at which an animation ends, and its pace.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct PlayTarget {
    pub position: usize,
    /// Virtual milliseconds per real millisecond.
    pub factor: f64,
    /// Maximum number of steps per animation frame that do not advance virtual time.
    pub steps: usize,
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) enum State {
    /// An action plays its consequences.
    #[default]
    Paused,
    /// Paused, and the user has stepped in this run since it last played. An action then waits for
    /// the next step.
    Stepping,
    /// A step or a card change is being animated. If `is_stepping`, [`State::Stepping`] follows.
    Animating {
        target: PlayTarget,
        is_stepping: bool,
    },
    Playing,
    /// The user has acted during playback, so a run without a clock needs one to play on. Turning
    /// it on is a step, which waits until the action's sentence has been read.
    AwaitingClock,
}

/// What Play has decided in advance. A step or a seek discards it.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) enum Plan {
    #[default]
    None,
    /// Passes quickly over the steps before a scenario's first mark.
    Prelude(PlayTarget),
    /// Plays from stop to stop at reading speed. The itinerary is never empty.
    Guided(Itinerary),
    /// Shows what follows from an action.
    Consequences(Consequences),
}

impl State {
    pub(super) fn is_moving(self) -> bool {
        match self {
            State::Paused | State::Stepping => false,
            State::Animating { .. } | State::Playing | State::AwaitingClock => true,
        }
    }

    pub(super) fn is_stepping(self) -> bool {
        match self {
            State::Stepping => true,
            State::Animating { is_stepping, .. } => is_stepping,
            State::Paused | State::Playing | State::AwaitingClock => false,
        }
    }

    pub(super) fn target(self) -> Option<PlayTarget> {
        match self {
            State::Animating { target, .. } => Some(target),
            State::Paused | State::Stepping | State::Playing | State::AwaitingClock => None,
        }
    }

    pub(super) fn paused(self) -> Self {
        if self.is_stepping() { State::Stepping } else { State::Paused }
    }

    /// Returns the state once the user has stepped. A run that still plays has ignored the step.
    pub(super) fn stepped(self) -> Self {
        match self {
            State::Paused | State::Stepping => State::Stepping,
            State::Animating { target, .. } => State::Animating { target, is_stepping: true },
            State::Playing | State::AwaitingClock => self,
        }
    }
}

impl Plan {
    pub(super) fn is_guided(&self) -> bool {
        matches!(self, Plan::Guided(_))
    }

    pub(super) fn consequences(&self) -> Option<Consequences> {
        match self {
            Plan::Consequences(consequences) => Some(*consequences),
            Plan::None | Plan::Prelude(_) | Plan::Guided(_) => None,
        }
    }

    /// Returns the position at which playback will pause by itself.
    pub(super) fn end(&self) -> Option<usize> {
        match self {
            Plan::Guided(itinerary) => itinerary.end(),
            Plan::Consequences(consequences) => Some(consequences.end),
            Plan::None | Plan::Prelude(_) => None,
        }
    }
}
