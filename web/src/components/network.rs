//! What is below the drawing of the network: the lists of its tab, and the panels that edit it.
pub(crate) mod drawing;
pub(super) mod gliding_nodes;
mod links;
pub(crate) mod messages;
pub(super) mod route;

use super::history::{RecentRows, tally};
use crate::components::widgets::button::{Button, on_click};
use crate::components::widgets::memo::memo;
use crate::components::widgets::props::Props;
use crate::components::widgets::segmented_control::segmented_control;
use model::action::Command;
use model::i18n::keys;
use model::view_model::network::{LinksVm, ListVm, NetworkTabVm};
use model::view_model::toolbar::partition::{PartitionVm, SideVm};
use yew::prelude::*;

/// Renders the lists of the Network tab with their switch.
pub(crate) fn lists(props: &Props<NetworkTabVm>) -> Html {
    let vm = &*props.vm;
    let switch = segmented_control(
        "network-lists",
        props.text(keys::NETWORK_LISTS),
        &vm.lists,
        &props.dispatch,
    );
    let (counts, list) = match &vm.list {
        ListVm::Recent(recent) => {
            (&recent.counts[..], html! { <RecentRows ..props.with_vm(recent) /> })
        }
        ListVm::Messages(list) => (&[][..], memo(props.with_vm(list), messages::panel)),
        ListVm::Links(list) => (&[][..], memo(props.with_vm(list), links::links)),
    };
    html! {
        <>
            <div class="history-head">{ tally(counts, props.locale) }{ switch }</div>
            { list }
        </>
    }
}

/// Renders the panel with the links, after the partition editor if there is one. `links` is `None`
/// if the run accepts no input.
pub(crate) fn panel(
    props: &Props<Option<PartitionVm>>,
    drawing: Html,
    links: Option<Props<LinksVm>>,
) -> Html {
    let body = html! {
        <>
            { drawing }
            if let Some(links) = links {
                if let Some(editor) = &*props.vm {
                    { partition(editor, props) }
                    <h3>{ props.text(keys::NETWORK_LINKS) }</h3>
                }
                { memo(links, links::links) }
            } else {
                <p class="note">{ props.text(keys::CLIENT_CLOSED) }</p>
            }
        </>
    };
    let title = if props.vm.is_some() { keys::NETWORK_TITLE } else { keys::NETWORK_LINKS };
    props.panel("network-dialog", "network-dialog", title, body)
}

/// Renders the editor that chooses the sides and the direction of a partition.
fn partition(vm: &PartitionVm, props: &Props<Option<PartitionVm>>) -> Html {
    let dispatch = &props.dispatch;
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
        <>
            <div class="partition-editor">
                { for vm.sides.iter().map(side) }
                <span aria-hidden="true">{ direction.clone() }</span>
                <div class="segment" role="group" aria-label={direction} data-name="direction">
                    { for ["both-ways", "one-way"].into_iter().zip(&vm.directions).map(|(name, choice)| html! {
                        <button type="button" data-name={name} aria-pressed={choice.selected.to_string()} onclick={on_click(dispatch, choice.action.clone())}>{ choice.label.clone() }</button>
                    }) }
                </div>
                <p class="note" role="status" data-name="partition-effect">{ vm.effect.clone() }</p>
            </div>
            <div class="panel-foot">{ Button::new("divide", vm.button.clone(), "", Command::Partition).primary(true).render(dispatch) }</div>
        </>
    }
}
