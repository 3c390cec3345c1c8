//! The shades and the labels of the bad periods.

use super::axis::Axis;
use super::drawing::{Band, DrawingVm};
use crate::i18n::{args, keys};
use crate::view_model::Scene;
use diagram::Font;
use history::measurements::Measurements;
use history::periods::BadPeriod;
use sentences::speaker::Speaker;
use sorting::SortWithKey;
use std::cmp::Reverse;

/// A shade reaches this far past its writes, so that it holds their whole crosses.
const MARGIN: i32 = 3;

/// The number of periods that are tried for a label. No chart has room for more.
const MAX_LABELS: usize = 24;

/// Returns the left and the right edge of a period's shade.
pub(super) fn edges(axis: Axis, period: &BadPeriod) -> (i32, i32) {
    (axis.x(period.sent.0) - MARGIN, axis.x(period.sent.1) + MARGIN)
}

/// Returns the periods that have harmed the most writes, worst first.
pub(in crate::view_model) fn worst(measurements: &Measurements, count: usize) -> Vec<&BadPeriod> {
    let mut periods = Vec::from_iter(measurements.periods.all());
    periods.sort_with_key(|it| Reverse(harm(it)));
    periods.truncate(count);
    periods
}

/// Returns the number of writes in a period.
fn harm(period: &BadPeriod) -> usize {
    period.failed + period.waiting + period.slow
}

/// Divides the periods into those whose shades touch, and so look like one.
fn shades(axis: Axis, measurements: &Measurements) -> Vec<Vec<&BadPeriod>> {
    let mut periods = Vec::from_iter(measurements.periods.all());
    periods.sort_with_key(|it| it.sent.0);
    let (mut shades, mut end) = (Vec::<Vec<&BadPeriod>>::new(), 0);
    for period in periods {
        let (left, right) = edges(axis, period);
        match shades.last_mut() {
            Some(shade) if left <= end => shade.push(period),
            _ => shades.push(vec![period]),
        }
        end = end.max(right);
    }
    shades
}

pub(super) fn shade(drawing: &mut DrawingVm, measurements: &Measurements, band: Band) {
    for period in measurements.periods.all() {
        drawing.shade("chart__bad", edges(drawing.axis, period), band);
    }
}

/// Centres each label above its period, in the line that starts at `top`. Of two that would meet,
/// the worse period keeps its label. That of the shade with the most writes comes first.
pub(super) fn label(scene: Scene, drawing: &mut DrawingVm, measurements: &Measurements, top: i32) {
    let speaker = Speaker::new(scene.lab(), scene.locale, scene.depth);
    let shades = shades(drawing.axis, measurements);
    let total_harm = |shade: &&Vec<&BadPeriod>| shade.iter().copied().map(harm).sum::<usize>();
    let worst_shade = shades.iter().rev().max_by_key(total_harm);
    let first = worst_shade.and_then(|it| it.iter().rev().copied().max_by_key(|it| harm(it)));
    let others = worst(measurements, MAX_LABELS).into_iter().filter(|it| Some(*it) != first);
    for (rank, period) in first.into_iter().chain(others).enumerate() {
        let (mut words, (left, right)) = (period.label(&speaker), edges(drawing.axis, period));
        // Neither the width of a shade nor the list of the newest periods shows that reliably.
        if rank == 0 && shades.len() > 1 {
            words = scene.fill(keys::CHART_WORST, args![text = words]);
        }
        let width = Font::BOLD.width(&words);
        let x = ((left + right - width) / 2).min(drawing.width - width).max(0);
        drawing.write_if_free(x, top + 1, Font::BOLD, words);
    }
}
