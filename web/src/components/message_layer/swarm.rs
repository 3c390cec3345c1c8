//! Draws many moving markers on one canvas. Moving them as elements, or as parts of one path, would
//! make the browser restyle or repaint the page in every frame.

use super::shapes::{outline_path, style_class};
use crate::animation::{FrameListener, VirtualClock};
use diagram::style::hue_class;
use diagram::{MarkerVm, Shape, SwarmGroupVm, SwarmVm};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{CanvasRenderingContext2d, Element, HtmlCanvasElement, Path2d};
use yew::prelude::*;

/// The opacity of a faded marker and the width of an outline. `pictures.css` has the same numbers.
const FADED: f64 = 0.45;
const OUTLINE_WIDTH: f64 = 1.5;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub vm: Rc<SwarmVm>,
}

#[derive(Default)]
pub(super) struct Swarm {
    root: NodeRef,
    canvas: NodeRef,
    listener: Option<FrameListener>,
}

impl Component for Swarm {
    type Message = ();
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self::default()
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        html! {
            <div ref={&self.root}>
                <div>{ for ctx.props().vm.groups.iter().map(curves) }</div>
                <canvas ref={&self.canvas} class="swarm" />
            </div>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        let clock = ctx.link().context::<VirtualClock>(Callback::noop());
        let painter = self.root.cast().zip(self.canvas.cast());
        let painter =
            painter.and_then(|(root, canvas)| Painter::new(&ctx.props().vm, &root, &canvas));
        self.listener = clock
            .zip(painter)
            .map(|((clock, _), painter)| clock.on_each_frame(move |now_ms| painter.paint(now_ms)));
    }
}

/// Renders the curves of a group, and an empty marker from which the canvas takes its colours.
fn curves(group: &SwarmGroupVm) -> Html {
    let routine = (group.shape == Shape::Dot).then_some("is-routine");
    let faded = group.is_faded.then_some("is-faded");
    html! {
        <div class={classes!("flight", routine, faded, hue_class(group.hue), style_class(group.style))}>
            <svg class="message-lines" width="1" height="1" viewBox="0 0 1 1">
                <path class="flight__ahead" d={group.curves.clone()} />
                <path class="tag" />
            </svg>
        </div>
    }
}

/// How the markers of a group look.
struct Brush {
    outline: Path2d,
    fill: String,
    stroke: Option<String>,
}

struct Painter {
    vm: Rc<SwarmVm>,
    context: CanvasRenderingContext2d,
    /// Device pixels per pixel of the diagram.
    scale: f64,
    brushes: Vec<Brush>,
}

impl Painter {
    fn new(vm: &Rc<SwarmVm>, root: &Element, canvas: &HtmlCanvasElement) -> Option<Self> {
        let window = web_sys::window()?;
        let scale = window.device_pixel_ratio() * f64::from(vm.zoom) / 100.0;
        let [width, height] =
            [vm.size.width, vm.size.height].map(|it| (f64::from(it) * scale) as u32);
        if (canvas.width(), canvas.height()) != (width, height) {
            canvas.set_width(width);
            canvas.set_height(height);
        }
        canvas.style().set_property("width", &format!("{}px", vm.size.width)).ok()?;
        let samples = root.query_selector_all(".tag").ok()?;
        let brush = |(at, group): (u32, &SwarmGroupVm)| {
            let style = window.get_computed_style(samples.get(at)?.dyn_ref()?).ok()??;
            Some(Brush {
                outline: Path2d::new_with_path_string(&outline_path(&MarkerVm::small(group.shape)))
                    .ok()?,
                fill: style.get_property_value("fill").ok()?,
                stroke: style.get_property_value("stroke").ok().filter(|it| it != "none"),
            })
        };
        let brushes = (0..).zip(&vm.groups).map(brush).collect::<Option<_>>()?;
        let context = canvas.get_context("2d").ok()??.dyn_into().ok()?;
        Some(Painter { vm: vm.clone(), context, scale, brushes })
    }

    /// Draws each marker that has not arrived at a virtual time.
    fn paint(&self, now_ms: f64) {
        let (context, scale, size) = (&self.context, self.scale, self.vm.size);
        let move_to = |x: i32, y: i32| {
            let _ = context.set_transform(
                scale,
                0.0,
                0.0,
                scale,
                f64::from(x) * scale,
                f64::from(y) * scale,
            );
        };
        move_to(0, 0);
        context.clear_rect(0.0, 0.0, size.width.into(), size.height.into());
        context.set_line_width(OUTLINE_WIDTH);
        for (group, brush) in self.vm.groups.iter().zip(&self.brushes) {
            context.set_global_alpha(if group.is_faded { FADED } else { 1.0 });
            context.set_fill_style_str(&brush.fill);
            brush.stroke.iter().for_each(|stroke| context.set_stroke_style_str(stroke));
            for (track, schedule) in &group.flights {
                let progress = schedule.progress(now_ms);
                if progress < 1.0 {
                    let area = track.marker(progress);
                    move_to(area.x, area.y);
                    context.fill_with_path_2d(&brush.outline);
                    if brush.stroke.is_some() {
                        context.stroke_with_path(&brush.outline);
                    }
                }
            }
        }
    }
}
