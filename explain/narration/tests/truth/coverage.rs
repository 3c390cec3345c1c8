//! Lists the notable events of a step, and the sentences that can report each of them.
//!
//! The list does not use the narration's own record of the events that it covers. Ticks, host
//! stages and the routine replication of an entry are not notable.

use crate::audit::Report;
use crate::oracle::{NodeHistory, Oracle, request_name, voters};
use cluster::event::{ClientEvent, Event, LabEvent, LogEvent, MachineEvent, NetworkEvent};
use cluster::event::{LossReason, NodeEvent, TruncateReason};
use i18n::keys::*;
use raft_core::{MessageType, NodeId, RaftEvent, StateType};

/// The headlines for a dropped proposal. Each of them includes the reason.
const PROPOSAL_DROPPED: &[Key] = &[
    TOLD_REFUSED,
    TOLD_REFUSED_LEADERLESS,
    TOLD_REFUSED_NOT_LEADING,
    TOLD_REFUSED_QUOTA,
    TOLD_REFUSED_TRANSFER,
];

/// The headlines for a denied vote. Each of them includes the reason.
const VOTE_DENIED: &[Key] = &[
    TOLD_OLD_TERM,
    TOLD_REFUSES_EMPTY,
    TOLD_REFUSES_LEADER,
    TOLD_REFUSES_SELF,
    TOLD_REFUSES_SHORT,
    TOLD_REFUSES_TERM,
    TOLD_REFUSES_VOTED,
];

const TERM_UPDATED: &[Key] = &[
    TOLD_AGAIN,
    TOLD_DEPOSED,
    TOLD_DEPOSED_ANSWER,
    TOLD_DEPOSED_VOTE,
    TOLD_FOLLOWS,
    TOLD_NEW_TERM,
    TOLD_STANDS,
    TOLD_STANDS_HANDED,
    TOLD_VOTES,
];

const VIOLATIONS: &[Key] = &[
    TOLD_BELIEVES,
    TOLD_BROKEN,
    TOLD_LEADS_WITHOUT,
    TOLD_LOST_APPLIED,
    TOLD_LOST_COMMIT,
    TOLD_LOST_PROMISE,
    TOLD_READ_OLD,
    TOLD_SAME_PLACE,
    TOLD_SAME_TERM,
    TOLD_TOO_FEW_DISKS,
];

/// A report that a step must have.
pub(crate) struct Duty {
    /// The report contains one of these sentences.
    any_of: &'static [Key],
    /// The report also contains one of these reasons, unless the list is empty.
    reasons: &'static [Key],
    /// Each of these texts is the value of some placeholder.
    mentions: Vec<String>,
}

impl Duty {
    fn new(any_of: &'static [Key]) -> Self {
        Duty { any_of, reasons: &[], mentions: Vec::new() }
    }

    fn about(node: NodeId, any_of: &'static [Key]) -> Self {
        Duty::new(any_of).and_node(node)
    }

    fn and_node(self, node: NodeId) -> Self {
        self.and(format_args!("n{node}"))
    }

    fn and(mut self, value: impl ToString) -> Self {
        self.mentions.push(value.to_string());
        self
    }

    fn because(self, reasons: &'static [Key]) -> Self {
        Duty { reasons, ..self }
    }

    /// Returns what is missing if none of `reports` fulfils the duty.
    pub(crate) fn fault(&self, reports: &[Report]) -> Option<String> {
        let has_any =
            |report: &Report, list: &[Key]| report.sentences.iter().any(|s| list.contains(s));
        let is_fulfilled = reports.iter().any(|report| {
            has_any(report, self.any_of)
                && (self.reasons.is_empty() || has_any(report, self.reasons))
                && self.mentions.iter().all(|text| report.args.iter().any(|(_, arg)| arg == text))
        });
        (!is_fulfilled)
            .then(|| format!("Missing: one of {:?} with {:?}", self.any_of, self.reasons))
    }
}

