//! A write, a read or a membership change, and what can become of it.

use cluster::input::RequestId;
use i18n::{Locale, args, keys};
use raft_core::{ConfChangeV2, EntryId, Index, NodeId, Term};
use sentences::arg::{Arg, shorten};
use status::DropCause;
use std::sync::Arc;

/// The place of an operation among those of its run.
pub type OperationId = usize;

#[derive(Clone, Debug)]
pub struct Operation {
    pub(super) content: Content,
    pub position: usize,
    /// `None` for a plain proposal or a membership change, which has no client.
    pub request: Option<RequestId>,
    /// In order. A read has none.
    pub verdicts: Vec<Verdict>,
    /// In order, each with its position.
    pub(super) milestones: Vec<(usize, Milestone)>,
}

#[derive(Clone, Debug)]
pub(super) enum Content {
    Write(Arc<str>),
    Read(Arc<str>),
    Change(Box<ConfChangeV2>),
}

/// Something that has happened to an operation. A reason is worded from those up to its step.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Milestone {
    /// It is sent to this node, at first or again.
    Attempt(NodeId),
    /// A leader makes this entry of it.
    Entry(EntryId),
    /// The node appends one of its entries.
    Reached(NodeId),
    /// This leader cannot send it, because the window of every follower is full.
    HeldBack(NodeId),
    /// It is sent after it was held back.
    Sent,
    /// A quorum has one of its entries on disk, but not in the term of that entry.
    LateQuorum,
    Effect(Effect),
}

/// What the state machine makes of a write that it does not simply store.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Effect {
    Swapped,
    /// A compare-and-set finds this value instead of the expected one.
    NotSwapped(Option<Arc<str>>),
    /// The request is older than all that its session remembers.
    OutsideWindow,
}

impl Operation {
    pub fn verdict_at(&self, position: usize) -> Option<&Verdict> {
        self.verdicts.iter().rfind(|it| it.position <= position)
    }

    /// Returns the command of a write.
    pub fn command(&self) -> Option<&str> {
        match &self.content {
            Content::Write(text) => Some(text),
            Content::Read(_) | Content::Change(_) => None,
        }
    }

    pub fn is_read(&self) -> bool {
        matches!(self.content, Content::Read(_))
    }

    pub(super) fn is_steady_write(&self) -> bool {
        self.request.is_some_and(|it| it.is_steady_write())
    }

    /// Returns the node of each attempt up to `position`.
    pub fn attempts(&self, position: usize) -> Vec<NodeId> {
        let node = |milestone: &Milestone| match *milestone {
            Milestone::Attempt(node) => Some(node),
            _ => None,
        };
        self.milestones_until(position).filter_map(node).collect()
    }

    pub(super) fn milestones_until(
        &self,
        position: usize,
    ) -> impl DoubleEndedIterator<Item = &Milestone> {
        self.milestones.iter().filter(move |(at, _)| *at <= position).map(|(_, it)| it)
    }

    /// Iterates over the entries that leaders have made of it up to `position`.
    pub(super) fn entries(&self, position: usize) -> impl DoubleEndedIterator<Item = EntryId> {
        self.milestones_until(position).filter_map(|milestone| match *milestone {
            Milestone::Entry(entry) => Some(entry),
            _ => None,
        })
    }

    /// Iterates over the nodes that have had it in their logs up to `position`.
    pub(super) fn holders(&self, position: usize) -> impl Iterator<Item = NodeId> {
        self.milestones_until(position).filter_map(|milestone| match *milestone {
            Milestone::Reached(node) => Some(node),
            _ => None,
        })
    }

    /// Returns the leader that has not been able to send it up to `position`.
    pub(super) fn held_back_by(&self, position: usize) -> Option<NodeId> {
        let mut leader = None;
        for milestone in self.milestones_until(position) {
            match *milestone {
                Milestone::HeldBack(node) => leader = Some(node),
                Milestone::Sent | Milestone::Entry(_) => leader = None,
                _ => {}
            }
        }
        leader
    }

    pub(super) fn effect(&self, position: usize) -> Option<&Effect> {
        self.milestones_until(position).find_map(|milestone| match milestone {
            Milestone::Effect(effect) => Some(effect),
            _ => None,
        })
    }

