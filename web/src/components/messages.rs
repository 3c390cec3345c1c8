//! The messages in flight, and the details of the selected one.
use super::button::on_click;
use super::node::{action_button, fields};
use crate::action::Select;
use crate::i18n::{args, keys};
use crate::view_model::message::{InspectorVm, MessagesVm};
use yew::prelude::*;

type Props = super::props::Props<MessagesVm>;

/// Renders the list of messages and the details of the selected one.
pub(crate) fn panel(props: &Props) -> Html {
    let vm = &*props.vm;
    html! {
        <section class="messages" aria-label={props.text(keys::MESSAGES_LABEL)}>
            if vm.list.is_empty() {
                <p class="note">{ props.text(keys::MESSAGES_NONE) }</p>
            }
            <ul class="message-list">
                { for vm.list.iter().map(|message| {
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
                }) }
            </ul>
            if vm.more > 0 {
                <p class="note">{ props.locale.format(keys::MESSAGES_MORE, args![count = vm.more]) }</p>
            }
            if let Some(message) = &vm.selected {
                { inspector(message, props) }
            } else if vm.selected_is_gone {
                <p class="note">{ props.text(keys::MESSAGES_GONE) }</p>
            }
        </section>
    }
}

fn inspector(vm: &InspectorVm, props: &Props) -> Html {
    html! {
        <div class="inspector" data-name="inspector">
            <p class="inspector-title">{ vm.label.clone() }</p>
            <div class="deeds">{ for vm.actions.iter().map(|action| action_button(action, &props.dispatch)) }</div>
            { fields(&vm.fields) }
            <p class="note">{ props.text(keys::MESSAGES_SENT) }{ " " }{ vm.sent.clone() }{ " · " }{ props.text(keys::MESSAGES_DUE) }{ " " }{ vm.due.clone() }</p>
            <code class="message-text">{ vm.text.clone() }</code>
        </div>
    }
}
