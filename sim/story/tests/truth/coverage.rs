//! Lists the notable events of a step, and the sentences that can report each of them.
//!
//! The list does not use the narration's own record of the events that it covers. Ticks, host
//! stages and the routine replication of an entry are not notable.

use crate::audit::Report;
use crate::oracle::{Oracle, request_name, voters};
use cluster::event::{ClientEvent, Event, LabEvent, LogEvent, MachineEvent, NetworkEvent};
use cluster::event::{NodeEvent, TruncateReason};
use raft_core::{MessageType, NodeId, RaftEvent, StateType};
use story::Sentence::{self, *};
use story::{Key, keys};

/// The headlines for a dropped proposal. Each of them includes the reason.
const PROPOSAL_DROPPED: &[Sentence] = &[
    Refused,
    RefusedLeaderless,
    RefusedNotLeading,
    RefusedQuota,
    RefusedTransfer,
];

/// The headlines for a denied vote. Each of them includes the reason.
const VOTE_DENIED: &[Sentence] = &[
    OldTerm,
    RefusesEmpty,
    RefusesLeader,
    RefusesSelf,
    RefusesShort,
    RefusesTerm,
    RefusesVoted,
];

const TERM_UPDATED: &[Sentence] = &[
    Again,
    Deposed,
    DeposedAnswer,
    DeposedVote,
    Follows,
    NewTerm,
    Stands,
    StandsHanded,
    Votes,
];

const VIOLATIONS: &[Sentence] = &[
    Believes,
    Broken,
    LeadsWithout,
    LostApplied,
    LostCommit,
    LostPromise,
    ReadOld,
    SamePlace,
    SameTerm,
    TooFewDisks,
];

/// A report that a step must have.
pub(crate) struct Duty {
    /// The report contains one of these sentences.
    any_of: Vec<Key>,
    /// The report also contains one of these reasons, unless the list is empty.
    reasons: Vec<Key>,
    /// Each of these texts is the value of some placeholder.
    mentions: Vec<String>,
}

impl Duty {
    fn new(any_of: &'static [Sentence]) -> Self {
        Duty {
            any_of: any_of.iter().map(|it| it.key()).collect(),
            reasons: Vec::new(),
            mentions: Vec::new(),
        }
    }

    fn about(node: NodeId, any_of: &'static [Sentence]) -> Self {
        Duty::new(any_of).and_node(node)
    }

    fn and_node(self, node: NodeId) -> Self {
        self.and(format_args!("n{node}"))
    }

    fn and(mut self, value: impl ToString) -> Self {
        self.mentions.push(value.to_string());
        self
    }

    fn because(self, reasons: &'static [Sentence]) -> Self {
        let reasons = reasons.iter().map(|it| it.key()).collect();
        Duty { reasons, ..self }
    }

    /// Also accepts a sentence from the group `report`.
    fn or(mut self, sentence: Key) -> Self {
        self.any_of.push(sentence);
        self
    }

