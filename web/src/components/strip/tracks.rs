//! Branches as tracks under the strip.
use crate::action::Action;
use crate::components::button::press;
use crate::components::props::Props;
use crate::components::px::px;
use crate::view_model::strip::tracks::{TRACK, TrackVm, TracksVm};
use yew::prelude::*;

/// Each track is a button that switches to its branch.
pub fn tracks(props: &Props<TracksVm>) -> Html {
    let vm = &*props.vm;
    html! {
        <svg class="tracks" width={px(vm.width)} height={px(vm.height)} role="group" aria-label={vm.label.clone()}>
            { for vm.list.iter().map(|track| track_button(track, vm.width, &props.dispatch)) }
        </svg>
    }
}

fn track_button(track: &TrackVm, width: i32, dispatch: &Callback<Action>) -> Html {
    let (x1, x2) = track.span;
    let y = track.y;
    let onclick = press(dispatch, track.action.clone());
    let (dispatch, action) = (dispatch.clone(), track.action.clone());
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if matches!(event.key().as_str(), "Enter" | " ") {
            event.prevent_default();
            event.stop_propagation();
            dispatch.emit(action.clone());
        }
    });
    let start = if track.before {
        format!("M{x1} {y}l7 -5v10Z")
    } else {
        format!("M{} {y}a4 4 0 1 0 8 0a4 4 0 1 0 -8 0", x1 - 4)
    };
    let (x, side) = if track.is_label_left {
        (x1 - 10, "track__name is-left")
    } else {
        (x2 + 8, "track__name")
    };
    let class = classes!("track", track.is_compared.then_some("is-beside"));
    html! {
        <g key={track.y} {class} role="button" tabindex="0" aria-label={track.label.clone()} data-name={format!("track-{}", track.y / TRACK)} {onclick} {onkeydown}>
            <rect class="track__ground" x="0" y={px(y - TRACK / 2)} width={px(width)} height={px(TRACK)} />
            <path class="track__line" d={format!("M{x1} {}V{y}H{x2}", y - TRACK / 2)} />
            <path class="track__start" d={start} />
            <text class={side} x={px(x)} y={px(y + 4)}>{ &track.label }</text>
        </g>
    }
}
