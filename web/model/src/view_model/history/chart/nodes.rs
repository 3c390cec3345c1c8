//! The row of each node: the committed entries that it has not applied, above its state.

use super::drawing::{Band, DrawingVm, Swatch};
use crate::i18n::keys;
use crate::store::base::prefs::Depth;
use crate::view_model::{Scene, labels};
use diagram::{Font, Rect};
use history::measurements::{NodeState, Reading, Slices};
use raft_core::ProgressState;

pub(super) const MIN_ROW_HEIGHT: i32 = 15;
pub(super) const MAX_ROW_HEIGHT: i32 = 34;

/// A row has room for at least this many entries, or the usual one or two would look alarming.
const MIN_SCALE: u64 = 10;

const STATE_HEIGHT: i32 = 5;

pub(super) fn count(slices: &Slices) -> usize {
    slices.readings.last().map_or(1, Vec::len)
}

/// Returns the most committed entries that any node had not applied.
pub(super) fn peak(slices: &Slices) -> u64 {
    slices.readings.iter().flatten().map(|it| it.unapplied).max().unwrap_or(0)
}

pub(super) fn draw(
    scene: Scene,
    drawing: &mut DrawingVm,
    slices: &Slices,
    row_height: i32,
) -> Band {
    let (top, scale) = (drawing.height, peak(slices).max(MIN_SCALE));
    let room = (row_height - STATE_HEIGHT - 2) as u64;
    for row in 0..count(slices) {
        drawing.height += row_height;
        let base = drawing.height - STATE_HEIGHT;
        drawing.write_label(base - 2, labels::node(row as u64 + 1));
        for (left, right, Reading { state, unapplied }) in columns(drawing, slices, row) {
            let height = ((unapplied * room + scale / 2) / scale) as i32;
            if height > 0 {
                drawing.fill(
                    "chart__unapplied",
                    Rect::new(left, base - 1 - height, right - left, height),
                );
            }
            let (class, thickness) = look(in_view(scene, state));
            drawing.fill(class, Rect::new(left, base, right - left, thickness));
        }
    }
    (top, drawing.height)
}

/// Returns the edges and the reading of each slice of a row. Those that share a pixel are merged.
fn columns(drawing: &DrawingVm, slices: &Slices, row: usize) -> Vec<(i32, i32, Reading)> {
    let mut columns: Vec<(i32, i32, Reading)> = Vec::new();
    for (at, slice) in (0..).zip(&slices.readings) {
        let Some(&reading) = slice.get(row) else { continue };
        let [left, right] =
            [at, at + 1].map(|it| drawing.axis.x(slices.start_ms + it * slices.width_ms));
        let merged =
            columns.pop_if(|last| last.0 == left).map_or(reading, |last| last.2.greatest(reading));
        columns.push((left, right.max(left + 1), merged));
    }
    columns
}

/// Explains the states that occur.
pub(super) fn draw_legend(scene: Scene, drawing: &mut DrawingVm, slices: &Slices) {
    let mut states = Vec::new();
    for reading in slices.readings.iter().flatten() {
        let state = in_view(scene, reading.state);
        if let Err(at) = states.binary_search(&state) {
            states.insert(at, state);
        }
    }
    drawing
        .write_flowing(states.into_iter().map(|it| (Some(look(it)), name(scene, it))), Font::PLAIN);
}

/// The paper has no `Progress` states.
fn in_view(scene: Scene, state: NodeState) -> NodeState {
    let is_role = matches!(state, NodeState::Leader | NodeState::Candidate | NodeState::Down);
    if is_role || scene.depth == Depth::Etcd { state } else { NodeState::Follower }
}

/// Returns the class and the thickness of a state's bar, so that colour is not the only difference.
fn look(state: NodeState) -> Swatch {
    match state {
        NodeState::Replicate => ("chart__replicate", 3),
        NodeState::Follower => ("chart__follower", 2),
        NodeState::InflightsFull => ("chart__full", STATE_HEIGHT),
        NodeState::Leader => ("chart__leader", STATE_HEIGHT),
        NodeState::Down => ("chart__down", 1),
        NodeState::Probe => ("chart__probe", 4),
        NodeState::Snapshot => ("chart__snapshot", STATE_HEIGHT),
        NodeState::Candidate => ("chart__candidate", 4),
    }
}

fn name(scene: Scene, state: NodeState) -> String {
    let of_progress = |state| narration::format::progress_state(state).to_owned();
    match state {
        NodeState::Replicate => of_progress(ProgressState::Replicate),
        NodeState::Probe => of_progress(ProgressState::Probe),
        NodeState::Snapshot => of_progress(ProgressState::Snapshot),
        NodeState::InflightsFull => scene.text(keys::CHART_INFLIGHTS_FULL),
        NodeState::Follower => scene.text(keys::ROLE_FOLLOWER),
        NodeState::Leader => scene.text(keys::ROLE_LEADER),
        NodeState::Down => scene.text(keys::ROLE_DOWN),
        NodeState::Candidate => scene.text(keys::ROLE_CANDIDATE),
    }
}
