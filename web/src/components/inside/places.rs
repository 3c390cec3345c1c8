//! The fixed places of the drawing's boxes and arrows.

use model::view_model::inside::{Arrow, Part, TEXT_WIDTH};

pub(super) type Point = (i32, i32);

/// The space before the text of a box.
pub(super) const PADDING: i32 = 4;
pub(super) const BOX_WIDTH: i32 = TEXT_WIDTH + PADDING + 2;
pub(super) const BOX_HEIGHT: i32 = 33;

// The left edges of the columns.
const RAFT: i32 = 3;
const READY: i32 = 132;
const STAGES: i32 = 261;
/// The middle of the gap between the Ready and the stages.
const GUTTER: i32 = 251;

/// Returns the top left corner of a box.
pub(super) fn corner(part: Part) -> Point {
    match part {
        Part::Indexes => (RAFT, 62),
        Part::Unstable => (RAFT, 97),
        Part::Msgs => (RAFT, 132),
        Part::MsgsAfterAppend => (RAFT, 167),
        Part::ToApply => (RAFT, 202),
        Part::StepsOnAdvance => (RAFT, 248),
        Part::HardState => (READY, 62),
        Part::Entries => (READY, 97),
        Part::Messages => (READY, 150),
        Part::CommittedEntries => (READY, 202),
        Part::AppendThread => (READY, 248),
        Part::Wal => (STAGES, 62),
        Part::Storage | Part::SnapshotFile => (STAGES, 97),
        Part::Transport => (STAGES, 150),
        Part::StateMachine => (STAGES, 202),
        Part::Advance | Part::ApplyThread => (STAGES, 248),
    }
}

/// Returns the points of an arrow's line, and the middle of its label's baseline if it has a label.
pub(super) fn route(arrow: Arrow) -> (Vec<Point>, Option<Point>) {
    let from_above = |x| (vec![(x, 14), (x, 27)], Some((x, 10)));
    let middle = |part| corner(part).1 + BOX_HEIGHT / 2;
    let line = match arrow {
        Arrow::Propc => return from_above(19),
        Arrow::Recvc => return from_above(59),
        Arrow::Tickc => return from_above(96),
        Arrow::Readyc => {
            return (vec![(112, 27), (122, 17), (220, 17), (220, 46)], Some((176, 11)));
        }
        Arrow::Confc => return (vec![(146, 37), (119, 37)], Some((168, 41))),
        Arrow::Advancec => return (vec![(STAGES, 268), (116, 268)], Some((188, 262))),
        Arrow::UnusedAdvancec => return (Vec::new(), Some((59, 268))),
        Arrow::ReplayWal => {
            return (vec![(STAGES, 78), (232, 78), (232, 113), (STAGES, 113)], Some((192, 100)));
        }
        Arrow::Job(Part::AppendThread) => vec![(188, 238), (188, 248)],
        Arrow::Job(_) => vec![(244, 238), (268, 248)],
        Arrow::Response(Part::AppendThread) => vec![(READY, 264), (119, 264)],
        Arrow::Response(_) => vec![(317, 281), (317, 285), (119, 285)],
        Arrow::Flow(Part::ApplyThread, _) => vec![(317, 248), (317, 235)],
        Arrow::Flow(Part::AppendThread, to) => {
            vec![(245, 264), (GUTTER, 264), (GUTTER, middle(to)), (STAGES, middle(to))]
        }
        Arrow::Flow(from, to) => {
            // Two arrows into one box end apart, each towards its own start.
            let offset = (middle(from) - middle(to)) / 3;
            vec![
                (corner(from).0 + BOX_WIDTH, middle(from) - offset),
                (corner(to).0, middle(to) + offset),
            ]
        }
    };
    (line, None)
}
