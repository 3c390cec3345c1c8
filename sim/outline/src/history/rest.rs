//! Tells from a cluster's state whether it has done all that its faults allow.

use cluster::view::{LinkView, NodeView};
use raft_core::{MessageType, NodeId, StateType};
use timeline::lab::Lab;

/// The loss rate of a link that loses every message, per thousand.
const TOTAL_LOSS: u16 = 1_000;

/// The nodes of a cluster, and which of them can work together.
pub(super) struct Standing {
    pub nodes: Vec<NodeView>,
    pub links: Vec<LinkView>,
}

impl Standing {
    pub(super) fn of(lab: &Lab) -> Self {
        Standing { nodes: lab.node_summaries(), links: lab.links() }
    }

    pub(super) fn ids_where(&self, test: &dyn Fn(&NodeView) -> bool) -> Vec<NodeId> {
        self.nodes.iter().filter(|it| test(it)).map(|it| it.id).collect()
    }

    pub(super) fn are_connected(&self, a: NodeId, b: NodeId) -> bool {
        let mut between =
            self.links.iter().filter(|it| [(a, b), (b, a)].contains(&(it.from, it.to)));
        between.all(|link| !link.cut && !link.held && link.loss < TOTAL_LOSS)
    }

    /// Returns the leader that works together with a quorum, if there is one.
    pub(super) fn leader(&self) -> Option<&NodeView> {
        let leaders = self.nodes.iter().filter(|it| it.role == StateType::Leader);
        leaders.max_by_key(|it| it.term).filter(|it| self.has_quorum(it))
    }

    fn partners(&self, node: &NodeView) -> impl Iterator<Item = &NodeView> {
        self.nodes.iter().filter(|other| works(other) && self.are_connected(node.id, other.id))
    }

    fn has_quorum(&self, node: &NodeView) -> bool {
        let has_majority = |voters: &[NodeId]| {
            2 * self.partners(node).filter(|it| voters.contains(&it.id)).count() > voters.len()
        };
        let (voters, outgoing) = (&node.config.voters, &node.config.voters_outgoing);
        works(node) && has_majority(voters) && (outgoing.is_empty() || has_majority(outgoing))
    }
}

fn works(node: &NodeView) -> bool {
    node.up && !node.paused && !node.host.disk_stalled
}

/// Returns whether no message, write, election or repair is under way or about to start.
pub fn is_at_rest(lab: &Lab) -> bool {
    let Some(cluster) = lab.cluster() else {
        return false;
    };
    let standing = Standing::of(lab);
    let working = standing.ids_where(&works);
    let gives_work = |kind: MessageType, to| !kind.is_heartbeat() && working.contains(&to);
    let has_work = |node: &NodeView| {
        node.log.unstable_offset <= node.log.last
            || node.log.applied < node.log.committed
            || cluster.queued_messages(node.id).any(|it| gives_work(it.msg_type, it.to))
    };
    if cluster.first_message_where(|it| !it.held && gives_work(it.kind, it.to)).is_some()
        || standing.nodes.iter().any(|node| works(node) && has_work(node))
    {
        return false;
    }
    let Some(leader) = standing.leader() else {
        return !standing.nodes.iter().any(|node| standing.has_quorum(node));
    };
    let is_member = |node: &&NodeView| leader.progress.iter().any(|row| row.follower == node.id);
    let mut members = standing.partners(leader).filter(is_member);
    members.all(|node| (node.term, node.log.applied) == (leader.term, leader.log.last))
}
