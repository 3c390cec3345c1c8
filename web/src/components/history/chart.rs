//! The chart of the History tab and of a presentation.

pub(crate) mod timeline;

use crate::components::log_diagram::drawing::layers;
use crate::components::toolbar::steady_writes;
use crate::components::widgets::button::Button;
use crate::components::widgets::focus::focus_without_scrolling;
use crate::components::widgets::handlers::filter_map_event;
use crate::components::widgets::measured::Measured;
use crate::components::widgets::picker::{Picker, picker};
use crate::components::widgets::props::Props;
use crate::components::widgets::px::{px, view_box};
use diagram::{Point, Rect};
use model::action::{Panel, Time, View};
use model::i18n::keys;
use model::store::screen::sizes::MeasuredPane;
use model::view_model::history::chart::{ChartVm, DrawingVm, FaultVm};
use web_sys::Element;
use yew::prelude::*;

/// A pointer that has moved less than this is still clicking.
const CLICK_RADIUS: i32 = 5;

pub(crate) fn buttons(props: &Props<ChartVm>) -> Html {
    tools(props.vm.skip.clone(), props.vm.can_compare, props)
}

fn tools<T: PartialEq>(skip: Option<String>, can_compare: bool, props: &Props<T>) -> Html {
    let compare =
        Button::new("compare-run", props.text(keys::COMPARE_TITLE), "", View::Open(Panel::Compare));
    html! {
        <div class="chart-tools">
            if let Some(label) = skip { { steady_writes::skip(label, &props.dispatch) } }
            if can_compare { { compare.render(&props.dispatch) } }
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
        let (area, point) = (event.target_unchecked_into::<Element>(), point_in(&vm, &event));
        let x = point.x;
        let at_ms = vm.axis.time_at(x);
        match (&*event.type_(), press.take()) {
            ("pointerdown", _) if event.button() == 0 && vm.is_in_plot(point) => {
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
        <div class="chart-frame">
            <div class="chart-pointer" data-name="chart" title={props.text(keys::CHART_HELP)} onpointerdown={on_pointer.clone()}
                onpointermove={on_pointer.clone()} onpointerup={on_pointer.clone()} onpointercancel={on_pointer}>{ drawing(&props.vm) }</div>
            { faults(props) }
        </div>
    }
}

/// Returns the pointer's place in a drawing that fills the width of the event's target.
fn point_in(vm: &DrawingVm, event: &PointerEvent) -> Point {
    let bounds = event.target_unchecked_into::<Element>().get_bounding_client_rect();
    let scaled = |pixels: f64| (pixels * f64::from(vm.width) / bounds.width()) as i32;
    Point {
        x: scaled(f64::from(event.client_x()) - bounds.left()),
        y: scaled(f64::from(event.client_y()) - bounds.top()),
    }
}

/// Renders the names of the ticks, which appear on hover and on focus. Only the last is in the tab
/// order, and the up and down keys lead to the others.
fn faults(props: &Props<DrawingVm>) -> Html {
    let vm = &props.vm;
    let rect = |class, Rect { x, y, width, height }| {
        html! { <rect {class} x={px(x)} y={px(y)} width={px(width)} height={px(height)} rx="3" /> }
    };
    let fault = |(at, FaultVm { target, tip }): (usize, &FaultVm)| {
        let tabindex = if at + 1 == vm.faults.len() { "0" } else { "-1" };
        let Rect { x, y, width, height } = tip.area;
        html! {
            <g class="chart-fault" role="img" aria-label={tip.words.clone()} {tabindex}>
                { rect("chart-fault__target", *target) }
                <g class="chart-fault__tip">{ rect("", Rect::new(x - 4, y - 2, width + 8, height + 4)) }<text x={px(x)} y={px(tip.baseline())}>{ tip.words.clone() }</text></g>
            </g>
        }
    };
    let onkeydown = |event: KeyboardEvent| {
        let own: Element = event.target_unchecked_into();
        let next = match event.key().as_str() {
            "ArrowDown" => own.next_element_sibling(),
            "ArrowUp" => own.previous_element_sibling(),
            _ => return,
        };
        event.prevent_default();
        if let Some(next) = next {
            focus_without_scrolling(&next);
        }
    };
    html! {
        if !vm.faults.is_empty() {
            <svg class="chart chart-frame__overlay" viewBox={view_box(vm.width, vm.height)} role="group" aria-label={props.text(keys::CHART_FAULTS)} {onkeydown}>
                { for vm.faults.iter().enumerate().map(fault) }
            </svg>
        }
    }
}

pub(crate) fn drawing(vm: &DrawingVm) -> Html {
    html! {
        <svg class="chart" viewBox={view_box(vm.width, vm.height)} role="img" aria-label={vm.description.clone()}>
            { layers(&vm.still().layers) }
        </svg>
    }
}
