//! The head of a lane: node, role and Progress. A click selects the node.

use crate::action::{Action, Hover, Select};
use crate::components::badge::{Badge, badge};
use crate::components::button::press;
use crate::components::handlers::hover;
use crate::components::px::px;
use crate::view_model::logs::{ChipVm, Frame, HeadVm};
use crate::view_model::mark::hue_class;
use yew::prelude::*;

#[derive(Clone, PartialEq)]
pub struct HeadProps {
    pub id: u64,
    pub head: HeadVm,
    pub frame: Frame,
    pub selected: bool,
    /// Whether the Tab key stops here; arrow keys lead to the others.
    pub is_tab_stop: bool,
    pub sentence: String,
    pub dispatch: Callback<Action>,
}

pub fn head(props: &HeadProps) -> Html {
    let (id, head, frame, dispatch) = (props.id, &props.head, &props.frame, &props.dispatch);
    let onclick = press(dispatch, Select::Press(id));
    let onpointerenter = hover(dispatch, Some(Hover::Node(id)));
    let onpointerleave = hover(dispatch, None);
    // The election timer surrounds the disc if there is room.
    let (rim, timer) = match frame.is_tight() {
        true => (2, None),
        false => (8, head.timer),
    };
    let side = (frame.radius + rim) * 2;
    let corner = -frame.radius - rim;
    let inner = html! {
        <>
            <svg class={classes!("lane__badge", frame.is_tight().then_some("is-tight"))} width={px(side)} height={px(side)} viewBox={format!("{corner} {corner} {side} {side}")}
                aria-hidden="true">
                { badge(&Badge { role: head.role, hue: head.hue, name: &head.name, sub: None, radius: f64::from(frame.radius), timer, lit: head.lit_role }) }
            </svg>
            <span class="lane__who" aria-hidden="true">
                <span class="lane__role">{ &head.role_word }
                    if let Some(pin) = head.pin {
                        <span class={classes!("pin__sign", pin.class())}>{ pin.sign() }</span>
                    }
                </span>
                if !frame.is_tight() {
                    <span class={classes!("lane__meta", head.lit_meta.then_some("is-lit"))}>{ &head.meta }</span>
                }
            </span>
            { for head.chip.iter().map(chip) }
            <span class="hidden">{ &props.sentence }</span>
        </>
    };
    html! {
        <div role="option" tabindex={if props.is_tab_stop { "0" } else { "-1" }} class="lane__head" aria-selected={props.selected.to_string()} title={head.title.clone()}
            data-node={id.to_string()} {onclick} {onpointerenter} {onpointerleave}>{ inner }</div>
    }
}

fn chip(chip: &ChipVm) -> Html {
    html! {
        <span aria-hidden="true" class={classes!("chip", hue_class(chip.hue), chip.lit.then_some("is-lit"))} title={chip.title.clone()}>
            { chip.text }
            if chip.paused {
                <svg class="chip__pause" width="8" height="10" viewBox="0 0 8 10"><path d="M0 0h3v10h-3zM5 0h3v10h-3z" /></svg>
            }
        </span>
    }
}
