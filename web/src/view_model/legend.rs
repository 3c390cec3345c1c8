//! The legend. The line under the logs explains the symbols that are currently visible, and the
//! legend panel explains all of them.

use super::diagram_context::DiagramContext;
use super::labels;
use super::logs::{Durability, LaneVm, MessageLayerVm, MessageStyle, PrefixKind};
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
const SYMBOLS: [(LegendSymbol, &str, Depth); 27] = [
    (LegendSymbol::Entry, "picture.legend.entry", Depth::Paper),
    (LegendSymbol::NoOp, "picture.legend.empty", Depth::Paper),
    (LegendSymbol::Stored, "picture.legend.stored", Depth::Paper),
    (
        LegendSymbol::Written,
        "picture.legend.written",
        Depth::Paper,
    ),
    (
        LegendSymbol::Unstable,
        "picture.legend.unstable",
        Depth::Paper,
    ),
    (
        LegendSymbol::Committed,
        "picture.legend.committed",
        Depth::Paper,
    ),
    (
        LegendSymbol::CommittedElsewhere,
        "picture.legend.unknown",
        Depth::Paper,
    ),
    (
        LegendSymbol::Applied,
        "picture.legend.applied",
        Depth::Paper,
    ),
    (LegendSymbol::Changed, "picture.legend.lit", Depth::Paper),
    (LegendSymbol::Match, "picture.legend.match", Depth::Etcd),
    (LegendSymbol::Next, "picture.legend.next", Depth::Etcd),
    (LegendSymbol::Paused, "picture.legend.paused", Depth::Etcd),
    (
        LegendSymbol::Rejected,
        "picture.legend.next_back",
        Depth::Paper,
    ),
    (
        LegendSymbol::RemovedEntry,
        "picture.legend.ghost",
        Depth::Paper,
    ),
    (
        LegendSymbol::Snapshot,
        "picture.legend.snapshot",
        Depth::Etcd,
    ),
    (LegendSymbol::Leader, "picture.legend.leader", Depth::Paper),
    (
        LegendSymbol::Candidate,
        "picture.legend.candidate",
        Depth::Paper,
    ),
    (
        LegendSymbol::Follower,
        "picture.legend.follower",
        Depth::Paper,
    ),
    (LegendSymbol::Down, "picture.legend.down", Depth::Paper),
    (LegendSymbol::Append, "marks.app", Depth::Paper),
    (LegendSymbol::Response, "marks.reply", Depth::Paper),
    (
        LegendSymbol::RejectResponse,
        "picture.legend.rejected",
        Depth::Paper,
    ),
    (LegendSymbol::Vote, "picture.legend.vote", Depth::Paper),
    (
        LegendSymbol::Heartbeat,
        "picture.legend.heartbeat",
        Depth::Paper,
    ),
    (
        LegendSymbol::Lost,
        "picture.legend.lost_message",
        Depth::Paper,
    ),
    (LegendSymbol::QuorumDots, "marks.disks", Depth::Paper),
    (LegendSymbol::Outbox, "picture.legend.outbox", Depth::Etcd),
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
            let text = context.locale.text(key);
            (*symbol, labels::with_messages(context.depth, &text))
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
    key: &'static str,
}

impl LineItem {
    const fn new(symbol: LegendSymbol, priority: u8, key: &'static str) -> Self {
        Self {
            symbol,
            priority,
            key,
        }
    }
}

/// The items of the legend line, in the order of an entry's life cycle.
const LINE_ITEMS: [LineItem; 14] = [
    LineItem::new(LegendSymbol::Unstable, 8, "marks.unstable"),
    LineItem::new(LegendSymbol::Written, 8, "marks.written"),
    LineItem::new(LegendSymbol::Stored, 1, "marks.stored"),
    LineItem::new(LegendSymbol::Append, 8, "marks.app"),
    LineItem::new(LegendSymbol::Response, 7, "marks.reply"),
    LineItem::new(LegendSymbol::QuorumDots, 7, "marks.disks"),
    LineItem::new(LegendSymbol::Committed, 6, "marks.committed"),
    LineItem::new(LegendSymbol::CommittedElsewhere, 7, "marks.unknown"),
    LineItem::new(LegendSymbol::Applied, 5, "marks.applied"),
    LineItem::new(LegendSymbol::Match, 3, "marks.match"),
    LineItem::new(LegendSymbol::Next, 4, "marks.next"),
    LineItem::new(LegendSymbol::RemovedEntry, 7, "marks.lost"),
    LineItem::new(LegendSymbol::Rejected, 9, "marks.refused"),
    LineItem::new(LegendSymbol::NoOp, 0, "marks.empty"),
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

/// Returns whether a message is drawn as `symbol`, which is one of [`LINE_ITEMS`].
fn is_in_flight(symbol: LegendSymbol, messages: &MessageLayerVm) -> bool {
    let style = match symbol {
        LegendSymbol::Append => MessageStyle::Request,
        LegendSymbol::Response => MessageStyle::Response,
        _ => return false,
    };
    let mut markers = messages.markers.iter();
    markers.any(|marker| marker.style == style && !marker.tags.is_empty())
}

/// Returns whether a lane shows `symbol`, which is one of [`LINE_ITEMS`].
fn is_in_lane(symbol: LegendSymbol, lane: &LaneVm) -> bool {
    let has_entry = |durability| lane.cells.iter().any(|cell| cell.durability == durability);
    let has_node_toolbar = |kind| lane.prefix_bars.iter().any(|bar| bar.kind == kind);
    let (carets, removed) = (lane.carets.as_ref(), lane.removed.as_ref());
    match symbol {
        LegendSymbol::Unstable => has_entry(Durability::Unstable),
        LegendSymbol::Written => has_entry(Durability::Written),
        LegendSymbol::Stored => has_entry(Durability::Stored),
        LegendSymbol::QuorumDots => !lane.dots.is_empty(),
        LegendSymbol::Committed => has_node_toolbar(PrefixKind::Committed),
        LegendSymbol::CommittedElsewhere => has_node_toolbar(PrefixKind::CommittedElsewhere),
        LegendSymbol::Applied => has_node_toolbar(PrefixKind::Applied),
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
