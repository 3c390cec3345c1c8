//! What consecutive cards share, so that turning a card changes only its content.
use super::Layout;
use super::arrangement::{Arrangement, CellSize, PaneKind};
use super::geometry::PaneSize;
use super::scale::{MAX_LARGE_LANES, Scale};
use crate::content::context::Audience;
use crate::content::demand::Demand;

/// A picture that keeps its side shrinks in steps of this many percent.
const SHRINKING_STEP: usize = 25;

/// A pane with its readers.
#[derive(Clone, Copy)]
pub(crate) struct Pane {
    pub size: PaneSize,
    pub audience: Audience,
    /// Whether a function is under the diagram. Each function leaves another height, so a larger
    /// scale would change from card to card.
    pub is_shared: bool,
}

/// The cards of a stretch in one pane. Outside a lesson it has none.
pub(crate) struct Stretch {
    pane: Pane,
    /// Each as it is drawn.
    cards: Vec<Demand>,
    /// Whether full lanes fit at the scale that thin lines would allow.
    has_spare_lanes: bool,
    /// The size that each card would have on its own.
    cells: Vec<CellSize>,
}

impl Stretch {
    pub(crate) fn new(pane: Pane, cards: &[Demand]) -> Self {
        let has_spare_lanes = pane.has_spare_lanes(cards);
        let mut stretch = Stretch { pane, cards: Vec::new(), has_spare_lanes, cells: Vec::new() };
        // A narrow pane is never enlarged, and its height depends on the text of the card.
        if pane.size.is_wide() {
            let drawn =
                |card| if stretch.takes_full_lanes(card) { Demand::full(card) } else { card };
            let drawn = Vec::from_iter(cards.iter().map(drawn));
            stretch.cells = drawn.iter().map(|it| pane.least_layout(it).arrangement.cell).collect();
            stretch.cards =
                drawn.into_iter().map(|card| stretch.with_cells(card.clone())).collect();
        }
        stretch
    }

    /// Returns whether a card's bystanders have full lanes instead of thin lines.
    pub(crate) fn takes_full_lanes(&self, card: &Demand) -> bool {
        let is_wanted = card.full().has_few_lanes() || self.has_spare_lanes;
        is_wanted && card.with_full_lanes.is_some() && self.pane.fits_full_lanes(card)
    }

    /// Returns the demand of a picture with the cells of the stretch, and its scale.
    pub(crate) fn fit(&self, own: Demand) -> (Demand, Scale) {
        let own = self.with_cells(own);
        let scale = self.pane.scale(&own, &self.cards);
        let scale = if own.keeps_side { self.pane.scale_with_side(&own, scale) } else { scale };
        (own, scale)
    }

    /// If one card needs flat cells, all have them. If one has its commands, all try to.
    fn with_cells(&self, mut card: Demand) -> Demand {
        card.has_low_cells |= self.cells.contains(&CellSize::Flat);
        card.log.keeps_commands |= self.cells.iter().any(|cell| cell.has_command());
        card
    }
}

impl Pane {
    /// Full lanes may make the cells flat, but must take nothing out of the picture.
    fn fits_full_lanes(self, card: &Demand) -> bool {
        let quality = |layout: Layout| {
            let Arrangement { lane, cell, has_deleted_row, folding, .. } = layout.arrangement;
            (layout.scale, lane, cell.min(CellSize::Flat), has_deleted_row, folding)
        };
        let full = self.least_layout(card.full());
        !full.scrolls && quality(full) == quality(self.least_layout(card))
    }

    /// Among very many lanes, thin lines also show where to look.
    fn has_spare_lanes(self, cards: &[Demand]) -> bool {
        let Some(thin) = cards.iter().find(|card| card.with_full_lanes.is_some()) else {
            return false;
        };
        if thin.full().has_few_lanes() || thin.full().lanes.len() > MAX_LARGE_LANES {
            return false;
        }
        let scale = self.scale(thin, cards);
        let arrangement = |card| Layout::new(card, self.size, scale, None).arrangement;
        cards.iter().all(|card| arrangement(card.full()) == arrangement(card))
    }

    fn scale(self, own: &Demand, cards: &[Demand]) -> Scale {
        if self.is_shared {
            Scale::least(own, self.size, self.audience)
        } else {
            Scale::choose(own, self.size, self.audience, cards)
        }
    }

    /// The text beside a lecture's step leaves less width, but can refer to the counts in the side.
    fn scale_with_side(self, own: &Demand, most: Scale) -> Scale {
        let mut scales = (Scale::ONE.0..=most.0).rev().step_by(SHRINKING_STEP).map(Scale);
        scales.find(|it| PaneKind::new(own.mode, self.size, *it) == PaneKind::Page).unwrap_or(most)
    }

    fn least_layout(self, card: &Demand) -> Layout {
        Layout::new(card, self.size, Scale::least(card, self.size, self.audience), None)
    }
}
