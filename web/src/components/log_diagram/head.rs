//! The head of a lane, with the node's badge, role and `Progress`. A click on a value asks why, and
//! any other click selects the node.

use super::label::label;
use super::watch::{attribute, clicked_watch};
use crate::components::badge::{Badge, badge};
use crate::components::handlers::on_hover;
use crate::components::memo::memo;
use crate::components::px::{SMALL_TEXT_BASELINE, px, view_box};
use diagram::style::proportional_width;
use diagram::{Geometry, HeadVm, LaneVm};
use model::action::{Action, Hover, Select, Why};
use std::rc::Rc;
use yew::prelude::*;

/// The space between the role or the term and whatever is to its right.
const NAME_MARGIN: i32 = 3;
/// How much larger than a label the role's font is. `pictures.css` has the same number.
const ROLE_FONT_GROWTH: i32 = 2;
/// How far the highlight of a changed term extends beyond its text.
const HIGHLIGHT_PADDING: i32 = 2;

#[derive(Clone, PartialEq)]
pub(super) struct HeadProps {
    pub lane: Rc<LaneVm>,
    /// The dimensions of the pane.
    pub geometry: Geometry,
    /// The elapsed part of the election timeout, in percent.
    pub timer: Option<i32>,
    /// Whether the Tab key stops here. The arrow keys reach the other heads.
    pub is_tab_stop: bool,
    pub dispatch: Callback<Action>,
}

/// Renders the head as an option in the list of lanes.
pub(super) fn head(props: &HeadProps) -> Html {
    let (lane, geometry, dispatch) = (&props.lane, &props.lane.geometry, &props.dispatch);
    let (id, head) = (lane.id, &lane.head);
    let onclick = dispatch.reform(move |event| match clicked_watch(&event) {
        Some(watch) => Why::Ask(watch).into(),
        None => Select::ClickNode(id).into(),
    });
    let onpointerenter = on_hover(dispatch, Some(Hover::Node(id)));
    let onpointerleave = on_hover(dispatch, None);
    html! {
        <div role="option" tabindex={if props.is_tab_stop { "0" } else { "-1" }} class="lane__head" aria-selected={lane.selected.to_string()} title={head.title.clone()}
            data-node={id.to_string()} {onclick} {onpointerenter} {onpointerleave}>
            <svg width={px(props.geometry.head_width)} height={px(lane.height)} viewBox={view_box(geometry.head_width, geometry.lane_height)} aria-hidden="true">
                <g transform={format!("translate({} {})", geometry.disc.x, geometry.disc.y)}>
                    { badge(&Badge { role: head.role, hue: head.hue, name: &head.name, subtitle: None, radius: f64::from(geometry.radius), timer: props.timer, highlighted: head.role_changed }) }
                </g>
                { memo((head.clone(), *geometry), texts) }
            </svg>
            <span class="hidden">{ &lane.summary }</span>
        </div>
    }
}

/// Renders the role, the term and the labels. They are memoized separately from the timer.
fn texts((head, geometry): &(HeadVm, Geometry)) -> Html {
    let (x, font, detail_x) = (head.role_at.x, geometry.font, head.detail_at.x);
    let [role_y, detail_y] = [head.role_at, head.detail_at].map(|at| at.y + SMALL_TEXT_BASELINE);
    let right = geometry.name_x + geometry.name_width;
    let role_room = if detail_x > x { detail_x } else { right } - x - NAME_MARGIN;
    let room = right - detail_x - NAME_MARGIN;
    let symbol = head.highlight.map_or("", |highlight| highlight.symbol());
    let role_width = proportional_width(
        &format!("{}{symbol}{symbol}", head.role_label),
        font + ROLE_FONT_GROWTH,
    );
    let detail_width = proportional_width(&head.detail, font);
    // A text that is too long is condensed, because it has no shorter form.
    let condensed = |width: i32, room: i32| (width > room).then(|| px(room));
    html! {
        <>
            <g class="lane__labels">
                <text class="lane__role" data-why={attribute(head.role_watch)} x={px(x)} y={px(role_y)} textLength={condensed(role_width, role_room)} lengthAdjust="spacingAndGlyphs">{ &head.role_label }
                    if let Some(highlight) = head.highlight {
                        <tspan class={classes!("highlight__symbol", highlight.class())} dx="3">{ symbol }</tspan>
                    }
                </text>
                if head.term_changed {
                    <rect class="lane__highlight" x={px(detail_x - HIGHLIGHT_PADDING)} y={px(detail_y - font)} width={px(detail_width.min(room) + 2 * HIGHLIGHT_PADDING)} height={px(font + 2 * HIGHLIGHT_PADDING)} rx="4" />
                }
                <text class={classes!("lane__meta", head.term_changed.then_some("is-highlighted"))} data-why={attribute(head.detail_watch)} x={px(detail_x)} y={px(detail_y)} textLength={condensed(detail_width, room)} lengthAdjust="spacingAndGlyphs">{ &head.detail }</text>
            </g>
            { for head.labels.iter().map(label) }
        </>
    }
}
