//! Draws the stops of a figure with a store of its own, so that nothing depends on the app's
//! window, selection or panels.

use super::{FigureVm, StopVm, Width};
use crate::action::{Time, View};
use crate::i18n::Locale;
use crate::store::Store;
use crate::store::base::prefs::Tab;
use crate::store::screen::figure::{Figure, FigureStop, StopKind};
use crate::view_model::inspect::source::{figure::code, sentence::sentence};
use crate::view_model::log_diagram::request;
use crate::view_model::menu::settings::disabled_rules_warning;
use crate::view_model::narration::narration;
use crate::view_model::page::embed::split_sentences;
use crate::view_model::page::main_pane::main_pane;
use crate::view_model::rich_text::plain;
use causes::calls::AtCall;
use diagram::Marks;
use diagram::request::inspected::Inspected;
use diagram::request::layers::Layer;
use diagram::request::look::Diagram;
use diagram::request::moment::Call;
use diagram::request::room::Fit;
use diagram::{Demand, PaneSize, Request, Still};
use raft_core::StateType;

impl Width {
    /// Returns the room for a diagram in a figure of 700 or 360 px. Logs and Storage take only the
    /// height that they need.
    fn pane(self, diagram: Diagram) -> PaneSize {
        let (width, backoff_height) = match self {
            Width::Wide => (680.0, 400.0),
            Width::Narrow => (342.0, 470.0),
        };
        let height = match diagram {
            Diagram::Logs | Diagram::Storage => 4_000.0,
            Diagram::Backoff => backoff_height,
            Diagram::Network => 360.0,
        };
        PaneSize::new(width, height)
    }

    /// Returns the length of the longest function that is shown whole. Narrow lines wrap.
    fn max_code_lines(self) -> usize {
        match self {
            Width::Wide => 20,
            Width::Narrow => 10,
        }
    }
}

pub(super) fn draw(figure: &Figure, locale: Locale, width: Width) -> FigureVm {
    let (mut store, mut stops) = (Store::of_figure(figure, locale), Vec::new());
    each_diagram(&mut store, figure, width, &mut |store, stop, diagram| {
        stops.push(with_words(store, stop, diagram.still(), width));
    });
    // A node can join, and a fold can widen the logs.
    let most = |length: fn(&Still) -> i32| stops.iter().map(|it| length(&it.picture)).max();
    let size = most(|it| it.width).zip(most(|it| it.height)).unwrap_or_default();
    for stop in &mut stops {
        (stop.picture.width, stop.picture.height) = size;
    }
    store.go_to_stop(figure.stops[0]);
    let warning = disabled_rules_warning(store.scene());
    FigureVm { stops, warning, link: link(store, figure) }
}

/// Returns the query and the fragment that open the first stop, at which `store` must be.
fn link(mut store: Store, figure: &Figure) -> Option<String> {
    if let Some(end) = figure.link_end {
        store.run = store.run.until(end);
        store.reduce(Time::Seek(end));
        // The link of a trace or an etcd test script has its whole text.
        if !store.lab().is_interactive() && store.lab().peek().is_some() {
            return None;
        }
        store.go_to_stop(figure.stops[0]);
    }
    if figure.call.is_some() {
        store.reduce(View::OpenTab(Tab::Calls));
        store.selection.source.is_open = true;
    }
    store.screen().share_query(&store.playback).ok()
}

/// Takes the figure's `store` to each stop, and calls `visit` with the diagram there. Logs and
/// Storage first find the room that all stops need, so that nothing moves between them.
pub(super) fn each_diagram(
    store: &mut Store,
    figure: &Figure,
    width: Width,
    visit: &mut dyn FnMut(&Store, FigureStop, Marks),
) {
    let size = width.pane(figure.choice.diagram);
    let has_lanes = matches!(figure.choice.diagram, Diagram::Logs | Diagram::Storage);
    let mut demand = None;
    for &stop in figure.stops.iter().filter(|_| has_lanes) {
        store.go_to_stop(stop);
        with_request(store, stop, size, &mut |it| {
            demand = Some(Demand::of_series(&it, demand.take()))
        });
    }
    for &stop in &figure.stops {
        store.go_to_stop(stop);
        if !has_lanes {
            visit(store, stop, main_pane(store, size));
            continue;
        }
        with_request(store, stop, size, &mut |mut request| {
            request.room.reserved.clone_from(&demand);
            visit(store, stop, diagram::draw(&request));
        });
    }
}

/// Calls `visit` with the request for the lanes of a stop, which can borrow the state within a
/// call. They are no larger than their content, and leave out the nodes outside the focus.
fn with_request(store: &Store, stop: FigureStop, size: PaneSize, visit: &mut dyn FnMut(Request)) {
    let mut request = request(store, size);
    let focus = &request.look.focus;
    request.selection.shown_nodes = (!focus.is_empty()).then(|| focus.clone());
    (request.room.fit, request.room.prefers_commands) = (Fit::Natural, true);
    if request.look.diagram == Diagram::Logs {
        request.look.withheld.insert(Layer::Ready);
    }
    let StopKind::Line(reach) = stop.kind else { return visit(request) };
    let step = store.run.step_calls();
    let labs = step.before.as_ref().map(|before| [before, store.lab()]);
    let Some(state) = &labs.and_then(|labs| AtCall::within(&step.calls, reach, labs)) else {
        return visit(request);
    };
    // A follower's function knows nothing of its leader's `Progress`.
    if state.left.view.role != StateType::Leader {
        request.look.withheld.insert(Layer::Progress);
    }
    visit(request.within(Call { calls: &step.calls, reach, state }, Inspected::default()));
}

fn with_words(store: &Store, stop: FigureStop, picture: Still, width: Width) -> StopVm {
    let scene = store.scene();
    if let StopKind::Line(reach) = stop.kind {
        let headline = sentence(scene, &store.playback).map(|it| it.text).unwrap_or_default();
        let code = code(scene.locale, &store.run.step_calls(), reach, width.max_code_lines())
            .filter(|_| store.screen().look().shows(Layer::Code));
        return StopVm { picture, code, headline, reason: String::new() };
    }
    let told = narration(scene, store.screen(), &store.playback, &store.selection);
    let mut sentences =
        [&told.explanation].into_iter().chain(&told.after).flat_map(|it| split_sentences(it));
    let reason = sentences.next().map(|it| plain(&it)).unwrap_or_default();
    StopVm {
        picture,
        code: None,
        headline: plain(&told.headline),
        reason: reason.trim().to_owned(),
    }
}
