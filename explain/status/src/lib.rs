//! The one definition of each basic fact about a cluster: which node works, who can reach whom, who
//! has a quorum, who has caught up, what a node waits for, what blocks or slows a write, why a
//! proposal is dropped, when the cluster is at rest, and which case a backoff is. Those that need
//! only nodes, links and events come from `cluster::facts`.
//!
//! Oracles must not use it.
#![allow(missing_docs, reason = "a name that explains itself needs no comment")]
#![forbid(unsafe_code)]

mod backoff;
mod catching_up;
mod drops;
mod election;
pub mod exchange;
pub mod faults;
mod quorum;
mod rest;
pub mod slowness;
pub mod wait;

pub use backoff::BackoffCase;
pub use cluster::facts::*;
pub use drops::DropCause;
pub use election::{SplitVote, awaits_own_vote};
pub use quorum::{Half, VoterCount, majority, quorum_size, voters};

use cluster::Cluster;
use cluster::event::Violation;
use cluster::view::{NodeView, RequestView};
use raft_core::{NodeId, Term};
use timeline::lab::Lab;

/// The nodes and links of a cluster at one step.
pub struct Status<'a> {
    pub lab: &'a Lab,
    pub nodes: Vec<NodeView>,
    pub links: Links,
}

impl<'a> Status<'a> {
    /// Leaves out the nodes' inboxes and outboxes, which can be long.
    pub fn of(lab: &'a Lab) -> Self {
        Status { lab, nodes: lab.node_summaries(), links: Links::of(&lab.links()) }
    }

    /// Includes the nodes' inboxes and outboxes.
    pub fn with_messages(lab: &'a Lab) -> Self {
        let nodes = match lab.cluster() {
            Some(cluster) => cluster.node_summaries_with_messages(),
            None => lab.node_summaries(),
        };
        Status { lab, nodes, links: Links::of(&lab.links()) }
    }

    pub fn node(&self, id: NodeId) -> Option<&NodeView> {
        self.nodes.iter().find(|node| node.id == id)
    }

    pub fn node_ids_where(&self, test: &dyn Fn(&NodeView) -> bool) -> Vec<NodeId> {
        let nodes = self.nodes.iter().filter(|node| test(node));
        nodes.map(|node| node.id).collect()
    }

    /// Returns the running leader with the highest term, unless a later term has had a leader. That
    /// one can have crashed, and its entries still count.
    pub fn latest_leader(&self) -> Option<&NodeView> {
        leader(&self.nodes).filter(|leader| !self.has_had_leader_after(leader.term))
    }

    /// Returns whether a term after `term` has had a leader. Only a simulated cluster knows that.
    pub fn has_had_leader_after(&self, term: Term) -> bool {
        let highest_term = self.nodes.iter().map(|node| node.term).max().unwrap_or(0);
        self.lab.cluster().is_some_and(|cluster| {
            (term + 1..=highest_term).any(|it| cluster.checker().ledger().leader_of(it).is_some())
        })
    }
}

/// Returns whether a link loses every message, and healing the network would change that. It does
/// not change the loss rate with which the cluster has started.
pub fn has_cut_to_heal(lab: &Lab) -> bool {
    !lab.network_faults().is_empty() && !Links::of(&lab.links()).cuts.is_empty()
}

/// Returns whether Raft's guarantees hold: no rule was ever disabled, no disk was lost, and no
/// invariant was violated.
pub fn guarantees_hold(lab: &Lab) -> bool {
    let was_modified = lab.cluster().is_some_and(Cluster::was_modified);
    !was_modified && lab.nodes_without_disk().is_empty() && lab.violations().is_empty()
}

/// Returns the nodes whose fsyncs can take longer than the cluster's usual ones.
pub fn slow_disks(lab: &Lab) -> Vec<NodeId> {
    let Some(cluster) = lab.cluster() else {
        return Vec::new();
    };
    let (_, usual_ms) = cluster.config().fsync_ms;
    let fsyncs = (1..).map_while(|id| Some((id, cluster.fsync_ms(id)?)));
    fsyncs.filter(|(_, (_, longest_ms))| *longest_ms > usual_ms).map(|(id, _)| id).collect()
}

/// Returns whether a client is sending steady writes.
pub fn has_load(lab: &Lab) -> bool {
    lab.cluster().is_some_and(|it| it.load().is_some())
}

/// Returns whether a violation of linearizability names a request.
pub fn is_named_by_violation(violations: &[Violation], request: &RequestView) -> bool {
    let prefix = format!("request {} (", request.id.0);
    violations.iter().any(|violation| violation.evidence.starts_with(&prefix))
}
