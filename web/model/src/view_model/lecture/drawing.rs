//! The drawing of a tab, which a slide has below its text.
use crate::i18n::Locale;
use crate::store::Store;
use crate::store::lectures::stored_view::TabDrawing;
use crate::store::screen::network::NetworkPlace;
use crate::view_model::history::chart::{self, DrawingVm};
use crate::view_model::inspect::inside::{Click, InsideVm, inside};
use crate::view_model::inspect::progress::diagram_of_slide;
use crate::view_model::inspect::progress::states::StateDiagramVm;
use crate::view_model::network::drawing::network_diagram;
use diagram::{NetworkVm, Still};
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq)]
pub enum SlideDrawingVm {
    States(Rc<StateDiagramVm>),
    Inside(Rc<InsideVm>),
    Network(Rc<NetworkVm>),
    Chart(Rc<DrawingVm>),
}

impl SlideDrawingVm {
    pub fn still(&self, locale: Locale) -> Still {
        match self {
            Self::States(states) => states.still(),
            Self::Inside(inside) => inside.still(locale),
            Self::Network(network) => Still::of_network(network),
            Self::Chart(chart) => chart.still(),
        }
    }
}

/// Returns the drawing of the slide on screen, for the current step.
pub fn slide_drawing(store: &Store) -> Option<SlideDrawingVm> {
    if matches!(store.screen().network_place(), Some(NetworkPlace::Card | NetworkPlace::Slide)) {
        // The field that a card names takes the place of its network.
        let has_room = store.screen().card_field().is_none();
        return network_diagram(store).filter(|_| has_room).map(SlideDrawingVm::Network);
    }
    drawing_in_text(store)
}

/// Returns the drawing that a card has in its text. The layout places the network itself, because
/// it moves.
pub(in crate::view_model) fn drawing_in_text(store: &Store) -> Option<SlideDrawingVm> {
    let (scene, (lecture, index)) = (store.scene(), store.current_slide()?);
    Some(match lecture.tab_drawing(index)? {
        TabDrawing::States(leader) => {
            SlideDrawingVm::States(diagram_of_slide(scene, &store.selection, leader)?.into())
        }
        TabDrawing::Inside(node) => {
            SlideDrawingVm::Inside(inside(scene, &store.playback, node, Click::Nothing)?.into())
        }
        TabDrawing::Network => return None,
        TabDrawing::Chart => SlideDrawingVm::Chart(chart::of_slide(scene)?.into()),
    })
}
