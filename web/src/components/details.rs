//! The Details tab: the events of the step, the source code behind them, and earlier steps.
use super::button::on_click;
use super::node::fields;
use super::props::Props;
use crate::action::{Action, View};
use crate::i18n::keys;
use crate::view_model::details::DetailsVm;
use crate::view_model::source::SourceVm;
use web_sys::Element;
use yew::prelude::*;

/// Renders the Details tab.
pub(crate) fn details(props: &Props<DetailsVm>) -> Html {
    let vm = &*props.vm;
    html! {
        <div class="facts" data-name="facts">
            if vm.events.is_empty() {
                <p class="note">{ props.text(keys::TAB_NO_EVENTS) }</p>
            }
            <ul>{ for vm.events.iter().map(|event| html! { <li>{ event.clone() }</li> }) }</ul>
            { fields(&vm.fields) }
            if let Some(section) = &vm.section {
                <p class="note">{ section.clone() }</p>
            }
            if let Some(name) = vm.function {
                <SourceCode {name} source={vm.source} dispatch={props.dispatch.clone()} />
            }
            if !vm.past.is_empty() {
                <h3>{ props.text(keys::TAB_EARLIER) }</h3>
                <ol class="recent-steps">{ for vm.past.iter().map(|past| html! {
                    <li><button type="button" onclick={on_click(&props.dispatch, past.action.clone())}><time>{ past.time.clone() }</time>{ past.text.clone() }</button></li>
                }) }</ol>
            }
        </div>
    }
}

#[derive(Clone, Properties, PartialEq)]
struct SourceCodeProps {
    name: &'static str,
    /// `None` until the source code has been fetched.
    source: Option<SourceVm>,
    dispatch: Callback<Action>,
}

/// Shows the source of a function. The text is fetched and enters the DOM only when it is opened.
#[component]
fn SourceCode(props: &SourceCodeProps) -> Html {
    let open = use_state(|| false);
    let ontoggle = {
        let (open, dispatch) = (open.clone(), props.dispatch.clone());
        Callback::from(move |event: Event| {
            let details = event.target_dyn_into::<Element>();
            let is_open = details.is_some_and(|details| details.has_attribute("open"));
            open.set(is_open);
            if is_open {
                dispatch.emit(View::ShowSource.into());
            }
        })
    };
    html! {
        <details class="code" data-name="source" {ontoggle}>
            <summary><code>{ props.name }</code></summary>
            if let Some(source) = props.source.filter(|_| *open) {
                <p class="note">{ source.file }</p>
                <pre tabindex="0" aria-label={source.name}>{ source.text }</pre>
            }
        </details>
    }
}