/// Returns the reports that the oracle's last step must have.
pub(crate) fn duties(oracle: &Oracle) -> Vec<Duty> {
    // A restart reports the state on the disk as a whole.
    let is_restart =
        |event: &Event| matches!(event, Event::Machine(MachineEvent::Restarted { .. }));
    let restarts = oracle.events.iter().any(is_restart);
    let panics = |id: &NodeId| {
        oracle.events.iter().any(|event| {
            matches!(event, Event::Machine(MachineEvent::Panicked { node, .. }) if node == id)
        })
    };
    let duty = |event: &Event| match event {
        // A term update in a call that panics is lost with the process.
        Event::Node(
            NodeEvent::TermChanged { node, .. }
            | NodeEvent::RoleChanged { node, to: StateType::Follower, .. },
        ) if panics(node) => None,
        Event::Node(_) | Event::Log(_) if restarts => None,
        Event::Node(NodeEvent::Raft { node, event }) => decision_duty(*node, event),
        Event::Node(event) => node_duty(event),
        // A compaction that continues in a later step is reported there.
        Event::Log(LogEvent::Compacted { node, last, .. }) if oracle.will_compact(*node, *last) => {
            None
        }
        Event::Log(LogEvent::Applied { node, index, .. }) => {
            let is_repeated = *index <= oracle.history.before.get(node)?.applied_before_crash;
            is_repeated.then(|| Duty::about(*node, &[TOLD_APPLIES_AGAIN]))
        }
        // The entries of a bootstrap share one report.
        Event::Log(LogEvent::ConfChanged { node, index, .. })
            if oracle.lab.cluster().is_some_and(|it| *index <= it.last_bootstrap_index()) =>
        {
            Some(Duty::about(*node, &[TOLD_APPLIES_FOUNDERS]))
        }
        Event::Log(event) => log_duty(event),
        Event::Machine(event) => machine_duty(event),
        Event::Network(event) => network_duty(event),
        Event::Client(event) => Some(client_duty(event)),
        Event::Lab(event) => lab_duty(event),
    };
    let mut duties: Vec<Duty> = oracle.events.iter().filter_map(duty).collect();
    duties.extend(silent_change_duties(oracle));
    duties.extend(withheld_commit_duty(oracle));
    duties
}

/// Returns the duty to explain an acknowledgement that completes a quorum but commits nothing.
fn withheld_commit_duty(oracle: &Oracle) -> Option<Duty> {
    let id = oracle.delivered_messages().find(|m| m.kind == MessageType::MsgAppResp)?.to;
    let (before, after) = (oracle.history.before.get(&id)?, oracle.history.nodes.get(&id)?);
    if !after.leads() || !oracle.is_unmodified || oracle.handles_several_inputs {
        return None;
    }
    if after.commit > before.commit {
        return None;
    }
    // No event shows that a new leader counts its own copy of each inherited entry.
    let is_inherited = |index| oracle.entry_at(id, index).is_some_and(|it| it.term < after.term);
    let has_quorum = |leader: &NodeHistory, index| {
        oracle.is_quorum(&leader.config, |voter| {
            voter == id || leader.acknowledged_by(voter) >= index
        })
    };
    (after.commit + 1..=oracle.last_index(id))
        .any(|index| is_inherited(index) && has_quorum(after, index) && !has_quorum(before, index))
        .then(|| Duty::about(id, &[TOLD_OLDER_ACKNOWLEDGED]).because(&[TOLD_OLDER_WHY]))
}

