//! The times in which no leader can commit, each with the event that has started it.

use super::MAX_GAP_MS;
use crate::happening::Happening;
use crate::replay::Step;
use cluster::event::{Event, MachineEvent, NodeEvent};
use cluster::view::{MessageView, NodeView};
use raft_core::MessageType::{MsgVote, MsgVoteResp};
use raft_core::{NodeId, StateType, Term};
use status::{Status, is_responsive};

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Outage {
    /// The leader before it, or 0.
    pub leader: NodeId,
    pub trigger: Trigger,
    /// The leader of a later term that has ended it.
    pub successor: Option<NodeId>,
    /// Whether no node has had a working quorum at some time.
    pub has_lacked_quorum: bool,
    pub(super) start_ms: u64,
    pub(super) end_ms: Option<u64>,
    term: Term,
    /// The elections that have started while a vote of an earlier one, or its request, was in
    /// flight.
    hasty_elections: usize,
}

/// Why a leader cannot commit.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) enum Trigger {
    /// There was no leader when the steady writes started.
    #[default]
    NoLeader,
    Crash,
    Pause,
    /// It needs one of these stalled disks.
    Stall(Vec<NodeId>),
    /// Its quorum needs one of these nodes, which are down or paused.
    Stopped(Vec<NodeId>),
    /// No message reaches it.
    Deaf,
    CutOff,
    /// This node has started an election.
    Timeout(NodeId),
    /// This node has a later term, and can reach the leader again.
    Return(NodeId),
    Transfer(NodeId),
    SteppedDown,
}

impl Outage {
    pub(crate) fn has_hasty_elections(&self) -> bool {
        self.hasty_elections > 1
    }
}

impl Trigger {
    /// Returns the fault that keeps `leader` from committing, if there is one.
    pub(crate) fn of_fault(status: &Status, leader: &NodeView) -> Option<Self> {
        if !is_responsive(leader) {
            return Some(if leader.up { Trigger::Pause } else { Trigger::Crash });
        }
        // With an append thread, the followers can commit without the leader's disk.
        if leader.host.disk_stalled && !leader.host.is_async() {
            return Some(Trigger::Stall(vec![leader.id]));
        }
        if status.working_voters(leader).is_quorum {
            return None;
        }
        if status.reachable_voters(leader).is_quorum {
            return Some(Trigger::Stall(status.node_ids_where(&|it| it.host.disk_stalled)));
        }
        let linked = status.node_ids_where(&|it| status.links.are_connected(it.id, leader.id));
        let is_heard = |it: &NodeView| it.id != leader.id && status.links.reaches(it.id, leader.id);
        Some(if status.count_voters(leader, &linked).is_quorum {
            Trigger::Stopped(status.node_ids_where(&|it| !is_responsive(it)))
        } else if status.nodes.iter().any(is_heard) {
            Trigger::CutOff
        } else {
            Trigger::Deaf
        })
    }

    /// Returns why the node that was the leader of `term` is not going to commit any more.
    fn of(step: &Step, status: &Status, leader: &NodeView, term: Term) -> Option<Self> {
        let still_leads = leader.role == StateType::Leader && leader.term == term;
        if (still_leads || !leader.up)
            && let Some(fault) = Trigger::of_fault(status, leader)
        {
            return Some(fault);
        }
        let deposes = |it: &&NodeView| {
            it.term > term && it.id != leader.id && (!still_leads || status.can_respond(it, leader))
        };
        let rivals = status.nodes.iter().filter(deposes);
        let Some(rival) = rivals.max_by_key(|it| (it.term, it.vote == it.id)) else {
            return (!still_leads).then_some(Trigger::SteppedDown);
        };
        Some(if leader.lead_transferee == rival.id {
            Trigger::Transfer(rival.id)
        } else if still_leads && !step.events.iter().any(is_change_of_role) {
            Trigger::Return(rival.id)
        } else if rival.vote == rival.id {
            Trigger::Timeout(rival.id)
        } else {
            Trigger::SteppedDown
        })
    }
}

#[derive(Clone, Default)]
pub(super) struct Outages {
    pub all: Vec<Outage>,
    /// The leader that can commit, with its term.
    leader: Option<(NodeId, Term)>,
    /// Whether the previous step was read too.
    is_following: bool,
}

impl Outages {
    pub(super) fn leader(&self) -> Option<NodeId> {
        Some(self.leader?.0)
    }

