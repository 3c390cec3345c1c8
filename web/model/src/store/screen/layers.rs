//! The layers on the screen: those that a lesson or a demonstration withholds, and those that the
//! user can switch.

use super::Screen;
use super::figure::episode_of_step;
use crate::action::StartAction;
use crate::store::base::diagram_choice::DiagramChoice;
use crate::subject::{Diagram, Layer, Layers};
use cluster::event::{Event, MachineEvent, NodeEvent};
use cluster::view::HostStage;
use stops::{Episode, Shown};

impl Screen<'_> {
    /// Returns the layers and controls that a lesson, a demonstration or a mark does not withhold.
    pub(crate) fn introduced_layers(&self) -> Layers {
        let mut layers = match &self.study.lesson {
            // A learner who has moved away from the card needs these layers to see the effects of
            // an input.
            Some(lesson) if lesson.query(&self.run.timeline).is_none() => lesson
                .shown_layers()
                .union(Layers::of([Layer::Ready, Layer::Clients, Layer::Traffic])),
            Some(lesson) => lesson.shown_layers(),
            None => Layers::ALL.without(self.not_demonstrated()).without(self.withheld_by_mark()),
        };
        // A keyboard shortcut can open the sequence diagram at any time.
        if self.view.presentation.tall_timeline {
            layers.insert(Layer::Timeline);
            layers.insert(Layer::SequenceDiagram);
        }
        layers
    }

    /// Returns the layers that the sentences of the current demonstration never explain.
    fn not_demonstrated(&self) -> Layers {
        match self.run.demonstration().filter(|_| self.offers.page.is_demonstrating) {
            Some(StartAction::Reconnect) => Layers::of([Layer::Ready]),
            Some(StartAction::FollowProposal | StartAction::CrashLeader) => {
                Layers::of([Layer::Ready, Layer::Progress])
            }
            None => Layers::NONE,
        }
    }

    /// The author of a script decides on the diagram at a mark, but not on the controls.
    fn withheld_by_mark(&self) -> Layers {
        let mark = self.run.marks().find(|mark| mark.position == self.run.position());
        mark.map_or(Layers::NONE, |mark| mark.withheld.intersection(Layers::SWITCHABLE))
    }

    pub fn shows(&self, layer: Layer) -> bool {
        self.introduced_layers().has(layer)
    }

    pub(super) fn hides(&self, layer: Layer) -> bool {
        self.selection.diagram.as_ref().is_some_and(|choice| choice.hidden.has(layer))
    }

    /// Returns what playback has stops for.
    pub fn shown(&self) -> Shown {
        self.diagram().shown_in(self.depth())
    }

    /// A slide from a lesson has that lesson's layers.
    fn available_layers(&self) -> Layers {
        let stored = self.illustration().stored_view().and_then(|it| it.lesson_layers());
        stored.unwrap_or_else(|| self.introduced_layers())
    }

    pub(super) fn withheld_layers(&self, choice: &DiagramChoice) -> Layers {
        let mut withheld = Layers::ALL.without(self.available_layers());
        let awaits_cue = choice.diagram == Diagram::Storage && !choice.keeps_hard_state;
        if awaits_cue && !self.run.timeline.events().iter().any(is_about_hard_state) {
            withheld.insert(Layer::HardState);
        }
        withheld
    }

    /// Returns the layers that the legend has a switch for. One that a lesson withholds could
    /// reveal an answer.
    pub(crate) fn switchable_layers(&self) -> Layers {
        let mut layers = self.diagram().diagram.layers(self.depth());
        if self.lesson_of_card().is_some_and(|lesson| lesson.call.is_some()) {
            layers.insert(Layer::Code);
        }
        layers.intersection(self.available_layers())
    }

    /// Returns the layers that the write, the read, the election or the repair of the current step
    /// needs.
    pub(in crate::store) fn layers_of_subject(&self) -> Layers {
        use Layer::*;
        let is_in_repair = self.run.timeline.journal().repair_scope(self.run.position()).is_some();
        let of_repair = Layers::of([Commands, Progress, Evidence, Traffic]);
        match episode_of_step(self.run, Shown::logs(self.depth())) {
            _ if is_in_repair || self.diagram().diagram == Diagram::Backoff => of_repair,
            Some(Episode::Repair(_)) => of_repair,
            Some(Episode::Election) => Layers::of([HardState, Traffic, Voters, Election]),
            Some(Episode::Read) => {
                Layers::of([Commands, Committed, Applied, Traffic, Voters, StateMachine, Clients])
            }
            _ => Layers::of([
                Commands, Unstable, Storage, Committed, Applied, Evidence, Traffic, Voters,
            ]),
        }
    }
}

/// Returns whether a node persists a term or a vote by itself, or restores them.
fn is_about_hard_state(event: &Event) -> bool {
    match event {
        Event::Node(NodeEvent::StageDone { stage: HostStage::WalSync, work, .. }) => {
            work.hard_state && work.entries.is_none()
        }
        Event::Machine(MachineEvent::Restarted { .. }) => true,
        _ => false,
    }
}
