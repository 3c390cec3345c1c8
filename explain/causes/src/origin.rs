//! Follows a message, an entry or a snapshot from the queue in which it waited back to the call
//! that put it there.

use super::calls::{Calls, Change};
use super::past::{Past, Step};
use crate::function;
use cluster::event::{Event, NetworkEvent, NodeEvent};
use cluster::input::MessageId;
use cluster::view::{HostStage, MessageFields, MessageView};
use raft_core::calls::{Call, Value};
use raft_core::{Index, Message, NONE, NodeId};
use timeline::Variable;
use timeline::lab::Lab;

/// A call in the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CallRef {
    /// The position that its step leads to.
    pub position: usize,
    /// Its index among the calls of that step.
    pub index: usize,
}

/// Something that a stage handles.
#[derive(Clone, Debug, PartialEq)]
pub enum Item {
    /// A message, and the number of identical messages that the node queued after it.
    Message(MessageFields, usize),
    /// An entry that is being persisted.
    Entry(Index),
    /// An entry that is being applied.
    Committed(Index),
    /// A snapshot that was received.
    Snapshot,
    /// Only the term, the vote or the commit index.
    HardState,
}

/// Returns the node and the stage of the Ready loop that a step completed.
pub fn completed_stage(events: &[Event]) -> Option<(NodeId, HostStage)> {
    events.iter().find_map(|event| match event {
        Event::Node(NodeEvent::StageDone { node, stage, .. }) => Some((*node, *stage)),
        _ => None,
    })
}

/// Returns the messages that a step passed to the network, each with the node that did. That is not
/// the `From` of a forwarded proposal.
pub fn sent_messages(events: &[Event]) -> impl Iterator<Item = (NodeId, &MessageView)> {
    let actor = completed_stage(events).map(|(node, _)| node);
    events.iter().filter_map(move |event| match event {
        Event::Network(NetworkEvent::Sent { message }) => {
            Some((actor.unwrap_or(message.from), message))
        }
        _ => None,
    })
}

/// Returns the message that a call of the function `name` got as its first argument.
pub(crate) fn message_argument(call: &Call, name: function::Name) -> Option<&Message> {
    match call.arguments().next() {
        Some(Value::Message(message)) if call.name() == name => Some(message),
        _ => None,
    }
}

/// Returns the sender of the message that a call is handling.
pub fn sender(calls: &Calls, at: usize) -> Option<NodeId> {
    let mut messages = calls.callers(at).map(|it| message_argument(&calls[it], function::Step));
    Some(messages.find_map(|it| it)?.from)
}

/// Returns the fields of the message that a call queued, if it is a call of `send`.
pub fn queued_by(call: &Call) -> Option<MessageFields> {
    let mut fields = MessageFields::from(message_argument(call, function::send)?);
    // `send` fills in the sender after the argument was recorded.
    if fields.from == NONE {
        fields.from = call.node;
    }
    Some(fields)
}

/// Counts the messages with these fields that a node has queued but not sent or stepped yet.
pub(crate) fn count_queued(lab: &Lab, node: NodeId, fields: &MessageFields) -> usize {
    let Some(internals) = lab.internals(node) else {
        return 0;
    };
    // An etcd test script sends the messages of a Ready in the step that takes it.
    let taken = lab.cluster().into_iter().flat_map(|it| it.taken_messages(node));
    let queued = taken
        .map(MessageFields::from)
        .chain(internals.msgs)
        .chain(internals.msgs_after_append)
        .chain(internals.steps_on_advance);
    queued.filter(|queued| queued == fields).count()
}

/// Returns the `send` that queued a message which was sent up to `position`. A duplicate has the
/// `send` of its original.
pub(crate) fn send_of(past: &mut Past, mut id: MessageId, position: usize) -> Option<CallRef> {
    let (position, step) = loop {
        let sent = past.flight(id, position)?.sent;
        let step = past.step(sent);
        let original = step.events.iter().find_map(|event| match event {
            Event::Network(NetworkEvent::Duplicated { message, of, .. }) if message.id == id => {
                Some(*of)
            }
            _ => None,
        });
        match original {
            Some(original) => id = original,
            None => break (sent, step),
        }
    };
    let (node, item) = Item::sent(&past.lab(position - 1), &step.events, id)?;
    item.origin(past, node, position - 1)
}

