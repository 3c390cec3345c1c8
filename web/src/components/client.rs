//! The field for a proposal.

use super::button::Button;
use super::focus::focus_page;
use super::handlers::value_of;
use crate::action::{Action, Client};
use crate::view_model::client::{AnswerVm, ClientVm};
use yew::prelude::*;

type Props = super::props::Props<ClientVm>;

/// Enter proposes. After Enter and Escape the page has the focus, so that keys act.
pub fn client(props: &Props) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    if !vm.open {
        return html! { <p class="note" data-name="client-closed">{ props.text("client.closed") }</p> };
    }
    let oninput = dispatch.reform(|event: InputEvent| Client::Draft(value_of(&event)).into());
    let onsubmit = dispatch.reform(|event: SubmitEvent| {
        event.prevent_default();
        focus_page(&event.target_unchecked_into());
        Action::Client(Client::ProposeDraft)
    });
    let onkeydown = Callback::from(|event: KeyboardEvent| {
        if event.key() == "Escape" {
            focus_page(&event.target_unchecked_into());
            event.prevent_default();
        }
    });
    let button = Button::new("propose", vm.button.clone(), "P", Client::ProposeDraft);
    html! {
        <>
            if let Some(answer) = &vm.answer {
                { self::answer(answer) }
            }
            <form class="client" aria-label={props.text("client.label")} {onsubmit}>
            <input class="value" data-name="value" autocomplete="off" spellcheck="false" size="8"
                aria-label={props.text("client.value")} title={props.text("client.hint")} placeholder={vm.suggestion.clone()}
                value={vm.draft.clone()} {oninput} {onkeydown} />
            { button.draw(dispatch) }
            </form>
        </>
    }
}

/// The outcome of the last proposal.
fn answer(vm: &AnswerVm) -> Html {
    let tone = match vm.good {
        Some(true) => "is-good",
        Some(false) => "is-bad",
        None => "",
    };
    html! { <span class={classes!("client-answer", tone)} role="status" data-name="client-answer">{ vm.text.clone() }</span> }
}
