//! When a cluster has nothing to do. That is four different questions.
//!
//! | Question | Holds if | Even if |
//! |---|---|---|
//! | not busy | nothing moves right now | a timer is about to start a repair or an election |
//! | quiet | every running member has every entry | a link is cut |
//! | at rest | the cluster has done all that its faults allow | entries are missing |
//! | settled | it is quiet, and no timer is going to change that | a node is down |
//!
//! The script's condition `quiet` has its own definition, because released scripts depend on the
//! step at which it first holds.

use crate::Status;
use cluster::facts::{is_in_sync, is_level, is_member, leader, works};
use cluster::observe::queued_message_view;
use cluster::view::{MessageView, NodeView};
use raft_core::{Message, MessageType};

impl Status<'_> {
    /// Returns whether a message other than a heartbeat is in flight, or a host has work to do.
    pub fn is_busy(&self) -> bool {
        self.nodes.iter().any(|node| works(node) && node.host.stage.is_some())
            || self.lab.messages().iter().any(|it| !it.held && !it.kind.is_heartbeat())
    }

    /// Returns whether every running member is level with `leader`, and no message is going to
    /// change that.
    pub fn is_quiet(&self, leader: &NodeView) -> bool {
        self.are_running_members_level(leader) && self.next_disturbance().is_none()
    }

    pub fn are_running_members_level(&self, leader: &NodeView) -> bool {
        self.members(leader).all(|node| !node.up || is_level(node, leader))
    }

    /// Returns a queued or travelling message that will give a running node new work.
    pub fn next_disturbance(&self) -> Option<MessageView> {
        use MessageType::{
            MsgPreVote, MsgProp, MsgReadIndex, MsgTimeoutNow, MsgTransferLeader, MsgVote,
        };
        self.find_message(&|message| {
            [MsgProp, MsgReadIndex, MsgVote, MsgPreVote, MsgTimeoutNow, MsgTransferLeader]
                .contains(&message.msg_type)
                && self.node(message.to).is_some_and(|node| node.up)
        })
    }

    /// Returns the first message in flight, in an inbox or in a queue that satisfies `test`.
    pub fn find_message(&self, test: &dyn Fn(&Message) -> bool) -> Option<MessageView> {
        let cluster = self.lab.cluster()?;
        let in_flight = cluster.messages();
        let inboxes = self.nodes.iter().flat_map(|node| &node.host.inbox);
        let sent = in_flight.iter().chain(inboxes).find(|view| test(view.text.message()));
        let queued_by = |node: &NodeView| {
            let message = cluster.queued_messages(node.id).find(|message| test(message))?;
            Some(queued_message_view(node.id, message))
        };
        sent.cloned().or_else(|| self.nodes.iter().find_map(queued_by))
    }

    /// Returns whether no message, write, election or repair is in progress or about to start.
    pub fn is_at_rest(&self) -> bool {
        let Some(cluster) = self.lab.cluster() else {
            return false;
        };
        let working = self.node_ids_where(&works);
        let gives_work = |kind: MessageType, to| !kind.is_heartbeat() && working.contains(&to);
        let has_work = |node: &NodeView| {
            node.log.unstable_offset <= node.log.last
                || node.fully_applied() < node.log.committed
                || cluster.queued_messages(node.id).any(|it| gives_work(it.msg_type, it.to))
        };
        if self.nodes.iter().any(|node| works(node) && has_work(node))
            || cluster.first_message_where(|it| !it.held && gives_work(it.kind, it.to)).is_some()
        {
            return false;
        }
        let Some(leader) = self.working_leader() else {
            return !self.nodes.iter().any(|node| self.has_working_quorum(node));
        };
        let is_partner = |node: &&NodeView| works(node) && self.can_respond(node, leader);
        self.members(leader).filter(is_partner).all(|node| is_in_sync(node, leader))
    }

    /// Returns whether all is quiet, and no election timer is going to expire.
    pub fn is_settled(&self) -> bool {
        let Some(leader) = leader(&self.nodes) else {
            return false;
        };
        let mut running = self.nodes.iter().filter(|node| node.up);
        running.all(|node| node.lead == leader.id && !node.paused)
            && self.links.are_all_open()
            && self.working_voters(leader).is_quorum
            && self.is_quiet(leader)
    }

    /// Iterates over the nodes for which `leader` has a `Progress`.
    pub fn members(&self, leader: &NodeView) -> impl Iterator<Item = &NodeView> {
        self.nodes.iter().filter(|node| is_member(node.id, leader))
    }
}
