//! The plain values that the logs pane draws.
use super::frame::Frame;
use crate::view_model::legend::Sign;
use crate::view_model::mark::{Hue, RoleMark};
use crate::view_model::pins::Pin;
pub use cluster::view::Durability;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq)]
pub struct LogsVm {
    pub frame: Frame,
    pub ruler: Rc<RulerVm>,
    /// A lane for each node. Unchanged lanes compare equal and are not redrawn.
    pub lanes: Vec<Rc<LaneVm>>,
    /// For screen readers.
    pub label: String,
    /// The legend of the visible marks.
    pub marks: Rc<Vec<(Sign, String)>>,
    /// The lane above which the network is split, and the label there.
    pub cut: Option<(usize, String)>,
    /// Whether the pane scrolls and therefore has to be focusable.
    pub scrolls: bool,
    /// The logs as a table for screen readers.
    pub table: Rc<TableVm>,
    pub flights: Rc<FlightsVm>,
    pub tempo: Tempo,
}

/// How the picture came about: only what follows the picture before moves there.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Tempo {
    pub position: usize,
    pub now_ms: u64,
    /// How long a message takes to its place, real ms; 0: nothing moves.
    pub flight_ms: u32,
}

/// The messages on their way, and those that were lost in this step.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct FlightsVm {
    pub list: Vec<FlightVm>,
    pub threads: Vec<ThreadVm>,
    /// Joins nodes that hear each other, as a path.
    pub wire: String,
}

/// The kind of a message as drawn.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Look {
    /// Solid: what the receiver will have, or is asked.
    #[default]
    Copy,
    /// Hollow.
    Answer,
    /// Hollow, red.
    Refusal,
    /// A piece of the line under committed entries.
    News,
    /// The dot of a heartbeat.
    Beat,
}

/// A message. Positions are those of its upper left corner, from that of the first lane.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct FlightVm {
    pub id: u64,
    pub look: Look,
    pub hue: Hue,
    /// Where it stands until it is read.
    pub at: (i32, i32),
    pub from: (i32, i32),
    pub to: (i32, i32),
    pub size: (i32, i32),
    pub points_down: bool,
    /// Where the tip is, from the left edge; else in the middle.
    pub tip: Option<i32>,
    pub tags: Vec<TagVm>,
    /// The hint of a refusal: its column, from the left edge, and index.
    pub hint: Option<(i32, String)>,
    pub lost: bool,
    pub held: bool,
    pub selected: bool,
    /// `×2`.
    pub count: Option<String>,
    /// The tooltip.
    pub title: String,
}

/// The copy of an entry, or all there is of another message.
#[derive(Clone, Debug, PartialEq)]
pub struct TagVm {
    /// From the left edge of the message.
    pub x: i32,
    pub width: i32,
    pub hue: Hue,
    pub text: String,
}

/// A line from a message to its other end.
#[derive(Clone, Debug, PartialEq)]
pub struct ThreadVm {
    pub hue: Hue,
    pub lost: bool,
    pub path: String,
}