    /// Returns what is missing if none of `reports` fulfils the duty.
    pub(crate) fn fault(&self, reports: &[Report]) -> Option<String> {
        let has_any =
            |report: &Report, list: &[Key]| report.sentences.iter().any(|s| list.contains(s));
        let is_fulfilled = reports.iter().any(|report| {
            has_any(report, &self.any_of)
                && (self.reasons.is_empty() || has_any(report, &self.reasons))
                && self
                    .mentions
                    .iter()
                    .all(|text| report.args.iter().any(|(_, arg)| arg == text))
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
            | NodeEvent::RoleChanged {
                node,
                to: StateType::Follower,
                ..
            },
        ) if panics(node) => None,
        Event::Node(_) | Event::Log(_) if restarts => None,
        Event::Node(NodeEvent::Raft { node, event }) => decision_duty(*node, event),
        Event::Node(event) => node_duty(event),
        Event::Log(event) => log_duty(event),
        Event::Machine(event) => machine_duty(event),
        Event::Network(event) => network_duty(event),
        Event::Client(event) => Some(client_duty(event)),
        Event::Lab(event) => lab_duty(event),
    };
    let mut duties: Vec<Duty> = oracle.events.iter().filter_map(duty).collect();
    duties.extend(silent_change_duties(oracle));
    duties
}

/// Returns the duties for changes that no event shows: a leader abandons a transfer, or stays the
/// leader after it has stopped being a voter.
fn silent_change_duties(oracle: &Oracle) -> Vec<Duty> {
    let mut duties = Vec::new();
    for leader in oracle
        .nodes
        .iter()
        .filter(|node| node.role == StateType::Leader)
    {
        let Some(before) = oracle
            .node_before(leader.id)
            .filter(|it| it.term == leader.term)
        else {
            continue;
        };
        if ![0, leader.lead_transferee].contains(&before.lead_transferee) {
            let duty = Duty::about(leader.id, &[TransferAborted]).and_node(before.lead_transferee);
            duties.push(duty.because(&[TransferLate, TransferRemoved, TransferReplaced]));
        }
        let votes_in = |config| !voters(config, |id| id == leader.id).is_empty();
        if votes_in(&before.config) && !votes_in(&leader.config) {
            duties.push(Duty::about(leader.id, &[ChangeKeepsLeader]));
        }
    }
    duties
}

fn decision_duty(node: NodeId, line: &RaftEvent) -> Option<Duty> {
    let duty = |any_of| Duty::about(node, any_of);
    Some(match line {
        RaftEvent::BecamePreCandidate { .. } => duty(&[PreStands]),
        RaftEvent::CastVote(request) => {
            duty(&[Votes, VotesAgain, WouldVote]).and_node(request.from)
        }
        RaftEvent::RejectedVote(request) => duty(VOTE_DENIED).and_node(request.from),
        RaftEvent::LeaseNotExpired { request, .. } => duty(&[IgnoresWhy]).and_node(request.from),
        RaftEvent::LowerTermIgnored {
            msg_type: MessageType::MsgVote | MessageType::MsgApp,
            from,
            ..
        } => duty(&[StaleTerm]).and_node(*from),
        RaftEvent::Unpromotable { .. } => duty(&[DeclinesNotVoter, DeclinesSnapshot]),
        RaftEvent::CannotCampaign { .. } => duty(&[DeclinesChange]),
        RaftEvent::IgnoredHup { .. } => duty(&[AlreadyLeader]),
        RaftEvent::TimeoutNowIgnored { .. } => duty(&[DeclinesTransfer]),
        RaftEvent::TransferStarted { to, .. } => duty(&[HandsOver, Prepares]).and_node(*to),
        RaftEvent::TimeoutNowAfterAppend { to, .. } => duty(&[HandsOver]).and_node(*to),
        RaftEvent::SteppedDown { .. } => duty(&[NoQuorum]),
        RaftEvent::ProposalDuringTransfer { .. } => duty(&[RefusedTransfer, AutoLeaveTransfer]),
        RaftEvent::UncommittedLimit { .. } => duty(&[RefusedQuota]),
        RaftEvent::NoLeaderForProposal { .. } => duty(&[RefusedLeaderless]),
        RaftEvent::NotForwarding { .. } => duty(&[RefusedNotLeading]),
        RaftEvent::NoLeaderForRead { .. } => duty(&[ReadLeaderless]),
        RaftEvent::NoLeaderForTransfer { .. } => duty(&[TransferNoLeader]),
        RaftEvent::IgnoringConfChange(_) => {
            duty(&[ChangeRefused]).because(&[ChangeNotAdvanced, ChangePending, NoJoint, StillJoint])
        }
        RaftEvent::AutoLeave { .. } => duty(&[AutoLeave]),
        RaftEvent::AutoLeaveFailed { .. } => duty(&[AutoLeaveFailed]),
        RaftEvent::SentSnapshot { to, .. } => duty(&[BackSnapshot, NeedsSnapshot]).and_node(*to),
        RaftEvent::RestoredSnapshot { .. } => duty(&[SnapshotRestored]),
        RaftEvent::IgnoredSnapshot { .. } => {
            duty(&[SnapshotForeign, SnapshotMatches, SnapshotOutdated])
        }
        _ => return None,
    })
}

fn node_duty(event: &NodeEvent) -> Option<Duty> {
    Some(match *event {
        NodeEvent::Proposed { node, .. } => Duty::about(node, &[Forwards, Takes, TakesAlone]),
        NodeEvent::ProposalDropped { node, .. } => Duty::about(node, PROPOSAL_DROPPED),
        NodeEvent::RoleChanged { node, from, to, .. } => Duty::about(
            node,
            match (from, to) {
                (_, StateType::Leader) => &[Elected],
                (_, StateType::Candidate) => &[Again, Stands, StandsHanded],
                (_, StateType::PreCandidate) => &[PreStands],
                (StateType::Leader, _) => {
                    &[Deposed, DeposedAnswer, DeposedVote, NoQuorum, StopsLeading]
                }
                _ => &[Follows, FollowsWhy, LosesElection, NewTerm],
            },
        ),
        NodeEvent::TermChanged { node, to, .. } => Duty::about(node, TERM_UPDATED).and(to),
        NodeEvent::TransferAsked { node, .. } => Duty::about(
            node,
            &[HandsOver, Prepares, TransferForwarded, TransferIgnored],
        ),
        NodeEvent::SnapshotReported {
            node,
            peer,
            arrived: false,
        } => Duty::about(node, &[SnapshotLost]).and_node(peer),
        NodeEvent::ForgetAsked { .. } => Duty::new(&[Plain]),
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
                    &[Drops, DropsUnchecked]
                }
                TruncateReason::Crash => &[CrashCopy, CrashLoses],
                TruncateReason::Snapshot { .. } => &[SnapshotRestored],
                TruncateReason::DiskLost => &[DiskLost],
            },
        ),
        LogEvent::AppRejected {
            follower, index, ..
        } => Duty::about(follower, &[RefusesAppendWhy, TooShortWhy]).and(index),
        LogEvent::RejectHandled {
            follower, rejected, ..
        } => Duty::about(
            follower,
            &[Back, BackNone, BackOne, BackSnapshot, BackStale, BackSure],
        )
        .and(rejected),
        LogEvent::Committed { node, .. } => Duty::about(
            node,
            &[
                CommitIndex,
                Knows,
                KnowsAll,
                Learns,
                SnapshotMatches,
                SnapshotRestored,
                Survived,
            ],
        ),
        LogEvent::ConfChangeProposed { node, .. } => {
            Duty::about(node, &[Change, ChangeRefused, Forwards])
        }
        LogEvent::ConfChangeDropped { node, .. } => Duty::about(node, PROPOSAL_DROPPED),
        LogEvent::ConfChanged { node, index, .. } => Duty::about(node, &[Joint, Voters]).and(index),
        LogEvent::SnapshotTaken { node, index, .. } => Duty::about(node, &[Snapshot]).and(index),
        LogEvent::SnapshotInstalled { node, index, .. } => {
            Duty::about(node, &[Installed]).and(index)
        }
        LogEvent::Compacted { node, .. } => Duty::about(node, &[Compacted]),
        LogEvent::Appended { .. }
        | LogEvent::Applied { .. }
        | LogEvent::ProgressChanged { .. }
        | LogEvent::Resumed { .. } => return None,
    })
}

