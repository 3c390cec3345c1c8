//! Who has a quorum, under the rules that are enabled.

use crate::Status;
use cluster::facts::{is_responsive, leader, works};
use cluster::rule::Rule;
use cluster::view::NodeView;
use raft_core::NodeId;
use std::collections::BTreeSet;

/// The number of voters in some set of nodes, compared with the quorum.
#[derive(Clone)]
pub struct VoterCount {
    /// The number of voters in the set.
    pub have: usize,
    /// The number of all voters. In a joint configuration, this counts both halves.
    pub all: usize,
    /// The quorum size of the incoming voters.
    pub needed: usize,
    /// The quorum size of the outgoing voters, in a joint configuration.
    pub needed_outgoing: Option<usize>,
    /// Whether the set is a quorum. In a joint configuration, it must be one in both halves.
    pub is_quorum: bool,
    /// The incoming and the outgoing half, in a joint configuration.
    pub halves: Option<[Half; 2]>,
}

/// One half of a joint configuration.
#[derive(Clone)]
pub struct Half {
    pub voters: Vec<NodeId>,
    /// The number of these voters in the counted set.
    pub have: usize,
    pub is_quorum: bool,
}

/// Returns the size of the smallest majority of this many voters.
pub fn majority(voters: usize) -> usize {
    voters / 2 + 1
}

/// Returns the voters in a node's configuration, including the outgoing voters of a joint one.
pub fn voters(node: &NodeView) -> BTreeSet<NodeId> {
    let config = &node.config;
    config.voters.iter().chain(&config.voters_outgoing).copied().collect()
}

/// Returns how many of `voters` form a quorum under some `rules`.
pub fn quorum_size(rules: cluster::rule::Rules, voters: &[NodeId]) -> usize {
    if rules.holds(Rule::Raft(raft_core::Rule::QuorumSize)) {
        majority(voters.len())
    } else {
        (voters.len() / 2).max(1)
    }
}

impl Status<'_> {
    pub fn is_rule_enabled(&self, rule: raft_core::Rule) -> bool {
        self.lab.rules().holds(Rule::Raft(rule))
    }

    /// Returns how many of `voters` form a quorum under the enabled rules.
    pub fn quorum_size(&self, voters: &[NodeId]) -> usize {
        quorum_size(self.lab.rules(), voters)
    }

    /// Counts the voters among `nodes`, according to the configuration of `observer`.
    pub fn count_voters(&self, observer: &NodeView, nodes: &[NodeId]) -> VoterCount {
        let have = |voters: &[NodeId]| voters.iter().filter(|id| nodes.contains(id)).count();
        let has_quorum = |voters: &[NodeId]| have(voters) >= self.quorum_size(voters);
        let half = |voters: &[NodeId]| Half {
            voters: voters.to_vec(),
            have: have(voters),
            is_quorum: has_quorum(voters),
        };
        let (all, new, old) =
            (voters(observer), &observer.config.voters, &observer.config.voters_outgoing);
        let is_joint = !old.is_empty() && self.is_rule_enabled(raft_core::Rule::JointQuorum);
        VoterCount {
            have: nodes.iter().filter(|id| all.contains(id)).count(),
            all: all.len(),
            needed: self.quorum_size(new),
            needed_outgoing: is_joint.then(|| self.quorum_size(old)),
            is_quorum: has_quorum(new) && (!is_joint || has_quorum(old)),
            halves: is_joint.then(|| [half(new), half(old)]),
        }
    }

    /// Returns whether `to` is running, and messages from `from` arrive there.
    pub fn can_receive(&self, to: &NodeView, from: NodeId) -> bool {
        to.up && self.links.reaches(from, to.id)
    }

    /// Returns whether `other` could respond to `node`.
    pub fn can_respond(&self, other: &NodeView, node: &NodeView) -> bool {
        self.links.can_respond(other, node)
    }

    /// Counts the voters that could respond to `node`, including the node itself.
    pub fn reachable_voters(&self, node: &NodeView) -> VoterCount {
        self.count_voters(node, &self.node_ids_where(&|other| self.can_respond(other, node)))
    }

    /// Counts the voters that could also persist what `node` sends them.
    pub fn working_voters(&self, node: &NodeView) -> VoterCount {
        let can_acknowledge = |other: &NodeView| works(other) && self.can_respond(other, node);
        self.count_voters(node, &self.node_ids_where(&can_acknowledge))
    }

    /// Returns whether a quorum receives the messages of `node`, whether or not it can respond.
    pub fn is_heard_by_quorum(&self, node: &NodeView) -> bool {
        let hears = |other: &NodeView| is_responsive(other) && self.can_receive(other, node.id);
        self.count_voters(node, &self.node_ids_where(&hears)).is_quorum
    }

    /// Returns whether `node` works together with a quorum, so that it could commit as the leader.
    pub fn has_working_quorum(&self, node: &NodeView) -> bool {
        works(node) && self.working_voters(node).is_quorum
    }

    /// Returns the running leader with the highest term, if it works together with a quorum.
    pub fn working_leader(&self) -> Option<&NodeView> {
        leader(&self.nodes).filter(|it| self.has_working_quorum(it))
    }
}
