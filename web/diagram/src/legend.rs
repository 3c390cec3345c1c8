//! The legend. The line under the logs always names the markers and, if there is room, explains
//! other common symbols. The legend panel explains all of them.

use super::style::proportional_width;
use super::{Geometry, Shape, caret_names, labels, marker_names};
use crate::context::DiagramContext;
use crate::subject::Layer;
use i18n::{Key, args, keys};
use raft_core::MessageType;
use story::format::Depth;

/// A symbol of the diagrams that the legend explains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LegendSymbol {
    /// A no-op entry.
    NoOp,
    /// An entry with a membership change.
    ConfChange,
    Entry,
    /// An entry that is fsynced.
    Stored,
    /// The brackets above `Storage` and `unstable`.
    Brackets,
    /// A replaced entry that `Storage` still holds.
    StaleEntry,
    /// An entry that is written but not fsynced.
    Written,
    /// An entry that is fsynced but still in `unstable`.
    StillUnstable,
    /// An entry that is only in memory.
    Unstable,
    /// The line under committed entries.
    Committed,
    /// The line under entries that are committed, although this node has not learned that yet.
    CommittedElsewhere,
    /// The line under applied entries.
    Applied,
    Snapshot,
    /// A range of collapsed entries.
    Fold,
    /// The caret for Match.
    Match,
    /// The caret for Next.
    Next,
    /// The leader has paused sending to a follower.
    Paused,
    /// The outline of the entry that a probe in flight will check.
    Compared,
    /// The hops of a repair.
    Rejected,
    /// The outline of the index at which a follower's check failed.
    Mismatch,
    /// The outline of the entries that a search skipped.
    Skipped,
    /// The outline of the entry at which a search stopped.
    Found,
    /// An entry that was removed.
    RemovedEntry,
    /// A record that has reached the disk only in part.
    Torn,
    /// The highlight on anything that changed in this step.
    Changed,
    /// The outline of anything that the selection in the inspector refers to.
    Inspected,
    Leader,
    Candidate,
    PreCandidate,
    Follower,
    Learner,
    Down,
    /// The place of an entry that a log does not have.
    Slot,
    StateMachine,
    Client,
    ElectionTimer,
    /// A solid and a hollow tick.
    Counted,
    /// A cross and an empty circle.
    Uncounted,
    /// The line that joins the majority that has decided.
    Majority,
    /// The highlight of a node that two majorities share.
    Shared,
    Example,
    /// The bar of a request in a history, with its point.
    RequestBar,
    StaleRead,
    InFlight,
    Delivered,
    Held,
    /// The zigzag line between the sides of a partition.
    Partition,
    /// The smallest marker of a request with this shape.
    Request(Shape),
    /// An append that only advances the commit index.
    CommitUpdate,
    Response,
    RejectResponse,
    Lost,
    /// The dots that count the nodes known to have persisted an entry.
    QuorumDots,
}

