//! The cause of a call. It is the trigger and not every input: the cause of a commit is the
//! response that completed the quorum.

use crate::blocked;
use crate::calls::{Calls, is_host_call};
use crate::function;
use crate::origin::{CallRef, Item, completed_stage, count_queued, message_argument, send_of};
use crate::past::{Past, Step};
use crate::route::crashes;
use cluster::event::{Event, LogEvent, MachineEvent, NetworkEvent, NodeEvent};
use cluster::input::{Input, MessageId, NodeInput};
use cluster::view::{HostStage, MessageFields};
use raft_core::calls::Value;
use raft_core::{Index, Message, MessageType, NodeId};

/// Something that a node did.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Effect {
    pub position: usize,
    pub node: NodeId,
    /// The index of the call that did it, if there is one.
    pub call: Option<usize>,
}

/// What led to an effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Cause {
    /// The effect is that of a tick, an action, a client request, a restart or step 0.
    None,
    Unrecorded,
    /// An earlier effect, and the ID of the message in between if that crossed the network.
    Earlier(Effect, Option<MessageId>),
}

/// Returns the call that the application made in order to reach a call. In `Advance` and in a
/// storage thread's response, each `Step` counts as such a call.
pub(super) fn entry_point(calls: &Calls, index: usize) -> usize {
    let is_raft = |at: &usize| calls[*at].name() != function::Advance && !is_host_call(&calls[*at]);
    calls.callers(index).filter(is_raft).last().unwrap_or(index)
}

impl Effect {
    pub(crate) fn cause(self, past: &mut Past) -> Cause {
        if past.timeline().lab().recording().is_some() {
            return Cause::Unrecorded;
        }
        let step = past.step(self.position);
        let entry = self.call.map(|call| entry_point(&step.calls, call));
        let Some(entry) = entry.filter(|at| !is_host_call(&step.calls[*at])) else {
            return self.cause_of_stage(past, &step);
        };
        if let Some(message) = message_argument(&step.calls[entry], function::Step) {
            return self.cause_of_step(past, &step, entry, message);
        }
        match step.calls[entry].name() {
            function::ReportUnreachable | function::ReportSnapshot => {
                self.cause_of_report(past, &step, entry)
            }
            // An etcd test script also calls this to create a node.
            function::MemoryStorage::ApplySnapshot if completed_stage(&step.events).is_some() => {
                self.follow(past, &Item::Snapshot, self.position)
            }
            function::applyConfChange => match self.applied_change(past, &step, entry) {
                Some(index) => self.follow(past, &Item::Committed(index), self.position),
                None => Cause::Unrecorded,
            },
            _ => match blocked::start_of_wait(past, self.position) {
                Some(call) => earlier(past, Some(call), None),
                None => Cause::None,
            },
        }
    }

    /// Returns the cause of something that the host did itself.
    fn cause_of_stage(self, past: &mut Past, step: &Step) -> Cause {
        for event in step.events.iter().rev() {
            let item = match *event {
                _ if crashes(event, self.node) => break,
                Event::Machine(MachineEvent::Restarted { node, .. }) if node == self.node => break,
                Event::Log(LogEvent::Applied { index, .. }) => Item::Committed(index),
                Event::Log(LogEvent::SnapshotInstalled { .. }) => Item::Snapshot,
                Event::Node(NodeEvent::StageDone { stage: HostStage::Apply, ref work, .. })
                    if work.snapshot.is_some() =>
                {
                    Item::Snapshot
                }
                Event::Log(LogEvent::Compacted { .. }) => return self.cause_of_compaction(past),
                _ => continue,
            };
            return self.follow(past, &item, self.position);
        }
        Cause::None
    }

    /// Returns the apply stage that made a snapshot due, or the action that asked for one.
    fn cause_of_compaction(self, past: &mut Past) -> Cause {
        let request = Some(Input::Node(self.node, NodeInput::TakeSnapshot));
        let is_requested = |past: &Past, at: usize| past.timeline().inputs().get(at - 1) == request;
        if is_requested(past, self.position) {
            return Cause::None;
        }
        for position in (1..self.position).rev() {
            let step = past.step(position);
            if is_requested(past, position)
                || completed_stage(&step.events) == Some((self.node, HostStage::Apply))
            {
                let call = step.calls.named(function::publishEntries).next();
                return Cause::Earlier(Effect { position, call, ..self }, None);
            }
        }
        Cause::None
    }

