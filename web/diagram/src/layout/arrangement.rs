//! The ways to divide a pane, best first.
use crate::content::demand::Mode;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LaneForm {
    /// The values are in one column, and the lane has a foot for the client and the Ready.
    Tall,
    /// The values are in two columns, and the client is in the ruler.
    Low,
    /// The words are above and below the log.
    Narrow,
}

/// A picture has one size of cell.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum CellSize {
    /// Only the term, in less width.
    Slim,
    /// Only the term.
    Small,
    /// The term and the command.
    Full,
}

/// Which entries may be folded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Folding {
    /// In free play the settled entries. On a card none, unless that keeps a named command
    /// readable.
    Usual,
    /// The settled entries, and then the oldest of the others.
    More,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Arrangement {
    pub lane: LaneForm,
    pub cell: CellSize,
    /// Whether deleted entries have a row above the cells.
    pub has_deleted_row: bool,
    pub folding: Folding,
    /// Whether the lanes may be higher than the pane.
    pub scrolls: bool,
}

const fn form(lane: LaneForm, cell: CellSize) -> Arrangement {
    Arrangement { lane, cell, has_deleted_row: false, folding: Folding::Usual, scrolls: false }
}

impl Arrangement {
    const fn with_deleted(self) -> Self {
        Arrangement { has_deleted_row: true, ..self }
    }

    const fn folding_more(self) -> Self {
        Arrangement { folding: Folding::More, ..self }
    }

    const fn scrolling(self) -> Self {
        Arrangement { scrolls: true, ..self }
    }
}

use CellSize::{Full, Slim, Small};
use LaneForm::{Low, Narrow, Tall};

const WIDE: &[Arrangement] = &[
    form(Tall, Full).with_deleted(),
    form(Low, Full),
    form(Tall, Small).with_deleted(),
    form(Low, Small).with_deleted(),
    form(Low, Small),
    form(Low, Slim),
    form(Tall, Small).with_deleted().folding_more(),
    form(Low, Small).with_deleted().folding_more(),
    form(Low, Small).folding_more(),
    form(Low, Small).scrolling(),
    form(Low, Slim).scrolling(),
    form(Low, Small).folding_more().scrolling(),
];

/// Only a card gives its deleted entries a row.
const NARROW: &[Arrangement] = &[
    form(Narrow, Full).with_deleted(),
    form(Narrow, Small).with_deleted(),
    form(Narrow, Slim).with_deleted(),
    form(Narrow, Small).with_deleted().folding_more(),
    form(Narrow, Small).with_deleted().scrolling(),
    form(Narrow, Slim).with_deleted().scrolling(),
    form(Narrow, Small).with_deleted().folding_more().scrolling(),
];

/// Returns the arrangements to try, best first.
pub(super) fn candidates(mode: Mode, is_narrow: bool) -> impl Iterator<Item = Arrangement> + Clone {
    let list = if is_narrow { NARROW } else { WIDE };
    list.iter().filter_map(move |&it| match (mode, it.lane, it.cell) {
        // The tall lane of a card is as low as this already.
        (Mode::Card, Low, Full) => None,
        (Mode::FreePlay, Narrow, _) => Some(Arrangement { has_deleted_row: false, ..it }),
        _ => Some(it),
    })
}
