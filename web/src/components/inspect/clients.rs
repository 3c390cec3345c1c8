//! The requests panel: a form for the next client request, and recent requests with their outcomes.
use crate::components::widgets::handlers::input_value;
use crate::components::widgets::picker::{Picker, picker};
use model::action::{Action, Client};
use model::i18n::{Key, keys};
use model::store::run::client::RequestEdit;
use model::view_model::inspect::clients::{RequestVm, RequestsVm, Status};
use yew::prelude::*;

type Props = crate::components::widgets::props::Props<RequestsVm>;

/// Renders the requests panel.
pub(crate) fn panel(props: &Props) -> Html {
    let vm = &*props.vm;
    let body = html! {
        <>
            if vm.accepts_input {
                { form(props) }
            } else {
                <p class="note">{ props.text(keys::CLIENT_CLOSED) }</p>
            }
            { list(props) }
        </>
    };
    props.panel("requests", "requests-dialog", keys::REQUESTS_TITLE, body)
}

/// Renders the recent requests and their outcomes.
pub(crate) fn list(props: &Props) -> Html {
    let vm = &*props.vm;
    html! {
        <>
            if vm.list.is_empty() {
                <p class="note">{ props.text(keys::REQUESTS_NONE) }</p>
            }
            <ol class="request-list">{ for vm.list.iter().map(row) }</ol>
            if let Some(count) = &vm.unchecked_note {
                <p class="note">{ count.clone() }</p>
            }
        </>
    }
}

fn form(props: &Props) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    let field = |name: &'static str, label: Key, value: &str, edit: fn(String) -> RequestEdit| {
        let oninput = dispatch
            .reform(move |event: InputEvent| Client::Edit(edit(input_value(&event))).into());
        html! {
            <label class="setting-text">
                <span>{ props.text(label) }</span>
                <input data-name={name} autocomplete="off" spellcheck="false" size="8" value={value.to_owned()} {oninput} />
            </label>
        }
    };
    let onsubmit = dispatch.reform(|event: SubmitEvent| {
        event.prevent_default();
        Action::Client(Client::SendRequest)
    });
    html! {
        <form class="request-form" aria-label={props.text(keys::REQUESTS_TITLE)} {onsubmit}>
            { picker(Picker::new("operation", props.text(keys::REQUESTS_OPERATION), &vm.operations, dispatch)) }
            { field("request-key", keys::REQUESTS_KEY, &vm.key, RequestEdit::Key) }
            if let Some(value) = &vm.expected {
                { field("request-expected", keys::REQUESTS_EXPECTED, value, RequestEdit::Expected) }
            }
            if let Some(value) = &vm.value {
                { field("request-value", keys::REQUESTS_VALUE, value, RequestEdit::Value) }
            }
            if !vm.modes.is_empty() {
                { picker(Picker::new("read-mode", props.text(keys::REQUESTS_READ), &vm.modes, dispatch)) }
                <p class="note">{ vm.guarantee.clone() }</p>
            }
            { picker(Picker::new("request-via", props.text(keys::CLIENT_VIA), &vm.via, dispatch)) }
            <div class="panel-foot"><button type="submit" class="button go" data-name="ask">{ props.text(keys::REQUESTS_ASK) }{ " " }<code>{ vm.request_text.clone() }</code></button></div>
        </form>
    }
}

fn row(vm: &RequestVm) -> Html {
    let class = match vm.status {
        Status::Pending => "open",
        Status::Answered => "answered",
        Status::Stale => "stale",
        Status::Failed => "failed",
        Status::Unknown => "unknown",
    };
    html! {
        <li class={classes!("request", class)} key={vm.id} data-name={format!("request-{}", vm.id)}>
            <p><code>{ vm.text.clone() }</code><span class="note">{ vm.timing.clone() }</span></p>
            <p class="request-outcome">{ vm.outcome.clone() }</p>
        </li>
    }
}
