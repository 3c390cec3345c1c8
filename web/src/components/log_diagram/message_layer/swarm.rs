//! Draws many moving markers on one canvas. Moving them as elements, or as parts of one path, would
//! make the browser restyle or repaint the page in every frame.
use crate::animation::{FrameListener, VirtualClock};
use crate::components::widgets::canvas::{self, Brush};
use diagram::paint::Paint;
use diagram::style::hue_class;
use diagram::{Point, Rect, Scale, SwarmGroupVm, Symbol};
use std::rc::Rc;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, Path2d};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub groups: Rc<Vec<SwarmGroupVm>>,
    pub area: Rect,
    pub scale: Scale,
}

#[derive(Default)]
pub(super) struct Swarm {
    canvas: NodeRef,
    listener: Option<FrameListener>,
}

impl Component for Swarm {
    type Message = ();
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self::default()
    }

    fn view(&self, _: &Context<Self>) -> Html {
        html! { <canvas ref={&self.canvas} class="swarm" /> }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        let clock = ctx.link().context::<VirtualClock>(Callback::noop());
        let painter = self.canvas.cast().and_then(|canvas| Painter::new(ctx.props(), &canvas));
        self.listener = clock
            .zip(painter)
            .map(|((clock, _), painter)| clock.on_each_frame(move |now_ms| painter.paint(now_ms)));
    }
}

struct Painter {
    props: Props,
    context: CanvasRenderingContext2d,
    /// Device pixels per pixel of the diagram.
    ratio: f64,
    /// The outline and the brush of each group's markers.
    brushes: Vec<(Path2d, Brush)>,
}

impl Painter {
    fn new(props: &Props, canvas: &HtmlCanvasElement) -> Option<Self> {
        let ratio = canvas::fit(canvas, (props.area.width, props.area.height), props.scale);
        let brush = |group: &SwarmGroupVm| {
            let around = [group.style.class(), group.hue.map_or("", hue_class)].join(" ");
            let outline = Path2d::new_with_path_string(Symbol::Marker(group.kind).path()).ok()?;
            Some((outline, Brush::new(canvas, Paint::of("path", "marker", &around))))
        };
        let brushes = props.groups.iter().map(brush).collect::<Option<_>>()?;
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
        for (group, (outline, brush)) in self.props.groups.iter().zip(&self.brushes) {
            context.set_fill_style_str(brush.fill.as_deref().unwrap_or_default());
            context.set_stroke_style_str(brush.stroke.as_deref().unwrap_or_default());
            context.set_line_width(brush.stroke_width);
            for (track, schedule) in &group.flights {
                let progress = schedule.progress(now_ms);
                if progress < 1.0 {
                    move_to(track.point(progress), track.is_upward());
                    context.fill_with_path_2d(outline);
                    context.stroke_with_path(outline);
                }
            }
        }
    }
}
