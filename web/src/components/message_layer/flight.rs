//! One message: its lines, and its marker. The marker is a separate element, so that the compositor
//! can move it without a repaint. Its position is set through the DOM API because the content
//! security policy forbids `style` attributes.

use super::shapes::{ARROWHEAD, CROSS, PAUSE, marker_svg, style_class};
use crate::animation::{Animation, Keyframes, ScheduledAnimation, VirtualClock};
use crate::components::button::on_click;
use crate::components::handlers::on_hover;
use diagram::style::hue_class;
use diagram::transit::MessageState;
use diagram::{MessageVm, Pose, Track};
use model::action::{Action, Hover, Select};
use std::rc::Rc;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The number of straight pieces in which a marker follows its curve.
const PIECES: i32 = 14;
/// The real time in which a marker that no clock moves glides to its place.
const GLIDE_MS: f64 = 350.0;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub vm: Rc<MessageVm>,
    /// Whether a marker that no clock moves glides to its place.
    pub glides: bool,
    pub dispatch: Callback<Action>,
}

/// The elements that move.
#[derive(Clone, Default)]
struct Parts {
    trail: NodeRef,
    marker: NodeRef,
}

#[derive(Default)]
pub(super) struct Flight {
    parts: Parts,
    flight: Option<Rc<ScheduledAnimation>>,
    glide: Option<Animation>,
    /// The progress in the previous rendering, or `None` if the clock has moved the marker since.
    still_at: Option<f64>,
}

impl Component for Flight {
    type Message = ();
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Flight { still_at: Some(0.0), ..Self::default() }
    }

    /// The progress of a marker that the browser moves needs no rendering.
    fn changed(&mut self, ctx: &Context<Self>, before: &Props) -> bool {
        let (vm, before) = (&*ctx.props().vm, &*before.vm);
        let progress = if vm.schedule.is_some() { before.progress } else { vm.progress };
        MessageVm { progress, ..vm.clone() } != *before
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { vm, dispatch, .. } = ctx.props();
        let state = match vm.state {
            MessageState::InFlight => "is-in-flight",
            MessageState::Held => "is-held",
            MessageState::Delivered => "is-delivered",
            MessageState::Lost(_) => "is-lost",
        };
        let routine = vm.is_routine.then_some("is-routine");
        html! {
            <div class={classes!("flight", state, routine, vm.is_faded.then_some("is-faded"), hue_class(vm.hue), style_class(vm.style))}>
                if vm.has_curve || vm.has_trail || vm.cross.is_some() {
                    { self.lines(vm) }
                }
                if let Some(marker) = &vm.marker {
                    <div ref={&self.parts.marker} class={classes!("message-marker", marker.lines.is_empty().then_some("is-small"), vm.selected.then_some("is-selected"))} title={vm.title.clone()}
                        onclick={on_click(dispatch, Select::Message((!vm.selected).then_some(vm.id)))}
                        onpointerenter={on_hover(dispatch, Some(Hover::Message(vm.id)))} onpointerleave={on_hover(dispatch, None)}>
                        { marker_svg(marker, vm.style) }
                    </div>
                }
            </div>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        let Props { vm, glides, .. } = ctx.props();
        if let Some(marker) = self.parts.marker.cast::<HtmlElement>() {
            let _ =
                marker.style().set_property("transform", &marker_transform(&vm.track, vm.progress));
        }
        self.flight = vm.schedule.and_then(|schedule| {
            let (clock, _) = ctx.link().context::<VirtualClock>(Callback::noop())?;
            let (parts, message) = (self.parts.clone(), vm.clone());
            Some(clock.animate(schedule, vm.progress, move || parts.keyframes(&message, 0.0, 1.0)))
        });
        let can_glide = *glides && vm.schedule.is_none() && vm.state != MessageState::Delivered;
        let from = self.still_at.filter(|from| can_glide && *from < vm.progress);
        self.glide = from
            .map(|from| Animation::start(&self.parts.keyframes(vm, from, vm.progress), GLIDE_MS));
        self.still_at = vm.schedule.is_none().then_some(vm.progress);
    }
}

impl Flight {
    /// Renders the dotted curve, the solid trail behind the marker, and the sign of a message that
    /// has arrived, is held or is lost.
    fn lines(&self, vm: &MessageVm) -> Html {
        let (track, length) = (&vm.track, vm.track.curve.length());
        let is_delivered = vm.state == MessageState::Delivered;
        let sign = match (vm.cross, vm.state) {
            (Some(at), _) => Some((CROSS, Pose { at, degrees: 0 })),
            (None, MessageState::Delivered) => Some((ARROWHEAD, track.curve.pose(length))),
            (None, MessageState::Held) => {
                Some((PAUSE, Pose { at: track.ahead(vm.progress), degrees: 0 }))
            }
            (None, _) => None,
        };
        html! {
            <svg class="message-lines" width="1" height="1" viewBox="0 0 1 1">
                if vm.has_curve && !is_delivered {
                    <path class="flight__ahead" d={track.curve.path(track.line_end)} />
                }
                if vm.has_trail {
                    <path ref={&self.parts.trail} class="flight__trail" d={track.curve.path(track.line_end)}
                        stroke-dasharray={(!is_delivered).then(|| trail_dashes(track, vm.progress))} />
                }
                if let Some((sign, Pose { at, degrees })) = sign {
                    <path class="flight__sign" d={sign} transform={format!("translate({} {}) rotate({degrees})", at.x, at.y)} />
                }
            </svg>
        }
    }
}

impl Parts {
    /// Returns the keyframes that take the message from one progress to another.
    fn keyframes(&self, vm: &MessageVm, from: f64, to: f64) -> Vec<Keyframes> {
        let track = &vm.track;
        let stops = (0..=PIECES).map(|at| from + (to - from) * f64::from(at) / f64::from(PIECES));
        let part = |element: &NodeRef, property, values: &mut dyn Iterator<Item = String>| {
            Some(Keyframes { element: element.cast()?, property, values: values.collect() })
        };
        let mut markers = stops.map(|at| marker_transform(track, at));
        let mut dashes = [from, to].into_iter().map(|at| trail_dashes(track, at));
        let parts = [
            part(&self.marker, "transform", &mut markers),
            part(&self.trail, "strokeDasharray", &mut dashes),
        ];
        parts.into_iter().flatten().collect()
    }
}

fn marker_transform(track: &Track, progress: f64) -> String {
    let area = track.marker(progress);
    format!("translate({}px, {}px)", area.x, area.y)
}

/// Returns the dash pattern that draws a curve up to its marker.
fn trail_dashes(track: &Track, progress: f64) -> String {
    format!("{} {}", track.distance(progress) as i32, track.curve.length() as i32 + 1)
}
