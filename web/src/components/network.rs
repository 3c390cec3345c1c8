//! The network panel: a partition editor, every directed link, and all network faults.
use super::button::{Button, on_click};
use super::settings;
use model::action::Command;
use model::i18n::keys;
use model::view_model::network::{FaultVm, LinkVm, NetworkVm};
use yew::prelude::*;

type Props = super::props::Props<NetworkVm>;

/// Renders the network panel.
pub(crate) fn panel(props: &Props) -> Html {
    let vm = &*props.vm;
    let body = html! {
        <>
            if vm.accepts_input {
                { faults(props) }
                { partition(props) }
                { links(props) }
                <h3>{ props.text(keys::NETWORK_ALL_LINKS) }</h3>
                { for vm.settings.iter().map(|row| settings::row(row, &props.dispatch)) }
            } else {
                <p class="note">{ props.text(keys::CLIENT_CLOSED) }</p>
            }
        </>
    };
    props.panel(
        "network-dialog",
        "network-dialog",
        keys::NETWORK_TITLE,
        body,
    )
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
                { Button::new("heal-all", props.text(keys::NETWORK_HEAL), "H", Command::Heal).primary(true).render(&props.dispatch) }
            }
        </>
    }
}

/// Renders the editor that assigns each node to a side of a partition.
fn partition(props: &Props) -> Html {
    let divide = on_click(&props.dispatch, Command::Partition);
    html! {
        <>
            <h3>{ props.text(keys::NETWORK_PARTITION) }</h3>
            <p class="note">{ props.text(keys::NETWORK_PARTITION_HELP) }</p>
            <div class="sides" role="group" aria-label={props.text(keys::NETWORK_PARTITION)}>
                { for props.vm.sides.iter().map(|side| html! {
                    <button type="button" class={classes!("pick", "side-pick", format!("side-{}", side.side))} key={side.node.clone()}
                        data-name={format!("side-{}", side.node)} title={side.title.clone()}
                        onclick={on_click(&props.dispatch, side.action.clone())}>
                        { side.node.clone() }{ " " }<strong>{ side.side }</strong>
                    </button>
                }) }
            </div>
            <button type="button" class={classes!("button", props.vm.faults.is_empty().then_some("go"))} data-name="divide" onclick={divide}>{ props.text(keys::NETWORK_DIVIDE) }{ " " }<code>{ props.vm.partition_text.clone() }</code></button>
        </>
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
    let hold_title = if vm.held {
        props.text(keys::NETWORK_RELEASE)
    } else {
        props.text(keys::NETWORK_HOLD)
    };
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
