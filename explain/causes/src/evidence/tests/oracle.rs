//! Confirms evidence by searching all events of a run. It uses neither the journal nor the code
//! that finds the evidence. Only configurations and the logs on disk come from the simulator's
//! state.
mod effects;

use crate::evidence::{Count, Decision, Evidence, History, Outcome, Part, Repair, Struck, Timers};
use cluster::event::{ClientEvent, Event, LogEvent, MachineEvent, NetworkEvent, NodeEvent};
use cluster::view::{Durability, MessageView, NodeView};
use raft_core::{ConfState, EntryId, MessageType, NodeId, RaftEvent, StateType, Term, VoteRequest};
use std::collections::BTreeSet;
use timeline::Timeline;
use timeline::lab::Lab;

/// Every event so far with its position, and the nodes at each position.
#[derive(Default)]
pub(super) struct Oracle {
    events: Vec<(usize, Event)>,
    nodes: Vec<Vec<NodeView>>,
}

fn sent(event: &Event) -> Option<&MessageView> {
    let Event::Network(NetworkEvent::Sent { message }) = event else { return None };
    Some(message)
}

fn delivered(event: &Event) -> Option<&MessageView> {
    let Event::Network(NetworkEvent::Delivered { message }) = event else { return None };
    Some(message)
}

fn logged(event: &Event) -> Option<&RaftEvent> {
    let Event::Node(NodeEvent::Raft { event, .. }) = event else { return None };
    Some(event)
}

fn parts(count: &Count) -> impl Iterator<Item = (NodeId, Part)> {
    count.sets.iter().flat_map(|set| set.parts.iter().copied())
}

/// Returns whether more than half of each set is counted.
fn has_majorities(count: &Count) -> bool {
    count.sets.iter().all(|set| {
        let yes = set.parts.iter().filter(|(_, part)| *part == Part::Counted).count();
        yes > set.parts.len() - yes
    })
}

fn assert_voters(count: &Count, config: &ConfState) {
    let sets = count.sets.iter().map(|set| Vec::from_iter(set.parts.iter().map(|it| it.0)));
    let mut expected = vec![config.voters_outgoing.clone(), config.voters.clone()];
    expected.retain(|voters| !voters.is_empty());
    assert_eq!(Vec::from_iter(sets), expected, "{count:?}");
}

impl Oracle {
    /// Call this at every position in turn, starting at 0.
    pub(super) fn record(&mut self, run: &Timeline) {
        self.events.extend(run.events().iter().map(|event| (run.position(), event.clone())));
        self.nodes.push(run.lab().node_summaries());
    }

    /// Returns the place of the last event that satisfies `wanted`, and its position.
    fn last(&self, wanted: impl Fn(&Event) -> bool) -> Option<(usize, usize)> {
        let at = self.events.iter().rposition(|(_, event)| wanted(event))?;
        Some((at, self.events[at].0))
    }

    fn events_from(&self, at: usize) -> impl Iterator<Item = &Event> + Clone {
        self.events[at..].iter().map(|(_, event)| event)
    }

    fn node(&self, position: usize, id: NodeId) -> &NodeView {
        self.nodes[position].iter().find(|node| node.id == id).expect("the node exists")
    }

    fn now(&self) -> usize {
        self.nodes.len() - 1
    }

    /// Panics unless everything in `evidence` has happened.
    pub(super) fn confirm(&self, evidence: &Evidence, lab: &Lab) {
        for count in &evidence.counts {
            match count.decision {
                Decision::Election { candidate, term, is_pre_vote } => {
                    self.election(count, candidate, term, is_pre_vote)
                }
                Decision::Commit { leader, term, entry } => {
                    self.commit(count, (leader, term), entry, lab)
                }
                Decision::Read { leader, term, .. } => self.read(count, leader, term),
                Decision::QuorumCheck { leader, .. } => self.quorum_check(count, leader),
                Decision::Running => self.running(count),
            }
            assert!(count.outcome != Outcome::Reached || has_majorities(count), "{count:?}");
        }
        evidence.repairs.iter().for_each(|repair| self.repair(repair));
        evidence.struck.iter().for_each(|struck| self.struck(struck));
        evidence.timers.iter().for_each(|timers| self.timers(timers));
        evidence.history.iter().for_each(|history| self.history(history));
    }

