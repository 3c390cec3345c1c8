//! The checks for the sentences of the detail view.

use crate::judge::{Check, is_leader, progress};
use cluster::event::{LabEvent, LogEvent, LossReason, MachineEvent, NetworkEvent, NodeEvent};
use cluster::event::{RetryReason, UnknownReason};
use cluster::input::{Input, NetworkInput, NodeInput, RequestId};
use cluster::view::{Durability, HostStage, RequestOutcome};
use i18n::{Key, keys as k};
use raft_core::StateType;

pub(super) const CHECKS: &[(&[Key], Check)] = &[
    // Roles, terms and votes.
    (&[k::EVENT_TICKED], |j| j.node("node").up && !j.node("node").paused),
    (&[k::EVENT_RAFT], |j| {
        happened!(j, Node(NodeEvent::Raft { node, event })
            if *node == j.id("node") && event.to_string() == j.text("line"))
    }),
    (&[k::EVENT_BECOMES_LEADER], |j| j.has_role(StateType::Leader)),
    (&[k::EVENT_BECOMES_CANDIDATE], |j| j.has_role(StateType::Candidate)),
    (&[k::EVENT_BECOMES_PRE_CANDIDATE], |j| j.has_role(StateType::PreCandidate)),
    (&[k::EVENT_BECOMES_FOLLOWER], |j| j.has_role(StateType::Follower)),
    (&[k::EVENT_STEPS_DOWN], |j| j.has_role(StateType::Follower) && is_leader(j.before("node"))),
    (&[k::EVENT_TERM_CHANGED], |j| {
        (j.before("node").term, j.node("node").term) == (j.number("from"), j.number("to"))
    }),
    (&[k::EVENT_VOTES], |j| {
        (j.node("node").vote, j.node("node").term) == (j.id("candidate"), j.number("term"))
    }),
    (&[k::EVENT_VOTES_FOR_ITSELF], |j| {
        (j.node("node").vote, j.node("node").term) == (j.id("node"), j.number("term"))
    }),
    (&[k::MACHINE_TRANSFER], |j| j.input_is(NodeInput::TransferLeader { to: j.id("to") })),
    (&[k::MACHINE_FORGET], |j| j.input_is(NodeInput::ForgetLeader)),
    // Host stages.
    (&[k::EVENT_TAKE_READY], |j| j.finished(HostStage::TakeReady)),
    (&[k::EVENT_WAL_SAVE, k::EVENT_WAL_SAVE_STATE], |j| j.finished(HostStage::WalSave)),
    (&[k::EVENT_WAL_SYNC], |j| {
        j.finished(HostStage::WalSync) && j.node("node").host.wal_synced == *j.indexes().end()
    }),
    (&[k::EVENT_WAL_SYNC_STATE], |j| j.finished(HostStage::WalSync)),
    (&[k::EVENT_STORAGE_APPEND, k::EVENT_STORAGE_APPEND_NONE], |j| {
        j.finished(HostStage::StorageAppend)
    }),
    (&[k::EVENT_SEND], |j| j.finished(HostStage::Send)),
    (&[k::EVENT_APPLY], |j| {
        j.finished(HostStage::Apply) && j.node("node").log.committed >= *j.indexes().end()
    }),
    (&[k::EVENT_APPLY_NONE], |j| {
        j.finished(HostStage::Apply) && j.node("node").log.machine == j.before("node").log.machine
    }),
    (&[k::EVENT_ADVANCE, k::EVENT_ADVANCE_NONE], |j| j.finished(HostStage::Advance)),
    (&[k::MACHINE_SNAP_SAVE], |j| j.finished(HostStage::SnapSave)),
    (&[k::MACHINE_SNAP_MARK], |j| j.finished(HostStage::SnapMark)),
    (&[k::MACHINE_SNAP_INSTALL], |j| j.finished(HostStage::SnapInstall)),
    (&[k::MACHINE_SNAP_TAKE], |j| j.finished(HostStage::SnapTake)),
    (&[k::MACHINE_SNAP_RECORD], |j| j.finished(HostStage::SnapRecord)),
    (&[k::MACHINE_COMPACT], |j| j.finished(HostStage::Compact)),
    (&[k::MACHINE_RESPOND], |j| j.finished(HostStage::Respond)),
    // Logs.
    (&[k::EVENT_APPENDED], |j| {
        let entry = |index| j.oracle.entry_at(j.id("node"), index);
        // With a rule off, a node can replace an entry by an equal one that is on its disk.
        let is_new = |e: &cluster::view::EntryView| {
            e.durability == Durability::Unstable || !j.oracle.is_unmodified
        };
        j.indexes().all(|at| entry(at).is_some_and(is_new))
            && j.node("node").log.last == *j.indexes().end()
    }),
    (&[k::EVENT_TRUNCATED], |j| {
        let (node, index) = (j.id("node"), j.number("index"));
        j.removed_named_entries()
            && j.delivered("leader", "node", |_| true)
            && j.oracle.entry(node, (index, j.number("new"))).is_some()
            && j.oracle.removed_from(node).any(|e| (e.index, e.term) == (index, j.number("old")))
    }),
    (&[k::EVENT_TRUNCATED_BY_CRASH], |j| {
        let mut removed = j.oracle.removed_from(j.id("node"));
        j.removed_named_entries()
            && !j.node("node").up
            && removed.all(|entry| entry.durability != Durability::Stored)
    }),
    (&[k::MACHINE_TRUNCATED_BY_SNAPSHOT], |j| {
        j.removed_named_entries() && j.node("node").log.last == j.number("index")
    }),
    (&[k::MACHINE_TRUNCATED_BY_DISK_LOSS], |j| {
        j.removed_named_entries() && j.input_is(NodeInput::LoseDisk)
    }),
    (&[k::EVENT_APP_REJECTED], |j| {
        let previous = (j.number("index"), j.number("leader_term"));
        let own = j.follower_term("follower", previous.0);
        j.delivered("leader", "follower", |m| (m.index, m.log_term) == previous)
            && own.is_some_and(|own| own == j.number("follower_term") && own != previous.1)
    }),
    (&[k::EVENT_APP_REJECTED_SHORT], |j| {
        j.delivered("leader", "follower", |m| m.index == j.number("index"))
            && j.node("follower").log.last < j.number("index")
    }),
    (&[k::EVENT_REJECT_STALE], |j| {
        j.handled_rejection() && j.progress_change(|before, after| before.next == after.next)
    }),
    (&[k::EVENT_REJECT_DECREMENT], |j| {
        j.handled_rejection() && j.number("after") + 1 == j.number("before")
    }),
    (&[k::EVENT_REJECT_LAST_INDEX], |j| {
        j.handled_rejection()
            && j.number("after") == j.number("rejected").min(j.number("after_hint"))
    }),
    (&[k::EVENT_REJECT_TERM_HINT], |j| j.handled_rejection() && j.search_skips_later_terms()),
    (&[k::EVENT_REJECT_REPLICATING], |j| {
        j.handled_rejection()
            && j.progress_change(|before, _| before.matched == j.number("matched"))
            && j.number("after") == j.number("matched") + 1
    }),
    (&[k::EVENT_REJECT_LIMITED], |j| {
        j.handled_rejection()
            && j.progress_change(|before, _| before.matched + 1 == j.number("after"))
    }),
    (&[k::EVENT_PROGRESS_OWN_MATCH], |j| {
        let own = |leader| progress(leader, j.id("leader")).map(|row| row.matched);
        [own(j.before("leader")), own(j.node("leader"))]
            == ["match_from", "match_to"].map(|name| Some(j.number(name)))
    }),
    (&[k::EVENT_RESUMED], |j| {
        j.delivered("follower", "leader", |m| m.kind == raft_core::MessageType::MsgHeartbeatResp)
    }),
    (&[k::EVENT_PROGRESS_STATE], |j| {
        j.progress_change(|before, after| {
            j.text("from").ends_with(&format!("{:?}", before.state))
                && j.text("to").ends_with(&format!("{:?}", after.state))
        })
    }),
    (&[k::EVENT_PROGRESS_MATCH], |j| {
        j.progress_change(|before, after| {
            [before.matched, after.matched, after.next]
                == ["match_from", "match_to", "next_to"].map(|name| j.number(name))
        })
    }),
    (&[k::EVENT_PROGRESS_NEXT], |j| {
        j.progress_change(|old, new| {
            (old.next, new.next) == (j.number("next_from"), j.number("next_to"))
        })
    }),
    (&[k::EVENT_PROGRESS_PAUSED], |j| j.progress_change(|old, new| !old.paused && new.paused)),
    (&[k::EVENT_PROGRESS_RESUMED], |j| j.progress_change(|old, new| old.paused && !new.paused)),
    (&[k::EVENT_PROGRESS_OTHER], |j| j.progress_change(|old, new| old != new)),
    (&[k::EVENT_COMMITTED_ONE, k::EVENT_COMMITTED], |j| {
        j.node("node").log.committed == j.number("last")
            && j.agrees("first", j.before("node").log.committed + 1)
    }),
    (&[k::EVENT_APPLIED, k::EVENT_APPLIED_EMPTY], |j| {
        let index = j.number("index");
        let text = j.optional_text("text").unwrap_or_default();
        (j.before("node").log.machine + 1..=j.node("node").log.machine).contains(&index)
            && j.oracle.entry_at(j.id("node"), index).is_none_or(|entry| *entry.text == *text)
    }),
    // Membership and snapshots.
    (&[k::MACHINE_CHANGE_PROPOSED, k::MACHINE_CHANGE_DROPPED], |j| {
        matches!(j.oracle.input(), Input::Node(node, NodeInput::ProposeConfChange { .. })
                if *node == j.id("node"))
            || happened!(j, Node(NodeEvent::ProposalUnblocked { node, proposal })
                    if *node == j.id("node") && proposal.entry.entry_type != raft_core::EntryType::EntryNormal)
            || happened!(j, Log(LogEvent::ConfChangeDropped { node, .. })
                    if *node == j.id("node"))
    }),
    (&[k::MACHINE_CHANGED, k::MACHINE_CHANGED_LEARNERS, k::MACHINE_CHANGED_JOINT], |j| {
        let listed = |name| j.optional_text(name).map(|_| j.ids(name)).unwrap_or_default();
        happened!(j, Log(LogEvent::ConfChanged { node, index, config })
            if (*node, *index) == (j.id("node"), j.number("index"))
                && config.voters[..] == listed("voters")
                && config.voters_outgoing[..] == listed("outgoing")
                && (config.learners[..] == listed("learners") || !listed("outgoing").is_empty()))
    }),
    (&[k::MACHINE_SNAPSHOT_TAKEN], |j| {
        let named = (j.number("index"), j.number("term"), j.number("bytes") as usize);
        j.node("node")
            .host
            .snapshots
            .iter()
            .any(|file| (file.index, file.term, file.bytes) == named)
    }),
    (&[k::MACHINE_SNAPSHOT_INSTALLED], |j| {
        let log = j.node("node").log;
        if j.oracle.history.is_server {
            log.snapshot.0 >= j.number("index")
        } else {
            log.machine == j.number("index")
        }
    }),
    (&[k::MACHINE_COMPACTED], |j| {
        happened!(j, Log(LogEvent::Compacted { node, first, last })
            if *node == j.id("node") && j.indexes() == (*first..=*last))
            && j.node("node").log.first > *j.indexes().end()
    }),
    (&[k::MACHINE_SNAPSHOT_ARRIVED], |j| j.snapshot_reported("node", "peer", true)),
    (&[k::MACHINE_SNAPSHOT_FAILED], |j| j.snapshot_reported("node", "peer", false)),
    (&[k::MACHINE_UNREACHABLE], |j| {
        happened!(j, Node(NodeEvent::UnreachableReported { node, peer })
            if (*node, *peer) == (j.id("node"), j.id("peer")))
    }),
    // Messages and links.
    (
        &[k::EVENT_SENT],
        |j| happened!(j, Network(NetworkEvent::Sent { message }) if j.names(message)),
    ),
    (&[k::EVENT_DELIVERED], |j| j.before("to").up && j.delivered("from", "to", |m| j.names(m))),
    (&[k::EVENT_LOST_CUT], |j| j.lost_by(LossReason::Cut) && j.is_cut("from", "to")),
    (&[k::EVENT_LOST_DOWN], |j| {
        j.lost_by(LossReason::Down) && j.oracle.node(j.id("to")).is_none_or(|to| !to.up)
    }),
    (&[k::EVENT_LOST_DROPPED], |j| j.lost_by(LossReason::Dropped)),
    (&[k::EVENT_LOST_CHANCE], |j| j.lost_by(LossReason::Chance)),
    (&[k::MACHINE_LOST_QUEUE_FULL], |j| j.lost_by(LossReason::QueueFull) && j.node("to").paused),
    (&[k::MACHINE_QUEUED], |j| {
        let host = &j.node("to").host;
        host.inbox.iter().any(|m| j.names(m))
            || (j.text("kind") == "MsgProp" && host.blocked_proposals > 0)
    }),
    (&[k::EVENT_HELD], |j| j.is_in_flight(|message| message.held)),
    (&[k::EVENT_RELEASED], |j| j.is_in_flight(|message| !message.held)),
    (&[k::EVENT_DELAYED], |j| {
        happened!(j, Network(NetworkEvent::Delayed { message, ms })
            if j.names(message) && *ms == j.number("ms"))
    }),
    (&[k::EVENT_DUPLICATED, k::EVENT_DUPLICATED_CHANCE], |j| j.is_in_flight(|_| true)),
    (&[k::EVENT_LINK_CUT], |j| j.is_cut("from", "to")),
    (&[k::EVENT_LINK_RESTORED], |j| !j.is_cut("from", "to")),
    (&[k::EVENT_LINK_HELD], |j| j.link_is_held()),
    (&[k::EVENT_LINK_RELEASED], |j| !j.link_is_held()),
    (&[k::EVENT_LINK_SET, k::EVENT_LINKS_SET], |j| {
        let named = j.optional_text("from").map(|_| (j.id("from"), j.id("to")));
        happened!(j, Network(NetworkEvent::LinkSet { link, .. }) if *link == named)
    }),
    (&[k::EVENT_PARTITIONED], |j| {
        matches!(j.oracle.input(), Input::Network(NetworkInput::Partition { groups })
            if groups.concat() == j.ids("groups"))
    }),
    (&[k::EVENT_ISOLATED], |j| j.node("node").isolated || j.oracle.nodes.len() == 1),
    (&[k::EVENT_HEALED], |j| j.oracle.lab.cuts().is_empty()),
    // Clients.
    (&[k::EVENT_PROPOSED], |j| {
        happened!(j, Node(NodeEvent::Proposed { node, data })
            if *node == j.id("node") && **data == *j.text("data"))
    }),
    (&[k::EVENT_PROPOSAL_DROPPED], |j| j.node("node").log.last == j.before("node").log.last),
    (&[k::EVENT_PROPOSAL_BLOCKED], |j| j.state_confirms(j.node("node").host.blocked_proposals > 0)),
    (&[k::EVENT_PROPOSAL_UNBLOCKED, k::EVENT_PROPOSAL_CANCELLED], |j| {
        j.state_confirms(j.before("node").host.blocked_proposals > 0)
    }),
    (&[k::EVENT_REQUEST_SENT], |j| j.request_record(|record| record.attempts == 1)),
    (&[k::EVENT_READ_RESENT], |j| {
        happened!(j, Node(NodeEvent::ReadResent { node, request })
            if (*node, request.0) == (j.id("node"), j.number("request")))
    }),
    (&[k::EVENT_READ_ABORTED], |j| {
        happened!(j, Node(NodeEvent::ReadAborted { node, request, .. })
            if (*node, request.0) == (j.id("node"), j.number("request")))
    }),
    (&[k::EVENT_REQUEST_RETRIED_DROPPED], |j| j.retried_because(RetryReason::Dropped)),
    (&[k::EVENT_REQUEST_RETRIED_TIMEOUT], |j| j.retried_because(RetryReason::TimedOut)),
    (&[k::EVENT_REQUEST_RETRIED_CRASH], |j| j.retried_because(RetryReason::Crashed)),
    (&[k::EVENT_REQUEST_ANSWERED, k::EVENT_REQUEST_STALE], |j| {
        j.request_ended(|outcome| {
            matches!(outcome, RequestOutcome::Answered { index, stale, .. }
            if *index == j.number("index")
                && stale.is_some() == j.optional_text("newest").is_some())
        })
    }),
    (&[k::EVENT_REQUEST_FAILED], |j| {
        j.request_ended(|outcome| *outcome == RequestOutcome::Failed)
            && j.oracle.requests.for_request(RequestId(j.number("request"))).is_empty()
    }),
    (&[k::EVENT_REQUEST_UNKNOWN_TIMEOUT], |j| {
        j.request_ended(|outcome| {
            *outcome == RequestOutcome::Unknown { reason: UnknownReason::TimedOut }
        })
    }),
    (&[k::EVENT_REQUEST_UNKNOWN_CRASH], |j| {
        j.request_ended(|outcome| {
            *outcome == RequestOutcome::Unknown { reason: UnknownReason::Crashed }
        })
    }),
    (&[k::EVENT_CLIENT_SET], |j| {
        j.oracle.lab.retry_policy() == Some((j.number("ms"), j.number("count") as u32))
    }),
    // Processes and disks.
    (&[k::EVENT_CRASHED, k::EVENT_CRASHED_OUTBOX], |j| {
        !j.node("node").up
            && happened!(j, Machine(MachineEvent::Crashed { outbox_lost, .. })
                if j.agrees("count", *outbox_lost as u64))
    }),
    (&[k::MACHINE_PANICKED], |j| j.node("node").host.panic.as_deref() == Some(j.text("reason"))),
    (&[k::EVENT_STARTED_EMPTY], |j| {
        let host = &j.node("node").host;
        j.node("node").up && (host.wal_last, host.synced_hard_state.0) == (0, 0)
    }),
    (&[k::MACHINE_SNAP_APPLY], |j| {
        !j.node("node").up || j.node("node").log.machine == j.number("index")
    }),
    (&[k::EVENT_RESTARTED], |j| {
        let node = j.node("node");
        node.up
            && [node.term, node.log.committed, node.log.last]
                == ["term", "commit", "last"].map(|name| j.number(name))
    }),
    (&[k::MACHINE_TORN_TAIL_CUT], |j| j.before("node").host.wal_torn),
    (&[k::MACHINE_CRASH_ARMED], |j| j.node("node").host.crash_after.is_some()),
    (&[k::MACHINE_CRASH_DISARMED], |j| j.node("node").host.crash_after.is_none()),
    (&[k::MACHINE_PAUSED], |j| j.node("node").paused),
    (&[k::MACHINE_RESUMED], |j| {
        !j.node("node").paused && j.before("node").host.inbox.len() as u64 == j.number("count")
    }),
    (&[k::MACHINE_DISK_LOST], |j| (j.node("node").log.last, j.node("node").term) == (0, 0)),
    (&[k::MACHINE_DISK_STALLED], |j| j.node("node").host.disk_stalled),
    (&[k::MACHINE_DISK_ANSWERS], |j| !j.node("node").host.disk_stalled),
    (&[k::MACHINE_NODE_ADDED], |j| j.oracle.node_before(j.node("node").id).is_none()),
    // Settings and invariants.
    (&[k::MACHINE_SETTING, k::EVENT_PROBE_SET], |j| matches!(j.oracle.input(), Input::Set(_))),
    (&[k::EVENT_RULE_OFF], |j| j.is_rule_off("rule")),
    (&[k::EVENT_RULE_ON], |j| !j.is_rule_off("rule")),
    (&[k::EVENT_CLOCK_ON], |j| *j.oracle.input() == Input::SetClock { on: true }),
    (&[k::EVENT_CLOCK_OFF], |j| *j.oracle.input() == Input::SetClock { on: false }),
    (&[k::EVENT_VIOLATED], |j| {
        happened!(j, Lab(LabEvent::Violated { violation })
            if violation.evidence == j.text("evidence"))
    }),
];
