//! The head of a lane, with the node's badge, role and `Progress` state. Clicking it selects the
//! node.

use crate::action::{Action, Hover, Select};
use crate::components::badge::{Badge, badge};
use crate::components::button::on_click;
use crate::components::handlers::on_hover;
use crate::components::px::px;
use crate::view_model::logs::{BADGE_PADDING, DISC_RIM_TIGHT, Geometry, HeadVm, ProgressChipVm};
use crate::view_model::style::hue_class;
use yew::prelude::*;

#[derive(Clone, PartialEq)]
pub(super) struct HeadProps {
    pub id: u64,
    pub head: HeadVm,
    pub geometry: Geometry,
    pub selected: bool,
    /// Whether the Tab key stops here. The arrow keys reach the other heads.
    pub is_tab_stop: bool,
    pub summary: String,
    pub dispatch: Callback<Action>,
}

/// Renders the head as an option in the list of lanes.
pub(super) fn head(props: &HeadProps) -> Html {
    let (id, head, geometry, dispatch) = (props.id, &props.head, &props.geometry, &props.dispatch);
    let onclick = on_click(dispatch, Select::ClickNode(id));
    let onpointerenter = on_hover(dispatch, Some(Hover::Node(id)));
    let onpointerleave = on_hover(dispatch, None);
    // The election timer surrounds the disc if there is room.
    let (padding, timer) = if geometry.is_tight() {
        (DISC_RIM_TIGHT, None)
    } else {
        (BADGE_PADDING, head.timer)
    };
    let side = (geometry.radius + padding) * 2;
    let corner = -geometry.radius - padding;
    let inner = html! {
        <>
            <svg class={classes!("lane__badge", geometry.is_tight().then_some("is-tight"))} width={px(side)} height={px(side)} viewBox={format!("{corner} {corner} {side} {side}")}
                aria-hidden="true">
                { badge(&Badge { role: head.role, hue: head.hue, name: &head.name, subtitle: None, radius: f64::from(geometry.radius), timer, highlighted: head.role_changed }) }
            </svg>
            <span class="lane__labels" aria-hidden="true">
                <span class="lane__role">{ &head.role_label }
                    if let Some(highlight) = head.highlight {
                        <span class={classes!("highlight__symbol", highlight.class())}>{ highlight.symbol() }</span>
                    }
                </span>
                if !geometry.is_tight() {
                    <span class={classes!("lane__meta", head.term_changed.then_some("is-highlighted"))}>{ &head.detail }</span>
                }
            </span>
            { for head.chip.iter().map(chip) }
            <span class="hidden">{ &props.summary }</span>
        </>
    };
    html! {
        <div role="option" tabindex={if props.is_tab_stop { "0" } else { "-1" }} class="lane__head" aria-selected={props.selected.to_string()} title={head.title.clone()}
            data-node={id.to_string()} {onclick} {onpointerenter} {onpointerleave}>{ inner }</div>
    }
}

fn chip(chip: &ProgressChipVm) -> Html {
    html! {
        <span aria-hidden="true" class={classes!("chip", hue_class(chip.hue), chip.highlighted.then_some("is-highlighted"))} title={chip.title.clone()}>
            { chip.text }
            if chip.paused {
                <svg class="chip__pause" width="8" height="10" viewBox="0 0 8 10"><path d="M0 0h3v10h-3zM5 0h3v10h-3z" /></svg>
            }
        </span>
    }
}
