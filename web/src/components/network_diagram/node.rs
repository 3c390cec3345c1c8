//! A node in the network diagram, with its election timer.
use crate::components::badge::{Badge, badge};
use crate::components::button::on_click;
use crate::components::handlers::on_hover;
use crate::components::props::Props;
use crate::components::px::px;
use diagram::style::hue_class;
use model::action::{Hover, Select};
use model::tenths::Tenths;
use model::view_model::network_diagram::NodeVm;
use yew::prelude::*;

/// How far the background of a selected or hovered node extends beyond its disc.
const BACKGROUND_GAP: f64 = 11.0;

/// Renders a node. Clicking it selects the node.
pub(super) fn node(props: &Props<NodeVm>) -> Html {
    let (node, dispatch) = (&*props.vm, &props.dispatch);
    let (id, selected) = (node.id, node.selected);
    let onclick = on_click(dispatch, Select::ClickNode(id));
    let onpointerenter = on_hover(dispatch, Some(Hover::Node(id)));
    let onpointerleave = on_hover(dispatch, None);
    let classes = classes!("ring-node", hue_class(node.hue), selected.then_some("is-selected"),);
    html! {
        <g class={classes} transform={format!("translate({})", node.at)} {onclick} {onpointerenter}
            {onpointerleave}>
            <title>{ &node.title }</title>
            if selected || node.hovered {
                <circle class="ring-node__background" r={px(Tenths(node.radius + BACKGROUND_GAP))} />
            }
            { badge(&Badge { role: node.role, hue: node.hue, name: &node.name, subtitle: Some(&node.term), radius: node.radius, timer: node.timer }) }
        </g>
    }
}
