//! Draws the diagram of the store's position.
pub(super) mod highlights;
pub(super) mod inspected;
mod named;
mod probes;
mod request;
#[cfg(test)]
mod tests;

pub(crate) use request::audience;
pub use request::request;

use super::Scene;
use crate::store::Store;
use crate::store::run::playback::Playback;
use crate::store::run::selection::calls::SelectedCall;
use crate::view_model::network::drawing::{described, size_on_screen};
use causes::calls::{AtCall, SourceTarget};
use diagram::legend::Legend;
use diagram::request::look::Diagram;
use diagram::request::moment::Call;
use diagram::{AnimationTiming, DiagramVm, Marks, PaneSize, Request};
use std::rc::Rc;

/// Returns the timing for the current step. Nothing is animated after a seek or if the user
/// prefers reduced motion.
pub(crate) fn timing(scene: Scene, playback: &Playback) -> AnimationTiming {
    let position = scene.position();
    let is_seek = !playback.is_playing() && playback.seek_target == Some(position);
    AnimationTiming { position, is_animated: !is_seek && !playback.has_reduced_motion() }
}

/// Draws the lanes for the current position, with the timing of their animations and the drawing of
/// the network beside them.
pub fn log_diagram(store: &Store, size: PaneSize) -> DiagramVm {
    let mut request = request(store, size);
    request.network.beside_lanes = size_on_screen(store, request.audience);
    match request.look.diagram {
        Diagram::Backoff => request.backoff = Some(probes::choices(store.scene(), store.screen())),
        // The network is then elsewhere on the screen.
        Diagram::Network => request.look.diagram = Diagram::Logs,
        Diagram::Logs | Diagram::Storage => {}
    }
    let Marks::Lanes(lanes) = draw_at_selected_call(store, request) else {
        unreachable!("the request is for lanes");
    };
    let mut lanes = Rc::unwrap_or_clone(lanes);
    lanes.timing = timing(store.scene(), &store.playback);
    lanes.network = lanes.network.map(|it| described(store, it));
    lanes
}

/// Returns the legend of the diagram on the screen.
pub fn legend(store: &Store) -> Legend {
    Legend::new(&request(store, store.view.sizes.logs), store.screen().switchable_layers())
}

/// Returns the number of the diagram's layers that the user has hidden.
pub fn hidden_layer_count(store: &Store) -> usize {
    store.screen().look().hidden.iter().count()
}

/// Beside the source, the logs are those that the selected call finds, or those at the line to
/// which the user has stepped.
fn draw_at_selected_call(store: &Store, request: Request) -> Marks {
    let selected =
        store.screen().source_layout().and_then(|_| store.playback.call_at_rest(&store.run));
    let Some(SelectedCall { step, index, .. }) = &selected else {
        return diagram::draw(&request);
    };
    let (calls, labs) = (&step.calls, step.before.as_ref().map(|before| [before, store.lab()]));
    let (reach, state) = match store.playback.subject(&store.run) {
        Some(SourceTarget::Line(cursor)) => {
            let reach = calls.reach_at(cursor);
            (reach, labs.and_then(|labs| AtCall::within(calls, reach, labs)))
        }
        _ => {
            let reach = calls.reach_through(calls.opening(*index));
            (reach, labs.and_then(|labs| AtCall::new(calls, *index, labs)))
        }
    };
    let Some(state) = &state else { return diagram::draw(&request) };
    let inspected = inspected::at_call(calls, *index, state);
    diagram::draw(&request.within(Call { calls, reach, state }, inspected))
}
