//! The marker of one message. It is a separate element, so that the compositor can move it without
//! a repaint. Its position is set through the DOM API because the content security policy forbids
//! `style` attributes.
use crate::animation::{Animation, Keyframes, ScheduledAnimation, VirtualClock};
use crate::components::log_diagram::drawing::scaled;
use crate::components::widgets::button::on_click;
use crate::components::widgets::handlers::on_hover;
use diagram::style::hue_class;
use diagram::{MessageVm, Scale, Symbol, Track};
use model::action::{Action, Hover, Select};
use std::rc::Rc;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The number of straight pieces in which a marker follows its curve.
const PIECES: i32 = 14;
/// The real time in which a marker that no clock moves glides to its place.
pub(in crate::components) const GLIDE_MS: f64 = 350.0;
const SIZE: i32 = MessageVm::SIZE;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub vm: Rc<MessageVm>,
    pub scale: Scale,
    /// Whether a marker that no clock moves glides to its place.
    pub glides: bool,
    pub dispatch: Callback<Action>,
}

#[derive(Default)]
pub(super) struct Flight {
    marker: NodeRef,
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
        let Props { vm, scale, .. } = ctx.props();
        let progress = if vm.schedule.is_some() { before.vm.progress } else { vm.progress };
        MessageVm { progress, ..MessageVm::clone(vm) } != *before.vm || *scale != before.scale
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { vm, scale, dispatch, .. } = ctx.props();
        let (look, size) = (&vm.look, scaled(SIZE, *scale));
        html! {
            <div ref={&self.marker} class={classes!("message-marker", look.style.class(), look.hue.map(hue_class), look.is_selected.then_some("is-selected"))} title={look.title.clone()}
                onclick={on_click(dispatch, Select::Message(vm.selects))}
                onpointerenter={on_hover(dispatch, Some(Hover::Message(vm.id)))} onpointerleave={on_hover(dispatch, None)}>
                <svg width={size.clone()} height={size} viewBox={format!("-{0} -{0} {SIZE} {SIZE}", SIZE / 2)}>
                    if look.kind.has_ground() {
                        <circle class="marker__ground" r="7" />
                    }
                    <path class="marker" d={Symbol::Marker(look.kind).path()} transform={vm.track.is_upward().then_some("scale(1 -1)")} />
                </svg>
            </div>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        let Props { vm, scale, glides, .. } = ctx.props();
        let Some(marker) = self.marker.cast::<HtmlElement>() else {
            return;
        };
        let (track, scale) = (vm.track.clone(), *scale);
        let _ = marker.style().set_property("transform", &transform(&track, scale, vm.progress));
        let keyframes = move |from: f64, to: f64| {
            let stops =
                (0..=PIECES).map(|at| from + (to - from) * f64::from(at) / f64::from(PIECES));
            let values = stops.map(|progress| transform(&track, scale, progress)).collect();
            Keyframes { element: marker.clone().into(), values }
        };
        self.glide = match self.still_at {
            Some(from) if *glides && vm.schedule.is_none() && from < vm.progress => {
                Some(Animation::start(&keyframes(from, vm.progress), GLIDE_MS))
            }
            _ => None,
        };
        self.flight = vm.schedule.and_then(|schedule| {
            let (clock, _) = ctx.link().context::<VirtualClock>(Callback::noop())?;
            Some(clock.animate(schedule, vm.progress, move || keyframes(0.0, 1.0)))
        });
        self.still_at = vm.schedule.is_none().then_some(vm.progress);
    }
}

fn transform(track: &Track, scale: Scale, progress: f64) -> String {
    let centre = track.point(progress);
    let [x, y] = [centre.x, centre.y].map(|at| scaled((at - SIZE / 2).max(0), scale));
    format!("translate({x}px, {y}px)")
}
