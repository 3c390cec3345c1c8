//! The partition editor, in which the user assigns each node to a side.
use crate::i18n::keys;
use crate::store::commands::Commands;
use crate::store::{RunState, Selection};
use cluster::input::{Input, NetworkInput};
use std::collections::BTreeMap;

/// The number of sides that a node can be assigned to.
pub(crate) const SIDES: u8 = 3;

/// The side of each node. Nodes without an entry are on side 0.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sides(BTreeMap<u64, u8>);

impl Sides {
    pub(crate) fn side_of(&self, node: u64) -> u8 {
        self.0.get(&node).copied().unwrap_or(0)
    }

    /// Groups the nodes by side, omitting empty sides.
    pub fn groups(&self, nodes: impl IntoIterator<Item = u64>) -> Vec<Vec<u64>> {
        let mut groups = vec![Vec::new(); usize::from(SIDES)];
        for node in nodes {
            groups[usize::from(self.side_of(node))].push(node);
        }
        groups.retain(|group| !group.is_empty());
        groups
    }
}

impl Selection {
    /// Moves the nodes beyond the first majority to side 1, unless sides have already been
    /// assigned.
    pub(super) fn preselect_sides(&mut self, run: &RunState) {
        let nodes = run.lab().nodes();
        let sides = &mut self.sides.0;
        if sides.is_empty() {
            let majority = nodes.len() / 2 + 1;
            sides.extend(nodes.iter().skip(majority).map(|node| (node.id, 1)));
        }
    }

    /// Moves a node to the next side, wrapping around.
    pub(super) fn cycle_side(&mut self, node: u64) {
        let side = (self.sides.side_of(node) + 1) % SIDES;
        self.sides.0.insert(node, side);
    }
}

impl Commands<'_> {
    /// Partitions the network by side. Shows a notice if all nodes are on the same side.
    pub(super) fn apply_partition(&mut self) {
        let nodes = self.player.run.lab().nodes();
        let groups = self
            .selection
            .sides
            .groups(nodes.iter().map(|node| node.id));
        if groups.len() < 2 {
            return self.decline(keys::NOTICE_ONE_SIDE, Vec::new());
        }
        self.player
            .apply_input(Input::Network(NetworkInput::Partition { groups }));
    }
}

#[cfg(test)]
mod tests {
    use crate::action::{Command, Select};
    use crate::store::Store;
    use cluster::input::{Input, NetworkInput};

    #[test]
    fn links_between_sides_are_cut() {
        let mut store = Store::fresh();
        store.reduce(Command::Partition);
        assert!(store.lab().cuts().is_empty());
        assert_eq!(store.view.notices.list().len(), 1);
        store.reduce(Select::CycleSide(3));
        store.reduce(Command::Partition);
        assert_eq!(store.lab().cuts(), [(1, 3), (2, 3), (3, 1), (3, 2)]);
        assert!(store.view.notices.list().is_empty());
        store.repeat(2, Select::CycleSide(3));
        assert_eq!(
            store.selection.sides.side_of(3),
            0,
            "the side wraps around after three clicks"
        );
        store.reduce(Input::Network(NetworkInput::Heal));
        assert!(store.lab().cuts().is_empty());
    }
}
