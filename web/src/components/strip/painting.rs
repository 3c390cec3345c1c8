//! The drawing of the strip: lanes, messages, marks, the overview. It is only redrawn when it changed.
use crate::components::px::px;
use crate::tenths::Tenths;
use crate::view_model::mark::{Hue, RoleMark, hue_class};
use crate::view_model::strip::{LaneVm, PaintingVm};
use std::rc::Rc;
use yew::prelude::*;

pub fn painting(painting: &Rc<PaintingVm>) -> Html {
    html! {
        <g class="painting">
            { for painting.lanes.iter().map(|lane| lane_of(lane, painting.axis.left)) }
            { for painting.flights.iter().map(|(class, path)| html! { <path class={*class} d={path.clone()} /> }) }
            { for painting.names.iter().map(|(x, y, name)| html! {
                <text class="strip-label" x={px(*x)} y={px(*y)}>{ *name }</text>
            }) }
            if let Some((name, y)) = &painting.client {
                <text class="strip-lane__name" x={px(painting.axis.left - 6)} y={px(y + 4)}>{ name }</text>
                <path class="strip-lane__base" d={format!("M{} {y}H{}", painting.axis.left, painting.axis.right)} />
            }
            { for painting.requests.iter().map(|(class, path)| html! { <path class={*class} d={path.clone()} /> }) }
            { for painting.marks.iter().map(|(class, path)| html! { <path class={*class} d={path.clone()} /> }) }
            if let Some(top) = painting.axis.overview_top {
                { overview(painting, top) }
            }
            if let Some(text) = &painting.thinned {
                // The cursor is mostly at the end.
                <text class="strip__note" x={px(painting.width - 26)} y="9">{ text }</text>
            }
        </g>
    }
}

fn lane_of(lane: &LaneVm, left: i32) -> Html {
    let y = lane.y;
    html! {
        <g class="strip-lane">
            <text class="strip-lane__name" x={px(left - 6)} y={px(y + 4)}>{ &lane.name }</text>
            { for lane.bands.iter().map(|band| self::band(lane, *band)) }
        </g>
    }
}

/// Leaders have a thick band, followers a thin one.
fn band(lane: &LaneVm, (from, to, role, hue): (i32, i32, RoleMark, Hue)) -> Html {
    let height = match role {
        RoleMark::Leader => lane.height,
        RoleMark::Candidate | RoleMark::PreCandidate => lane.height * 2 / 3,
        RoleMark::Follower | RoleMark::Down => 2,
    };
    let y = f64::from(lane.y) - f64::from(height) / 2.0;
    html! {
        <rect class={classes!("strip-band", role.class(), hue_class(hue))} x={px(from)} y={px(Tenths(y))} width={px((to - from - 1).max(1))}
            height={px(height)} rx={px(Tenths(f64::from(height) / 2.0))} />
    }
}

fn overview(painting: &PaintingVm, top: i32) -> Html {
    let axis = &painting.axis;
    let (left, right) = (axis.left, axis.right);
    let (from, to) = (axis.overview_x(axis.first), axis.overview_x(axis.last));
    html! {
        <g class="overview">
            <rect class="overview__ground" x={px(left)} y={px(top + 1)} width={px(right - left)} height="7" rx="3.5" />
            { for painting.overview_bands.iter().map(|(a, b, hue)| html! {
                <rect class={classes!("strip-band", "is-leader", hue_class(*hue))} x={px(*a)} y={px(top + 3)} width={px((b - a).max(1))} height="3" />
            }) }
            <rect class="overview__window" x={px(from)} y={px(top)} width={px((to - from).max(6))} height="9" rx="4" />
        </g>
    }
}
