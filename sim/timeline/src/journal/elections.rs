//! Records campaigns, their votes, the timers that have started them, and how each role has ended.
use super::{Cause, Fact, Recorder, Timer, Topic};
use cluster::event::{Event, MachineEvent, NetworkEvent, NodeEvent};
use cluster::facts::StepDown;
use cluster::view::{MessageView, NodeView};
use raft_core::{MessageType, NONE, NodeId, RaftEvent, StateType, Term};

/// How a node's time as a pre-candidate, a candidate or a leader has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RoleEnd {
    Elected {
        term: Term,
    },
    ElectionFailed,
    PreVoteFailed,
    /// The pre-candidate has heard from this leader.
    PreVoteEnded {
        leader: NodeId,
    },
    SteppedDown(Option<StepDown>),
    LeaderCrashed,
}

impl Timer {
    /// Returns a node's election timer, or `None` if no expiry would start an election.
    pub fn of(node: &NodeView) -> Option<Self> {
        let (timers, config) = (node.timers, &node.config);
        let is_voter =
            config.voters.contains(&node.id) || config.voters_outgoing.contains(&node.id);
        let timeout = timers.randomized_election_timeout;
        (node.up && is_voter && node.role != StateType::Leader && timeout > 0).then(|| Timer {
            node: node.id,
            elapsed_ms: timers.election_elapsed.min(timeout) * timers.tick_ms,
            timeout_ms: timeout * timers.tick_ms,
        })
    }
}

