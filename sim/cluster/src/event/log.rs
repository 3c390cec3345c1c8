//! Events about logs, snapshots and a leader's `Progress` for its followers.
use super::TruncateReason;
use crate::view::{EntryText, EntryView, ProgressView};
use raft_core::raftpb::conf_changes_to_string;
use raft_core::{
    ConfChangeV2, ConfState, Index, NodeId, ProbeStrategy, ProgressState, Term, texts,
};
use serde::Serialize;

texts! {
    /// A change to a log, or to a leader's `Progress` for a follower.
    #[derive(Clone, Debug, PartialEq, Serialize)]
    #[serde(tag = "kind", rename_all = "kebab-case", rename_all_fields = "camelCase")]
    pub enum LogEvent {
        /// Entries were appended to a node's log, in memory.
        Appended {
            /// The node whose log grew.
            node: NodeId,
            /// The index of the first new entry.
            first: Index,
            /// The index of the last new entry.
            last: Index,
        } => "n{node} appends {}", format_range(*first, *last);
        /// Entries were removed from a node's log.
        Truncated {
            /// The node whose log was truncated.
            node: NodeId,
            /// The removed entries, in order of index.
            removed: Vec<EntryView>,
            /// The reason why the entries were removed.
            reason: TruncateReason,
        } => "n{node} loses {}: {reason}", format_entry_range(removed);
        /// A follower rejected a `MsgApp` because its log has no entry that matches `prevLogIndex`
        /// and `prevLogTerm`.
        AppRejected {
            /// The follower that rejected the append.
            follower: NodeId,
            /// The leader that sent the append.
            leader: NodeId,
            /// The index of the previous entry (`prevLogIndex`).
            index: Index,
            /// The leader's term at `index` (`prevLogTerm`).
            leader_term: Term,
            /// The follower's term at `index`, or `None` if its log is too short.
            follower_term: Option<Term>,
            /// The `RejectHint` of the response.
            hint: Index,
            /// The `LogTerm` of the response: the follower's term at `hint`, or 0 if it was not
            /// sent.
            hint_term: Term,
        } =>
            "n{follower} rejects n{leader}'s append at {index}/{leader_term}: {}; hint \
             {hint}/{hint_term}",
            describe_follower_entry(*index, *follower_term);
        /// A leader learned that a follower rejected a `MsgApp`. If `stale` is true, the leader
        /// ignored the rejection.
        RejectHandled {
            /// The leader that received the rejection.
            leader: NodeId,
            /// The follower that rejected the append.
            follower: NodeId,
            /// The `prevLogIndex` of the rejected append.
            rejected: Index,
            /// The `RejectHint` of the response.
            hint: Index,
            /// The `LogTerm` of the response: the follower's term at `hint`, or 0 if it was not
            /// sent.
            hint_term: Term,
            /// The index at which the leader's own search ended (`findConflictByTerm`), before it
            /// is raised to at least `Match` + 1.
            search: Index,
            /// The follower's `Progress` state before the rejection. In `StateReplicate` the leader
            /// ignores the hint and goes back to `Match` + 1.
            #[serde(serialize_with = "crate::serialize::text")]
            state: ProgressState,
            /// The follower's `Next` before the rejection.
            next_before: Index,
            /// The follower's `Next` after `MaybeDecrTo`, before the new append is sent.
            next_after: Index,
            /// The leader's probe strategy.
            #[serde(serialize_with = "crate::serialize::text")]
            strategy: ProbeStrategy,
            /// The number of rejections from this follower that the leader has processed in its
            /// term, including this one unless it is stale.
            rejections: u64,
            /// Whether the rejection arrived late or had already been handled.
            stale: bool,
        } =>
            "n{leader} {} rejection from n{follower} at {rejected}{}",
            if *stale { "ignores a stale" } else { "handles a" },
            if *stale { String::new() } else { format!(": Next {next_before} to {next_after} ({strategy})") };
        /// A heartbeat response prompted a leader to send that follower a `MsgApp` or a snapshot.
        Resumed {
            /// The leader that sends the appends.
            leader: NodeId,
            /// The follower that responded to the heartbeat.
            follower: NodeId,
        } => "n{leader} resumes replication to n{follower}";
        /// A leader's `Progress` for a follower, or for itself, changed.
        ProgressChanged {
            /// The leader that tracks the `Progress`.
            leader: NodeId,
            /// The node that the `Progress` describes, which can be the leader itself.
            follower: NodeId,
            /// The `Progress` before the step.
            before: ProgressView,
            /// The `Progress` after the step, which differs from `before`.
            after: ProgressView,
        } =>
            "n{leader}'s Progress for n{follower}: {}, was {}",
            format_progress(after), format_progress(before);
        /// A node's commit index advanced.
        Committed {
            /// The node whose commit index rose.
            node: NodeId,
            /// The previous commit index.
            from: Index,
            /// The new commit index, which is greater than `from`.
            to: Index,
        } => "n{node} advances its commit index from {from} to {to}";
        /// A node applied an entry. `text` is empty for a no-op entry or a membership change.
        Applied {
            /// The node that applied the entry.
            node: NodeId,
            /// The index of the entry.
            index: Index,
            /// The command in the entry.
            #[serde(serialize_with = "crate::serialize::text")]
            text: EntryText,
        } => "n{node} applies {index} \"{text}\"";
        /// A membership change was proposed to a node.
        ConfChangeProposed {
            /// The node that received the proposal.
            node: NodeId,
            /// The proposed change.
            #[serde(serialize_with = "crate::serialize::change")]
            change: ConfChangeV2,
        } =>
            "n{node} is asked to propose the membership change \"{}\"",
            conf_changes_to_string(&change.changes);
        /// A node dropped a proposed membership change, for example during a leadership transfer.
        ConfChangeDropped {
            /// The node that received the proposal.
            node: NodeId,
            /// The dropped change.
            #[serde(serialize_with = "crate::serialize::change")]
            change: ConfChangeV2,
        } => "n{node} drops the membership change \"{}\"", conf_changes_to_string(&change.changes);
        /// A node applied a membership change. `config` is its new configuration.
        ConfChanged {
            /// The node that applied the change.
            node: NodeId,
            /// The index of the entry that holds the change.
            index: Index,
            /// The new configuration.
            #[serde(serialize_with = "crate::serialize::config")]
            config: ConfState,
        } => "n{node} applies the membership change at {index}: {}", format_config(config);
        /// A node took a snapshot of its state machine.
        SnapshotTaken {
            /// The node that took the snapshot.
            node: NodeId,
            /// The last index that the snapshot covers.
            index: Index,
            /// The term of the entry at `index`.
            term: Term,
            /// The size of the encoded state machine, in bytes.
            bytes: usize,
        } => "n{node} takes a snapshot at {index}/{term}";
        /// A node installed a snapshot that it had received.
        SnapshotInstalled {
            /// The node that received the snapshot.
            node: NodeId,
            /// The last index that the snapshot covers.
            index: Index,
            /// The term of the entry at `index`.
            term: Term,
        } => "n{node} installs a snapshot at {index}/{term}";
        /// A node discarded log entries that its snapshot covers.
        Compacted {
            /// The node whose log was compacted.
            node: NodeId,
            /// The index of the first discarded entry.
            first: Index,
            /// The index of the last discarded entry.
            last: Index,
        } => "n{node} compacts {}", format_range(*first, *last);
    }
}

