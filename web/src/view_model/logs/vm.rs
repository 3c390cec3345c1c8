//! The types that describe the logs pane. All coordinates are in pixels before zooming.
use super::geometry::Geometry;
use crate::view_model::highlights::LessonHighlight;
use crate::view_model::legend::LegendSymbol;
use crate::view_model::style::{Hue, RoleStyle};
pub(crate) use cluster::view::Durability;
use std::rc::Rc;

/// A position in pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Point {
    pub x: i32,
    pub y: i32,
}

/// A size in pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Size {
    pub width: i32,
    pub height: i32,
}

/// A horizontal range in pixels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Extent {
    /// The left edge.
    pub x: i32,
    pub width: i32,
}

impl Extent {
    pub(crate) fn centre(self) -> i32 {
        self.x + self.width / 2
    }

    pub(crate) fn contains(self, x: i32) -> bool {
        (self.x..self.x + self.width).contains(&x)
    }
}

/// The content of the logs pane.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct LogsVm {
    pub geometry: Geometry,
    pub ruler: Rc<RulerVm>,
    /// A lane for each node. Unchanged lanes compare equal and are not redrawn.
    pub lanes: Vec<Rc<LaneVm>>,
    /// The accessible name of the pane.
    pub label: String,
    /// The legend items for the visible symbols.
    pub legend: Rc<Vec<(LegendSymbol, String)>>,
    /// The divider between the two sides of a partitioned network.
    pub divider: Option<DividerVm>,
    /// Whether the pane scrolls and therefore has to be focusable.
    pub scrolls: bool,
    /// The logs as a table for screen readers.
    pub table: Rc<TableVm>,
    pub messages: Rc<MessageLayerVm>,
    pub timing: AnimationTiming,
}

/// The line between the two sides of a partitioned network.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct DividerVm {
    /// The first row below the divider.
    pub row: usize,
    pub label: String,
}

/// The position and time of a rendering. The message layer compares them with those of the previous
/// rendering and animates only a short step forward.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct AnimationTiming {
    /// The position in the timeline.
    pub position: usize,
    /// The virtual time.
    pub now_ms: u64,
    /// How long a message takes to move into position, in real milliseconds. 0 disables animation.
    pub duration_ms: u32,
}

/// The messages in flight and those that were lost in this step.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct MessageLayerVm {
    pub markers: Vec<MessageMarkerVm>,
    pub connectors: Vec<ConnectorVm>,
    /// An SVG path that joins the discs of nodes on the same side of the network.
    pub link_path: String,
}

/// How a message is drawn.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum MessageStyle {
    /// A solid tag with the entries or the request that the message carries.
    #[default]
    Request,
    /// A hollow tag.
    Response,
    /// A hollow red tag.
    Rejection,
    /// A piece of the commit bar, for an append that only advances the commit index.
    CommitUpdate,
    /// A dot.
    Heartbeat,
}

/// The drawing of a message. Its positions are those of its top left corner, relative to the first
/// lane.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct MessageMarkerVm {
    pub id: u64,
    pub style: MessageStyle,
    pub hue: Hue,
    /// The position while the message is in flight.
    pub at: Point,
    /// The position at which the animation starts when the message is sent.
    pub from: Point,
    /// The position at which the animation ends when the message is delivered.
    pub to: Point,
    pub size: Size,
    pub points_down: bool,
    /// The distance from the left edge to the tip of the tag; `None` centres the tip.
    pub tip: Option<i32>,
    pub tags: Vec<TagVm>,
    /// The hint of a rejection, if it differs from the rejected index.
    pub hint: Option<RejectHintVm>,
    pub lost: bool,
    pub held: bool,
    pub selected: bool,
    /// The number of identical messages, such as `×2`; `None` for a single message.
    pub count: Option<String>,
    /// The tooltip.
    pub title: String,
}

/// The `RejectHint` of a rejected append.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct RejectHintVm {
    /// The centre of the hinted column, relative to the left edge of the marker.
    pub x: i32,
    pub index: String,
}

