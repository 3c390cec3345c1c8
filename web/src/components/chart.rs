//! The chart of the History tab.

use super::button::Button;
use super::handlers::filter_map_event;
use super::load;
use super::log_diagram::drawing::BOLD_WEIGHT;
use super::measured::Measured;
use super::picker::{Picker, picker};
use super::props::Props;
use super::px::{px, view_box};
use diagram::Rect;
use diagram::style::hue_class;
use model::action::{Panel, Time, View};
use model::i18n::keys;
use model::store::screen::sizes::MeasuredPane;
use model::view_model::chart::{ChartVm, DrawingVm, Form, LayerVm, TextVm};
use std::fmt::Write;
use web_sys::Element;
use yew::prelude::*;

/// A pointer that has moved less than this is still clicking.
const CLICK_RADIUS: i32 = 5;

pub(crate) fn tools(props: &Props<ChartVm>) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    let compare =
        Button::new("compare-run", props.text(keys::COMPARE_TITLE), "", View::Open(Panel::Compare));
    html! {
        <div class="chart-tools">
            if let Some(label) = &vm.skip { { load::skip(label.clone(), dispatch) } }
            if vm.can_compare { { compare.render(dispatch) } }
        </div>
    }
}

pub(crate) fn pane(props: &Props<ChartVm>) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    let periods =
        Picker::new("chart-period", props.text(keys::CHART_PERIOD), &vm.periods, dispatch);
    html! {
        <>
            if !vm.periods.is_empty() { { picker(periods) } }
            <div class="chart-room">
                <Measured pane={MeasuredPane::Chart} class="chart-pane" dispatch={dispatch.clone()}>
                    if let Some(drawing) = &vm.drawing { <Pointer ..props.with_vm(drawing) /> }
                    if let Some(note) = &vm.note { <p class="note">{ note.clone() }</p> }
                </Measured>
            </div>
            if !vm.table.is_empty() {
                <div class="hidden"><table data-name="figures"><tbody>
                    { for vm.table.iter().map(|(name, value)| html! { <tr><th scope="row">{ name.clone() }</th><td>{ value.clone() }</td></tr> }) }
                </tbody></table></div>
            }
        </>
    }
}

#[derive(Clone, Copy)]
struct Press {
    x: i32,
    /// The axis can grow during a drag, so the time is kept too.
    at_ms: u64,
    is_drag: bool,
}

/// Renders a chart in which a click seeks and a drag chooses a period. The timeline and the list of
/// periods do the same for the keyboard.
#[component]
fn Pointer(props: &Props<DrawingVm>) -> Html {
    let (press, vm) = (use_mut_ref(|| None::<Press>), props.vm.clone());
    let on_pointer = filter_map_event(&props.dispatch, move |event: PointerEvent| {
        let area: Element = event.target_unchecked_into();
        let bounds = area.get_bounding_client_rect();
        let fraction = (f64::from(event.client_x()) - bounds.left()) / bounds.width();
        let x = (fraction * f64::from(vm.width)) as i32;
        let at_ms = vm.axis.time_at(x);
        match (&*event.type_(), press.take()) {
            ("pointerdown", _) if event.button() == 0 => {
                let _ = area.set_pointer_capture(event.pointer_id());
                press.replace(Some(Press { x, at_ms, is_drag: false }));
                None
            }
            ("pointermove", Some(start)) => {
                let is_drag = start.is_drag || (x - start.x).abs() >= CLICK_RADIUS;
                press.replace(Some(Press { is_drag, ..start }));
                let period = (start.at_ms.min(at_ms), start.at_ms.max(at_ms));
                is_drag.then(|| View::ChartPeriod(Some(period)).into())
            }
            ("pointerup", Some(Press { is_drag: false, .. })) => Some(Time::SeekTime(at_ms).into()),
            _ => None,
        }
    });
    html! {
        <div class="chart-pointer" data-name="chart" title={props.text(keys::CHART_HELP)} onpointerdown={on_pointer.clone()}
            onpointermove={on_pointer.clone()} onpointerup={on_pointer.clone()} onpointercancel={on_pointer}>{ drawing(&props.vm) }</div>
    }
}

pub(super) fn drawing(vm: &DrawingVm) -> Html {
    html! {
        <svg class="chart" viewBox={view_box(vm.width, vm.height)} role="img" aria-label={vm.description.clone()}>
            <g>{ for vm.layers.iter().map(layer) }</g>
            <g>{ for vm.texts.iter().map(text) }</g>
        </svg>
    }
}

fn layer(vm: &LayerVm) -> Html {
    let mut outline = String::new();
    for Rect { x, y, width, height } in &vm.shapes {
        let _ = match vm.form {
            Form::Area => write!(outline, "M{x} {y}h{width}v{height}H{x}z"),
            Form::Line => write!(outline, "M{x} {y}l{width} {height}"),
            Form::Cross => {
                write!(outline, "M{x} {y}l{width} {height}m0-{height}l-{width} {height}")
            }
        };
    }
    html! { <path class={classes!(vm.class, vm.hue.map(hue_class))} d={outline} /> }
}

fn text(TextVm { area, font, words }: &TextVm) -> Html {
    html! { <text x={px(area.x)} y={px(area.y + font.ascent())} font-weight={font.is_bold.then_some(BOLD_WEIGHT)}>{ words.clone() }</text> }
}
