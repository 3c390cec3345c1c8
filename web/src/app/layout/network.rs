//! The drawing of the network in each of its places, and the tab and the panels around it.

use super::Layout;
use crate::components::network;
use crate::components::network::drawing::NetworkDiagram;
use crate::components::widgets::deferred::Part;
use crate::components::widgets::measured::Measured;
use crate::components::widgets::memo::memo;
use model::action::Panel;
use model::store::base::prefs::Tab;
use model::store::screen::network::NetworkPlace;
use model::store::screen::sizes::MeasuredPane;
use model::view_model as vm;
use yew::prelude::*;

impl Layout<'_> {
    /// Renders the drawing, if `place` is where it belongs. The result is always one node, or Yew
    /// would rebuild the logs beside it.
    pub(super) fn network_in(&self, place: NetworkPlace) -> Html {
        let class = match place {
            NetworkPlace::Main => return self.main_pane(),
            NetworkPlace::Pane => "ring-pane network-pane",
            NetworkPlace::BesideLogs => "ring-pane is-beside-logs",
            NetworkPlace::Panel => "ring-pane is-in-panel",
            NetworkPlace::UnderLogs => "ring-pane is-under-logs",
            NetworkPlace::Tab => "ring-pane is-in-tab",
            NetworkPlace::Slide => "ring-pane is-on-slide",
            NetworkPlace::Card => "ring-pane is-on-card",
        };
        html! {
            if self.network_place == Some(place) {
                <Measured pane={MeasuredPane::NetworkDiagram} {class} dispatch={self.dispatch.clone()}>
                    if let Some(vm) = self.diagram.lanes().and_then(|it| it.network.as_ref()) {
                        { self.redraw.part(Part::Network, html! { <NetworkDiagram ..self.shared_props(vm) /> }) }
                    }
                </Measured>
            }
        }
    }

    /// Renders what a card has below its text: the field that it names, or else the network.
    pub(super) fn card_insert(&self) -> Option<Html> {
        let place =
            self.network_place.filter(|it| matches!(it, NetworkPlace::Card | NetworkPlace::Slide));
        self.field_row().or_else(|| Some(self.network_in(place?)))
    }

    pub(super) fn network_tab(&self, open: Tab) -> Html {
        let store = self.store;
        let lists = vm::network::tab(store.scene(), &store.playback, &store.selection, open);
        html! { <>{ self.network_in(NetworkPlace::Tab) }{ memo(self.props(lists), network::lists) }</> }
    }

    /// Renders [`Panel::Network`] or [`Panel::Links`].
    pub(super) fn network_panel(&self, panel: Panel) -> Html {
        let (scene, selection) = (self.store.scene(), &self.store.selection);
        let editor = (panel == Panel::Network)
            .then(|| vm::toolbar::partition::partition(scene, &selection.partition));
        let links = scene.accepts_input.then(|| self.props(vm::network::links(scene, selection)));
        network::panel(&self.props(editor), self.network_in(NetworkPlace::Panel), links)
    }
}
