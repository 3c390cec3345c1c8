//! Describes changes of role and term, votes, proposals and host stages.
use super::EventDescription;
use crate::format::{Field, entries, range, stage};
use crate::i18n::Locale;
use cluster::event::{NodeEvent, StageWork};
use cluster::view::HostStage;
use raft_core::StateType;

pub(super) fn describe(locale: Locale, event: &NodeEvent) -> EventDescription {
    let build = |weight, key: &str, args| EventDescription::new(locale, weight, key, args);
    match event {
        NodeEvent::Ticked { node } => build(1, "event.ticked", node_args![node]),
        NodeEvent::Raft { node, event: line } => build(5, "event.raft", node_args![node; line]),
        NodeEvent::Proposed { node, data } => {
            build(86, "event.proposed", node_args![node; data]).with_source("8", "RawNode::propose")
        }
        NodeEvent::ProposalDropped { node, data } => {
            build(88, "event.proposal_dropped", node_args![node; data])
                .with_source("8", "Raft::step")
        }
        NodeEvent::RoleChanged {
            node,
            term,
            from,
            to,
        } => describe_role_change(locale, node, *term, *from, *to),
        NodeEvent::TermChanged { node, from, to } => {
            build(50, "event.term_changed", node_args![node; from, to])
                .with_source("5.1", "Raft::step")
        }
        NodeEvent::VoteCast {
            node,
            term,
            candidate,
        } => {
            let key = match node == candidate {
                true => "event.votes_for_itself",
                false => "event.votes",
            };
            build(60, key, node_args![node, candidate; term])
                .with_source("5.2, 5.4.1", "Raft::step")
        }
        NodeEvent::StageDone { node, stage, work } => describe_stage(locale, node, *stage, work),
        NodeEvent::TransferAsked { node, to } => {
            build(85, "machine.transfer", node_args![node, to])
                .with_source("3.10 (thesis)", "RawNode::transfer_leader")
        }
        NodeEvent::ForgetAsked { node } => {
            build(85, "machine.forget", node_args![node]).with_source("", "RawNode::forget_leader")
        }
        NodeEvent::UnreachableReported { node, peer } => {
            build(45, "machine.unreachable", node_args![node, peer])
                .with_source("", "RawNode::report_unreachable")
        }
        NodeEvent::SnapshotReported {
            node,
            peer,
            arrived,
        } => {
            let key = match arrived {
                true => "machine.snapshot_arrived",
                false => "machine.snapshot_failed",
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
        |weight, key: &str| EventDescription::new(locale, weight, key, node_args![node; term]);
    match (from, to) {
        (_, Leader) => build(84, "event.becomes_leader").with_source("5.2", "Raft::become_leader"),
        (_, Candidate) => {
            build(80, "event.becomes_candidate").with_source("5.2", "Raft::become_candidate")
        }
        (_, PreCandidate) => build(79, "event.becomes_pre_candidate")
            .with_source("9.6 (thesis)", "Raft::become_pre_candidate"),
        (Leader, Follower) => {
            build(82, "event.steps_down").with_source("5.1", "Raft::become_follower")
        }
        (_, Follower) => {
            build(62, "event.becomes_follower").with_source("5.1, 5.2", "Raft::become_follower")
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
        HostStage::TakeReady => ("event.take_ready", "event.take_ready", "RawNode::ready"),
        HostStage::WalSave => ("event.wal_save", "event.wal_save_state", ""),
        HostStage::WalSync => ("event.wal_sync", "event.wal_sync_state", ""),
        HostStage::StorageAppend => (
            "event.storage_append",
            "event.storage_append_none",
            "MemoryStorage::append",
        ),
        HostStage::Send => ("event.send", "event.send", ""),
        HostStage::Apply => ("event.apply", "event.apply_none", ""),
        HostStage::Advance => ("event.advance", "event.advance_none", "RawNode::advance"),
        HostStage::SnapSave => ("machine.snap_save", "machine.snap_save", ""),
        HostStage::SnapMark => ("machine.snap_mark", "machine.snap_mark", ""),
        HostStage::SnapInstall => ("machine.snap_install", "machine.snap_install", ""),
        HostStage::SnapTake => ("machine.snap_take", "machine.snap_take", ""),
        HostStage::SnapRecord => ("machine.snap_record", "machine.snap_record", ""),
        HostStage::Compact => ("machine.compact", "machine.compact", ""),
        HostStage::Respond => ("machine.respond", "machine.respond", "RawNode::step"),
    };
    let covered = work
        .entries
        .map(|(first, last)| entries(locale, first, last));
    let key = if covered.is_some() {
        key
    } else {
        key_without_entries
    };
    let weight = if covered.is_some() && done != HostStage::TakeReady {
        46
    } else {
        40
    };
    let index = work.snapshot.unwrap_or(0);
    let args =
        node_args![node; entries = covered.unwrap_or_default(), count = work.messages, index];
    let mut fields = vec![Field::new("stage", stage(done))];
    fields.extend(
        work.entries
            .map(|covered| Field::new("Entries", range(covered))),
    );
    if work.hard_state {
        fields.push(Field::new("HardState", "✓"));
    }
    if work.messages > 0 {
        fields.push(Field::new("Messages", work.messages));
    }
    let description = EventDescription::new(locale, weight, key, args).with_fields(fields);
    if function.is_empty() {
        description
    } else {
        description.with_source("", function)
    }
}
