//! The possible arrangements of a pane, and the order in which they are tried.
use crate::demand::Demand;
use crate::demand::rules::Rules;
use crate::geometry::PaneSize;
use crate::geometry::scale::Scale;
use crate::request::composition::Composition;
use crate::request::layers::Layer;
use sorting::SortWithKey;

/// The minimum pane width for tall and medium lanes in free play, before scaling.
const MIN_COLUMN_WIDTH: i32 = 620;
/// The minimum pane width for a low lane's text and five slim cells.
const MIN_LOW_WIDTH: i32 = 520;
/// Below this width, a card has no room for five entries between a side panel and the text of a low
/// lane in the etcd view.
const MIN_WIDE_TIGHT_WIDTH: i32 = 640;
/// Flat cells widen in steps of this size, so commands of similar length do not move the columns.
const WIDENING_STEP: i32 = 15;
/// The extra width of a flat cell on a wide card, so that the command does not touch its edges.
const CARD_PADDING: i32 = 8;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LaneForm {
    /// The values are in one column, and a bottom row shows the client and the Ready line.
    Tall,
    /// Like `Tall`, but without the bottom row. In the etcd view it also lacks the strip's title,
    /// such as `n1’s Progress for n3`.
    Medium,
    /// The values are in two columns.
    Low,
    /// The lane's text is above and below the log, and not to its left.
    Narrow,
}

/// All cells of a picture have the same size.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum CellSize {
    /// Only the term, in a narrower cell than `Small`.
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
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Folding {
    /// In free play, the settled entries. On a card, none, unless the card needs the commands in
    /// its cells: then the settled entries.
    Usual,
    Settled,
    /// All entries that the picture is not about.
    Inessential,
    AllButNewest,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Arrangement {
    pub lane: LaneForm,
    pub cell: CellSize,
    /// The extra width of flat cells, for long commands.
    pub widening: i32,
    /// Whether deleted entries have a row above the cells.
    pub has_deleted_row: bool,
    pub folding: Folding,
    /// Whether the lanes may be taller than the pane, which then scrolls.
    pub scrolls: bool,
}

/// The kind of a pane decides which arrangements are tried. It depends only on the pane's width and
/// on whether the picture is tight, so adding nodes cannot change it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum PaneKind {
    /// Free play with room for a side panel.
    Page,
    /// Free play in the text column of a course page.
    Column,
    /// Free play in a narrower column, in which a low lane shows only a few entries.
    TightColumn,
    /// Free play in a width that has no room for a low lane.
    Phone,
    WideTight,
    /// A card in a wide pane, but at a scale that leaves little width, as on a slide.
    EnlargedTight,
    NarrowTight,
}

impl PaneKind {
    pub(super) fn new(rules: Rules, size: PaneSize, scale: Scale) -> Self {
        match scale.undo(size.width) {
            ..MIN_WIDE_TIGHT_WIDTH if rules.keeps_own_size => NarrowTight,
            _ if rules.keeps_own_size => WideTight,
            _ if rules.is_tight && !size.is_wide() => NarrowTight,
            ..MIN_WIDE_TIGHT_WIDTH if rules.is_tight => EnlargedTight,
            _ if rules.is_tight => WideTight,
            ..MIN_LOW_WIDTH => Phone,
            MIN_LOW_WIDTH..MIN_COLUMN_WIDTH => TightColumn,
            _ if size.is_wide() => Page,
            _ => Column,
        }
    }

    /// Returns whether the pane is a text column, where wide lanes get no side panel and only a
    /// narrow gutter.
    pub(super) fn is_column(self) -> bool {
        matches!(self, Column | TightColumn)
    }
}

use CellSize::{Flat, Full, Slim, Small};
use LaneForm::{Low, Medium, Narrow, Tall};
use PaneKind::{Column, EnlargedTight, NarrowTight, Page, Phone, TightColumn, WideTight};

const WIDE: &[PaneKind] = &[Page, Column, WideTight, EnlargedTight];
/// The wide panes of free play. Cards need fewer space-saving forms, because they omit unused rows.
const WIDE_PLAY: &[PaneKind] = &[Page, Column];
const NARROW_PLAY: &[PaneKind] = &[TightColumn, Phone];
const NARROW_CARDS: &[PaneKind] = &[EnlargedTight, NarrowTight];

/// Each combination of lane form and cell size, best first, with the kinds of pane that can use it.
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
    (form(Tall, Slim).with_deleted(), &[EnlargedTight]),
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

