//! The plot of the time from each write to its response.

use super::axis::seconds;
use super::drawing::{Band, DrawingVm, Form};
use crate::i18n::keys;
use crate::view_model::Scene;
use diagram::Rect;
use diagram::palette::Palette;
use diagram::style::hue;
use history::measurements::{Measurements, Response, duration_text};

/// The height of the row of the failed writes, above the plot.
pub(super) const HEAD_HEIGHT: i32 = 21;

const CROSS_SIZE: i32 = 6;

/// Returns the round time at the top of the plot, which no response exceeds.
pub(super) fn top_ms(measurements: &Measurements) -> u64 {
    let mut top_ms = 400;
    for write in &measurements.writes {
        while matches!(write.response, Response::Success { after_ms, .. } if after_ms > top_ms) {
            top_ms *= 5;
        }
    }
    top_ms
}

pub(super) fn draw(
    scene: Scene,
    drawing: &mut DrawingVm,
    measurements: &Measurements,
    top_ms: u64,
    height: i32,
) -> Band {
    let (top, axis) = (drawing.height, drawing.axis);
    let (failed_y, bottom) = (top + CROSS_SIZE + 1, top + HEAD_HEIGHT + height);
    // With a square root, one slow write does not flatten all others.
    let y_of =
        |ms: u64| bottom - ((ms as f64 / top_ms as f64).sqrt() * f64::from(height)).round() as i32;
    let label = |ms| if ms < 1_000 { duration_text(ms) } else { seconds(ms) };
    let scale = [top_ms / 20, top_ms, top_ms / 4].map(|ms| (y_of(ms), label(ms)));
    for (y, words) in [(failed_y, scene.text(keys::CHART_NO_RESPONSE))].into_iter().chain(scale) {
        if drawing.write_label(y, words) {
            let line = Rect::new(axis.left, y, axis.right - axis.left, 0);
            drawing.layer("chart__grid", None, Form::Line).push(line);
        }
    }
    let palette = Palette::of_lab(scene.lab());
    for write in &measurements.writes {
        let x = axis.x(write.sent_ms);
        match write.response {
            Response::Awaited => {}
            Response::Failure => {
                let cross = Rect::new(
                    x - CROSS_SIZE / 2,
                    failed_y - CROSS_SIZE / 2,
                    CROSS_SIZE,
                    CROSS_SIZE,
                );
                let crosses = drawing.layer("chart__failed", None, Form::Cross);
                if crosses.last() != Some(&cross) {
                    crosses.push(cross);
                }
            }
            Response::Success { after_ms, term } => {
                let hue = palette.chosen_hue(term).unwrap_or(hue(term));
                let dots = drawing.layer("chart__dot", Some(hue), Form::Line);
                add_dot(dots, top, x, y_of(after_ms));
            }
        }
    }
    drawing.height = bottom;
    (top, bottom)
}

/// The writes of one column become a range, so that a slow one is never averaged away. The dots
/// above `plot_top` belong to another run.
fn add_dot(dots: &mut Vec<Rect>, plot_top: i32, x: i32, y: i32) {
    match dots.last_mut() {
        Some(range) if range.x == x && range.y > plot_top => {
            let (top, bottom) = (range.y.min(y), range.bottom().max(y));
            *range = Rect::new(x, top, 0, bottom - top);
        }
        _ => dots.push(Rect::new(x, y, 0, 0)),
    }
}
