//! A write, and what can become of it.

use cluster::input::RequestId;
use raft_core::{EntryId, Index, NodeId};
use std::sync::Arc;

/// The place of an operation among those of its run.
pub type OperationId = usize;

/// A write or a read.
#[derive(Clone, Debug)]
pub struct Operation {
    pub text: Arc<str>,
    /// The node to which it was first sent.
    pub node: NodeId,
    pub position: usize,
    /// `None` for a plain proposal, which has no client.
    pub request: Option<RequestId>,
    /// In order. A read has none.
    pub verdicts: Vec<Verdict>,
}

impl Operation {
    pub fn verdict_at(&self, position: usize) -> Option<&Verdict> {
        self.verdicts.iter().rfind(|it| it.position <= position)
    }
}

/// A write's fate, and the step from which it holds.
#[derive(Clone, Debug, PartialEq)]
pub struct Verdict {
    pub position: usize,
    pub fate: Fate,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Fate {
    Committed {
        /// A retry or a duplicate can commit a write more than once.
        indexes: Vec<Index>,
        /// Whether it was committed by an entry of a later term.
        is_inherited: bool,
    },
    /// No copy can still be committed, and the client has no retry left.
    Never(Loss),
    Undecided(Whereabouts),
}

/// What an undecided write can still be committed from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Whereabouts {
    Log(EntryId),
    /// A message, a queue or a WAL.
    Transit,
    /// No copy is left, but its client can send another.
    Retry,
}

/// What has become of the last copy of a write that could have been committed.
#[derive(Clone, Debug, PartialEq)]
pub enum Loss {
    /// The entry that is committed at `index` rules it out.
    Superseded {
        index: Index,
        /// Whether that is its own index. If not, it is a lower one, with a later term.
        is_at_own_index: bool,
        /// The nodes that have ever had it in their logs.
        holders: Vec<NodeId>,
        /// Whether its leader never sent it, because the window of every follower was full.
        was_held_back: bool,
    },
    /// It was committed, but a node has then committed another entry at its index.
    Revoked(Index),
    Crash(NodeId),
    DiskLost(NodeId),
    MessageLost,
    /// The node has dropped the proposal.
    Dropped(NodeId),
    /// The node has received the entry, but has not appended it.
    NotAccepted(NodeId),
    Overwritten,
    /// The client has sent it to a node that was down.
    NodeDown(NodeId),
}

impl Fate {
    /// Returns whether one sentence is true of a write with this fate and of a `later` write.
    pub fn is_like(&self, later: &Fate) -> bool {
        use Loss::Superseded;
        match (self, later) {
            (
                Fate::Committed { indexes, is_inherited },
                Fate::Committed { indexes: others, is_inherited: other },
            ) => (indexes.len(), is_inherited) == (others.len(), other),
            (
                Fate::Never(Superseded { index, holders, was_held_back, .. }),
                Fate::Never(Superseded {
                    index: next, holders: others, was_held_back: other, ..
                }),
            ) => index <= next && (holders, was_held_back) == (others, other),
            _ => self == later,
        }
    }
}

/// The number of writes with each fate.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    pub committed: usize,
    pub never: usize,
    pub undecided: usize,
}

impl Counts {
    pub(super) fn of(&mut self, fate: &Fate) -> &mut usize {
        match fate {
            Fate::Committed { .. } => &mut self.committed,
            Fate::Never(_) => &mut self.never,
            Fate::Undecided(_) => &mut self.undecided,
        }
    }
}
