//! Follows the times in which no leader can commit. An outage ends when its cause changes.

use super::faults::{Fault, fewest, has_quorum};
use super::{Cause, MAX_GAP_MS};
use crate::replay::Step;
use cluster::event::{Event, LogEvent, NodeEvent};
use cluster::input::{Input, NetworkInput};
use cluster::view::{MessageView, NodeView};
use raft_core::MessageType::{MsgVote, MsgVoteResp};
use raft_core::{NodeId, StateType, Term};
use sorting::SortWithKey;
use status::Status;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Outage {
    pub cause: Cause,
    pub election: Election,
    /// Whether the faults of its cause still block all writes. After them, it lasts until a leader
    /// is elected.
    pub is_blocked: bool,
    start_ms: u64,
    end_ms: Option<u64>,
}

/// How an outage is ended.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Election {
    /// The time since which a quorum could have elected a leader.
    pub(super) start_ms: u64,
    /// The new leader, with the time from which it can commit.
    pub(super) winner: Option<(NodeId, u64)>,
    /// The elections that have started while a vote of an earlier one, or its request, was in
    /// flight.
    hasty_starts: usize,
}

impl Election {
    pub(crate) fn is_hasty(self) -> bool {
        self.hasty_starts > 1
    }
}

#[derive(Clone, Default)]
pub(super) struct Outages {
    latest: Option<Outage>,
    /// The leader that can commit.
    pub leader: Option<NodeId>,
    /// The term of the latest leader.
    term: Term,
    /// The nodes that actions have isolated.
    isolations: Vec<Fault>,
    /// Whether the previous step was read too.
    is_following: bool,
}

impl Outages {
    pub(super) fn ongoing(&self) -> Option<&Outage> {
        self.latest.as_ref().filter(|it| it.end_ms.is_none())
    }

    /// Returns the outage that lasts, or has only just ended.
    pub(super) fn recent(&self, now_ms: u64) -> Option<&Outage> {
        self.latest
            .as_ref()
            .filter(|it| it.end_ms.is_none_or(|end_ms| now_ms <= end_ms + MAX_GAP_MS))
    }

    /// Call this in place of `read` while there are no steady writes.
    pub(super) fn skip(&mut self) {
        *self = Outages::default();
    }

    /// Returns whether the latest outage can have changed.
    pub(super) fn read(&mut self, step: &Step) -> bool {
        let is_change = |it: &Event| {
            is_change_of_role(it)
                || matches!(it, Event::Machine(_) | Event::Log(LogEvent::ConfChanged { .. }))
        };
        if self.is_following && !step.is_action && !step.events.iter().any(is_change) {
            return false;
        }
        self.is_following = true;
        let (status, now_ms) = (Status::of(step.lab), step.lab.now_ms());
        let present = self.present_faults(step, &status);
        // Of several faults at one time, none was the first.
        let earlier = self.ongoing().filter(|it| it.start_ms < now_ms);
        let blockage = blockage(&status, &present, earlier.map_or(&[], |it| it.cause.faults()));
        if let Some(Outage { cause: Cause::NoQuorum { .. }, is_blocked: true, election, .. }) =
            &mut self.latest
        {
            election.start_ms = now_ms;
        }
        let latest = status.latest_leader();
        let can_commit = |it: &&NodeView| deposition(step, &status, it, it.term).is_none();
        let leader = latest.filter(|_| blockage.is_none()).filter(can_commit);
        let before = std::mem::replace(&mut self.leader, leader.map(|it| it.id));
        if let Some(leader) = leader {
            self.end(leader, now_ms);
        } else {
            let deposed = || deposition(step, &status, status.node(before?)?, self.term);
            let is_blocked = blockage.is_some();
            // A fault has no aftermath if no node knows of a quorum that could end it.
            let can_elect = status.nodes.iter().any(|it| has_quorum(&status, it, &[]));
            let ongoing = self.ongoing().map(|it| it.cause.clone());
            let earlier = ongoing.filter(|cause| can_elect && *cause != Cause::Unclear);
            let unknown = if latest.is_some() { Cause::Unclear } else { Cause::NoLeader };
            self.go_on(step, blockage.or_else(deposed).or(earlier).unwrap_or(unknown), is_blocked);
        }
        if let Some(leader) = latest.filter(|_| self.leader.is_some() || self.term == 0) {
            self.term = leader.term;
        }
        true
    }

    /// Two isolated nodes of three isolate the third, which is then the first fault to leave out.
    fn present_faults(&mut self, step: &Step, status: &Status) -> Vec<Fault> {
        let mut faults = Fault::all(status);
        self.isolations.retain(|it| faults.contains(it));
        if let Input::Network(NetworkInput::Isolate { node }) = *step.input {
            self.isolations.push(Fault::Isolated(node));
        }
        faults.sort_with_key(|it| (matches!(it, Fault::Down(_)), self.isolations.contains(it)));
        faults
    }

