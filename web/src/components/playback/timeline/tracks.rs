//! Renders branches as tracks under the timeline.
use crate::components::widgets::button::on_click;
use crate::components::widgets::handlers::on_activation_key;
use crate::components::widgets::props::Props;
use crate::components::widgets::px::{SMALL_TEXT_BASELINE, px};
use model::action::Action;
use model::view_model::playback::timeline::tracks::{TRACK_HEIGHT, TrackVm, TracksVm};
use yew::prelude::*;

/// The space between a label and the start of its track.
const LABEL_GAP_LEFT: i32 = 10;
/// The space between the end of a track and its label.
const LABEL_GAP_RIGHT: i32 = 8;

/// Renders each track as a button that switches to its branch.
pub(crate) fn tracks(props: &Props<TracksVm>) -> Html {
    let vm = &*props.vm;
    html! {
        <svg class="tracks" width={px(vm.width)} height={px(vm.height)} role="group" aria-label={vm.label.clone()}>
            { for vm.list.iter().map(|track| track_button(track, vm.width, &props.dispatch)) }
        </svg>
    }
}

/// Renders a track. A click, Enter or Space switches to its branch.
fn track_button(track: &TrackVm, width: i32, dispatch: &Callback<Action>) -> Html {
    let (x1, x2) = (track.left, track.right);
    let y = track.y;
    let onclick = on_click(dispatch, track.action.clone());
    let onkeydown = on_activation_key(dispatch, track.action.clone());
    let start = if track.forks_before_window {
        format!("M{x1} {y}l7 -5v10Z")
    } else {
        format!("M{} {y}a4 4 0 1 0 8 0a4 4 0 1 0 -8 0", x1 - 4)
    };
    let (x, label_class) = if track.is_label_left {
        (x1 - LABEL_GAP_LEFT, "track__name is-left")
    } else {
        (x2 + LABEL_GAP_RIGHT, "track__name")
    };
    let class = classes!("track", track.is_compared.then_some("is-compared"));
    html! {
        <g key={track.y} {class} role="button" tabindex="0" aria-label={track.label.clone()} data-name={format!("track-{}", track.y / TRACK_HEIGHT)} {onclick} {onkeydown}>
            <rect class="track__background" x="0" y={px(y - TRACK_HEIGHT / 2)} width={px(width)} height={px(TRACK_HEIGHT)} />
            <path class="track__line" d={format!("M{x1} {}V{y}H{x2}", y - TRACK_HEIGHT / 2)} />
            <path class="track__start" d={start} />
            if track.has_room_for_label {
                <text class={label_class} x={px(x)} y={px(y + SMALL_TEXT_BASELINE)}>{ &track.label }</text>
            }
        </g>
    }
}
