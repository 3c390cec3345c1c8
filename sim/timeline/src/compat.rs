//! Deprecated names of public items that were renamed.
#![allow(deprecated)]

use crate::diff::{FirstDifference, first_difference};
use crate::lab::Lab;
use crate::{Chronicle, RequestSpan, StepSummaries, StepSummary, Stop, Timeline};
use cluster::view::CellView;
use raft_core::{Index, NodeId, Term};
use std::ops::RangeInclusive;
use std::sync::Arc;

#[deprecated(note = "renamed to `EventFilter`")]
pub use crate::EventFilter as Kind;
#[deprecated(note = "renamed to `EventKinds`")]
pub use crate::EventKinds as Kinds;
#[deprecated(note = "renamed to `MessageOutcome`")]
pub use crate::MessageOutcome as Fate;
#[deprecated(note = "renamed to `RequestResult`")]
pub use crate::RequestResult as RequestFate;
#[deprecated(note = "renamed to `StepSummaries`")]
pub use crate::StepSummaries as Marks;

/// The former name of [`StepSummary`].
#[deprecated(note = "renamed to `StepSummary`")]
pub type StepMark = StepSummary;

/// The former name of [`first_difference`].
#[deprecated(note = "renamed to `first_difference`")]
pub fn runs(left: &Timeline, right: &Timeline) -> Option<FirstDifference> {
    first_difference(left, right)
}

impl Timeline {
    /// The former name of [`summary_at`](Self::summary_at).
    #[deprecated(note = "renamed to `summary_at`")]
    pub fn mark_at(&self, position: usize) -> StepSummary {
        self.summary_at(position)
    }

    /// The former name of [`summaries`](Self::summaries).
    #[deprecated(note = "renamed to `summaries`")]
    pub fn marks(&self) -> &StepSummaries {
        self.summaries()
    }

    /// The former name of [`branch_name`](Self::branch_name).
    #[deprecated(note = "renamed to `branch_name`")]
    pub fn line(&self) -> &Arc<str> {
        self.branch_name()
    }

    /// The former name of [`play_to`](Self::play_to).
    #[deprecated(note = "renamed to `play_to`")]
    pub fn reach(&mut self, position: usize) {
        self.play_to(position)
    }

    /// The former name of [`branch_off`](Self::branch_off).
    #[deprecated(note = "renamed to `branch_off`")]
    pub fn part(&mut self) -> bool {
        self.branch_off()
    }
}

impl Stop {
    /// The former name of [`matches`](Self::matches).
    #[deprecated(note = "renamed to `matches`")]
    pub fn at(self, summary: &StepSummary) -> bool {
        self.matches(summary)
    }
}

impl Chronicle {
    /// The former name of [`requests`](Self::requests).
    #[deprecated(note = "renamed to `requests`")]
    pub fn asked(&self) -> impl DoubleEndedIterator<Item = RequestSpan> + '_ {
        self.requests()
    }
}

impl Lab {
    /// The former name of [`entries`](Self::entries).
    #[deprecated(note = "renamed to `entries`")]
    pub fn cells(&self, node: NodeId, range: RangeInclusive<Index>) -> Vec<CellView> {
        self.entries(node, range)
    }

    /// The former name of [`committed_entry`](Self::committed_entry).
    #[deprecated(note = "renamed to `committed_entry`")]
    pub fn chosen(&self, index: Index) -> Option<(Term, Arc<str>)> {
        self.committed_entry(index)
    }

    /// The former name of [`checked_invariants`](Self::checked_invariants).
    #[deprecated(note = "renamed to `checked_invariants`")]
    pub fn checked(&self) -> Vec<&'static str> {
        self.checked_invariants()
    }

    /// The former name of [`is_interactive`](Self::is_interactive).
    #[deprecated(note = "renamed to `is_interactive`")]
    pub fn is_open(&self) -> bool {
        self.is_interactive()
    }
}
