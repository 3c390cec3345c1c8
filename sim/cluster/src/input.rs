//! Inputs, the complete list of operations on the simulator.
//!
//! The virtual clock, scripts, random tests, users and embedding pages all act by producing inputs.
//! Undo, replay and shared links work on lists of inputs.
mod error;
mod load;
mod request;
mod setting;

pub use error::InputError;
pub use load::MAX_LOAD_RATE;
pub use request::{ReadMode, Request};
pub use setting::{LinkSettings, Setting};

use crate::view::{HostStage, HostThread};
use raft_core::{ConfChangeV2, NodeId};
use serde::Serialize;
use std::sync::Arc;

/// The maximum number of actions in a run. An action is any input other than [`Input::Next`].
pub const ACTION_LIMIT: usize = 200_000;

/// The id of a message in the network. Ids are unique within a run and count from 1 in the order of
/// sending.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct MessageId(
    /// The id as a number, or 0 for a message that has not been sent yet.
    pub u64,
);

impl MessageId {
    /// Returns whether the id is 0, which means that the message has not been sent yet or that the
    /// trace has no id for it.
    pub fn is_none(&self) -> bool {
        self.0 == 0
    }
}

/// The id of a client request. Ids are unique within a run and count from 1 in the order of
/// creation. [Steady writes](Self::is_steady_write) have a range of their own.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct RequestId(pub u64);

/// The maximum length of a proposal, in bytes.
pub const PROPOSAL_LIMIT: usize = 1_024;

/// One operation on the simulator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Input {
    /// Advances the virtual clock to the earliest scheduled work, such as a tick, a stage or a
    /// delivery, and runs it. In an etcd test script, runs the next micro-step.
    Next,
    /// Advances the virtual clock without running anything. The clock must be on, and no work may
    /// be due within that time.
    Wait {
        /// The duration in ms.
        ms: u64,
    },
    /// Acts on one node.
    Node(NodeId, NodeInput),
    /// Acts on one message in flight.
    Message(MessageId, MessageInput),
    /// Cuts, holds or restores links.
    Network(NetworkInput),
    /// Starts a node with the next free id and an empty disk. Like every node, it knows the initial
    /// membership, but it is not a member itself. It waits until a membership change adds it and a
    /// leader contacts it.
    AddNode,
    /// Changes a setting.
    Set(Setting),
    /// Starts or stops the virtual clock. While it is off, nothing is scheduled, and every tick,
    /// stage and delivery needs its own input.
    SetClock {
        /// Whether the clock runs from now on.
        on: bool,
    },
    /// Turns on [`Setting::AsyncWrites`]. It takes effect when a process next starts.
    AsyncWrites {
        /// Whether the append thread has a [group commit](crate::ClusterConfig::group_commit).
        group_commit: bool,
    },
    /// Starts a client that writes at a steady rate, without waiting for responses.
    Load {
        /// The number of writes a second, or 0 to stop them.
        rate: u64,
        /// The node that gets the writes, or `None` for the leader.
        node: Option<NodeId>,
    },
}

impl Input {
    /// Returns a [`Load`](Self::Load). One that stops the writes has no node, as in a script.
    pub fn load(rate: u64, node: Option<NodeId>) -> Self {
        let node = node.filter(|_| rate > 0);
        Self::Load { rate, node }
    }

    /// Returns whether the input only lets time pass.
    pub fn is_passing_time(&self) -> bool {
        matches!(self, Self::Next | Self::Wait { .. })
    }

    /// Returns whether the input starts, changes or stops steady writes.
    pub fn is_load(&self) -> bool {
        matches!(self, Self::Load { .. })
    }
}

