//! Follows a message or an entry from a stage of the Ready loop back to the call that queued it.

use super::calls::{Change, call_name};
use super::past::Past;
use cluster::event::{Event, NetworkEvent, NodeEvent};
use cluster::view::{HostStage, MessageFields};
use raft_core::calls::{Call, Value};
use raft_core::{Index, NONE, NodeId};
use timeline::lab::Lab;

/// A call in the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct CallRef {
    /// The position that its step leads to.
    pub position: usize,
    /// Its index among the calls of that step.
    pub index: usize,
}

/// Something that a stage handles.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Item {
    /// A message, and the number of identical messages that the node queued after it.
    Message(MessageFields, usize),
    /// An entry that is being persisted.
    Entry(Index),
    /// An entry that is being applied.
    Committed(Index),
    Snapshot,
    /// Only the term, the vote or the commit index.
    HardState,
}

/// Returns the node and the stage of the Ready loop that a step completed.
pub(crate) fn completed_stage(events: &[Event]) -> Option<(NodeId, HostStage)> {
    events.iter().find_map(|event| match event {
        Event::Node(NodeEvent::StageDone { node, stage, .. }) => Some((*node, *stage)),
        _ => None,
    })
}

impl Item {
    /// Returns the first message or entry of the stage that led from `before` to `after`.
    pub(crate) fn first_of_stage(before: &Lab, after: &Lab, events: &[Event]) -> Option<Self> {
        let (node, stage) = completed_stage(events)?;
        let mut sent = events.iter().filter_map(|event| match event {
            Event::Network(NetworkEvent::Sent { message }) => Some(MessageFields::from(message)),
            _ => None,
        });
        if let Some(first) = sent.next() {
            let later = sent
                .chain(queued_messages(after, node))
                .filter(|it| *it == first)
                .count();
            return Some(Item::Message(first, later));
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
            _ => applied,
        };
        Some(item.unwrap_or(Item::HardState))
    }

    /// Returns the call on `node` that queued this item, in a step up to `position`.
    pub(crate) fn origin(&self, past: &mut Past, node: NodeId, position: usize) -> Option<CallRef> {
        let mut later = match self {
            Item::Message(_, later) => *later,
            _ => 0,
        };
        let (position, index) = past.find(position, &mut |step| {
            let calls = step.calls.iter().enumerate().rev();
            let matches = calls.filter(|(_, call)| call.node == node && self.is_queued_by(call));
            let matches = Vec::from_iter(matches.map(|(index, _)| index));
            let found = matches.get(later).copied();
            later = later.saturating_sub(matches.len());
            found
        })?;
        Some(CallRef { position, index })
    }

    fn is_queued_by(&self, call: &Call) -> bool {
        match (self, call_name(call), call.arguments().next()) {
            (Item::Message(fields, _), "send", Some(Value::Message(message))) => {
                let mut queued = MessageFields::from(&**message);
                // `send` fills in the sender after the argument was recorded.
                if queued.from == NONE {
                    queued.from = call.node;
                }
                queued == *fields
            }
            (Item::Entry(index), "append", Some(Value::Entries(range))) => range.contains(index),
            (Item::Committed(index), "commitTo" | "loadState", _) => {
                Change::among(&call.notes).take(1).any(|change| {
                    change.before.value.number() < Some(*index)
                        && Some(*index) <= change.after.value.number()
                })
            }
            (Item::Snapshot, "raftLog.restore", _) | (Item::HardState, "Ready", _) => true,
            _ => false,
        }
    }
}

/// Returns the messages that a node has queued but not sent yet.
fn queued_messages(lab: &Lab, node: NodeId) -> Vec<MessageFields> {
    let view = lab.nodes().into_iter().find(|view| view.id == node);
    let Some((view, internals)) = view.zip(lab.internals(node)) else {
        return Vec::new();
    };
    let outbox = view.host.outbox.iter().map(MessageFields::from);
    outbox
        .chain(internals.msgs)
        .chain(internals.msgs_after_append)
        .collect()
}
