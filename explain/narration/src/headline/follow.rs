//! The sentences of Follow, which say what one call does with an entry or in an election, and why.

use super::why::Step;
use super::{repair, vocabulary};
use crate::arg::{Arg, shorten};
use crate::draft::Draft;
use crate::fact::typed_args;
use crate::format;
use crate::report::{HeadlineSubject, Report};
use crate::step_context::StepContext;
use cluster::HostKind;
use cluster::event::{Event, LogEvent};
use i18n::keys::*;
use raft_core::{EntryId, Index, MessageType, NodeId, Term};
use status::voters;
use timeline::lab::Lab;

/// What a call does with the entry, and the values that the call has.
///
/// A `usize` is the position among the step's events of the event that has those values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Happening {
    Served,
    /// The proposal has to wait for `propc`.
    Blocked,
    /// The waiting proposal is cancelled, or lost in a crash.
    WaitEnded,
    TakenFromPropc,
    /// A follower queues the proposal for this leader.
    Forwarded(NodeId),
    ProposalDropped,
    /// The leader creates the entry.
    Appended,
    /// The leader queues a `MsgApp` for a follower that needs the entry.
    Queued {
        to: NodeId,
        previous: EntryId,
        has_entry: bool,
    },
    /// The network loses the message that carries the entry.
    MessageLost(usize),
    /// The node crashes before it sends that message to this node.
    NeverSent(NodeId),
    InReady,
    Saved,
    /// `unstable.offset` moves past the entry.
    Stable(Move),
    /// A follower finds the previous entry of a leader's `MsgApp` in its log.
    PreviousMatches {
        leader: NodeId,
        previous: EntryId,
    },
    Rejected(usize),
    /// A follower chooses the hint for its rejection.
    Hinted(usize),
    /// The leader lowers `Next`.
    BackedOff(usize),
    /// A follower finds an entry that conflicts with the leader's.
    Conflict(usize),
    /// A follower appends the entry.
    Accepted,
    /// A follower sends its acknowledgement to this leader.
    Acknowledged(NodeId),
    /// The leader raises the `Match` of a follower, or its own.
    Matched(NodeId, Move),
    /// The leader checks whether it can commit more.
    Counted(Count),
    /// A follower's commit index moves past the entry.
    LearnedOfCommit(Move),
    Applied,
    /// raft's `applied` moves past the entry.
    Advanced(Move),
    Overwritten,
    LostInCrash,
    /// A snapshot takes the place of the node's log.
    ReplacedBySnapshot,
    /// The leader's application appends the entry to `Storage`.
    InStorage,
    /// The leader's application sends the entry to this follower.
    Sent(NodeId),
    /// A follower queues its acknowledgement for this leader.
    AckQueued(NodeId),
    TimerExpired,
    /// A node campaigns because it is told to.
    CampaignStarted,
    /// A node becomes a candidate or a pre-candidate.
    Campaigned(Ballot),
    OwnVoteQueued(Ballot),
    /// The candidate queues its request for a voter.
    VoteRequested(Ballot),
    RequestSent(Ballot),
    /// A voter checks a candidate's log, and finds it at least as up to date as its own or not.
    LogChecked(NodeId, bool),
    /// A voter queues its response to a candidate, and grants the vote or not.
    Voted(Ballot, bool),
    /// The application writes the node's vote for a candidate to the WAL.
    VoteSaved(Ballot),
    ResponseSent(Ballot),
    /// The candidate counts the response of a voter, which grants the vote or not.
    Polled(Ballot, bool),
    /// The candidate becomes the leader in this term.
    Elected(Term),
}

/// A vote between a node and its peer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ballot {
    pub peer: NodeId,
    pub term: Term,
    pub is_pre_vote: bool,
}

impl Ballot {
    /// Says in which queue `node` puts its request.
    fn request_draft(self, step: &StepContext, node: NodeId) -> Draft {
        let waits = !self.is_pre_vote && super::elections::delays_vote_requests(step, node);
        let sentence = if waits { TOLD_FOLLOW_REQUESTS_LATER } else { TOLD_FOLLOW_REQUESTS };
        self.draft(step, sentence, false)
    }

