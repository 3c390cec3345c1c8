//! Short texts that explain a mark. A caption that does not fit is shortened, moved or left out.
use crate::content::style::Tone;
use causes::evidence::BackoffPart;
use raft_core::Index;

/// The part of a lane beside which a caption is placed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Anchor {
    /// A cell, at which the caption points.
    Entry(Index),
    /// Like `Entry`, but the caption appears only if the cell cannot show its command.
    Command(Index),
    /// A deleted entry.
    DeletedEntry(Index),
    /// All deleted entries.
    Deleted,
    /// The cross or the check mark of the consistency check at this index.
    Check(Index),
    /// The entry that a rejection's hint names.
    Hint(Index),
    /// A caret or its outline at this index, in the row above the cells.
    Track(Index),
    /// The start of the leader's search in its own log.
    Search,
    /// Nothing, because the caption is about the whole node.
    Node,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Caption {
    pub anchor: Anchor,
    /// Alternative texts for a position beside the anchor, longest first.
    pub beside: Vec<String>,
    /// Alternative texts that make sense away from the anchor, for example because they name their
    /// index. If there are none, the caption does not move.
    pub elsewhere: Vec<String>,
    pub tone: Tone,
    /// The part of a backoff that it is about.
    pub part: Option<BackoffPart>,
    /// The letter of that part, if the explanation on screen has letters.
    pub letter: Option<char>,
}

impl Caption {
    /// Returns a caption that is left out unless it fits beside its anchor.
    pub(super) fn at(anchor: Anchor, beside: Vec<String>) -> Self {
        Caption {
            anchor,
            beside,
            elsewhere: Vec::new(),
            tone: Tone::Neutral,
            part: None,
            letter: None,
        }
    }

    /// Returns a caption that has the same text beside its anchor and anywhere else.
    pub(super) fn movable(anchor: Anchor, wordings: Vec<String>) -> Self {
        Caption::at(anchor, wordings.clone()).or_elsewhere(wordings)
    }

    pub(super) fn or_elsewhere(self, elsewhere: Vec<String>) -> Self {
        Caption { elsewhere, ..self }
    }

    pub(super) fn of_part(self, part: BackoffPart) -> Self {
        Caption { part: Some(part), ..self }
    }

    pub(super) fn bad(self) -> Self {
        Caption { tone: Tone::Bad, ..self }
    }
}
