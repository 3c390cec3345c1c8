//! The shapes of a message: its marker, and the signs on its line.

use crate::components::px::{SMALL_TEXT_BASELINE, px, view_box};
use diagram::{MARKER_PADDING, MarkerVm, MessageStyle, Shape, Size};
use yew::prelude::*;

/// An arrowhead that points to the right, with its tip at the origin.
pub(crate) const ARROWHEAD: &str = "M0 0l-10 -4.5l2.5 4.5l-2.5 4.5z";
/// The sign of a lost message.
pub(crate) const CROSS: &str = "M-5 -5l10 10m0 -10l-10 10";
/// The sign of a held message.
pub(crate) const PAUSE: &str = "M-2.5 -4.5v9m5 0v-9";
/// The corner radius of a heartbeat's full label.
const MAX_CORNER_RADIUS: f64 = 14.0;

pub(crate) fn style_class(style: MessageStyle) -> Option<&'static str> {
    match style {
        MessageStyle::Request => None,
        MessageStyle::Heartbeat => Some("is-heartbeat"),
        MessageStyle::Response => Some("is-response"),
        MessageStyle::Rejection => Some("is-rejection"),
        MessageStyle::CommitUpdate => Some("is-commit-update"),
        MessageStyle::Other => Some("is-other"),
    }
}

/// Draws a marker. It takes its colours from the classes of its parent.
pub(super) fn marker_svg(marker: &MarkerVm, style: MessageStyle) -> Html {
    let Size { width, height } = marker.size;
    let line = |(at, text): (i32, &String)| {
        let centre = MARKER_PADDING + marker.line_height * at + marker.line_height / 2;
        // The space separates the lines in the text of the marker.
        html! { <text x={px(width / 2)} y={px(centre + SMALL_TEXT_BASELINE)}>{ format!("{text} ") }</text> }
    };
    html! {
        <svg class="marker" aria-hidden="true" width={px(width)} height={px(height)} viewBox={view_box(width, height)}>
            { outline(marker, style) }
            { for (0..).zip(&marker.lines).map(line) }
        </svg>
    }
}

/// Returns the outline of a marker as an SVG path.
pub(super) fn outline_path(marker: &MarkerVm) -> String {
    let (Size { width, height }, is_small) = (marker.size, marker.lines.is_empty());
    let slant = if is_small { width / 2 } else { marker.shape.slant(height) };
    let (middle, right) = (f64::from(height) / 2.0, width - slant);
    match marker.shape {
        Shape::Square | Shape::Dash | Shape::Stack => format!("M0 0H{width}V{height}H0z"),
        Shape::Diamond => {
            format!("M0 {middle}L{slant} 0H{right}L{width} {middle}L{right} {height}H{slant}z")
        }
        Shape::Triangle => format!("M0 {height}L{slant} 0H{right}L{width} {height}z"),
        Shape::Dot => {
            let radius = middle.min(MAX_CORNER_RADIUS);
            let (straight, side) =
                (f64::from(width) - 2.0 * radius, f64::from(height) - 2.0 * radius);
            let arc =
                |x: f64, y: f64| format!("a{radius} {radius} 0 0 1 {} {}", x * radius, y * radius);
            let corners = [arc(1.0, 1.0), arc(-1.0, 1.0), arc(-1.0, -1.0), arc(1.0, -1.0)];
            let [a, b, c, d] = corners;
            format!("M{radius} 0h{straight}{a}v{side}{b}h-{straight}{c}v-{side}{d}z")
        }
    }
}

/// Draws the shape of a marker. A rejection without words has a cross.
pub(crate) fn outline(marker: &MarkerVm, style: MessageStyle) -> Html {
    let (Size { width, height }, is_small) = (marker.size, marker.lines.is_empty());
    let middle = f64::from(height) / 2.0;
    html! {
        <>
            <path class="tag" d={outline_path(marker)} />
            if marker.shape == Shape::Stack {
                <path class="tag__sheet" d={format!("M3 -3H{}V{}", width + 3, height - 3)} />
            }
            if is_small && style == MessageStyle::Rejection {
                <path class="tag__cross" d={format!("M{} {}l5 5m0 -5l-5 5", f64::from(width) / 2.0 - 2.5, middle - 2.5)} />
            }
        </>
    }
}
