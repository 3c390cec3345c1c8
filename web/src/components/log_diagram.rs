//! The logs pane: a ruler, a lane for each node, what spans the lanes, and a table for screen
//! readers.
pub(crate) mod cells;
pub(crate) mod client;
pub(crate) mod counts;
pub(crate) mod foot;
mod head;
mod hops;
pub(crate) mod label;
mod lane;
mod progress;
mod rejection;
mod ruler;
pub(crate) mod side;
mod text;
mod watch;

use super::deferred::{Part, Redraw};
use super::handlers::filter_map_event;
use super::hatches;
use super::message_layer::MessageLayer;
use super::props::Props;
use super::px::{px, view_box};
use crate::components::memo::{keyed, memo};
use diagram::DiagramVm;
use model::action::{Action, Select, Time};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

/// Renders the logs pane.
pub(crate) fn pane(props: &Props<DiagramVm>, redraw: Redraw) -> Html {
    let vm = &props.vm;
    let geometry = vm.geometry;
    let tab_stop_row = vm.lanes.iter().position(|lane| lane.selected).unwrap_or(0);
    let asks_index = vm.lanes.iter().any(|lane| lane.asks_index);
    let onkeydown = filter_map_event(&props.dispatch, on_selection_key);
    html! {
        <div class={classes!("logs", geometry.table().map(|_| "has-table"), format!("zoom-{}", geometry.zoom), format!("font-{}", geometry.font))} role="group" aria-label={vm.label.clone()}>
            { memo((), hatches::hatches) }
            { memo(ruler::RulerProps { ruler: vm.ruler.clone(), geometry, asks_index, dispatch: props.dispatch.clone() }, ruler::ruler) }
            <div class="logs__field">
                <div class="logs__lanes" role="listbox" aria-label={vm.text.nodes.caption.clone()} {onkeydown}>
                    for (row, lane) in vm.lanes.iter().enumerate() {
                        if vm.dividers.contains(&row) {
                            <div class="logs__divider" key={format!("above-{}", lane.id)} aria-hidden="true">{ memo(geometry.lane_width(), zigzag) }</div>
                        }
                        { keyed(lane.id, (head::HeadProps { lane: lane.clone(), geometry, timer: vm.timers[row], is_tab_stop: row == tab_stop_row, dispatch: props.dispatch.clone() }, redraw), lane::lane) }
                    }
                </div>
                { redraw.part(Part::Heads, overlay(vm)) }
                { redraw.part(Part::Messages, html! { <MessageLayer vm={vm.messages.clone()} timing={vm.timing} dispatch={props.dispatch.clone()} /> }) }
            </div>
            if geometry.foot_height > 0 {
                { redraw.part(Part::Heads, memo((vm.foot.clone(), geometry), foot::foot)) }
            }
            { redraw.part(Part::Table, memo(vm.text.clone(), text::text)) }
        </div>
    }
}

/// Renders what is drawn across the lanes. Their borders leave the gutter free for the messages.
fn overlay(vm: &DiagramVm) -> Html {
    let geometry = &vm.geometry;
    let (width, height) =
        (geometry.lane_width(), vm.lanes.iter().map(|lane| lane.height).sum::<i32>());
    let rows = (1..vm.lanes.len()).filter(|row| !vm.dividers.contains(row));
    let border = |row: usize| format!("M{} {}.5H{width}", geometry.name_x, vm.lanes[row].top);
    html! {
        <>
            <svg class="logs__overlay lane-borders" width={px(width)} height={px(height)} viewBox={view_box(width, height)} aria-hidden="true">
                <path d={String::from_iter(rows.map(border))} />
            </svg>
            <svg class="logs__overlay" width={px(width)} height={px(height)} viewBox={view_box(width, height)} aria-hidden="true">
                { memo(vm.side.clone(), side::side) }
                <g>{ for vm.clients.iter().map(client::client) }</g>
            </svg>
        </>
    }
}

/// The width of one tooth of a divider.
const TOOTH_WIDTH: i32 = 8;

/// Renders the zigzag line between two sides of a partition.
fn zigzag(width: &i32) -> Html {
    let teeth = "l4 -3l4 3".repeat((width / TOOTH_WIDTH) as usize);
    html! { <svg width={px(width)} height="5" viewBox={view_box(width, 5)}><path d={format!("M0 4{teeth}")} /></svg> }
}

/// Handles a key in the list of lanes. The arrow keys select the adjacent node, and Enter toggles
/// the selection of the focused node. Space selects it or, if it is selected, plays as usual.
fn on_selection_key(event: KeyboardEvent) -> Option<Action> {
    let focused = event.target()?.dyn_into::<HtmlElement>().ok()?;
    let heads =
        focused.closest("[role=listbox]").ok()??.query_selector_all("[role=option]").ok()?;
    let heads: Vec<HtmlElement> =
        (0..heads.length()).filter_map(|at| heads.get(at)?.dyn_into().ok()).collect();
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
    let node = next.get_attribute("data-node")?.parse().ok()?;
    Some(Action::Select(if *next == focused {
        Select::ClickNode(node)
    } else {
        Select::Node(Some(node))
    }))
}
