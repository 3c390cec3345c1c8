//! The places of the drawing's boxes and arrows.

use model::view_model::inside::{Arrow, InsideVm, Part, TEXT_WIDTH, WIDE_TEXT_WIDTH};

pub(super) type Point = (i32, i32);

pub(super) const WIDTH: i32 = 385;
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
/// The top edges of the rows. The gap after the second has the edge of the disk.
const ROWS: [i32; 7] = [46, 80, 120, 154, 188, 222, 265];
/// An arrow that would climb or fall by more than this runs along the gap between two columns.
const MAX_SLOPE: i32 = 45;

/// A top left corner, a width and a height.
pub(super) type Area = (Point, (i32, i32));

/// The Ready's frame.
pub(super) const READY_FRAME: Area = ((READY - 3, 30), (READY_WIDTH + 6, 228));

/// The places in one drawing. They depend on which optional boxes it has.
#[derive(Clone, Copy)]
pub(super) struct Places<'a>(pub &'a InsideVm);

impl Places<'_> {
    pub(super) fn has(self, part: Part) -> bool {
        self.0.boxes.iter().any(|it| it.part == part)
    }

    /// Returns the lower edge of the two grounds.
    pub(super) fn bottom(self) -> i32 {
        if self.has(Part::AppendThread) { 320 } else { 301 }
    }

    pub(super) fn disk(self) -> Area {
        let top = if self.has(Part::SnapshotFile) { 30 } else { 64 };
        ((STAGES - 3, top), (BOX_WIDTH + 6, ROWS[1] + BOX_HEIGHT + 3 - top))
    }

    /// Returns the baseline of the application's name, which a snapshot file moves down.
    pub(super) fn application_name(self) -> i32 {
        if self.has(Part::SnapshotFile) { ROWS[4] + LINE } else { 42 }
    }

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
            Part::StepsOnAdvance => (RAFT, 6),
            Part::Snapshot => (READY, 0),
            Part::HardState => (READY, 1),
            Part::Entries => (READY, 2),
            Part::Messages => (READY, 3),
            Part::StorageAppend => (READY, 4),
            Part::ReadStates if !self.has(Part::StorageAppend) => (READY, 4),
            Part::ReadStates if !self.has(Part::Snapshot) => (READY, 0),
            // A Ready with a snapshot has no committed entries.
            Part::ReadStates | Part::CommittedEntries => (READY, 5),
            Part::AppendThread => (READY, 6),
            Part::SnapshotFile => (STAGES, 0),
            Part::Wal => (STAGES, 1),
            Part::Storage => (STAGES, 2),
            Part::Transport => (STAGES, 3),
            Part::StateMachine => (STAGES, 5),
            Part::Advance | Part::ApplyThread => (STAGES, 6),
        };
        let is_thread = matches!(part, Part::AppendThread | Part::ApplyThread);
        let height = if is_thread { BOX_HEIGHT + LINE } else { BOX_HEIGHT };
        ((x, ROWS[row]), (if x == READY { READY_WIDTH } else { BOX_WIDTH }, height))
    }

    /// Returns the points of an arrow's line, and the middle of its label's baseline if it has one.
    pub(super) fn route(self, arrow: Arrow) -> (Vec<Point>, Option<Point>) {
        let from_above = |x| (vec![(x, 14), (x, 27)], Some((x, 10)));
        let from_apply_thread = vec![(325, 312), (325, 316), (119, 316)];
        match arrow {
            Arrow::Propc => from_above(19),
            Arrow::Recvc => from_above(59),
            Arrow::Tickc => from_above(96),
            Arrow::Readyc => (vec![(112, 27), (122, 17), (220, 17), (220, 30)], Some((176, 11))),
            Arrow::Confc if self.has(Part::ApplyThread) => (from_apply_thread, Some((96, 315))),
            Arrow::Confc => (vec![(STAGES, 294), (119, 294)], Some((192, 290))),
            Arrow::Advancec => (vec![(STAGES, 276), (116, 276)], Some((192, 272))),
            Arrow::UnusedAdvancec => (Vec::new(), Some((59, 284))),
            Arrow::ReplayWal => {
                (vec![(STAGES, 96), (240, 96), (240, 130), (STAGES, 130)], Some((200, 118)))
            }
            Arrow::Job(Part::AppendThread) => (vec![(192, 256), (192, 265)], None),
            Arrow::Job(_) => (vec![(253, 252), (274, 265)], None),
            Arrow::Response(Part::AppendThread) => (vec![(READY, 288), (119, 288)], None),
            Arrow::Response(_) => (from_apply_thread, None),
            Arrow::Flow(Part::ApplyThread, _) => (vec![(325, 265), (325, 255)], None),
            Arrow::Flow(from, to) => (self.between(from, to), None),
        }
    }

    fn between(self, from: Part, to: Part) -> Vec<Point> {
        let (((from_x, from_y), (width, from_height)), ((to_x, to_y), (_, to_height))) =
            (self.area(from), self.area(to));
        let (start_y, end_y) = (from_y + from_height / 2, to_y + to_height / 2);
        // Two arrows into one box end apart, each towards its own start.
        let offset = ((start_y - end_y) / 3).clamp(-9, 9);
        let start = (if from_x == to_x { from_x } else { from_x + width }, start_y - offset);
        let end = (to_x, end_y + offset);
        if from_x != to_x && (start_y - end_y).abs() <= MAX_SLOPE {
            return vec![start, end];
        }
        let gap = to_x - 9;
        vec![start, (gap, start.1), (gap, end.1), end]
    }
}
