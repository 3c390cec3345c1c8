//! The tab list of the side panel, and the summary lines at the top of a tab.
use super::button::on_click;
use super::focus::focus_without_scrolling;
use super::handlers::filter_map_event;
use super::props::Props;
use model::action::{Action, View};
use model::i18n::keys;
use model::store::base::prefs::Tab;
use model::view_model::tabs::{SummaryVm, TabVm};
use web_sys::Element;
use yew::prelude::*;

/// Renders the tab list. Only the open tab is in the tab order, and the arrow keys open the others.
pub(crate) fn tab_list(props: &Props<Vec<TabVm>>) -> Html {
    let tab = |vm: &TabVm| {
        let tab = vm.tab;
        html! {
            <button type="button" role="tab" class={classes!("tab", vm.has_alert.then_some("is-bad"))} data-name={format!("tab-{}", tab.as_str())}
                aria-selected={vm.is_open.to_string()} tabindex={if vm.is_open { "0" } else { "-1" }}
                onclick={on_click(&props.dispatch, View::OpenTab(tab))} onkeydown={filter_map_event(&props.dispatch, move |event| on_key(&event, tab))}>
                { vm.label.clone() }
                if let Some((count, words)) = &vm.count {
                    <span class="tab-count" title={words.clone()}><span aria-hidden="true">{ count }</span><span class="hidden">{ words.clone() }</span></span>
                }
            </button>
        }
    };
    html! { <div class="tab-list" role="tablist" aria-label={props.text(keys::TAB_LABEL)}>{ for props.vm.iter().map(tab) }</div> }
}

/// Moves the focus from the tab `current` to the tab that the key selects, and opens that tab.
fn on_key(event: &KeyboardEvent, current: Tab) -> Option<Action> {
    let count = Tab::LISTED.len();
    let at = Tab::LISTED.iter().position(|tab| *tab == current)?;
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
    Some(View::OpenTab(Tab::LISTED[next]).into())
}

/// Renders the summary lines of a tab.
pub(crate) fn summaries(props: &Props<Vec<SummaryVm>>) -> Html {
    let line = |vm: &SummaryVm| {
        html! { <p class="tab-summary" data-name="tab-summary"><b>{ vm.title.clone() }</b><span class={vm.tone.class()}>{ vm.text.clone() }</span></p> }
    };
    props.vm.iter().map(line).collect()
}
