//! Which diagram the main pane shows, and of which nodes.

use super::lines::{LineWriter, Lines};
use diagram::request::look::Diagram;
use raft_core::NodeId;
use script::DiagramCue;

/// The number of nodes that Storage and Backoff have room for.
const PAIR: usize = 2;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DiagramChoice {
    pub diagram: Diagram,
    /// The nodes that are drawn in full. Without any, the diagram chooses its own.
    pub focus: Vec<NodeId>,
    /// The number of the last probe that Backoff shows. `None` means all of them.
    pub probe: Option<usize>,
}

impl DiagramChoice {
    pub(crate) fn of(diagram: Diagram) -> Self {
        DiagramChoice { diagram, ..DiagramChoice::default() }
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
        choice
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
        let DiagramChoice { diagram, focus, probe } = self;
        lines.value("diagram", &diagram.as_str());
        lines.numbers("focus-nodes", focus);
        lines.numbers("probe-number", probe.map(|it| it as u64).as_slice());
    }

    pub(in crate::store) fn read(lines: Lines) -> Option<Self> {
        // The slides of earlier releases name the nodes that had the rows of Storage.
        if let focus @ [_, ..] = &lines.numbers("opened")[..] {
            return Some(DiagramChoice { focus: focus.to_vec(), ..Self::of(Diagram::Storage) });
        }
        Some(DiagramChoice {
            diagram: Diagram::from_name(lines.value("diagram")?)?,
            focus: lines.numbers("focus-nodes"),
            probe: lines.numbers("probe-number").pop().map(|it| it as usize),
        })
    }
}
