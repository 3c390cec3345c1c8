//! The badge of a node: a disc whose shape shows the role, in the hue of its term.
use crate::components::px::px;
use crate::tenths::Tenths;
use crate::view_model::mark::{Hue, RoleMark, hue_class};
use yew::prelude::*;

/// Drawn around the origin of an `svg`.
pub struct Badge<'a> {
    pub role: RoleMark,
    pub hue: Hue,
    /// The text in it.
    pub name: &'a str,
    pub sub: Option<&'a str>,
    pub radius: f64,
    /// The election timer in percent.
    pub timer: Option<i32>,
    /// Whether it changed in this step.
    pub lit: bool,
}

/// Leaders are filled, candidates have a double ring, followers an outline, stopped nodes a dashed one. The ring around it is the election
/// timer.
pub fn badge(mark: &Badge<'_>) -> Html {
    let (role, radius) = (mark.role, mark.radius);
    let has_inner_ring = matches!(role, RoleMark::Candidate | RoleMark::PreCandidate);
    let sub = mark.sub.filter(|_| radius >= 24.0);
    let rim = px(Tenths(radius + 5.0));
    html! {
        <g class={classes!("badge", role.class(), hue_class(mark.hue))}>
            if mark.lit {
                <circle class="halo" r={px(Tenths(radius + 4.0))} />
            }
            if let Some(percent) = mark.timer {
                <circle class="badge__ring" r={rim.clone()} />
                <circle class="badge__timer" r={rim} pathLength="100" transform="rotate(-90)" stroke-dasharray={format!("{percent} 100")} />
            }
            <circle class="badge__disc" r={px(Tenths(radius))} />
            if has_inner_ring {
                <circle class="badge__inner" r={px(Tenths(radius - 4.0))} />
            }
            <text class="badge__name" y={if sub.is_some() { "-1" } else { "5" }}>{ mark.name }</text>
            if let Some(sub) = sub {
                <text class="badge__sub" y="14">{ sub }</text>
            }
        </g>
    }
}
