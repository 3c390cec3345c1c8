//! The legend. The line under the logs explains the symbols that are currently visible, and the
//! legend panel explains all of them.

use super::diagram_context::DiagramContext;
use super::labels;
use super::logs::{Durability, LaneVm, MessageLayerVm, MessageStyle, PrefixKind};
use crate::i18n::{Key, keys};
use crate::store::prefs::Depth;
use std::rc::Rc;

/// A symbol of the diagrams that the legend explains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LegendSymbol {
    /// A no-op entry.
    NoOp,
    Entry,
    /// An entry that is fsynced.
    Stored,
    /// An entry that is written but not fsynced.
    Written,
    /// An entry that is only in memory.
    Unstable,
    /// The line under committed entries.
    Committed,
    /// The line under entries that are committed, although this node has not learned that yet.
    CommittedElsewhere,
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
    /// An entry that was removed in this step.
    RemovedEntry,
    /// The highlight on anything that changed in this step.
    Changed,
    Leader,
    Candidate,
    Follower,
    Down,
    /// A message that carries an entry.
    Append,
    Response,
    RejectResponse,
    Vote,
    Heartbeat,
    Lost,
    /// The dots that count the nodes known to have persisted an entry.
    QuorumDots,
    /// Messages that are waiting for a disk write.
    Outbox,
}

/// Every symbol, with the locale key of its text and the least detailed view that shows it.
const SYMBOLS: [(LegendSymbol, Key, Depth); 27] = [
    (
        LegendSymbol::Entry,
        keys::PICTURE_LEGEND_ENTRY,
        Depth::Paper,
    ),
    (LegendSymbol::NoOp, keys::PICTURE_LEGEND_EMPTY, Depth::Paper),
    (
        LegendSymbol::Stored,
        keys::PICTURE_LEGEND_STORED,
        Depth::Paper,
    ),
    (
        LegendSymbol::Written,
        keys::PICTURE_LEGEND_WRITTEN,
        Depth::Paper,
    ),
    (
        LegendSymbol::Unstable,
        keys::PICTURE_LEGEND_UNSTABLE,
        Depth::Paper,
    ),
    (
        LegendSymbol::Committed,
        keys::PICTURE_LEGEND_COMMITTED,
        Depth::Paper,
    ),
    (
        LegendSymbol::CommittedElsewhere,
        keys::PICTURE_LEGEND_UNKNOWN,
        Depth::Paper,
    ),
    (
        LegendSymbol::Applied,
        keys::PICTURE_LEGEND_APPLIED,
        Depth::Paper,
    ),
    (
        LegendSymbol::Changed,
        keys::PICTURE_LEGEND_LIT,
        Depth::Paper,
    ),
    (LegendSymbol::Match, keys::PICTURE_LEGEND_MATCH, Depth::Etcd),
    (LegendSymbol::Next, keys::PICTURE_LEGEND_NEXT, Depth::Etcd),
    (
        LegendSymbol::Paused,
        keys::PICTURE_LEGEND_PAUSED,
        Depth::Etcd,
    ),
    (
        LegendSymbol::Rejected,
        keys::PICTURE_LEGEND_NEXT_BACK,
        Depth::Paper,
    ),
    (
        LegendSymbol::RemovedEntry,
        keys::PICTURE_LEGEND_GHOST,
        Depth::Paper,
    ),
    (
        LegendSymbol::Snapshot,
        keys::PICTURE_LEGEND_SNAPSHOT,
        Depth::Etcd,
    ),
    (
        LegendSymbol::Leader,
        keys::PICTURE_LEGEND_LEADER,
        Depth::Paper,
    ),
    (
        LegendSymbol::Candidate,
        keys::PICTURE_LEGEND_CANDIDATE,
        Depth::Paper,
    ),
    (
        LegendSymbol::Follower,
        keys::PICTURE_LEGEND_FOLLOWER,
        Depth::Paper,
    ),
    (LegendSymbol::Down, keys::PICTURE_LEGEND_DOWN, Depth::Paper),
    (LegendSymbol::Append, keys::MARKS_APP, Depth::Paper),
    (LegendSymbol::Response, keys::MARKS_REPLY, Depth::Paper),
    (
        LegendSymbol::RejectResponse,
        keys::PICTURE_LEGEND_REJECTED,
        Depth::Paper,
    ),
    (LegendSymbol::Vote, keys::PICTURE_LEGEND_VOTE, Depth::Paper),
    (
        LegendSymbol::Heartbeat,
        keys::PICTURE_LEGEND_HEARTBEAT,
        Depth::Paper,
    ),
    (
        LegendSymbol::Lost,
        keys::PICTURE_LEGEND_LOST_MESSAGE,
        Depth::Paper,
    ),
    (LegendSymbol::QuorumDots, keys::MARKS_DISKS, Depth::Paper),
    (
        LegendSymbol::Outbox,
        keys::PICTURE_LEGEND_OUTBOX,
        Depth::Etcd,
    ),
];

/// Symbols with their explanations.
pub(crate) type LegendItems = Vec<(LegendSymbol, String)>;

/// Returns every symbol that the current view can show.
pub(crate) fn all(context: &DiagramContext) -> LegendItems {
    let visible = SYMBOLS
        .iter()
        .filter(|(_, _, depth)| *depth == Depth::Paper || context.is_etcd_view());
    visible
        .map(|(symbol, key, _)| {
            let text = context.locale.get(*key);
            (*symbol, labels::rename_message_types(context.depth, &text))
        })
        .collect()
}

