//! The *Run to* control: a function, a node, and a button for each direction.
use super::button::on_click;
use super::handlers::filter_map_event;
use super::picker::{Picker, picker};
use super::props::Props;
use model::action::{Direction, Time};
use model::i18n::keys;
use model::store::run_to::Breakpoint;
use model::view_model::run_to::{RunToVm, function_groups};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// Renders the control.
pub(crate) fn run_to(props: &Props<RunToVm>) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    let button = |name: &'static str, label: &String, arrow: &'static str, direction| {
        let from = None;
        let onclick = on_click(dispatch, Time::RunTo { direction, from });
        html! { <button type="button" class="button" data-name={name} title={label.clone()} aria-label={label.clone()} {onclick}>{ arrow }</button> }
    };
    let nodes = Picker::new(
        "run-to-node",
        props.text(keys::RUN_TO_NODE),
        &vm.nodes,
        dispatch,
    );
    html! {
        <div class="run-to" role="group" aria-label={props.text(keys::RUN_TO_LABEL)}>
            <span class="note" aria-hidden="true">{ props.text(keys::RUN_TO_LABEL) }</span>
            { function_list(props) }
            { picker(Picker { is_label_hidden: true, ..nodes }) }
            { button("run-to-previous", &vm.previous, "‹", Direction::Previous) }
            { button("run-to-next", &vm.next, "›", Direction::Next) }
        </div>
    }
}

/// Renders the list of functions, grouped by topic.
fn function_list(props: &Props<RunToVm>) -> Html {
    let chosen = props.vm.breakpoint;
    let onchange = filter_map_event(&props.dispatch, move |event: Event| {
        let value = event.target_unchecked_into::<HtmlSelectElement>().value();
        let mut names = function_groups().flat_map(|(_, names)| names);
        let function = names.find(|name| *name == value)?;
        Some(Time::SetBreakpoint(Breakpoint { function, ..chosen }).into())
    });
    let option =
        |name: &'static str| html! { <option selected={name == chosen.function}>{ name }</option> };
    html! {
        <select class="run-to__function" data-name="run-to-function" aria-label={props.text(keys::RUN_TO_FUNCTION)} {onchange}>
            { for function_groups().map(|(heading, names)| html! {
                <optgroup label={props.text(heading)}>{ for names.into_iter().map(option) }</optgroup>
            }) }
        </select>
    }
}
