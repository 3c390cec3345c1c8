//! The environment of etcd's `rafttest`: the nodes with their storages, one queue for all messages,
//! and the command output.
//!
//! Source: `rafttest/interaction_env.go`.
use super::command::ConfigOverrides;
use super::output::Output;
use super::storage::HistoryStorage;
use crate::ScriptError;
use cluster::event::{Event, LossReason, MachineEvent, NetworkEvent, NodeEvent, StageWork};
use cluster::input::MessageId;
use cluster::observe::{Observer, heartbeat_responder, message_view};
use cluster::view::{HostStage, MessageView};
use raft_core::describe::describe_message;
use raft_core::{
    Config, Entry, Message, NodeId, ProbeStrategy, RaftEvent, RawNode, StorageError,
    is_local_msg_target,
};
use std::collections::VecDeque;

/// Why a command failed.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum CommandError {
    /// The command prints this error, and the script continues.
    Printed(String),
    /// The script stops, because etcd's test would abort here.
    Fatal(ScriptError),
}

impl From<ScriptError> for CommandError {
    fn from(error: ScriptError) -> Self {
        Self::Fatal(error)
    }
}

impl CommandError {
    /// Creates an error that the command prints, as etcd's harness does with errors from raft.
    pub(crate) fn printed(error: impl ToString) -> Self {
        Self::Printed(error.to_string())
    }
}

/// A node in a script, with the work queues of its storage threads.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Node {
    pub(crate) raw: RawNode<HistoryStorage>,
    /// The configuration that `raw` was created with; needed again for a restart.
    pub(crate) config: Config,
    /// `MsgStorageAppend`s that the append thread has not handled yet.
    pub(crate) append_work: VecDeque<Message>,
    /// `MsgStorageApply`s that the apply thread has not handled yet.
    pub(crate) apply_work: VecDeque<Message>,
    /// Derives the simulator's events and views from the node's state.
    pub(crate) observer: Observer,
    /// Whether persisting or applying the last `Ready` failed. It is then never advanced, so the
    /// node cannot produce another.
    pub(crate) ready_failed: bool,
}

impl Node {
    /// Returns the message that etcd's raft would panic with instead of returning a `Ready`. That
    /// happens if the last `Ready` was not advanced, or if `compact` removed entries that are not
    /// applied yet.
    pub(crate) fn ready_panic(&self) -> Option<String> {
        if self.ready_failed {
            return Some("two accepted Ready structs without call to Advance".to_owned());
        }
        let log = self.raw.raft().log();
        let (next, first) = (log.applying() + 1, log.first_index());
        let has_committed = log.has_next_committed_entries(!self.config.async_storage_writes);
        (has_committed && next < first).then(|| {
            let error = StorageError::Compacted;
            format!("unexpected error when getting unapplied entries ({error})")
        })
    }
}

/// A message in the queue.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct QueuedMessage {
    pub(crate) id: MessageId,
    pub(crate) sent_ms: u64,
    pub(crate) message: Message,
}

impl QueuedMessage {
    /// Returns whether the message stays on one machine. Such messages are never dropped.
    pub(crate) fn is_local(&self) -> bool {
        let Message { from, to, .. } = self.message;
        from == to || is_local_msg_target(from) || is_local_msg_target(to)
    }

    pub(crate) fn view(&self) -> MessageView {
        message_view(self.id, &self.message, self.sent_ms, self.sent_ms)
    }
}

/// The state of a running script (etcd `InteractionEnv`).
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Env {
    /// Node `i` has the id `i + 1`.
    pub(crate) nodes: Vec<Node>,
    /// Messages in flight between all nodes, in order of sending.
    pub(crate) queue: Vec<QueuedMessage>,
    pub(crate) out: Output,
    /// The overrides that `ext-config` has set for new nodes.
    pub(crate) overrides: ConfigOverrides,
    pub(crate) probe: ProbeStrategy,
    pub(crate) now_ms: u64,
    /// Events of the current step.
    pub(crate) events: Vec<Event>,
    /// Line of the current command, for errors.
    pub(crate) line: usize,
    /// The first panic message in the current step. In etcd, all nodes of a script share one
    /// process, so a panic on any node ends the script.
    pub(crate) panic: Option<String>,
    /// Number of messages sent so far.
    sent_count: u64,
}

