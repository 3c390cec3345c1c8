//! The stops at which a leader raises a `Match`, and decides whether that commits the entry.

use super::{Happening, Line, Walk};
use crate::calls::{Calls, Change};
use crate::function;
use crate::origin::{CallRef, sender};
use narration::follow::{Count, Move};
use raft_core::calls::Value;
use raft_core::{EntryId, Index, NodeId};

/// Returns how a call has moved an index, if it has moved it from below `index` to it or beyond.
pub(super) fn passes(calls: &Calls, at: usize, index: Index) -> Option<Move> {
    first_move(calls, at).filter(|it| it.from < index && index <= it.to)
}

/// Returns the first assignment of a call that has changed a number.
pub(super) fn first_move(calls: &Calls, at: usize) -> Option<Move> {
    let Change { before, after } = Change::among(&calls[at].notes).next()?;
    Some(Move { from: before.value.number()?, to: after.value.number()? })
}

impl Walk<'_> {
    /// Adds the stop at which a leader raises the `Match` of `member` past the entry. Adds the
    /// count that follows too, if the leader still has to commit the entry.
    pub(super) fn add_match(
        &mut self,
        place: (usize, NodeId),
        member: NodeId,
        entry: EntryId,
        is_open: bool,
    ) -> Option<()> {
        let raises = |calls: &Calls, at| {
            passes(calls, at, entry.index).is_some() && sender(calls, at) == Some(member)
        };
        let update = self.find(place, function::MaybeUpdate, &raises)?;
        let calls = &self.past.step(update.position).calls;
        let matched = first_move(calls, update.index)?;
        self.add(update, Line::Opening, Happening::Matched(member, matched));
        let step = self.around(update, function::Step)?;
        if let Some(count) = self.inside(step, function::raft::maybeCommit).filter(|_| is_open) {
            self.add_count(count);
        }
        Some(())
    }

    /// Adds the stop at which a node's commit index passes the entry.
    pub(super) fn add_commit(&mut self, place: (usize, NodeId), entry: EntryId) -> Option<()> {
        let raises = |calls: &Calls, at| passes(calls, at, entry.index).is_some();
        let commit = self.find(place, function::commitTo, &raises)?;
        if let Some(count) = self.around(commit, function::raft::maybeCommit) {
            return self.add_count(count);
        }
        let moved = first_move(&self.past.step(commit.position).calls, commit.index)?;
        self.add(commit, Line::Opening, Happening::LearnedOfCommit(moved));
        Some(())
    }

    /// Adds a call of the leader's `maybeCommit`.
    fn add_count(&mut self, call: CallRef) -> Option<()> {
        let check = self.inside(call, function::raftLog::maybeCommit)?;
        let calls = &self.past.step(call.position).calls;
        let (leader, check) = (calls[call.index].node, &calls[check.index]);
        let &Value::EntryId(EntryId { index, .. }) = check.arguments().next()? else {
            return None;
        };
        // A membership change creates and deletes rows in the same step.
        let is_switch = self.around(call, function::switchToConfig).is_some();
        let lab = self.past.lab(call.position - usize::from(!is_switch));
        let view = lab.node_summaries().into_iter().find(|it| it.id == leader)?;
        let mut matches = Vec::from_iter(view.progress.iter().map(|it| (it.follower, it.matched)));
        for update in calls.named(function::MaybeUpdate).filter(|at| *at < call.index) {
            let row = matches.iter_mut().find(|(id, _)| Some(*id) == sender(calls, update));
            if let Some(((_, matched), moved)) = row.zip(first_move(calls, update)) {
                *matched = moved.to;
            }
        }
        let term = lab.entries(leader, index..=index).pop().map_or(0, |it| it.term);
        let commits = check.result() == Some(&Value::Bool(true));
        let count = Count { matches, reached: EntryId { term, index }, term: view.term, commits };
        self.add(call, Line::Calling(function::raftLog::maybeCommit), Happening::Counted(count));
        Some(())
    }
}
