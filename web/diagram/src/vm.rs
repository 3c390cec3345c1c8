//! The types that describe the logs pane. All coordinates are in pixels before zooming.
use super::cell_size::CellText;
use super::client::ClientVm;
use super::geometry::Geometry;
use super::label::{LabelStyle, LabelVm};
use super::messages::MessageLayerVm;
use super::side::SideVm;
use super::{HistoryVm, HopsVm, StruckVm};
use crate::highlights::LessonHighlight;
use crate::legend::LegendItems;
use crate::style::{Hue, RoleStyle};
use analysis::why::Watch;
pub use cluster::view::Durability;
use std::ops::RangeInclusive;
use std::rc::Rc;

/// A position in pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Point {
    pub x: i32,
    pub y: i32,
}

/// A size in pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Size {
    pub width: i32,
    pub height: i32,
}

/// A rectangle in pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Rect {
    pub x: i32,
    pub y: i32,
    pub width: i32,
    pub height: i32,
}

impl Rect {
    pub fn right(self) -> i32 {
        self.x + self.width
    }

    pub fn bottom(self) -> i32 {
        self.y + self.height
    }

    /// Returns the rectangle with a margin on every side.
    pub(crate) fn grown(self, margin: i32) -> Self {
        let (width, height) = (self.width + 2 * margin, self.height + 2 * margin);
        Rect { x: self.x - margin, y: self.y - margin, width, height }
    }

    pub(crate) fn contains(self, point: Point) -> bool {
        (self.x..self.right()).contains(&point.x) && (self.y..self.bottom()).contains(&point.y)
    }

    pub(crate) fn overlaps(self, other: Rect) -> bool {
        self.x < other.right()
            && other.x < self.right()
            && self.y < other.bottom()
            && other.y < self.bottom()
    }
}

/// A horizontal range in pixels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Extent {
    /// The left edge.
    pub x: i32,
    pub width: i32,
}

impl Extent {
    pub fn centre(self) -> i32 {
        self.x + self.width / 2
    }

    pub fn right(self) -> i32 {
        self.x + self.width
    }

    pub(crate) fn overlaps(self, other: Extent) -> bool {
        self.x < other.right() && other.x < self.right()
    }

    pub fn contains(self, x: i32) -> bool {
        (self.x..self.x + self.width).contains(&x)
    }
}

/// The content of the logs pane.
#[derive(Clone, Debug, PartialEq)]
pub struct DiagramVm {
    pub geometry: Geometry,
    pub ruler: Rc<RulerVm>,
    /// A lane for each node. Unchanged lanes compare equal and are not redrawn.
    pub lanes: Vec<Rc<LaneVm>>,
    /// The accessible name of the pane.
    pub label: String,
    /// The legend items for the visible symbols.
    pub legend: Rc<LegendItems>,
    /// The elapsed part of each lane's election timeout in percent, if its timer is shown. The
    /// timers are not part of the lanes, because they change in every frame.
    pub timers: Vec<Option<i32>>,
    /// The rows that start another side of a partitioned network.
    pub dividers: Vec<usize>,
    /// Whether the pane scrolls and therefore has to be focusable.
    pub scrolls: bool,
    /// The node that must be in view if the pane scrolls.
    pub subject: Option<u64>,
    pub text: Rc<DiagramTextVm>,
    pub clients: Rc<Vec<ClientVm>>,
    pub side: Rc<SideVm>,
    pub foot: Rc<FootVm>,
    pub messages: Rc<MessageLayerVm>,
    pub timing: AnimationTiming,
}

/// What is under the lanes, relative to its own top.
#[derive(Clone, Debug, PartialEq)]
pub struct FootVm {
    /// The results of the counts.
    pub results: Vec<LabelVm>,
    pub history: Option<HistoryVm>,
}

/// Whether a new message that no clock moves glides to its place. The message layer compares the
/// position with that of the previous rendering, because only a step forward is animated.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct AnimationTiming {
    /// The position in the timeline.
    pub position: usize,
    pub is_animated: bool,
}

/// The dots under an uncommitted entry that count the nodes known to have persisted it.
#[derive(Clone, Debug, PartialEq)]
pub struct QuorumDotsVm {
    /// The centre of the column.
    pub x: i32,
    pub count: QuorumCount,
    pub title: String,
}

/// The progress of an entry towards one majority.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QuorumCount {
    /// The number of voters that have the entry, at most `needed`.
    pub have: usize,
    pub needed: usize,
}