    pub(super) fn ongoing(&self) -> Option<&Outage> {
        self.all.last().filter(|it| it.end_ms.is_none())
    }

    /// Returns the number of the outage that lasts, or has only just ended.
    pub(super) fn recent(&self, now_ms: u64) -> Option<usize> {
        let is_recent = self.all.last()?.end_ms.is_none_or(|end_ms| now_ms <= end_ms + MAX_GAP_MS);
        is_recent.then(|| self.all.len() - 1)
    }

    /// Returns the number of the latest outage that has ended this node's leadership.
    pub(super) fn of_leader(&self, leader: NodeId) -> Option<usize> {
        self.all.iter().rposition(|it| it.leader == leader)
    }

    /// Call this in place of `read` while there are no steady writes.
    pub(super) fn skip(&mut self) {
        self.is_following = false;
    }

    /// Returns whether the latest outage can have changed.
    pub(super) fn read(&mut self, step: &Step, happenings: &[Happening]) -> bool {
        let is_change = |it: &Event| {
            is_change_of_role(it) || matches!(it, Event::Machine(MachineEvent::Crashed { .. }))
        };
        let has_new_members = || happenings.iter().any(|it| matches!(it, Happening::Members(_)));
        let has_changed = step.is_action || step.events.iter().any(is_change) || has_new_members();
        if self.is_following && !has_changed {
            return false;
        }
        let (status, now_ms) = (Status::of(step.lab), step.lab.now_ms());
        let can_commit = |it: &&NodeView| Trigger::of(step, &status, it, it.term).is_none();
        let leader = status::leader(&status.nodes).filter(can_commit).map(|it| (it.id, it.term));
        let before = std::mem::replace(&mut self.leader, leader);
        if !std::mem::replace(&mut self.is_following, true) {
            self.end(now_ms, None);
            if leader.is_none() {
                let stuck = status::leader(&status.nodes).map(|it| (it.id, it.term));
                self.start(step, &status, stuck);
            }
        } else if leader.is_some() {
            self.end(now_ms, leader);
        } else if before.is_some() {
            self.start(step, &status, before);
        }
        if leader.is_none() {
            self.observe(step, &status);
        }
        true
    }

    fn start(&mut self, step: &Step, status: &Status, leader: Option<(NodeId, Term)>) {
        let ((leader, term), start_ms) = (leader.unwrap_or_default(), step.lab.now_ms());
        let trigger = status.node(leader).and_then(|it| Trigger::of(step, status, it, term));
        // A leader that the next election replaces at once has not ended the outage.
        if matches!(trigger, Some(Trigger::Timeout(_)))
            && !step.is_action
            && let Some(previous) = self.recent(start_ms)
        {
            (self.all[previous].end_ms, self.all[previous].successor) = (None, None);
            return;
        }
        let trigger = trigger.unwrap_or_default();
        self.all.push(Outage { leader, term, trigger, start_ms, ..Outage::default() });
    }

    fn end(&mut self, now_ms: u64, leader: Option<(NodeId, Term)>) {
        if let Some(outage) = self.all.last_mut().filter(|it| it.end_ms.is_none()) {
            outage.end_ms = Some(now_ms);
            outage.successor = leader.filter(|(_, term)| *term > outage.term).map(|(id, _)| id);
        }
    }

    fn observe(&mut self, step: &Step, status: &Status) {
        let Some(outage) = self.all.last_mut() else { return };
        // Actions at one virtual time count as one.
        if outage.start_ms == step.lab.now_ms()
            && matches!(outage.trigger, Trigger::CutOff | Trigger::Stopped(_) | Trigger::Stall(_))
            && let Some(fault) =
                status.node(outage.leader).and_then(|it| Trigger::of_fault(status, it))
        {
            outage.trigger = fault;
        }
        outage.has_lacked_quorum |= !status.nodes.iter().any(|it| status.has_working_quorum(it));
        for event in step.events {
            if let Event::Node(NodeEvent::RoleChanged { to: StateType::Candidate, term, .. }) =
                *event
            {
                let is_late = |it: &MessageView| {
                    matches!(it.kind, MsgVote | MsgVoteResp) && it.term < term && !it.reject
                };
                outage.hasty_elections += usize::from(step.lab.messages().iter().any(is_late));
            }
        }
    }
}

fn is_change_of_role(event: &Event) -> bool {
    matches!(event, Event::Node(NodeEvent::RoleChanged { .. }))
}
