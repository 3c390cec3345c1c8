//! The timeline: a diagram of the run that is also a slider.
mod drawing;
mod slider;
mod tracks;

use super::handlers::filter_map_event;
use super::props::Props;
use crate::components::memo::memo;
use crate::components::px::{px, view_box};
use model::action::{Action, Time};
use model::view_model::timeline_pane::TimelineVm;
pub(crate) use slider::slider;
pub(crate) use tracks::tracks;
use web_sys::Element;
use yew::prelude::*;

/// The space at both ends of the dotted lines that replace the hidden part of a lesson.
const HIDDEN_LINE_INSET: i32 = 8;

/// Renders the timeline. Clicking or dragging seeks, and the slider's value is the position. In the
/// sequence diagram, clicking a message selects it.
pub(crate) fn pane(props: &Props<TimelineVm>) -> Html {
    let (vm, dispatch) = (&props.vm, &props.dispatch);
    let drawing = &vm.drawing;
    let (x, height) = (vm.cursor, drawing.height);
    let handler = |action: fn(&TimelineVm, &PointerEvent) -> Option<Action>| {
        let vm = vm.clone();
        filter_map_event(dispatch, move |event| action(&vm, &event))
    };
    // A lesson hides the part of the run that its cards have not reached.
    let visible_width = vm.hidden_from_x.unwrap_or(drawing.width);
    html! {
        <div class="timeline" role="slider" tabindex="0" aria-label={vm.label.clone()} aria-valuemin="0"
            aria-valuemax={px(vm.end)} aria-valuenow={px(vm.position)} aria-valuetext={vm.value.clone()}
            onpointerdown={handler(on_press)} onpointermove={handler(on_drag)} onkeydown={filter_map_event(dispatch, on_slider_key)}>
            <svg class="timeline__diagram" width={px(drawing.width)} height={px(height)} viewBox={view_box(drawing.width, height)} aria-hidden="true">
                <svg width={px(visible_width)} height={px(height)}>{ memo(drawing.clone(), drawing::drawing) }</svg>
                if vm.hidden_from_x.is_some() {
                    { for drawing.lanes.iter().map(|lane| html! {
                        <path class="timeline__hidden" d={format!("M{} {}H{}", visible_width + HIDDEN_LINE_INSET, lane.y, drawing.width - HIDDEN_LINE_INSET)} />
                    }) }
                }
                if let Some(line) = &vm.selected_line {
                    <path class="timeline__selected" d={line.clone()} />
                }
                <g class="timeline__cursor" transform={format!("translate({x} 0)")}>
                    <path d={format!("M0 6V{height}")} />
                    <circle cy="7" r="6" />
                </g>
            </svg>
        </div>
    }
}

/// Selects the message under the pointer, or else starts to drag the cursor.
fn on_press(vm: &TimelineVm, event: &PointerEvent) -> Option<Action> {
    if event.button() != 0 {
        return None;
    }
    let timeline = event.target_unchecked_into::<Element>();
    if let Some(select) = vm.select_message_at(event.offset_x(), event.offset_y()) {
        // A touch is captured implicitly, and the slightest movement would then seek.
        let _ = timeline.release_pointer_capture(event.pointer_id());
        return Some(select.into());
    }
    let _ = timeline.set_pointer_capture(event.pointer_id());
    Some(seek(vm, event))
}

fn on_drag(vm: &TimelineVm, event: &PointerEvent) -> Option<Action> {
    let timeline = event.target_unchecked_into::<Element>();
    timeline.has_pointer_capture(event.pointer_id()).then(|| seek(vm, event))
}

fn seek(vm: &TimelineVm, event: &PointerEvent) -> Action {
    let position = vm.drawing.axis.position(event.offset_x().into(), event.offset_y().into());
    Time::Seek(position.min(vm.end)).into()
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
