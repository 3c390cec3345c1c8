//! The network diagram: nodes on a circle, and links that can be cut.
mod links;
mod node;

use super::memo::{keyed, memo};
use super::message_layer::MessageLayer;
use super::props::Props;
use crate::components::px::px;
use model::tenths::Tenths;
use model::view_model::network_diagram::{NetworkDiagramVm, SideVm};
use yew::prelude::*;

/// Renders the network diagram.
pub(crate) fn network_diagram(props: &Props<NetworkDiagramVm>) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    html! {
        <div class="ring">
            <svg width={px(vm.width)} height={px(vm.height)} role="img" aria-label={vm.label.clone()}>
                { for vm.sides.iter().map(side) }
                if let Some(divider) = &vm.divider {
                    <path class="ring__divider" d={divider.to_string()} />
                }
                { memo(props.with_vm(&vm.links), links::links) }
                <g>
                    for node in vm.nodes.iter() {
                        { keyed(node.id, props.with_vm(node), node::node) }
                    }
                </g>
            </svg>
            <MessageLayer vm={vm.messages.clone()} timing={vm.timing} dispatch={dispatch.clone()} />
        </div>
    }
}

/// Renders one side of a partition as a wide band around its nodes.
fn side(side: &SideVm) -> Html {
    html! {
        <path class="partition-side" d={side.outline.clone()} stroke-width={px(Tenths(side.width))}><title>{ &side.title }</title></path>
    }
}