/// Returns the duties for changes that no event shows: a leader abandons a transfer, or stays the
/// leader after it has stopped being a voter.
fn silent_change_duties(oracle: &Oracle) -> Vec<Duty> {
    let mut duties = Vec::new();
    for leader in oracle.nodes.iter().filter(|node| node.role == StateType::Leader) {
        let Some(before) = oracle.node_before(leader.id).filter(|it| it.term == leader.term) else {
            continue;
        };
        if ![0, leader.lead_transferee].contains(&before.lead_transferee) {
            let duty =
                Duty::about(leader.id, &[TOLD_TRANSFER_ABORTED]).and_node(before.lead_transferee);
            duties.push(duty.because(&[
                TOLD_TRANSFER_LATE,
                TOLD_TRANSFER_REMOVED,
                TOLD_TRANSFER_REPLACED,
            ]));
        }
        let votes_in = |config| !voters(config, |id| id == leader.id).is_empty();
        if votes_in(&before.config) && !votes_in(&leader.config) {
            duties.push(Duty::about(leader.id, &[TOLD_CHANGE_KEEPS_LEADER]));
        }
    }
    duties
}

fn decision_duty(node: NodeId, line: &RaftEvent) -> Option<Duty> {
    let duty = |any_of| Duty::about(node, any_of);
    Some(match line {
        RaftEvent::BecamePreCandidate { .. } => duty(&[TOLD_PRE_STANDS]),
        RaftEvent::CastVote(request) => {
            duty(&[TOLD_VOTES, TOLD_VOTES_AGAIN, TOLD_WOULD_VOTE]).and_node(request.from)
        }
        RaftEvent::RejectedVote(request) => duty(VOTE_DENIED).and_node(request.from),
        RaftEvent::LeaseNotExpired { request, .. } => {
            duty(&[TOLD_IGNORES_WHY]).and_node(request.from)
        }
        RaftEvent::LowerTermIgnored {
            msg_type: MessageType::MsgVote | MessageType::MsgApp,
            from,
            ..
        } => duty(&[TOLD_STALE_TERM]).and_node(*from),
        RaftEvent::Unpromotable { .. } => duty(&[TOLD_DECLINES_NOT_VOTER, TOLD_DECLINES_SNAPSHOT]),
        RaftEvent::CannotCampaign { .. } => duty(&[TOLD_DECLINES_CHANGE]),
        RaftEvent::IgnoredHup { .. } => duty(&[TOLD_ALREADY_LEADER]),
        RaftEvent::TimeoutNowIgnored { .. } => duty(&[TOLD_DECLINES_TRANSFER]),
        RaftEvent::TransferStarted { to, .. } => {
            duty(&[TOLD_HANDS_OVER, TOLD_PREPARES]).and_node(*to)
        }
        RaftEvent::TimeoutNowAfterAppend { to, .. } => duty(&[TOLD_HANDS_OVER]).and_node(*to),
        RaftEvent::SteppedDown { .. } => duty(&[TOLD_NO_QUORUM]),
        RaftEvent::ProposalDuringTransfer { .. } => {
            duty(&[TOLD_REFUSED_TRANSFER, TOLD_AUTO_LEAVE_TRANSFER])
        }
        RaftEvent::UncommittedLimit { .. } => duty(&[TOLD_REFUSED_QUOTA]),
        RaftEvent::NoLeaderForProposal { .. } => duty(&[TOLD_REFUSED_LEADERLESS]),
        RaftEvent::NotForwarding { .. } => duty(&[TOLD_REFUSED_NOT_LEADING]),
        RaftEvent::NoLeaderForRead { .. } => duty(&[TOLD_READ_LEADERLESS]),
        RaftEvent::NoLeaderForTransfer { .. } => duty(&[TOLD_TRANSFER_NO_LEADER]),
        RaftEvent::IgnoringConfChange(_) => duty(&[TOLD_CHANGE_REFUSED]).because(&[
            TOLD_CHANGE_NOT_ADVANCED,
            TOLD_CHANGE_PENDING,
            TOLD_NO_JOINT,
            TOLD_STILL_JOINT,
        ]),
        RaftEvent::AutoLeave { .. } => duty(&[TOLD_AUTO_LEAVE]),
        RaftEvent::AutoLeaveFailed { .. } => duty(&[TOLD_AUTO_LEAVE_FAILED]),
        RaftEvent::SentSnapshot { to, .. } => {
            duty(&[TOLD_BACK_SNAPSHOT, TOLD_NEEDS_SNAPSHOT]).and_node(*to)
        }
        RaftEvent::RestoredSnapshot { .. } => duty(&[TOLD_SNAPSHOT_RESTORED]),
        RaftEvent::IgnoredSnapshot { .. } => {
            duty(&[TOLD_SNAPSHOT_FOREIGN, TOLD_SNAPSHOT_MATCHES, TOLD_SNAPSHOT_OUTDATED])
        }
        _ => return None,
    })
}

