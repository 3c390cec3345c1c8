//! Describes changes of role and term, votes, proposals and host stages.
use super::EventDescription;
use crate::arg::shorten;
use crate::format::{Field, entries, range, stage};
use cluster::event::{NodeEvent, StageWork};
use cluster::view::{HostStage, ProposalView};
use i18n::Locale;
use i18n::keys::{self, Key};
use raft_core::StateType;

/// Describes a node event. The numbers are [weights](EventDescription::weight).
pub(super) fn describe(locale: Locale, event: &NodeEvent) -> EventDescription {
    let build = |weight, key: Key, args| EventDescription::new(locale, weight, key, args);
    let text = |proposal: &ProposalView| shorten(&proposal.to_string());
    match event {
        NodeEvent::Ticked { node } => build(1, keys::EVENT_TICKED, node_args![node]),
        NodeEvent::Raft { node, event: line } => build(5, keys::EVENT_RAFT, node_args![node; line]),
        NodeEvent::Proposed { node, data } => {
            build(86, keys::EVENT_PROPOSED, node_args![node; data = shorten(data)])
                .with_source("8", "RawNode::propose")
        }
        NodeEvent::ProposalDropped { node, data } => {
            build(88, keys::EVENT_PROPOSAL_DROPPED, node_args![node; data = shorten(data)])
                .with_source("8", "Raft::step")
        }
        NodeEvent::ProposalBlocked { node, proposal, .. } => {
            build(86, keys::EVENT_PROPOSAL_BLOCKED, node_args![node; data = text(proposal)])
        }
        NodeEvent::ProposalUnblocked { node, proposal } => {
            build(84, keys::EVENT_PROPOSAL_UNBLOCKED, node_args![node; data = text(proposal)])
        }
        NodeEvent::ProposalCancelled { node, proposal } => {
            build(84, keys::EVENT_PROPOSAL_CANCELLED, node_args![node; data = text(proposal)])
        }
        NodeEvent::ReadResent { node, request } => {
            build(84, keys::EVENT_READ_RESENT, node_args![node; request = request.0])
        }
        NodeEvent::ReadAborted { node, request, .. } => {
            build(84, keys::EVENT_READ_ABORTED, node_args![node; request = request.0])
        }
        NodeEvent::RoleChanged { node, term, from, to } => {
            describe_role_change(locale, node, *term, *from, *to)
        }
        NodeEvent::TermChanged { node, from, to } => {
            build(50, keys::EVENT_TERM_CHANGED, node_args![node; from, to])
                .with_source("5.1", "Raft::step")
        }
        NodeEvent::VoteCast { node, term, candidate } => {
            let key =
                if node == candidate { keys::EVENT_VOTES_FOR_ITSELF } else { keys::EVENT_VOTES };
            build(60, key, node_args![node, candidate; term])
                .with_source("5.2, 5.4.1", "Raft::step")
        }
        NodeEvent::StageDone { node, stage, work } => describe_stage(locale, node, *stage, work),
        NodeEvent::TransferAsked { node, to } => {
            build(85, keys::MACHINE_TRANSFER, node_args![node, to])
                .with_source("3.10 (thesis)", "RawNode::transfer_leader")
        }
        NodeEvent::ForgetAsked { node } => build(85, keys::MACHINE_FORGET, node_args![node])
            .with_source("", "RawNode::forget_leader"),
        NodeEvent::UnreachableReported { node, peer } => {
            build(45, keys::MACHINE_UNREACHABLE, node_args![node, peer])
                .with_source("", "RawNode::report_unreachable")
        }
        NodeEvent::SnapshotReported { node, peer, arrived } => {
            let key = if *arrived {
                keys::MACHINE_SNAPSHOT_ARRIVED
            } else {
                keys::MACHINE_SNAPSHOT_FAILED
            };
            build(57, key, node_args![node, peer]).with_source("7", "RawNode::report_snapshot")
        }
    }
}

