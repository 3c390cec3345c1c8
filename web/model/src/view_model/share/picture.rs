//! The diagrams of an exported picture.

use super::figure::player;
use crate::store::Store;
use crate::store::screen::network::NetworkPlace;
use crate::view_model::inspect::inside::in_place_of_logs;
use crate::view_model::network::drawing::network_diagram;
use crate::view_model::page::main_pane::main_pane;
use diagram::Still;

/// Returns the diagrams on the screen: that of a figure or of the main pane, and the network if it
/// is drawn elsewhere.
pub fn diagrams(store: &Store) -> Vec<Still> {
    if let Some(player) = player(store) {
        return vec![player.figure.stops[player.stop].picture.clone()];
    }
    let (screen, mut stills) = (store.screen(), Vec::new());
    let has_inside = in_place_of_logs(store.scene(), screen, &store.playback).is_some();
    if screen.offers.page.has_logs && !has_inside && !store.study.shows_title_slide() {
        stills.push(main_pane(store, store.view.sizes.logs).still());
    }
    if screen.network_place() != Some(NetworkPlace::Main) {
        stills.extend(network_diagram(store).map(|it| Still::of_network(&it)));
    }
    stills
}
