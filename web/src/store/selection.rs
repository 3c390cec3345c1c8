//! What is selected, and what the pointer rests on.
use super::partition::Sides;
use super::{Store, replace};
use crate::action::{Hover, Select};
use cluster::view::NodeView;
use raft_core::StateType;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Selection {
    pub node: Option<u64>,
    /// Whether a person selected the node.
    pub by_hand: bool,
    /// It may have arrived meanwhile.
    pub message: Option<u64>,
    pub hovered: Option<Hover>,
    /// The follower whose Progress is shown in full.
    pub follower: Option<u64>,
    /// The partition that is being picked.
    pub sides: Sides,
}

impl Store {
    pub(super) fn reduce_selection(&mut self, select: Select) -> bool {
        match select {
            Select::Node(Some(node)) if self.asks_for_node() => self.answer(node.to_string()),
            Select::Node(node) => {
                let existing = node.filter(|id| self.node(*id).is_some());
                if existing.is_some() {
                    self.view.notices.go_on();
                }
                // The first press on the leader marks it, though it was selected before.
                let is_marked = replace(&mut self.selection.by_hand, true);
                replace(&mut self.selection.node, existing) || is_marked
            }
            // Where its actions lie over the logs, a second press puts them away.
            Select::Press(node) => {
                let is_open = !self.has_bar() && self.shown_selection() == Some(node);
                let puts_away = is_open && !self.asks_for_node();
                self.reduce_selection(Select::Node((!puts_away).then_some(node)))
            }
            // In front of a class a number is always a node: the remote gives the answer.
            Select::Number(number) => {
                let is_answer = !self.view.presentation.presenting;
                let answered = is_answer.then(|| self.answer_number(number)).flatten();
                answered.unwrap_or_else(|| self.reduce_selection(Select::Node(Some(number))))
            }
            Select::Message(id) => replace(&mut self.selection.message, id),
            Select::NextMessage => self.select_next_message(),
            Select::Hover(hover) => replace(&mut self.selection.hovered, hover),
            Select::Follower(follower) => replace(&mut self.selection.follower, follower),
            Select::Side(node) => self.next_side(node),
        }
    }

    /// The selected node, as the picture shows it. The leader that is selected from the beginning is marked only where its actions stand,
    /// too.
    pub fn shown_selection(&self) -> Option<u64> {
        let is_marked = self.selection.by_hand || (self.has_bar() && !self.is_first_visit());
        self.selection.node.filter(|_| is_marked)
    }

    fn asks_for_node(&self) -> bool {
        let lesson = self.study.lesson.as_ref();
        lesson.is_some_and(|lesson| lesson.asks_for_node())
    }

    pub fn node(&self, id: u64) -> Option<NodeView> {
        self.lab().nodes().into_iter().find(|node| node.id == id)
    }

    pub fn leader(&self) -> Option<u64> {
        leader_of(&self.lab().nodes()).map(|node| node.id)
    }

    pub(super) fn select_leader(&mut self) {
        self.selection.node = self.leader();
        self.selection.by_hand = false;
        self.selection.message = None;
        self.selection.hovered = None;
    }

    fn select_next_message(&mut self) -> bool {
        let messages = self.lab().messages();
        let ids = messages.iter().map(|message| message.id.0);
        let after = self.selection.message.unwrap_or(0);
        let next = ids.clone().filter(|id| *id > after).min().or(ids.min());
        if next.is_none() {
            return self.notify("notice.no_message", Vec::new());
        }
        replace(&mut self.selection.message, next)
    }
}

/// The running leader with the highest term.
pub fn leader_of(nodes: &[NodeView]) -> Option<&NodeView> {
    let leads = |node: &&NodeView| node.up && node.role == StateType::Leader;
    nodes.iter().filter(leads).max_by_key(|node| node.term)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::View;

    /// The node whose actions are shown, and whether the press is drawn.
    fn press(store: &mut Store, node: u64) -> (Option<u64>, bool) {
        let before = store.revision;
        store.reduce(Select::Press(node));
        (store.shown_selection(), store.revision != before)
    }

    #[test]
    fn the_first_press_on_the_leader_brings_up_its_actions() {
        for is_presenting in [false, true] {
            let mut store = Store::fresh();
            if is_presenting {
                store.reduce(View::Present);
            }
            let leader = store.leader().expect("the opening run has one");
            assert_eq!(store.shown_selection(), None);
            assert_eq!(press(&mut store, leader), (Some(leader), true));
            // In front of a class they lie over the logs, and a second press puts them away.
            let kept = (!is_presenting).then_some(leader);
            assert_eq!(press(&mut store, leader).0, kept);
        }
    }
}
