//! The entries, values and answers that a text beside the diagram points at.
use super::inspected::Inspected;
use raft_core::{Index, NodeId};

/// The meaning of a highlight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Highlight {
    /// A node that is selected for an answer that is not submitted yet.
    Picked,
    /// The correct answer.
    Correct,
    /// The learner's answer, if it is incorrect.
    Incorrect,
}

/// All highlights of one picture.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Highlights {
    /// Whether a click on a column answers the question with its index.
    pub asks_index: bool,
    /// Whether a question asks, or has asked, for an index. It stays set after the answer, so that
    /// the columns do not change.
    pub has_asked_index: bool,
    /// The indexes that are highlighted in the ruler.
    pub columns: Vec<(Index, Highlight)>,
    pub nodes: Vec<(NodeId, Highlight)>,
    /// The entry that the text is about.
    pub focus: Option<(NodeId, Index)>,
    /// The entries and values that the text names. If there are any, they are highlighted instead
    /// of the changes of the step.
    pub named: Inspected,
}

impl Highlights {
    /// Returns the highlight on a node's head.
    pub fn node(&self, node: NodeId) -> Option<Highlight> {
        let for_node = |(id, highlight): &(NodeId, Highlight)| (*id == node).then_some(*highlight);
        self.nodes.iter().find_map(for_node)
    }

    /// Returns the index of the entry that the text is about, if it is in this node's log.
    pub(crate) fn focus_in(&self, node: NodeId) -> Option<Index> {
        self.focus.filter(|(id, _)| *id == node).map(|(_, index)| index)
    }
}