fn machine_duty(event: &MachineEvent) -> Option<Duty> {
    Some(match *event {
        MachineEvent::Panicked { node, .. } => Duty::about(node, &[Panicked]),
        MachineEvent::Crashed { node, .. } => {
            Duty::about(node, &[CrashCopy, CrashLoses, CrashSafe]).or(keys::REPORT_CRASHES)
        }
        MachineEvent::Restarted { node, .. } => Duty::about(node, &[Restarted, Torn]),
        MachineEvent::TornTailCut { node } => Duty::about(node, &[Torn]),
        MachineEvent::ProcessPaused { node } => Duty::about(node, &[Paused]),
        MachineEvent::ProcessResumed { node, .. } => Duty::about(node, &[Resumed]),
        MachineEvent::DiskLost { node } => Duty::about(node, &[DiskLost]),
        MachineEvent::DiskStalled { node, on: true } => Duty::about(node, &[Stalled]),
        MachineEvent::DiskStalled { .. } | MachineEvent::NodeAdded { .. } => Duty::new(&[Plain]),
        MachineEvent::CrashArmed { .. } => return None,
    })
}

fn network_duty(event: &NetworkEvent) -> Option<Duty> {
    Some(match event {
        NetworkEvent::Delivered { message } => Duty::about(
            message.to,
            match message.kind {
                MessageType::MsgProp => &[
                    Change,
                    ChangeRefused,
                    Forwards,
                    RefusedUntold,
                    Takes,
                    TakesAlone,
                ],
                MessageType::MsgReadIndex => &[ReadArrives],
                MessageType::MsgTimeoutNow => {
                    &[DeclinesTransfer, StaleTerm, StandsHanded, PreStands]
                }
                _ => return None,
            },
        ),
        NetworkEvent::Partitioned { .. } => {
            Duty::new(&[Split, Healed]).or(keys::REPORT_GROUP_CONNECTED)
        }
        NetworkEvent::Isolated { node } => Duty::about(*node, &[Isolated, LeaderCut]),
        NetworkEvent::LinkCut { from, to } => Duty::about(*from, &[LinkCut]).and_node(*to),
        NetworkEvent::LinkRestored { from, .. } => Duty::about(*from, &[LinkWhole, Reconnected]),
        NetworkEvent::Healed => Duty::new(&[Healed]),
        NetworkEvent::LinkHeld { .. } | NetworkEvent::LinkSet { .. } => Duty::new(&[Plain]),
        _ => return None,
    })
}

