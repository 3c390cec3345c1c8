//! The logs pane: a ruler, a lane for each node, and a table for screen readers.
mod beliefs;
pub mod cells;
mod head;
mod lane;
mod outcome;
mod ruler;

use super::flights::Flights;
use super::handlers::handler;
use super::hatches;
use super::props::Props;
use crate::action::{Action, Select};
use crate::components::memo::{keyed, memo};
use crate::view_model::logs::{FlightsVm, LogsVm, TableVm};
use crate::view_model::mark::hue_class;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

pub fn pane(props: &Props<LogsVm>) -> Html {
    let vm = &props.vm;
    let frame = vm.frame;
    let tab_stop = vm.lanes.iter().position(|lane| lane.selected).unwrap_or(0);
    let asks_index = vm.lanes.iter().any(|lane| lane.asks_index);
    let onkeydown = handler(&props.dispatch, selection_key);
    html! {
        <div class={classes!("logs", format!("zoom-{}", frame.zoom), (frame.margin < 20).then_some("is-slim"))} role="group" aria-label={vm.label.clone()}>
            { memo((), hatches::hatches) }
            { memo(ruler::RulerProps { ruler: vm.ruler.clone(), width: frame.width, answer: asks_index.then(|| props.dispatch.clone()) }, ruler::ruler) }
            <div class="logs__field">
                { threads(&vm.flights) }
                <div class="logs__lanes" role="listbox" aria-label={vm.label.clone()} {onkeydown}>
                    for (place, lane) in vm.lanes.iter().enumerate() {
                        if let Some((_, text)) = vm.cut.as_ref().filter(|(at, _)| *at == place) {
                            <p class="logs__cut" key="cut" aria-hidden="true">{ zigzag() }{ text }{ zigzag() }</p>
                        }
                        { keyed(lane.id, lane::LaneProps { lane: lane.clone(), frame, is_tab_stop: place == tab_stop, dispatch: props.dispatch.clone() }, lane::lane) }
                    }
                </div>
                <Flights vm={vm.flights.clone()} tempo={vm.tempo} dispatch={props.dispatch.clone()} />
            </div>
            { memo(vm.table.clone(), table) }
        </div>
    }
}

/// Lines from the messages to their other ends, behind the cells.
fn threads(vm: &FlightsVm) -> Html {
    html! {
        <svg class="threads" width="1" height="1" viewBox="0 0 1 1" overflow="visible" aria-hidden="true">
            <path class="wire" d={vm.wire.clone()} />
            for thread in vm.threads.iter() {
                <path class={classes!("thread", hue_class(thread.hue), thread.lost.then_some("is-lost"))} d={thread.path.clone()} />
            }
        </svg>
    }
}

/// Wider than any page; the excess is clipped.
fn zigzag() -> Html {
    html! { <svg height="9"><path d={format!("M0 7{}", "l4 -5l4 5".repeat(200))} /></svg> }
}

/// Arrow keys move between nodes and select them; Enter and Space toggle the selection of the focused node.
fn selection_key(event: KeyboardEvent) -> Option<Action> {
    let focused = event.target()?.dyn_into::<HtmlElement>().ok()?;
    let heads = focused
        .closest("[role=listbox]")
        .ok()??
        .query_selector_all("[role=option]")
        .ok()?;
    let heads: Vec<HtmlElement> = (0..heads.length())
        .filter_map(|at| heads.get(at)?.dyn_into().ok())
        .collect();
    let at = heads.iter().position(|head| *head == focused)?;
    let next = match &*event.key() {
        "ArrowDown" => heads.get(at + 1)?,
        "ArrowUp" => heads.get(at.checked_sub(1)?)?,
        "Enter" | " " => &focused,
        _ => return None,
    };
    event.prevent_default();
    let _ = next.focus();
    let node = next.get_attribute("data-node")?.parse().ok()?;
    Some(Action::Select(match *next == focused {
        true => Select::Press(node),
        false => Select::Node(Some(node)),
    }))
}

fn table(table: &Rc<TableVm>) -> Html {
    html! {
        <div class="hidden">
            <table>
                <caption>{ &table.caption }</caption>
                <thead>
                    <tr>{ for table.columns.iter().map(|name| html! { <th scope="col">{ name }</th> }) }</tr>
                </thead>
                <tbody>
                    { for table.rows.iter().map(|row| html! {
                        <tr>{ for row.iter().enumerate().map(fact) }</tr>
                    }) }
                </tbody>
            </table>
        </div>
    }
}

fn fact((at, text): (usize, &String)) -> Html {
    match at {
        0 => html! { <th scope="row">{ text }</th> },
        _ => html! { <td>{ text }</td> },
    }
}
