//! The static part of the timeline: lanes, messages, markers and the overview. It is only redrawn
//! when it changes.
use crate::components::log_diagram::drawing::svg;
use crate::components::widgets::px::{SMALL_TEXT_BASELINE, px};
use diagram::style::{RoleStyle, hue_class};
use model::tenths::Tenths;
use model::view_model::playback::timeline::{BandVm, ClientLaneVm, DrawingVm, LaneVm, PathVm};
use std::rc::Rc;
use yew::prelude::*;

/// The space between a lane's name and the axis.
const NAME_GAP: i32 = 6;
/// The space to the right of the note about omitted messages.
const NOTE_MARGIN: i32 = 26;
/// The baseline of that note, which leaves room for Chinese characters above it.
const NOTE_BASELINE: i32 = 14;
/// The height of the band of a follower or of a node that is down.
const FOLLOWER_BAND_HEIGHT: i32 = 2;
/// The distance from the top of the overview to its background and its outline.
const OVERVIEW_TRACK_INSET: i32 = 1;
/// The distance from the top of the overview to its leadership bands.
const OVERVIEW_BAND_INSET: i32 = 3;
/// The minimum width of the outline that shows the visible window in the overview.
const MIN_WINDOW_WIDTH: i32 = 6;

/// Renders the static part of the timeline.
pub(super) fn drawing(drawing: &Rc<DrawingVm>) -> Html {
    html! {
        <g class="timeline-drawing">
            <g>{ for drawing.lanes.iter().map(|lane| node_lane(lane, drawing.axis.left)) }</g>
            <g class={classes!(drawing.exchange.is_some().then_some("timeline-others"))}>{ for drawing.messages.iter().map(path) }</g>
            <g>{ for drawing.exchange.iter().map(|it| svg("timeline-exchange", it)) }</g>
            <g>{ for drawing.term_labels.iter().map(|label| html! {
                <text class="timeline-label timeline-term" x={px(label.left)} y={px(label.y + SMALL_TEXT_BASELINE)}>{ &label.text }</text>
            }) }</g>
            if let Some(ClientLaneVm { name, y }) = &drawing.client_lane {
                <text class="timeline-lane__name" x={px(drawing.axis.left - NAME_GAP)} y={px(y + SMALL_TEXT_BASELINE)}>{ name }</text>
                <path class="timeline-lane__base" d={format!("M{} {y}H{}", drawing.axis.left, drawing.axis.right)} />
            }
            <g>{ for drawing.requests.iter().map(path) }</g>
            <g>{ for drawing.markers.iter().map(path) }</g>
            if let Some(top) = drawing.axis.overview_top {
                { overview(drawing, top) }
            }
            if let Some(text) = &drawing.omission_note {
                // The margin avoids the cursor, which is usually at the end.
                <text class="timeline__note" x={px(drawing.width - NOTE_MARGIN)} y={px(NOTE_BASELINE)}>{ text }</text>
            }
        </g>
    }
}

fn path(path: &PathVm) -> Html {
    html! { <path class={path.class} d={path.data.clone()} /> }
}

fn node_lane(lane: &LaneVm, left: i32) -> Html {
    let y = lane.y;
    html! {
        <g class="timeline-lane">
            <text class="timeline-lane__name" x={px(left - NAME_GAP)} y={px(y + SMALL_TEXT_BASELINE)}>{ &lane.name }</text>
            { for lane.bands.iter().map(|band| self::band(lane, *band)) }
        </g>
    }
}

/// Renders a band, which is thick for a leader and thin for a follower.
fn band(lane: &LaneVm, BandVm { left, right, role, hue, .. }: BandVm) -> Html {
    let height = match role {
        RoleStyle::Leader => lane.height,
        RoleStyle::Candidate | RoleStyle::PreCandidate => lane.height * 2 / 3,
        RoleStyle::Follower | RoleStyle::Learner | RoleStyle::Down => FOLLOWER_BAND_HEIGHT,
    };
    let y = f64::from(lane.y) - f64::from(height) / 2.0;
    html! {
        <rect class={classes!("timeline-band", role.class(), hue_class(hue))} x={px(left)} y={px(Tenths(y))} width={px((right - left - 1).max(1))}
            height={px(height)} rx={px(Tenths(f64::from(height) / 2.0))} />
    }
}

/// Renders the overview of the whole run, with an outline around the visible window.
fn overview(drawing: &DrawingVm, top: i32) -> Html {
    let axis = &drawing.axis;
    let (left, right) = (axis.left, axis.max_right);
    let (from, to) = (axis.overview_x(axis.first), axis.overview_x(axis.last));
    html! {
        <g class="overview">
            <rect class="overview__background" x={px(left)} y={px(top + OVERVIEW_TRACK_INSET)} width={px(right - left)} height="7" rx="3.5" />
            { for drawing.overview_bands.iter().map(|band| html! {
                <rect class={classes!("timeline-band", "is-leader", hue_class(band.hue))} x={px(band.left)} y={px(top + OVERVIEW_BAND_INSET)} width={px((band.right - band.left).max(1))} height="3" />
            }) }
            <rect class="overview__window" x={px(from)} y={px(top + OVERVIEW_TRACK_INSET)} width={px((to - from).max(MIN_WINDOW_WIDTH))} height="7" rx="3.5" />
        </g>
    }
}
