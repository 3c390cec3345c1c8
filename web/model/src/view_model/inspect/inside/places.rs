//! The places of the drawing's boxes and arrows.

use super::words::{TEXT_WIDTH, WIDE_TEXT_WIDTH};
use super::{Arrow, InsideVm, Part};

pub(super) type Point = (i32, i32);

pub(super) const WIDTH: i32 = 385;
/// The room to the right of the stages, for the arrows of the snapshot file and `applyc`.
const MARGIN: i32 = 12;
/// The space before the text of a box.
pub(super) const PADDING: i32 = 4;
/// The distance between two lines of a box.
pub(super) const LINE: i32 = 14;
const BOX_HEIGHT: i32 = 33;
/// The height of a box with one line.
const LOW_HEIGHT: i32 = 16;
const BOX_WIDTH: i32 = TEXT_WIDTH + PADDING + 2;
const READY_WIDTH: i32 = WIDE_TEXT_WIDTH + PADDING + 2;

// The left edges of the columns.
const RAFT: i32 = 3;
const READY: i32 = 132;
const STAGES: i32 = 269;
/// The top edges of the rows. The gap after the second has the edge of the disk. Only a run with
/// reads has the row before the last.
const ROWS: [i32; 8] = [46, 80, 120, 154, 188, 222, 256, 299];
/// An arrow that would climb or fall by more than this runs along the gap between two columns.
const MAX_SLOPE: i32 = 45;

/// A top left corner, a width and a height.
pub(super) type Area = (Point, (i32, i32));

/// The places in one drawing. They depend on which optional boxes it has.
#[derive(Clone, Copy)]
pub(super) struct Places<'a>(pub &'a InsideVm);

