//! Combines the diagrams on the stage with their caption into a picture for a slide.
use super::{Frame, SvgImage, computed_style, copy_diagram, find_all, find_diagrams};
use etcd_text::html::escape;
use model::tenths::Tenths;
use model::view_model::share::slides::{LineStyle, SIDE_MARGIN, SLIDE, SlideVm};
use std::fmt::Write as _;
use web_sys::{Element, Window};

/// Returns the picture of `vm`, whose diagrams are rendered in `root`.
pub(crate) fn slide(root: &Element, vm: &SlideVm) -> Option<SvgImage> {
    let window = root.owner_document()?.default_view()?;
    let style = |property| computed_style(&window, root, property);
    let line_color = style("border-top-color");
    let mut content = String::new();
    if vm.logs.is_some() {
        content = logs(&window, root, vm.logs_height)?;
    }
    for diagram in find_all(root, ".timeline__diagram") {
        let frame = Frame::of(&diagram).at(SIDE_MARGIN, vm.logs_height);
        content.push_str(&rule(vm.logs_height, &line_color));
        content.push_str(&copy_diagram(&window, &diagram, frame)?);
    }
    content.push_str(&rule(vm.caption_top, &line_color));
    let ink = style("color");
    for line in &vm.caption_lines {
        let font = style(if line.style == LineStyle::Code { "--mono" } else { "font-family" });
        let _ = writeln!(
            content,
            "<text x=\"{}\" y=\"{}\" fill=\"{ink}\" font-family=\"{font}\" font-size=\"{}\" font-weight=\"{}\" xml:space=\"preserve\">{}</text>",
            Tenths(SIDE_MARGIN),
            line.baseline,
            line.font,
            match line.style {
                LineStyle::Title | LineStyle::Strong => 700,
                LineStyle::Headline => 500,
                LineStyle::Note | LineStyle::Code => 400,
            },
            escape(&line.text),
        );
    }
    let background = style("background-color");
    Some(SvgImage::new(SLIDE.width, SLIDE.height, &background, &content))
}

/// Draws the logs. A picture cannot scroll, so they shrink if they are taller than `height`.
fn logs(window: &Window, root: &Element, height: f64) -> Option<String> {
    let origin = Frame::of(root);
    let (mut content, mut bottom) = (String::new(), height);
    for diagram in find_diagrams(root) {
        let frame = Frame::of(&diagram);
        let frame = frame.at(frame.left - origin.left, frame.top - origin.top);
        bottom = bottom.max(frame.top + frame.height);
        content.push_str(&copy_diagram(window, &diagram, frame)?);
    }
    let scale = height / bottom;
    Some(format!(
        "<g transform=\"translate({} 0) scale({scale:.3})\">\n{content}</g>\n",
        Tenths(SLIDE.width * (1.0 - scale) / 2.0),
    ))
}

/// Draws a horizontal line across the picture.
fn rule(y: f64, color: &str) -> String {
    let (y, width) = (Tenths(y), Tenths(SLIDE.width));
    format!("<path d=\"M0 {y}H{width}\" fill=\"none\" stroke=\"{color}\"/>\n")
}
