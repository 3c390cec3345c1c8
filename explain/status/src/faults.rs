//! The faults that keep a node from taking part at all, and which of them a cause has to name.

use cluster::view::NodeView;
use raft_core::{NodeId, StateType};
use status::Status;

/// The sender and the receiver.
pub(crate) type Link = (NodeId, NodeId);

/// More links than this are one partition, or are only counted.
pub(super) const MAX_NAMED_LINKS: usize = 4;

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Fault {
    /// One link, or all those of a partition.
    Blocked(Vec<Link>),
    Stalled(NodeId),
    Paused(NodeId),
    Isolated(NodeId),
    Down(NodeId),
}

impl Fault {
    /// Lists the faults of a cluster, the mildest first.
    pub(super) fn all(status: &Status) -> Vec<Fault> {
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
    pub(super) fn silences(&self, node: NodeId, leader: NodeId) -> bool {
        match *self {
            Fault::Stalled(id) | Fault::Paused(id) | Fault::Down(id) => id == node,
            Fault::Isolated(id) => node != leader && (id == node || id == leader),
            Fault::Blocked(ref links) => {
                links.contains(&(node, leader)) || links.contains(&(leader, node))
            }
        }
    }
}

/// Returns whether `node` could commit as the leader, if there were only these `faults`.
pub(super) fn has_quorum(status: &Status, node: &NodeView, faults: &[Fault]) -> bool {
    // With an append thread, the followers can commit without the leader's disk.
    let spares_disk = node.role == StateType::Leader && node.host.is_async();
    let stops = |it: &Fault| {
        it.silences(node.id, node.id) && !(spares_disk && *it == Fault::Stalled(node.id))
    };
    let mut helpers = Vec::from_iter(status::voters(node));
    helpers.retain(|id| !faults.iter().any(|it| it.silences(*id, node.id)));
    !faults.iter().any(stops) && status.count_voters(node, &helpers).is_quorum
}

/// Returns those of `faults` that do some harm, so that none of them can be left out. Returns
/// `None` if even all of them do no harm.
pub(super) fn fewest(faults: &[Fault], harms: &dyn Fn(&[Fault]) -> bool) -> Option<Vec<Fault>> {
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
