//! The layer of messages above a diagram. Each message is a separate element, so that the
//! compositor can move it without a repaint. Positions are set through the DOM API because the
//! content security policy forbids `style` attributes.

use super::button::on_click;
use super::handlers::on_hover;
use crate::action::{Action, Hover, Select};
use crate::components::px::{SMALL_TEXT_BASELINE, TEXT_BASELINE, px, view_box};
use crate::tenths::Tenths;
use crate::view_model::logs::{
    AnimationTiming, HEARTBEAT_SIZE, MessageLayerVm, MessageMarkerVm, MessageStyle, Point,
    RejectHintVm, Size, TagVm,
};
use crate::view_model::style::hue_class;
use gloo_timers::callback::Timeout;
use js_sys::{Array, Function, Object, Reflect};
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    pub vm: Rc<MessageLayerVm>,
    pub timing: AnimationTiming,
    pub dispatch: Callback<Action>,
}

/// The component that shows the messages and animates them when they are sent and delivered.
#[derive(Default)]
pub(crate) struct MessageLayer {
    layer: NodeRef,
    /// The ids of the messages in the previous rendering.
    previous_ids: Vec<u64>,
    is_animated: bool,
}

/// Messages are animated only if less virtual time than this has passed since the previous
/// rendering.
const MAX_ANIMATED_GAP_MS: u64 = 1_000;
/// The longest time that a delivered request takes to move into its log, in real milliseconds.
const LANDING_MS: u32 = 200;
const EASING: &str = "cubic-bezier(.3, .1, .2, 1)";
/// The height of the bar that joins the tags of an append with several entries.
const APPEND_BAR_HEIGHT: i32 = 3;
/// A narrower tag is a plain rectangle without text.
const MIN_LABELLED_TAG_WIDTH: i32 = 14;
/// A tag with a shorter body has no text.
const MIN_LABELLED_TAG_HEIGHT: i32 = 11;
/// A tag with a shorter body has small text.
const MIN_HEIGHT_FOR_NORMAL_TEXT: i32 = 15;
/// The minimum height of a tag's tip.
const MIN_TIP_HEIGHT: i32 = 3;
/// The maximum height of a tag's tip.
const MAX_TIP_HEIGHT: i32 = 8;
/// The maximum corner radius of a tag.
const MAX_CORNER_RADIUS: i32 = 3;
/// The space between a marker and its count of duplicates.
const COUNT_GAP: i32 = 4;

impl Component for MessageLayer {
    type Message = ();
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self::default()
    }

    /// Decides whether this update is animated, remembers the previous messages, and animates the
    /// delivery of those that are gone. Returns whether the layer has to be rendered again.
    fn changed(&mut self, ctx: &Context<Self>, before: &Props) -> bool {
        let Props { vm, timing, .. } = ctx.props();
        let elapsed = timing.now_ms.checked_sub(before.timing.now_ms);
        self.is_animated = timing.duration_ms > 0
            && timing.position > before.timing.position
            && elapsed.is_some_and(|ms| ms < MAX_ANIMATED_GAP_MS);
        self.previous_ids = before.vm.markers.iter().map(|marker| marker.id).collect();
        if self.is_animated {
            let marker_elements = self.marker_elements();
            let previous = before.vm.markers.iter().zip(&marker_elements);
            previous
                .filter(|(old, _)| !old.lost && vm.markers.iter().all(|marker| marker.id != old.id))
                .for_each(|(marker, element)| {
                    animate_delivery(marker, element, timing.duration_ms)
                });
        }
        vm != &before.vm
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { vm, dispatch, .. } = ctx.props();
        html! {
            <div ref={&self.layer} class={classes!("message-layer", (!self.is_animated).then_some("is-static"))} aria-hidden="true">
                for marker in vm.markers.iter() {
                    { interactive_marker(marker, dispatch) }
                }
            </div>
        }
    }

    /// Positions every marker and, if this update is animated, moves the new ones in from their
    /// senders.
    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        let Props { vm, timing, .. } = ctx.props();
        for (marker, element) in vm.markers.iter().zip(self.marker_elements()) {
            let _ = element
                .style()
                .set_property("transform", &translate(marker.at));
            if self.is_animated && !self.previous_ids.contains(&marker.id) {
                animate_move(&element, [marker.from, marker.at], timing.duration_ms);
            }
        }
        self.is_animated = false;
    }
}

impl MessageLayer {
    /// Returns the DOM element of each marker, in the order in which they were rendered.
    fn marker_elements(&self) -> Vec<HtmlElement> {
        let layer = self.layer.cast::<Element>();
        let children = layer.map(|layer| layer.children());
        let count = children.as_ref().map_or(0, |children| children.length());
        let child = |at| children.as_ref()?.item(at)?.dyn_into().ok();
        (0..count).filter_map(child).collect()
    }
}

fn translate(Point { x, y }: Point) -> String {
    format!("translate({x}px, {y}px)")
}

/// Animates an element from the first position to the second over `ms` milliseconds.
fn animate_move(element: &Element, positions: [Point; 2], ms: u32) {
    let positions = positions.map(|position| JsValue::from(translate(position)));
    let keyframes = Object::new();
    let _ = Reflect::set(
        &keyframes,
        &"transform".into(),
        &Array::from_iter(positions),
    );
    let _ = Reflect::set(&keyframes, &"easing".into(), &EASING.into());
    // web-sys has no stable binding for `Element.animate`.
    let animate = Reflect::get(element, &"animate".into()).ok();
    if let Some(animate) = animate.and_then(|value| value.dyn_into::<Function>().ok()) {
        let _ = animate.call2(element, &keyframes, &ms.into());
    }
}

