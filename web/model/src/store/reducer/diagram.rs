//! Handles the choice of the diagram, of its focus and of its layers.

use crate::action::StartAction;
use crate::i18n::keys;
use crate::store::Store;
use crate::store::base::diagram_choice::DiagramChoice;
use crate::store::base::notice::NoticeKind;
use crate::store::base::options::DiagramOptions;
use crate::store::base::prefs::Depth;
use crate::subject::{Diagram, Layer, Layers};
use raft_core::NodeId;

impl Store {
    /// Returns the choice to change, which starts as what is on screen.
    pub(super) fn diagram_choice(&mut self) -> &mut DiagramChoice {
        let shown = self.screen().diagram();
        self.selection.diagram.insert(shown)
    }

    pub(super) fn choose_diagram(&mut self, diagram: Diagram) {
        self.diagram_choice().switch_to(diagram);
        // Storage needs the etcd view, whichever view the slide has.
        if let Some(own) = self.study.own_slide.as_mut().filter(|_| diagram == Diagram::Storage) {
            own.depth = None;
        }
    }

    /// A node that joins the focus is also selected, so that the toolbar acts on it.
    pub(super) fn toggle_focus(&mut self, node: NodeId) {
        if self.run.node(node).is_none() {
            return;
        }
        let leader = self.run.leader();
        let choice = self.diagram_choice();
        choice.toggle(node, leader);
        if choice.focus.contains(&node) && self.offers().actions.has_toolbar {
            self.select_node(Some(node));
        }
    }

    pub(super) fn keep_only_subject(&mut self) {
        let needed = self.screen().layers_of_subject().union(Layers::of([Layer::Code]));
        self.diagram_choice().hidden = Layers::SWITCHABLE.without(needed);
    }

    /// Shows the diagram that suits a demonstration. The Paper view has no Storage.
    pub(super) fn prepare_demonstration(&mut self, demonstration: StartAction) {
        self.selection.diagram = None;
        if demonstration != StartAction::Reconnect && self.screen().depth() == Depth::Etcd {
            self.choose_diagram(Diagram::Storage);
        }
    }

    /// Applies the options `diagram`, `hide` and `focus-nodes`, and warns of a node that the run
    /// lacks.
    pub(super) fn apply_diagram_options(&mut self, options: DiagramOptions) {
        if let Some(diagram) = options.diagram {
            self.choose_diagram(diagram);
        }
        if options.hidden != Layers::NONE {
            self.diagram_choice().hidden = options.hidden;
        }
        let Some(mut focus) = options.focus else { return };
        let exists = |node: &NodeId| self.run.timeline.chronicle().nodes().any(|it| it == *node);
        let missing = focus.iter().copied().find(|node| !exists(node));
        focus.retain(exists);
        self.diagram_choice().focus = focus;
        if let Some(node) = missing {
            let args = vec![("node", node.to_string())];
            self.view.notices.report(NoticeKind::InvalidOption, keys::OPTION_FOCUS_NODE, args);
        }
    }
}
