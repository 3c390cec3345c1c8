//! The ticks of the faults and repairs. They have no label, because most do no harm.

use super::axis::seconds;
use super::drawing::{DrawingVm, FaultVm, LINE, text};
use crate::i18n::{args, keys};
use crate::store::run::undo::action_name::ActionName;
use crate::view_model::Scene;
use crate::view_model::toolbar::steady_writes;
use cluster::input::{Input, NodeInput, Setting};
use diagram::{Font, Rect};
use history::measurements::Measurements;

const TICK_HEIGHT: i32 = 5;

/// Ticks that would be closer than this are one.
const MIN_DISTANCE: i32 = 8;

/// The number of the latest faults that get a tick, which bounds the cost of a long run.
const MAX_FAULTS: usize = 200;

/// The number of faults that one tick names.
const MAX_NAMES: usize = 4;

pub(super) fn label(scene: Scene, action: &Input) -> String {
    match *action {
        Input::Load { rate, .. } => steady_writes::rate_text(scene, rate),
        Input::Set(Setting::Fsync { node: Some(node), ms: (_, ms) }) => {
            scene.fill(keys::CHART_DISK, args![node, ms])
        }
        Input::Set(Setting::Link { link: Some((from, to)), .. }) => {
            scene.fill(keys::CHART_LINK, args![from, to])
        }
        Input::Node(_, NodeInput::TransferLeader { to }) => {
            scene.fill(keys::CHART_TRANSFER, args![node = to])
        }
        Input::Set(_) | Input::AsyncWrites { .. } => {
            let command = script::command_text(action);
            command.split(' ').nth(1).unwrap_or_default().to_owned()
        }
        _ => ActionName::of_input(action).text(scene.locale),
    }
}

/// Draws the ticks upward from the present bottom of the drawing.
pub(super) fn draw(scene: Scene, drawing: &mut DrawingVm, measurements: &Measurements) {
    let (axis, y) = (drawing.axis, drawing.height);
    let older = measurements.faults.len().saturating_sub(MAX_FAULTS);
    let mut faults = measurements.faults.iter().skip(older).peekable();
    while let Some((at_ms, first)) = faults.next() {
        let (x, mut names) = (axis.x(*at_ms), vec![label(scene, first)]);
        while let Some((_, action)) = faults.next_if(|(ms, _)| axis.x(*ms) < x + MIN_DISTANCE) {
            names.push(label(scene, action));
        }
        names.dedup();
        let words = tip(scene, *at_ms, names, drawing.width - 2 * MIN_DISTANCE);
        let width = Font::PLAIN.width(&words);
        let left = (x - width / 2).min(drawing.width - width - MIN_DISTANCE).max(MIN_DISTANCE);
        drawing.draw_time("chart__fault", *at_ms, (y - TICK_HEIGHT, y));
        drawing.faults.push(FaultVm {
            target: Rect::new(x - MIN_DISTANCE / 2, y - LINE / 2, MIN_DISTANCE, LINE),
            tip: text(left, y - LINE / 2 - LINE, Font::PLAIN, words),
        });
    }
}

/// Lists as many names as fit into `width`.
fn tip(scene: Scene, at_ms: u64, mut names: Vec<String>, width: i32) -> String {
    loop {
        let (name, text) = (seconds(at_ms), names.join(&scene.text(keys::WORD_LIST)));
        let words = scene.fill(keys::WORD_LABELLED, args![name, text]);
        if names.len() <= MAX_NAMES && Font::PLAIN.width(&words) <= width || names.len() <= 2 {
            return words;
        }
        names.splice((names.len() - 2).min(MAX_NAMES - 1).., ["…".to_owned()]);
    }
}
