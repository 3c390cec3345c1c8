//! The strip of time: a picture of the run that is also a slider.
mod painting;
mod tracks;

use super::handlers::handler;
use super::props::Props;
use crate::action::{Action, Time};
use crate::components::memo::memo;
use crate::components::px::{pixels, px};
use crate::view_model::strip::StripVm;
pub use tracks::tracks;
use web_sys::Element;
use yew::prelude::*;

/// Click or drag to seek. As a slider its value is the position.
pub fn pane(props: &Props<StripVm>) -> Html {
    let (vm, dispatch) = (&props.vm, &props.dispatch);
    let painting = &vm.painting;
    let (x, height) = (vm.cursor, painting.height);
    let seek = |is_meant: fn(&PointerEvent) -> bool| {
        let vm = vm.clone();
        handler(dispatch, move |event: PointerEvent| {
            let (x, y) = is_meant(&event).then(|| (event.offset_x(), event.offset_y()))?;
            let position = vm.painting.axis.position(x.into(), y.into());
            Some(Time::Seek(position.min(vm.end)).into())
        })
    };
    // In a lesson the future is hidden.
    let visible_width = vm.future.unwrap_or(painting.width);
    html! {
        <div class="strip" role="slider" tabindex="0" aria-label={vm.label.clone()} aria-valuemin="0"
            aria-valuemax={px(vm.end)} aria-valuenow={px(vm.now)} aria-valuetext={vm.value.clone()}
            onpointerdown={seek(grab)} onpointermove={seek(|event| event.buttons() & 1 == 1)} onkeydown={handler(dispatch, slider_key)}>
            <svg class="strip__picture" width={px(painting.width)} height={px(height)} viewBox={pixels(painting.width, height)} aria-hidden="true">
                <svg width={px(visible_width)} height={px(height)}>{ memo(painting.clone(), painting::painting) }</svg>
                if vm.future.is_some() {
                    { for painting.lanes.iter().map(|lane| html! {
                        <path class="strip__future" d={format!("M{} {}H{}", visible_width + 8, lane.y, painting.width - 8)} />
                    }) }
                }
                <g class="strip__cursor" transform={format!("translate({x} 0)")}>
                    <path d={format!("M0 6V{height}")} />
                    <circle cy="7" r="6" />
                </g>
            </svg>
        </div>
    }
}

/// Captures the pointer, if its main button was pressed.
fn grab(event: &PointerEvent) -> bool {
    let is_main = event.button() == 0;
    if is_main {
        let strip = event.target_unchecked_into::<Element>();
        let _ = strip.set_pointer_capture(event.pointer_id());
    }
    is_main
}

/// Keys of a slider in addition to those of the page, which work here as well.
fn slider_key(event: KeyboardEvent) -> Option<Action> {
    let time = match event.key().as_str() {
        "ArrowUp" => Time::Step,
        "ArrowDown" => Time::Back,
        _ => return None,
    };
    event.prevent_default();
    Some(time.into())
}