/// Animates the delivery of a message. It moves a temporary clone, because Yew is about to remove
/// the message's own element.
fn animate_delivery(marker: &MessageMarkerVm, element: &HtmlElement, duration_ms: u32) {
    let copy = element.clone_node_with_deep(true).ok();
    let copy = copy.and_then(|copy| copy.dyn_into::<HtmlElement>().ok());
    let layer = element.parent_element();
    let Some((copy, lanes)) = copy.zip(layer.and_then(|layer| layer.parent_element())) else {
        return;
    };
    let ms = if marker.style == MessageStyle::Request {
        duration_ms.min(LANDING_MS)
    } else {
        duration_ms
    };
    let _ = lanes.append_child(&copy);
    animate_move(&copy, [marker.at, marker.to], ms);
    Timeout::new(ms, move || copy.remove()).forget();
}

/// Renders a marker in the element that is positioned, clicked and hovered.
fn interactive_marker(marker: &MessageMarkerVm, dispatch: &Callback<Action>) -> Html {
    let (id, selected) = (marker.id, marker.selected);
    let onclick = on_click(dispatch, Select::Message((!selected).then_some(id)));
    let onpointerenter = on_hover(dispatch, Some(Hover::Message(id)));
    let onpointerleave = on_hover(dispatch, None);
    html! {
        <div class={classes!("message-marker", selected.then_some("is-selected"))} key={id} title={marker.title.clone()} {onclick} {onpointerenter} {onpointerleave}>
            { marker_svg(marker) }
        </div>
    }
}

/// Draws a message. The legend uses this too.
pub(crate) fn marker_svg(marker: &MessageMarkerVm) -> Html {
    let Size { width, height } = marker.size;
    let middle = height / 2;
    let style = match marker.style {
        MessageStyle::Request | MessageStyle::Heartbeat => "",
        MessageStyle::Response => "is-response",
        MessageStyle::Rejection => "is-response is-rejection",
        MessageStyle::CommitUpdate => "is-commit-update",
    };
    let dot_radius = px(Tenths(f64::from(HEARTBEAT_SIZE) / 2.0));
    let classes = classes!(
        "copy",
        hue_class(marker.hue),
        style,
        marker.lost.then_some("is-lost")
    );
    html! {
            <svg class={classes} width={px(width)} height={px(height)} viewBox={view_box(width, height)} overflow="visible">
                if marker.style == MessageStyle::Heartbeat {
                    <circle class="tag" cx={dot_radius.clone()} cy={dot_radius.clone()} r={dot_radius} />
                }
                if let [first, .., last] = &marker.tags[..] {
                    <rect class="copy__bar" x={px(first.x)} y={px(if marker.points_down { 0 } else { height - APPEND_BAR_HEIGHT })} width={px(last.x + last.width - first.x)} height={px(APPEND_BAR_HEIGHT)} />
                }
                if let Some(RejectHintVm { x, index }) = &marker.hint {
                    <path class="copy__arm" d={format!("M0 {middle}H{x}")} />
                    <circle class="tag" cx={px(*x)} cy={px(middle)} r="9" />
                    <text x={px(*x)} y={px(middle + SMALL_TEXT_BASELINE)}>{ index }</text>
                }
                { for marker.tags.iter().map(|tag| self::tag(tag, marker)) }
                if marker.lost {
                    <path class="copy__cross" d={format!("M{} {}l10 10m0 -10l-10 10", width / 2 - 5, middle - 5)} />
                }
                if marker.held {
                    <path class="copy__held" d={format!("M-12 {}v12m5 -12v12", middle - 6)} />
                }
                if let Some(count) = &marker.count {
                    <text class="copy__count" x={px(width + COUNT_GAP)} y={px(middle + TEXT_BASELINE)}>{ count }</text>
                }
            </svg>
    }
}

/// Draws a rounded rectangle with a tip that points towards the receiver.
fn tag(tag: &TagVm, marker: &MessageMarkerVm) -> Html {
    let (width, height) = (tag.width, marker.size.height);
    let tip_height = (height / 4).clamp(MIN_TIP_HEIGHT, MAX_TIP_HEIGHT);
    let body_height = height - tip_height;
    let (middle, radius) = (width / 2, (body_height / 2).min(MAX_CORNER_RADIUS));
    let tip_x = marker.tip.unwrap_or(middle);
    let path = match width {
        ..MIN_LABELLED_TAG_WIDTH => format!("M0 0H{width}V{height}H0z"),
        _ => format!(
            "M{radius} 0H{}q{radius} 0 {radius} {radius}V{}q0 {radius} -{radius} {radius}H{}L{tip_x} {height}L{} {body_height}H{radius}q-{radius} 0 -{radius} -{radius}V{radius}q0 -{radius} {radius} -{radius}z",
            width - radius,
            body_height - radius,
            tip_x + tip_height + 1,
            tip_x - tip_height - 1,
        ),
    };
    let flip = (!marker.points_down).then(|| format!("matrix(1 0 0 -1 0 {height})"));
    let is_small = body_height < MIN_HEIGHT_FOR_NORMAL_TEXT;
    let body_centre = if marker.points_down {
        body_height / 2
    } else {
        (height + tip_height) / 2
    };
    let baseline = body_centre
        + if is_small {
            SMALL_TEXT_BASELINE
        } else {
            TEXT_BASELINE
        };
    html! {
        <g class={hue_class(tag.hue)} transform={format!("translate({} 0)", tag.x)}>
            <path class="tag" d={path} transform={flip} />
            if body_height >= MIN_LABELLED_TAG_HEIGHT && width >= MIN_LABELLED_TAG_WIDTH && !marker.lost {
                <text class={is_small.then_some("is-small")} x={px(middle)} y={px(baseline)}>{ &tag.text }</text>
            }
        </g>
    }
}
