//! Combines the diagrams on the stage with their caption into a picture for a slide.
use super::{Frame, SvgImage, computed_style, copy_diagram, find_all, find_diagrams};
use bilingual::html::escape;
use diagram::Point;
use model::store::screen::sizes::Size;
use model::tenths::Tenths;
use model::view_model::share::slides::{
    DRAWING_HEIGHT, LineStyle, SIDE_MARGIN, SLIDE, SlideVm, SpanStyle,
};
use std::fmt::Write as _;
use web_sys::{Element, Window};

/// Returns the picture of `vm`, whose diagrams are rendered in `root`.
pub(crate) fn slide(root: &Element, vm: &SlideVm) -> Option<SvgImage> {
    let window = root.owner_document()?.default_view()?;
    let style = |property| computed_style(&window, root, property);
    let line_color = style("border-top-color");
    let mut content = String::new();
    if vm.diagram.is_some() {
        content = logs(&window, root, vm.logs_size)?;
    }
    for drawing in find_all(root, ":scope > .inside svg") {
        let Size { width, height } = vm.logs_size;
        let frame = Frame { left: SIDE_MARGIN, top: 0.0, width: width - 2.0 * SIDE_MARGIN, height };
        content.push_str(&copy_diagram(&window, &drawing, frame)?);
    }
    for diagram in find_all(root, ".timeline__diagram") {
        let frame = Frame::of(&diagram).at(SIDE_MARGIN, vm.logs_size.height);
        content.push_str(&rule(Point::new(0, vm.logs_size.height as i32), &line_color));
        content.push_str(&copy_diagram(&window, &diagram, frame)?);
    }
    for drawing in find_all(root, ".slide-drawing svg") {
        let left = f64::from(vm.caption_corner.x) + SIDE_MARGIN;
        let (top, width) = (SLIDE.height - DRAWING_HEIGHT, SLIDE.width - SIDE_MARGIN - left);
        content.push_str(&copy_diagram(
            &window,
            &drawing,
            Frame { left, top, width, height: DRAWING_HEIGHT },
        )?);
    }
    content.push_str(&rule(vm.caption_corner, &line_color));
    let (ink, mono) = (style("color"), style("--mono"));
    for line in &vm.caption_lines {
        let font = style(if line.style == LineStyle::Code { "--mono" } else { "font-family" });
        let _ = writeln!(
            content,
            "<text x=\"{}\" y=\"{}\" fill=\"{ink}\" font-family=\"{font}\" font-size=\"{}\" font-weight=\"{}\" xml:space=\"preserve\">{}</text>",
            Tenths(f64::from(vm.caption_corner.x + line.indent) + SIDE_MARGIN),
            line.baseline,
            line.font,
            match line.style {
                LineStyle::Title | LineStyle::Strong => 700,
                LineStyle::Headline => 500,
                LineStyle::Note | LineStyle::Code => 400,
            },
            String::from_iter(line.spans.iter().map(|(style, text)| span(*style, text, &mono))),
        );
    }
    let background = style("background-color");
    Some(SvgImage::new(SLIDE.width, SLIDE.height, &background, &content))
}

fn span(style: SpanStyle, text: &str, mono: &str) -> String {
    let (attribute, value) = match style {
        SpanStyle::Plain => return escape(text),
        SpanStyle::Emphasis => ("font-style", "italic"),
        SpanStyle::Strong => ("font-weight", "700"),
        SpanStyle::Code => ("font-family", mono),
        SpanStyle::Link => ("text-decoration", "underline"),
    };
    format!("<tspan {attribute}=\"{value}\">{}</tspan>", escape(text))
}

/// Draws the logs. A picture cannot scroll, so they shrink if they are taller than `size`.
fn logs(window: &Window, root: &Element, size: Size) -> Option<String> {
    let origin = Frame::of(root);
    let (mut content, mut bottom) = (String::new(), size.height);
    for diagram in find_diagrams(&root.query_selector(".slide-diagrams").ok()??) {
        let frame = Frame::of(&diagram);
        let frame = frame.at(frame.left - origin.left, frame.top - origin.top);
        bottom = bottom.max(frame.top + frame.height);
        content.push_str(&copy_diagram(window, &diagram, frame)?);
    }
    let scale = size.height / bottom;
    Some(format!(
        "<g transform=\"translate({} 0) scale({scale:.3})\">\n{content}</g>\n",
        Tenths(size.width * (1.0 - scale) / 2.0),
    ))
}

/// Draws a line across the picture, from a point on its left or its top edge.
fn rule(Point { x, y }: Point, color: &str) -> String {
    let (direction, end) = if x == 0 { ('H', SLIDE.width) } else { ('V', SLIDE.height) };
    let end = Tenths(end);
    format!("<path d=\"M{x} {y}{direction}{end}\" fill=\"none\" stroke=\"{color}\"/>\n")
}
