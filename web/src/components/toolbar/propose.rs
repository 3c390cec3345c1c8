//! The proposal field.

use super::node::action_button;
use super::steady_writes;
use crate::components::widgets::button::Button;
use crate::components::widgets::focus::focus_page;
use crate::components::widgets::handlers::input_value;
use model::action::{Action, Client};
use model::i18n::keys;
use model::view_model::toolbar::propose::ClientVm;
use yew::prelude::*;

type Props = crate::components::widgets::props::Props<ClientVm>;

/// Renders the field, in which Enter proposes the value. Escape moves the focus to the page, so
/// that keyboard shortcuts work again.
pub(crate) fn client(props: &Props) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    if !vm.accepts_input {
        return html! { <p class="note" data-name="client-closed">{ props.text(keys::CLIENT_CLOSED) }</p> };
    }
    let oninput = dispatch.reform(|event: InputEvent| Client::Draft(input_value(&event)).into());
    let onsubmit = dispatch.reform(|event: SubmitEvent| {
        event.prevent_default();
        Action::Client(Client::ProposeDraft)
    });
    let onkeydown = Callback::from(|event: KeyboardEvent| {
        if event.key() == "Escape" {
            focus_page(&event.target_unchecked_into());
            event.prevent_default();
        }
    });
    let button = vm.button.clone().map(|it| Button::new("propose", it, "P", Client::ProposeDraft));
    html! {
        <form class="client" aria-label={props.text(keys::CLIENT_LABEL)} {onsubmit}>
            if let Some(cause) = &vm.cause { { action_button(cause, dispatch) } }
            if let Some(switches) = &vm.switches {
                if vm.shows_random_faults { { steady_writes::random_faults(switches, props.locale, dispatch) } }
                { steady_writes::compact_rates(switches, props.locale, dispatch) }
            }
            if vm.has_field {
                <input class="value" data-name="value" autocomplete="off" spellcheck="false" size="8"
                    aria-label={props.text(keys::CLIENT_VALUE)} title={props.text(keys::CLIENT_HINT)} placeholder={vm.suggestion.clone()}
                    value={vm.draft.clone()} {oninput} {onkeydown} />
            }
            if let Some(button) = button { { button.primary(vm.is_primary).render(dispatch) } }
        </form>
    }
}