impl Places<'_> {
    pub(super) fn has(self, part: Part) -> bool {
        self.0.boxes.iter().any(|it| it.part == part)
    }

    pub(super) fn width(self) -> i32 {
        if self.has(Part::SnapshotFile) || self.has(Part::Applyc) { WIDTH + MARGIN } else { WIDTH }
    }

    /// Returns the top edge of the last row.
    fn last_row(self) -> i32 {
        if self.has(Part::ConfirmedReads) { ROWS[7] } else { ROWS[7] - (ROWS[6] - ROWS[5]) }
    }

    /// Returns the lower edge of the two grounds.
    pub(super) fn bottom(self) -> i32 {
        self.last_row() + if self.has(Part::AppendThread) { 55 } else { 36 }
    }

    /// Returns the rectangle around the fields of the `Ready`.
    pub(super) fn ready_frame(self) -> Area {
        ((READY - 3, 30), (READY_WIDTH + 6, self.last_row() - 37))
    }

    /// Returns the rectangle around the boxes that are on disk.
    pub(super) fn disk_frame(self) -> Area {
        let top = if self.has(Part::SnapshotFile) { 30 } else { 64 };
        ((STAGES - 3, top), (BOX_WIDTH + 6, ROWS[1] + BOX_HEIGHT + 3 - top))
    }

    /// Returns the baseline of the application's name. A snapshot file moves it down, to the place
    /// that `applyc` can have.
    pub(super) fn application_name(self) -> Option<i32> {
        match (self.has(Part::SnapshotFile), self.has(Part::Applyc)) {
            (false, _) => Some(42),
            (true, false) => Some(ROWS[4] + LINE),
            (true, true) => None,
        }
    }

    /// Returns the rectangle of a part's box.
    pub(super) fn area(self, part: Part) -> Area {
        let (x, row) = match part {
            Part::Vote => return ((RAFT, ROWS[0]), (BOX_WIDTH, LOW_HEIGHT)),
            Part::Tracker => return ((RAFT, ROWS[0] + LOW_HEIGHT + 1), (BOX_WIDTH, LOW_HEIGHT)),
            Part::SoftState => return ((READY + 57, 31), (READY_WIDTH - 57, LINE)),
            Part::Indexes => (RAFT, 1),
            Part::Unstable => (RAFT, 2),
            Part::Msgs => (RAFT, 3),
            Part::MsgsAfterAppend => (RAFT, 4),
            Part::ToApply => (RAFT, 5),
            Part::ConfirmedReads => (RAFT, 6),
            Part::StepsOnAdvance => (RAFT, 7),
            Part::Snapshot => (READY, 0),
            Part::HardState => (READY, 1),
            Part::Entries => (READY, 2),
            Part::Messages => (READY, 3),
            Part::StorageAppend => (READY, 4),
            Part::CommittedEntries => (READY, 5),
            Part::ReadStates => (READY, 6),
            Part::AppendThread => (READY, 7),
            Part::SnapshotFile => (STAGES, 0),
            Part::Wal => (STAGES, 1),
            Part::Storage => (STAGES, 2),
            Part::Transport => (STAGES, 3),
            Part::Applyc => (STAGES, 4),
            Part::StateMachine => (STAGES, 5),
            Part::Advance | Part::ApplyThread => (STAGES, 7),
        };
        let is_thread = matches!(part, Part::AppendThread | Part::ApplyThread);
        let height = if is_thread { BOX_HEIGHT + LINE } else { BOX_HEIGHT };
        let y = if row == 7 { self.last_row() } else { ROWS[row] };
        ((x, y), (if x == READY { READY_WIDTH } else { BOX_WIDTH }, height))
    }

    /// Returns the points of an arrow's line, and the middle of its label's baseline if it has one.
    pub(super) fn route(self, arrow: Arrow) -> (Vec<Point>, Option<Point>) {
        let from_above = |x| (vec![(x, 14), (x, 27)], Some((x, 10)));
        let y = self.last_row();
        let from_apply_thread = vec![(325, y + 47), (325, y + 51), (119, y + 51)];
        match arrow {
            Arrow::Propc => from_above(19),
            Arrow::Recvc => from_above(59),
            Arrow::Tickc => from_above(96),
            Arrow::Readyc => (vec![(112, 27), (122, 17), (220, 17), (220, 30)], Some((176, 11))),
            Arrow::Confc if self.has(Part::ApplyThread) => (from_apply_thread, Some((96, y + 50))),
            Arrow::Confc => (vec![(STAGES, y + 29), (119, y + 29)], Some((192, y + 25))),
            Arrow::Advancec => (vec![(STAGES, y + 11), (116, y + 11)], Some((192, y + 7))),
            Arrow::Step => (Vec::new(), Some((100, y + 27))),
            Arrow::ReplayWal => {
                (vec![(STAGES, 96), (240, 96), (240, 130), (STAGES, 130)], Some((200, 118)))
            }
            Arrow::Job(Part::AppendThread) => (vec![(192, y - 9), (192, y)], None),
            Arrow::Job(_) => (vec![(253, y - 13), (274, y)], None),
            Arrow::Response(Part::AppendThread) => (vec![(READY, y + 23), (119, y + 23)], None),
            Arrow::Response(_) => (from_apply_thread, None),
            Arrow::Flow(Part::ApplyThread, _) => {
                (vec![(325, y), (325, ROWS[5] + BOX_HEIGHT)], None)
            }
            // `publishSnapshot` makes the store load the file.
            Arrow::Flow(Part::Snapshot, Part::StateMachine) => {
                (self.between(Part::SnapshotFile, Part::StateMachine), None)
            }
            Arrow::Flow(from, to) => (self.between(from, to), None),
        }
    }

    /// Returns the points of the arrow from one box to another.
    fn between(self, from: Part, to: Part) -> Vec<Point> {
        let (((from_x, from_y), (width, from_height)), ((to_x, to_y), (_, to_height))) =
            (self.area(from), self.area(to));
        let (start_y, end_y) = (from_y + from_height / 2, to_y + to_height / 2);
        // Two arrows into one box end apart, each towards its own start.
        let offset = ((start_y - end_y) / 3).clamp(-9, 9);
        let start = (from_x + width, start_y - offset);
        let (end_x, gap) =
            if from_x == to_x { (start.0, WIDTH + MARGIN - 2) } else { (to_x, to_x - 9) };
        let end = (end_x, end_y + offset);
        if from_x != to_x && (start_y - end_y).abs() <= MAX_SLOPE {
            return vec![start, end];
        }
        vec![start, (gap, start.1), (gap, end.1), end]
    }
}
