//! The highlights that a lesson adds to the diagram.
use raft_core::{Index, NodeId};

/// The meaning of a highlight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LessonHighlight {
    /// A node that is selected for an answer that is not submitted yet.
    Picked,
    /// The correct answer.
    Correct,
    /// The learner's answer, if it is incorrect.
    Incorrect,
}

/// All highlights of one card.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LessonHighlights {
    /// Whether a click on a column answers the question with its index.
    pub asks_index: bool,
    /// Whether a Predict question or a hypothetical question asks, or has asked, for an index. It
    /// stays set after the answer, so that the columns do not change.
    pub has_asked_index: bool,
    /// The indexes that are highlighted in the ruler.
    pub columns: Vec<(Index, LessonHighlight)>,
    pub nodes: Vec<(NodeId, LessonHighlight)>,
    /// The entry that the card is about.
    pub focus: Option<(NodeId, Index)>,
}

impl LessonHighlights {
    /// Returns the highlight on a node's head.
    pub fn node(&self, node: NodeId) -> Option<LessonHighlight> {
        let for_node =
            |(id, highlight): &(NodeId, LessonHighlight)| (*id == node).then_some(*highlight);
        self.nodes.iter().find_map(for_node)
    }

    /// Returns the index of the entry that the card is about, if it is in this node's log.
    pub(super) fn focus_in(&self, node: NodeId) -> Option<Index> {
        self.focus.filter(|(id, _)| *id == node).map(|(_, index)| index)
    }
}
