//! The details in the Calls tab: the events of the step, and earlier headlines.
use super::button::on_click;
use super::node::fields;
use super::props::Props;
use model::i18n::keys;
use model::view_model::details::{DetailsVm, RecentStepVm};
use std::rc::Rc;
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
            { recent_steps(&props.with_vm(&Rc::new(vm.past.clone()))) }
        </div>
    }
}

/// Renders the list of earlier steps, unless it is empty.
pub(crate) fn recent_steps(props: &Props<Vec<RecentStepVm>>) -> Html {
    html! {
        if !props.vm.is_empty() {
            <h3>{ props.text(keys::TAB_EARLIER) }</h3>
            <ol class="recent-steps">{ for props.vm.iter().map(|past| html! {
                <li><button type="button" onclick={on_click(&props.dispatch, past.action.clone())}><time>{ past.time.clone() }</time>{ past.text.clone() }</button></li>
            }) }</ol>
        }
    }
}
