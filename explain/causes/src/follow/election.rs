//! The stops of an election, on the candidate and on one voter. PreVote adds a round before it.

use super::{Election, Ending, Happening, Line, Walk};
use crate::calls::Calls;
use crate::function;
use crate::origin::{CallRef, message_argument, queued_by, sender};
use crate::route::{Place, Route};
use cluster::event::{Event, NodeEvent};
use cluster::view::{HostStage, WalRecordView};
use narration::follow::Ballot;
use raft_core::calls::Value;
use raft_core::{MessageType, NodeId, Term};
use status::Status;
use timeline::Timeline;
use timeline::journal::{Fact, Note, Topic};

/// One call of `campaign`, and the responses that the candidate has counted.
struct Round {
    candidate: NodeId,
    start: usize,
    term: Term,
    is_pre_vote: bool,
    /// The position, the voter and its decision, in order.
    counted: Vec<(usize, NodeId, bool)>,
    /// The position at which the round has ended, and whether the candidate is then the leader.
    end: Option<(usize, bool)>,
}

/// Returns the rounds of a candidate in the whole recorded run, in order.
fn rounds(timeline: &Timeline, candidate: NodeId) -> Vec<Round> {
    let notes =
        Vec::from_iter(timeline.journal().until(Topic::Election(candidate), timeline.len()));
    let mut rounds: Vec<Round> = Vec::new();
    for &Note { position, ref fact, .. } in notes.into_iter().rev() {
        let open = rounds.last_mut().filter(|round| round.end.is_none());
        match (fact, open) {
            (&Fact::Campaigned { term, is_pre_vote, .. }, open) => {
                open.into_iter().for_each(|round| round.end = Some((position, false)));
                let counted = Vec::new();
                rounds.push(Round {
                    candidate,
                    start: position,
                    term,
                    is_pre_vote,
                    counted,
                    end: None,
                });
            }
            (&Fact::Counted { node, is_granted }, Some(round)) => {
                round.counted.push((position, node, is_granted));
            }
            (&Fact::ElectionEnded { is_won }, Some(round)) => round.end = Some((position, is_won)),
            _ => {}
        }
    }
    rounds
}

/// Returns whether a node has started an election up to the current step.
pub(super) fn has_campaigned(timeline: &Timeline, node: NodeId) -> bool {
    let mut notes = timeline.journal().until(Topic::Election(node), timeline.position());
    notes.any(|note| matches!(note.fact, Fact::Campaigned { .. }))
}

impl Round {
    /// Returns whether this round is the election that the pre-vote `earlier` has led to.
    fn continues(&self, earlier: &Round) -> bool {
        let is_decided_here = earlier.counted.last().is_some_and(|(at, ..)| *at == self.start);
        earlier.is_pre_vote && !self.is_pre_vote && is_decided_here
    }

    fn ballot(&self, peer: NodeId) -> Ballot {
        Ballot { peer, term: self.term, is_pre_vote: self.is_pre_vote }
    }
}

