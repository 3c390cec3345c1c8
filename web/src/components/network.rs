//! The network panel: a partition editor, every directed link, and all network faults.
use super::button::{Button, on_click};
use super::settings;
use model::action::Command;
use model::i18n::keys;
use model::view_model::network::{FaultVm, LinkVm, NetworkVm};
use model::view_model::partition::SideVm;
use yew::prelude::*;

type Props = super::props::Props<NetworkVm>;

/// Renders the network panel.
pub(crate) fn panel(props: &Props) -> Html {
    let vm = &*props.vm;
    let body = html! {
        <>
            if vm.accepts_input {
                if !vm.main_settings.is_empty() {
                    <div class="main-settings">{ for vm.main_settings.iter().map(|row| settings::control(row, &props.dispatch)) }</div>
                }
                { partition(props) }
                { faults(props) }
                { links(props) }
                <h3>{ props.text(keys::NETWORK_ALL_LINKS) }</h3>
                { for vm.settings.iter().map(|row| settings::row(row, &props.dispatch)) }
            } else {
                <p class="note">{ props.text(keys::CLIENT_CLOSED) }</p>
            }
        </>
    };
    props.panel("network-dialog", "network-dialog", keys::NETWORK_TITLE, body)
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
            if props.vm.faults.is_empty() {
                <p class="note">{ props.text(keys::NETWORK_NO_FAULTS) }</p>
            } else {
                <ul class="faults">{ for props.vm.faults.iter().map(fault) }</ul>
                { Button::new("heal-all", props.text(keys::NETWORK_HEAL), "H", Command::Heal).render(&props.dispatch) }
            }
        </>
    }
}

/// Renders the editor that chooses the sides and the direction of a partition.
fn partition(props: &Props) -> Html {
    let (vm, dispatch) = (&props.vm.partition, &props.dispatch);
    let side = |side: &SideVm| {
        html! {
            <>
                <span aria-hidden="true">{ side.label.clone() }</span>
                <div class="sides" role="group" aria-label={side.label.clone()}>
                    { for side.nodes.iter().map(|node| html! {
                        <button type="button" class="side-pick" data-name={format!("side-{}-{}", side.letter, node.label)}
                            aria-pressed={node.selected.to_string()} onclick={on_click(dispatch, node.action.clone())}>{ node.label.clone() }</button>
                    }) }
                </div>
            </>
        }
    };
    let direction = props.text(keys::PARTITION_DIRECTION);
    html! {
        <div class="partition-editor">
            { for vm.sides.iter().map(side) }
            <span aria-hidden="true">{ direction.clone() }</span>
            <div class="segment" role="group" aria-label={direction} data-name="direction">
                { for ["both-ways", "one-way"].into_iter().zip(&vm.directions).map(|(name, choice)| html! {
                    <button type="button" data-name={name} aria-pressed={choice.selected.to_string()} onclick={on_click(dispatch, choice.action.clone())}>{ choice.label.clone() }</button>
                }) }
            </div>
            <p class="note" role="status" data-name="partition-effect">{ vm.effect.clone() }</p>
            { Button::new("divide", vm.button.clone(), "", Command::Partition).primary(true).render(dispatch) }
        </div>
    }
}

/// Renders a table of all directed links, with a row for each sender.
fn links(props: &Props) -> Html {
    let vm = &*props.vm;
    html! {
        <>
            <h3>{ props.text(keys::NETWORK_LINKS) }</h3>
            <p class="note">{ props.text(keys::NETWORK_LINKS_HELP) }</p>
            <div class="scroll-x" tabindex="0" role="group" aria-label={props.text(keys::NETWORK_LINKS)}>
            <table class="links-table">
                <thead><tr><th scope="col">{ props.text(keys::NETWORK_FROM_TO) }</th>{ for vm.rows.iter().map(|row| html! { <th scope="col">{ row.from.clone() }</th> }) }</tr></thead>
                <tbody>{ for vm.rows.iter().map(|row| html! {
                    <tr key={row.from.clone()}>
                        <th scope="row">{ row.from.clone() }</th>
                        { for row.links.iter().map(|link| html! { <td>{ for link.iter().map(|link| self::link(link, props)) }</td> }) }
                    </tr>
                }) }</tbody>
            </table>
            </div>
        </>
    }
}

/// Renders the buttons that cut and hold one directed link.
fn link(vm: &LinkVm, props: &Props) -> Html {
    let hold_title =
        if vm.held { props.text(keys::NETWORK_RELEASE) } else { props.text(keys::NETWORK_HOLD) };
    html! {
        <span class="link-actions">
            <button type="button" class={classes!("link-action", vm.is_cut.then_some("cut"))} data-name={format!("link-{}", vm.name)}
                title={vm.title.clone()} aria-label={vm.title.clone()}
                onclick={on_click(&props.dispatch, vm.cut.clone())}>{ vm.symbol }</button>
            <button type="button" class="link-action hold" data-name={format!("hold-{}", vm.name)} aria-pressed={vm.held.to_string()}
                title={hold_title.clone()} aria-label={format!("{hold_title} {}", vm.name)}
                onclick={on_click(&props.dispatch, vm.hold.clone())}>{ "‖" }</button>
        </span>
    }
}
