//! The marks of the picture: the few that are visible now, for the line under the logs, and all of them, for the panel.

use super::logs::{Durability, FlightsVm, LaneVm, Look, RailKind};
use super::moment::Moment;
use super::words;
use std::rc::Rc;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sign {
    /// An entry without a command.
    Empty,
    Entry,
    /// Fsynced.
    Stored,
    /// Written, not fsynced.
    Written,
    Unstable,
    /// The line under committed entries.
    Committed,
    /// The line under committed entries of which the node does not know that yet.
    Unknown,
    /// The line under applied entries.
    Applied,
    Snapshot,
    /// The caret for Match.
    Match,
    /// The caret for Next.
    Next,
    /// The leader has paused sending to a follower.
    Paused,
    /// A log that rejected an append.
    Rejected,
    /// Removed entries.
    Ghost,
    /// Changed in this step.
    Lit,
    Leader,
    Candidate,
    Follower,
    Down,
    /// A message with an entry.
    App,
    Reply,
    Reject,
    Vote,
    Heartbeat,
    Lost,
    /// The disks that a leader knows to have an entry.
    Disks,
    /// Messages that wait for the disk.
    Outbox,
}

/// Every mark with the key of its text, and whether it needs etcd's level of detail.
const SIGNS: [(Sign, &str, bool); 27] = [
    (Sign::Entry, "picture.legend.entry", false),
    (Sign::Empty, "picture.legend.empty", false),
    (Sign::Stored, "picture.legend.stored", false),
    (Sign::Written, "picture.legend.written", false),
    (Sign::Unstable, "picture.legend.unstable", false),
    (Sign::Committed, "picture.legend.committed", false),
    (Sign::Unknown, "picture.legend.unknown", false),
    (Sign::Applied, "picture.legend.applied", false),
    (Sign::Lit, "picture.legend.lit", false),
    (Sign::Match, "picture.legend.match", true),
    (Sign::Next, "picture.legend.next", true),
    (Sign::Paused, "picture.legend.paused", true),
    (Sign::Rejected, "picture.legend.next_back", false),
    (Sign::Ghost, "picture.legend.ghost", false),
    (Sign::Snapshot, "picture.legend.snapshot", true),
    (Sign::Leader, "picture.legend.leader", false),
    (Sign::Candidate, "picture.legend.candidate", false),
    (Sign::Follower, "picture.legend.follower", false),
    (Sign::Down, "picture.legend.down", false),
    (Sign::App, "marks.app", false),
    (Sign::Reply, "marks.reply", false),
    (Sign::Reject, "picture.legend.rejected", false),
    (Sign::Vote, "picture.legend.vote", false),
    (Sign::Heartbeat, "picture.legend.heartbeat", false),
    (Sign::Lost, "picture.legend.lost_message", false),
    (Sign::Disks, "marks.disks", false),
    (Sign::Outbox, "picture.legend.outbox", true),
];

pub type Marks = Vec<(Sign, String)>;

/// All marks at the moment's level of detail.
pub fn all(moment: &Moment) -> Marks {
    let visible = SIGNS
        .iter()
        .filter(|(_, _, needs_etcd)| !needs_etcd || moment.is_deep());
    visible
        .map(|(sign, key, _)| {
            let text = moment.locale.text(key);
            (*sign, words::with_messages(moment.depth, &text))
        })
        .collect()
}

/// The width of a mark in the line under the logs, and of what stands beside them.
const MARK: i32 = 112;
const BESIDE: i32 = 260;

/// The most important marks that are in the picture, in the order in which an entry gets them.
pub fn present(moment: &Moment, lanes: &[Rc<LaneVm>], flights: &FlightsVm, width: i32) -> Marks {
    use Durability::{Stored, Unstable, Written};
    use RailKind::{Applied, Committed, Unknown};
    let max_marks = ((width - BESIDE) / MARK).clamp(3, 7) as usize;
    let any = |test: fn(&LaneVm) -> bool| lanes.iter().any(|lane| test(lane));
    let has = |durability| {
        let mut cells = lanes.iter().flat_map(|lane| &lane.cells);
        cells.any(|cell| cell.durability == durability)
    };
    let rail = |kind| {
        let mut rails = lanes.iter().flat_map(|lane| &lane.rails);
        rails.any(|rail| rail.kind == kind)
    };
    let has_unlabelled_carets = |lane: &LaneVm| {
        lane.belief
            .as_ref()
            .is_some_and(|belief| belief.labels.is_empty())
    };
    let flies = |look| {
        let mut list = flights.list.iter();
        list.any(|flight| flight.look == look && !flight.tags.is_empty())
    };
    let has_dots = |lane: &LaneVm| !lane.dots.is_empty();
    let has_rejection = |lane: &LaneVm| lane.rejection.is_some();
    let has_lost_entries = |lane: &LaneVm| lane.ghosts.as_ref().is_some_and(|gone| !gone.replaced);
    let has_empty_entry = |lane: &LaneVm| lane.cells.iter().any(|cell| cell.text == "∅");
    // In the order of the line, with their importance.
    let marks = [
        (Sign::Unstable, 8, "marks.unstable", has(Unstable)),
        (Sign::Written, 8, "marks.written", has(Written)),
        (Sign::Stored, 1, "marks.stored", has(Stored)),
        (Sign::App, 8, "marks.app", flies(Look::Copy)),
        (Sign::Reply, 7, "marks.reply", flies(Look::Answer)),
        (Sign::Disks, 7, "marks.disks", any(has_dots)),
        (Sign::Committed, 6, "marks.committed", rail(Committed)),
        (Sign::Unknown, 7, "marks.unknown", rail(Unknown)),
        (Sign::Applied, 5, "marks.applied", rail(Applied)),
        (Sign::Match, 3, "marks.match", any(has_unlabelled_carets)),
        (Sign::Next, 4, "marks.next", any(has_unlabelled_carets)),
        (Sign::Ghost, 7, "marks.lost", any(has_lost_entries)),
        (Sign::Rejected, 9, "marks.refused", any(has_rejection)),
        (Sign::Empty, 0, "marks.empty", any(has_empty_entry)),
    ];
    let mut weights: Vec<i32> = marks
        .iter()
        .filter_map(|(_, weight, _, is_present)| is_present.then_some(*weight))
        .collect();
    weights.sort_unstable_by(|a, b| b.cmp(a));
    let min_weight = weights.get(max_marks - 1).copied().unwrap_or(0);
    let shown = marks
        .into_iter()
        .filter(|(_, weight, _, is_present)| *is_present && *weight >= min_weight);
    shown
        .map(|(sign, _, key, _)| (sign, moment.text(key)))
        .take(max_marks)
        .collect()
}
