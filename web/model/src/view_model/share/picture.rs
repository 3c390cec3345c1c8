//! The diagrams of an exported picture.

use super::figure::player;
use crate::store::Store;
use crate::store::base::prefs::Tab;
use crate::store::screen::network::NetworkPlace;
use crate::view_model::history::chart::{chart, timeline::chart_timeline};
use crate::view_model::inspect::inside::{Click, in_place_of_logs, of_inspected_node};
use crate::view_model::network::drawing::network_diagram;
use crate::view_model::page::main_pane::main_pane;
use diagram::Still;

/// Returns the drawings on the screen: that of a figure or of the main pane, and those beside it.
pub fn diagrams(store: &Store) -> Vec<Still> {
    if let Some(player) = player(store) {
        return vec![player.figure.stops[player.stop].picture.clone()];
    }
    let (scene, screen, sizes) = (store.scene(), store.screen(), store.view.sizes);
    let mut stills = Vec::new();
    let mut inside = in_place_of_logs(scene, screen, &store.playback);
    if screen.offers.page.has_logs && inside.is_none() && !store.study.shows_title_slide() {
        stills.push(main_pane(store, sizes.logs).still());
    }
    if screen.network_place() != Some(NetworkPlace::Main) {
        stills.extend(network_diagram(store).map(|it| Still::of_network(&it)));
    }
    if inside.is_none() && screen.presents_inside() {
        inside = of_inspected_node(scene, screen, &store.playback, Click::Nothing);
    }
    stills.extend(inside.map(|it| it.still(store.locale()).fitted(sizes.logs)));
    if screen.has_chart_as_timeline() {
        stills.extend(chart_timeline(store).map(|it| it.drawing.still()));
    }
    if screen.presents_chart() || screen.shows_tabs() && screen.tab() == Tab::Chart {
        stills.extend(chart(store).drawing.map(|it| it.still()));
    }
    stills
}