/// The width of one item in the legend line, in pixels.
const ITEM_WIDTH: i32 = 112;
/// The width of the controls that share the line with the legend.
const CONTROLS_WIDTH: i32 = 260;
/// The legend line has room for at least this many items.
const MIN_ITEMS: i32 = 3;
/// The legend line shows at most this many items.
const MAX_ITEMS: i32 = 7;

/// A symbol that the legend line explains while it is visible.
struct LineItem {
    symbol: LegendSymbol,
    /// If not all visible symbols fit, those with a higher priority are shown.
    priority: u8,
    /// The locale key of the short explanation.
    key: Key,
}

impl LineItem {
    const fn new(symbol: LegendSymbol, priority: u8, key: Key) -> Self {
        Self {
            symbol,
            priority,
            key,
        }
    }
}

/// The items of the legend line, in the order of an entry's life cycle.
const LINE_ITEMS: [LineItem; 14] = [
    LineItem::new(LegendSymbol::Unstable, 8, keys::MARKS_UNSTABLE),
    LineItem::new(LegendSymbol::Written, 8, keys::MARKS_WRITTEN),
    LineItem::new(LegendSymbol::Stored, 1, keys::MARKS_STORED),
    LineItem::new(LegendSymbol::Append, 8, keys::MARKS_APP),
    LineItem::new(LegendSymbol::Response, 7, keys::MARKS_REPLY),
    LineItem::new(LegendSymbol::QuorumDots, 7, keys::MARKS_DISKS),
    LineItem::new(LegendSymbol::Committed, 6, keys::MARKS_COMMITTED),
    LineItem::new(LegendSymbol::CommittedElsewhere, 7, keys::MARKS_UNKNOWN),
    LineItem::new(LegendSymbol::Applied, 5, keys::MARKS_APPLIED),
    LineItem::new(LegendSymbol::Match, 3, keys::MARKS_MATCH),
    LineItem::new(LegendSymbol::Next, 4, keys::MARKS_NEXT),
    LineItem::new(LegendSymbol::RemovedEntry, 7, keys::MARKS_LOST),
    LineItem::new(LegendSymbol::Rejected, 9, keys::MARKS_REFUSED),
    LineItem::new(LegendSymbol::NoOp, 0, keys::MARKS_EMPTY),
];

/// Returns the most important visible symbols that fit in `width` pixels.
pub(crate) fn visible(
    context: &DiagramContext,
    lanes: &[Rc<LaneVm>],
    messages: &MessageLayerVm,
    width: i32,
) -> LegendItems {
    let max_items = ((width - CONTROLS_WIDTH) / ITEM_WIDTH).clamp(MIN_ITEMS, MAX_ITEMS) as usize;
    let is_drawn = |item: &&LineItem| {
        is_in_flight(item.symbol, messages)
            || lanes.iter().any(|lane| is_in_lane(item.symbol, lane))
    };
    let items: Vec<&LineItem> = LINE_ITEMS.iter().filter(is_drawn).collect();
    let mut priorities: Vec<u8> = items.iter().map(|item| item.priority).collect();
    priorities.sort_unstable_by(|a, b| b.cmp(a));
    let min_priority = priorities.get(max_items - 1).copied().unwrap_or(0);
    items
        .into_iter()
        .filter(|item| item.priority >= min_priority)
        .map(|item| (item.symbol, context.text(item.key)))
        .take(max_items)
        .collect()
}

/// Returns whether any message marker is drawn as `symbol`. Only `Append` and `Response` can match.
fn is_in_flight(symbol: LegendSymbol, messages: &MessageLayerVm) -> bool {
    let style = match symbol {
        LegendSymbol::Append => MessageStyle::Request,
        LegendSymbol::Response => MessageStyle::Response,
        _ => return false,
    };
    let mut markers = messages.markers.iter();
    markers.any(|marker| marker.style == style && !marker.tags.is_empty())
}

/// Returns whether a lane shows `symbol`. This is false for symbols that are not in [`LINE_ITEMS`].
fn is_in_lane(symbol: LegendSymbol, lane: &LaneVm) -> bool {
    let has_entry = |durability| lane.cells.iter().any(|cell| cell.durability == durability);
    let has_bar = |kind| lane.prefix_bars.iter().any(|bar| bar.kind == kind);
    let (carets, removed) = (lane.carets.as_ref(), lane.removed.as_ref());
    match symbol {
        LegendSymbol::Unstable => has_entry(Durability::Unstable),
        LegendSymbol::Written => has_entry(Durability::Written),
        LegendSymbol::Stored => has_entry(Durability::Stored),
        LegendSymbol::QuorumDots => !lane.dots.is_empty(),
        LegendSymbol::Committed => has_bar(PrefixKind::Committed),
        LegendSymbol::CommittedElsewhere => has_bar(PrefixKind::CommittedElsewhere),
        LegendSymbol::Applied => has_bar(PrefixKind::Applied),
        // Carets that have their own labels need no legend.
        LegendSymbol::Match | LegendSymbol::Next => {
            carets.is_some_and(|carets| carets.labels.is_empty())
        }
        LegendSymbol::RemovedEntry => removed.is_some_and(|removed| !removed.replaced),
        LegendSymbol::Rejected => lane.rejection.is_some(),
        LegendSymbol::NoOp => lane.cells.iter().any(|cell| cell.text == "∅"),
        _ => false,
    }
}
