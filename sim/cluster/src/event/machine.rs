//! Events about processes, disks and machines.
use super::StateAtCrash;
use crate::view::HostStage;
use raft_core::{Index, NodeId, Term, texts};
use serde::Serialize;
use std::sync::Arc;

texts! {
    /// Something that happened to a process, a disk or a machine.
    #[derive(Clone, Debug, PartialEq, Serialize)]
    #[serde(tag = "kind", rename_all = "kebab-case", rename_all_fields = "camelCase")]
    pub enum MachineEvent {
        /// raft reached a state in which etcd panics, so the process exits. A `Crashed` event
        /// follows.
        Panicked {
            /// The node whose process panicked.
            node: NodeId,
            /// etcd's panic message.
            reason: Arc<str>,
        } => "n{node} panics, as etcd would: {reason}";
        /// A process crashed. A `Truncated` event follows for any entries that were not fsynced.
        Crashed {
            /// The node whose process crashed.
            node: NodeId,
            /// The role, term, vote and commit index just before the crash.
            was: StateAtCrash,
            /// The number of messages that were waiting for the disk and were never sent.
            outbox_lost: usize,
        } => "n{node} crashes; unsent messages: {outbox_lost}";
        /// A process started and replayed its WAL.
        Restarted {
            /// The node whose process started.
            node: NodeId,
            /// The persisted term.
            term: Term,
            /// The persisted commit index, which may be lower than the one before the crash.
            commit: Index,
            /// The index of the last persisted entry.
            last: Index,
        } => "n{node} starts at term {term}, commit {commit}, last {last}";
        /// A starting node truncated a torn record, which has a wrong checksum, at the end of its
        /// WAL.
        TornTailCut {
            /// The node whose WAL was repaired.
            node: NodeId,
        } => "n{node} truncates a torn record at the end of its WAL";
        /// A crash after a stage was armed or disarmed.
        CrashArmed {
            /// The node that the crash is armed for.
            node: NodeId,
            /// The last stage that the host finishes before the crash.
            stage: HostStage,
            /// Whether the crash is now armed.
            on: bool,
        } => "n{node} {} crash after {stage}", if *on { "will" } else { "will not" };
        /// A process was paused.
        ProcessPaused {
            /// The node whose process was paused.
            node: NodeId,
        } => "n{node} is paused";
        /// A paused process resumed. Its queued messages are delivered next.
        ProcessResumed {
            /// The node whose process resumed.
            node: NodeId,
            /// The number of messages that arrived during the pause.
            waiting: usize,
        } => "n{node} resumes; queued messages: {waiting}";
        /// A crashed node's disk was replaced by an empty one, so its log, term and vote are lost.
        DiskLost {
            /// The node that lost its disk.
            node: NodeId,
        } => "n{node} has an empty disk";
        /// A disk stalled or resumed.
        DiskStalled {
            /// The node that owns the disk.
            node: NodeId,
            /// Whether the disk is now stalled.
            on: bool,
        } => "n{node}'s disk {}", if *on { "stalls" } else { "resumes" };
        /// A new node started with an empty disk. It is not a member yet.
        NodeAdded {
            /// The id of the new node.
            node: NodeId,
        } => "n{node} starts as a new node";
    }
}
