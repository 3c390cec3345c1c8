//! The ways to divide a pane, best first.
use super::columns::FLAT_COMMAND_WIDTH;
use super::geometry::PaneSize;
use super::scale::Scale;
use crate::content::demand::{Demand, Mode};

/// The least width of wide lanes in free play, before scaling.
const MIN_COLUMN_WIDTH: i32 = 620;
/// The least width for the words of a low lane and five slim entries.
const MIN_LOW_WIDTH: i32 = 520;
/// In less width, the words of a low etcd lane and the side leave a card no room for five entries.
const MIN_WIDE_CARD_WIDTH: i32 = 640;
/// Flat cells widen in such steps, so that commands of a similar length do not move the columns.
const WIDENING_STEP: i32 = 15;
/// The further width that keeps a command on a wide card from the sides of its flat cell.
const CARD_PADDING: i32 = 8;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LaneForm {
    /// The values are in one column, and the lane has a foot for the client and the Ready.
    Tall,
    /// A tall lane without its foot, and without the line that names the owner of its `Progress`.
    Medium,
    /// The values are in two columns.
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
    /// The term, and the command beside it.
    Flat,
    /// The term, and the command under it.
    Full,
}

impl CellSize {
    pub fn has_command(self) -> bool {
        self >= CellSize::Flat
    }
}

/// Which entries may be folded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Folding {
    /// In free play the settled entries. On a card none, unless that keeps the commands
    /// readable.
    Usual,
    Settled,
    /// All that the picture is not about.
    Inessential,
    AllButNewest,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Arrangement {
    pub lane: LaneForm,
    pub cell: CellSize,
    /// The width that flat cells gain for long commands.
    pub widening: i32,
    /// Whether deleted entries have a row above the cells.
    pub has_deleted_row: bool,
    pub folding: Folding,
    /// Whether the lanes may be higher than the pane.
    pub scrolls: bool,
}

/// The kinds of pane. They depend only on the width, so more nodes cannot change the kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum PaneKind {
    /// Free play with the side.
    Page,
    /// Free play in the text column of a course page.
    Column,
    /// Free play in less width, in which a low lane shows only a few entries.
    TightColumn,
    /// Free play in a width that has no room for a low lane.
    Phone,
    WideCard,
    /// A wide card whose scale leaves little width, as on a slide.
    EnlargedCard,
    NarrowCard,
}

impl PaneKind {
    pub(super) fn new(mode: Mode, size: PaneSize, scale: Scale) -> Self {
        match (mode, scale.undo(size.width)) {
            (Mode::FreePlay, ..MIN_LOW_WIDTH) => Phone,
            (Mode::FreePlay, MIN_LOW_WIDTH..MIN_COLUMN_WIDTH) => TightColumn,
            (Mode::FreePlay, _) if size.is_wide() => Page,
            (Mode::FreePlay, _) => Column,
            (Mode::Card, _) if !size.is_wide() => NarrowCard,
            (Mode::Card, ..MIN_WIDE_CARD_WIDTH) => EnlargedCard,
            (Mode::Card, _) => WideCard,
        }
    }

    /// Returns whether wide lanes have no side and only a narrow gutter.
    pub(super) fn is_column(self) -> bool {
        matches!(self, Column | TightColumn)
    }
}

use CellSize::{Flat, Full, Slim, Small};
use LaneForm::{Low, Medium, Narrow, Tall};
use PaneKind::{Column, EnlargedCard, NarrowCard, Page, Phone, TightColumn, WideCard};

const WIDE: &[PaneKind] = &[Page, Column, WideCard, EnlargedCard];
/// A card reserves no row that it does not use, so its tall lanes are low already.
const WIDE_PLAY: &[PaneKind] = &[Page, Column];
const NARROW_PLAY: &[PaneKind] = &[TightColumn, Phone];
const NARROW_CARDS: &[PaneKind] = &[EnlargedCard, NarrowCard];