fn describe_role_change(
    locale: Locale,
    node: &u64,
    term: u64,
    from: StateType,
    to: StateType,
) -> EventDescription {
    use StateType::{Candidate, Follower, Leader, PreCandidate};
    let build =
        |weight, key: Key| EventDescription::new(locale, weight, key, node_args![node; term]);
    match (from, to) {
        (_, Leader) => {
            build(84, keys::EVENT_BECOMES_LEADER).with_source("5.2", "Raft::become_leader")
        }
        (_, Candidate) => {
            build(80, keys::EVENT_BECOMES_CANDIDATE).with_source("5.2", "Raft::become_candidate")
        }
        (_, PreCandidate) => build(79, keys::EVENT_BECOMES_PRE_CANDIDATE)
            .with_source("9.6 (thesis)", "Raft::become_pre_candidate"),
        (Leader, Follower) => {
            build(82, keys::EVENT_STEPS_DOWN).with_source("5.1", "Raft::become_follower")
        }
        (_, Follower) => {
            build(62, keys::EVENT_BECOMES_FOLLOWER).with_source("5.1, 5.2", "Raft::become_follower")
        }
    }
}

/// Describes a finished host stage. Most stages have a second sentence for when `work` has no
/// entries.
fn describe_stage(
    locale: Locale,
    node: &u64,
    done: HostStage,
    work: &StageWork,
) -> EventDescription {
    let (key, key_without_entries, function) = match done {
        HostStage::TakeReady => (keys::EVENT_TAKE_READY, keys::EVENT_TAKE_READY, "RawNode::ready"),
        HostStage::WalSave => (keys::EVENT_WAL_SAVE, keys::EVENT_WAL_SAVE_STATE, ""),
        HostStage::WalSync => (keys::EVENT_WAL_SYNC, keys::EVENT_WAL_SYNC_STATE, ""),
        HostStage::StorageAppend => {
            (keys::EVENT_STORAGE_APPEND, keys::EVENT_STORAGE_APPEND_NONE, "MemoryStorage::append")
        }
        HostStage::Send => (keys::EVENT_SEND, keys::EVENT_SEND, ""),
        HostStage::Apply if work.snapshot.is_some() => {
            (keys::MACHINE_SNAP_APPLY, keys::MACHINE_SNAP_APPLY, "")
        }
        HostStage::Apply => (keys::EVENT_APPLY, keys::EVENT_APPLY_NONE, ""),
        HostStage::Advance => (keys::EVENT_ADVANCE, keys::EVENT_ADVANCE_NONE, "RawNode::advance"),
        HostStage::SnapSave => (keys::MACHINE_SNAP_SAVE, keys::MACHINE_SNAP_SAVE, ""),
        HostStage::SnapMark => (keys::MACHINE_SNAP_MARK, keys::MACHINE_SNAP_MARK, ""),
        HostStage::SnapInstall => (keys::MACHINE_SNAP_INSTALL, keys::MACHINE_SNAP_INSTALL, ""),
        HostStage::SnapTake => (keys::MACHINE_SNAP_TAKE, keys::MACHINE_SNAP_TAKE, ""),
        HostStage::SnapRecord => (keys::MACHINE_SNAP_RECORD, keys::MACHINE_SNAP_RECORD, ""),
        HostStage::Compact => (keys::MACHINE_COMPACT, keys::MACHINE_COMPACT, ""),
        HostStage::Respond => (keys::MACHINE_RESPOND, keys::MACHINE_RESPOND, "RawNode::step"),
    };
    let covered = work.entries.map(|(first, last)| entries(locale, first, last));
    let key = if covered.is_some() { key } else { key_without_entries };
    let weight = if covered.is_some() && done != HostStage::TakeReady { 46 } else { 40 };
    let index = work.snapshot.unwrap_or(0);
    let args =
        node_args![node; entries = covered.unwrap_or_default(), count = work.messages, index];
    let mut fields = vec![Field::new("stage", stage(done))];
    fields
        .extend(work.entries.map(|covered| Field::new("Entries", format!("[{}]", range(covered)))));
    if work.hard_state {
        fields.push(Field::new("HardState", locale.get(keys::FIELD_CHANGED)));
    }
    if work.messages > 0 {
        fields.push(Field::new("len(Messages)", work.messages));
    }
    let description = EventDescription::new(locale, weight, key, args).with_fields(fields);
    if function.is_empty() { description } else { description.with_source("", function) }
}