    /// Starts a sentence about the request for this vote, or about its response.
    fn draft(self, step: &StepContext, sentence: Key, is_response: bool) -> Draft {
        let kind = match (self.is_pre_vote, is_response) {
            (true, false) => MessageType::MsgPreVote,
            (true, true) => MessageType::MsgPreVoteResp,
            (false, false) => MessageType::MsgVote,
            (false, true) => MessageType::MsgVoteResp,
        };
        let (message, ballot) = (vocabulary::message_name(step, kind), vocabulary::ballot(kind));
        Draft::new(sentence, typed_args![peer = self.peer, term = self.term, message, ballot])
    }
}

/// An index before and after a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Move {
    pub from: Index,
    pub to: Index,
}

/// The values of a call of `maybeCommit`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Count {
    /// The `Match` of each member.
    pub matches: Vec<(NodeId, Index)>,
    /// The highest index that a quorum has, and the term of the leader's entry there.
    pub reached: EntryId,
    /// The leader's term.
    pub term: Term,
    pub commits: bool,
}

/// The entry that is being followed.
#[derive(Clone, Copy, Debug)]
pub struct Followed<'a> {
    /// `None` for a proposal that no leader appends.
    pub entry: Option<EntryId>,
    /// A no-op entry and a membership change have no command.
    pub command: &'a str,
}