impl Walk<'_> {
    /// Adds the stops of an election. Returns `None` if the run has no such election.
    pub(super) fn election(&mut self, election: Election, position: usize) -> Option<Ending> {
        let timeline = self.past.timeline();
        let (rounds, at) = match election {
            Election::Of(candidate) => {
                let rounds = rounds(timeline, candidate);
                let latest = rounds.iter().rposition(|round| round.start <= position)?;
                (rounds, latest)
            }
            Election::Next => {
                let next_of = |node| {
                    let rounds = rounds(timeline, node);
                    let next = rounds.iter().position(|round| round.start > position)?;
                    Some((rounds, next))
                };
                let nexts = timeline.chronicle().nodes().filter_map(next_of);
                nexts.min_by_key(|(rounds, next)| rounds[*next].start)?
            }
        };
        let continues =
            |at: usize| at > 0 && rounds.get(at).is_some_and(|it| it.continues(&rounds[at - 1]));
        let (first, last) = (at - usize::from(continues(at)), at + usize::from(continues(at + 1)));
        for round in &rounds[first..=last] {
            self.add_round(round)?;
        }
        Some(match rounds[last].end {
            Some((_, true)) => Ending::Elected,
            Some((_, false)) => Ending::NotElected,
            None => Ending::Open,
        })
    }

    fn add_round(&mut self, round: &Round) -> Option<()> {
        let own = round.ballot(round.candidate);
        let change = if round.is_pre_vote {
            function::becomePreCandidate
        } else {
            function::becomeCandidate
        };
        let change = self.find((round.start, round.candidate), change, &|_, _| true)?;
        if let Some(tick) = self.around(change, function::tickElection) {
            self.add(tick, Line::Calling(function::hup), Happening::TimerExpired);
        } else if let Some(hup) = self.around(change, function::hup) {
            self.add(hup, Line::Calling(function::campaign), Happening::CampaignStarted);
        }
        self.add(change, Line::Opening, Happening::Campaigned(own));

        let campaign = self.around(change, function::campaign)?;
        let calls = &self.past.step(round.start).calls;
        let queued = calls.inside(campaign.index).filter_map(|index| {
            Some((queued_by(&calls[index])?.to, CallRef { index, ..campaign }))
        });
        let (to_self, to_peers): (Vec<_>, Vec<_>) =
            queued.partition(|(to, _)| *to == round.candidate);
        if let Some(&(_, send)) = to_self.first() {
            self.add(send, Line::Quoting("push(m)"), Happening::OwnVoteQueued(own));
            self.add_saving(send, round);
            self.add_poll(round, round.candidate);
        }
        // The last response that is counted has decided the round, if any has.
        let mut voters = round.counted.iter().rev().map(|(_, voter, _)| *voter);
        let decisive = voters.find_map(|voter| to_peers.iter().find(|(to, _)| *to == voter));
        let responsive = self.responsive_nodes(round);
        let promising = to_peers.iter().find(|(to, _)| responsive.contains(to));
        if let Some(&(voter, send)) = decisive.or(promising).or(to_peers.first()) {
            self.add_request(round, voter, send);
            self.add_poll(round, voter);
        }
        if let Some((position, true)) = round.end {
            let call =
                self.find((position, round.candidate), function::becomeLeader, &|_, _| true)?;
            self.add(call, Line::Opening, Happening::Elected(round.term));
        }
        Some(())
    }

    /// Returns the nodes that could respond to the candidate when the round started.
    fn responsive_nodes(&mut self, round: &Round) -> Vec<NodeId> {
        let mut nodes = Vec::new();
        self.past.visit(&[round.start], &mut |_, lab, _| {
            let status = Status::of(lab);
            if let Some(candidate) = status.node(round.candidate) {
                nodes = status.node_ids_where(&|it| status.can_respond(it, candidate));
            }
        });
        nodes
    }

    /// Adds the stops of a request for a vote and of its response, as far as they get.
    fn add_request(&mut self, round: &Round, voter: NodeId, send: CallRef) -> Option<()> {
        self.add(send, Line::Quoting("push(m)"), Happening::VoteRequested(round.ballot(voter)));
        let received = self.add_transport(send, Happening::RequestSent(round.ballot(voter)))?;
        let response = self.inside(received, function::send)?;
        let calls = &self.past.step(response.position).calls;
        let message = message_argument(&calls[response.index], function::send)?;
        if !matches!(message.msg_type, MessageType::MsgVoteResp | MessageType::MsgPreVoteResp) {
            return None;
        }
        let (ballot, is_granted) = (round.ballot(round.candidate), !message.reject);
        self.add_log_check(received, round);
        let decision = self.around(response, function::step_vote).unwrap_or(response);
        self.add(decision, Line::Opening, Happening::Voted(ballot, is_granted));
        if is_granted {
            self.add_saving(response, round);
        }
        self.add_transport(response, Happening::ResponseSent(ballot)).map(drop)
    }

    /// Adds the voter's check of the candidate's log, unless it cannot vote anyway.
    fn add_log_check(&mut self, received: CallRef, round: &Round) -> Option<()> {
        let check = self.inside(received, function::isUpToDate)?;
        let call = &self.past.step(check.position).calls[check.index];
        let is_up_to_date = call.result() == Some(&Value::Bool(true));
        self.add(check, Line::Opening, Happening::LogChecked(round.candidate, is_up_to_date));
        Some(())
    }

    /// Adds the stop at which a queued message is sent, and returns the call that receives it.
    fn add_transport(&mut self, send: CallRef, happening: Happening) -> Option<CallRef> {
        let route = Route::follow(self.past, send, None)?;
        if let Some(sent) = route.stops.iter().find(|stop| stop.place == Place::Transport) {
            self.add_send((sent.position, sent.node), route.message.to, happening);
        }
        self.add_route(&route)
    }

    /// Adds the write of the vote for which the response that `send` has queued is waiting.
    fn add_saving(&mut self, send: CallRef, round: &Round) -> Option<()> {
        if round.is_pre_vote {
            return None;
        }
        let route = Route::follow(self.past, send, None)?;
        let (node, released) = (route.stops[0].node, route.stops.get(2));
        let end = released.map_or(self.past.timeline().len(), |stop| stop.position);
        let mut saved = None;
        self.past.visit(&Vec::from_iter(send.position..=end), &mut |position, lab, events| {
            let saves_hard_state = |event: &Event| {
                matches!(event, Event::Node(NodeEvent::StageDone { node: it, stage: HostStage::WalSave, work })
                    if *it == node && work.hard_state)
            };
            let is_vote = |(record, _): &(WalRecordView, bool)| {
                matches!(*record, WalRecordView::HardState { term, vote, .. }
                    if (term, vote) == (round.term, round.candidate))
            };
            let has_vote = || lab.nodes().iter().any(|it| it.id == node && it.host.wal_records.iter().any(is_vote));
            if saved.is_none() && events.iter().any(saves_hard_state) && has_vote() {
                saved = Some(position);
            }
        });
        let call = self.find((saved?, node), function::wal::Save, &|_, _| true)?;
        self.add(call, Line::Opening, Happening::VoteSaved(round.ballot(round.candidate)));
        Some(())
    }

    fn add_poll(&mut self, round: &Round, voter: NodeId) -> Option<()> {
        let &(position, _, is_granted) = round.counted.iter().find(|(_, it, _)| *it == voter)?;
        let is_from_voter = |calls: &Calls, at| sender(calls, at) == Some(voter);
        let poll = self.find((position, round.candidate), function::poll, &is_from_voter)?;
        self.add(poll, Line::Opening, Happening::Polled(round.ballot(voter), is_granted));
        Some(())
    }
}
