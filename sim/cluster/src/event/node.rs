//! Events about the actions of a node's Raft instance and the stages of its Ready loop.
use super::log::format_range;
use super::{AbortReason, BlockReason, StageWork};
use crate::input::RequestId;
use crate::view::{HostStage, ProposalView};
use raft_core::{NodeId, RaftEvent, StateType, Term, texts};
use serde::Serialize;
use std::sync::Arc;

texts! {
    /// An action of a node's Raft instance, or a stage of its Ready loop.
    #[derive(Clone, Debug, PartialEq, Serialize)]
    #[serde(tag = "kind", rename_all = "kebab-case", rename_all_fields = "camelCase")]
    pub enum NodeEvent {
        /// A node's logical clock advanced. In a scenario, each event is one tick.
        Ticked {
            /// The node that ticked.
            node: NodeId,
        } => "n{node} ticks";
        /// A node logged a line, in etcd's wording.
        Raft {
            /// The node that logged the line.
            node: NodeId,
            /// The line as data. Its `Display` output is etcd's text.
            #[serde(rename = "line", serialize_with = "crate::serialize::text")]
            event: RaftEvent,
        } => "n{node} logs: {event}";
        /// A node received a proposal. Unless `proposal-dropped` follows, it appended or forwarded
        /// the proposal.
        Proposed {
            /// The node that received the proposal.
            node: NodeId,
            /// The proposed command.
            data: Arc<str>,
        } => "n{node} is asked to propose {data:?}";
        /// A node dropped a proposal, for example during a leadership transfer.
        ProposalDropped {
            /// The node that received the proposal.
            node: NodeId,
            /// The dropped command.
            data: Arc<str>,
        } => "n{node} drops the proposal {data:?}";
        /// A proposal has to wait for the channel `propc`. Raft has not seen it yet.
        ProposalBlocked {
            /// The node at which the proposal waits.
            node: NodeId,
            /// The command or the membership change.
            #[serde(rename = "data", serialize_with = "crate::serialize::text")]
            proposal: ProposalView,
            /// The reason why it waits.
            reason: BlockReason,
        } => "n{node} blocks the proposal {:?} ({reason})", proposal.to_string();
        /// The oldest blocked proposal of a node was passed to raft. Its usual events follow.
        ProposalUnblocked {
            /// The node at which the proposal waited.
            node: NodeId,
            /// The command or the membership change.
            #[serde(rename = "data", serialize_with = "crate::serialize::text")]
            proposal: ProposalView,
        } => "n{node} unblocks the proposal {:?}", proposal.to_string();
        /// etcd's server gave up on a blocked proposal, because its client had stopped waiting.
        ProposalCancelled {
            /// The node at which the proposal waited.
            node: NodeId,
            /// The command.
            #[serde(rename = "data", serialize_with = "crate::serialize::text")]
            proposal: ProposalView,
        } => "n{node} cancels the proposal {:?}", proposal.to_string();
        /// etcd's server passed a read to raft again, because it has no read index yet.
        ReadResent {
            /// The node at which the read waits.
            node: NodeId,
            /// The id of the read.
            request: RequestId,
        } => "n{node} resends read {}", request.0;
        /// etcd's server ended a read with an error. The client can retry it.
        ReadAborted {
            /// The node at which the read waited.
            node: NodeId,
            /// The id of the read.
            request: RequestId,
            /// The reason why the server stopped waiting.
            reason: AbortReason,
        } => "n{node} aborts read {} ({reason})", request.0;
        /// A node changed its role, or a candidate started another election.
        RoleChanged {
            /// The node whose role changed.
            node: NodeId,
            /// The node's term after the change.
            term: Term,
            /// The previous role.
            #[serde(serialize_with = "crate::serialize::text")]
            from: StateType,
            /// The new role. It equals `from` when a candidate starts another election.
            #[serde(serialize_with = "crate::serialize::text")]
            to: StateType,
        } => "n{node} becomes {to} at term {term}, was {from}";
        /// A node updated its term.
        TermChanged {
            /// The node whose term changed.
            node: NodeId,
            /// The previous term.
            from: Term,
            /// The new term, which is greater than `from`.
            to: Term,
        } => "n{node} updates its term from {from} to {to}";
        /// A node voted for a candidate, possibly itself.
        VoteCast {
            /// The voter.
            node: NodeId,
            /// The term of the vote.
            term: Term,
            /// The node that got the vote. A candidate votes for itself.
            candidate: NodeId,
        } => "n{node} votes for n{candidate} at term {term}";
        /// A node finished a stage of its Ready loop.
        StageDone {
            /// The node whose host ran the stage.
            node: NodeId,
            /// The finished stage.
            stage: HostStage,
            /// The data that the stage handled.
            work: StageWork,
        } => "n{node} {stage}{}", work_text(work);
        /// A node was asked to transfer leadership.
        TransferAsked {
            /// The node that was asked.
            node: NodeId,
            /// The target of the leadership transfer.
            to: NodeId,
        } => "n{node} is asked to transfer leadership to n{to}";
        /// A node was asked to forget its leader (`ForgetLeader`).
        ForgetAsked {
            /// The node that was asked.
            node: NodeId,
        } => "n{node} is asked to forget its leader";
        /// A node was notified that a peer is unreachable (`ReportUnreachable`).
        UnreachableReported {
            /// The node that got the report.
            node: NodeId,
            /// The peer that is unreachable.
            peer: NodeId,
        } => "the transport reports to n{node} that n{peer} is unreachable";
        /// The sender of a snapshot was notified whether it arrived (`ReportSnapshot`).
        SnapshotReported {
            /// The sender of the snapshot.
            node: NodeId,
            /// The receiver of the snapshot.
            peer: NodeId,
            /// Whether the snapshot arrived.
            arrived: bool,
        } =>
            "the transport reports to n{node} that its snapshot to n{peer} {}",
            if *arrived { "arrived" } else { "failed" };
    }
}

/// Formats the work of a stage as `: entries 3-5, HardState`, or as an empty string if there was
/// none.
fn work_text(work: &StageWork) -> String {
    let parts = [
        work.entries
            .map(|(first, last)| format!("entries {}", format_range(first, last))),
        work.hard_state.then(|| "HardState".to_string()),
        work.snapshot.map(|index| format!("snapshot {index}")),
        match work.messages {
            0 => None,
            1 => Some("1 message".to_string()),
            count => Some(format!("{count} messages")),
        },
    ];
    let parts: Vec<_> = parts.into_iter().flatten().collect();
    if parts.is_empty() {
        String::new()
    } else {
        format!(": {}", parts.join(", "))
    }
}
