//! The start page, and the actions that stay below the narration afterwards.

use crate::components::widgets::button::{Button, on_click};
use crate::components::widgets::props::Props;
use model::action::Action;
use model::i18n::keys;
use model::view_model::page::start::{NextVm, StartActionVm, StartLinkVm, StartVm};
use yew::prelude::*;

/// Renders the start page, which introduces Raftglass and offers a few ways to start.
pub(crate) fn page(props: &Props<StartVm>) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    let action = |(at, vm): (usize, &StartActionVm)| {
        html! {
            <button type="button" class={classes!("way", (at == 0).then_some("go"))} data-name={vm.name} onclick={on_click(dispatch, vm.action.clone())}>
                <span><b>{ vm.title.clone() }</b><span class="way__details">{ vm.details.clone() }</span></span>
                if vm.shortcut.is_empty() { <i aria-hidden="true">{ "›" }</i> } else { <kbd aria-hidden="true">{ vm.shortcut }</kbd> }
            </button>
        }
    };
    let button = |vm: &StartLinkVm| {
        html! { <button type="button" data-name={vm.name} onclick={on_click(dispatch, vm.action.clone())}>{ vm.label.clone() }</button> }
    };
    let link = |vm: &StartLinkVm| {
        html! {
            <li>
                if let Some(question) = &vm.question { <span>{ question.clone() }</span> }
                { for std::iter::successors(Some(vm), |it| it.next.as_deref()).map(button) }
                if let Some(details) = &vm.details { <span>{ details.clone() }</span> }
            </li>
        }
    };
    html! {
        <section class="welcome" data-name="welcome" aria-label={vm.title.clone()}>
            <h2 class="big-title">{ vm.title.clone() }</h2>
            <p>{ vm.text.clone() }</p>
            { for vm.actions.iter().enumerate().map(action) }
            <ul class="start-links">
                { for vm.links.iter().map(link) }
                if let Some(url) = &vm.teaching {
                    <li><span>{ props.text(keys::START_ASK_TEACH) }</span><a data-name="begin-teach" href={url.clone()}>{ props.text(keys::START_TEACH) }</a></li>
                }
            </ul>
        </section>
    }
}

/// Renders the buttons at the end of a demonstration or of a story.
pub(crate) fn next_buttons(vm: &NextVm, dispatch: &Callback<Action>) -> Html {
    let button = |vm: &StartActionVm| {
        Button::new(vm.name, vm.title.clone(), "", vm.action.clone()).render(dispatch)
    };
    html! {
        <p class="demonstrations" data-name="demonstrations">
            for (label, buttons) in &vm.groups { <><span>{ label.clone() }</span>{ for buttons.iter().map(button) }</> }
        </p>
    }
}
