//! The legend. The line under the logs explains the symbols that are currently visible, and the
//! legend panel explains all of them.

use super::labels;
use super::logs::{Durability, LaneVm, MessageLayerVm, MessageStyle, PrefixKind};
use super::moment::Moment;
use crate::store::prefs::Depth;
use std::rc::Rc;

/// A symbol of the diagrams that the legend explains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LegendSymbol {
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
pub type LegendItems = Vec<(LegendSymbol, String)>;

/// Returns every symbol that the current view can show.
pub fn all(context: &Moment) -> LegendItems {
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

/// Returns the most important visible symbols that fit in `width` pixels, in the order of an
/// entry's life cycle.
pub fn visible(
    context: &Moment,
    lanes: &[Rc<LaneVm>],
    messages: &MessageLayerVm,
    width: i32,
) -> LegendItems {
    use Durability::{Stored, Unstable, Written};
    use PrefixKind::{Applied, Committed, CommittedElsewhere};
    let max_items = ((width - CONTROLS_WIDTH) / ITEM_WIDTH).clamp(MIN_ITEMS, MAX_ITEMS) as usize;
    let any = |test: fn(&LaneVm) -> bool| lanes.iter().any(|lane| test(lane));
    let has_entry = |durability| {
        let mut cells = lanes.iter().flat_map(|lane| &lane.cells);
        cells.any(|cell| cell.durability == durability)
    };
    let has_prefix_bar = |kind| {
        let mut bars = lanes.iter().flat_map(|lane| &lane.prefix_bars);
        bars.any(|bar| bar.kind == kind)
    };
    let has_unlabelled_carets = |lane: &LaneVm| {
        lane.carets
            .as_ref()
            .is_some_and(|carets| carets.labels.is_empty())
    };
    let is_in_flight = |style| {
        let mut markers = messages.markers.iter();
        markers.any(|marker| marker.style == style && !marker.tags.is_empty())
    };
    let has_dots = |lane: &LaneVm| !lane.dots.is_empty();
    let has_rejection = |lane: &LaneVm| lane.rejection.is_some();
    let has_lost_entries = |lane: &LaneVm| {
        lane.removed
            .as_ref()
            .is_some_and(|removed| !removed.replaced)
    };
    let has_empty_entry = |lane: &LaneVm| lane.cells.iter().any(|cell| cell.text == "∅");
    // Each candidate has a symbol, a weight, a locale key, and whether it is visible. Higher
    // weights win if not all fit.
    let candidates = [
        (
            LegendSymbol::Unstable,
            8,
            "marks.unstable",
            has_entry(Unstable),
        ),
        (
            LegendSymbol::Written,
            8,
            "marks.written",
            has_entry(Written),
        ),
        (LegendSymbol::Stored, 1, "marks.stored", has_entry(Stored)),
        (
            LegendSymbol::Append,
            8,
            "marks.app",
            is_in_flight(MessageStyle::Request),
        ),
        (
            LegendSymbol::Response,
            7,
            "marks.reply",
            is_in_flight(MessageStyle::Response),
        ),
        (LegendSymbol::QuorumDots, 7, "marks.disks", any(has_dots)),
        (
            LegendSymbol::Committed,
            6,
            "marks.committed",
            has_prefix_bar(Committed),
        ),
        (
            LegendSymbol::CommittedElsewhere,
            7,
            "marks.unknown",
            has_prefix_bar(CommittedElsewhere),
        ),
        (
            LegendSymbol::Applied,
            5,
            "marks.applied",
            has_prefix_bar(Applied),
        ),
        (
            LegendSymbol::Match,
            3,
            "marks.match",
            any(has_unlabelled_carets),
        ),
        (
            LegendSymbol::Next,
            4,
            "marks.next",
            any(has_unlabelled_carets),
        ),
        (
            LegendSymbol::RemovedEntry,
            7,
            "marks.lost",
            any(has_lost_entries),
        ),
        (
            LegendSymbol::Rejected,
            9,
            "marks.refused",
            any(has_rejection),
        ),
        (LegendSymbol::NoOp, 0, "marks.empty", any(has_empty_entry)),
    ];
    let mut weights: Vec<i32> = candidates
        .iter()
        .filter_map(|(_, weight, _, is_present)| is_present.then_some(*weight))
        .collect();
    weights.sort_unstable_by(|a, b| b.cmp(a));
    let min_weight = weights.get(max_items - 1).copied().unwrap_or(0);
    let shown = candidates
        .into_iter()
        .filter(|(_, weight, _, is_present)| *is_present && *weight >= min_weight);
    shown
        .map(|(symbol, _, key, _)| (symbol, context.text(key)))
        .take(max_items)
        .collect()
}