/// Every symbol, with the locale key of its text and the only view that shows it, if not both do.
const SYMBOLS: [(LegendSymbol, Key, Option<Depth>); 60] = {
    use LegendSymbol as S;
    const ETCD: Option<Depth> = Some(Depth::Etcd);
    const PAPER: Option<Depth> = Some(Depth::Paper);
    [
        (S::Entry, keys::PICTURE_LEGEND_ENTRY, None),
        (S::Slot, keys::PICTURE_LEGEND_SLOT, None),
        (S::NoOp, keys::PICTURE_LEGEND_EMPTY, None),
        (S::ConfChange, keys::PICTURE_LEGEND_CONF, None),
        (S::Unstable, keys::PICTURE_LEGEND_UNSTABLE, None),
        (S::Written, keys::PICTURE_LEGEND_WRITTEN, None),
        (S::StillUnstable, keys::PICTURE_LEGEND_STILL_UNSTABLE, ETCD),
        (S::Stored, keys::PICTURE_LEGEND_STORED, None),
        (S::Brackets, keys::PICTURE_LEGEND_BRACKETS, ETCD),
        (S::StaleEntry, keys::PICTURE_LEGEND_STALE, ETCD),
        (S::Snapshot, keys::PICTURE_LEGEND_SNAPSHOT, None),
        (S::Fold, keys::PICTURE_LEGEND_FOLD, None),
        (S::QuorumDots, keys::PICTURE_LEGEND_DOTS, None),
        (S::Committed, keys::PICTURE_LEGEND_COMMITTED, None),
        (S::CommittedElsewhere, keys::PICTURE_LEGEND_UNKNOWN, None),
        (S::Applied, keys::PICTURE_LEGEND_APPLIED, None),
        (S::Changed, keys::PICTURE_LEGEND_LIT, None),
        (S::Inspected, keys::PICTURE_LEGEND_INSPECTED, None),
        (S::RemovedEntry, keys::PICTURE_LEGEND_STRUCK, None),
        (S::Torn, keys::PICTURE_LEGEND_TORN, None),
        (S::Match, keys::PICTURE_LEGEND_MATCH, None),
        (S::Next, keys::PICTURE_LEGEND_NEXT, None),
        (S::Paused, keys::PICTURE_LEGEND_PAUSED, ETCD),
        (S::Compared, keys::PICTURE_LEGEND_COMPARED, None),
        (S::Mismatch, keys::PICTURE_LEGEND_MISMATCH, None),
        (S::Skipped, keys::PICTURE_LEGEND_SKIPPED, ETCD),
        (S::Skipped, keys::PICTURE_LEGEND_SKIPPED_PAPER, PAPER),
        (S::Found, keys::PICTURE_LEGEND_FOUND, ETCD),
        (S::Found, keys::PICTURE_LEGEND_FOUND_PAPER, PAPER),
        (S::Rejected, keys::PICTURE_LEGEND_HOPS, None),
        (S::Leader, keys::PICTURE_LEGEND_LEADER, None),
        (S::Candidate, keys::PICTURE_LEGEND_CANDIDATE, None),
        (S::PreCandidate, keys::PICTURE_LEGEND_PRE_CANDIDATE, None),
        (S::Follower, keys::PICTURE_LEGEND_FOLLOWER, None),
        (S::Learner, keys::PICTURE_LEGEND_LEARNER, None),
        (S::Down, keys::PICTURE_LEGEND_DOWN, None),
        (S::ElectionTimer, keys::PICTURE_LEGEND_TIMER, None),
        (S::Counted, keys::PICTURE_LEGEND_COUNTED, None),
        (S::Uncounted, keys::PICTURE_LEGEND_UNCOUNTED, None),
        (S::Majority, keys::PICTURE_LEGEND_MAJORITY, None),
        (S::Shared, keys::PICTURE_LEGEND_SHARED, None),
        (S::Example, keys::PICTURE_LEGEND_EXAMPLE, None),
        (S::StateMachine, keys::PICTURE_LEGEND_MACHINE, None),
        (S::Client, keys::PICTURE_LEGEND_CLIENT, None),
        (S::RequestBar, keys::PICTURE_LEGEND_REQUEST_BAR, None),
        (S::StaleRead, keys::PICTURE_LEGEND_STALE_READ, None),
        (S::Partition, keys::PICTURE_LEGEND_PARTITION, None),
        (S::Request(Shape::Square), keys::PICTURE_LEGEND_APPEND, None),
        (S::Request(Shape::Dash), keys::PICTURE_LEGEND_EMPTY_APPEND, None),
        (S::CommitUpdate, keys::PICTURE_LEGEND_COMMIT_UPDATE, None),
        (S::Request(Shape::Diamond), keys::PICTURE_LEGEND_VOTE, None),
        (S::Request(Shape::Stack), keys::PICTURE_LEGEND_SNAPSHOT_MESSAGE, None),
        (S::Request(Shape::Dot), keys::PICTURE_LEGEND_HEARTBEAT, None),
        (S::Request(Shape::Triangle), keys::PICTURE_LEGEND_OTHER_MESSAGE, None),
        (S::Response, keys::MARKS_REPLY, None),
        (S::RejectResponse, keys::PICTURE_LEGEND_REJECTED, None),
        (S::InFlight, keys::PICTURE_LEGEND_IN_FLIGHT, None),
        (S::Delivered, keys::PICTURE_LEGEND_DELIVERED, None),
        (S::Held, keys::PICTURE_LEGEND_HELD, None),
        (S::Lost, keys::PICTURE_LEGEND_LOST_MESSAGE, None),
    ]
};

/// Symbols with their explanations.
pub type LegendItems = Vec<(LegendSymbol, String)>;

/// Returns the symbols of the four markers with their names in the current view.
fn markers(context: &DiagramContext) -> LegendItems {
    use LegendSymbol::{Applied, Committed, Stored, Unstable};
    let mut names =
        Vec::from_iter(marker_names(context.depth).iter().map(|name| (*name).to_owned()));
    if !context.is_etcd_view() {
        names.splice(0..0, [keys::MARKS_STORED, keys::MARKS_UNSTABLE].map(|key| context.text(key)));
    }
    [Stored, Unstable, Committed, Applied].into_iter().zip(names).collect()
}

