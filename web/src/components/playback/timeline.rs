//! The timeline: a diagram of the run that is also a slider.
mod scrubber;
mod slider;
mod tracks;

use crate::components::log_diagram::drawing::{layers, parts};
use crate::components::widgets::button::on_click;
use crate::components::widgets::memo::memo;
use crate::components::widgets::props::Props;
use crate::components::widgets::px::{px, view_box};
use model::action::{Action, Time, View, Zoom};
use model::i18n::{Locale, keys};
use model::view_model::playback::timeline::TimelineVm;
pub(crate) use scrubber::Scrubber;
pub(crate) use slider::slider;
pub(crate) use tracks::tracks;
use yew::prelude::*;

/// Renders the timeline. Clicking or dragging seeks, and the slider's value is the position. In the
/// sequence diagram, clicking a message selects it.
pub(crate) fn pane(props: &Props<TimelineVm>) -> Html {
    let (vm, dispatch) = (&props.vm, &props.dispatch);
    let drawing = &vm.drawing;
    let height = drawing.height;
    let seek_at = Callback::from({
        let vm = vm.clone();
        move |event: PointerEvent| {
            let position =
                vm.drawing.axis.position(event.offset_x().into(), event.offset_y().into());
            Time::Seek(position.min(vm.end))
        }
    });
    let selection_at = Callback::from({
        let vm = vm.clone();
        move |event: PointerEvent| {
            vm.select_message_at(event.offset_x(), event.offset_y()).map(Action::from)
        }
    });
    // A lesson hides the part of the run that its cards have not reached.
    let visible_width = vm.hidden_from_x.unwrap_or(drawing.width);
    html! {
        <Scrubber class="timeline" label={vm.label.clone()} position={vm.position} end={vm.end} value={vm.value.clone()} {seek_at} {selection_at} dispatch={dispatch.clone()}>
            <svg class="timeline__diagram" width={px(drawing.width)} height={px(height)} viewBox={view_box(drawing.width, height)} aria-hidden="true">
                <svg width={px(visible_width)} height={px(height)}>{ memo(drawing.clone(), |it| layers(&it.layers())) }</svg>
                { parts(&[vm.overlay()]) }
            </svg>
        </Scrubber>
    }
}

/// Renders the buttons that zoom the sequence diagram.
pub(crate) fn zoom(locale: Locale, dispatch: &Callback<Action>) -> Html {
    let button = |(sign, label, zoom): (&'static str, _, _)| {
        let label = locale.get(label).into_owned();
        html! { <button type="button" class="button" aria-label={label.clone()} title={label} onclick={on_click(dispatch, View::ZoomTimeline(zoom))}>{ sign }</button> }
    };
    let buttons = [("–", keys::KEYS_ZOOM_OUT, Zoom::Out), ("+", keys::KEYS_ZOOM_IN, Zoom::In)];
    html! { <div class="timeline-zoom">{ for buttons.map(button) }</div> }
}
