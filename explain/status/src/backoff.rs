//! Which case a backoff is.

use cluster::event::LogEvent;
use raft_core::{Index, ProbeStrategy, ProgressState};
use timeline::journal::Backoff;

/// What has decided where a rejection puts `Next`. The cases are the branches of `MaybeDecrTo`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BackoffCase {
    /// The leader ignores the rejection.
    Stale,
    /// The `Progress` was in Replicate, so `Next` returns to `Match` + 1 whatever the hint is.
    ToMatch,
    /// `Next` would go lower, but must stay above `Match`.
    AboveMatch,
    /// The probe strategy uses no hint.
    Decrement,
    /// The hint is 0.
    ToStart,
    /// The hint rules out no entry before the rejected one.
    ByOne,
    /// The leader has skipped entries of its own, down from the hint.
    Searched,
    ToHint,
}

/// The values that the case of a rejection depends on, unless it is stale.
struct Values {
    state: ProgressState,
    strategy: ProbeStrategy,
    rejected: Index,
    hint: Index,
    search: Index,
    next_after: Index,
}

impl BackoffCase {
    /// Returns `None` unless `event` is the handling of a rejection.
    pub fn of_event(event: &LogEvent) -> Option<Self> {
        match *event {
            LogEvent::RejectHandled { stale: true, .. } => Some(Self::Stale),
            LogEvent::RejectHandled {
                state, strategy, rejected, hint, search, next_after, ..
            } => Some(Self::of(&Values { state, strategy, rejected, hint, search, next_after })),
            _ => None,
        }
    }

    pub fn of_backoff(backoff: &Backoff) -> Self {
        let Backoff { state, strategy, rejected, hint, search, next_after, .. } = *backoff;
        Self::of(&Values { state, strategy, rejected, hint: hint.index, search, next_after })
    }

    fn of(values: &Values) -> Self {
        let next_by_hint = values.search + 1;
        if values.state == ProgressState::Replicate {
            Self::ToMatch
        } else if values.next_after > values.rejected.min(next_by_hint) {
            Self::AboveMatch
        } else if values.strategy == ProbeStrategy::Decrement {
            Self::Decrement
        } else if values.hint == 0 {
            Self::ToStart
        } else if next_by_hint >= values.rejected {
            Self::ByOne
        } else if values.search < values.hint {
            Self::Searched
        } else {
            Self::ToHint
        }
    }
}
