//! Remembers which nodes were isolated, because the last restored link does not show that.
use raft_core::NodeId;
use std::collections::BTreeSet;

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Isolations {
    /// The nodes that have been isolated, and are not connected again yet.
    open: BTreeSet<NodeId>,
    /// The nodes that the latest change of the links has connected again.
    pub(crate) ended: Vec<NodeId>,
}

impl Isolations {
    /// Follows a change after which these nodes are `isolated` and these links are cut. A node is
    /// connected again once it is cut off only from isolated nodes.
    pub(crate) fn follow(&mut self, isolated: &[NodeId], cuts: &[(NodeId, NodeId)]) {
        let is_connected = |node: &NodeId| {
            let mut own = cuts.iter().filter(|(from, to)| from == node || to == node);
            !isolated.contains(node)
                && own.all(|(from, to)| isolated.contains(from) || isolated.contains(to))
        };
        self.ended = self.open.extract_if(.., is_connected).collect();
        self.open.extend(isolated);
    }
}
