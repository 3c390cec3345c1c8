//! The Calls tab: the controls, the tree of calls, and the selected call's source.

mod scroller;
mod source;

use super::button::on_click;
use super::handlers::filter_map_event;
use super::load_texts::LoadTexts;
use super::props::Props;
use model::action::{Action, Direction, Select, Table, View};
use model::i18n::keys;
use model::store::calls::CallChoice;
use model::view_model::calls::{CallRowVm, CallsVm};
use scroller::{Target, use_scroller};
use std::sync::atomic::{AtomicU32, Ordering};
use yew::prelude::*;

/// The indentation stops growing at this depth, so that deep calls keep room for their text.
const MAX_INDENT: usize = 12;
const SELECTED_CALL: Target = Target {
    selector: "[aria-selected=true]",
    margin: 22.0,
};
/// The wide margin shows the steps before this one when the list opens.
const LAST_EARLIER_STEP: Target = Target {
    selector: ".call--earlier:last-child",
    margin: 72.0,
};

/// Numbers the trees, because element ids must be unique even with several apps in one document.
static TREE_COUNT: AtomicU32 = AtomicU32::new(0);

/// Renders the Calls tab. `tools` are further controls for its top row.
pub(crate) fn calls(props: Props<CallsVm>, tools: Html) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    let note = vm
        .note
        .as_ref()
        .map(|note| html! { <p class="note" data-name="calls-note">{ note.clone() }</p> });
    if vm.is_trace {
        return note.unwrap_or_default();
    }
    let adjacent = |name: &'static str, key, arrow: &'static str, direction| {
        let onclick = on_click(dispatch, Select::Call(CallChoice::Adjacent(direction)));
        html! { <button type="button" class="button" data-name={name} title={props.text(key)} aria-label={props.text(key)} {onclick}>{ arrow }</button> }
    };
    let is_empty = vm.rows.is_empty() && vm.earlier.is_none();
    html! {
        <div class={classes!("calls", is_empty.then_some("is-empty"))} data-name="calls">
            // The tab is open on many first visits, which should not pay for texts they do not
            // show.
            if !is_empty {
                <LoadTexts table={Table::Source} locale={props.locale} dispatch={dispatch.clone()} />
                <LoadTexts table={Table::Functions} locale={props.locale} dispatch={dispatch.clone()} />
            }
            <div class="calls__bar">
                { adjacent("previous-call", keys::CALLS_PREVIOUS, "↑", Direction::Previous) }
                { adjacent("next-call", keys::CALLS_NEXT, "↓", Direction::Next) }
                <button type="button" class="button" data-name="earlier-calls" title={props.text(keys::CALLS_EARLIER_HELP)} aria-pressed={vm.earlier.is_some().to_string()}
                    onclick={on_click(dispatch, View::ToggleEarlierCalls)}>{ props.text(keys::CALLS_EARLIER) }</button>
                { tools }
            </div>
            <Tree ..props.with_vm(&props.vm) />
            if let Some(note) = note {
                { note }
            }
        </div>
    }
}

/// Renders the earlier steps, the tree and the source, and keeps the selected call in view.
#[component]
fn Tree(props: &Props<CallsVm>) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    let scroller = use_scroller();
    let is_enlarged = use_state(|| false);
    let number = *use_mut_ref(|| TREE_COUNT.fetch_add(1, Ordering::Relaxed)).borrow();
    use_effect({
        let scroller = scroller.clone();
        move || scroller.reveal(SELECTED_CALL).unwrap_or_default()
    });
    // This runs second, so a list that has just been opened comes into view.
    use_effect_with(vm.earlier.is_some(), {
        let scroller = scroller.clone();
        move |_| scroller.reveal(LAST_EARLIER_STEP).unwrap_or_default()
    });
    let id = |row: &CallRowVm| format!("raftglass-call-{number}-{}", row.index);
    let item = |row: &CallRowVm| {
        html! {
            <div id={id(row)} class="call" role="treeitem" aria-level={(row.depth + 1).to_string()} aria-selected={row.is_selected.to_string()}
                data-call={row.name} title={row.explanation} onclick={on_click(dispatch, select(row))}>{ row_content(row) }</div>
        }
    };
    let earlier = |row: &CallRowVm| {
        html! { <button type="button" class="call call--earlier" title={row.explanation} onclick={on_click(dispatch, select(row))}>{ row_content(row) }</button> }
    };
    let (first, last) = (vm.rows.first().map(select), vm.rows.last().map(select));
    // The arrow keys are shortcuts of the whole app, so the tree only adds Home and End.
    let onkeydown = filter_map_event(dispatch, move |event: KeyboardEvent| {
        let action = match event.key().as_str() {
            "Home" => first.clone(),
            "End" => last.clone(),
            _ => None,
        };
        action.inspect(|_| event.prevent_default())
    });
    html! {
        <>
            <div ref={scroller.pane} class={classes!("calls__tree", is_enlarged.then_some("is-collapsed"))}>
                <div>
                    <div class="calls__earlier">{ for vm.earlier.iter().flatten().map(earlier) }</div>
                    if let Some(selected) = vm.rows.iter().find(|row| row.is_selected) {
                        <div role="tree" tabindex="0" data-name="call-tree" aria-label={props.text(keys::CALLS_TREE)} aria-activedescendant={id(selected)} {onkeydown}>
                            { for vm.rows.iter().map(item) }
                        </div>
                    }
                </div>
            </div>
            if let Some(selected) = &vm.selected {
                <source::SelectedCall call={props.with_vm(selected)} {is_enlarged} />
            }
        </>
    }
}

fn select(row: &CallRowVm) -> Action {
    let (position, index) = (row.position, row.index);
    Select::Call(CallChoice::At { position, index }).into()
}

fn row_content(row: &CallRowVm) -> Html {
    html! {
        <>
            <span class="call__node">{ row.node.clone() }</span>
            <span class="code-indent">{ str::repeat(" ", row.depth.min(MAX_INDENT)) }</span>
            <span class="call__text">
                <b class={classes!(row.is_part.then_some("is-part"))}>{ row.name }</b>{ row.arguments.clone() }
                if let Some(result) = &row.result {
                    { " " }<span class="call__result">{ format!("→\u{a0}{result}") }</span>
                }
            </span>
        </>
    }
}
