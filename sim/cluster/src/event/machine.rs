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
        /// raft reached a state in which etcd panics, so the process ends here too: a `Crashed`
        /// follows.
        Panicked {
            /// The node whose process panicked.
            node: NodeId,
            /// etcd's panic message.
            reason: Arc<str>,
        } => "n{node} is down: etcd panics, {reason}";
        /// A process crashed. A `Truncated` with the entries that were only in memory or not yet
        /// fsynced follows.
        Crashed {
            /// The node whose process crashed.
            node: NodeId,
            /// The role, term, vote and commit index just before the crash.
            was: StateAtCrash,
            /// The number of messages that were waiting for the disk and were never sent.
            outbox_lost: usize,
        } => "n{node} crashes; messages never sent: {outbox_lost}";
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
        /// At a start the WAL ended with a torn record: its checksum was wrong, and the record was
        /// cut off.
        TornTailCut {
            /// The node whose WAL was repaired.
            node: NodeId,
        } => "n{node} cuts a torn record off its WAL";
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
        /// A paused process resumed; the messages that arrived meanwhile are delivered right after
        /// this.
        ProcessResumed {
            /// The node whose process resumed.
            node: NodeId,
            /// The number of messages that arrived during the pause.
            waiting: usize,
        } => "n{node} goes on; messages waiting: {waiting}";
        /// A crashed node's disk was replaced by an empty one: all promises of the node are lost.
        DiskLost {
            /// The node that lost its disk.
            node: NodeId,
        } => "n{node} has an empty disk";
        /// A disk stalled, or works again.
        DiskStalled {
            /// The node that owns the disk.
            node: NodeId,
            /// Whether the disk is now stalled.
            on: bool,
        } => "the disk of n{node} {}", if *on { "stands still" } else { "answers again" };
        /// A new machine with an empty disk started; it is not a member yet.
        NodeAdded {
            /// The id of the new node.
            node: NodeId,
        } => "n{node} is a new machine";
    }
}