fn node_duty(event: &NodeEvent) -> Option<Duty> {
    Some(match *event {
        NodeEvent::Proposed { node, .. } => {
            Duty::about(node, &[TOLD_FORWARDS, TOLD_TAKES, TOLD_TAKES_ALONE])
        }
        NodeEvent::ProposalDropped { node, .. } => Duty::about(node, PROPOSAL_DROPPED),
        NodeEvent::ProposalBlocked { node, .. } => Duty::about(node, &[TOLD_BLOCKED]),
        NodeEvent::ProposalUnblocked { node, .. } => Duty::about(node, &[TOLD_UNBLOCKED]),
        NodeEvent::ProposalCancelled { node, .. } => Duty::about(node, &[TOLD_CANCELLED]),
        NodeEvent::ReadResent { node, .. } => Duty::about(node, &[TOLD_READ_RESENT]),
        NodeEvent::ReadAborted { node, .. } => Duty::about(node, &[TOLD_READ_ABORTED]),
        NodeEvent::RoleChanged { node, from, to, .. } => Duty::about(
            node,
            match (from, to) {
                (_, StateType::Leader) => &[TOLD_ELECTED],
                (_, StateType::Candidate) => &[TOLD_AGAIN, TOLD_STANDS, TOLD_STANDS_HANDED],
                (_, StateType::PreCandidate) => &[TOLD_PRE_STANDS],
                (StateType::Leader, _) => &[
                    TOLD_DEPOSED,
                    TOLD_DEPOSED_ANSWER,
                    TOLD_DEPOSED_VOTE,
                    TOLD_NO_QUORUM,
                    TOLD_STOPS_LEADING,
                ],
                _ => &[TOLD_FOLLOWS, TOLD_FOLLOWS_WHY, TOLD_LOSES_ELECTION, TOLD_NEW_TERM],
            },
        ),
        NodeEvent::TermChanged { node, to, .. } => Duty::about(node, TERM_UPDATED).and(to),
        NodeEvent::TransferAsked { node, .. } => Duty::about(
            node,
            &[TOLD_HANDS_OVER, TOLD_PREPARES, TOLD_TRANSFER_FORWARDED, TOLD_TRANSFER_IGNORED],
        ),
        NodeEvent::SnapshotReported { node, peer, arrived: false } => {
            Duty::about(node, &[TOLD_SNAPSHOT_LOST]).and_node(peer)
        }
        NodeEvent::ForgetAsked { .. } => Duty::new(&[TOLD_PLAIN]),
        NodeEvent::Raft { .. }
        | NodeEvent::SnapshotReported { .. }
        | NodeEvent::StageDone { .. }
        | NodeEvent::Ticked { .. }
        | NodeEvent::UnreachableReported { .. }
        | NodeEvent::VoteCast { .. } => return None,
    })
}

