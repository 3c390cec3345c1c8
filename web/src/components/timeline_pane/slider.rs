//! The timeline as a line with a handle, on the top edge of an embed's bar.
use super::on_slider_key;
use crate::components::handlers::filter_map_event;
use crate::components::props::Props;
use crate::components::px::px;
use model::action::{Action, Time};
use model::tenths::Tenths;
use model::view_model::timeline_pane::slider::SliderVm;
use web_sys::Element;
use yew::prelude::*;

/// Renders the slider. Clicking or dragging seeks.
pub(crate) fn slider(props: &Props<SliderVm>) -> Html {
    let (vm, dispatch) = (&props.vm, &props.dispatch);
    let handler = |action: fn(&SliderVm, &PointerEvent) -> Option<Action>| {
        let vm = vm.clone();
        filter_map_event(dispatch, move |event| action(&vm, &event))
    };
    let x = format!("{}%", Tenths(vm.percent()));
    html! {
        <div class="timeline edge-timeline" role="slider" tabindex="0" aria-label={vm.label.clone()} aria-valuemin="0"
            aria-valuemax={px(vm.end)} aria-valuenow={px(vm.position)} aria-valuetext={vm.value.clone()}
            onpointerdown={handler(on_press)} onpointermove={handler(on_drag)} onkeydown={filter_map_event(dispatch, on_slider_key)}>
            <svg aria-hidden="true"><line x2={x.clone()} /><circle cx={x} r="5" /></svg>
        </div>
    }
}

fn on_press(vm: &SliderVm, event: &PointerEvent) -> Option<Action> {
    if event.button() != 0 {
        return None;
    }
    let _ = event.target_unchecked_into::<Element>().set_pointer_capture(event.pointer_id());
    Some(seek(vm, event))
}

fn on_drag(vm: &SliderVm, event: &PointerEvent) -> Option<Action> {
    let slider = event.target_unchecked_into::<Element>();
    slider.has_pointer_capture(event.pointer_id()).then(|| seek(vm, event))
}

fn seek(vm: &SliderVm, event: &PointerEvent) -> Action {
    let width = event.target_unchecked_into::<Element>().client_width().max(1);
    Time::Seek(vm.position_at(f64::from(event.offset_x()) / f64::from(width))).into()
}