    fn election(&self, count: &Count, candidate: NodeId, term: Term, is_pre_vote: bool) {
        let (campaign, kind) = if is_pre_vote {
            (
                RaftEvent::BecamePreCandidate { id: candidate, term: term - 1 },
                MessageType::MsgPreVoteResp,
            )
        } else {
            (RaftEvent::BecameCandidate { id: candidate, term }, MessageType::MsgVoteResp)
        };
        let (start, position) =
            self.last(|it| logged(it) == Some(&campaign)).expect("it campaigned");
        assert_voters(count, &self.node(position, candidate).config);
        for (voter, part) in parts(count) {
            let received = self.events_from(start).find_map(|event| match *logged(event)? {
                RaftEvent::ReceivedVote { id, from, granted, .. }
                    if (id, from) == (candidate, voter) =>
                {
                    Some(granted)
                }
                _ => None,
            });
            let responses = self.events_from(start).filter_map(sent);
            let responses =
                responses.filter(|it| (it.kind, it.from, it.to) == (kind, voter, candidate));
            let has_granted = responses.clone().any(|it| !it.reject && it.term == term);
            // A denied pre-vote has the term of the voter, which can be lower.
            let has_denied =
                responses.clone().any(|it| it.reject && (is_pre_vote || it.term >= term));
            // A response can still be queued, even that to an earlier campaign for the same term.
            let is_asked = |it: &VoteRequest| {
                let is_for_term = it.term == term || is_pre_vote && it.term < term;
                (it.id, it.from) == (voter, candidate)
                    && (it.msg_type == MessageType::MsgPreVote) == is_pre_vote
                    && is_for_term
            };
            let grants = |event: &Event| matches!(logged(event), Some(RaftEvent::CastVote(it)) if is_asked(it));
            let denies = |event: &Event| matches!(logged(event), Some(RaftEvent::RejectedVote(it)) if is_asked(it));
            let last_grant = self.last(grants).map(|(_, position)| position);
            let has_just_granted =
                last_grant == Some(self.now()) && self.node(self.now(), voter).up;
            let is_true = match part {
                Part::Counted => received == Some(true),
                Part::Denied => {
                    received == Some(false) || has_denied || self.last(denies).is_some()
                }
                Part::Unreported => {
                    received.is_none()
                        && (voter == candidate || has_granted || last_grant.is_some())
                }
                Part::Missing => {
                    received.is_none() && !has_granted && (is_pre_vote || !has_just_granted)
                }
            };
            assert!(is_true, "n{voter} in {count:?}");
        }
        let has_won = self.events_from(start).any(|event| {
            matches!(*event, Event::Node(NodeEvent::RoleChanged { node, term: won, to: StateType::Leader, .. }) if (node, won) == (candidate, term))
        });
        assert_eq!(count.outcome == Outcome::Reached, has_won, "{count:?}");
    }

    fn commit(&self, count: &Count, (leader, term): (NodeId, Term), entry: EntryId, lab: &Lab) {
        let commit = self.events.iter().find_map(|(position, event)| match *event {
            Event::Log(LogEvent::Committed { node, to, .. })
                if node == leader && to >= entry.index =>
            {
                let view = self.node(*position, leader);
                ((view.role, view.term) == (StateType::Leader, term)).then_some(*position)
            }
            _ => None,
        });
        assert_eq!(count.outcome == Outcome::Reached, commit.is_some(), "{count:?}");
        assert_voters(count, &self.node(commit.unwrap_or(self.now()), leader).config);
        for (voter, part) in parts(count) {
            let until_commit =
                self.events.iter().take_while(|it| commit.is_none_or(|at| it.0 <= at));
            let mut responses = until_commit.filter_map(|(_, event)| delivered(event));
            let is_acknowledged = responses.any(|it| {
                (it.kind, it.from, it.to, it.term) == (MessageType::MsgAppResp, voter, leader, term)
                    && !it.reject
                    && it.index >= entry.index
            });
            let copies = lab.entries(voter, entry.index..=entry.index);
            let has_copy = copies
                .iter()
                .filter(|it| it.term == entry.term && it.durability == Durability::Stored)
                .any(|copy| {
                    let own = lab.entries(leader, entry.index..=entry.index);
                    !own.iter().any(|it| it.term == copy.term && it.text != copy.text)
                });
            let is_true = match part {
                Part::Counted => is_acknowledged || voter == leader,
                Part::Unreported => {
                    has_copy || self.node(self.now(), voter).log.snapshot.0 >= entry.index
                }
                Part::Missing => !has_copy,
                Part::Denied => false,
            };
            assert!(is_true, "n{voter} in {count:?}");
        }
    }

