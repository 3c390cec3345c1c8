//! The messages of the Network tab: the fields of one message, and the list of messages in flight.
use super::route::route;
use crate::components::toolbar::node::action_button;
use crate::components::widgets::button::{Button, on_click};
use crate::components::widgets::props::Props;
use crate::components::widgets::rich_text::rich_text;
use model::action::Select;
use model::i18n::{args, keys};
use model::view_model::network::messages::{FieldVm, InspectorVm, MessageVm, MessagesVm};
use std::rc::Rc;
use yew::prelude::*;

/// Renders the fields of a message, and the list.
pub(crate) fn panel(props: &Props<MessagesVm>) -> Html {
    let vm = &*props.vm;
    html! {
        <section class="messages" aria-label={props.text(keys::MESSAGES_LABEL)}>
            if let Some(message) = &vm.shown {
                { inspector(&props.with_vm(&Rc::new(message.clone())), html! {}) }
            } else {
                <p class="note">{ props.text(keys::MESSAGES_SELECT) }</p>
            }
            <h3>{ props.text(keys::MESSAGES_LABEL) }</h3>
            if vm.is_empty {
                <p class="note">{ props.text(keys::MESSAGES_NONE) }</p>
            }
            <ul class="message-list">{ for vm.list.iter().map(|message| list_item(message, props)) }</ul>
            if vm.more > 0 {
                <p class="note">{ props.locale.format(keys::MESSAGES_MORE, args![count = vm.more]) }</p>
            }
        </section>
    }
}

/// Renders the selected message with a close button, for the layouts that have no tabs.
pub(crate) fn selected(props: &Props<InspectorVm>) -> Html {
    let close =
        Button::new("close-message", props.text(keys::APP_CLOSE), "", Select::Message(None));
    html! {
        <section class="message-pane scrolls" aria-label={props.text(keys::TAB_MESSAGE)}>
            { inspector(props, close.render(&props.dispatch)) }
        </section>
    }
}

fn list_item(message: &MessageVm, props: &Props<MessagesVm>) -> Html {
    let id = (!message.selected).then_some(message.id);
    let onclick = on_click(&props.dispatch, Select::Message(id));
    html! {
        <li key={message.id}>
            <button type="button" class={classes!("message-item", message.held.then_some("held"))} data-message={message.id.to_string()}
                aria-pressed={message.selected.to_string()} {onclick}>
                { message.label.clone() }
                if message.held {
                    <span class="note">{ " ‖ " }{ props.text(keys::MESSAGES_HELD) }</span>
                }
            </button>
        </li>
    }
}

/// Renders one message. `close` is placed at the end of the title.
fn inspector(props: &Props<InspectorVm>, close: Html) -> Html {
    let vm = &*props.vm;
    html! {
        <div class="inspector" data-name="inspector">
            <p class="tab-summary"><b class="inspector-title">{ vm.label.clone() }</b><span>{ vm.status.clone() }</span>{ close }</p>
            if !vm.actions.is_empty() {
                <div class="deeds">{ for vm.actions.iter().map(|action| action_button(action, &props.dispatch)) }</div>
            }
            { for vm.route.iter().map(|it| route(it, props.locale, &props.dispatch)) }
            if let Some(outcome) = &vm.outcome { <p class="note" data-name="message-outcome">{ rich_text(outcome) }</p> }
            <dl class="message-fields">{ for vm.fields.iter().map(field) }</dl>
            <p class="note">
                { props.text(keys::MESSAGES_SENT) }{ " " }{ vm.sent.clone() }
                if let Some(due) = &vm.due { { " · " }{ props.text(keys::MESSAGES_DUE) }{ " " }{ due.clone() } }
            </p>
            <code class="message-text">{ vm.text.clone() }</code>
        </div>
    }
}

/// Renders a field. It is focusable, so that a keyboard or a tap can show its explanation.
fn field(vm: &FieldVm) -> Html {
    html! {
        <div class="message-field" tabindex="0" title={vm.help.clone()} data-field={vm.name}>
            <dt>{ vm.name }{ " " }<span class="message-field__other">{ vm.other_name.clone() }</span></dt>
            <dd>{ vm.value.clone() }</dd>
            <dd class="field-help">{ vm.help.clone() }</dd>
        </div>
    }
}
