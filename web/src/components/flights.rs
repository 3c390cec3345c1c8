//! The messages in a picture. Each is a box of its own, so that only the compositor moves it. What moves is written into the DOM: the
//! page's policy forbids `style` attributes.

use super::button::press;
use super::handlers::hover;
use crate::action::{Action, Hover, Select};
use crate::components::px::{pixels, px};
use crate::view_model::logs::{FlightVm, FlightsVm, Look, TagVm, Tempo};
use crate::view_model::mark::hue_class;
use gloo_timers::callback::Timeout;
use js_sys::{Array, Function, Object, Reflect};
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub vm: Rc<FlightsVm>,
    pub tempo: Tempo,
    pub dispatch: Callback<Action>,
}

#[derive(Default)]
pub struct Flights {
    layer: NodeRef,
    /// The messages that are already in the picture.
    shown: Vec<u64>,
    moves: bool,
}

/// A picture shows what happened since the one before only if that was this long ago, virtual ms.
const SAME_SCENE_MS: u64 = 1_000;
/// How long an entry takes from its place in front of the log into it.
const LANDING_MS: u32 = 200;
const EASING: &str = "cubic-bezier(.3, .1, .2, 1)";

impl Component for Flights {
    type Message = ();
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self::default()
    }

    fn changed(&mut self, ctx: &Context<Self>, before: &Props) -> bool {
        let Props { vm, tempo, .. } = ctx.props();
        let passed = tempo.now_ms.checked_sub(before.tempo.now_ms);
        self.moves = tempo.flight_ms > 0
            && tempo.position > before.tempo.position
            && passed.is_some_and(|ms| ms < SAME_SCENE_MS);
        self.shown = before.vm.list.iter().map(|flight| flight.id).collect();
        if self.moves {
            let boxes = self.boxes();
            let gone = before.vm.list.iter().zip(&boxes);
            gone.filter(|(old, _)| !old.lost && vm.list.iter().all(|flight| flight.id != old.id))
                .for_each(|(flight, element)| arrive(flight, element, tempo.flight_ms));
        }
        vm != &before.vm
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { vm, dispatch, .. } = ctx.props();
        html! {
            <div ref={&self.layer} class={classes!("letters", (!self.moves).then_some("is-still"))} aria-hidden="true">
                for flight in vm.list.iter() {
                    { draw(flight, dispatch) }
                }
            </div>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        let Props { vm, tempo, .. } = ctx.props();
        for (flight, element) in vm.list.iter().zip(self.boxes()) {
            let _ = element.style().set_property("transform", &at(flight.at));
            if self.moves && !self.shown.contains(&flight.id) {
                go(&element, [flight.from, flight.at], tempo.flight_ms);
            }
        }
        self.moves = false;
    }
}

impl Flights {
    fn boxes(&self) -> Vec<HtmlElement> {
        let layer = self.layer.cast::<Element>();
        let children = layer.map(|layer| layer.children());
        let count = children.as_ref().map_or(0, |children| children.length());
        let child = |at| children.as_ref()?.item(at)?.dyn_into().ok();
        (0..count).filter_map(child).collect()
    }
}

fn at((x, y): (i32, i32)) -> String {
    format!("translate({x}px, {y}px)")
}

/// Moves an element from the first place to the second.
fn go(element: &Element, places: [(i32, i32); 2], ms: u32) {
    let places = places.map(|place| JsValue::from(at(place)));
    let frames = Object::new();
    let _ = Reflect::set(&frames, &"transform".into(), &Array::from_iter(places));
    let _ = Reflect::set(&frames, &"easing".into(), &EASING.into());
    // web-sys has no stable binding for it.
    let animate = Reflect::get(element, &"animate".into()).ok();
    if let Some(animate) = animate.and_then(|it| it.dyn_into::<Function>().ok()) {
        let _ = animate.call2(element, &frames, &ms.into());
    }
}

/// Shows how a message that is no longer in the picture reached its end. A copy of it moves, since the page has removed the message itself.
fn arrive(flight: &FlightVm, element: &HtmlElement, flight_ms: u32) {
    let copy = element.clone_node_with_deep(true).ok();
    let copy = copy.and_then(|copy| copy.dyn_into::<HtmlElement>().ok());
    let layer = element.parent_element();
    let Some((copy, lanes)) = copy.zip(layer.and_then(|layer| layer.parent_element())) else {
        return;
    };
    let ms = if flight.look == Look::Copy {
        flight_ms.min(LANDING_MS)
    } else {
        flight_ms
    };
    let _ = lanes.append_child(&copy);
    go(&copy, [flight.at, flight.to], ms);
    Timeout::new(ms, move || copy.remove()).forget();
}

