//! The network: nodes on a ring, and links that can be cut.
mod links;
mod node;

use super::flights::Flights;
use super::memo::{keyed, memo};
use super::props::Props;
use crate::components::px::px;
use crate::tenths::Tenths;
use crate::view_model::ring::{RingVm, SideVm};
use yew::prelude::*;

pub fn ring(props: &Props<RingVm>) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    html! {
        <div class="ring">
            <svg width={px(vm.width)} height={px(vm.height)} role="img" aria-label={vm.label.clone()}>
                { for vm.sides.iter().map(side) }
                if let Some(cut) = &vm.cut {
                    <path class="ring__cut" d={cut.to_string()} />
                }
                { memo(props.part(&vm.links), links::links) }
                <g>
                    for node in vm.nodes.iter() {
                        { keyed(node.id, props.part(node), node::node) }
                    }
                </g>
            </svg>
            <Flights vm={vm.flights.clone()} tempo={vm.tempo} dispatch={dispatch.clone()} />
        </div>
    }
}

/// A side of a partitioned network: a wide band around its nodes.
fn side(side: &SideVm) -> Html {
    html! {
        <path class="side-of-net" d={side.outline.clone()} stroke-width={px(Tenths(side.width))}><title>{ &side.title }</title></path>
    }
}
