//! Words that explain a mark. A caption that does not fit shortens, moves or is left out.
use super::style::Tone;
use raft_core::Index;

/// What a caption stands beside.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Anchor {
    /// A cell, at which the caption points.
    Entry(Index),
    /// Likewise, but only if the cell is too small for its command.
    Command(Index),
    /// A deleted entry.
    DeletedEntry(Index),
    /// All deleted entries.
    Deleted,
    /// A cross, a check mark or a caret on the strip.
    Track(Index),
    /// The bracket of the leader's search.
    Search,
    /// Nothing, because the caption is about the whole node.
    Node,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Caption {
    pub anchor: Anchor,
    /// The wordings beside the anchor, longest first.
    pub beside: Vec<String>,
    /// The wordings that can stand anywhere, because they name their index. Without any, the
    /// caption does not move.
    pub elsewhere: Vec<String>,
    pub tone: Tone,
}

impl Caption {
    /// Returns a caption that is left out unless it fits beside its anchor.
    pub(super) fn at(anchor: Anchor, beside: Vec<String>) -> Self {
        Caption { anchor, beside, elsewhere: Vec::new(), tone: Tone::Neutral }
    }

    /// Returns a caption that reads the same anywhere.
    pub(super) fn movable(anchor: Anchor, wordings: Vec<String>) -> Self {
        Caption::at(anchor, wordings.clone()).or_elsewhere(wordings)
    }

    pub(super) fn or_elsewhere(self, elsewhere: Vec<String>) -> Self {
        Caption { elsewhere, ..self }
    }

    pub(super) fn bad(self) -> Self {
        Caption { tone: Tone::Bad, ..self }
    }
}
