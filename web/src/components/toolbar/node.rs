//! The action bar for the selected node, and the node panel.

use crate::components::menu::settings;
use crate::components::widgets::button::{on_click, shortcut_hint};
use crate::components::widgets::handlers::input_value;
use crate::components::widgets::props::Props;
use model::action::{Action, Client, Command, Panel, View};
use model::i18n::keys;
use model::view_model::labels::Field;
use model::view_model::toolbar::node::{ActionVm, NodePanelVm, NodeVm};
use yew::prelude::*;

/// Renders the action bar, or a hint if nothing is selected.
pub(crate) fn node(props: &Props<NodeVm>) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    html! {
        <section class="node" aria-label={props.text(keys::NODE_LABEL)}>
            if let Some((name, state)) = &vm.title {
                <p class="selection-title" data-name="node-title" title={state.clone()}><b>{ name.clone() }</b>{ " " }<span class="node__state">{ state.clone() }</span></p>
                { for vm.actions.iter().map(|vm| action_button(vm, dispatch)) }
            } else {
                <p class="selection-title" data-name="first-help">{ vm.help.clone() }</p>
            }
            if vm.has_more {
                <button type="button" class="button" data-name="more" aria-expanded={vm.is_more_open.to_string()} onclick={on_click(dispatch, View::Open(Panel::Node))}>
                    { props.text(keys::NODE_MORE) }{ shortcut_hint("›") }
                </button>
            }
        </section>
    }
}

/// Renders the button for an action on a node or a message.
pub(crate) fn action_button(vm: &ActionVm, dispatch: &Callback<Action>) -> Html {
    let onclick = on_click(dispatch, vm.action.clone());
    html! {
        <button type="button" class="button" data-name={vm.name} title={vm.title.clone()} {onclick}>
            { vm.label.clone() }
            { shortcut_hint(vm.shortcut) }
        </button>
    }
}

/// Renders the panel of *More* if there is no node to act on.
pub(crate) fn panel_without_node(props: &Props<()>, log_tools: Html) -> Html {
    props.panel("", "node-dialog", keys::NODE_MORE, log_tools)
}

/// Renders the panel of *More*: `log_tools`, and then the less common actions on a node.
pub(crate) fn panel(props: &Props<NodePanelVm>, log_tools: Html) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    // Only Enter proposes the changes. Leaving the field must not remove a node.
    let changes = vm.typed_changes.clone();
    let onsubmit = dispatch.reform(move |event: SubmitEvent| {
        event.prevent_default();
        Command::ChangeMembership(changes.clone()).into()
    });
    let oninput =
        dispatch.reform(|event: InputEvent| Client::DraftChanges(input_value(&event)).into());
    let body = html! {
        <>
            { log_tools }
            <div class="deeds">
                { for vm.machine.iter().map(|action| action_button(action, dispatch)) }
            </div>
            <>{ for vm.settings.iter().map(|row| settings::row(row, dispatch)) }</>
            if !vm.crashes.is_empty() {
                <h3>{ props.text(keys::NODE_CRASH_STAGES) }</h3>
                <div class="deeds">{ for vm.crashes.iter().map(|action| action_button(action, dispatch)) }</div>
            }
            <h3>{ props.text(keys::NODE_MEMBERS) }</h3>
            <p class="note">{ vm.membership.clone() }</p>
            <div class="deeds">{ for vm.members.iter().map(|action| action_button(action, dispatch)) }</div>
            <form {onsubmit}>
                <label class="setting-text"><span>{ props.text(keys::NODE_CHANGES) }</span>
                    <input value={vm.typed_changes.clone()} {oninput} data-name="changes" autocomplete="off" spellcheck="false" size="8" placeholder="v4 r3" title={props.text(keys::NODE_CHANGES_TITLE)} />
                </label>
            </form>
        </>
    };
    props.titled_panel("", "node-dialog", vm.name.clone(), body)
}

/// Renders name-value pairs as a description list.
pub(crate) fn fields(fields: &[Field]) -> Html {
    html! {
        <dl class="fields">
            { for fields.iter().map(|field| html! {
                <div class="field"><dt>{ field.name.clone() }</dt><dd>{ field.value.clone() }</dd></div>
            }) }
        </dl>
    }
}
