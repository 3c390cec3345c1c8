//! Combines a slide's drawings and its caption into a picture.
use super::{MARGIN, SvgImage, colours, placed};
use crate::effects::fonts;
use bilingual::html::xml_text;
use diagram::{Point, Still};
use model::store::screen::sizes::Size;
use model::tenths::Tenths;
use model::view_model::share::slides::{
    DRAWING_HEIGHT, LineStyle, SIDE_MARGIN, SLIDE, SlideVm, SpanStyle,
};
use std::fmt::Write as _;
use svg::{FONT_FAMILY, Writer};

pub(crate) fn slide(vm: &SlideVm) -> Option<SvgImage> {
    let (theme, locale) = (colours(vm.prefs.theme), vm.prefs.locale);
    let (mut writer, line_color) = (Writer::new(theme), theme.colour("line")?);
    let network = vm.network.iter().map(|it| Still::of_network(it));
    let stills = Vec::from_iter(network.chain(vm.diagram.iter().map(|it| it.still())));
    let mut content = diagrams(&mut writer, &stills, vm.logs_size);
    let (margin, logs_height) = (SIDE_MARGIN as i32, vm.logs_size.height as i32);
    if let Some(inside) = &vm.inside {
        let room = Size { width: vm.logs_size.width - 2.0 * SIDE_MARGIN, ..vm.logs_size };
        content += &centred(&mut writer, inside.still(locale), Point::new(margin, 0), room);
    }
    if let Some(sequence) = &vm.sequence_diagram {
        content += &rule(Point::new(0, logs_height), vm.height, line_color);
        content += &placed(&mut writer, &sequence.still(), margin, logs_height);
    }
    if let Some(drawing) = &vm.drawing {
        let corner = Point::new(vm.caption_corner.x + margin, vm.height - DRAWING_HEIGHT as i32);
        let room = Size::new(SLIDE.width - SIDE_MARGIN - f64::from(corner.x), DRAWING_HEIGHT);
        content += &centred(&mut writer, drawing.still(locale), corner, room);
    }
    content.push_str(&rule(vm.caption_corner, vm.height, line_color));
    let (ink, mono) = (theme.colour("ink")?, format!("'{}',monospace", fonts::MONO));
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

/// Writes a drawing as large as it fits into `room`, in the centre of that room.
fn centred(writer: &mut Writer, still: Still, corner: Point, room: Size) -> String {
    let still = still.fitted(room);
    let (width, height) = still.size();
    let left = corner.x + (room.width as i32 - width) / 2;
    placed(writer, &still, left, corner.y + (room.height as i32 - height) / 2)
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
