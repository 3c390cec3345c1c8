//! Draws each branch as a horizontal line (a *track*) under the timeline. A track starts where its
//! branch forks, and clicking it switches to the branch.
use super::DrawingVm;
use super::axis::Axis;
use crate::action::{Action, Run};
use crate::i18n::keys;
use crate::store::screen::view::ViewState;
use crate::view_model::Scene;
use crate::view_model::menu::branch_name;
use diagram::Font;
use timeline::Branch;

/// The height of a track.
pub const TRACK_HEIGHT: i32 = 22;
/// Maximum number of tracks, latest first. The playback panel lists all branches.
pub(crate) const MAX_TRACKS: usize = 3;
/// Minimum length of a track, so that it can be clicked.
const MIN_LENGTH: i32 = 28;
/// The space that a label needs in addition to its text.
const LABEL_MARGIN: i32 = 16;
/// Longer branches count as this many steps, so that their length cannot overflow.
const MAX_MEASURED_STEPS: usize = 1_000_000;

/// One branch.
#[derive(Clone, Debug, PartialEq)]
pub struct TrackVm {
    /// The x coordinate of the fork.
    pub left: i32,
    /// The x coordinate of the branch's end.
    pub right: i32,
    /// The vertical centre.
    pub y: i32,
    /// Whether the branch forks before the visible window.
    pub forks_before_window: bool,
    /// The name of the branch, which consists of the step at which it forks and its first input.
    pub label: String,
    /// Whether the label is left of the track, because there is no room on its right.
    pub is_label_left: bool,
    pub has_room_for_label: bool,
    pub is_compared: bool,
    pub action: Action,
}

/// The tracks of the most recent branches.
#[derive(Clone, Debug, PartialEq)]
pub struct TracksVm {
    pub width: i32,
    pub height: i32,
    /// The tracks, latest first.
    pub list: Vec<TrackVm>,
    /// The accessible name of the group.
    pub label: String,
}

/// Returns the total height of the branches' tracks. It is 0 unless the timeline is enlarged, and
/// also during a Predict question, because another branch could give away the answer.
pub fn height(scene: Scene, view: &ViewState) -> i32 {
    if view.presentation.tall_timeline && scene.question.is_none() {
        scene.run.timeline.branches().len().min(MAX_TRACKS) as i32 * TRACK_HEIGHT
    } else {
        0
    }
}

/// Builds the tracks under `drawing`. Returns `None` if there are none to draw.
pub fn tracks(scene: Scene, view: &ViewState, drawing: &DrawingVm) -> Option<TracksVm> {
    let timeline = &scene.run.timeline;
    if height(scene, view) == 0 {
        return None;
    }
    let latest = timeline.branches().iter().enumerate().rev();
    let rows = (0..).zip(latest.take(MAX_TRACKS));
    let list = rows.map(|(row, branch)| track(scene, &drawing.axis, row, branch));
    Some(TracksVm {
        width: drawing.width,
        height: height(scene, view),
        list: list.collect(),
        label: scene.text(keys::TIME_BRANCHES),
    })
}

/// Lays out the track in `row` for the branch with index `number`.
fn track(scene: Scene, axis: &Axis, row: i32, (number, branch): (usize, &Branch)) -> TrackVm {
    let (from, to) = axis.position_range();
    let x1 = axis.x(branch.at.clamp(from, to));
    let length = branch.len().min(MAX_MEASURED_STEPS) as i32 * axis.step_width_hundredths() / 100;
    let label = branch_name(scene, branch);
    let label_width = Font::PLAIN.width(&label) + LABEL_MARGIN;
    // A track that leaves its label no room on the left ends early enough for it on the right.
    let limit = if label_width <= x1 { axis.max_right } else { axis.max_right - label_width };
    let x2 = (x1 + length).min(limit).max(x1 + MIN_LENGTH);
    let room_on_right = axis.max_right - x2;
    TrackVm {
        left: x1,
        right: x2,
        y: row * TRACK_HEIGHT + TRACK_HEIGHT / 2,
        forks_before_window: branch.at < from,
        label,
        has_room_for_label: label_width <= x1.max(room_on_right),
        is_label_left: room_on_right < label_width,
        is_compared: matches!(&scene.run.panels.comparison.branch, Some(compared) if compared.index == number),
        action: Action::Run(Run::SwitchBranch(number)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::{Time, View};
    use crate::store::Store;
    use cluster::input::{Input, NodeInput};

    #[test]
    fn branches_with_the_same_first_action_have_different_names() {
        let mut store = Store::fresh();
        let fork = store.position();
        for (first, second) in [(2, 1), (3, 1), (2, 3), (1, 2)] {
            store.reduce(Time::Seek(fork));
            store.reduce(Input::Node(first, NodeInput::Crash));
            store.reduce(Input::Node(second, NodeInput::Crash));
        }
        let choices = crate::view_model::menu::branch_choices(store.scene());
        let names = Vec::from_iter(choices.into_iter().map(|it| it.label));
        expect_test::expect![[r#"
            from step 138: crash (n2) · main
            from step 138: crash (n3)
            from step 138: crash (n2) · b2"#]]
        .assert_eq(&names.join("\n"));
    }

    #[test]
    fn a_branch_starts_at_its_fork_and_a_click_switches_to_it() {
        let drawing = |store: &Store| {
            super::super::from_timeline(
                &store.run.timeline,
                (900, 300),
                store.locale(),
                Default::default(),
            )
            .drawing
        };
        let mut store = Store::fresh();
        store.reduce(View::ToggleTallTimeline);
        assert_eq!(tracks(store.scene(), &store.view, &drawing(&store)), None);
        let fork = store.position();
        store.repeat(30, Time::Step);
        let end = store.run.timeline.len();
        store.reduce(Time::Seek(fork));
        store.reduce(Input::Node(2, NodeInput::Crash));
        let shown =
            tracks(store.scene(), &store.view, &drawing(&store)).expect("the run has a branch");
        let [track] = &shown.list[..] else {
            panic!("one track: {shown:?}");
        };

        assert_eq!(track.left, drawing(&store).axis.x(fork));
        assert!(track.label.starts_with(&format!("from step {fork}:")), "{}", track.label);
        assert!(track.right >= track.left + MIN_LENGTH);
        assert_eq!(shown.height, height(store.scene(), &store.view));
        store.reduce(track.action.clone());
        assert_eq!(store.run.timeline.len(), end);
    }
}
