//! The timeline: a diagram of the run that is also a slider.
mod drawing;
mod tracks;

use super::handlers::filter_map_event;
use super::props::Props;
use crate::action::{Action, Time};
use crate::components::memo::memo;
use crate::components::px::{px, view_box};
use crate::view_model::timeline_pane::TimelineVm;
pub(crate) use tracks::tracks;
use web_sys::Element;
use yew::prelude::*;

/// The space at both ends of the dotted lines that replace the hidden part of a lesson.
const HIDDEN_LINE_INSET: i32 = 8;

/// Renders the timeline. Clicking or dragging seeks, and the slider's value is the position.
pub(crate) fn pane(props: &Props<TimelineVm>) -> Html {
    let (vm, dispatch) = (&props.vm, &props.dispatch);
    let drawing = &vm.drawing;
    let (x, height) = (vm.cursor, drawing.height);
    let seek = |should_seek: fn(&PointerEvent) -> bool| {
        let vm = vm.clone();
        filter_map_event(dispatch, move |event: PointerEvent| {
            let (x, y) = should_seek(&event).then(|| (event.offset_x(), event.offset_y()))?;
            let position = vm.drawing.axis.position(x.into(), y.into());
            Some(Time::Seek(position.min(vm.end)).into())
        })
    };
    // A lesson hides the part of the run that its cards have not reached.
    let visible_width = vm.hidden_from_x.unwrap_or(drawing.width);
    html! {
        <div class="timeline" role="slider" tabindex="0" aria-label={vm.label.clone()} aria-valuemin="0"
            aria-valuemax={px(vm.end)} aria-valuenow={px(vm.position)} aria-valuetext={vm.value.clone()}
            onpointerdown={seek(capture_pointer)} onpointermove={seek(|event| event.buttons() & 1 == 1)} onkeydown={filter_map_event(dispatch, on_slider_key)}>
            <svg class="timeline__diagram" width={px(drawing.width)} height={px(height)} viewBox={view_box(drawing.width, height)} aria-hidden="true">
                <svg width={px(visible_width)} height={px(height)}>{ memo(drawing.clone(), drawing::drawing) }</svg>
                if vm.hidden_from_x.is_some() {
                    { for drawing.lanes.iter().map(|lane| html! {
                        <path class="timeline__hidden" d={format!("M{} {}H{}", visible_width + HIDDEN_LINE_INSET, lane.y, drawing.width - HIDDEN_LINE_INSET)} />
                    }) }
                }
                <g class="timeline__cursor" transform={format!("translate({x} 0)")}>
                    <path d={format!("M0 6V{height}")} />
                    <circle cy="7" r="6" />
                </g>
            </svg>
        </div>
    }
}

/// Captures the pointer if its primary button was pressed, and returns whether it was.
fn capture_pointer(event: &PointerEvent) -> bool {
    let is_main = event.button() == 0;
    if is_main {
        let timeline = event.target_unchecked_into::<Element>();
        let _ = timeline.set_pointer_capture(event.pointer_id());
    }
    is_main
}

/// Handles the up and down arrow keys, which a slider needs in addition to the page's shortcuts.
fn on_slider_key(event: KeyboardEvent) -> Option<Action> {
    let time = match event.key().as_str() {
        "ArrowUp" => Time::Step,
        "ArrowDown" => Time::Back,
        _ => return None,
    };
    event.prevent_default();
    Some(time.into())
}
