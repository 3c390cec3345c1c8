//! Whether playback moves, and where it is heading.

use stops::Importance;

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
    /// Paused. A user's action starts playback of its consequences.
    #[default]
    Paused,
    /// Paused, and the user has stepped in this run since it last played. A user's action then does
    /// not start playback.
    Stepping,
    /// A step or a card change is being animated. If `is_stepping`, [`State::Stepping`] follows.
    Animating {
        target: PlayTarget,
        is_stepping: bool,
    },
    Playing,
    /// The user has acted during playback, so the virtual clock must be turned on if it is off.
    /// Turning it on is a step of its own, so it is delayed until the action's headline has been
    /// read.
    AwaitingClock,
    /// The probes of the Backoff diagram are playing, and the run does not move.
    Probing,
}

/// The course that playback has planned in advance. A step or a seek discards it.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) enum Plan {
    #[default]
    None,
    /// Passes quickly over the steps before a scenario's first mark.
    Prelude(PlayTarget),
    /// A demonstration, which waits at its stops at any speed.
    Guided(Course),
    /// Shows what follows from an action.
    Consequences(Course),
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Course {
    /// The position at which playback pauses.
    pub end: usize,
    pub focus: Focus,
}

/// Which of its usual stops Play waits at. It always waits at a mark.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::store) enum Focus {
    Everything,
    AtLeast(Importance),
    Repairs,
    Marks,
}

impl State {
    pub(super) fn is_moving(self) -> bool {
        match self {
            State::Paused | State::Stepping => false,
            State::Animating { .. } | State::Playing | State::AwaitingClock | State::Probing => {
                true
            }
        }
    }

    pub(super) fn is_stepping(self) -> bool {
        match self {
            State::Stepping => true,
            State::Animating { is_stepping, .. } => is_stepping,
            State::Paused | State::Playing | State::AwaitingClock | State::Probing => false,
        }
    }

    pub(super) fn target(self) -> Option<PlayTarget> {
        match self {
            State::Animating { target, .. } => Some(target),
            State::Paused
            | State::Stepping
            | State::Playing
            | State::AwaitingClock
            | State::Probing => None,
        }
    }

    pub(super) fn paused(self) -> Self {
        if self.is_stepping() { State::Stepping } else { State::Paused }
    }

    /// Returns the state after the user has stepped. If the run is still playing, the step was
    /// ignored, so the state does not change.
    pub(super) fn stepped(self) -> Self {
        match self {
            State::Paused | State::Stepping => State::Stepping,
            State::Animating { target, .. } => State::Animating { target, is_stepping: true },
            State::Playing | State::AwaitingClock | State::Probing => self,
        }
    }
}

impl Plan {
    pub(super) fn is_guided(&self) -> bool {
        matches!(self, Plan::Guided(_))
    }

    fn course(&self) -> Option<Course> {
        match *self {
            Plan::Guided(course) | Plan::Consequences(course) => Some(course),
            Plan::None | Plan::Prelude(_) => None,
        }
    }

    /// Returns the position at which playback will pause by itself.
    pub(super) fn end(&self) -> Option<usize> {
        Some(self.course()?.end)
    }

    pub(super) fn focus(&self) -> Focus {
        self.course().map_or(Focus::Everything, |course| course.focus)
    }
}
