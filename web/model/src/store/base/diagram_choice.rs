//! Which diagram the main pane shows, of which nodes, and with which layers.

use super::lines::{LineWriter, Lines};
use super::prefs::Depth;
use diagram::request::layers::{Layer, Layers};
use diagram::request::look::Diagram;
use raft_core::NodeId;
use script::DiagramCue;
use stops::Shown;

/// The number of nodes that Storage and Backoff have room for.
const PAIR: usize = 2;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DiagramChoice {
    pub diagram: Diagram,
    /// The nodes that are drawn in full. Without any, the diagram chooses its own.
    pub focus: Vec<NodeId>,
    /// The number of the last probe that Backoff shows. `None` means all of them.
    pub probe: Option<usize>,
    pub hidden: Layers,
    /// Whether Storage has the `HardState` at every step, and not only at those that are about it.
    pub keeps_hard_state: bool,
}

impl DiagramChoice {
    pub(crate) fn of(diagram: Diagram) -> Self {
        DiagramChoice { diagram, ..DiagramChoice::default() }
    }

    /// Returns the choice of a diagram with the same layers, and without a focus.
    pub(in crate::store) fn with_layers_of(diagram: Diagram, other: &Self) -> Self {
        let DiagramChoice { hidden, keeps_hard_state, .. } = *other;
        DiagramChoice { hidden, keeps_hard_state, ..Self::of(diagram) }
    }

    /// Returns what `look` commands choose, if they name a diagram or a focus. A later one wins.
    pub(crate) fn of_cues<'c>(cues: impl IntoIterator<Item = &'c DiagramCue>) -> Option<Self> {
        let mut choice = None;
        for cue in cues {
            if let Some(diagram) = cue.diagram.and_then(Diagram::from_name) {
                choice.get_or_insert_with(Self::default).diagram = diagram;
            }
            if !cue.focus.is_empty() {
                choice.get_or_insert_with(Self::default).focus.clone_from(&cue.focus);
            }
        }
        choice.map(|it| DiagramChoice { keeps_hard_state: true, ..it })
    }

    /// Returns those of the hidden layers that the diagram has in a view.
    pub(crate) fn hidden_in(&self, depth: Depth) -> Layers {
        self.hidden.intersection(self.diagram.layers(depth).union(Layers::of([Layer::Code])))
    }

    /// Returns what playback has stops for, beside the diagram in a view.
    pub(crate) fn shown_in(&self, depth: Depth) -> Shown {
        let shows = |layer| !self.hidden_in(depth).has(layer);
        Shown {
            depth,
            unstable: shows(Layer::Unstable),
            wal: self.diagram == Diagram::Storage,
            storage: shows(Layer::Storage),
            committed: shows(Layer::Committed),
            applied: shows(Layer::Applied),
            progress: shows(Layer::Progress),
            messages: shows(Layer::Traffic),
            counts: shows(Layer::Voters),
        }
    }

    pub(in crate::store) fn switch_layer(&mut self, layer: Layer, is_shown: bool) {
        if is_shown {
            self.hidden.remove(layer);
        } else {
            self.hidden.insert(layer);
        }
        self.keeps_hard_state |= layer == Layer::HardState;
    }

    fn shows_pair(&self) -> bool {
        matches!(self.diagram, Diagram::Storage | Diagram::Backoff)
    }

    /// Changes the diagram, and keeps as much of the focus as it has room for.
    pub(in crate::store) fn switch_to(&mut self, diagram: Diagram) {
        (self.diagram, self.probe) = (diagram, None);
        if self.shows_pair() {
            self.focus.truncate(PAIR);
        }
    }

    /// Removes a node from the focus, or adds it. A pair starts with the leader, and a further node
    /// takes its second place.
    pub(in crate::store) fn toggle(&mut self, node: NodeId, leader: Option<NodeId>) {
        self.probe = None;
        if self.focus.contains(&node) {
            return self.focus.retain(|it| *it != node);
        }
        if self.shows_pair() {
            self.focus.extend(leader.filter(|leader| *leader != node));
            self.focus.truncate(PAIR - 1);
        }
        self.focus.push(node);
    }

    pub(in crate::store) fn write(&self, lines: &mut LineWriter) {
        let DiagramChoice { diagram, focus, probe, hidden, keeps_hard_state } = self;
        lines.value("diagram", &diagram.as_str());
        lines.numbers("focus-nodes", focus);
        lines.numbers("probe-number", probe.map(|it| it as u64).as_slice());
        lines.layers("hide", *hidden);
        lines.flag("hard-state-on-cue", !keeps_hard_state);
    }

    pub(in crate::store) fn read(lines: Lines) -> Option<Self> {
        // The slides of earlier releases name the nodes that had the rows of Storage.
        let (diagram, focus) = match lines.numbers("opened") {
            opened if !opened.is_empty() => (Diagram::Storage, opened),
            _ => (Diagram::from_name(lines.value("diagram")?)?, lines.numbers("focus-nodes")),
        };
        Some(DiagramChoice {
            diagram,
            focus,
            probe: lines.numbers("probe-number").pop().map(|it| it as usize),
            hidden: lines.layers("hide").intersection(Layers::SWITCHABLE),
            keeps_hard_state: !lines.flag("hard-state-on-cue"),
        })
    }
}
