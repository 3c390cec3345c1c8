//! The start page.

use super::button::on_click;
use super::props::Props;
use crate::action::{Action, Client, Run, Study};
use crate::i18n::keys;
use crate::view_model::start::StartVm;
use yew::prelude::*;

/// Renders the welcome page, which introduces Raftglass and offers a few ways to start.
pub(crate) fn page(props: &Props<StartVm>) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    let start_button = |name: &'static str,
                        title: String,
                        details: String,
                        shortcut: &'static str,
                        action: Action| {
        let class = classes!("way", (!shortcut.is_empty()).then_some("go"));
        html! {
            <button type="button" {class} data-name={name} onclick={on_click(dispatch, action)}>
                <span><b>{ title }</b>{ details }</span>
                if shortcut.is_empty() { <i aria-hidden="true">{ "›" }</i> } else { <kbd aria-hidden="true">{ shortcut }</kbd> }
            </button>
        }
    };
    html! {
        <section class="welcome" data-name="welcome" aria-label={vm.title.clone()}>
            <h2 class="big-title">{ vm.title.clone() }</h2>
            <p>{ props.text(keys::WELCOME_TEXT) }</p>
            { start_button("begin-propose", vm.propose.clone(), props.text(keys::WELCOME_PROPOSE_MORE), "P", Client::ProposeDraft.into()) }
            { start_button("begin-learn", vm.lesson.label.clone(), vm.lesson.details.clone(), "", Study::OpenPath { path: vm.lesson.path.to_owned(), step: None }.into()) }
            if let Some(run) = &vm.run {
                { start_button("begin-run", props.text(keys::WELCOME_RUN), run.title.clone(), "", Run::Reopen(run.name.clone()).into()) }
            }
            <a class="way" data-name="begin-logs" href="logs.html">
                <span><b>{ props.text(keys::WELCOME_LOGS) }</b>{ props.text(keys::WELCOME_LOGS_MORE) }</span><i aria-hidden="true">{ "›" }</i>
            </a>
        </section>
    }
}
