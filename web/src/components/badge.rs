//! A node in the network diagram: a disc whose shape shows the role, in the hue of its term.
use crate::components::px::px;
use diagram::style::{Hue, RoleStyle, hue_class};
use model::tenths::Tenths;
use yew::prelude::*;

/// A smaller badge shows only the name.
const MIN_RADIUS_FOR_SUBTITLE: f64 = 24.0;
/// The distance from the disc to the election timer around it.
const TIMER_GAP: f64 = 5.0;
/// The maximum distance from the edge of the disc to a candidate's inner ring.
const INNER_RING_INSET: f64 = 4.0;

/// A badge, which is drawn around the origin of an `svg` element.
pub(crate) struct Badge<'a> {
    pub role: RoleStyle,
    pub hue: Hue,
    /// The text in the disc.
    pub name: &'a str,
    /// A second line of text, which is shown if there is room.
    pub subtitle: Option<&'a str>,
    pub radius: f64,
    /// The elapsed part of the election timeout, in percent.
    pub timer: Option<i32>,
}

/// Renders a badge. A leader is filled, a candidate has a double ring, a follower has a solid
/// outline, a learner is square, and a node that is down has a dashed outline. The outer ring shows
/// the election timer.
pub(crate) fn badge(badge: &Badge<'_>) -> Html {
    let (role, radius) = (badge.role, badge.radius);
    let has_inner_ring = matches!(role, RoleStyle::Candidate | RoleStyle::PreCandidate);
    let subtitle = badge.subtitle.filter(|_| radius >= MIN_RADIUS_FOR_SUBTITLE);
    let timer_radius = px(Tenths(radius + TIMER_GAP));
    html! {
        <g class={classes!("badge", role.class(), hue_class(badge.hue))}>
            if let Some(percent) = badge.timer.filter(|_| role != RoleStyle::Learner) {
                <circle class="badge__ring" r={timer_radius.clone()} />
                <circle class="badge__timer" r={timer_radius} pathLength="100" transform="rotate(-90)" stroke-dasharray={format!("{percent} 100")} />
            }
            if role == RoleStyle::Learner {
                { learner(radius) }
            } else {
                <circle class="badge__disc" r={px(Tenths(radius))} />
            }
            if has_inner_ring {
                <circle class="badge__inner" r={px(Tenths(radius - INNER_RING_INSET.min(radius / 4.0)))} />
            }
            <text class="badge__name" y={if subtitle.is_some() { "-1" } else { "5" }}>{ badge.name }</text>
            if let Some(subtitle) = subtitle {
                <text class="badge__subtitle" y="14">{ subtitle }</text>
            }
        </g>
    }
}

fn learner(radius: f64) -> Html {
    let [corner, side] = [1.0 - radius, 2.0 * (radius - 1.0)].map(|it| px(Tenths(it)));
    html! {
        <rect class="badge__disc" x={corner.clone()} y={corner} width={side.clone()} height={side} rx={px(Tenths(radius / 4.0))} />
    }
}