/// An operation on a node's process, disk or raft.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NodeInput {
    /// Calls `Tick()` once, even if the main loop is waiting for the disk.
    Tick,
    /// Runs the next stage of the node's host. If raft can receive a blocked proposal, that comes
    /// first.
    Stage,
    /// Runs the next stage of a storage thread. Requires asynchronous storage writes.
    ThreadStage {
        /// The thread whose stage runs.
        thread: HostThread,
    },
    /// Starts an election, as if the election timer had expired (`MsgHup`).
    Campaign,
    /// Proposes a key-value command such as `x=1` through the node. See [`crate::kv`].
    Propose {
        /// The command, from 1 to [`PROPOSAL_LIMIT`] bytes long.
        data: Arc<str>,
    },
    /// Proposes a membership change through the node.
    ProposeConfChange {
        /// The change. It may name nodes that do not exist yet.
        change: ConfChangeV2,
    },
    /// Sends a client request to the node. Unlike a plain proposal, it gets a reply and can be
    /// retried.
    Ask {
        /// The read or write to perform.
        request: Request,
    },
    /// Crashes the process. Its memory is lost, and the disk keeps only what was fsynced, unless
    /// torn tails are enabled.
    Crash,
    /// Arms a crash that happens as soon as the host next finishes the given stage. Repeating the
    /// input with the same stage disarms it.
    CrashAfter {
        /// The last stage that the host finishes before the crash.
        stage: HostStage,
    },
    /// Restarts a crashed node, which replays its WAL.
    Restart,
    /// Pauses the process, like `SIGSTOP`. It keeps its memory but runs no ticks or stages, and
    /// arriving messages are queued.
    Pause,
    /// Resumes a paused process.
    Resume,
    /// Replaces a crashed node's disk with an empty one, so that it loses its log and its vote.
    LoseDisk,
    /// Stalls the node's disk or ends the stall. A write in progress waits, and a main loop that
    /// waits for it gets no ticks from the clock.
    StallDisk {
        /// Whether the disk is stalled from now on.
        on: bool,
    },
    /// Requests a leadership transfer. A follower forwards the request to its leader.
    TransferLeader {
        /// The node that should become leader.
        to: NodeId,
    },
    /// Makes a follower forget its leader (`ForgetLeader`).
    ForgetLeader,
    /// Reports to the node that a peer is unreachable (`ReportUnreachable`).
    ReportUnreachable {
        /// The peer that is reported as unreachable.
        peer: NodeId,
    },
    /// Takes a snapshot of the state machine and compacts the log now, even if no snapshot is due.
    TakeSnapshot,
}

/// An operation on a message in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageInput {
    /// Delivers the message now, even if earlier messages are still in flight.
    Deliver,
    /// Drops the message.
    Drop,
    /// Holds the message until it is released, delivered or dropped.
    Hold,
    /// Releases a held message, with a new random delay.
    Release,
    /// Sends a copy of the message, with its own random delay.
    Duplicate,
    /// Postpones the arrival of the message. Requires the clock to be running.
    Delay {
        /// The added delay in ms, at least 1.
        ms: u64,
    },
}

/// An operation on links. Links are directed, so each pair of nodes has two.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NetworkInput {
    /// Cuts one direction of a link.
    Cut {
        /// The sending end of the link.
        from: NodeId,
        /// The receiving end of the link.
        to: NodeId,
    },
    /// Restores one direction of a link.
    Uncut {
        /// The sending end of the link.
        from: NodeId,
        /// The receiving end of the link.
        to: NodeId,
    },
    /// Cuts every link to and from a node.
    Isolate {
        /// The node to isolate.
        node: NodeId,
    },
    /// Cuts the links between groups and restores the links within each group. The links of nodes
    /// that are in no group do not change.
    Partition {
        /// The groups, which must be disjoint and non-empty.
        groups: Vec<Vec<NodeId>>,
    },
    /// Starts or stops holding the messages that are sent on a link.
    HoldLink {
        /// The sending end of the link.
        from: NodeId,
        /// The receiving end of the link.
        to: NodeId,
        /// Whether new messages are held. `false` also releases the held messages on this link.
        on: bool,
    },
    /// Resets every link to its initial state and releases all held messages. This undoes cuts,
    /// partitions, and changes to loss, duplication, reordering and delay.
    Heal,
}
