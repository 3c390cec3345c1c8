//! The route of a message from its sender's queue to its receiver's `Step`, as the Why panel and
//! the Network tab show it.

use crate::action::{Action, Why};
use crate::i18n::keys;
use crate::view_model::Scene;
use causes::route::{Place, Route, Stop};

/// The places that a message has passed and has yet to pass, in order.
pub type RouteVm = Vec<StopVm>;

/// A place on a route.
#[derive(Clone, Debug, PartialEq)]
pub struct StopVm {
    pub name: String,
    pub time: String,
    /// Opens the code that handles the message there. `None` until the message gets there.
    pub action: Option<Action>,
}

pub(crate) fn route(scene: Scene, route: &Route) -> RouteVm {
    let name = |place| match place {
        Place::Queue(_) if route.waits_for_append => "msgsAfterAppend".to_owned(),
        Place::Queue(_) => "msgs".to_owned(),
        Place::Ready => "Ready".to_owned(),
        Place::Transport => "Send".to_owned(),
        Place::Step => "Step".to_owned(),
        Place::Lost => scene.text(keys::ROUTE_LOST),
    };
    let reached = route.stops.iter().map(|stop: &Stop| StopVm {
        name: name(stop.place),
        time: if stop.position == scene.position() {
            scene.text(keys::ROUTE_NOW)
        } else {
            scene.moment(stop.position, stop.at_ms)
        },
        action: Some(Why::Stop(*stop).into()),
    });
    let is_ahead = |place: &Place| {
        let is_skipped = *place == Place::Transport && route.is_to_self();
        !route.has_ended() && !is_skipped && route.stops.iter().all(|stop| stop.place != *place)
    };
    let places = [Place::Ready, Place::Transport, Place::Step].into_iter();
    let ahead = places.filter(is_ahead).map(|place| StopVm {
        name: name(place),
        time: scene.text(keys::ROUTE_NOT_YET),
        action: None,
    });
    reached.chain(ahead).collect()
}
