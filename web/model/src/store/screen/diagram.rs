//! The diagram that the main pane shows.

use super::Screen;
use crate::store::base::diagram_choice::DiagramChoice;
use crate::store::base::prefs::Depth;
use crate::subject::Diagram;
use diagram::request::look::Look;

impl Screen<'_> {
    /// Returns the chosen diagram, or else that of the card. Logs takes the place of a diagram that
    /// cannot be drawn here.
    pub fn diagram(&self) -> DiagramChoice {
        let mut choice = self.selection.diagram.clone().unwrap_or_else(|| self.diagram_of_card());
        if choice.diagram == Diagram::Storage && choice.focus.is_empty() {
            choice.focus = self.run.demonstrated_nodes();
        }
        if choice.diagram == Diagram::Logs && self.has_network_in_place_of_logs() {
            return DiagramChoice::with_layers_of(Diagram::Network, &choice);
        }
        let is_drawn = self.can_draw(choice.diagram)
            && self.suits_question(choice.diagram)
            && (choice.diagram != Diagram::Storage || self.depth() == Depth::Etcd);
        if is_drawn { choice } else { DiagramChoice::with_layers_of(Diagram::Logs, &choice) }
    }

    /// A phone has room for one drawing. A slide has kept the network because it is about that.
    fn has_network_in_place_of_logs(&self) -> bool {
        self.offers.lecture.has_only_exit && self.has_kept_network()
    }

    fn diagram_of_card(&self) -> DiagramChoice {
        self.study.lesson.as_ref().and_then(|lesson| lesson.diagram()).cloned().unwrap_or_default()
    }

    /// Returns the look of the picture on the screen.
    pub(crate) fn look(&self) -> Look {
        let choice = self.diagram();
        let (hidden, withheld) = (choice.hidden_in(self.depth()), self.withheld_layers(&choice));
        let DiagramChoice { diagram, mut focus, .. } = choice;
        // A node of the focus can join the cluster at a later step.
        focus.retain(|node| self.run.node(*node).is_some());
        Look { diagram, depth: self.depth(), focus, hidden, withheld }
    }

    /// Storage and Backoff look into the simulator, which a trace does not have. The picture beside
    /// the source shows the logs that a call finds.
    fn can_draw(&self, diagram: Diagram) -> bool {
        let is_simulated = self.run.lab().cluster().is_some();
        match diagram {
            Diagram::Logs => true,
            Diagram::Storage => is_simulated,
            Diagram::Backoff => is_simulated && self.source_layout().is_none(),
            Diagram::Network => self.source_layout().is_none(),
        }
    }

    /// A question of Predict needs the logs, unless it is about a vote.
    fn suits_question(&self, diagram: Diagram) -> bool {
        match (diagram, self.shown_question()) {
            (Diagram::Logs | Diagram::Storage, _) | (_, None) => true,
            (Diagram::Network, Some(card)) => card.question.kind == predict::Kind::Vote,
            (Diagram::Backoff, Some(_)) => false,
        }
    }

    /// Returns whether the chosen diagram asks for the etcd view.
    pub(super) fn has_chosen_storage(&self) -> bool {
        let chosen = self.selection.diagram.as_ref();
        chosen.is_some_and(|it| it.diagram == Diagram::Storage) && self.can_draw(Diagram::Storage)
    }

    /// Returns the diagrams that the switch offers. A lesson or a practice set in the Paper view
    /// has no Storage, because it cannot change its view.
    pub(crate) fn offered_diagrams(&self) -> Vec<Diagram> {
        let keeps_paper_view = self.is_studying() && self.depth() == Depth::Paper;
        let mut diagrams = Diagram::ALL.to_vec();
        diagrams.retain(|it| self.can_draw(*it) && !(*it == Diagram::Storage && keeps_paper_view));
        diagrams
    }
}
