//! The list of links, the controls of the chosen one, and the faults of the network.
use crate::components::menu::settings;
use crate::components::widgets::button::{Button, on_click};
use model::action::{Action, Command};
use model::i18n::{Key, args, keys};
use model::view_model::network::{DirectionVm, FaultVm, LinkItemVm, LinksVm};
use yew::prelude::*;

type Props = crate::components::widgets::props::Props<LinksVm>;

pub(super) fn links(props: &Props) -> Html {
    let vm = &*props.vm;
    let item = |item: &LinkItemVm| {
        html! {
            <button type="button" class="link-item" data-name={format!("link-{}", item.name)} aria-pressed={item.is_chosen.to_string()}
                onclick={on_click(&props.dispatch, item.action.clone())}>{ item.label.clone() }</button>
        }
    };
    html! {
        <div class="links">
            <div class="link-list" role="group" aria-label={vm.label.clone()}>{ for vm.items.iter().map(item) }</div>
            if vm.directions.is_empty() {
                <p class="note">{ props.text(keys::LINK_ALL_HELP) }</p>
                <div class="link-settings">{ for vm.settings.iter().map(|row| settings::row(row, &props.dispatch)) }</div>
            } else {
                <div class="link-directions">{ for vm.directions.iter().map(|it| direction(it, props)) }</div>
            }
            if !vm.faults.is_empty() { { faults(props) } }
        </div>
    }
}

fn direction(vm: &DirectionVm, props: &Props) -> Html {
    let toggle = |name, [label, title]: [Key; 2], is_on: bool, action: &Action| {
        html! {
            <button type="button" class="link-item" data-name={format!("{name}-{}", vm.name)} aria-pressed={is_on.to_string()}
                title={props.locale.format(title, args![link = vm.label])} onclick={on_click(&props.dispatch, action.clone())}>{ props.text(label) }</button>
        }
    };
    let fields = vm.settings.iter().zip([keys::LINK_DELAY, keys::LINK_LOSS]);
    html! {
        <div key={vm.name.clone()} class="link-direction" role="group" aria-label={vm.label.clone()}>
            <b>{ vm.label.clone() }</b>
            { toggle("cut", [keys::LINK_CUT, keys::LINK_CUT_TITLE], vm.is_cut, &vm.cut) }
            { toggle("hold", [keys::LINK_HOLD, keys::LINK_HOLD_TITLE], vm.is_held, &vm.hold) }
            { for fields.map(|(row, label)| settings::control(row, props.text(label), &props.dispatch)) }
        </div>
    }
}

/// Renders the list of faults, with buttons that repair them.
fn faults(props: &Props) -> Html {
    let fault = |fault: &FaultVm| {
        html! {
            <li>
                <span>{ fault.text.clone() }</span>
                if let Some(action) = fault.repair.clone() {
                    <button type="button" class="button small" onclick={on_click(&props.dispatch, action.clone())}>
                        { props.text(keys::NETWORK_RESTORE) }
                    </button>
                }
            </li>
        }
    };
    html! {
        <>
            <h3>{ props.text(keys::NETWORK_FAULTS) }</h3>
            <ul class="faults">{ for props.vm.faults.iter().map(fault) }</ul>
            { Button::new("heal-all", props.text(keys::NETWORK_HEAL), "H", Command::Heal).render(&props.dispatch) }
        </>
    }
}
