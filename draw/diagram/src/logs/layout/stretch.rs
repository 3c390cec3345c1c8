//! Lays out all cards of a stretch to choose a common scale and cell size, and to decide whether
//! bystanders get full lanes. Moving to the next card then changes only the content.
use super::Layout;
use super::arrangement::{Arrangement, CellSize, PaneKind};
use super::scale::MAX_LARGE_LANES;
use crate::demand::Demand;
use crate::geometry::PaneSize;
use crate::geometry::scale::Scale;
use crate::request::Audience;

/// The picture of a lecture's step shrinks by this many percent at a time.
const SHRINKING_STEP: usize = 5;

/// A pane's size and audience.
#[derive(Clone, Copy)]
pub(crate) struct Pane {
    pub size: PaneSize,
    pub audience: Audience,
    /// Whether a function's source or the inspector's tabs are under the diagram. The diagram's
    /// height then differs between cards, so it uses the minimum scale to keep the same size.
    pub is_shared: bool,
}

/// The cards of a stretch in one pane. Outside a lesson there are no cards.
pub(crate) struct Stretch {
    pane: Pane,
    /// Each card's demand, with the lanes and the cell size that it is drawn with.
    cards: Vec<Demand>,
    /// Whether bystanders can have full lanes without changing any card's scale or arrangement.
    has_spare_lanes: bool,
    /// The cell size that each card would have outside the stretch.
    cells: Vec<CellSize>,
}

impl Stretch {
    pub(crate) fn new(pane: Pane, cards: &[Demand]) -> Self {
        let has_spare_lanes = pane.has_spare_lanes(cards);
        let mut stretch = Stretch { pane, cards: Vec::new(), has_spare_lanes, cells: Vec::new() };
        // Cards in a narrow pane are laid out separately, because such a pane is never enlarged and
        // its height depends on each card's text.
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

    /// Returns the picture's demand, adjusted to the stretch's cell size, and its scale.
    pub(crate) fn fit(&self, own: Demand) -> (Demand, Scale) {
        let own = self.with_cells(own);
        let scale = self.pane.scale(&own, &self.cards);
        let scale = if own.keeps_side { self.pane.scale_beside_text(&own, scale) } else { scale };
        (own, scale)
    }

    /// If any card of the stretch needs flat cells, all cards get them. If any card's cells show
    /// commands, all cards fold settled entries rather than hide their commands.
    fn with_cells(&self, mut card: Demand) -> Demand {
        card.cells.are_low |= self.cells.contains(&CellSize::Flat);
        card.log.keeps_commands |= self.cells.iter().any(|cell| cell.has_command());
        card
    }
}

impl Pane {
    /// Returns whether bystanders fit in full lanes. The cells may become flat for that, but the
    /// scale, the lane form, the deleted row and the folding must not change.
    fn fits_full_lanes(self, card: &Demand) -> bool {
        let quality = |layout: Layout| {
            let Arrangement { lane, cell, has_deleted_row, folding, .. } = layout.arrangement;
            (layout.scale, lane, cell.min(CellSize::Flat), has_deleted_row, folding)
        };
        let full = self.least_layout(card.full());
        !full.scrolls && quality(full) == quality(self.least_layout(card))
    }

    /// Returns whether bystanders can have full lanes without changing any card's arrangement. With
    /// many nodes they stay thin even then, because thin lines direct attention to the other lanes.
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

    /// Returns the largest scale up to `most` at which the picture fits its pane with the side
    /// panel and, if any scale allows that, with the commands in the cells. The text beside a
    /// lecture's step narrows the pane, but it can refer to both.
    fn scale_beside_text(self, own: &Demand, most: Scale) -> Scale {
        let scales = (Scale::ONE.0..=most.0).rev().step_by(SHRINKING_STEP).map(Scale);
        let with_side = scales
            .chain([Scale::ONE])
            .filter(|it| PaneKind::new(own.rules, self.size, *it) == PaneKind::Page);
        let layouts = with_side.map(|scale| Layout::new(own, self.size, scale, None));
        let mut whole = None;
        for layout in layouts.filter(|layout| layout.is_whole(own)) {
            if layout.arrangement.fits_command(own.log.widest_command) {
                return layout.scale;
            }
            whole.get_or_insert(layout.scale);
        }
        whole.unwrap_or(Scale::ONE)
    }

    fn least_layout(self, card: &Demand) -> Layout {
        Layout::new(card, self.size, Scale::least(card, self.size, self.audience), None)
    }
}
