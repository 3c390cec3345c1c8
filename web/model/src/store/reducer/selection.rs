//! Handles the actions that select a node, a message or a field.

use crate::action::{LinkChoice, Panel, Select};
use crate::store::Store;
use crate::store::base::prefs::Tab;
use crate::subject::Layers;

impl Store {
    pub(super) fn reduce_selection(&mut self, select: Select) {
        match select {
            Select::Node(Some(node)) if self.study.asks_for_node() => {
                self.study.pick_node(&self.run, &mut self.view.notices, node);
            }
            Select::Node(node) => self.select_node(node),
            Select::ClickNode(node) if self.screen().edits_partition() => {
                self.selection.partition.switch_side(node);
            }
            // Without a toolbar, a click shows the node's commands and a second click hides them.
            Select::ClickNode(node) => {
                let is_open = !self.offers().actions.has_toolbar
                    && self.selection.is_user_selected
                    && self.screen().highlighted_node() == Some(node);
                let should_hide = is_open && !self.study.asks_for_node();
                self.reduce_selection(Select::Node((!should_hide).then_some(node)));
            }
            Select::OpenMenu(node, at) => {
                self.reduce_selection(Select::Node(Some(node)));
                self.selection.menu = Some(at);
            }
            Select::CloseMenu => self.selection.menu = None,
            // A digit answers the open question, if there is one. It selects a node instead in
            // presentation mode, where the clicker reveals answers, and while the source covers the
            // question.
            Select::Digit(number) => {
                let has_show_of_hands = self.offers().study.has_show_of_hands;
                let notices = &mut self.view.notices;
                let is_answer = !has_show_of_hands
                    && !self.selection.source.is_open
                    && self.study.answer_by_digit(&self.run, notices, number);
                if !is_answer {
                    self.reduce_selection(Select::Node(Some(number)));
                }
            }
            Select::Message(None) => self.selection.message = None,
            Select::Message(Some(id)) => self.inspector().open_message(id),
            Select::SentMessage { id, sent } => {
                let messages = self.lab().messages();
                if messages.iter().all(|message| message.id.0 != id) {
                    self.player().seek(sent);
                }
                self.inspector().open_message(id);
            }
            Select::NextMessage => self.inspector().select_next_message(),
            Select::Link(choice) => self.choose_link(choice),
            Select::ClickLink(a, b) => self.show_link_controls(LinkChoice::Between(a, b)),
            Select::Hover(hover) => self.selection.hovered = hover,
            Select::Expand(range) => self.selection.expanded = Some(range),
            Select::Diagram(diagram) => self.choose_diagram(diagram),
            Select::Layer(layer, is_shown) => self.diagram_choice().switch_layer(layer, is_shown),
            Select::OnlySubject => self.keep_only_subject(),
            Select::EveryLayer => self.diagram_choice().hidden = Layers::NONE,
            Select::ToggleFocus(node) => self.toggle_focus(node),
            Select::ToggleFocusOfSelected => {
                if let Some(node) = self.selection.node {
                    self.toggle_focus(node);
                }
            }
            Select::Probe(probe) => self.diagram_choice().probe = probe,
            Select::BackoffOf(follower) => self.show_backoff_of(follower),
            Select::Follower(follower) => self.selection.follower = follower,
            Select::Inspect(node) => {
                self.selection.inspect_node(&self.run, self.study.lesson.is_some(), node);
            }
            Select::Field(path) => self.selection.fields.reveal(path),
            Select::FieldRow { path, expand } => self.selection.fields.select_row(path, expand),
            Select::ToggleSide(node, side) => self.selection.partition.toggle(node, side),
            Select::OneWay(is_one_way) => self.selection.partition.is_one_way = is_one_way,
        }
    }

    pub(super) fn select_node(&mut self, node: Option<u64>) {
        let existing = node.filter(|id| self.run.node(*id).is_some());
        if existing.is_some() {
            self.view.notices.expire();
        }
        // The first click on the leader highlights it, even though the app had already
        // selected it.
        self.selection.is_user_selected = true;
        self.selection.has_acted = false;
        self.selection.node = existing;
        self.selection.keep_link_at_node(&self.run);
    }

    fn choose_link(&mut self, choice: LinkChoice) {
        (self.selection.link, self.selection.message) = (Some(choice), None);
        if self.view.prefs.tabs.chosen() == Tab::Message {
            self.view.prefs.tabs.choose(Tab::Network);
        }
    }

    /// Brings the controls of a link into view: in the Network tab if the tabs are on screen, and
    /// otherwise in a panel.
    fn show_link_controls(&mut self, choice: LinkChoice) {
        self.choose_link(choice);
        if self.view.panel.is_none() && self.screen().shows_tabs() {
            self.view.prefs.tabs.choose(Tab::Network);
        } else if self.offers().panels.offered.has(Panel::Links) {
            self.view.panel = Some(Panel::Links);
        }
    }
}
