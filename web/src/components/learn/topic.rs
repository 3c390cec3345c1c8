//! A collapsible topic of scenarios.

use super::item_button;
use gloo_timers::callback::Timeout;
use model::action::{Action, Run};
use model::view_model::learn::TopicVm;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub vm: TopicVm,
    /// Whether a link has opened the library at this topic.
    pub is_wanted: bool,
    pub dispatch: Callback<Action>,
}

#[component]
pub(super) fn Topic(Props { vm, is_wanted, dispatch }: &Props) -> Html {
    let topic = use_node_ref();
    use_effect_with(*is_wanted, {
        let topic = topic.clone();
        // The library takes the focus after its parts have been rendered.
        move |is_wanted| {
            let timeout =
                is_wanted.then(|| Timeout::new(0, move || _ = topic.cast().and_then(show)));
            move || drop(timeout)
        }
    });
    html! {
        <details ref={topic} class="topic">
            <summary><b>{ vm.title.clone() }</b><span>{ vm.scenarios.len() }</span></summary>
            <ul class="item-list">{ for vm.scenarios.iter().map(|item| item_button(item, Run::OpenScenario(item.id.clone()).into(), dispatch)) }</ul>
        </details>
    }
}

fn show(topic: Element) -> Option<()> {
    topic.set_attribute("open", "").ok()?;
    topic.first_element_child()?.unchecked_into::<HtmlElement>().focus().ok()?;
    let library = topic.closest(".library").ok()??;
    let [top, library_top] = [&topic, &library].map(|it| it.get_bounding_client_rect().top());
    library.set_scroll_top(library.scroll_top() + (top - library_top).round() as i32);
    Some(())
}
