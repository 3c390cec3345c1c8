//! Builds the drawing of the network from the store.
#[cfg(test)]
mod tests;

use super::fault_summary;
use crate::action::{LinkChoice, Panel};
use crate::i18n::keys;
use crate::store::Store;
use crate::store::run::faults::partition::Side;
use crate::store::screen::network::NetworkPlace;
use crate::store::screen::sizes::Size;
use crate::view_model::log_diagram::{audience, request, timing};
use diagram::request::Audience;
use diagram::request::look::Diagram;
use diagram::request::network::NetworkChoices;
use diagram::{Marks, Movement, NetworkVm};
use std::rc::Rc;

/// With less room at a desk, a card leaves the drawing out. A slide needs half as much again.
const MIN_SIZE_ON_CARD: Size = Size::new(240.0, 140.0);

/// Returns the size of the drawing, if it is on screen.
pub(crate) fn size_on_screen(store: &Store, audience: Audience) -> Option<Size> {
    let (place, size) = (store.screen().network_place()?, store.view.sizes.network_diagram);
    let zoom = if audience == Audience::Room { 1.5 } else { store.view.type_scale() };
    let has_room = size.width >= MIN_SIZE_ON_CARD.width * zoom
        && size.height >= MIN_SIZE_ON_CARD.height * zoom;
    (has_room || place != NetworkPlace::Card).then_some(size)
}

/// Draws the network, if it is on screen.
pub(crate) fn network_diagram(store: &Store) -> Option<Rc<NetworkVm>> {
    Some(network_of_size(store, size_on_screen(store, audience(store))?))
}

pub(crate) fn network_of_size(store: &Store, size: Size) -> Rc<NetworkVm> {
    let mut request = request(store, size);
    request.look.diagram = Diagram::Network;
    let Marks::Network(vm) = diagram::draw(&request) else {
        unreachable!("the request is for the network");
    };
    described(store, vm)
}

/// Adds the drawing's name and the faults to its description, and the timing of its animations.
pub(crate) fn described(store: &Store, mut vm: Rc<NetworkVm>) -> Rc<NetworkVm> {
    let (scene, own) = (store.scene(), Rc::make_mut(&mut vm));
    let faults = fault_summary(scene).unwrap_or_default();
    let mut parts = vec![scene.text(keys::PICTURE_RING_LABEL), faults, own.description.clone()];
    parts.retain(|part| !part.is_empty());
    (own.description, own.timing) = (parts.join(" · "), timing(scene, &store.playback));
    vm
}

/// Returns the messages and the timers of the current step, if the drawing moves with the clock.
pub fn movement(store: &Store) -> Option<Movement> {
    let screen = store.screen();
    screen.network_place()?;
    let is_moving = store.playback.is_playing() && !store.playback.has_reduced_motion();
    is_moving.then(|| {
        let movement =
            Movement::of_playing_run(&store.run.timeline, store.locale(), &screen.look());
        if has_only_dots(store) { movement.with_replication_as_dots() } else { movement }
    })
}

fn has_only_dots(store: &Store) -> bool {
    store.playback.is_streaming(&store.run) && store.playback.speed(&store.run).outruns_labels()
}

pub(crate) fn network_choices(store: &Store) -> NetworkChoices {
    let (screen, draft) = (store.screen(), &store.selection.partition);
    let offers = screen.offers;
    let has_place_for_links = screen.shows_tabs() || offers.panels.offered.has(Panel::Links);
    let mut choices = NetworkChoices {
        share: screen.network_share(),
        has_replication_as_dots: has_only_dots(store),
        offers_links: offers.actions.accepts_input && has_place_for_links,
        ..NetworkChoices::default()
    };
    let shows_controls = match screen.panel() {
        Some(panel) => panel == Panel::Links,
        None => store.selection.link.is_some() && screen.shows_tabs(),
    };
    if shows_controls && let LinkChoice::Between(a, b) = store.selection.shown_link(&store.run) {
        choices.link = Some((a, b));
    }
    if screen.edits_partition() {
        for side in [Side::A, Side::B] {
            let nodes = draft.nodes_on(Some(side), &store.run);
            choices.sides.extend(nodes.into_iter().map(|node| (node, side.letter())));
        }
        choices.planned_cuts = draft.cuts(&store.run);
    }
    choices
}
