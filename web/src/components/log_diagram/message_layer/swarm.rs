//! Draws many moving markers on one canvas. Moving them as elements, or as parts of one path, would
//! make the browser restyle or repaint the page in every frame.
use crate::animation::{FrameListener, VirtualClock};
use crate::components::widgets::canvas;
use diagram::style::hue_class;
use diagram::{Point, Rect, Scale, SwarmGroupVm, Symbol};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{CanvasRenderingContext2d, Element, HtmlCanvasElement, Path2d};
use yew::prelude::*;

/// The width of a marker's outline. `pictures.css` has the same number.
const OUTLINE_WIDTH: f64 = 1.3;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub groups: Rc<Vec<SwarmGroupVm>>,
    pub area: Rect,
    pub scale: Scale,
}

#[derive(Default)]
pub(super) struct Swarm {
    samples: NodeRef,
    canvas: NodeRef,
    listener: Option<FrameListener>,
}

impl Component for Swarm {
    type Message = ();
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self::default()
    }

    /// The canvas takes its colours from an empty marker of each group.
    fn view(&self, ctx: &Context<Self>) -> Html {
        let sample = |group: &SwarmGroupVm| html! { <g class={classes!(group.style.class(), group.hue.map(hue_class))}><path class="marker" /></g> };
        html! {
            <div>
                <svg ref={&self.samples} width="0" height="0">{ for ctx.props().groups.iter().map(sample) }</svg>
                <canvas ref={&self.canvas} class="swarm" />
            </div>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        let clock = ctx.link().context::<VirtualClock>(Callback::noop());
        let elements = self.samples.cast().zip(self.canvas.cast());
        let painter =
            elements.and_then(|(samples, canvas)| Painter::new(ctx.props(), &samples, &canvas));
        self.listener = clock
            .zip(painter)
            .map(|((clock, _), painter)| clock.on_each_frame(move |now_ms| painter.paint(now_ms)));
    }
}

/// How the markers of a group look.
struct Brush {
    outline: Path2d,
    fill: String,
    stroke: String,
}

struct Painter {
    props: Props,
    context: CanvasRenderingContext2d,
    /// Device pixels per pixel of the diagram.
    ratio: f64,
    brushes: Vec<Brush>,
}

impl Painter {
    fn new(props: &Props, samples: &Element, canvas: &HtmlCanvasElement) -> Option<Self> {
        let (window, area) = (web_sys::window()?, props.area);
        let ratio = canvas::fit(canvas, (area.width, area.height), props.scale);
        let samples = samples.query_selector_all(".marker").ok()?;
        let brush = |(at, group): (u32, &SwarmGroupVm)| {
            let style = window.get_computed_style(samples.get(at)?.dyn_ref()?).ok()??;
            Some(Brush {
                outline: Path2d::new_with_path_string(Symbol::Marker(group.kind).path()).ok()?,
                fill: style.get_property_value("fill").ok()?,
                stroke: style.get_property_value("stroke").ok()?,
            })
        };
        let brushes = (0..).zip(props.groups.iter()).map(brush).collect::<Option<_>>()?;
        let context = canvas::context(canvas)?;
        Some(Painter { props: props.clone(), context, ratio, brushes })
    }

    /// Draws each marker that has not arrived at a virtual time.
    fn paint(&self, now_ms: f64) {
        let (context, ratio, area) = (&self.context, self.ratio, self.props.area);
        let move_to = |Point { x, y }, is_flipped: bool| {
            let _ = context.set_transform(
                ratio,
                0.0,
                0.0,
                if is_flipped { -ratio } else { ratio },
                f64::from(x) * ratio,
                f64::from(y) * ratio,
            );
        };
        move_to(Point::default(), false);
        context.clear_rect(0.0, 0.0, area.width.into(), area.height.into());
        context.set_line_width(OUTLINE_WIDTH);
        for (group, brush) in self.props.groups.iter().zip(&self.brushes) {
            context.set_fill_style_str(&brush.fill);
            context.set_stroke_style_str(&brush.stroke);
            for (track, schedule) in &group.flights {
                let progress = schedule.progress(now_ms);
                if progress < 1.0 {
                    move_to(track.point(progress), track.is_upward());
                    context.fill_with_path_2d(&brush.outline);
                    context.stroke_with_path(&brush.outline);
                }
            }
        }
    }
}