/// Formats an inclusive index range as `3-5`, or as `3` if it has one index.
pub(super) fn format_range(first: Index, last: Index) -> String {
    if first == last {
        first.to_string()
    } else {
        format!("{first}-{last}")
    }
}

fn format_entry_range(entries: &[EntryView]) -> String {
    match entries {
        [] => "nothing".to_string(),
        [first, .., last] => format_range(first.index, last.index),
        [only] => only.index.to_string(),
    }
}

/// Describes the follower's entry at the index of a rejected append. `term` is `None` if there is
/// no such entry.
fn describe_follower_entry(index: Index, term: Option<Term>) -> String {
    match term {
        Some(term) => format!("it has {index}/{term}"),
        None => "its log is too short".to_string(),
    }
}

fn format_progress(view: &ProgressView) -> String {
    let paused = if view.paused { " paused" } else { "" };
    format!(
        "{} match={} next={} inflight={}{paused}",
        view.state,
        view.matched,
        view.next,
        view.inflights.slots.len()
    )
}

/// Formats node ids as `(1,2,3)`.
pub(super) fn format_ids(nodes: &[NodeId]) -> String {
    let nodes: Vec<_> = nodes.iter().map(NodeId::to_string).collect();
    format!("({})", nodes.join(","))
}

fn format_config(config: &ConfState) -> String {
    let mut text = format!("voters {}", format_ids(&config.voters));
    for (nodes, name) in [
        (&config.learners, "learners"),
        (&config.voters_outgoing, "outgoing"),
        (&config.learners_next, "learners next"),
    ] {
        if !nodes.is_empty() {
            text.push_str(&format!(", {name} {}", format_ids(nodes)));
        }
    }
    text
}
