//! The carets for a leader's Match and Next above a follower's log.

use crate::components::px::px;
use crate::view_model::logs::{CaretLabelVm, ProgressCaretsVm};
use crate::view_model::style::{Hue, hue_class};
use yew::prelude::*;

/// Renders Match as a filled caret and Next as a hollow one. Both slide when they change.
pub(super) fn carets(carets: &ProgressCaretsVm) -> Html {
    let at = |x: i32| format!("translate({x} {})", carets.y);
    html! {
        <g class={classes!("carets", hue_class(carets.hue))}>
            <title>{ &carets.title }</title>
            <path class="carets__match" d="M-5.5 -8h11l-5.5 8z" transform={at(carets.matched)} />
            <path class="carets__next" d="M-5.5 -8h11l-5.5 8z" transform={at(carets.next)} />
        </g>
    }
}

/// Renders the label of a caret. An outline in the background colour separates it from lines behind
/// it.
pub(super) fn label(hue: Hue, label: &CaretLabelVm) -> Html {
    html! {
        <text class={classes!("diagram-label", hue_class(hue))} x={px(label.x)} y={px(label.y)} text-anchor={label.anchor.as_str()}>{ &label.text }</text>
    }
}