/// A labelled shape within a marker. An append has one for each entry, and other messages have one
/// in total.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct TagVm {
    /// The distance from the left edge of the marker.
    pub x: i32,
    pub width: i32,
    pub hue: Hue,
    pub text: String,
}

/// A line from a marker to the node at the message's other end.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ConnectorVm {
    pub hue: Hue,
    pub lost: bool,
    pub path: String,
}

/// The dots under an uncommitted entry that count the nodes known to have persisted it.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct QuorumDotsVm {
    /// The centre of the column.
    pub x: i32,
    /// One row of dots for each majority. Joint consensus has two.
    pub rows: Vec<QuorumCount>,
    pub title: String,
}

/// The progress of an entry towards one majority.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct QuorumCount {
    /// The number of voters that have the entry, at most `needed`.
    pub have: usize,
    pub needed: usize,
}

/// The logs as a table, for screen readers.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct TableVm {
    pub caption: String,
    pub columns: Vec<String>,
    /// A row for each node.
    pub rows: Vec<Rc<Vec<String>>>,
}

/// The row of indexes above the lanes.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct RulerVm {
    pub height: i32,
    pub ticks: Vec<TickVm>,
    /// The labels of the folded ranges.
    pub folds: Vec<FoldLabelVm>,
    pub highlighted_column: Option<Extent>,
    pub highlights: Vec<HighlightVm>,
}

/// A lesson's highlight on a column.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct HighlightVm {
    /// The centre of the column on the ruler, and its left edge in a lane.
    pub x: i32,
    pub kind: LessonHighlight,
}

/// The label of a folded range on the ruler.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct FoldLabelVm {
    /// The centre of the range.
    pub x: i32,
    pub text: String,
}

/// An index on the ruler.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct TickVm {
    /// The centre of the column.
    pub x: i32,
    pub text: String,
    pub highlighted: bool,
}

/// One node and its log.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct LaneVm {
    pub id: u64,
    pub head: HeadVm,
    pub selected: bool,
    pub highlighted_column: Option<Extent>,
    pub highlights: Vec<HighlightVm>,
    /// Whether a click on a column answers the lesson's question.
    pub asks_index: bool,
    pub column_width: i32,
    /// The entries covered by the snapshot.
    pub snapshot: Option<SnapshotVm>,
    pub folds: Vec<FoldVm>,
    pub cells: Vec<CellVm>,
    pub prefix_bars: Vec<PrefixBarVm>,
    /// The quorum dots under a leader's uncommitted entries.
    pub dots: Vec<QuorumDotsVm>,
    pub outbox: Option<OutboxVm>,
    pub carets: Option<ProgressCaretsVm>,
    pub rejection: Option<RejectionVm>,
    pub search: Option<SearchVm>,
    pub removed: Option<RemovedEntriesVm>,
    /// A summary for screen readers.
    pub summary: String,
    /// The row of the table for screen readers.
    pub table_row: Rc<Vec<String>>,
}

/// The label that counts the messages waiting for a disk write.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct OutboxVm {
    /// The left edge.
    pub x: i32,
    pub width: i32,
    pub text: String,
    /// The tooltip, which lists the messages.
    pub title: String,
}

/// The head of a lane, which identifies the node.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct HeadVm {
    /// The node's name, such as `n1`.
    pub name: String,
    pub role: RoleStyle,
    pub role_label: String,
    pub hue: Hue,
    /// The line under the role: the term, the votes, or a fault such as a stalled disk.
    pub detail: String,
    /// The elapsed part of the election timeout in percent; `None` unless the timer is running.
    pub timer: Option<i32>,
    pub chip: Option<ProgressChipVm>,
    /// The highlight of a lesson.
    pub highlight: Option<LessonHighlight>,
    /// Whether the node changed its role, crashed or restarted in this step.
    pub role_changed: bool,
    /// Whether the term changed in this step.
    pub term_changed: bool,
    /// The tooltip.
    pub title: String,
}

