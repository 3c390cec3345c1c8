//! The selected node, message and follower, and the thing under the pointer.
pub mod calls;
pub mod event_filter;
pub mod fields;
pub(super) mod route;
mod stored;

use super::RunState;
use crate::action::{Hover, LinkChoice};
use crate::store::base::diagram_choice::DiagramChoice;
use crate::store::run::faults::partition::PartitionDraft;
use cluster::view::NodeView;
use diagram::Point;
use fields::FieldSelection;
use raft_core::StateType;
use std::ops::RangeInclusive;

/// What the user has selected or is pointing at.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Selection {
    pub node: Option<u64>,
    /// Whether the user selected the node, as opposed to the app selecting the leader.
    pub is_user_selected: bool,
    /// Whether the user has acted on a node or its links since the selection was made.
    pub has_acted: bool,
    /// The ID of the selected message, which may no longer be in flight.
    pub message: Option<u64>,
    /// The link whose controls the user has asked for.
    pub link: Option<LinkChoice>,
    pub hovered: Option<Hover>,
    /// Where the context menu of the selected node is open.
    pub menu: Option<Point>,
    /// The collapsed range of entries that the user has expanded.
    pub expanded: Option<RangeInclusive<u64>>,
    /// The diagram that the user, a link or a slide has chosen. Without a choice, a card has its
    /// own diagram, and any other run has Logs.
    pub diagram: Option<DiagramChoice>,
    /// The follower whose Progress is shown in detail.
    pub follower: Option<u64>,
    /// The selected field and the expanded fields of the Node tab.
    pub fields: FieldSelection,
    pub source: SourceView,
    /// The sides assigned in the partition editor.
    pub partition: PartitionDraft,
}

/// The picture beside the source.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SourcePicture {
    Logs,
    Inside,
}

/// The state of the source view that carries over to other steps.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SourceView {
    pub is_open: bool,
    pub shows_folds: bool,
    /// The picture that the user has chosen. Without a choice, it suits the call.
    pub picture: Option<SourcePicture>,
    /// The text of the search field.
    pub query: String,
}

impl RunState {
    /// Returns the state of the node with this ID at the current position.
    pub fn node(&self, id: u64) -> Option<NodeView> {
        self.lab().nodes().into_iter().find(|node| node.id == id)
    }

    /// Returns the ID of the running leader with the highest term.
    pub fn leader(&self) -> Option<u64> {
        status::leader(&self.lab().nodes()).map(|node| node.id)
    }

    /// Returns whether a link loses every message, so that the app offers to heal the network.
    pub fn has_cut_link(&self) -> bool {
        status::has_cut_to_heal(self.lab())
    }
}

impl Selection {
    pub(in crate::store) fn of_leader(run: &RunState) -> Self {
        Selection { node: run.leader(), ..Selection::default() }
    }

    /// Returns whether the user chose the selected node, or has acted on a node or link since it
    /// was selected. The app then keeps the selection, because the same button would otherwise act
    /// on another node.
    pub(in crate::store) fn is_users_own(&self) -> bool {
        self.is_user_selected || self.has_acted
    }

    /// Returns the link whose controls are shown: the chosen one while both of its nodes exist.
    pub(crate) fn shown_link(&self, run: &RunState) -> LinkChoice {
        let exists = |choice: &LinkChoice| match *choice {
            LinkChoice::Between(a, b) => run.node(a).is_some() && run.node(b).is_some(),
            LinkChoice::All => true,
        };
        self.link.filter(exists).unwrap_or_else(|| self.first_link(run))
    }

    /// Returns the first link of the selected node, or else of the cluster.
    fn first_link(&self, run: &RunState) -> LinkChoice {
        let links = run.lab().links();
        let link = links.iter().find(|it| Some(it.from) == self.node).or(links.first());
        link.map_or(LinkChoice::All, |it| LinkChoice::Between(it.from, it.to))
    }

    /// Moves from a chosen link to one of the selected node, whose links are listed.
    pub(in crate::store) fn keep_link_at_node(&mut self, run: &RunState) {
        if let (Some(LinkChoice::Between(a, b)), Some(node)) = (self.link, self.node)
            && ![a, b].contains(&node)
        {
            self.link = Some(self.first_link(run));
        }
    }

    /// Moves the selection from a stale leader to the newest leader, unless `is_users_own` is true.
    pub(in crate::store) fn follow_newer_leader(&mut self, run: &RunState) {
        if self.is_users_own() {
            return;
        }
        let nodes = run.lab().node_summaries();
        let is_selected = |node: &NodeView| Some(node.id) == self.node;
        if nodes.iter().any(|node| is_selected(node) && node.role == StateType::Leader) {
            self.node = status::leader(&nodes).map(|leader| leader.id);
        }
    }

    /// Selects the leader, or no node if there is none, and marks the selection as not made by the
    /// user. Clears the selected message, the hover and the expanded range.
    pub(in crate::store) fn select_leader(&mut self, run: &RunState) {
        self.node = run.leader();
        (self.is_user_selected, self.has_acted) = (false, false);
        self.message = None;
        self.hovered = None;
        self.expanded = None;
    }
}

#[cfg(test)]
mod tests {
    use crate::action::{Select, Time};
    use crate::store::Store;

    /// Clicks a node. Returns the highlighted node and whether the click caused a redraw.
    fn click(store: &mut Store, node: u64) -> (Option<u64>, bool) {
        let before = store.revision;
        store.reduce(Select::ClickNode(node));
        (store.screen().highlighted_node(), store.revision != before)
    }

    #[test]
    fn the_selection_leaves_a_stale_leader_unless_the_user_chose_it() {
        for (is_chosen, expected) in [(false, 2), (true, 1)] {
            let mut store = Store::fresh();
            store.open_script_text(
                "cluster nodes=3 clock=off\ncampaign 1\nstabilize\nmark opening\nisolate 1\ncampaign 2\nstabilize\n",
            );
            store.reduce(Time::Seek(store.run.timeline.named("opening").expect("it is marked")));
            (store.selection.node, store.selection.is_user_selected) = (Some(1), is_chosen);
            store.reduce(Time::End);
            assert_eq!(store.selection.node, Some(expected));
        }
    }

    #[test]
    fn a_click_highlights_the_leader_and_a_second_clears_it_only_without_a_toolbar() {
        for has_toolbar in [true, false] {
            let mut store = Store::fresh();
            store.view.embed.is_embedded = true;
            store.view.embed.readonly = !has_toolbar;
            let leader = store.run.leader().expect("the default scenario has a leader");
            let kept = has_toolbar.then_some(leader);
            assert_eq!(store.screen().highlighted_node(), kept);
            assert_eq!(click(&mut store, leader), (Some(leader), true));
            assert_eq!(click(&mut store, leader).0, kept);
        }
    }
}