impl Env {
    /// Returns the index of node `id` in `nodes`, or a fatal error if there is no such node.
    pub(crate) fn node_index(&self, id: NodeId) -> Result<usize, CommandError> {
        let nodes = self.nodes.len();
        match usize::try_from(id) {
            Ok(id) if (1..=nodes).contains(&id) => Ok(id - 1),
            _ if nodes == 0 => {
                Err(self
                    .fatal_error(format!("there is no node {id}: no nodes have been added yet")))
            }
            _ => {
                Err(self
                    .fatal_error(format!("there is no node {id}: the node ids are 1 to {nodes}")))
            }
        }
    }

    /// Returns an error at the current line that ends the script.
    pub(crate) fn fatal_error(&self, reason: impl ToString) -> CommandError {
        CommandError::Fatal(ScriptError::new(self.line, reason.to_string()))
    }

    /// Returns the fatal error for a situation in which etcd would panic with `text`.
    pub(crate) fn panic_error(&self, text: impl ToString) -> CommandError {
        self.fatal_error(format!("etcd panics: {}", text.to_string()))
    }

    /// Converts a storage error as etcd's harness treats it: some cause a panic, and the rest are
    /// printed.
    pub(crate) fn storage_error(&self, error: StorageError) -> CommandError {
        match error {
            StorageError::OutOfBound { .. } | StorageError::MissingEntries { .. } => {
                self.panic_error(error)
            }
            _ => CommandError::printed(error),
        }
    }

    /// Runs `action` on the node at `idx`, prints the node's log lines, and records the resulting
    /// events. If the node reports a panic, stores its message in `panic`.
    pub(crate) fn with_node<R>(&mut self, idx: usize, action: impl FnOnce(&mut Node) -> R) -> R {
        self.observe(idx, None, action)
    }

    /// Records that the node at `idx` finished a stage of handling a `Ready`.
    pub(crate) fn record_stage_done(&mut self, idx: usize, stage: HostStage, work: StageWork) {
        let node = idx as u64 + 1;
        self.events.push(Event::Node(NodeEvent::StageDone { node, stage, work }));
    }

    /// Implements [`with_node`](Self::with_node). `heartbeat_from` is the sender if `action` steps
    /// a heartbeat response.
    fn observe<R>(
        &mut self,
        idx: usize,
        heartbeat_from: Option<NodeId>,
        action: impl FnOnce(&mut Node) -> R,
    ) -> R {
        let node = &mut self.nodes[idx];
        let result = action(node);
        let lines = node.raw.take_events();
        lines.iter().for_each(|line| self.out.log(line));
        if let Some(text) = lines.iter().find_map(RaftEvent::panic) {
            let (node, reason) = (idx as u64 + 1, text.as_str().into());
            self.events.push(Event::Machine(MachineEvent::Panicked { node, reason }));
            self.panic.get_or_insert(text);
        }
        let storage = node.raw.storage();
        let durability = |entry: &Entry| storage.durability(entry);
        let events = &mut self.events;
        node.observer.observe(&node.raw, lines, heartbeat_from, durability, events);
        result
    }

    /// Gives a message the next id and queues it. Records a `Sent` event unless the message is
    /// local.
    pub(crate) fn send(&mut self, message: Message) {
        self.sent_count += 1;
        let queued =
            QueuedMessage { id: MessageId(self.sent_count), sent_ms: self.now_ms, message };
        if !queued.is_local() {
            self.events.push(Event::Network(NetworkEvent::Sent { message: queued.view() }));
        }
        self.queue.push(queued);
    }

    /// Removes the message at `position` from the queue, prints that it was dropped, and records
    /// its loss.
    pub(crate) fn drop_message(&mut self, position: usize) {
        let queued = self.queue.remove(position);
        self.out.print("dropped: ");
        self.out.print_line(&describe_message(&queued.message));
        self.events.push(Event::Network(NetworkEvent::Lost {
            message: queued.view(),
            reason: LossReason::Dropped,
        }));
    }

    /// Removes the message at `position` from the queue, prints it and steps it on its receiver. An
    /// error from `step` is only printed. Fails if the receiver does not exist.
    pub(crate) fn deliver(&mut self, position: usize) -> Result<(), CommandError> {
        let queued = self.queue.remove(position);
        self.out.print_line(&describe_message(&queued.message));
        let idx = self.node_index(queued.message.to)?;
        if !queued.is_local() {
            self.events.push(Event::Network(NetworkEvent::Delivered { message: queued.view() }));
        }
        let heartbeat_from = heartbeat_responder(&queued.message);
        if let Err(error) = self.observe(idx, heartbeat_from, |node| node.raw.step(queued.message))
            && self.panic.is_none()
        {
            self.out.print_line(&error.to_string());
        }
        Ok(())
    }
}
