//! The pane under the diagram of a lesson card, which has a function or the tabs.

use super::Layout;
use crate::components::inspect::source::excerpt::{Excerpt, Room};
use crate::components::widgets::deferred::Part;
use model::store::screen::network::NetworkPlace;
use model::view_model::inspect::source::excerpt::excerpt;
use yew::prelude::*;

/// The fewest lines of a function that a card shows.
const MIN_LINES: usize = 8;
/// The same on a slide, whose diagram needs its height for large type.
const MIN_SLIDE_LINES: usize = 3;

impl Layout<'_> {
    /// Renders the pane, if it belongs under the diagram.
    pub(super) fn pane_under_diagram(&self) -> Html {
        html! { if !self.offers.study.is_pane_after_card { { self.redraw.part(Part::Text, self.card_pane()) } } }
    }

    /// Renders the pane, if it belongs after the card.
    pub(super) fn pane_after_card(&self) -> Html {
        html! { if self.offers.study.is_pane_after_card { { self.card_pane() } } }
    }

    /// Renders the logs and the pane as one column, for the layouts that have no sheet.
    pub(super) fn diagram_column(&self) -> Html {
        html! { <div class="diagram-column">{ self.main_pane() }{ self.network_in(NetworkPlace::UnderLogs) }{ self.pane_under_diagram() }</div> }
    }

    fn card_pane(&self) -> Html {
        let (screen, view) = (self.store.screen(), &self.store.view);
        let room = Room {
            width: view.sizes.logs.width,
            page_height: view.sizes.page.height,
            type_scale: view.type_scale(),
            min_lines: if self.offers.lecture.is_projected { MIN_SLIDE_LINES } else { MIN_LINES },
        };
        html! {
            <>
                if let Some(vm) = excerpt(self.store.scene(), screen) { <Excerpt call={self.props(vm)} {room} /> }
                if screen.has_card_tabs() { <div class="card-tabs">{ self.tabs() }</div> }
            </>
        }
    }
}
