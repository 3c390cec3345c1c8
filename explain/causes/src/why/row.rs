//! A row of an answer: one step, and what the panel says about it.

use super::assignment::{Assignment, deciding_call};
use super::cause::{Effect, entry_point};
use crate::calls::{SourceTarget, is_dispatcher};
use crate::origin::{CallRef, queued_by};
use crate::past::{Past, Step};
use crate::route::sent_message;
use cluster::input::MessageId;
use cluster::view::MessageView;
use raft_core::calls::Call;
use raft_core::{Index, NodeId};
use std::rc::Rc;
use timeline::Flight;
use timeline::lab::Lab;

/// Why a row is part of the answer.
#[derive(Clone, Debug, PartialEq)]
pub enum Relevance {
    /// It changed the value, on this line if that is recorded.
    Change(Option<Assignment>),
    /// It is a later restart, which read the value back from the disk.
    Restart,
    /// It caused the row above, through a message with this ID if that crossed the network.
    Cause(Option<MessageId>),
    /// It ended a fault that would have lost this message.
    EndOfFault(Flight),
    /// It first appended the entry with this index.
    FirstAppend(Index),
}

impl Relevance {
    /// Returns whether the row gave the variable its value.
    pub fn sets_value(&self) -> bool {
        matches!(self, Self::Change(_) | Self::Restart)
    }

    /// Returns whether the row is in the chain of causes, and not one of its conditions.
    pub fn is_chained(&self) -> bool {
        self.sets_value() || matches!(self, Self::Cause(_))
    }
}

/// A step in an answer.
pub struct Row {
    pub effect: Effect,
    pub relevance: Relevance,
    /// The message that the effect queued.
    pub message: Option<MessageView>,
    /// The simulator before the step.
    pub before: Lab,
    /// The simulator after the step.
    pub lab: Lab,
    pub step: Rc<Step>,
}

impl Row {
    pub(super) fn new(past: &mut Past, effect: Effect, relevance: Relevance) -> Self {
        let position = effect.position;
        let call = effect.call.map(|index| CallRef { position, index });
        Row {
            effect,
            relevance,
            message: call.and_then(|call| sent_message(past, call)),
            before: past.lab(position - 1),
            lab: past.lab(position),
            step: past.step(position),
        }
    }

    /// Returns the call that the row names.
    pub fn named_call(&self) -> Option<&Call> {
        Some(&self.step.calls[self.named_index()?])
    }

    /// Returns what the source shows for this row.
    pub fn subject(&self) -> Option<SourceTarget> {
        let index = self.named_index()?;
        Some(match self.line() {
            Some(line) => SourceTarget::Line(self.step.calls.at_line(index, Some(line))),
            None => SourceTarget::Call(index),
        })
    }

    /// Returns the line of the named call that assigned the value, or called a setter to do so.
    pub fn line(&self) -> Option<u32> {
        let writer = self.effect.call?;
        let Relevance::Change(assignment) = &self.relevance else {
            return None;
        };
        match deciding_call(&self.step.calls, writer) {
            (decider, line) if decider != writer => line,
            _ => assignment.as_ref().map(|it| it.line),
        }
    }

    /// Returns the first `send` in the call through which the application caused the effect. It
    /// prefers a message to the `follower` that the question is about, and then one to any other
    /// node, because a node's own response reads like a follower's.
    pub(super) fn first_send(&self, follower: Option<NodeId>) -> Option<CallRef> {
        let (calls, Effect { position, node, call }) = (&self.step.calls, self.effect);
        let entry = entry_point(calls, call?);
        let sends = calls.inside(entry).filter_map(|at| Some((queued_by(&calls[at])?.to, at)));
        let (_, index) = sends.min_by_key(|(to, _)| (Some(*to) != follower, *to == node))?;
        Some(CallRef { position, index })
    }

    /// Returns the index of the call that decided on the effect. For a `send`, that is the
    /// outermost function of etcd around it that is not a dispatcher.
    fn named_index(&self) -> Option<usize> {
        let (calls, index) = (&self.step.calls, self.effect.call?);
        if self.message.is_none() {
            return Some(deciding_call(calls, index).0);
        }
        let entry = entry_point(calls, index);
        let around = || calls.callers(index).take_while(|at| *at >= entry);
        let is_etcd = |at: &usize| !calls[*at].function.etcd.is_empty();
        let decides = |at: &usize| !is_dispatcher(calls[*at].name());
        let outermost = around().filter(is_etcd).filter(decides).last();
        outermost.or_else(|| around().next())
    }
}
