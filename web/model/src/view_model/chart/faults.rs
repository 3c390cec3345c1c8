//! The lines of the faults, and their labels.

use super::drawing::{Band, DrawingVm, LINE, TEXT_GAP};
use crate::i18n::{args, keys};
use crate::store::run::action_name::ActionName;
use crate::view_model::{Scene, load};
use cluster::input::{Input, InputKind, Setting};
use diagram::Font;
use outline::history::measurements::Measurements;

/// The number of lines of labels.
pub(super) const ROWS: i32 = 2;

/// Only this many of the latest faults can get a label.
const MAX_LABELS: usize = 24;

pub(super) fn label(scene: Scene, action: &Input) -> String {
    match action.kind() {
        InputKind::Load { rate, .. } => load::rate_text(scene, rate),
        InputKind::Set(Setting::Fsync { node: Some(node), ms: (_, ms) }) => {
            scene.fill(keys::CHART_DISK, args![node, ms])
        }
        InputKind::Set(Setting::Link { link: Some((from, to)), .. }) => {
            scene.fill(keys::CHART_LINK, args![from, to])
        }
        InputKind::Set(_) | InputKind::AsyncWrites { .. } => {
            let command = script::command_text(action);
            command.split(' ').nth(1).unwrap_or_default().to_owned()
        }
        _ => ActionName::of_input(action).text(scene.locale),
    }
}

/// Centres each label above its line. An earlier label that has no room is left out.
pub(super) fn draw_labels(scene: Scene, drawing: &mut DrawingVm, measurements: &Measurements) {
    if measurements.faults.is_empty() {
        return;
    }
    drawing.height += ROWS * LINE;
    let mut free_until = [drawing.width; ROWS as usize];
    for (at_ms, action) in measurements.faults.iter().rev().take(MAX_LABELS) {
        let words = label(scene, action);
        let width = Font::PLAIN.width(&words);
        let x = (drawing.axis.x(*at_ms) - width / 2).min(drawing.width - width).max(0);
        if let Some(row) = free_until.iter().position(|end| x + width <= *end) {
            free_until[row] = x - TEXT_GAP;
            drawing.write(x, drawing.height - (row as i32 + 1) * LINE + 2, Font::PLAIN, words);
        }
    }
}

pub(super) fn draw_lines(drawing: &mut DrawingVm, measurements: &Measurements, band: Band) {
    for (at_ms, _) in &measurements.faults {
        drawing.draw_time("chart__fault", *at_ms, band);
    }
}
