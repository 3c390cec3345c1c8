//! Branches as tracks under the strip: each starts where it leaves the run, and a click switches to it.
use super::Look;
use super::axis::Axis;
use crate::action::{Action, Run};
use crate::store::Store;
use crate::view_model::menu::branch_name;
use timeline::Branch;

/// The height of a track.
pub const TRACK: i32 = 22;
/// Maximum number of drawn tracks, latest first; a list next to the controls has all branches.
pub const MAX_TRACKS: usize = 3;
/// Minimum length of a track, so that it can be clicked.
const MIN_LENGTH: i32 = 28;

#[derive(Clone, Debug, PartialEq)]
pub struct TrackVm {
    /// Where it leaves the run, and where it ends.
    pub span: (i32, i32),
    /// The vertical centre.
    pub y: i32,
    /// Whether it leaves the run before the window.
    pub before: bool,
    /// Where it leaves the run, and its first input.
    pub label: String,
    /// Whether the label is before the line, because there is no room after it.
    pub is_label_left: bool,
    pub is_compared: bool,
    pub action: Action,
}

#[derive(Clone, Debug, PartialEq)]
pub struct TracksVm {
    pub width: i32,
    pub height: i32,
    /// Latest first.
    pub list: Vec<TrackVm>,
    /// For screen readers.
    pub label: String,
}

/// The height of the tracks; 0 without branches, and while the strip is small.
pub fn height(store: &Store) -> i32 {
    match store.view.presentation.time_big {
        true => store.run.timeline.branches().len().min(MAX_TRACKS) as i32 * TRACK,
        false => 0,
    }
}

/// `None` if there are none to draw.
pub fn tracks(store: &Store, width: f64) -> Option<TracksVm> {
    let timeline = &store.run.timeline;
    if height(store) == 0 {
        return None;
    }
    let look = Look {
        zoom: store.view.presentation.time_zoom,
        tall: true,
        ..Look::default()
    };
    let axis = Axis::new(timeline, (width as i32, TRACK), look);
    let latest = timeline.branches().iter().enumerate().rev();
    let rows = (0..).zip(latest.take(MAX_TRACKS));
    let list = rows.map(|(row, branch)| track(store, &axis, row, branch));
    Some(TracksVm {
        width: width as i32,
        height: height(store),
        list: list.collect(),
        label: store.text("time.branches"),
    })
}

fn track(store: &Store, axis: &Axis, row: i32, (number, branch): (usize, &Branch)) -> TrackVm {
    let (from, to) = axis.covers();
    let x1 = axis.x(branch.at.clamp(from, to));
    let length = branch.len().min(1_000_000) as i32 * axis.step_width() / 100;
    let x2 = (x1 + length).clamp(x1 + MIN_LENGTH, (x1 + MIN_LENGTH).max(axis.max_right));
    TrackVm {
        span: (x1, x2),
        y: row * TRACK + TRACK / 2,
        before: branch.at < from,
        label: branch_name(store, branch),
        is_label_left: x2 > axis.max_right - 200,
        is_compared: matches!(&store.run.comparison.branch, Some((compared, _)) if *compared == number),
        action: Action::Run(Run::SwitchBranch(number)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::{Time, View};
    use cluster::input::{Input, NodeInput};

    #[test]
    fn a_branch_starts_at_its_fork_and_a_click_switches_to_it() {
        let mut store = Store::fresh();
        store.reduce(View::TimeBig);
        assert_eq!(tracks(&store, 900.0), None);
        let fork = store.position();
        store.repeat(30, Time::Step);
        let end = store.run.timeline.len();
        store.reduce(Time::Seek(fork));
        store.reduce(Input::Node(2, NodeInput::Crash));
        let shown = tracks(&store, 900.0).expect("a future was kept");
        let [track] = &shown.list[..] else {
            panic!("one track: {shown:?}");
        };
        let axis = Axis::new(&store.run.timeline, (900, TRACK), Look::default());
        assert_eq!(track.span.0, axis.x(fork));
        assert!(track.label.starts_with("from event"), "{}", track.label);
        assert!(track.span.1 >= track.span.0 + MIN_LENGTH);
        assert_eq!(shown.height, height(&store));
        store.reduce(track.action.clone());
        assert_eq!(store.run.timeline.len(), end);
    }
}