fn client_duty(event: &ClientEvent) -> Duty {
    match event {
        // An appended write can be named by its entry instead of its text.
        ClientEvent::RequestSent { node, .. } => Duty::about(
            *node,
            &[
                Forwards,
                Read,
                ReadAsked,
                RefusedTold,
                Stale,
                Takes,
                TakesAlone,
            ],
        ),
        ClientEvent::RequestRetried { node, text, .. } => {
            Duty::about(*node, &[RetryCrashed, RetryLate, RetryRefused]).and(request_name(text))
        }
        ClientEvent::RequestAnswered { node, text, .. } => {
            Duty::about(*node, &[Done, NotSwapped, Read, Stale]).and(request_name(text))
        }
        ClientEvent::RequestFailed { text, .. } => Duty::new(&[Failed]).and(request_name(text)),
        ClientEvent::RequestUnknown { text, .. } => Duty::new(&[GaveUp]).and(request_name(text)),
    }
}

fn lab_duty(event: &LabEvent) -> Option<Duty> {
    Some(Duty::new(match event {
        LabEvent::Violated { .. } => VIOLATIONS,
        LabEvent::RuleSet { on: false, .. } => &[RuleOff],
        LabEvent::SettingChanged { .. } => &[Set],
        LabEvent::ClientSet { .. } | LabEvent::ProbeSet { .. } | LabEvent::RuleSet { .. } => {
            &[Plain]
        }
        LabEvent::ClockSet { .. }
        | LabEvent::ScriptCommand { .. }
        | LabEvent::ScriptOutput { .. } => return None,
    }))
}