    /// Returns whether a sentence about one of its entries has to say which.
    pub(super) fn has_several_copies(&self, position: usize) -> bool {
        self.entries(position).count() > 1
    }

    pub(super) fn name(&self) -> Arg {
        match &self.content {
            Content::Write(text) => Arg::Text(shorten(text)),
            Content::Read(text) => Arg::Request(self.request.unwrap_or_default(), text.to_string()),
            Content::Change(change) => Arg::Change(change.clone()),
        }
    }
}

/// A fate, and the step from which it holds.
#[derive(Clone, Debug, PartialEq)]
pub struct Verdict {
    pub position: usize,
    pub fate: Fate,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Fate {
    Committed {
        /// A retry or a duplicate can commit a write more than once.
        entries: Vec<EntryId>,
        /// The term of the entry through which it was committed, if that is a later one.
        later_term: Option<Term>,
    },
    /// No copy can still be committed, and the client has no retry left.
    Never(Loss),
    /// It was committed, but is gone. That takes a lost disk or a rule that is off.
    Revoked(Revocation),
    Undecided(Whereabouts),
}

/// What an undecided write can still be committed from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Whereabouts {
    Log(EntryId),
    /// A message, a queue or a WAL.
    Transit,
    /// A proposal that waits for `propc` at this node.
    Blocked(NodeId),
    /// No copy is left, but its client can send another.
    Retry,
}

/// The commit that has ruled out the copies of a write, or else what has ended the last of them.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Loss {
    /// The entry that is committed at the index `by` rules out `entry`.
    Superseded {
        entry: EntryId,
        by: Index,
    },
    Crash(NodeId),
    DiskLost(NodeId),
    MessageLost,
    /// A node has forwarded it in a message that was lost.
    ForwardingLost {
        from: NodeId,
        to: NodeId,
    },
    Dropped(NodeId, Option<DropCause>),
    /// The node has received the entry, but has not appended it.
    NotAccepted(NodeId),
    Overwritten,
    /// The client has sent it to a node that was down.
    NodeDown(NodeId),
    /// The client has given up while the proposal was blocked at this node.
    Cancelled(NodeId),
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Revocation {
    /// A node has committed another entry at this index.
    Replaced(Index),
    /// The last copy was on the disk of this node.
    DiskLost(NodeId),
    /// The last copy has ended in another way.
    Vanished,
}

impl Fate {
    /// Returns whether one sentence is true of a write with this fate and of a `later` write.
    pub(super) fn is_like(&self, later: &Fate) -> bool {
        use {Loss::Superseded, Revocation::Replaced};
        match (self, later) {
            (
                Fate::Committed { entries, later_term },
                Fate::Committed { entries: others, later_term: other },
            ) => (entries.len(), later_term) == (others.len(), other),
            (
                Fate::Never(Superseded { entry, .. }),
                Fate::Never(Superseded { entry: next, .. }),
            ) => entry.term == next.term && entry.index < next.index,
            (Fate::Revoked(Replaced(index)), Fate::Revoked(Replaced(next))) => index < next,
            _ => self == later,
        }
    }
}

/// The number of writes with each fate.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    pub committed: usize,
    pub never: usize,
    pub revoked: usize,
    pub undecided: usize,
    /// The undecided membership changes, which are not writes.
    pub(super) undecided_changes: usize,
}

impl Counts {
    /// Returns a line such as `5 writes: 3 committed, 2 never will, 0 undecided`. Programs read it,
    /// so a revoked write counts as one that never will.
    pub fn text(self, locale: Locale) -> String {
        let Counts { committed, undecided, .. } = self;
        let never = self.never + self.revoked;
        let count = committed + never + undecided;
        locale.format(keys::HISTORY_COUNTS, args![count, committed, never, undecided])
    }

    /// Returns the count that includes an operation with this fate, if any does.
    pub(super) fn of(&mut self, operation: &Operation, fate: &Fate) -> Option<&mut usize> {
        let is_write = operation.command().is_some();
        Some(match fate {
            Fate::Undecided(_) if !is_write => &mut self.undecided_changes,
            _ if !is_write => return None,
            Fate::Committed { .. } => &mut self.committed,
            Fate::Never(_) => &mut self.never,
            Fate::Revoked(_) => &mut self.revoked,
            Fate::Undecided(_) => &mut self.undecided,
        })
    }
}