/// The forms in which the logs have the whole width, best first.
const ABOVE_LOGS: &[Arrangement] = &[
    form(Narrow, Full).with_deleted(),
    form(Narrow, Flat).with_deleted(),
    form(Narrow, Flat),
    form(Narrow, Small).with_deleted(),
    form(Narrow, Small),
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
    /// Returns whether a cell shows a command of this width. A full cell can use two lines.
    pub(super) fn fits_command(self, width: i32) -> bool {
        match self.cell {
            Full => true,
            Flat => width <= FLAT_COMMAND_WIDTH + self.widening,
            Small | Slim => false,
        }
    }

    const fn with_deleted(self) -> Self {
        Arrangement { has_deleted_row: true, ..self }
    }

    const fn or_scrolling(self) -> Self {
        Arrangement { scrolls: true, ..self }
    }
}

/// Returns the arrangements to try, best first.
///
/// The list starts with the pane's `FORMS` and the usual folding. The forms with small cells
/// follow, once for each stronger `Folding`. Both parts then repeat for the forms that may scroll.
/// If a command is too long for a flat cell, each flat form is preceded by a widened version. If a
/// repair will discard entries, all forms are first tried with a row for those.
pub(super) fn candidates(pane: PaneKind, demand: &Demand) -> Vec<Arrangement> {
    let excess = demand.log.widest_command - FLAT_COMMAND_WIDTH;
    let needed = if excess > 0 { (excess / WIDENING_STEP + 1) * WIDENING_STEP } else { 0 };
    let padding = if matches!(pane, WideTight | EnlargedTight) { CARD_PADDING } else { 0 };
    let mut widenings = vec![needed + padding, needed, 0];
    widenings.dedup();
    let largest = if demand.log.hides_commands || demand.hidden.has(Layer::Commands) {
        Small
    } else if demand.cells.are_low {
        Flat
    } else {
        Full
    };
    // Without values and side panels, only the words of a `Progress` would take width from the
    // logs, so they go above them.
    let has_only_strips = demand.is_bare()
        && demand.side.panels.is_empty()
        && demand.lanes.iter().any(|lane| lane.progress);
    let above_logs = if has_only_strips { ABOVE_LOGS } else { &[] };
    let mut forms = Vec::new();
    for folding in FOLDINGS {
        let of_pane = FORMS.iter().filter(|(_, panes)| panes.contains(&pane)).map(|(form, _)| form);
        for &form in above_logs.iter().chain(of_pane) {
            let can_fold = folding == Folding::Usual || form.cell == Small;
            // An opened lane has no bottom row, so `Tall` would only repeat `Medium`.
            let is_repeated = demand.rules.is_storage && form.lane == Tall;
            if !can_fold || is_repeated || form.cell > largest {
                continue;
            }
            for &widening in widenings.iter().filter(|it| form.cell == Flat || **it == 0) {
                forms.push(Arrangement { widening, folding, ..form });
            }
        }
    }
    if let Some(composition) = &demand.composition {
        compose(&mut forms, pane, demand, composition);
    }
    if demand.cells.prefer_commands {
        forms.sort_with_key(|form| !form.cell.has_command());
    }
    if demand.repair.as_ref().is_some_and(|repair| repair.discards) {
        forms.splice(..0, Vec::from_iter(forms.iter().map(|form| form.with_deleted())));
    }
    let fitting = forms.iter().map(|form| Arrangement { scrolls: false, ..*form });
    fitting.chain(forms.iter().copied().filter(|form| form.scrolls)).collect()
}

/// Keeps the `forms` that have a place for all that a composition has, and for no more. A narrow
/// pane cannot be read at a smaller scale, so it keeps only the rows and the entries.
fn compose(
    forms: &mut Vec<Arrangement>,
    pane: PaneKind,
    demand: &Demand,
    composition: &Composition,
) {
    let needs_foot = demand.lanes.iter().any(|lane| lane.foot && lane.wal_rows == 0);
    let is_complete = |form: &Arrangement| {
        let has_rows = form.lane != Narrow || !needs_foot && demand.side.panels.is_empty();
        has_rows && (demand.log.hides_commands || form.fits_command(demand.log.widest_command))
    };
    forms.retain(|form| {
        form.folding == Folding::Usual && (pane == NarrowTight || is_complete(form))
    });
    let last = forms.len() - 1;
    for (at, form) in forms.iter_mut().enumerate() {
        form.has_deleted_row = composition.placed.has(Layer::Evidence);
        form.scrolls |= at == last;
    }
}

/// The room for a command in a flat cell that is not widened.
pub(super) const FLAT_COMMAND_WIDTH: i32 = 37;
