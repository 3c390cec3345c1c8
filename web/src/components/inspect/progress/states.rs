//! Renders the state diagram of `Progress`, and the sentence below it.
use crate::components::log_diagram::drawing::parts;
use crate::components::widgets::button::on_click;
use crate::components::widgets::px::view_box;
use model::action::Action;
use model::view_model::inspect::progress::states::{StateDiagramVm, TransitionSentenceVm};
use yew::prelude::*;

pub(crate) fn state_diagram(vm: &StateDiagramVm, dispatch: &Callback<Action>) -> Html {
    // The keyboard reaches the same action in the follower's row.
    let tokens = vm.tokens().into_iter().map(|(toggle, marks)| {
        html! { <g class="states__token" onclick={on_click(dispatch, toggle.clone())}>{ parts(&[marks]) }</g> }
    });
    let (width, height) = StateDiagramVm::SIZE;
    html! {
        <>
            <svg class="states" data-name="states" viewBox={view_box(width, height)} role="img" aria-label={vm.description.clone()}>
                { parts(&vm.background()) }
                { for tokens }
            </svg>
            { for vm.sentence.iter().map(|vm| sentence(vm, dispatch)) }
        </>
    }
}

fn sentence(vm: &TransitionSentenceVm, dispatch: &Callback<Action>) -> Html {
    html! {
        <p class="states__sentence" data-name="transition">
            { vm.before.clone() }
            if let Some(seek) = &vm.seek {
                <button type="button" data-name="transition-step" onclick={on_click(dispatch, seek.clone())}>{ vm.step.clone() }</button>
            } else {
                { vm.step.clone() }
            }
            { vm.after.clone() }
        </p>
    }
}
