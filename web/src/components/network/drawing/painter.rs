//! Paints marks on a canvas.
use super::palette::Palette;
use crate::components::log_diagram::drawing::BOLD_WEIGHT;
use crate::components::widgets::canvas::{self, Brush};
use diagram::{Drawing, Group, Mark, Point, Rect, Shape, Symbol};
use std::cell::RefCell;
use std::f64::consts::{FRAC_PI_2, TAU};
use std::rc::Rc;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, Path2d};

pub(super) struct Painter {
    canvas: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
    /// Device pixels per pixel of the drawing.
    ratio: f64,
    palette: Rc<RefCell<Palette>>,
    /// The brush that the context is set up for.
    current: Option<Rc<Brush>>,
    /// The size of the font that the context is set up for. Setting a font is slow.
    font_size: Option<i32>,
    outlines: Vec<(Symbol, Path2d)>,
}

impl Painter {
    pub(super) fn new(canvas: HtmlCanvasElement, palette: Rc<RefCell<Palette>>) -> Option<Self> {
        Some(Painter {
            context: canvas::context(&canvas)?,
            canvas,
            ratio: 1.0,
            palette,
            current: None,
            font_size: None,
            outlines: Vec::new(),
        })
    }

    /// Gives the canvas the size of `drawing`, and follows a change of the theme.
    pub(super) fn fit(&mut self, drawing: &Drawing) {
        self.ratio = canvas::fit(&self.canvas, (drawing.width, drawing.height), drawing.scale);
        self.palette.borrow_mut().follow_theme(&self.canvas);
        (self.current, self.font_size) = (None, None);
    }

    pub(super) fn paint(&mut self, groups: &[Group]) {
        let (width, height) = (self.canvas.width().into(), self.canvas.height().into());
        let _ = self.context.reset_transform();
        self.context.clear_rect(0.0, 0.0, width, height);
        self.place(Point::default(), 0);
        for group in groups {
            for mark in &group.marks {
                self.paint_mark(group, mark);
            }
        }
    }

    fn paint_mark(&mut self, group: &Group, mark: &Mark) -> Option<()> {
        let brush = self.take_up_brush(group, mark);
        if let Shape::Symbol { symbol, at, degrees } = mark.shape {
            return self.paint_symbol(&brush, symbol, at, degrees);
        }
        let context = &self.context;
        context.begin_path();
        match &mark.shape {
            Shape::Text(text) => {
                let size = text.font.size;
                if self.font_size.replace(size) != Some(size) {
                    context.set_font(&format!(
                        "{BOLD_WEIGHT} {size}px {}",
                        self.palette.borrow().font_family
                    ));
                }
                let [x, y, width] = [text.area.x, text.baseline(), text.area.width].map(f64::from);
                return context.fill_text_with_max_width(&text.words, x, y, width).ok();
            }
            Shape::Rect { area, radius, .. } => rounded_rect(context, *area, *radius),
            Shape::Circle { centre, radius } => arc(context, *centre, *radius, TAU),
            Shape::Arc { centre, radius, degrees } => {
                arc(context, *centre, *radius, f64::from(*degrees).to_radians());
            }
            Shape::Line(points) => {
                points.iter().for_each(|it| context.line_to(it.x.into(), it.y.into()))
            }
            Shape::Symbol { .. }
            | Shape::Path(_)
            | Shape::Wave(_)
            | Shape::Slope(..)
            | Shape::Curve(_)
            | Shape::Strike(..) => {}
        }
        if brush.fill.is_some() {
            context.fill();
        }
        if brush.stroke.is_some() {
            context.stroke();
        }
        Some(())
    }

    fn paint_symbol(
        &mut self,
        brush: &Brush,
        symbol: Symbol,
        at: Point,
        degrees: i32,
    ) -> Option<()> {
        if self.outlines.iter().all(|(known, _)| *known != symbol) {
            self.outlines.push((symbol, Path2d::new_with_path_string(symbol.path()).ok()?));
        }
        let (_, outline) = self.outlines.iter().find(|(known, _)| *known == symbol)?;
        self.place(at, degrees);
        if brush.fill.is_some() {
            self.context.fill_with_path_2d(outline);
        }
        if brush.stroke.is_some() {
            self.context.stroke_with_path(outline);
        }
        self.place(Point::default(), 0);
        Some(())
    }

    /// Moves the origin to a point of the drawing, and turns the axes.
    fn place(&self, origin: Point, degrees: i32) {
        let (sin, cos) = f64::from(degrees).to_radians().sin_cos();
        let [sin, cos, x, y] =
            [sin, cos, origin.x.into(), origin.y.into()].map(|it| it * self.ratio);
        let _ = self.context.set_transform(cos, sin, -sin, cos, x, y);
    }

    /// Sets the context up for a mark, and returns its brush.
    fn take_up_brush(&mut self, group: &Group, mark: &Mark) -> Rc<Brush> {
        let brush = self.palette.borrow_mut().brush(&self.canvas, group, mark);
        // The browser parses a colour each time that it is set, so only the differences are set.
        let before = self.current.replace(brush.clone());
        let before = before.as_ref();
        if before.is_none_or(|it| !Rc::ptr_eq(it, &brush)) {
            if let Some(fill) = &brush.fill
                && before.is_none_or(|it| it.fill != brush.fill)
            {
                self.context.set_fill_style_str(fill);
            }
            if let Some(stroke) = &brush.stroke {
                if before.is_none_or(|it| it.stroke != brush.stroke) {
                    self.context.set_stroke_style_str(stroke);
                }
                self.context.set_line_width(brush.stroke_width);
            }
        }
        brush
    }
}

fn arc(context: &CanvasRenderingContext2d, centre: Point, radius: i32, angle: f64) {
    let _ =
        context.arc(centre.x.into(), centre.y.into(), radius.into(), -FRAC_PI_2, angle - FRAC_PI_2);
}

fn rounded_rect(context: &CanvasRenderingContext2d, area: Rect, radius: i32) {
    let inner = Rect::new(
        area.x + radius,
        area.y + radius,
        area.width - 2 * radius,
        area.height - 2 * radius,
    );
    let corners = [
        (inner.right(), inner.bottom()),
        (inner.x, inner.bottom()),
        (inner.x, inner.y),
        (inner.right(), inner.y),
    ];
    for (quarter, (x, y)) in (0..).zip(corners) {
        let start = FRAC_PI_2 * f64::from(quarter);
        let _ = context.arc(x.into(), y.into(), radius.into(), start, start + FRAC_PI_2);
    }
    context.close_path();
}
