//! The partition editor, in which the user chooses two sides and the direction of the cut.
use crate::i18n::keys;
use crate::store::run::RunState;
use crate::store::run::commands::Commands;
use cluster::input::{Input, NetworkInput};
use litemap::LiteMap;

/// A side of the partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Side {
    A,
    B,
}

impl Side {
    pub(crate) fn letter(self) -> char {
        match self {
            Side::A => 'A',
            Side::B => 'B',
        }
    }
}

/// The partition that the user is composing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PartitionDraft {
    /// A node on neither side keeps its links.
    sides: LiteMap<u64, Side>,
    /// Whether only the links from side A to side B are cut.
    pub is_one_way: bool,
}

impl PartitionDraft {
    pub(crate) fn side_of(&self, node: u64) -> Option<Side> {
        self.sides.get(&node).copied()
    }

    /// Returns the nodes of `run` that are on `side`, or on neither side.
    pub(crate) fn nodes_on(&self, side: Option<Side>, run: &RunState) -> Vec<u64> {
        let nodes = run.lab().nodes();
        let ids = nodes.iter().map(|node| node.id);
        ids.filter(|id| self.side_of(*id) == side).collect()
    }

    /// Returns the directed links that the partition cuts.
    pub(crate) fn cuts(&self, run: &RunState) -> Vec<(u64, u64)> {
        let mut cuts = Vec::new();
        let side_b = self.nodes_on(Some(Side::B), run);
        for a in self.nodes_on(Some(Side::A), run) {
            for &b in &side_b {
                cuts.push((a, b));
                if !self.is_one_way {
                    cuts.push((b, a));
                }
            }
        }
        cuts
    }

    /// Moves a node to `side`, or takes it off that side if it is already there.
    pub(in crate::store) fn toggle(&mut self, node: u64, side: Side) {
        if self.sides.insert(node, side) == Some(side) {
            self.sides.remove(&node);
        }
    }

    /// Moves a node to the other side, or from neither side to side B.
    pub(in crate::store) fn switch_side(&mut self, node: u64) {
        let side = if self.side_of(node) == Some(Side::B) { Side::A } else { Side::B };
        self.sides.insert(node, side);
    }

    /// Returns the draft with which the editor opens. Side B is the largest minority around the
    /// leader, or around the last node, and its nodes are neighbours so that none has to move.
    pub(in crate::store) fn around_leader(run: &RunState) -> Self {
        let ids = Vec::from_iter(run.lab().node_summaries().iter().map(|node| node.id));
        let count = ids.len();
        let minority = (count.saturating_sub(1) / 2).max(1);
        let first = match ids.iter().position(|id| Some(*id) == run.leader()) {
            Some(leader) => leader + count - (minority - 1) / 2,
            None => count.saturating_sub(minority),
        };
        let mut draft = PartitionDraft::default();
        for (place, id) in ids.iter().cycle().skip(first).take(count).enumerate() {
            draft.sides.insert(*id, if place < minority { Side::B } else { Side::A });
        }
        draft
    }
}

impl Commands<'_> {
    /// Cuts the links between the sides as one undoable command. Shows a notice if a side is empty.
    pub(crate) fn apply_partition(&mut self) {
        let (draft, run) = (&self.selection.partition, &*self.player.run);
        let cuts = draft.cuts(run);
        if cuts.is_empty() {
            return self.decline(keys::NOTICE_ONE_SIDE, Vec::new());
        }
        let inputs = if draft.is_one_way {
            let cut = |(from, to)| NetworkInput::Cut { from, to };
            cuts.into_iter().map(cut).collect()
        } else {
            let groups = [Side::A, Side::B].map(|side| draft.nodes_on(Some(side), run));
            let groups = groups.to_vec();
            vec![NetworkInput::Partition { groups }]
        };
        self.player.try_apply_inputs(inputs.into_iter().map(Input::Network));
    }
}

#[cfg(test)]
mod tests {
    use super::Side;
    use crate::action::{Command, Panel, Run, Select, Time, View};
    use crate::store::Store;

    #[test]
    fn both_sides_need_a_node_and_a_node_on_neither_keeps_its_links() {
        let mut store = Store::fresh();
        store.reduce(Select::ToggleSide(1, Side::A));
        store.reduce(Command::Partition);
        assert!(store.lab().cuts().is_empty());
        assert_eq!(store.view.notices.list().len(), 1);
        store.repeat(2, Select::ToggleSide(2, Side::A));
        store.reduce(Select::ToggleSide(3, Side::B));
        store.reduce(Command::Partition);
        assert_eq!(store.lab().cuts(), [(1, 3), (3, 1)]);
        assert!(store.view.notices.list().is_empty());
    }

    fn editor(nodes: u64, leader: u64) -> Store {
        let mut store = Store::fresh();
        store.open_script_text(&format!("cluster nodes={nodes}\ncampaign {leader}\nrun 500ms\n"));
        store.reduce(Time::End);
        store.reduce(View::Open(Panel::Network));
        store
    }

    fn side_b(store: &Store) -> Vec<u64> {
        store.selection.partition.nodes_on(Some(Side::B), &store.run)
    }

    #[test]
    fn the_editor_opens_with_the_leader_and_its_neighbours_in_the_minority() {
        let cases: [(u64, u64, &[u64]); 6] = [
            (1, 1, &[1]),
            (2, 1, &[1]),
            (3, 2, &[2]),
            (5, 3, &[3, 4]),
            (5, 5, &[1, 5]),
            (7, 1, &[1, 2, 7]),
        ];
        for (nodes, leader, minority) in cases {
            assert_eq!(side_b(&editor(nodes, leader)), minority, "{nodes} nodes");
        }
    }

    #[test]
    fn a_click_changes_a_nodes_side_and_the_next_partition_starts_again() {
        let mut store = editor(5, 3);
        store.reduce(Select::ClickNode(4));
        store.reduce(Select::ClickNode(2));
        assert_eq!(side_b(&store), [2, 3]);
        store.reduce(Select::OneWay(true));
        store.reduce(Command::Partition);
        assert_eq!((store.view.panel, store.lab().cuts().len()), (None, 6));
        store.reduce(View::Open(Panel::Network));
        assert_eq!((side_b(&store), store.selection.partition.is_one_way), (vec![3, 4], false));
    }

    #[test]
    fn a_one_way_partition_cuts_only_the_links_from_a_to_b_and_is_undone_at_once() {
        let mut store = Store::fresh();
        for (node, side) in [(1, Side::A), (2, Side::A), (3, Side::B)] {
            store.reduce(Select::ToggleSide(node, side));
        }
        store.reduce(Select::OneWay(true));
        store.reduce(Command::Partition);
        assert_eq!(store.lab().cuts(), [(1, 3), (2, 3)]);
        store.reduce(Run::Undo);
        assert!(store.lab().cuts().is_empty());
    }
}
