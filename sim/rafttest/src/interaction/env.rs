//! The environment of etcd's `rafttest`: nodes with their storages, one queue for all messages, one output.
//!
//! Source: `rafttest/interaction_env.go`.
use super::command::Limits;
use super::output::Output;
use super::storage::HistoryStorage;
use cluster::event::{Event, LossReason, MachineEvent, NetworkEvent, NodeEvent, StageWork};
use cluster::input::MessageId;
use cluster::observe::{Observer, heartbeat_answer, message_view};
use cluster::view::{HostStage, MessageView};
use datadriven::ScriptError;
use raft_core::describe::describe_message;
use raft_core::{
    Config, Entry, Message, NodeId, ProbeStrategy, RaftEvent, RawNode, StorageError,
    is_local_msg_target,
};
use std::collections::VecDeque;

/// Why a command stops.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Halt {
    /// The command prints this error, and the script continues.
    Answer(String),
    /// etcd's test would stop here.
    Error(ScriptError),
}

impl From<ScriptError> for Halt {
    fn from(error: ScriptError) -> Self {
        Self::Error(error)
    }
}

impl Halt {
    /// An error of raft's, which etcd's harness prints.
    pub(crate) fn answer(error: impl ToString) -> Self {
        Self::Answer(error.to_string())
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Node {
    pub(crate) raw: RawNode<HistoryStorage>,
    /// The configuration that `raw` was created with; needed again for a restart.
    pub(crate) config: Config,
    /// `MsgStorageAppend`s that the append thread has not handled yet.
    pub(crate) append_work: VecDeque<Message>,
    /// `MsgStorageApply`s that the apply thread has not handled yet.
    pub(crate) apply_work: VecDeque<Message>,
    pub(crate) observer: Observer,
    /// Whether the writes of the last Ready failed: it is never advanced, and raft gives no other.
    pub(crate) ready_failed: bool,
}

impl Node {
    /// The panic message of etcd's raft, if it would panic instead of returning a Ready: the last one is still open, or
    /// storage lost entries that are due to be applied (`compact` went too far).
    pub(crate) fn ready_panic(&self) -> Option<String> {
        if self.ready_failed {
            return Some("two accepted Ready structs without call to Advance".to_owned());
        }
        let log = self.raw.raft().log();
        let (next, first) = (log.applying() + 1, log.first_index());
        let hands_out = log.has_next_committed_entries(!self.config.async_storage_writes);
        (hands_out && next < first).then(|| {
            let error = StorageError::Compacted;
            format!("unexpected error when getting unapplied entries ({error})")
        })
    }
}

/// A message in the queue.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Flight {
    pub(crate) id: MessageId,
    pub(crate) sent_ms: u64,
    pub(crate) message: Message,
}

impl Flight {
    /// Whether the message stays on one machine; such messages are never dropped.
    pub(crate) fn is_local(&self) -> bool {
        let Message { from, to, .. } = self.message;
        from == to || is_local_msg_target(from) || is_local_msg_target(to)
    }