impl Step<'_> {
    /// Explains what `node` does with an entry in the step. Returns `None` if a claim of the
    /// sentence does not hold.
    pub fn explain_happening(
        self,
        node: NodeId,
        followed: Followed,
        happening: &Happening,
    ) -> Option<Report> {
        let step = &self.context();
        let entry = followed.entry.unwrap_or_default();
        let name = match followed.command {
            "" => Arg::Indexes(entry.index, entry.index),
            command => Arg::Text(shorten(command)),
        };
        let draft = match *happening {
            Happening::MessageLost(at) => return Some(self.report_about_message(at)),
            Happening::BackedOff(at) | Happening::Conflict(at) => {
                return Some(self.report_about(step, at));
            }
            Happening::Rejected(at) => repair::rejection(step, &self.events[at])?,
            Happening::Hinted(at) => repair::hint(step, &self.events[at])?,
            _ => {
                let args = typed_args![node, name, entry = entry.index, entry_term = entry.term];
                self.draft(step, node, entry, happening)?.with_args(args)
            }
        };
        Report::from_draft(step, draft.about(&[node]), HeadlineSubject::ClusterState)
    }

    fn draft(
        self,
        step: &StepContext,
        node: NodeId,
        entry: EntryId,
        happening: &Happening,
    ) -> Option<Draft> {
        let plain = |sentence| vocabulary::draft(step, sentence, &[]);
        let with_peer = |sentence, peer| plain(sentence).with_args(typed_args![peer]);
        let moved = |draft: Draft, it: Move| {
            draft.with_args(typed_args![old_index = it.from, new_index = it.to])
        };
        let with_previous = |draft: Draft, it: EntryId| {
            draft.with_args(typed_args![index = it.index, theirs = it.term, next = it.index + 1])
        };
        let removal = |sentence| removal(step, entry, sentence);
        Some(match *happening {
            Happening::Served => plain(TOLD_FOLLOW_SERVED),
            Happening::Blocked => plain(TOLD_FOLLOW_BLOCKED),
            Happening::WaitEnded if step.node(node)?.up => plain(TOLD_FOLLOW_CANCELLED),
            Happening::WaitEnded => plain(TOLD_FOLLOW_CRASH_ENDS_WAIT),
            Happening::TakenFromPropc => plain(TOLD_FOLLOW_TAKEN),
            Happening::Forwarded(leader) => with_peer(TOLD_FOLLOW_FORWARDED, leader),
            Happening::ProposalDropped => plain(TOLD_FOLLOW_DROPPED),
            Happening::Appended => plain(TOLD_FOLLOW_APPENDED),
            Happening::Queued { to, previous, has_entry } => {
                let load = if has_entry { TOLD_FOLLOW_CARRIED } else { TOLD_FOLLOW_NOT_CARRIED };
                with_previous(with_peer(TOLD_FOLLOW_QUEUED, to), previous).reason(load)
            }
            Happening::NeverSent(to) => with_peer(TOLD_FOLLOW_NEVER_SENT, to),
            Happening::InReady => plain(TOLD_FOLLOW_IN_READY),
            Happening::Saved => plain(TOLD_FOLLOW_SAVED),
            Happening::InStorage => plain(TOLD_FOLLOW_IN_STORAGE),
            Happening::Sent(to) => with_peer(TOLD_FOLLOW_SENT, to),
            Happening::Stable(offset) => moved(plain(TOLD_FOLLOW_STABLE), offset),
            Happening::PreviousMatches { leader, previous } => {
                with_previous(with_peer(TOLD_FOLLOW_MATCHES, leader), previous)
            }
            Happening::Accepted => plain(TOLD_FOLLOW_ACCEPTED),
            Happening::Acknowledged(leader) => {
                with_peer(TOLD_FOLLOW_ACKNOWLEDGED, leader).reason(TOLD_FOLLOW_AFTER_APPEND)
            }
            Happening::Matched(member, matched) if member == node => {
                moved(with_peer(TOLD_FOLLOW_OWN_MATCH, member), matched)
            }
            Happening::Matched(member, matched) => {
                moved(with_peer(TOLD_FOLLOW_MATCHED, member), matched)
            }
            Happening::Counted(ref count) => self.count(step, node, count)?,
            Happening::LearnedOfCommit(commit) => moved(plain(TOLD_FOLLOW_LEARNED), commit),
            Happening::Applied => self.application(node, entry.index),
            Happening::Advanced(applied) if is_ahead_of_machine(step, node, entry.index) => {
                moved(plain(TOLD_FOLLOW_ADVANCED_EARLY), applied)
            }
            Happening::Advanced(applied) => moved(plain(TOLD_FOLLOW_ADVANCED), applied),
            Happening::Overwritten => removal(TOLD_FOLLOW_OVERWRITTEN),
            Happening::LostInCrash => removal(TOLD_FOLLOW_LOST_IN_CRASH),
            Happening::ReplacedBySnapshot => removal(TOLD_FOLLOW_REPLACED),
            Happening::AckQueued(leader) => with_peer(TOLD_FOLLOW_ACK_QUEUED, leader),
            Happening::TimerExpired => plain(TOLD_FOLLOW_TIMEOUT),
            Happening::CampaignStarted => plain(TOLD_FOLLOW_HUP),
            Happening::Campaigned(it) if it.is_pre_vote => plain(TOLD_FOLLOW_PRE_CANDIDATE),
            Happening::Campaigned(it) => it.draft(step, TOLD_FOLLOW_CANDIDATE, false),
            Happening::OwnVoteQueued(it) => it.draft(step, TOLD_FOLLOW_OWN_BALLOT, true),
            Happening::VoteRequested(it) => it.request_draft(step, node),
            Happening::RequestSent(it) => it.draft(step, TOLD_FOLLOW_BALLOT_SENT, false),
            Happening::LogChecked(candidate, true) => with_peer(TOLD_FOLLOW_LOG_CURRENT, candidate),
            Happening::LogChecked(candidate, false) => with_peer(TOLD_FOLLOW_LOG_BEHIND, candidate),
            Happening::Voted(it, true) => it.draft(step, TOLD_FOLLOW_GRANTS, true),
            Happening::Voted(it, false) => it.draft(step, TOLD_FOLLOW_DENIES, true),
            Happening::VoteSaved(it) => it.draft(step, TOLD_FOLLOW_VOTE_SAVED, true),
            Happening::ResponseSent(it) => it.draft(step, TOLD_FOLLOW_BALLOT_SENT, true),
            Happening::Polled(it, _) if it.peer == node => {
                it.draft(step, TOLD_FOLLOW_POLLS_OWN, true)
            }
            Happening::Polled(it, true) => it.draft(step, TOLD_FOLLOW_POLLS_GRANT, true),
            Happening::Polled(it, false) => it.draft(step, TOLD_FOLLOW_POLLS_DENIAL, true),
            Happening::Elected(term) => plain(TOLD_FOLLOW_ELECTED).with_args(typed_args![term]),
            Happening::MessageLost(_)
            | Happening::Rejected(_)
            | Happening::Hinted(_)
            | Happening::BackedOff(_)
            | Happening::Conflict(_) => return None,
        })
    }

    /// The claims choose among the reasons, by the indexes and the terms.
    fn count(self, step: &StepContext, leader: NodeId, count: &Count) -> Option<Draft> {
        let voters = voters(step.node(leader)?);
        let (counted, others): (Vec<_>, Vec<_>) =
            count.matches.iter().copied().partition(|(id, _)| voters.contains(id));
        let values = counted.iter().map(|(id, at)| format!("{}={at}", format::node_or_none(*id)));
        let learners = Vec::from_iter(others.into_iter().map(|(id, _)| id));
        let has_learners = !learners.is_empty();
        let args = typed_args![
            matches = Vec::from_iter(values).join(", "),
            learners,
            index = count.reached.index,
            own = count.reached.term,
            term = count.term
        ];
        let draft = vocabulary::draft(step, TOLD_FOLLOW_COUNTS, args)
            .reason_if(has_learners, TOLD_LEARNERS_UNCOUNTED);
        Some(if count.commits {
            draft
                .first_true_reason(&[TOLD_FOLLOW_COMMITS, TOLD_FOLLOW_COMMITS_UNCHECKED])
                .first_true_reason(&[TOLD_FOLLOW_TOO_LOW, TOLD_FOLLOW_COMMITS_INHERITED])
        } else {
            draft.first_true_reason(&[TOLD_FOLLOW_TOO_LOW, TOLD_FOLLOW_WRONG_TERM])
        })
    }

    /// Says how the step has changed the key of the command at `index`.
    fn application(self, node: NodeId, index: Index) -> Draft {
        let key = self.events.iter().find_map(|event| match event {
            Event::Log(LogEvent::Applied { index: applied, text, .. }) if *applied == index => {
                (!text.is_empty()).then(|| text.key())
            }
            _ => None,
        });
        let Some(key) = key else {
            return Draft::new(TOLD_FOLLOW_APPLIED, &[]);
        };
        let value = |lab: &Lab| lab.cluster()?.value(node, &key);
        let (old, new) = (value(self.before), value(self.after));
        let change = match (&old, &new) {
            _ if old == new => TOLD_FOLLOW_KEY_KEPT,
            (None, _) => TOLD_FOLLOW_KEY_CREATED,
            (_, None) => TOLD_FOLLOW_KEY_DELETED,
            _ => TOLD_FOLLOW_KEY_CHANGED,
        };
        let [old, new] = [old, new].map(|it| format!("\"{}\"", shorten(&it.unwrap_or_default())));
        let is_running = self.after.cluster().is_some_and(|it| it.role(node).is_some());
        let is_server = self.after.config().is_some_and(|it| it.host == HostKind::EtcdServer);
        let channel = if is_server { "applyc" } else { "commitC" };
        Draft::new(
            TOLD_FOLLOW_STORED,
            typed_args![key = shorten(&key), old_value = old, new_value = new, channel],
        )
        .reason_if(is_running, change)
    }
}

/// Returns whether etcd's server has yet to apply the entry at `index`.
fn is_ahead_of_machine(step: &StepContext, node: NodeId, index: raft_core::Index) -> bool {
    step.node(node).is_some_and(|it| it.host.is_server() && it.log.machine < index)
}

/// Starts a sentence about a node that loses the entry, and says if no log has it any more.
fn removal(step: &StepContext, entry: EntryId, sentence: Key) -> Draft {
    let has_entry = |id| step.term_at(id, entry.index) == Some(entry.term);
    let is_gone = !step.nodes.iter().any(|it| has_entry(it.id))
        && step.lab.committed_entry(entry.index).is_none_or(|it| it.0 != entry.term);
    vocabulary::draft(step, sentence, &[]).reason_if(is_gone, TOLD_FOLLOW_GONE)
}