/// The disks that a leader knows to have an entry.
#[derive(Clone, Debug, PartialEq)]
pub struct DotsVm {
    /// The centre of the column.
    pub x: i32,
    /// How many have it, and how many are needed. Joint consensus needs two majorities.
    pub rows: Vec<(usize, usize)>,
    pub title: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct TableVm {
    pub caption: String,
    pub columns: Vec<String>,
    /// A row for each node.
    pub rows: Vec<Rc<Vec<String>>>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct RulerVm {
    pub height: i32,
    pub ticks: Vec<TickVm>,
    /// Folded ranges: centre and text.
    pub folds: Vec<(i32, String)>,
    /// The highlighted column: left edge and width.
    pub band: Option<(i32, i32)>,
    /// Highlights of a lesson: centre of the column, and kind.
    pub pins: Vec<(i32, Pin)>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct TickVm {
    /// The centre.
    pub x: i32,
    pub text: String,
    pub lit: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct LaneVm {
    pub id: u64,
    pub head: HeadVm,
    pub selected: bool,
    /// The highlighted column: left edge and width.
    pub band: Option<(i32, i32)>,
    /// Highlights of a lesson: left edge of the column, and kind.
    pub pins: Vec<(i32, Pin)>,
    /// Whether a click on a column answers the question.
    pub asks_index: bool,
    /// The width of a column.
    pub column: i32,
    /// The entries covered by the snapshot.
    pub snapshot: Option<BlockVm>,
    pub folds: Vec<FoldVm>,
    pub cells: Vec<CellVm>,
    pub rails: Vec<RailVm>,
    /// Under entries that its leader has not committed.
    pub dots: Vec<DotsVm>,
    /// Messages that wait for the disk: left edge, width, text and tooltip.
    pub waiting: Option<(i32, i32, String, String)>,
    pub belief: Option<BeliefVm>,
    pub rejection: Option<RejectionVm>,
    pub search: Option<SearchVm>,
    pub ghosts: Option<GhostsVm>,
    /// A summary for screen readers.
    pub sentence: String,
    /// The row of the table for screen readers.
    pub facts: Rc<Vec<String>>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct HeadVm {
    /// `n1`.
    pub name: String,
    pub role: RoleMark,
    pub role_word: String,
    pub hue: Hue,
    /// `term 6`, and whether the node is isolated.
    pub meta: String,
    /// The election timer in percent, of a running follower or candidate.
    pub timer: Option<i32>,
    pub chip: Option<ChipVm>,
    /// The highlight of a lesson.
    pub pin: Option<Pin>,
    /// Whether role or process state changed in this step.
    pub lit_role: bool,
    /// Whether the term changed in this step.
    pub lit_meta: bool,
    /// The tooltip.
    pub title: String,
}

/// The state of a Progress.
#[derive(Clone, Debug, PartialEq)]
pub struct ChipVm {
    /// `Probe`.
    pub text: &'static str,
    /// The hue of the leader's term.
    pub hue: Hue,
    /// Whether the leader has paused sending.
    pub paused: bool,
    /// Whether it changed in this step.
    pub lit: bool,
    /// The complete Progress as text.
    pub title: String,
}

/// A block in place of compacted entries.
#[derive(Clone, Debug, PartialEq)]
pub struct BlockVm {
    /// The left edge.
    pub x: i32,
    pub width: i32,
    pub text: String,
    /// The complete text.
    pub title: String,
}

/// A folded range of one log.
#[derive(Clone, Debug, PartialEq)]
pub struct FoldVm {
    /// The left edge of the range.
    pub x: i32,
    /// The width that this log fills.
    pub width: i32,
    /// Runs of one term: left edge, width, hue.
    pub runs: Vec<(i32, i32, Hue)>,
    /// The number of hidden entries.
    pub text: String,
    /// The tooltip.
    pub title: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct CellVm {
    pub index: u64,
    /// The left edge of the column.
    pub x: i32,
    pub term: String,
    pub hue: Hue,
    /// The part of the value that fits.
    pub text: String,
    pub durability: Durability,
    /// Whether it changed in this step.
    pub lit: bool,
    /// The tooltip.
    pub title: String,
}

/// The prefix of the log that a rail marks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RailKind {
    /// Committed, but the node does not know it yet.
    Unknown,
    Committed,
    Applied,
}

/// A line under the log.
#[derive(Clone, Debug, PartialEq)]
pub struct RailVm {
    pub kind: RailKind,
    /// The left edge of its first column.
    pub x: i32,
    pub width: i32,
    /// The tooltip.
    pub title: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct LabelVm {
    pub x: i32,
    /// The baseline.
    pub y: i32,
    /// `start`, `middle` or `end`.
    pub anchor: &'static str,
    pub text: String,
}

/// A leader's Progress of a follower.
#[derive(Clone, Debug, PartialEq)]
pub struct BeliefVm {
    /// The hue of the leader's term.
    pub hue: Hue,
    /// The vertical position of the carets.
    pub y: i32,
    /// The horizontal position of Match.
    pub matched: i32,
    /// The horizontal position of Next.
    pub next: i32,
    /// Labels of the carets, if there is room.
    pub labels: Vec<LabelVm>,
    /// The tooltip.
    pub title: String,
}

/// A rejection: the compared index, and the new Next.
#[derive(Clone, Debug, PartialEq)]
pub struct RejectionVm {
    /// The left edge and width of the compared column.
    pub compared: (i32, i32),
    /// The answer is still in flight, so nothing changed at this log in this step.
    pub in_flight: bool,
    /// How Next moved: from, to.
    pub arc: Option<(i32, i32)>,
    /// The compared terms: `3, not 6`.
    pub text: String,
}

/// The range that a leader searched in its own log, as left edge and width of both ends.
#[derive(Clone, Debug, PartialEq)]
pub struct SearchVm {
    pub from: (i32, i32),
    pub to: (i32, i32),
    pub text: String,
}

/// A removed entry.
#[derive(Clone, Debug, PartialEq)]
pub struct GhostVm {
    /// The left edge of its column.
    pub x: i32,
    pub term: String,
    pub hue: Hue,
    /// The part of the value that fits.
    pub text: String,
}

/// The entries that were removed in this step.
#[derive(Clone, Debug, PartialEq)]
pub struct GhostsVm {
    /// Whether other entries replaced them.
    pub replaced: bool,
    pub cells: Vec<GhostVm>,
}
