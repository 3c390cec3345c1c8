//! The sentence in an embed of a run. Its row has a fixed height, so that no lane moves.

use crate::components::widgets::measured::keep_fitted;
use crate::components::widgets::props::Props;
use crate::components::widgets::rich_text::rich_text;
use model::i18n::keys;
use model::view_model::page::embed::SentenceVm;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// Renders the headline, and as many whole sentences of the explanation as fit.
#[component]
pub(crate) fn Sentence(props: &Props<SentenceVm>) -> Html {
    let (vm, text) = (&props.vm, use_node_ref());
    use_effect_with(vm.clone(), {
        let text = text.clone();
        move |_| {
            let watchers = text.cast().and_then(|text| keep_fitted(&[text], fit));
            move || drop(watchers)
        }
    });
    html! {
        <div ref={text} class={classes!("sentence__text", "scrolls", vm.is_violation.then_some("is-bad"))} role="group" aria-label={props.text(keys::STORY_TITLE)}>
            <p class="say" data-name="headline" tabindex="-1">{ rich_text(&vm.headline) }</p>
            <p class="why" data-name="why">{ for vm.explanation.iter().map(|it| html! { <span>{ rich_text(it) }</span> }) }</p>
        </div>
    }
}

/// Hides sentences from the end until the rest fits. Only the browser knows how the lines wrap.
fn fit(text: &Element) {
    let Ok(list) = text.query_selector_all(".why > span") else {
        return;
    };
    let sentences = (0..list.length()).filter_map(|at| list.get(at));
    let sentences = sentences.map(JsCast::unchecked_into::<HtmlElement>);
    let overflows = || text.scroll_height() > text.client_height();
    sentences.clone().for_each(|sentence| sentence.set_hidden(false));
    for sentence in sentences.rev() {
        sentence.set_hidden(overflows());
    }
    // An author's headline can be too long by itself, and the keyboard must then scroll it.
    text.unchecked_ref::<HtmlElement>().set_tab_index(if overflows() { 0 } else { -1 });
}
