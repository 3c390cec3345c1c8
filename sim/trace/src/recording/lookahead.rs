//! Interprets a record by the later records of its node. An implementation makes several changes
//! under one lock but writes a line for each, so the state between those lines never existed.
use crate::{Record, RecordKind};
use raft_core::{Index, MessageType};

/// A record and the records that follow it in its run.
#[derive(Clone, Copy, Debug)]
pub(super) struct Lookahead<'a> {
    pub(super) record: &'a Record,
    pub(super) later: &'a [Record],
}

impl<'a> Lookahead<'a> {
    /// Returns the first later record of the same node that `is_wanted` accepts.
    fn find(&self, is_wanted: &dyn Fn(&Record) -> bool) -> Option<&'a Record> {
        self.later.iter().find(|later| {
            let is_loss = matches!(later.what, RecordKind::Lose { .. });
            later.node == self.record.node && !is_loss && is_wanted(later)
        })
    }

    /// Returns the kind of the node's next record that is not about a message or its state machine.
    /// Other threads can write those at any time.
    pub(super) fn next_change(&self) -> Option<&'a RecordKind> {
        let is_change = |later: &Record| {
            later.what.message().is_none() && !matches!(later.what, RecordKind::Apply { .. })
        };
        self.find(&is_change).map(|later| &later.what)
    }

    /// Returns the kind of the node's next record.
    pub(super) fn next(&self) -> Option<&'a RecordKind> {
        self.find(&|_| true).map(|later| &later.what)
    }

    /// Returns whether a leader that enters a later term with this record steps down without
    /// saying so in the same step. It does unless it goes on to act as the leader of that term.
    pub(super) fn steps_down_silently(&self) -> bool {
        let Record { term, position, .. } = *self.record;
        let leads = |later: &Record| {
            matches!(&later.what, RecordKind::Send { message } if message.term == term
                && matches!(message.kind, MessageType::MsgApp | MessageType::MsgHeartbeat))
        };
        let sets_role =
            |later: &Record| matches!(later.what, RecordKind::Role { .. } | RecordKind::Crash);
        let decisive = self.find(&|later| leads(later) || sets_role(later) || later.term > term);
        !sets_role(self.record)
            && decisive.is_none_or(|later| !leads(later) && later.position != position)
    }

    /// Returns whether the node continues its log directly after a snapshot at `index`, which
    /// shows that it discarded the entries that followed the snapshot.
    pub(super) fn appends_after(&self, index: Index) -> bool {
        use RecordKind::{Append, Install, Restore, Start, Truncate};
        let is_restore = matches!(self.record.what, Restore { .. });
        let next = self.find(&|later| match later.what {
            Append { .. } | Truncate { .. } | Start { .. } | Restore { .. } => true,
            Install { .. } => !is_restore,
            _ => false,
        });
        matches!(next.map(|later| &later.what), Some(Append { entries })
            if entries.first().is_some_and(|first| first.index == index + 1))
    }
}
