//! The chart in the timeline's place, and its figures and buttons.

use super::{drawing, faults, point_in, tools};
use crate::components::playback::timeline::Scrubber;
use crate::components::widgets::memo::memo;
use crate::components::widgets::props::Props;
use crate::components::widgets::px::{px, view_box};
use model::action::Time;
use model::i18n::keys;
use model::view_model::history::chart::timeline::ChartTimelineVm;
use yew::prelude::*;

/// The playhead starts below the labels of the periods.
const LABEL_HEIGHT: i32 = 16;

pub(crate) fn figures(vm: &ChartTimelineVm) -> Html {
    let [counts, others] = vm.figures.clone();
    html! { <p class="chart-figures" data-name="chart-figures"><b>{ counts }</b>{ " " }<span>{ others }</span></p> }
}

pub(crate) fn buttons(props: &Props<ChartTimelineVm>) -> Html {
    tools(props.vm.skip.clone(), props.vm.can_compare, props)
}

pub(crate) fn pane(props: &Props<ChartTimelineVm>) -> Html {
    let vm = &props.vm;
    let seek_at = Callback::from({
        let drawing = vm.drawing.clone();
        move |event| Time::SeekTime(drawing.axis.time_at(point_in(&drawing, &event).x))
    });
    let selection_at = Callback::from({
        let vm = vm.clone();
        move |event| Some(Time::Seek(vm.period_start_at(point_in(&vm.drawing, &event).x)?).into())
    });
    let (top, bottom) = (vm.drawing.plot.y, vm.drawing.plot.bottom());
    html! {
        <div class="chart-frame">
            <Scrubber class="timeline" label={props.text(keys::PICTURE_STRIP_LABEL)} position={vm.position} end={vm.end} value={vm.value.clone()} {seek_at} {selection_at} dispatch={props.dispatch.clone()}>
                <div class="chart-frame__drawing" aria-hidden="true">{ memo(vm.drawing.clone(), |it| drawing(it)) }</div>
                <svg class="chart chart-frame__overlay" viewBox={view_box(vm.drawing.width, vm.drawing.height)} aria-hidden="true">
                    <line class="chart__now" x1={px(vm.cursor)} x2={px(vm.cursor)} y1={px(top + LABEL_HEIGHT)} y2={px(bottom)} />
                </svg>
            </Scrubber>
            { memo(props.with_vm(&vm.drawing), faults) }
        </div>
    }
}