/// A label with the state of a leader's `Progress` for a follower.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ProgressChipVm {
    /// The name of the state, such as `Probe`.
    pub text: &'static str,
    /// The hue of the leader's term.
    pub hue: Hue,
    /// Whether the leader has paused sending.
    pub paused: bool,
    /// Whether the state changed in this step.
    pub highlighted: bool,
    /// The tooltip, which describes the whole `Progress`.
    pub title: String,
}

/// A block in place of compacted entries.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct SnapshotVm {
    /// The left edge.
    pub x: i32,
    pub width: i32,
    pub text: String,
    /// The tooltip, which has the unabridged text.
    pub title: String,
}

/// A folded range of one log.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct FoldVm {
    /// The left edge of the range.
    pub x: i32,
    /// The width that this log fills.
    pub width: i32,
    /// The runs of consecutive entries with the same term.
    pub runs: Vec<TermRunVm>,
    /// The number of hidden entries.
    pub text: String,
    /// The tooltip.
    pub title: String,
}

/// Consecutive entries with the same term within a folded range.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct TermRunVm {
    pub extent: Extent,
    pub hue: Hue,
}

/// A log entry.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct CellVm {
    pub index: u64,
    /// The left edge of the column.
    pub x: i32,
    pub term: String,
    pub hue: Hue,
    /// The part of the value that fits.
    pub text: String,
    pub durability: Durability,
    /// Whether the entry was appended or changed its durability in this step.
    pub highlighted: bool,
    /// The tooltip.
    pub title: String,
}

/// The prefix of a log that a bar underlines.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PrefixKind {
    /// Entries that are committed, although this node has not learned that yet.
    CommittedElsewhere,
    Committed,
    Applied,
}

/// A bar under a prefix of the log.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct PrefixBarVm {
    pub kind: PrefixKind,
    /// The left edge of the first column.
    pub x: i32,
    pub width: i32,
    /// The tooltip.
    pub title: String,
}

/// The horizontal alignment of SVG text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TextAnchor {
    Start,
    Middle,
    End,
}

impl TextAnchor {
    /// Returns the value for the `text-anchor` attribute.
    pub(crate) fn as_str(self) -> &'static str {
        match self {
            Self::Start => "start",
            Self::Middle => "middle",
            Self::End => "end",
        }
    }
}

/// The label of the Match or Next caret.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct CaretLabelVm {
    pub x: i32,
    /// The baseline.
    pub y: i32,
    pub anchor: TextAnchor,
    pub text: String,
}

/// The carets that show a leader's Match and Next for a follower.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ProgressCaretsVm {
    /// The hue of the leader's term.
    pub hue: Hue,
    /// The vertical position of the carets.
    pub y: i32,
    /// The horizontal position of Match.
    pub matched: i32,
    /// The horizontal position of Next.
    pub next: i32,
    /// The labels of the carets; empty if there is no room.
    pub labels: Vec<CaretLabelVm>,
    /// The tooltip.
    pub title: String,
}

/// A rejected append, with the compared index and the change of Next.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct RejectionVm {
    /// The column of the compared index.
    pub compared: Extent,
    /// Whether the rejection happened in an earlier step and its response is still in flight.
    pub in_flight: bool,
    /// How Next moved, if the leader handled the rejection in this step.
    pub arc: Option<ArcVm>,
    /// The compared terms, such as `3, not 6`.
    pub text: String,
}

/// An arrow between the x coordinates of the old and the new Next.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct ArcVm {
    pub from: i32,
    pub to: i32,
}

/// The range that a leader searched in its own log, given by the columns at both ends.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct SearchVm {
    pub from: Extent,
    pub to: Extent,
    pub text: String,
}

/// A removed entry.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct RemovedEntryVm {
    /// The left edge of its column.
    pub x: i32,
    pub term: String,
    pub hue: Hue,
    /// The part of the value that fits.
    pub text: String,
}

/// The entries that were removed in this step.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct RemovedEntriesVm {
    /// Whether other entries replaced them.
    pub replaced: bool,
    pub cells: Vec<RemovedEntryVm>,
}
