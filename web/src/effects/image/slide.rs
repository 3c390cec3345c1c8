//! Combines a slide's diagrams, the drawings on the stage and the caption into a picture.
use super::copy::{Frame, copy};
use super::{MARGIN, SvgImage, placed, theme};
use crate::effects::{find_all, fonts};
use bilingual::html::xml_text;
use diagram::{Point, Still};
use model::store::screen::sizes::Size;
use model::tenths::Tenths;
use model::view_model::share::slides::{
    DRAWING_HEIGHT, LineStyle, SIDE_MARGIN, SLIDE, SlideVm, SpanStyle,
};
use std::fmt::Write as _;
use svg::{FONT_FAMILY, Writer};
use web_sys::Element;

/// Returns the picture of `vm`, whose other drawings are rendered in `root`.
pub(crate) fn slide(root: &Element, vm: &SlideVm) -> Option<SvgImage> {
    let theme = theme(root)?;
    let (mut writer, line_color) = (Writer::new(theme), theme.colour("--line")?);
    let network = vm.network.iter().map(|it| Still::of_network(it));
    let stills = Vec::from_iter(network.chain(vm.diagram.iter().map(|it| it.still())));
    let mut content = diagrams(&mut writer, &stills, vm.logs_size);
    for drawing in find_all(root, ":scope > .inside svg") {
        let Size { width, height } = vm.logs_size;
        let frame = Frame { left: SIDE_MARGIN, top: 0.0, width: width - 2.0 * SIDE_MARGIN, height };
        content.push_str(&copy(&drawing, frame)?);
    }
    for diagram in find_all(root, ".timeline__diagram") {
        let frame = Frame::of(&diagram).at(SIDE_MARGIN, vm.logs_size.height);
        content.push_str(&rule(Point::new(0, vm.logs_size.height as i32), vm.height, line_color));
        content.push_str(&copy(&diagram, frame)?);
    }
    for drawing in find_all(root, ".slide-drawing svg") {
        let left = f64::from(vm.caption_corner.x) + SIDE_MARGIN;
        let top = f64::from(vm.height) - DRAWING_HEIGHT;
        let width = SLIDE.width - SIDE_MARGIN - left;
        content.push_str(&copy(&drawing, Frame { left, top, width, height: DRAWING_HEIGHT })?);
    }
    content.push_str(&rule(vm.caption_corner, vm.height, line_color));
    let (ink, mono) = (theme.colour("--ink")?, format!("'{}',monospace", fonts::MONO));
    for line in &vm.caption_lines {
        let font = if line.style == LineStyle::Code { &mono } else { FONT_FAMILY };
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
    Some(SvgImage::new(&mut writer, SLIDE.width as i32, vm.height, &content))
}

fn span(style: SpanStyle, text: &str, mono: &str) -> String {
    let (attribute, value) = match style {
        SpanStyle::Plain => return xml_text(text),
        SpanStyle::Emphasis => ("font-style", "italic"),
        SpanStyle::Strong => ("font-weight", "700"),
        SpanStyle::Code => ("font-family", mono),
        SpanStyle::Link => ("text-decoration", "underline"),
    };
    format!("<tspan {attribute}=\"{value}\">{}</tspan>", xml_text(text))
}

/// Draws diagrams side by side. They shrink until they fit into `size` with a margin, because a
/// picture cannot scroll.
fn diagrams(writer: &mut Writer, stills: &[Still], size: Size) -> String {
    let (width, height) = (size.width as i32, size.height as i32);
    let (mut content, mut right, mut bottom) = (String::new(), 0, height.max(1));
    for still in stills {
        content += &placed(writer, still, right, 0);
        (right, bottom) = (right + still.size().0, bottom.max(still.size().1));
    }
    let fitting = |room: i32, length: i32| 100 * (room - MARGIN).max(0) / length;
    let percent = fitting(width, right.max(width)).min(fitting(height, bottom));
    let left = width * (100 - percent) / 200;
    format!(
        "<g transform=\"translate({left} {}) scale(0.{percent:02})\">\n{content}</g>\n",
        MARGIN / 2
    )
}

/// Draws a line across a picture of this height, from a point on its left or its top edge.
fn rule(Point { x, y }: Point, height: i32, color: &str) -> String {
    let (direction, end) = if x == 0 { ('H', SLIDE.width as i32) } else { ('V', height) };
    format!("<path d=\"M{x} {y}{direction}{end}\" fill=\"none\" stroke=\"{color}\"/>\n")
}