    fn end(&mut self, leader: &NodeView, now_ms: u64) {
        if let Some(outage) = self.latest.as_mut().filter(|it| it.end_ms.is_none()) {
            outage.end_ms = Some(now_ms);
            outage.election.winner = (leader.term > self.term).then_some((leader.id, now_ms));
        }
    }

    fn go_on(&mut self, step: &Step, cause: Cause, is_blocked: bool) {
        let mut start_ms = step.lab.now_ms();
        let mut election = match self.recent(start_ms) {
            Some(outage) if outage.end_ms.is_none() && outage.cause == cause => {
                start_ms = outage.start_ms;
                outage.election
            }
            // A leader that the next election replaces at once has not ended the haste.
            Some(outage) => Election { start_ms, winner: None, ..outage.election },
            None => Election { start_ms, ..Election::default() },
        };
        for event in step.events {
            if let Event::Node(NodeEvent::RoleChanged { to: StateType::Candidate, term, .. }) =
                *event
            {
                let is_late = |it: &MessageView| {
                    matches!(it.kind, MsgVote | MsgVoteResp)
                        && it.term < term
                        && !it.reject
                        && !it.held
                };
                election.hasty_starts += usize::from(step.lab.messages().iter().any(is_late));
            }
        }
        self.latest = Some(Outage { cause, election, is_blocked, start_ms, end_ms: None });
    }
}

/// Returns the lasting cause that keeps every write from being committed, if there is one. The
/// faults that are `named` stay in it for as long as they are enough.
fn blockage(status: &Status, present: &[Fault], named: &[Fault]) -> Option<Cause> {
    let leader = status.latest_leader();
    let to_blame = |harms: &dyn Fn(&[Fault]) -> bool| {
        let still_named = named.iter().all(|it| present.contains(it)).then(|| fewest(named, harms));
        still_named.flatten().or_else(|| fewest(present, harms))
    };
    if let Some(leader) = leader.filter(|it| !status::is_member(it.id, it)) {
        return Some(Cause::Removed(leader.id));
    }
    // A node that has not learned of its removal still counts itself, but cannot be elected.
    let informed = status.nodes.iter().max_by_key(|it| it.log.applied);
    let is_member = |node: &&NodeView| {
        informed.is_none_or(|it| it.log.applied <= node.log.last || status::is_member(node.id, it))
    };
    let members = || status.nodes.iter().filter(is_member);
    let blocks_all = |faults: &[Fault]| !members().any(|it| has_quorum(status, it, faults));
    if let Some(faults) = to_blame(&blocks_all).filter(|it| !it.is_empty()) {
        return Some(Cause::NoQuorum { has_leader: leader.is_some(), faults });
    }
    let leader = leader?;
    let faults = to_blame(&|faults| !has_quorum(status, leader, faults))?;
    Some(Cause::Blocked { leader: leader.id, faults })
}

/// Returns why the node that was the leader of `term` is not going to commit any more.
fn deposition(step: &Step, status: &Status, node: &NodeView, term: Term) -> Option<Cause> {
    let (leader, still_leads) = (node.id, node.role == StateType::Leader && node.term == term);
    if !node.up {
        return Some(Cause::Crash(leader));
    }
    let deposes = |it: &&NodeView| {
        it.term > term && it.id != leader && (!still_leads || status.can_respond(it, node))
    };
    let rivals = status.nodes.iter().filter(deposes);
    let Some(rival) = rivals.max_by_key(|it| (it.term, it.vote == it.id)) else {
        return (!still_leads).then_some(Cause::SteppedDown(leader));
    };
    Some(if node.lead_transferee == rival.id {
        Cause::Transfer(rival.id)
    } else if still_leads && step.is_action && !step.events.iter().any(is_change_of_role) {
        Cause::Return { leader, rival: rival.id }
    } else if let Some(rival) =
        status.nodes.iter().find(|it| it.term == rival.term && it.vote == it.id)
    {
        // The leader can learn of the term from a voter instead of the candidate.
        let mut faults = Fault::all(status);
        faults.retain(
            |it| matches!(it, Fault::Blocked(links) if links.contains(&(leader, rival.id))),
        );
        Cause::Timeout { leader, rival: rival.id, faults }
    } else {
        Cause::SteppedDown(leader)
    })
}

fn is_change_of_role(event: &Event) -> bool {
    matches!(event, Event::Node(NodeEvent::RoleChanged { .. }))
}
