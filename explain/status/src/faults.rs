//! The faults that keep a node from taking part at all, and those that keep every write from being
//! committed.

use crate::{Status, is_member, voters};
use cluster::view::NodeView;
use raft_core::{NodeId, StateType};

/// The sender and the receiver.
pub type Link = (NodeId, NodeId);

/// More links than this are one partition, or are only counted.
pub const MAX_NAMED_LINKS: usize = 4;

#[derive(Clone, Debug, PartialEq)]
pub enum Fault {
    /// One link, or all those of a partition.
    Blocked(Vec<Link>),
    Stalled(NodeId),
    Paused(NodeId),
    Isolated(NodeId),
    Down(NodeId),
}

/// What keeps every write from being committed, for as long as it lasts.
#[derive(Clone, Debug, PartialEq)]
pub enum Blockage {
    /// This leader is no longer a member.
    Removed(NodeId),
    /// This leader cannot commit, but another node could.
    Leader(NodeId, Vec<Fault>),
    NoQuorum(Vec<Fault>),
}

impl Blockage {
    /// Finds the blockage with the fewest of the `present` faults, leaving out the first ones
    /// first. The faults that are `named` already stay in it for as long as they are enough.
    pub fn of(status: &Status, present: &[Fault], named: &[Fault]) -> Option<Self> {
        let leader = status.latest_leader();
        if let Some(leader) = leader.filter(|it| !is_member(it.id, it)) {
            return Some(Self::Removed(leader.id));
        }
        let to_blame = |harms: &dyn Fn(&[Fault]) -> bool| {
            let are_present = named.iter().all(|it| present.contains(it));
            are_present.then(|| fewest(named, harms)).flatten().or_else(|| fewest(present, harms))
        };
        let informed = status.nodes.iter().max_by_key(|it| it.log.applied)?;
        // A node that lacks applied entries can have an outdated configuration.
        let could_lead = |node: &NodeView, faults: &[Fault]| {
            if node.log.last < informed.log.applied {
                voters(informed).contains(&node.id) && has_quorum(status, node, informed, faults)
            } else {
                (node.role == StateType::Leader || voters(node).contains(&node.id))
                    && has_quorum(status, node, node, faults)
            }
        };
        let blocks_all = |faults: &[Fault]| !status.nodes.iter().any(|it| could_lead(it, faults));
        if let Some(faults) = to_blame(&blocks_all).filter(|it| !it.is_empty()) {
            return Some(Self::NoQuorum(faults));
        }
        let leader = leader?;
        Some(Self::Leader(
            leader.id,
            to_blame(&|faults| !has_quorum(status, leader, leader, faults))?,
        ))
    }

    pub fn faults(&self) -> &[Fault] {
        match self {
            Self::Removed(_) => &[],
            Self::Leader(_, faults) | Self::NoQuorum(faults) => faults,
        }
    }
}

impl Fault {
    /// Lists the faults of a cluster, the mildest first.
    pub fn all(status: &Status) -> Vec<Fault> {
        let links = &status.links;
        let isolated = status.node_ids_where(&|node| {
            let is_linked =
                |it: &NodeView| links.reaches(node.id, it.id) || links.reaches(it.id, node.id);
            status.nodes.len() > 1
                && !status.nodes.iter().any(|it| it.id != node.id && is_linked(it))
        });
        let others = status.node_ids_where(&|it| !isolated.contains(&it.id));
        let mut blocked = Vec::new();
        for &from in &others {
            blocked.extend(
                others.iter().filter(|to| !links.reaches(from, **to)).map(|to| (from, *to)),
            );
        }
        let size = if blocked.len() > MAX_NAMED_LINKS { blocked.len() } else { 1 };
        let mut faults = Vec::from_iter(blocked.chunks(size).map(|it| Fault::Blocked(it.to_vec())));
        let mut add = |fault: fn(NodeId) -> Fault, ids: Vec<NodeId>| {
            faults.extend(ids.into_iter().map(fault));
        };
        add(Fault::Stalled, status.node_ids_where(&|it| it.host.disk_stalled));
        add(Fault::Paused, status.node_ids_where(&|it| it.paused));
        add(Fault::Isolated, isolated);
        // A membership change can add a voter that has never been started.
        let is_down = |id: &NodeId| status.node(*id).is_none_or(|it| !it.up);
        add(Fault::Down, (1..=cluster::MAX_NODES as NodeId).filter(is_down).collect());
        faults
    }

    /// Returns whether it keeps `node` from acknowledging anything to `leader`.
    pub(crate) fn silences(&self, node: NodeId, leader: NodeId) -> bool {
        match *self {
            Fault::Stalled(id) | Fault::Paused(id) | Fault::Down(id) => id == node,
            Fault::Isolated(id) => node != leader && (id == node || id == leader),
            Fault::Blocked(ref links) => {
                links.contains(&(node, leader)) || links.contains(&(leader, node))
            }
        }
    }
}

/// Returns whether `node` could commit as the leader, if there were only these `faults`. The
/// voters are those in the configuration of `observer`.
fn has_quorum(status: &Status, node: &NodeView, observer: &NodeView, faults: &[Fault]) -> bool {
    // With an append thread, the followers can commit without the leader's disk.
    let spares_disk = node.role == StateType::Leader && node.host.is_async();
    let stops = |it: &Fault| {
        it.silences(node.id, node.id) && !(spares_disk && *it == Fault::Stalled(node.id))
    };
    let mut helpers = Vec::from_iter(voters(observer));
    helpers.retain(|id| !faults.iter().any(|it| it.silences(*id, node.id)));
    !faults.iter().any(stops) && status.count_voters(observer, &helpers).is_quorum
}

/// Returns those of `faults` that do some harm, so that none of them can be left out. Returns
/// `None` if even all of them do no harm.
fn fewest(faults: &[Fault], harms: &dyn Fn(&[Fault]) -> bool) -> Option<Vec<Fault>> {
    let mut needed = harms(faults).then(|| faults.to_vec())?;
    for fault in faults {
        let mut others = needed.clone();
        others.retain(|it| it != fault);
        if harms(&others) {
            needed = others;
        }
    }
    Some(needed)
}