    fn read(&self, count: &Count, leader: NodeId, term: Term) {
        let context = |message: &MessageView| message.text.message().context.clone();
        let is_own = |it: &MessageView| {
            (it.kind, it.from, it.term) == (MessageType::MsgHeartbeat, leader, term)
        };
        let mut requests = self
            .events_from(0)
            .filter_map(sent)
            .filter(|it| is_own(it))
            .map(context)
            .collect::<Vec<_>>();
        requests.retain(|it| !it.is_empty());
        let is_response = |it: &MessageView, voter| {
            (it.kind, it.from, it.to, it.term)
                == (MessageType::MsgHeartbeatResp, voter, leader, term)
                && Some(&context(it)) == requests.last()
        };
        for (voter, part) in parts(count).filter(|(voter, _)| *voter != leader) {
            let has_responded =
                self.events_from(0).filter_map(sent).any(|it| is_response(it, voter));
            let has_arrived =
                self.events_from(0).filter_map(delivered).any(|it| is_response(it, voter));
            let is_true = match part {
                Part::Counted => has_arrived,
                Part::Unreported => {
                    has_responded && (count.outcome == Outcome::Reached || !has_arrived)
                }
                Part::Missing => !has_responded,
                Part::Denied => false,
            };
            assert!(is_true, "n{voter} in {count:?}");
        }
    }

    fn quorum_check(&self, count: &Count, leader: NodeId) {
        let step_down = self.last(|it| logged(it) == Some(&RaftEvent::SteppedDown { id: leader }));
        let before = self.node(step_down.expect("it stepped down").1 - 1, leader);
        for (voter, part) in parts(count).filter(|(voter, _)| *voter != leader) {
            let is_active =
                before.progress.iter().any(|it| it.follower == voter && it.recent_active);
            assert_eq!(part == Part::Counted, is_active, "n{voter} in {count:?}");
        }
        assert!(!has_majorities(count), "{count:?}");
    }

    fn running(&self, count: &Count) {
        let (mut started, mut paused) = (
            BTreeSet::from_iter(self.nodes[0].iter().filter(|it| it.up).map(|it| it.id)),
            BTreeSet::new(),
        );
        for event in self.events_from(0) {
            match *event {
                Event::Machine(
                    MachineEvent::Restarted { node, .. } | MachineEvent::NodeAdded { node },
                ) => started.insert(node),
                Event::Machine(
                    MachineEvent::Crashed { node, .. } | MachineEvent::Panicked { node, .. },
                ) => started.remove(&node) | paused.remove(&node),
                Event::Machine(MachineEvent::ProcessPaused { node }) => paused.insert(node),
                Event::Machine(MachineEvent::ProcessResumed { node, .. }) => paused.remove(&node),
                _ => false,
            };
        }
        for (voter, part) in parts(count) {
            let runs = started.contains(&voter) && !paused.contains(&voter);
            assert_eq!(part == Part::Counted, runs, "n{voter} in {count:?}");
        }
        assert_eq!(count.outcome == Outcome::Failed, !has_majorities(count), "{count:?}");
    }