/// Returns whether the diagram can draw a symbol in this run, view and card.
fn is_used(context: &DiagramContext, symbol: LegendSymbol) -> bool {
    use LegendSymbol as S;
    let shows = |layer| context.shown_layers.has(layer);
    match symbol {
        S::StillUnstable => context.is_etcd_view(),
        S::Committed | S::CommittedElsewhere | S::CommitUpdate => shows(Layer::Committed),
        S::Applied => shows(Layer::Applied),
        S::QuorumDots => shows(Layer::Voters),
        S::Shared | S::Example => context.in_lesson,
        S::StateMachine => shows(Layer::StateMachine) && context.run_size.has_state_machines,
        S::Client | S::RequestBar | S::StaleRead => {
            context.run_size.has_state_machines && !context.is_trace
        }
        _ => true,
    }
}

/// Returns every symbol that the current view can show.
pub fn all(context: &DiagramContext) -> LegendItems {
    let markers = markers(context);
    let [matched, next] = caret_names(context);
    let name = |symbol| match symbol {
        LegendSymbol::Match => matched,
        LegendSymbol::Next => next,
        _ => markers.iter().find(|(marker, _)| *marker == symbol).map_or("", |(_, name)| name),
    };
    let visible =
        SYMBOLS.iter().filter(|(_, _, only)| only.is_none_or(|only| only == context.depth));
    visible
        .filter(|(symbol, ..)| is_used(context, *symbol))
        .map(|&(symbol, key, _)| (symbol, context.fill(key, args![name = name(symbol)])))
        .collect()
}

/// The width of an item's icon and of the space around it.
const ITEM_PADDING: i32 = 47;
/// The part of [`ITEM_PADDING`] that the last item of a row does not need.
const ITEM_GAP: i32 = 16;
/// The width of the two controls that share the line with the legend.
const CONTROLS_WIDTH: i32 = 260;
/// From this width of the logs, the line has a third control.
pub const ROOMY_WIDTH: i32 = 940;
/// The width of all three controls.
const ROOMY_CONTROLS_WIDTH: i32 = 380;
/// The space around the legend on a lesson card, which has no controls on that line.
const LINE_PADDING: i32 = 36;
/// The font size of the legend line.
const FONT_SIZE: i32 = 14;
/// The font size of the legend line in large type.
const LARGE_FONT_SIZE: i32 = 16;

/// The number of rows that fit in the legend line.
const ROWS: usize = 2;

/// Returns the symbols that the legend line explains if it has room, most important first.
fn optional_items(context: &DiagramContext, geometry: &Geometry) -> LegendItems {
    use LegendSymbol as S;
    let item = |symbol, key| (symbol, context.text(key));
    let [matched, next] = caret_names(context);
    let append = labels::message_name(context.locale, context.depth, MessageType::MsgApp);
    let mut items = vec![item(S::CommittedElsewhere, keys::MARKS_UNKNOWN)];
    let dots = item(S::QuorumDots, keys::MARKS_DISKS);
    // Beside a table most carets have no name, and a count nearly always replaces the dots.
    let last = if geometry.table().is_some() {
        items.extend([(S::Match, matched.to_owned()), (S::Next, next.to_owned())]);
        Some(dots)
    } else {
        items.push(dots);
        None
    };
    items.extend([
        (S::Request(Shape::Square), append),
        item(S::Response, keys::PICTURE_FLIGHT_ACCEPTED),
        item(S::RejectResponse, keys::PICTURE_FLIGHT_REJECTED),
        item(S::Request(Shape::Dot), keys::MARKS_HEARTBEAT),
        item(S::Request(Shape::Diamond), keys::MARKS_VOTE),
        item(S::Request(Shape::Dash), keys::MARKS_NO_ENTRIES),
    ]);
    items.into_iter().chain(last).collect()
}

/// Returns the four markers, followed by the other symbols that fit in `width` pixels. They do not
/// depend on the step, so that the line does not move.
pub fn line(context: &DiagramContext, geometry: &Geometry, width: i32) -> LegendItems {
    let font = if context.large_type { LARGE_FONT_SIZE } else { FONT_SIZE };
    let reserved = if context.in_lesson {
        LINE_PADDING
    } else if width >= ROOMY_WIDTH {
        ROOMY_CONTROLS_WIDTH
    } else {
        CONTROLS_WIDTH
    };
    let row_width = width - reserved + ITEM_GAP;
    let (mut rows, mut room, mut items) = (1, row_width, Vec::new());
    let required = markers(context).into_iter().map(|item| (item, true));
    let optional = optional_items(context, geometry).into_iter().map(|item| (item, false));
    for (item, is_required) in required.chain(optional).filter(|it| is_used(context, it.0.0)) {
        let width = proportional_width(&item.1, font) + ITEM_PADDING;
        let (next_rows, left) = if width > room { (rows + 1, row_width) } else { (rows, room) };
        if is_required || next_rows <= ROWS && width <= left {
            (rows, room) = (next_rows, left - width);
            items.push(item);
        }
    }
    items
}