/// The diagram as text, for screen readers.
#[derive(Clone, Debug, PartialEq)]
pub struct DiagramTextVm {
    /// A row for each node.
    pub nodes: Rc<TableVm>,
    /// A row for each index, and a column for each node.
    pub entries: Rc<TableVm>,
    /// The counts, the timers and the history. The table of nodes has the evidence in the logs.
    pub evidence: Vec<String>,
    /// Says how many messages are in flight.
    pub messages_title: String,
    pub messages: Vec<String>,
}

/// A table whose first column has the headers of the rows.
#[derive(Clone, Debug, PartialEq)]
pub struct TableVm {
    pub caption: String,
    pub columns: Vec<String>,
    pub rows: Vec<Vec<String>>,
}

/// The row of indexes above the lanes.
#[derive(Clone, Debug, PartialEq)]
pub struct RulerVm {
    /// The headings, relative to the left edge of the pane.
    pub headings: Vec<LabelVm>,
    pub ticks: Vec<TickVm>,
    /// The labels of the folded ranges.
    pub folds: Vec<FoldLabelVm>,
    pub highlighted_column: Option<Extent>,
    pub highlights: Vec<HighlightVm>,
}

/// A lesson's highlight on a column.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct HighlightVm {
    pub extent: Extent,
    pub kind: LessonHighlight,
}

/// The label of a folded range on the ruler.
#[derive(Clone, Debug, PartialEq)]
pub struct FoldLabelVm {
    pub extent: Extent,
    pub range: RangeInclusive<u64>,
    /// The accessible name of the button that expands the range.
    pub action_label: String,
    pub text: String,
}

/// An index on the ruler.
#[derive(Clone, Debug, PartialEq)]
pub struct TickVm {
    /// The centre of the column.
    pub x: i32,
    pub text: String,
    pub highlighted: bool,
}

/// One node and its log.
#[derive(Clone, Debug, PartialEq)]
pub struct LaneVm {
    pub id: u64,
    /// The distance from the first lane.
    pub top: i32,
    pub height: i32,
    /// The dimensions of the pane, with the headroom of this lane.
    pub geometry: Geometry,
    pub head: HeadVm,
    /// Whether a partition separates the node from the largest group of nodes.
    pub is_cut_off: bool,
    pub emphasis: Emphasis,
    pub selected: bool,
    pub highlighted_column: Option<Extent>,
    pub highlights: Vec<HighlightVm>,
    /// The entries that the selection in the open tab refers to.
    pub inspected: Vec<Extent>,
    /// Whether a click on a column answers the lesson's question.
    pub asks_index: bool,
    /// Whether a click on an entry asks why.
    pub offers_why: bool,
    pub column_width: i32,
    /// The entries covered by the snapshot.
    pub snapshot: Option<SnapshotVm>,
    pub folds: Vec<FoldVm>,
    pub cells: Vec<CellVm>,
    /// The columns in which the node has no entry yet.
    pub slots: Vec<Extent>,
    pub prefix_bars: Vec<PrefixBarVm>,
    /// The quorum dots under a leader's uncommitted entries.
    pub dots: Vec<QuorumDotsVm>,
    pub brackets: Vec<BracketVm>,
    /// The words on the log: the markers at their indexes, and the notes about this step.
    pub labels: Vec<LabelVm>,
    /// The values of the markers, if the pane has a table for them.
    pub table: Vec<LabelVm>,
    pub carets: Option<ProgressCaretsVm>,
    pub outlines: Vec<OutlineVm>,
    pub pointers: Vec<PointerVm>,
    /// The replaced entries that `Storage` still holds, unless `struck` has their place.
    pub stale: Vec<RemovedEntryVm>,
    pub struck: Option<StruckVm>,
    pub hops: Option<HopsVm>,
    /// A summary for screen readers.
    pub summary: String,
}

/// How much ink a lane has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Emphasis {
    Normal,
    /// One of many lanes that the step is about.
    Focus,
    /// One of many lanes that the step is not about.
    Quiet,
}

/// The head of a lane, which identifies the node.
#[derive(Clone, Debug, PartialEq)]
pub struct HeadVm {
    /// The node's name, such as `n1`.
    pub name: String,
    pub role: RoleStyle,
    pub role_label: String,
    pub hue: Hue,
    /// The line under the role: the term, and the votes or a fault such as a stalled disk.
    pub detail: String,
    /// The start of the centre line of the role and of `detail`.
    pub role_at: Point,
    pub detail_at: Point,
    /// The leader's `Progress` for the node, or else the node's Ready.
    pub labels: Rc<Vec<LabelVm>>,
    /// The highlight of a lesson.
    pub highlight: Option<LessonHighlight>,
    /// Whether the node changed its role, crashed or restarted in this step.
    pub role_changed: bool,
    /// Whether the term changed in this step.
    pub term_changed: bool,
    /// What a click on the role and on the line under it asks about.
    pub role_watch: Option<Watch>,
    pub detail_watch: Option<Watch>,
    /// The tooltip.
    pub title: String,
}

