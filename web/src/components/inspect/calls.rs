//! The Calls tab: the tree of calls or the drawing of the node, and the way into the source.

use super::inside::inside;
use super::load_texts::LoadTexts;
use crate::components::widgets::button::on_click;
use crate::components::widgets::handlers::{filter_map_event, on_hover};
use crate::components::widgets::props::Props;
use crate::components::widgets::scroller::{Target, use_scroller};
use diagram::style::{hue, hue_class};
use model::action::{Hover, Select, Table};
use model::i18n::{Locale, keys};
use model::view_model::inspect::calls::{CallRowVm, CallsVm, TreeSize};
use std::sync::atomic::{AtomicU32, Ordering};
use web_sys::Element;
use yew::prelude::*;

/// The indentation stops growing at this depth, so that deep calls keep room for their text.
const MAX_INDENT: usize = 12;
const ACTIVE_ROW: Target = Target { selector: ".is-active", margin: 24.0 };

static ELEMENT_COUNT: AtomicU32 = AtomicU32::new(0);

/// Returns a prefix for element ids, which must be unique even with several apps in one document.
#[hook]
pub(super) fn use_id_prefix() -> String {
    let number = use_memo((), |()| ELEMENT_COUNT.fetch_add(1, Ordering::Relaxed));
    format!("raftglass-row-{number}")
}

/// Renders the Calls tab.
pub(crate) fn calls(props: &Props<CallsVm>) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    html! {
        <div class={classes!("calls", vm.is_empty().then_some("is-empty"), vm.inside.is_some().then_some("has-inside"))} data-name="calls">
            // The tab is open on many first visits, which should not pay for texts they do not
            // show.
            if !vm.is_empty() {
                <LoadTexts table={Table::Source} locale={props.locale} dispatch={dispatch.clone()} />
                <LoadTexts table={Table::Functions} locale={props.locale} dispatch={dispatch.clone()} />
                if let Some(drawing) = &vm.inside {
                    { inside(drawing, props.locale, dispatch) }
                } else {
                    <Tree ..props.with_vm(&props.vm) />
                }
            }
            if let Some(note) = &vm.note {
                <p class="note" data-name="calls-note">{ note.clone() }</p>
            }
            if let Some(button) = &vm.button {
                <button type="button" class="button show-source" data-name="show-source" onclick={on_click(dispatch, button.action.clone())}>
                    <span>{ button.label.clone() }{ " " }<code>{ button.function }</code></span><span aria-hidden="true">{ "›" }</span>
                </button>
            }
        </div>
    }
}

/// Renders the rows and keeps the selected one in view. The tree takes the focus as a whole.
#[component]
fn Tree(props: &Props<CallsVm>) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    let (scroller, prefix) = (use_scroller(), use_id_prefix());
    let selected = vm.rows.iter().position(|row| row.is_selected).unwrap_or(0);
    // The arrow keys move through a summary without opening the source. They start again from the
    // selected row when the rows change.
    let moved = use_state(|| None);
    let active = match &*moved {
        Some((rows, at)) if *rows == props.vm => *at,
        _ => selected,
    };
    use_effect({
        let scroller = scroller.clone();
        move || scroller.reveal(ACTIVE_ROW).unwrap_or_default()
    });
    let onkeydown = {
        let (props, moved) = (props.with_vm(&props.vm), moved.clone());

        move |event: KeyboardEvent| {
            let rows = &props.vm.rows;
            let is_summary = props.vm.size == TreeSize::Summary;
            let at = match event.key().as_str() {
                "ArrowUp" if is_summary => active.saturating_sub(1),
                "ArrowDown" if is_summary => (active + 1).min(rows.len() - 1),
                "Home" => 0,
                "End" => rows.len() - 1,
                "Enter" => active,
                _ => return,
            };
            event.prevent_default();

            if is_summary && event.key() != "Enter" {
                moved.set(Some((props.vm.clone(), at)));
                props.dispatch.emit(Select::Hover(Some(Hover::Call(Some(rows[at].call)))).into());
            } else {
                props.dispatch.emit(rows[at].action.clone());
            }
        }
    };
    let onfocus = filter_map_event(dispatch, |event: FocusEvent| {
        let by_keyboard =
            event.target_unchecked_into::<Element>().matches(":focus-visible").ok()?;
        by_keyboard.then(|| Select::Hover(Some(Hover::Call(None))).into())
    });
    let row = |(at, item): (usize, &CallRowVm)| {
        let class = classes!("call", (at == active).then_some("is-active"));
        html! {
            <div id={format!("{prefix}-{at}")} {class} role="treeitem" aria-level={(item.depth + 1).to_string()} aria-selected={item.is_selected.to_string()}
                data-call={item.name.clone()} title={item.explanation} onclick={on_click(dispatch, item.action.clone())}
                onpointerenter={on_hover(dispatch, Some(Hover::Call(Some(item.call))))}>{ call(item, props.locale) }</div>
        }
    };
    html! {
        <div ref={scroller.pane} class={classes!("calls__tree", (vm.size == TreeSize::Summary).then_some("is-summary"))} role="tree" tabindex="0" data-name="call-tree"
            aria-label={props.text(keys::CALLS_TREE)} aria-activedescendant={format!("{prefix}-{active}")} {onkeydown} {onfocus}
            onblur={dispatch.reform(|_| Select::Hover(None).into())} onpointerleave={on_hover(dispatch, None)}>
            <div role="none">{ for vm.rows.iter().enumerate().map(row) }</div>
        </div>
    }
}

fn call(row: &CallRowVm, locale: Locale) -> Html {
    html! {
        <>
            <span class="call__node">
                if let Some((node, term)) = &row.node { <b class={hue_class(hue(*term))}>{ node.clone() }</b> }
            </span>
            <span class="call__indent">{ str::repeat(" ", row.depth.min(MAX_INDENT).saturating_sub(1)) }</span>
            <span class="call__text">
                <b class={classes!(row.is_part.then_some("is-part"))}>{ row.name.clone() }</b>{ row.arguments.clone() }
            </span>
            if let Some(channel) = row.channel { <mark class="channel">{ channel }</mark> }
            if row.is_host { { host_tag(locale) } }
            if let Some(result) = &row.result { <span class="call__result">{ format!("→\u{a0}{result}") }</span> }
            if let Some(change) = &row.change { <span class="call__result code-value is-change">{ change.clone() }</span> }
        </>
    }
}

/// Renders the tag that marks the simulator's version of a function.
pub(super) fn host_tag(locale: Locale) -> Html {
    html! { <span class="host-tag">{ locale.get(keys::SOURCE_SIMULATOR).into_owned() }</span> }
}