    /// The follower has rejected exactly these ever lower indexes since the first of them.
    fn repair(&self, repair: &Repair) {
        let (first, id) = (&repair.rejections[0], repair.follower);
        let rejected = |event: &Event| match *event {
            Event::Log(LogEvent::AppRejected { follower, leader, index, hint, .. })
                if (follower, leader) == (id, first.leader) =>
            {
                Some((index, hint))
            }
            _ => None,
        };
        let drawn = Vec::from_iter(repair.rejections.iter().map(|it| (it.index, it.hint.index)));
        assert!(drawn.is_sorted_by(|a, b| a.0 > b.0), "{repair:?}");
        let starts = (0..self.events.len())
            .rev()
            .filter(|at| rejected(&self.events[*at].1) == Some(drawn[0]));
        let hops_from = |start: usize| {
            let (mut hops, mut events) = (Vec::<(u64, u64)>::new(), self.events_from(start));
            while let Some(event) = events.next() {
                hops.extend(
                    rejected(event).filter(|it| hops.last().is_none_or(|last| it.0 < last.0)),
                );
                let append = delivered(event).filter(|it| {
                    (it.kind, it.to, it.term) == (MessageType::MsgApp, id, first.term)
                });
                let mut effects =
                    events.clone().take_while(|it| delivered(it).is_none() && sent(it).is_none());
                if let Some(append) = append.filter(|it| {
                    Some(it.index) == repair.matched && !effects.any(|it| rejected(it).is_some())
                }) {
                    return (hops, Some(append.index));
                }
            }
            (hops, None)
        };
        assert!(
            starts.map(hops_from).any(|it| it == (drawn.clone(), repair.matched)),
            "{repair:?}"
        );
    }

    fn struck(&self, struck: &Struck) {
        let removal = |event: &Event| match event {
            Event::Log(LogEvent::Truncated { node, removed, reason })
                if *node == struck.node && !removed.is_empty() =>
            {
                Some((removed.clone(), *reason))
            }
            _ => None,
        };
        let (removed, reason) =
            self.events_from(0).filter_map(removal).last().expect("it has lost entries");
        assert!(removed.starts_with(&struck.removal.entries), "{struck:?}");
        assert_eq!(
            (reason, removed[removed.len() - 1].index),
            (struck.removal.reason, struck.removal.last)
        );
    }

    fn timers(&self, timers: &Timers) {
        let Some(id) = timers.expired else { return };
        let is_campaign = |it: &RaftEvent| matches!(*it, RaftEvent::BecameCandidate { id: own, .. } | RaftEvent::BecamePreCandidate { id: own, .. } if own == id);
        let campaigns =
            self.events.iter().filter(|(_, event)| logged(event).is_some_and(is_campaign));
        let own = timers.timers.iter().find(|it| it.node == id).expect("it has a timer");
        let mut before = campaigns.map(|(position, _)| self.node(position - 1, id).timers);
        assert!(
            before.any(|it| it.randomized_election_timeout * it.tick_ms == own.timeout_ms
                && it.election_elapsed + 1 >= it.randomized_election_timeout),
            "{timers:?}"
        );
    }

    /// The slots have the order of the events, and a witness has ended before a stale read began.
    fn history(&self, history: &History) {
        let mut places = Vec::new();
        for bar in &history.bars {
            let id = bar.request.id;
            let call = self.last(|it| matches!(it, Event::Client(ClientEvent::RequestSent { request, .. }) if *request == id));
            places.push((bar.start, call.expect("it was sent").0));
            let answer = self.events.iter().enumerate().find_map(|(at, (_, event))| match event {
                Event::Client(ClientEvent::RequestAnswered { request, stale, .. })
                    if *request == id =>
                {
                    Some((at, stale.is_some()))
                }
                _ => None,
            });
            assert_eq!(bar.is_stale(), answer.is_some_and(|(_, is_stale)| is_stale), "{bar:?}");
            places.extend(answer.map(|(at, _)| (bar.end.expect("it has ended"), at)));
            assert!(
                bar.point.is_none_or(|it| bar.start < it && bar.end.is_none_or(|end| it < end)),
                "{bar:?}"
            );
        }
        places.sort_unstable();
        assert!(places.is_sorted_by_key(|(_, at)| *at), "{history:?}");
        if let Some(witness) = &history.witness {
            let end = history.bars[witness.bar].end.expect("a witness has ended");
            assert!(history.bars.iter().any(|it| it.is_stale() && end < it.start), "{history:?}");
        }
    }
}
