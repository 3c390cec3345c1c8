//! Describes changes of role and term, votes, proposals and host stages.
use super::Sentence;
use crate::texts::Locale;
use crate::words::{Field, entries, range, stage};
use cluster::event::{NodeEvent, StageWork};
use cluster::view::HostStage;
use raft_core::StateType;

pub(super) fn sentence(locale: Locale, event: &NodeEvent) -> Sentence {
    let say = |weight, key: &str, args| Sentence::of(locale, weight, key, args);
    match event {
        NodeEvent::Ticked { node } => say(1, "event.ticked", about![node]),
        NodeEvent::Raft { node, event: line } => say(5, "event.raft", about![node; line]),
        NodeEvent::Proposed { node, data } => {
            say(86, "event.proposed", about![node; data]).from("8", "RawNode::propose")
        }
        NodeEvent::ProposalDropped { node, data } => {
            say(88, "event.proposal_dropped", about![node; data]).from("8", "Raft::step")
        }
        NodeEvent::RoleChanged {
            node,
            term,
            from,
            to,
        } => {
            let (weight, key, section, function) = role(*from, *to);
            say(weight, key, about![node; term]).from(section, function)
        }
        NodeEvent::TermChanged { node, from, to } => {
            say(50, "event.term_changed", about![node; from, to]).from("5.1", "Raft::step")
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
            say(60, key, about![node, candidate; term]).from("5.2, 5.4.1", "Raft::step")
        }
        NodeEvent::StageDone { node, stage, work } => stage_done(locale, node, *stage, work),
        NodeEvent::TransferAsked { node, to } => say(85, "machine.transfer", about![node, to])
            .from("3.10 (thesis)", "RawNode::transfer_leader"),
        NodeEvent::ForgetAsked { node } => {
            say(85, "machine.forget", about![node]).from("", "RawNode::forget_leader")
        }
        NodeEvent::UnreachableReported { node, peer } => {
            say(45, "machine.unreachable", about![node, peer])
                .from("", "RawNode::report_unreachable")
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
            say(57, key, about![node, peer]).from("7", "RawNode::report_snapshot")
        }
    }
}

fn role(from: StateType, to: StateType) -> (u8, &'static str, &'static str, &'static str) {
    use StateType::{Candidate, Follower, Leader, PreCandidate};
    match (from, to) {
        (_, Leader) => (84, "event.becomes_leader", "5.2", "Raft::become_leader"),
        (_, Candidate) => (
            80,
            "event.becomes_candidate",
            "5.2",
            "Raft::become_candidate",
        ),
        (_, PreCandidate) => {
            let function = "Raft::become_pre_candidate";
            (79, "event.becomes_pre_candidate", "9.6 (thesis)", function)
        }
        (Leader, Follower) => (82, "event.steps_down", "5.1", "Raft::become_follower"),
        (_, Follower) => (
            62,
            "event.becomes_follower",
            "5.1, 5.2",
            "Raft::become_follower",
        ),
    }
}

fn stage_done(locale: Locale, node: &u64, done: HostStage, work: &StageWork) -> Sentence {
    let (key, plain, function) = match done {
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
    let key = if covered.is_some() { key } else { plain };
    let weight = if covered.is_some() && done != HostStage::TakeReady {
        46
    } else {
        40
    };
    let index = work.snapshot.unwrap_or(0);
    let args = about![node; entries = covered.unwrap_or_default(), count = work.messages, index];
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
    let sentence = Sentence::of(locale, weight, key, args).fields(fields);
    if function.is_empty() {
        sentence
    } else {
        sentence.from("", function)
    }
}
