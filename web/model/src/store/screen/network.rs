//! Where the drawing of the network is on screen. It has at most one place.

use super::Screen;
use crate::action::Panel;
use crate::mode::{PresentedNetwork, Tabs};
use crate::store::base::prefs::Tab;
use crate::store::lectures::stored_view::TabDrawing;
use crate::subject::{Diagram, Layer};
use diagram::request::network::NetworkShare;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NetworkPlace {
    /// The main pane, in place of the logs.
    Main,
    /// The pane that an embed's option `panes` selects.
    Pane,
    /// Beside the logs of a presentation.
    BesideLogs,
    /// In the panel that edits a partition or the links.
    Panel,
    /// Under the logs, while an embedded card has that panel open.
    UnderLogs,
    Tab,
    /// Below the text of a slide that has kept it.
    Slide,
    /// In the room that the text of a lesson's card leaves.
    Card,
}

impl Screen<'_> {
    pub fn network_place(&self) -> Option<NetworkPlace> {
        let page = self.offers.page;
        if page.has_logs && self.diagram().diagram == Diagram::Network {
            return Some(NetworkPlace::Main);
        }
        if page.has_network_pane {
            return Some(NetworkPlace::Pane);
        }
        if self.presents_network() {
            return Some(NetworkPlace::BesideLogs);
        }
        match self.view.panel {
            Some(Panel::Network | Panel::Links) if page.has_network_under_logs => {
                Some(NetworkPlace::UnderLogs)
            }
            Some(Panel::Network | Panel::Links) => Some(NetworkPlace::Panel),
            Some(Panel::SlideList) | None if !self.shows_why() => self.place_beside_text(),
            _ => None,
        }
    }

    fn place_beside_text(&self) -> Option<NetworkPlace> {
        if self.shows_tabs() {
            return self.tab_has_network().then_some(NetworkPlace::Tab);
        }
        if self.has_kept_network() {
            return Some(NetworkPlace::Slide);
        }
        let is_asked_for = self.lesson_of_card().is_some() && self.shows(Layer::Network);
        (is_asked_for && self.offers.page.has_side_in_view).then_some(NetworkPlace::Card)
    }

    pub(super) fn has_kept_network(&self) -> bool {
        let drawing = self.current_slide().and_then(|(lecture, index)| lecture.tab_drawing(index));
        matches!(drawing, Some(TabDrawing::Network))
    }

    /// A card that asks for a message's fields needs the room of its tabs for them.
    fn tab_has_network(&self) -> bool {
        let tab = self.tab();
        tab == Tab::Network || tab == Tab::Message && self.offers.page.tabs != Tabs::OfCard
    }

    /// Returns whether the partition editor is open, so that a click on a node changes its side.
    pub(crate) fn edits_partition(&self) -> bool {
        self.panel() == Some(Panel::Network) && self.offers.actions.has_panels
    }

    /// Returns whether the presenter has put the network beside the logs.
    pub(crate) fn presents_network(&self) -> bool {
        match self.offers.page.presented_network {
            Some(PresentedNetwork::Remembered) => self.view.prefs.presents_network,
            Some(PresentedNetwork::OnRequest) => self.view.presentation.has_network_on_slides,
            None => false,
        }
    }

    pub(crate) fn network_share(&self) -> NetworkShare {
        match self.network_place() {
            Some(NetworkPlace::Main) => NetworkShare::Everything,
            Some(NetworkPlace::BesideLogs) => NetworkShare::MessagesAndCount,
            // A small page has its tabs below the fold.
            Some(NetworkPlace::Tab) if !self.offers.page.has_side_in_view => NetworkShare::Nothing,
            // A card's author has chosen the messages in its gutter.
            Some(NetworkPlace::Card) | None => NetworkShare::Nothing,
            Some(_) => NetworkShare::Messages,
        }
    }
}