fn log_duty(event: &LogEvent) -> Option<Duty> {
    Some(match *event {
        LogEvent::Truncated { node, reason, .. } => Duty::about(
            node,
            match reason {
                TruncateReason::Conflict { .. } | TruncateReason::Unrecorded => {
                    &[TOLD_DROPS, TOLD_DROPS_UNCHECKED]
                }
                TruncateReason::Crash => &[TOLD_CRASH_COPY, TOLD_CRASH_LOSES],
                TruncateReason::Snapshot { .. } => &[TOLD_SNAPSHOT_RESTORED],
                TruncateReason::DiskLost => &[TOLD_DISK_LOST],
            },
        ),
        LogEvent::AppRejected { follower, index, .. } => {
            Duty::about(follower, &[TOLD_REFUSES_APPEND_WHY, TOLD_TOO_SHORT_WHY]).and(index)
        }
        LogEvent::RejectHandled { follower, rejected, .. } => Duty::about(
            follower,
            &[
                TOLD_BACK,
                TOLD_BACK_NONE,
                TOLD_BACK_ONE,
                TOLD_BACK_SNAPSHOT,
                TOLD_BACK_STALE,
                TOLD_BACK_SURE,
            ],
        )
        .and(rejected),
        LogEvent::Committed { node, .. } => Duty::about(
            node,
            &[
                TOLD_COMMIT_INDEX,
                TOLD_COMMIT_LIMITED,
                TOLD_IMPLIED_COMMIT,
                TOLD_KNOWS,
                TOLD_KNOWS_ALL,
                TOLD_LEARNS,
                TOLD_SNAPSHOT_MATCHES,
                TOLD_SNAPSHOT_RESTORED,
                TOLD_SURVIVED,
            ],
        ),
        LogEvent::ConfChangeProposed { node, .. } => {
            Duty::about(node, &[TOLD_CHANGE, TOLD_CHANGE_REFUSED, TOLD_FORWARDS])
        }
        LogEvent::ConfChangeDropped { node, .. } => Duty::about(node, PROPOSAL_DROPPED),
        LogEvent::ConfChanged { node, index, .. } => {
            Duty::about(node, &[TOLD_JOINT, TOLD_VOTERS]).and(index)
        }
        LogEvent::SnapshotTaken { node, index, .. } => {
            Duty::about(node, &[TOLD_SNAPSHOT]).and(index)
        }
        LogEvent::SnapshotInstalled { node, index, .. } => {
            Duty::about(node, &[TOLD_INSTALLED]).and(index)
        }
        LogEvent::Compacted { node, .. } => Duty::about(node, &[TOLD_COMPACTED]),
        LogEvent::Appended { .. }
        | LogEvent::Applied { .. }
        | LogEvent::ProgressChanged { .. }
        | LogEvent::Resumed { .. } => return None,
    })
}

fn machine_duty(event: &MachineEvent) -> Option<Duty> {
    Some(match *event {
        MachineEvent::Panicked { node, .. } => Duty::about(node, &[TOLD_PANICKED]),
        MachineEvent::Crashed { node, .. } => {
            Duty::about(node, &[TOLD_CRASH_COPY, TOLD_CRASH_LOSES, TOLD_CRASH_SAFE, TOLD_CRASHES])
        }
        MachineEvent::Restarted { node, .. } => {
            Duty::about(node, &[TOLD_RESTARTED, TOLD_TORN, TOLD_BOOTSTRAPS])
        }
        MachineEvent::TornTailCut { node } => Duty::about(node, &[TOLD_TORN, TOLD_BOOTSTRAPS]),
        MachineEvent::ProcessPaused { node } => Duty::about(node, &[TOLD_PAUSED]),
        MachineEvent::ProcessResumed { node, .. } => Duty::about(node, &[TOLD_RESUMED]),
        MachineEvent::DiskLost { node } => Duty::about(node, &[TOLD_DISK_LOST]),
        MachineEvent::DiskStalled { node, on: true } => Duty::about(node, &[TOLD_STALLED]),
        MachineEvent::DiskStalled { .. } | MachineEvent::NodeAdded { .. } => {
            Duty::new(&[TOLD_PLAIN])
        }
        MachineEvent::CrashArmed { .. } => return None,
    })
}