    pub(crate) fn view(&self) -> MessageView {
        message_view(self.id, &self.message, self.sent_ms, self.sent_ms)
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Env {
    /// Node `i` has the id `i + 1`.
    pub(crate) nodes: Vec<Node>,
    /// Messages in flight between all nodes, in order of sending.
    pub(crate) queue: Vec<Flight>,
    pub(crate) out: Output,
    /// Set by `ext-config` for new nodes.
    pub(crate) limits: Limits,
    pub(crate) probe: ProbeStrategy,
    pub(crate) now_ms: u64,
    /// Events of the current step.
    pub(crate) events: Vec<Event>,
    /// Line of the current command, for errors.
    pub(crate) line: usize,
    /// The panic message of etcd's process, which all nodes of a script share.
    pub(crate) panic: Option<String>,
    /// Number of messages sent so far.
    sent: u64,
}

impl Env {
    /// The index of a node in `nodes`.
    pub(crate) fn index(&self, id: NodeId) -> Result<usize, Halt> {
        let nodes = self.nodes.len();
        match usize::try_from(id) {
            Ok(id) if (1..=nodes).contains(&id) => Ok(id - 1),
            _ if nodes == 0 => {
                Err(self.failed(format!("there is no node {id}: no node exists yet")))
            }
            _ => Err(self.failed(format!("there is no node {id}: nodes are 1 to {nodes}"))),
        }
    }

    /// An error that ends the script.
    pub(crate) fn failed(&self, reason: impl ToString) -> Halt {
        Halt::Error(ScriptError::new(self.line, reason.to_string()))
    }

    /// The error for a panic of etcd's process, which ends the script.
    pub(crate) fn panics(&self, text: impl ToString) -> Halt {
        self.failed(format!("etcd panics: {}", text.to_string()))
    }

    /// How etcd's harness treats an error of the storage: it prints it, or panics.
    pub(crate) fn storage_failed(&self, error: StorageError) -> Halt {
        match error {
            StorageError::OutOfBound { .. } | StorageError::MissingEntries { .. } => {
                self.panics(error)
            }
            _ => Halt::answer(error),
        }
    }

    /// Runs an action on a node, prints what its raft logs, and records the events.
    pub(crate) fn act<R>(&mut self, at: usize, action: impl FnOnce(&mut Node) -> R) -> R {
        self.observe(at, None, action)
    }

    pub(crate) fn stage_done(&mut self, at: usize, stage: HostStage, work: StageWork) {
        let node = at as u64 + 1;
        self.events
            .push(Event::Node(NodeEvent::StageDone { node, stage, work }));
    }

    fn observe<R>(
        &mut self,
        at: usize,
        heartbeat_from: Option<NodeId>,
        action: impl FnOnce(&mut Node) -> R,
    ) -> R {
        let node = &mut self.nodes[at];
        let result = action(node);
        let lines = node.raw.take_events();
        lines.iter().for_each(|line| self.out.log(line));
        if let Some(text) = lines.iter().find_map(RaftEvent::panic) {
            let (node, reason) = (at as u64 + 1, text.as_str().into());
            self.events
                .push(Event::Machine(MachineEvent::Panicked { node, reason }));
            self.panic.get_or_insert(text);
        }
        let storage = node.raw.storage();
        let durability = |entry: &Entry| storage.durability(entry);
        let events = &mut self.events;
        node.observer
            .after(&node.raw, lines, heartbeat_from, durability, events);
        result
    }

    /// Queues a message.
    pub(crate) fn send(&mut self, message: Message) {
        self.sent += 1;
        let flight = Flight {
            id: MessageId(self.sent),
            sent_ms: self.now_ms,
            message,
        };
        if !flight.is_local() {
            self.events.push(Event::Network(NetworkEvent::Sent {
                message: flight.view(),
            }));
        }
        self.queue.push(flight);
    }

    /// Takes a message out of the queue and prints it; then delivers or drops it.
    pub(crate) fn deliver(&mut self, position: usize, dropped: bool) -> Result<(), Halt> {
        let flight = self.queue.remove(position);
        let text = describe_message(&flight.message);
        if dropped {
            self.out.print("dropped: ");
            self.out.print_line(&text);
            self.events.push(Event::Network(NetworkEvent::Lost {
                message: flight.view(),
                reason: LossReason::Dropped,
            }));
            return Ok(());
        }
        self.out.print_line(&text);
        let at = self.index(flight.message.to)?;
        if !flight.is_local() {
            self.events.push(Event::Network(NetworkEvent::Delivered {
                message: flight.view(),
            }));
        }
        let heartbeat_from = heartbeat_answer(&flight.message);
        if let Err(error) = self.observe(at, heartbeat_from, |node| node.raw.step(flight.message))
            && self.panic.is_none()
        {
            self.out.print_line(&error.to_string());
        }
        Ok(())
    }
}
