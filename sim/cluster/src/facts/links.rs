//! Who can reach whom. Each direction of a link is separate.

use super::nodes::is_responsive;
use crate::view::{LinkView, NodeView};
use raft_core::NodeId;

/// The loss rate of a link that loses every message, per thousand.
const TOTAL_LOSS: u16 = 1_000;

/// The links that deliver no new message.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Links {
    /// The links that lose every message, as sorted `(from, to)` pairs. Total loss is a cut.
    pub cuts: Vec<(NodeId, NodeId)>,
    held: Vec<(NodeId, NodeId)>,
    /// Whether a link loses some of its messages, but not all.
    pub are_lossy: bool,
}

impl Links {
    /// Collects the faults of these links.
    pub fn of(views: &[LinkView]) -> Self {
        let mut links = Links::default();
        for link in views {
            if link.cut || link.loss >= TOTAL_LOSS {
                links.cuts.push((link.from, link.to));
            } else if link.held {
                links.held.push((link.from, link.to));
            } else if link.loss > 0 {
                links.are_lossy = true;
            }
        }
        links
    }

    /// Returns whether every message is lost. A held message is not: it can still be released.
    pub fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.cuts.contains(&(from, to))
    }

    /// Returns whether a message can arrive without the user's help.
    pub fn reaches(&self, from: NodeId, to: NodeId) -> bool {
        !self.is_cut(from, to) && !self.held.contains(&(from, to))
    }

    /// Returns whether each of two nodes reaches the other.
    pub fn are_connected(&self, a: NodeId, b: NodeId) -> bool {
        self.reaches(a, b) && self.reaches(b, a)
    }

    /// Returns whether `other` could respond to `node`.
    pub fn can_respond(&self, other: &NodeView, node: &NodeView) -> bool {
        node.up && is_responsive(other) && self.are_connected(node.id, other.id)
    }

    /// Returns whether every node reaches every other.
    pub fn are_all_open(&self) -> bool {
        self.cuts.is_empty() && self.held.is_empty()
    }
}