fn network_duty(event: &NetworkEvent) -> Option<Duty> {
    Some(match event {
        NetworkEvent::Delivered { message } => Duty::about(
            message.to,
            match message.kind {
                MessageType::MsgProp => &[
                    TOLD_CHANGE,
                    TOLD_CHANGE_REFUSED,
                    TOLD_FORWARDS,
                    TOLD_REFUSED_UNTOLD,
                    TOLD_TAKES,
                    TOLD_TAKES_ALONE,
                ],
                MessageType::MsgReadIndex => &[TOLD_READ_ARRIVES],
                MessageType::MsgTimeoutNow => {
                    &[TOLD_DECLINES_TRANSFER, TOLD_STALE_TERM, TOLD_STANDS_HANDED, TOLD_PRE_STANDS]
                }
                _ => return None,
            },
        ),
        NetworkEvent::Partitioned { .. } => {
            Duty::new(&[TOLD_SPLIT, TOLD_HEALED, TOLD_GROUP_CONNECTED])
        }
        NetworkEvent::Isolated { node } => Duty::about(*node, &[TOLD_ISOLATED, TOLD_LEADER_CUT]),
        NetworkEvent::LinkCut { from, to } => {
            Duty::about(*from, &[TOLD_LINK_CUT, TOLD_LINKS_CUT]).and_node(*to)
        }
        NetworkEvent::LinkRestored { from, .. } => {
            Duty::about(*from, &[TOLD_LINK_WHOLE, TOLD_RECONNECTED])
        }
        NetworkEvent::Healed => Duty::new(&[TOLD_HEALED]),
        NetworkEvent::LinkHeld { .. }
        | NetworkEvent::LinkSet { .. }
        | NetworkEvent::Held { .. }
        | NetworkEvent::Delayed { .. }
        | NetworkEvent::Duplicated { chance: false, .. } => Duty::new(&[TOLD_PLAIN]),
        NetworkEvent::Lost { message, reason: LossReason::Dropped } => {
            Duty::about(message.to, &[TOLD_LOST]).because(&[TOLD_LOST_DROPPED])
        }
        _ => return None,
    })
}

fn client_duty(event: &ClientEvent) -> Duty {
    match event {
        // An appended write can be named by its entry instead of its text.
        ClientEvent::RequestSent { node, .. } => Duty::about(
            *node,
            &[
                TOLD_BLOCKED,
                TOLD_FORWARDS,
                TOLD_READ,
                TOLD_READ_ASKED,
                TOLD_REFUSED_TOLD,
                TOLD_STALE,
                TOLD_TAKES,
                TOLD_TAKES_ALONE,
            ],
        ),
        ClientEvent::RequestRetried { node, text, .. } => {
            Duty::about(*node, &[TOLD_RETRY_CRASHED, TOLD_RETRY_LATE, TOLD_RETRY_REFUSED])
                .and(request_name(text))
        }
        ClientEvent::RequestAnswered { node, text, .. } => {
            Duty::about(*node, &[TOLD_DONE, TOLD_NOT_SWAPPED, TOLD_READ, TOLD_STALE])
                .and(request_name(text))
        }
        ClientEvent::RequestFailed { text, .. } => {
            Duty::new(&[TOLD_FAILED]).and(request_name(text))
        }
        ClientEvent::RequestUnknown { text, .. } => {
            Duty::new(&[TOLD_GAVE_UP]).and(request_name(text))
        }
    }
}

fn lab_duty(event: &LabEvent) -> Option<Duty> {
    Some(Duty::new(match event {
        LabEvent::Violated { .. } => VIOLATIONS,
        LabEvent::RuleSet { on: false, .. } => &[TOLD_RULE_OFF],
        LabEvent::SettingChanged { .. } => &[TOLD_SET],
        LabEvent::ClientSet { .. } | LabEvent::ProbeSet { .. } | LabEvent::RuleSet { .. } => {
            &[TOLD_PLAIN]
        }
        LabEvent::ClockSet { .. }
        | LabEvent::ScriptCommand { .. }
        | LabEvent::ScriptOutput { .. } => return None,
    }))
}
