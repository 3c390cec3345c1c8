//! The tab list of the side panel, and the summary lines at the top of a tab.
use crate::components::widgets::button::on_click;
use crate::components::widgets::focus::focus_without_scrolling;
use crate::components::widgets::handlers::filter_map_event;
use crate::components::widgets::picker::{Picker, picker};
use crate::components::widgets::props::Props;
use model::action::{Action, View};
use model::i18n::keys;
use model::view_model::page::tabs::{SummaryVm, TabListVm, TabVm};
use web_sys::Element;
use yew::prelude::*;

/// Renders the tab list. Only the open tab is in the tab order, and the arrow keys open the others.
pub(crate) fn tab_list(props: &Props<TabListVm>) -> Html {
    let TabListVm { tabs, inspectors } = &*props.vm;
    let tab = |(at, vm): (usize, &TabVm)| {
        let list = props.vm.clone();
        html! {
            <button type="button" role="tab" class={classes!("tab", vm.has_alert.then_some("is-bad"))} data-name={format!("tab-{}", vm.name)}
                aria-selected={vm.is_open.to_string()} tabindex={if vm.is_open { "0" } else { "-1" }}
                onclick={on_click(&props.dispatch, View::OpenTab(vm.opens))} onkeydown={filter_map_event(&props.dispatch, move |event| on_key(&event, &list.tabs, at))}>
                { vm.label.clone() }
            </button>
        }
    };
    let has_inspect = tabs.iter().any(|tab| tab.name == "inspect");
    html! {
        <div class="tab-row">
            <div class={classes!("tab-list", has_inspect.then_some("has-inspect"))} role="tablist" aria-label={props.text(keys::TAB_LABEL)}>{ for tabs.iter().enumerate().map(tab) }</div>
            if !inspectors.is_empty() {
                { picker(Picker { is_label_hidden: true, ..Picker::new("inspector-tab", props.text(keys::TAB_INSPECT), inspectors, &props.dispatch) }) }
            }
        </div>
    }
}

/// Moves the focus from the tab `at` to the tab that the key selects, and opens that tab.
fn on_key(event: &KeyboardEvent, tabs: &[TabVm], at: usize) -> Option<Action> {
    let count = tabs.len();
    let next = match event.key().as_str() {
        "ArrowRight" => (at + 1) % count,
        "ArrowLeft" => (at + count - 1) % count,
        "Home" => 0,
        "End" => count - 1,
        _ => return None,
    };
    event.prevent_default();
    let list = event.target_dyn_into::<Element>()?.parent_element()?;
    focus_without_scrolling(&list.children().item(next as u32)?);
    Some(View::OpenTab(tabs[next].opens).into())
}

/// Renders the summary lines of a tab.
pub(crate) fn summaries(props: &Props<Vec<SummaryVm>>) -> Html {
    let line = |vm: &SummaryVm| {
        html! { <p class="tab-summary" data-name="tab-summary"><b>{ vm.title.clone() }</b><span class={vm.tone.class()}>{ vm.text.clone() }</span></p> }
    };
    props.vm.iter().map(line).collect()
}
