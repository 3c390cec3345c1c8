//! Divides a lesson into stretches: consecutive cards with the same lanes, of which either all or
//! none have source code or tabs under the diagram.
use super::Cues;
use diagram::Demand;
use std::rc::Rc;

/// Groups the cards into stretches, and stores in each card the space requirements (`Demand`) of
/// all pictures in its stretch, so that they share one scale. A question and its outcome are in the
/// same stretch.
pub(super) fn divide(cards: &mut [Cues]) {
    let continues = |before: &Cues, card: &Cues| {
        is_like(before, card) && is_like(last_picture(before), last_picture(card))
    };
    for stretch in cards.chunk_by_mut(continues) {
        let outcomes = stretch.iter().filter_map(|card| card.outcome.as_deref());
        let pictures = Vec::from_iter(stretch.iter().chain(outcomes));
        let shared = Stretch {
            demands: pictures.iter().filter_map(|it| it.demand.clone()).collect(),
            shares_pane: pictures.iter().any(|it| it.view.shares_pane),
        };
        for card in stretch {
            card.stretch = shared.clone();
        }
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Stretch {
    /// What the diagram needs room for in each picture.
    pub demands: Rc<[Demand]>,
    /// Whether a function's source or the tabs are shown under the diagram.
    pub shares_pane: bool,
}

fn last_picture(card: &Cues) -> &Cues {
    card.outcome.as_deref().unwrap_or(card)
}

fn is_like(a: &Cues, b: &Cues) -> bool {
    let demands = a.demand.as_ref().zip(b.demand.as_ref());
    a.view.shares_pane == b.view.shares_pane && demands.is_some_and(|(a, b)| a.has_lanes_of(b))
}