/// Each form of lane and cell, best first, with the panes that can have it.
const FORMS: &[(Arrangement, &[PaneKind])] = &[
    (form(Tall, Full).with_deleted(), WIDE),
    (form(Medium, Full).with_deleted(), WIDE_PLAY),
    (form(Tall, Flat).with_deleted(), WIDE),
    (form(Medium, Flat).with_deleted(), WIDE),
    (form(Low, Full), WIDE_PLAY),
    (form(Low, Flat).with_deleted(), WIDE),
    (form(Low, Flat).or_scrolling(), WIDE),
    (form(Tall, Small).with_deleted(), WIDE),
    (form(Medium, Small).with_deleted(), WIDE),
    (form(Low, Small).with_deleted(), WIDE),
    (form(Low, Small).or_scrolling(), WIDE),
    (form(Low, Slim).or_scrolling(), WIDE),
    (form(Narrow, Full).with_deleted(), NARROW_CARDS),
    (form(Narrow, Flat).with_deleted().or_scrolling(), NARROW_CARDS),
    (form(Narrow, Small).with_deleted().or_scrolling(), NARROW_CARDS),
    (form(Narrow, Slim).with_deleted().or_scrolling(), NARROW_CARDS),
    (form(Narrow, Full), NARROW_PLAY),
    (form(Narrow, Flat).or_scrolling(), &[Phone]),
    (form(Narrow, Small).or_scrolling(), &[Phone]),
    (form(Narrow, Slim).or_scrolling(), &[Phone]),
    (form(Narrow, Flat), &[TightColumn]),
    (form(Narrow, Small), &[TightColumn]),
    (form(Narrow, Slim), &[TightColumn]),
    (form(Low, Flat).or_scrolling(), &[TightColumn]),
    (form(Low, Small).or_scrolling(), &[TightColumn]),
    (form(Low, Slim).or_scrolling(), &[TightColumn]),
];

pub(super) const FOLDINGS: [Folding; 4] =
    [Folding::Usual, Folding::Settled, Folding::Inessential, Folding::AllButNewest];

const fn form(lane: LaneForm, cell: CellSize) -> Arrangement {
    Arrangement {
        lane,
        cell,
        widening: 0,
        has_deleted_row: false,
        folding: Folding::Usual,
        scrolls: false,
    }
}

impl Arrangement {
    const fn with_deleted(self) -> Self {
        Arrangement { has_deleted_row: true, ..self }
    }

    const fn or_scrolling(self) -> Self {
        Arrangement { scrolls: true, ..self }
    }
}

/// Returns the arrangements to try, best first: every form, then small cells with more and more
/// folds, and then both again with scrolling. Flat cells are first tried with room for the widest
/// command.
pub(super) fn candidates(pane: PaneKind, demand: &Demand) -> Vec<Arrangement> {
    let excess = demand.log.widest_command - FLAT_COMMAND_WIDTH;
    let needed = if excess > 0 { (excess / WIDENING_STEP + 1) * WIDENING_STEP } else { 0 };
    let padding = if matches!(pane, WideCard | EnlargedCard) { CARD_PADDING } else { 0 };
    let mut widenings = vec![needed + padding, needed, 0];
    widenings.dedup();
    let largest = if demand.log.hides_commands {
        Small
    } else if demand.has_low_cells {
        Flat
    } else {
        Full
    };
    let mut list = Vec::new();
    for scrolls in [false, true] {
        for folding in FOLDINGS {
            for &(form, panes) in FORMS {
                let can_fold = folding == Folding::Usual || form.cell == Small;
                if !can_fold
                    || form.cell > largest
                    || scrolls && !form.scrolls
                    || !panes.contains(&pane)
                {
                    continue;
                }
                for &widening in widenings.iter().filter(|it| form.cell == Flat || **it == 0) {
                    list.push(Arrangement { widening, folding, scrolls, ..form });
                }
            }
        }
    }
    list
}