fn draw(flight: &FlightVm, dispatch: &Callback<Action>) -> Html {
    let (id, selected) = (flight.id, flight.selected);
    let onclick = press(dispatch, Select::Message((!selected).then_some(id)));
    let onpointerenter = hover(dispatch, Some(Hover::Message(id)));
    let onpointerleave = hover(dispatch, None);
    html! {
        <div class={classes!("letter", selected.then_some("is-selected"))} key={id} title={flight.title.clone()} {onclick} {onpointerenter} {onpointerleave}>
            { picture(flight) }
        </div>
    }
}

/// A message as drawn, also in the legend.
pub fn picture(flight: &FlightVm) -> Html {
    let (width, height) = flight.size;
    let middle = height / 2;
    let look = match flight.look {
        Look::Copy | Look::Beat => "",
        Look::Answer => "is-answer",
        Look::Refusal => "is-answer is-refusal",
        Look::News => "is-news",
    };
    let classes = classes!(
        "copy",
        hue_class(flight.hue),
        look,
        flight.lost.then_some("is-lost")
    );
    html! {
            <svg class={classes} width={px(width)} height={px(height)} viewBox={pixels(width, height)} overflow="visible">
                if flight.look == Look::Beat {
                    <circle class="tag" cx="4.5" cy="4.5" r="4.5" />
                }
                if let [first, .., last] = &flight.tags[..] {
                    <rect class="copy__bar" x={px(first.x)} y={px(if flight.points_down { 0 } else { height - 3 })} width={px(last.x + last.width - first.x)} height="3" />
                }
                if let Some((x, index)) = &flight.hint {
                    <path class="copy__arm" d={format!("M0 {middle}H{x}")} />
                    <circle class="tag" cx={px(*x)} cy={px(middle)} r="9" />
                    <text x={px(*x)} y={px(middle + 4)}>{ index }</text>
                }
                { for flight.tags.iter().map(|tag| self::tag(tag, flight)) }
                if flight.lost {
                    <path class="copy__cross" d={format!("M{} {}l10 10m0 -10l-10 10", width / 2 - 5, middle - 5)} />
                }
                if flight.held {
                    <path class="copy__held" d={format!("M-12 {}v12m5 -12v12", middle - 6)} />
                }
                if let Some(count) = &flight.count {
                    <text class="copy__count" x={px(width + 4)} y={px(middle + 5)}>{ count }</text>
                }
            </svg>
    }
}

/// A box with a tip towards where it goes.
fn tag(tag: &TagVm, flight: &FlightVm) -> Html {
    let (width, height) = (tag.width, flight.size.1);
    let tip = (height / 4).clamp(3, 8);
    let edge = height - tip;
    let (middle, round) = (width / 2, (edge / 2).min(3));
    let point = flight.tip.unwrap_or(middle);
    let path = match width {
        ..14 => format!("M0 0H{width}V{height}H0z"),
        _ => format!(
            "M{round} 0H{}q{round} 0 {round} {round}V{}q0 {round} -{round} {round}H{}L{point} {height}L{} {edge}H{round}q-{round} 0 -{round} -{round}V{round}q0 -{round} {round} -{round}z",
            width - round,
            edge - round,
            point + tip + 1,
            point - tip - 1,
        ),
    };
    let turn = (!flight.points_down).then(|| format!("matrix(1 0 0 -1 0 {height})"));
    let line = if flight.points_down {
        edge / 2
    } else {
        (height + tip) / 2
    } + if edge < 15 { 4 } else { 5 };
    html! {
        <g class={hue_class(tag.hue)} transform={format!("translate({} 0)", tag.x)}>
            <path class="tag" d={path} transform={turn} />
            if edge >= 11 && width >= 14 && !flight.lost {
                <text class={(edge < 15).then_some("is-small")} x={px(middle)} y={px(line)}>{ &tag.text }</text>
            }
        </g>
    }
}