impl Recorder<'_> {
    /// Call this before [`record_election`](Self::record_election). `earlier` has the events of the
    /// step that precede `event`.
    pub(super) fn record_role_end(&mut self, event: &Event, earlier: &[Event]) {
        let Some((node, end)) = self.role_end(event, earlier) else {
            return;
        };
        let topic = match end {
            RoleEnd::ElectionFailed | RoleEnd::PreVoteFailed | RoleEnd::PreVoteEnded { .. } => {
                Topic::FailedCampaign
            }
            _ => Topic::Leadership,
        };
        self.add(topic, Fact::RoleEnded { node, end });
    }

    fn role_end(&self, event: &Event, earlier: &[Event]) -> Option<(NodeId, RoleEnd)> {
        use StateType::{Candidate, Follower, Leader, PreCandidate};
        match *event {
            Event::Node(NodeEvent::Raft { node, event: RaftEvent::BecamePreCandidate { .. } }) => {
                let is_repeated =
                    self.is_campaigning(node) && matches!(self.campaign(node), Some((_, true)));
                is_repeated.then_some((node, RoleEnd::PreVoteFailed))
            }
            Event::Machine(MachineEvent::Crashed { node, was, .. }) => {
                (was.role == Leader).then_some((node, RoleEnd::LeaderCrashed))
            }
            Event::Node(NodeEvent::RoleChanged { node, term, from, to }) => {
                let end = match (from, to) {
                    (_, Leader) => RoleEnd::Elected { term },
                    (Leader, _) => {
                        let start = earlier.iter().rposition(Event::starts_call).unwrap_or(0);
                        RoleEnd::SteppedDown(StepDown::of(&earlier[start..], node, term))
                    }
                    (Follower, _) | (PreCandidate, Candidate) => return None,
                    (PreCandidate, _) => match self.lab.node_summary(node)?.lead {
                        NONE => RoleEnd::PreVoteFailed,
                        leader => RoleEnd::PreVoteEnded { leader },
                    },
                    (Candidate, _) => RoleEnd::ElectionFailed,
                };
                Some((node, end))
            }
            _ => None,
        }
    }

    pub(super) fn record_election(&mut self, event: &Event) {
        match *event {
            Event::Node(NodeEvent::Ticked { node }) => self.record_due_timer(node),
            // A pre-candidate that campaigns again changes neither its role nor its term.
            Event::Node(NodeEvent::Raft {
                event: RaftEvent::BecamePreCandidate { id, term },
                ..
            }) => {
                self.record_campaign(id, term + 1, true);
            }
            Event::Node(NodeEvent::Raft {
                event: RaftEvent::ReceivedVote { id, from: node, granted: is_granted, .. },
                ..
            }) => self.count_vote(id, node, is_granted),
            Event::Node(NodeEvent::RoleChanged { node, term, to, .. }) => {
                self.record_role(node, term, to);
            }
            Event::Machine(MachineEvent::Crashed { node, .. }) => self.end_campaign(node, false),
            Event::Network(NetworkEvent::Sent { ref message }) if self.is_ballot(message) => {
                let fact = Fact::Responded { node: message.from, is_granted: !message.reject };
                self.add_to_round(Topic::Election(message.to), fact);
            }
            _ if self.is_trace() => self.record_vote_of_trace(event),
            _ => {}
        }
    }

    /// A trace has no log lines of raft, and need not have messages.
    fn record_vote_of_trace(&mut self, event: &Event) {
        match *event {
            Event::Node(NodeEvent::VoteCast { node, term, candidate })
                if self.campaign(candidate) == Some((term, false)) =>
            {
                let fact = Fact::Responded { node, is_granted: true };
                self.add_to_round(Topic::Election(candidate), fact);
                if node == candidate {
                    self.count_vote(candidate, node, true);
                }
            }
            Event::Network(NetworkEvent::Delivered { ref message })
                if self.is_ballot(message) && self.is_campaigning(message.to) =>
            {
                self.count_vote(message.to, message.from, !message.reject);
            }
            _ => {}
        }
    }

    fn record_role(&mut self, node: NodeId, term: Term, role: StateType) {
        match role {
            StateType::PreCandidate if self.is_trace() => {
                self.record_campaign(node, term + 1, true)
            }
            StateType::PreCandidate => {}
            StateType::Candidate => self.record_campaign(node, term, false),
            StateType::Leader => self.end_campaign(node, true),
            StateType::Follower => self.end_campaign(node, false),
        }
    }

    fn record_campaign(&mut self, node: NodeId, term: Term, is_pre_vote: bool) {
        if matches!(self.cause, Cause::Tick(ticked) if ticked == node) {
            self.record_expiry(node);
        }
        let config = self.config(node);
        self.add(Topic::Election(node), Fact::Campaigned { term, is_pre_vote, config });
        // A trace can record the candidate's own vote before its role.
        if self.is_trace()
            && self.lab.node_summary(node).is_some_and(|it| it.vote == node)
            && !is_pre_vote
        {
            self.count_vote(node, node, true);
        }
    }

    /// Returns the term of a node's latest campaign, and whether that is a pre-vote.
    fn campaign(&self, node: NodeId) -> Option<(Term, bool)> {
        match *self.round_start(Topic::Election(node))? {
            Fact::Campaigned { term, is_pre_vote, .. } => Some((term, is_pre_vote)),
            _ => None,
        }
    }

    fn is_campaigning(&self, node: NodeId) -> bool {
        let is_boundary =
            |it: &&Fact| it.starts_round() || matches!(it, Fact::ElectionEnded { .. });
        self.facts(Topic::Election(node)).find(is_boundary).is_some_and(Fact::starts_round)
    }

    fn end_campaign(&mut self, node: NodeId, is_won: bool) {
        if self.is_campaigning(node) {
            self.add(Topic::Election(node), Fact::ElectionEnded { is_won });
        }
    }

    fn count_vote(&mut self, candidate: NodeId, node: NodeId, is_granted: bool) {
        self.add_to_round(Topic::Election(candidate), Fact::Counted { node, is_granted });
    }

    /// Returns whether a message responds to its receiver's latest campaign.
    fn is_ballot(&self, message: &MessageView) -> bool {
        let is_pre_vote = match message.kind {
            MessageType::MsgVoteResp => false,
            MessageType::MsgPreVoteResp => true,
            _ => return false,
        };
        self.campaign(message.to).is_some_and(|campaign| {
            // A denied pre-vote has the voter's term instead of the requested one.
            let term = if is_pre_vote && message.reject { campaign.0 } else { message.term };
            campaign == (term, is_pre_vote)
        })
    }

    fn record_due_timer(&mut self, node: NodeId) {
        let Some(raft) = self.lab.cluster().and_then(|cluster| cluster.raft(node)) else {
            return;
        };
        let timeout = raft.randomized_election_timeout();
        if raft.state() != StateType::Leader && raft.election_elapsed() + 1 == timeout {
            self.add(Topic::Timer(node), Fact::TimerDue { timeout });
        }
    }

    fn record_expiry(&mut self, node: NodeId) {
        let Some(&Fact::TimerDue { timeout }) = self.facts(Topic::Timer(node)).next() else {
            return;
        };
        let at_expiry = |view: &NodeView| {
            let timeout_ms = timeout * view.timers.tick_ms;
            let expired = Timer { node, elapsed_ms: timeout_ms, timeout_ms };
            if view.id == node { Some(expired) } else { Timer::of(view) }
        };
        let timers = self.lab.node_summaries().iter().filter_map(at_expiry).collect();
        self.add(Topic::Timer(node), Fact::TimerExpired(timers));
    }
}
