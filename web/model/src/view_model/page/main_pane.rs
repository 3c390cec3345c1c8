//! The diagram in the main pane, and the switch that chooses it.

use crate::action::{Panel, Select};
use crate::i18n::keys;
use crate::mode::SourceLayout;
pub use crate::mode::SwitchForm;
use crate::store::Store;
use crate::store::screen::network::NetworkPlace;
use crate::subject::Diagram;
use crate::view_model::labels::Choice;
use crate::view_model::log_diagram::log_diagram;
use crate::view_model::network::drawing::network_of_size;
use diagram::{Marks, PaneSize};
use std::rc::Rc;

/// Draws the chosen diagram for the current position.
pub fn main_pane(store: &Store, size: PaneSize) -> Marks {
    if store.screen().network_place() == Some(NetworkPlace::Main) {
        Marks::Network(network_of_size(store, size))
    } else {
        Marks::Lanes(Rc::new(log_diagram(store, size)))
    }
}

/// The switch between the diagrams.
#[derive(Clone, Debug, PartialEq)]
pub struct SwitchVm {
    pub form: SwitchForm,
    pub choices: Vec<Choice>,
}

/// Returns `None` if the user cannot choose the diagram, or if something else fills the page.
pub fn switch(store: &Store) -> Option<SwitchVm> {
    let screen = store.screen();
    let has_source = screen.source_layout().is_some_and(|it| it != SourceLayout::Below);
    if has_source || screen.panel() == Some(Panel::Library) || store.study.shows_title_slide() {
        return None;
    }
    let shown = screen.diagram().diagram;
    let choice = |diagram| Choice {
        label: store.text(match diagram {
            Diagram::Logs => keys::DIAGRAM_LOGS,
            Diagram::Storage => keys::DIAGRAM_STORAGE,
            Diagram::Backoff => keys::DIAGRAM_BACKOFF,
            Diagram::Network => keys::DIAGRAM_NETWORK,
        }),
        selected: diagram == shown,
        action: Select::Diagram(diagram).into(),
    };
    let choices = screen.offered_diagrams().into_iter().map(choice).collect();
    Some(SwitchVm { form: screen.offers.page.switch?, choices })
}

/// How clicks on the lanes change the focus.
#[derive(Clone, Debug, PartialEq)]
pub struct FocusVm {
    pub nodes: Vec<u64>,
    /// Whether a thin line joins the focus when it is clicked. Without a focus, Logs has thin lines
    /// only for a while, and a click only selects them.
    pub opens_thin_lines: bool,
}

/// Returns `None` if the lanes have no signs for the focus. Backoff has its own list of followers.
pub fn focus(store: &Store) -> Option<FocusVm> {
    let screen = store.screen();
    let choice = screen.diagram();
    let has_signs = screen.offers.actions.chooses_diagram
        && matches!(choice.diagram, Diagram::Logs | Diagram::Storage)
        && screen.source_layout().is_none()
        && !screen.edits_partition()
        && !screen.is_at_start_page();
    let opens_thin_lines = choice.diagram == Diagram::Storage || !choice.focus.is_empty();
    has_signs.then_some(FocusVm { nodes: choice.focus, opens_thin_lines })
}
