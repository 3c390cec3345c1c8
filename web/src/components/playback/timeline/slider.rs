//! The timeline as a line with a handle.
use super::scrubber::Scrubber;
use crate::components::widgets::props::Props;
use model::action::Time;
use model::tenths::Tenths;
use model::view_model::playback::timeline::slider::SliderVm;
use web_sys::Element;
use yew::prelude::*;

pub(crate) fn slider(props: &Props<SliderVm>) -> Html {
    let vm = &props.vm;
    let seek_at = Callback::from({
        let vm = vm.clone();
        move |event: PointerEvent| {
            let width = event.target_unchecked_into::<Element>().client_width().max(1);
            Time::Seek(vm.position_at(f64::from(event.offset_x()) / f64::from(width)))
        }
    });
    let x = format!("{}%", Tenths(vm.percent()));
    html! {
        <Scrubber class="timeline plain-timeline" label={vm.label.clone()} position={vm.position} end={vm.end} value={vm.value.clone()} {seek_at} dispatch={props.dispatch.clone()}>
            <svg aria-hidden="true"><line x2="100%" /><line class="is-played" x2={x.clone()} /><circle cx={x} r="6" /></svg>
        </Scrubber>
    }
}
