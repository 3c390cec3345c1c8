//! A node in the ring with its election timer.
use crate::action::{Hover, Select};
use crate::components::badge::{Badge, badge};
use crate::components::button::press;
use crate::components::handlers::hover;
use crate::components::props::Props;
use crate::components::px::px;
use crate::tenths::Tenths;
use crate::view_model::mark::hue_class;
use crate::view_model::ring::NodeVm;
use yew::prelude::*;

pub fn node(props: &Props<NodeVm>) -> Html {
    let (node, dispatch) = (&*props.vm, &props.dispatch);
    let (id, selected) = (node.id, node.selected);
    let onclick = press(dispatch, Select::Press(id));
    let onpointerenter = hover(dispatch, Some(Hover::Node(id)));
    let onpointerleave = hover(dispatch, None);
    let classes = classes!(
        "ring-node",
        hue_class(node.hue),
        selected.then_some("is-selected"),
    );
    html! {
        <g class={classes} transform={format!("translate({})", node.at)} {onclick} {onpointerenter}
            {onpointerleave}>
            <title>{ &node.title }</title>
            if selected || node.hovered {
                <circle class="ring-node__ground" r={px(Tenths(node.radius + 11.0))} />
            }
            { badge(&Badge { role: node.role, hue: node.hue, name: &node.name, sub: Some(&node.term), radius: node.radius, timer: node.timer, lit: false }) }
        </g>
    }
}
