//! The actions beside the marker of the selected message. Their position is set through the DOM API
//! because the content security policy forbids `style` attributes.
use crate::components::widgets::button::on_click;
use crate::components::widgets::props::Props;
use model::view_model::network::messages::MarkerActionsVm;
use model::view_model::toolbar::node::ActionVm;
use web_sys::HtmlElement;
use yew::prelude::*;

#[component]
pub(crate) fn MarkerActions(props: &Props<MarkerActionsVm>) -> Html {
    let (vm, group) = (&*props.vm, use_node_ref());
    use_effect_with((vm.left, vm.top), {
        let group = group.clone();
        move |(left, top)| {
            if let Some(group) = group.cast::<HtmlElement>() {
                let _ = group.style().set_property("translate", &format!("{left}px {top}px"));
            }
        }
    });
    let button = |vm: &ActionVm| {
        html! {
            <button type="button" class="button" data-name={format!("{}-here", vm.name)} onclick={on_click(&props.dispatch, vm.action.clone())}>{ vm.label.clone() }</button>
        }
    };
    html! {
        <div ref={group} class="marker-actions" role="group" aria-label={vm.label.clone()}>{ for vm.actions.iter().map(button) }</div>
    }
}