impl Item {
    /// Returns the message with this ID among those that a step from `before` sent, and its sender.
    fn sent(before: &Lab, events: &[Event], id: MessageId) -> Option<(NodeId, Self)> {
        let (node, message) = sent_messages(events).find(|(_, it)| it.id == id)?;
        let fields = MessageFields::from(message);
        // Identical messages leave in the order in which they were queued.
        let is_gone =
            |(_, it): &(_, &MessageView)| it.id <= id && MessageFields::from(*it) == fields;
        let gone = sent_messages(events).filter(is_gone).count();
        let later = count_queued(before, node, &fields).saturating_sub(gone);
        Some((node, Item::Message(fields, later)))
    }

    /// Returns the first message or entry of the stage that a step from `before` completed.
    pub fn first_of_stage(before: &Lab, events: &[Event]) -> Option<Self> {
        let (node, stage) = completed_stage(events)?;
        if let Some((_, message)) = sent_messages(events).next() {
            return Some(Self::sent(before, events, message.id)?.1);
        }
        let internals = before.internals(node)?;
        let ready = internals.ready.unwrap_or_default();
        let first = |job: &[MessageFields], range: Option<(Index, Index)>| {
            Some(job.first().map_or(range, |job| job.entries)?.0)
        };
        let appended = first(&internals.append_queue, ready.entries).map(Item::Entry);
        let applied = first(&internals.apply_queue, ready.committed_entries).map(Item::Committed);
        let item = match stage {
            HostStage::SnapSave | HostStage::SnapMark | HostStage::SnapInstall => {
                Some(Item::Snapshot)
            }
            HostStage::WalSave | HostStage::WalSync | HostStage::StorageAppend => appended,
            HostStage::Send | HostStage::Respond => appended.or(applied),
            HostStage::Apply if internals.applyc.snapshot.is_some() => Some(Item::Snapshot),
            HostStage::Apply if let Some((first, _)) = internals.applyc.entries => {
                Some(Item::Committed(first))
            }
            _ => applied,
        };
        Some(item.unwrap_or(Item::HardState))
    }

    /// Returns the call on `node` that queued this item, in a step up to `position`.
    pub fn origin(&self, past: &mut Past, node: NodeId, position: usize) -> Option<CallRef> {
        let mut later = match self {
            Item::Message(_, later) => *later,
            _ => 0,
        };
        let mut find = |step: &Step| {
            let calls = step.calls.iter().enumerate().rev();
            let matches = calls.filter(|(_, call)| call.node == node && self.is_queued_by(call));
            let matches = Vec::from_iter(matches.map(|(index, _)| index));
            let found = matches.get(later).copied();
            later = later.saturating_sub(matches.len());
            found
        };
        let mut end = position + 1;
        loop {
            let position = self.latest_candidate(past, node, end)?;
            if let Some(index) = find(&past.step(position)) {
                return Some(CallRef { position, index });
            }
            end = position;
        }
    }

    /// Returns the last step before `end` that can have queued this item.
    fn latest_candidate(&self, past: &Past, node: NodeId, end: usize) -> Option<usize> {
        let variable = match self {
            Item::Entry(index) => Variable::Entry(*index),
            Item::Committed(_) | Item::Snapshot => Variable::Committed,
            Item::Message(..) | Item::HardState => return (1..end).next_back(),
        };
        past.possible_changes(node, variable, 1..end).next_back()
    }

    fn is_queued_by(&self, call: &Call) -> bool {
        match (self, call.name(), call.arguments().next()) {
            (Item::Message(fields, _), ..) => queued_by(call).as_ref() == Some(fields),
            (Item::Entry(index), function::append, Some(Value::Entries(range))) => {
                range.contains(index)
            }
            (
                Item::Committed(index),
                function::commitTo | function::loadState | function::Bootstrap,
                _,
            ) => Change::among(&call.notes).any(|change| {
                call.target(change.after).is_some_and(|it| it.ends_with(".committed"))
                    && change.before.value.number() < Some(*index)
                    && Some(*index) <= change.after.value.number()
            }),
            (Item::Snapshot, function::raftLog::restore, _)
            | (Item::HardState, function::Ready, _) => true,
            _ => false,
        }
    }
}