/// A block in place of compacted entries.
#[derive(Clone, Debug, PartialEq)]
pub struct SnapshotVm {
    /// The left edge.
    pub x: i32,
    pub width: i32,
    pub text: String,
    /// The tooltip, which has the unabridged text.
    pub title: String,
}

/// A folded range of one log.
#[derive(Clone, Debug, PartialEq)]
pub struct FoldVm {
    /// The left edge of the range.
    pub x: i32,
    /// The width that this log fills.
    pub width: i32,
    /// The runs of consecutive entries with the same term.
    pub runs: Vec<TermRunVm>,
    /// The indexes that a click expands.
    pub range: RangeInclusive<u64>,
    /// The number of hidden entries.
    pub text: String,
    /// The tooltip.
    pub title: String,
}

/// Consecutive entries with the same term within a folded range.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TermRunVm {
    pub extent: Extent,
    pub hue: Hue,
}

/// A log entry.
#[derive(Clone, Debug, PartialEq)]
pub struct CellVm {
    pub index: u64,
    /// The left edge of the column.
    pub x: i32,
    /// The width of the column.
    pub width: i32,
    pub layout: CellText,
    pub term: String,
    pub hue: Hue,
    /// The part of the value that fits. A membership change can have two lines.
    pub text: String,
    /// Whether `text` names a no-op entry or a membership change instead of quoting a value.
    pub is_name: bool,
    pub durability: Durability,
    /// Whether the entry is fsynced but still in `unstable`. Only the etcd view shows this.
    pub is_still_unstable: bool,
    /// Whether the entry was appended or changed its durability in this step.
    pub highlighted: bool,
    /// The tooltip.
    pub title: String,
}

/// The prefix of a log that a bar underlines.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PrefixKind {
    /// Entries that are committed, although this node has not learned that yet.
    CommittedElsewhere,
    Committed,
    Applied,
}

/// A bar under a prefix of the log.
#[derive(Clone, Debug, PartialEq)]
pub struct PrefixBarVm {
    pub kind: PrefixKind,
    /// The left edge of the first column.
    pub x: i32,
    pub width: i32,
    /// What a click asks about.
    pub watch: Option<Watch>,
    /// The tooltip.
    pub title: String,
}

/// The carets that show a leader's Match and Next for a follower.
#[derive(Clone, Debug, PartialEq)]
pub struct ProgressCaretsVm {
    /// The hue of the leader's term.
    pub hue: Hue,
    /// The horizontal positions of Match and Next, unless a hop is in that place.
    pub matched: Option<i32>,
    pub next: Option<i32>,
    /// What a click on Match and on Next asks about.
    pub watches: [Option<Watch>; 2],
    /// The names and the numbers of the carets, as far as there is room.
    pub labels: Vec<LabelVm>,
    /// The tooltip.
    pub title: String,
}

/// A bracket above the entries that are in `Storage` or in `unstable`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct BracketVm {
    pub extent: Extent,
    pub is_unstable: bool,
    /// Whether the bracket runs under the other one, because their ranges overlap.
    pub is_lowered: bool,
}

/// The part that some entries play in a rejection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OutlineKind {
    /// The entry that an append in flight will be checked against.
    Compared,
    /// The index at which the check failed.
    Rejected,
    /// The entries that a search skipped.
    Skipped,
    /// The entry at which a search stopped. In the follower's log, this is the `RejectHint`.
    Found,
}

/// An outline around one or more columns of a log.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct OutlineVm {
    pub kind: OutlineKind,
    pub extent: Extent,
}

/// An arrow from a note up to a column.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PointerVm {
    /// The x coordinate at the label.
    pub from: i32,
    /// The centre of the column.
    pub to: i32,
    /// The y coordinate of the tip.
    pub tip_y: i32,
    /// The style of the text whose colour the arrow has.
    pub style: LabelStyle,
}

/// An arrow from a rejected index to the one that is checked next.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ArcVm {
    pub from: i32,
    pub to: i32,
}

/// A removed entry.
#[derive(Clone, Debug, PartialEq)]
pub struct RemovedEntryVm {
    /// The left edge of its column.
    pub x: i32,
    pub width: i32,
    pub layout: CellText,
    pub term: String,
    pub hue: Hue,
    /// The part of the value that fits.
    pub text: String,
}
