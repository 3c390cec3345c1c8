//! The events of a step that has no calls.
use crate::components::toolbar::node::fields;
use crate::components::widgets::props::Props;
use model::i18n::keys;
use model::view_model::inspect::events::DetailsVm;
use yew::prelude::*;

/// Renders the details.
pub(crate) fn details(props: &Props<DetailsVm>) -> Html {
    let vm = &*props.vm;
    html! {
        <div class="facts" data-name="facts">
            <h3>{ props.text(keys::TAB_EVENTS) }</h3>
            if vm.events.is_empty() {
                <p class="note">{ props.text(keys::TAB_NO_EVENTS) }</p>
            }
            <ul>{ for vm.events.iter().map(|event| html! { <li>{ event.clone() }</li> }) }</ul>
            { fields(&vm.fields) }
            if let Some(section) = &vm.section {
                <p class="note">{ section.clone() }</p>
            }
        </div>
    }
}
