//! The settings of the running cluster.
use crate::components::widgets::button::on_click;
use crate::components::widgets::picker::{Picker, picker};
use crate::components::widgets::typed_field::{Target, TypedField};
use model::action::{Action, Scope};
use model::i18n::keys;
use model::view_model::menu::settings::{Control, GroupVm, SettingRowVm};
use yew::prelude::*;

type Props = crate::components::widgets::props::Props<Vec<GroupVm>>;

/// Renders the settings panel.
pub(crate) fn panel(props: &Props) -> Html {
    let body = html! {
        <>
            <p class="note">{ props.text(if props.vm.is_empty() { keys::SETTINGS_CLOSED } else { keys::SETTINGS_HELP }) }</p>
            { for props.vm.iter().map(|group| self::group(group, &props.dispatch)) }
        </>
    };
    props.panel("settings", "settings-dialog", keys::SETTINGS_TITLE, body)
}

fn group(vm: &GroupVm, dispatch: &Callback<Action>) -> Html {
    html! {
        <details class="settings-group" key={vm.title.clone()}>
            <summary>{ vm.title.clone() }</summary>
            if let Some(note) = &vm.note {
                <p class="note">{ note.clone() }</p>
            }
            { for vm.rows.iter().map(|row| self::row(row, dispatch)) }
        </details>
    }
}

/// Renders the labelled control of a setting.
pub(crate) fn control(vm: &SettingRowVm, label: String, dispatch: &Callback<Action>) -> Html {
    let name = match vm.scope {
        Scope::Cluster => format!("set-{}", vm.name),
        Scope::Node(node) => format!("set-{}-{node}", vm.name),
        Scope::Link { from, to } => format!("set-{}-{from}-{to}", vm.name),
    };
    match &vm.control {
        Control::Switch { on, action } => {
            let (action, is_on) = (action.clone(), *on);
            // If the store accepts the change, the next rendering shows it.
            let onchange = dispatch.reform(move |event: Event| {
                event.target_unchecked_into::<web_sys::HtmlInputElement>().set_checked(is_on);
                action.clone()
            });
            html! {
                <label class="setting-switch">
                    <input type="checkbox" data-name={name} checked={*on} {onchange} />
                    <span>{ label }</span>
                </label>
            }
        }
        Control::Choice(choices) => html! {
            { picker(Picker::new("set-probe", label, choices, dispatch)) }
        },
        Control::Text { value, unit, placeholder } => {
            let field = TypedField {
                name,
                target: Target::Setting(vm.scope, vm.name),
                value: value.clone(),
                placeholder: placeholder.clone().into(),
                dispatch: dispatch.clone(),
            };
            html! {
                <label class="setting-text">
                    <span>{ label }</span>
                    { field.render() }
                    <span class="unit">{ unit.clone() }</span>
                </label>
            }
        }
    }
}

/// Renders one setting with its control and its explanation.
pub(crate) fn row(vm: &SettingRowVm, dispatch: &Callback<Action>) -> Html {
    html! {
        <div class="setting" key={vm.name}>
            { control(vm, vm.label.clone(), dispatch) }
            <p class="note">{ vm.help.clone() }</p>
            if let Some((label, action)) = &vm.example {
                <button type="button" class="button" data-name={format!("show-{}", vm.name)}
                    onclick={on_click(dispatch, action.clone())}>{ label.clone() }</button>
            }
        </div>
    }
}
