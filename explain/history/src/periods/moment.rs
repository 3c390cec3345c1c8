//! Finds the condition that holds up a steady write at one moment.

use super::{Cause, Obstacle, Trouble};
use crate::operation::Loss;
use crate::replay::Step;
use cluster::input::RequestId;
use cluster::view::NodeView;
use litemap::LiteMap;
use raft_core::{EntryId, NONE, NodeId, StateType};
use status::faults::Link;
use status::slowness::{SLOW_MS, SlownessFinder};
use status::wait::{Awaited, Wait};
use status::{DropCause, Status, is_member, is_responsive};
use timeline::journal::{Fact, Note, Topic};

/// A steady write that has no response yet.
#[derive(Clone, Copy)]
pub(super) struct Attempt {
    pub request: RequestId,
    /// The client's node.
    pub node: NodeId,
    pub sent_ms: u64,
    pub entry: Option<EntryId>,
}

/// The cluster at one moment.
pub(super) struct Moment<'a> {
    step: &'a Step<'a>,
    pub status: &'a Status<'a>,
    outage: Option<&'a Cause>,
    /// There is none during an outage.
    pub slowness: Option<SlownessFinder<'a>>,
}

impl<'a> Moment<'a> {
    /// `losses` has the time at which each link has last lost a message.
    pub(super) fn new(
        step: &'a Step<'a>,
        status: &'a Status<'a>,
        outage: Option<&'a Cause>,
        losses: &'a LiteMap<Link, u64>,
    ) -> Self {
        let slowness = if outage.is_none() { SlownessFinder::new(status, losses) } else { None };
        Moment { step, status, outage, slowness }
    }

    /// Returns `None` if nothing unusual holds up the write.
    pub(super) fn cause_of(&self, write: Attempt) -> Option<Cause> {
        let (slowness, client) = match self.route(write) {
            Ok(route) => route,
            Err(cause) => return cause,
        };
        let leader = slowness.leader;
        let index = match write.entry {
            Some(entry) if !self.has_entry(leader, entry) => return None,
            Some(entry) => Some(entry.index),
            None if leader.lead_transferee != NONE => {
                return Some(Cause::Transfer(leader.lead_transferee));
            }
            None => None,
        };
        // A younger write is on time, whatever its messages do.
        let is_late = self.status.lab.now_ms() >= write.sent_ms + SLOW_MS / 2;
        let wait = is_late.then(|| match index {
            None => {
                let (awaited, missing) = (Awaited::Proposal(write.request), vec![client.id]);
                Wait { node: leader.id, term: leader.term, awaited, missing }
            }
            Some(index) if index > leader.log.committed => {
                self.status.wait_to_commit(leader, index)
            }
            Some(index) => self.status.wait_to_learn(client, leader, index),
        });
        slowness.of_write(Some(client), wait.as_ref(), write.sent_ms).map(Cause::Slow)
    }

    /// Returns what keeps a write from a leader that can commit.
    pub(super) fn blockage_of(&self, write: Attempt) -> Option<Cause> {
        self.route(write).err()?
    }

    /// Returns why a write fails. It has no `loss` if only its client's node has crashed.
    pub(super) fn doom_of(&self, write: Attempt, loss: Option<Loss>) -> Option<Cause> {
        let (slowness, client) = match self.route(write) {
            Ok(route) => route,
            Err(cause) => return cause,
        };
        match loss? {
            Loss::Dropped(_, Some(DropCause::Transfer(target))) => Some(Cause::Transfer(target)),
            Loss::Dropped(_, Some(DropCause::NotForwarding)) => {
                Some(Cause::Client(client.id, Trouble::NotForwarding))
            }
            Loss::Dropped(_, Some(DropCause::Quota)) => {
                let leader = slowness.leader;
                let wait = self.status.wait_to_commit(leader, leader.log.committed + 1);
                slowness.of_write(None, Some(&wait), write.sent_ms).map(Cause::Slow)
            }
            Loss::ForwardingLost { .. } => {
                slowness.of_lost_proposal(client, write.sent_ms).map(Cause::Slow)
            }
            _ => None,
        }
    }

    /// Returns the client's node if it works with a leader that can commit, or else what keeps a
    /// write from such a leader.
    fn route(&self, write: Attempt) -> Result<(&SlownessFinder<'a>, &NodeView), Option<Cause>> {
        let (Some(slowness), Some(client)) = (&self.slowness, self.status.node(write.node)) else {
            return Err(self.outage.cloned());
        };
        let leader = slowness.leader;
        // A node can apply its removal before a leader whose disk is slow.
        let has_left = client.log.applied > leader.log.applied
            && !status::voters(client).contains(&client.id)
            && !client.config.learners.contains(&client.id);
        let trouble = if has_left || !is_member(client.id, leader) {
            Trouble::Removed
        } else if !is_responsive(client) {
            if client.up { Trouble::Paused } else { Trouble::Down }
        } else if !self.status.links.are_connected(client.id, leader.id) {
            Trouble::CutOff
        } else if client.role == StateType::Leader && client.id != leader.id {
            Trouble::StaleLeader
        } else if client.lead != leader.id {
            Trouble::Leaderless
        } else {
            return Ok((slowness, client));
        };
        let cause = Cause::Client(client.id, trouble);
        let obstacle = cause.is_passing().then(|| self.obstacle(slowness, client)).flatten();
        Err(Some(obstacle.map_or(cause, |it| Cause::Uninformed(client.id, trouble, it))))
    }

    /// Returns `None` if the node will soon hear from the leader, as after a restart.
    fn obstacle(&self, slowness: &SlownessFinder, node: &NodeView) -> Option<Obstacle> {
        let led_term = slowness.leader.term;
        if node.term <= led_term {
            let parts = slowness.of_news(node);
            return (!parts.is_empty()).then_some(Obstacle::Slow(parts));
        }
        let first_campaign = |candidate: NodeId| {
            let term = |note: &Note| match note.fact {
                Fact::Campaigned { term, is_pre_vote: false, .. } => Some((note.position, term)),
                _ => None,
            };
            let notes = self.step.journal.until(Topic::Election(candidate), self.step.position);
            let later = notes.filter_map(term).take_while(|(_, term)| *term > led_term);
            later.last().map(|(position, _)| (position, candidate))
        };
        let nodes = self.status.node_ids_where(&|_| true);
        let (position, candidate) = nodes.into_iter().filter_map(first_campaign).min()?;
        Some(Obstacle::Campaign { candidate, position })
    }

    fn has_entry(&self, node: &NodeView, entry: EntryId) -> bool {
        let own = self.status.lab.cluster().and_then(|it| it.entry(node.id, entry.index));
        own.map_or(entry.index < node.log.first, |it| it.term == entry.term)
    }
}
