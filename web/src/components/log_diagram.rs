//! The logs pane: a ruler, a lane for each node, what spans the lanes, and a table for screen
//! readers.
pub(crate) mod drawing;
mod focus_sign;
pub(crate) mod hatches;
mod lane;
pub(crate) mod legend;
pub(crate) mod marker_actions;
pub(crate) mod message_layer;
pub(super) mod pointer;
mod text;

use crate::components::network::gliding_nodes::GlidingNodes;
use crate::components::widgets::deferred::{Part, Redraw};
use crate::components::widgets::handlers::{filter_map_event, on_hover};
use crate::components::widgets::memo::{keyed, memo};
use crate::components::widgets::props::Props;
use crate::components::widgets::px::px;
use diagram::{DiagramVm, Drawing, LaneVm, Point, Rect, RingVm};
use drawing::{Canvas, canvas, svg};
use focus_sign::FocusSign;
use message_layer::MessageLayer;
use model::action::{Action, Select, Time};
use model::view_model::page::main_pane::FocusVm;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

/// Renders the logs pane. One handler of each kind serves all marks, because a handler for each
/// would have to be replaced in every redraw.
pub(crate) fn pane(props: &Props<DiagramVm>, focus: Option<&FocusVm>, redraw: Redraw) -> Html {
    let (vm, dispatch) = (&props.vm, &props.dispatch);
    let tab_stop_row = vm.lanes.iter().position(|lane| lane.head.is_selected).unwrap_or(0);
    let timers = Timers {
        canvas: Canvas::of(&vm.overlay),
        rings: vm.rings.clone(),
        hovered_column: vm.hovered_column,
    };
    let top = |lane: &LaneVm| Point::new(0, vm.scale.to_hundredths_of_pixel(lane.top) / 100);
    let places = Vec::from_iter(vm.lanes.iter().map(|lane| (lane.head.node, top(lane))));
    html! {
        <div class={classes!("logs", vm.timing.is_animated.then_some("is-animated"))} role="group" aria-label={vm.label.clone()} onclick={filter_map_event(dispatch, pointer::on_click)}
            onpointerover={pointer::on_move(dispatch, vm.hovered_column.is_some())} onpointerleave={on_hover(dispatch, None)}>
            { memo((), hatches::hatches) }
            <div class="logs__ruler" onkeydown={filter_map_event(dispatch, pointer::on_key)}>{ memo(Ruler(vm.ruler.clone()), ruler) }</div>
            <div class="logs__field">
                <div class="logs__lanes" role="listbox" aria-label={vm.text.nodes.caption.clone()} onkeydown={filter_map_event(dispatch, on_selection_key)}>
                    for (row, lane) in vm.lanes.iter().enumerate() {
                        { keyed(lane.head.node, lane::LaneProps { lane: lane.clone(), is_tab_stop: row == tab_stop_row, sign: focus.map(|it| FocusSign::of(lane, it, props.locale)), dispatch: dispatch.clone() }, lane::lane) }
                    }
                </div>
                { redraw.part(Part::Overlay, html! { <>{ memo(vm.overlay.clone(), overlay) }{ memo(timers, rings) }</> }) }
                { redraw.part(Part::Messages, html! { <MessageLayer vm={vm.messages.clone()} timing={vm.timing} dispatch={dispatch.clone()} /> }) }
            </div>
            <GlidingNodes {places} selector="[data-lane='#']" is_animated={vm.timing.is_animated} />
            if let Some(history) = &vm.history {
                <div class="logs__foot" data-name="history">{ svg("", history) }</div>
            }
            { redraw.part(Part::Table, memo(vm.text.clone(), text::text)) }
        </div>
    }
}

#[derive(PartialEq)]
struct Ruler(Rc<Drawing>);

fn ruler(Ruler(drawing): &Ruler) -> Html {
    drawing::svg_with_buttons("ruler", drawing)
}

fn overlay(drawing: &Rc<Drawing>) -> Html {
    svg("logs__overlay", drawing)
}

/// What changes without a step.
#[derive(PartialEq)]
struct Timers {
    canvas: Canvas,
    rings: Vec<RingVm>,
    hovered_column: Option<Rect>,
}

fn rings(timers: &Timers) -> Html {
    let ring = |RingVm { node, centre, radius, percent }: &RingVm| {
        html! {
            <circle key={*node} class="badge__timer" r={px(radius)} pathLength="100" stroke-dasharray={format!("{percent} 100")}
                transform={format!("translate({} {}) rotate(-90)", centre.x, centre.y)} />
        }
    };
    let content = html! {
        <>
            if let Some(area) = timers.hovered_column { { drawing::rect("column-highlight", area) } }
            <g>{ for timers.rings.iter().map(ring) }</g>
        </>
    };
    canvas("logs__overlay", timers.canvas, content)
}

/// Handles a key in a list of nodes. The arrow keys select the adjacent node, and Enter toggles
/// the selection of the focused node. Space selects it or, if it is selected, plays as usual.
pub(super) fn on_selection_key(event: KeyboardEvent) -> Option<Action> {
    // The options of the network are SVG elements, which have the same methods.
    let focused: HtmlElement = event.target()?.unchecked_into();
    let heads =
        focused.closest("[role=listbox]").ok()??.query_selector_all("[role=option]").ok()?;
    let heads: Vec<HtmlElement> =
        (0..heads.length()).filter_map(|at| Some(heads.get(at)?.unchecked_into())).collect();
    let at = heads.iter().position(|head| *head == focused)?;
    let next = match &*event.key() {
        "ArrowDown" => heads.get(at + 1)?,
        "ArrowUp" => heads.get(at.checked_sub(1)?)?,
        " " if focused.get_attribute("aria-selected")? == "true" => {
            event.prevent_default();
            return Some(Time::TogglePlay.into());
        }
        "Enter" | " " => &focused,
        _ => return None,
    };
    event.prevent_default();
    let _ = next.focus();
    if *next == focused {
        return pointer::click_on_lane(&event);
    }
    Some(Select::Node(Some(next.get_attribute("data-node")?.parse().ok()?)).into())
}