    /// Returns the cause of the `Step` with index `entry`.
    fn cause_of_step(self, past: &mut Past, step: &Step, entry: usize, message: &Message) -> Cause {
        let item = match message.msg_type {
            MessageType::MsgStorageAppendResp if message.snapshot.is_some() => Item::Snapshot,
            MessageType::MsgStorageAppendResp => Item::Entry(message.index),
            MessageType::MsgStorageApplyResp => {
                let applied = step.calls.named(function::appliedTo).find(|at| *at > entry);
                let index = applied.and_then(|at| step.calls[at].arguments().next()?.number());
                index.map_or(Item::HardState, Item::Committed)
            }
            _ => return self.cause_of_message(past, step, entry, message),
        };
        self.follow(past, &item, self.position)
    }

    fn cause_of_message(
        self,
        past: &mut Past,
        step: &Step,
        entry: usize,
        message: &Message,
    ) -> Cause {
        let fields = MessageFields::from(message);
        let is_same = |other: &Message| MessageFields::from(other) == fields;
        let stepped = step.calls.named(function::Step).filter(|at| {
            let other = message_argument(&step.calls[*at], function::Step);
            entry_point(&step.calls, *at) == *at && other.is_some_and(is_same)
        });
        let earlier = stepped.filter(|at| *at < entry).count();
        let mut delivered = step.events.iter().filter_map(|event| match event {
            Event::Network(NetworkEvent::Delivered { message }) => {
                is_same(message.text.message()).then_some(message.id)
            }
            _ => None,
        });
        if let Some(id) = delivered.nth(earlier) {
            return self.follow_message(past, id);
        }
        // An etcd test script can step a message that no node has sent.
        if (message.from, message.to) != (self.node, self.node) {
            return Cause::None;
        }
        let queued = count_queued(&past.lab(self.position - 1), self.node, &fields);
        let later = queued.saturating_sub(earlier + 1);
        self.follow(past, &Item::Message(fields, later), self.position - 1)
    }

    /// Returns the `send` of the message that a transport report is about. Without one in the same
    /// step, an action made the report or resumed the node that it waited for.
    fn cause_of_report(self, past: &mut Past, step: &Step, entry: usize) -> Cause {
        let call = &step.calls[entry];
        let is_about_snapshot = call.name() == function::ReportSnapshot;
        let id = step.events.iter().find_map(|event| match event {
            Event::Network(
                NetworkEvent::Lost { message, .. } | NetworkEvent::Delivered { message },
            ) if message.from == self.node
                && call.arguments().next() == Some(&Value::Node(message.to))
                && (!is_about_snapshot || message.kind == MessageType::MsgSnap) =>
            {
                Some(message.id)
            }
            _ => None,
        });
        id.map_or(Cause::None, |id| self.follow_message(past, id))
    }

    /// Returns the index of the entry that the `applyConfChange` with index `entry` applies.
    fn applied_change(self, past: &mut Past, step: &Step, entry: usize) -> Option<Index> {
        let lab = past.lab(self.position - 1);
        let mut changes = step.events.iter().filter_map(|event| match *event {
            Event::Log(LogEvent::Applied { index, .. }) => {
                let entries = lab.entries(self.node, index..=index);
                entries.first()?.conf_change.then_some(index)
            }
            _ => None,
        });
        changes.nth(step.calls.named(function::applyConfChange).position(|at| at == entry)?)
    }

    fn follow(self, past: &mut Past, item: &Item, position: usize) -> Cause {
        match item.origin(past, self.node, position) {
            // A run can start with entries that are committed already.
            None if matches!(item, Item::Committed(_)) => Cause::None,
            origin => earlier(past, origin, None),
        }
    }

    fn follow_message(self, past: &mut Past, id: MessageId) -> Cause {
        let send = send_of(past, id, self.position);
        earlier(past, send, Some(id))
    }
}

fn earlier(past: &mut Past, call: Option<CallRef>, message: Option<MessageId>) -> Cause {
    call.map_or(Cause::Unrecorded, |CallRef { position, index }| {
        let effect =
            Effect { position, node: past.step(position).calls[index].node, call: Some(index) };
        Cause::Earlier(effect, message)
    })
}
