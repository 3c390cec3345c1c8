//! What a picture needs room for. The layout knows nothing else about the picture.
pub(crate) mod boundaries;
pub(crate) mod index_set;
pub(crate) mod rules;

use crate::request::composition::Composition;
use crate::request::layers::Layers;
use boundaries::Boundaries;
use index_set::IndexSet;
use raft_core::{Index, NodeId};
use rules::Rules;
use std::rc::Rc;

/// Up to this many lanes, thin lines would not make a picture any clearer.
const FEW_LANES: usize = 3;

/// Under steady writes, the cells get smaller unless this many fit after a fold.
const MIN_PASSING_ENTRIES: Index = 4;

#[derive(Clone, Debug, PartialEq)]
pub struct Demand {
    pub(crate) rules: Rules,
    pub(crate) is_etcd: bool,
    /// Whether a lane has four values, and not the two of the Paper view.
    pub(crate) has_etcd_values: bool,
    /// Whether the lanes have room for `Storage`, `unstable`, `committed` and `applied`.
    pub(crate) values: [bool; 4],
    /// The layers that need no room, because the user has hidden them.
    pub(crate) hidden: Layers,
    /// Whether the lanes share all the height of the pane.
    pub(crate) fills_height: bool,
    /// From top to bottom.
    pub(crate) lanes: Vec<LaneDemand>,
    /// The number of bars under each log.
    pub(crate) bars: usize,
    pub(crate) log: LogDemand,
    pub(crate) repair: Option<RepairDemand>,
    pub(crate) digits: Digits,
    pub(crate) side: SideDemand,
    /// False if the drawing of the network replaces the gutter and the side panels.
    pub(crate) has_gutter: bool,
    pub(crate) has_client: bool,
    /// The number of requests in the clients' history, if it is shown.
    pub(crate) history_rows: Option<usize>,
    pub(crate) cells: CellDemand,
    /// Whether to reduce the scale if the picture would otherwise lose its wide lanes, its side
    /// panel or the commands in its cells.
    pub(crate) keeps_side: bool,
    pub(crate) composition: Option<Composition>,
    /// If the picture has thin lines, the demand of the same picture with full lanes instead.
    pub(crate) with_full_lanes: Option<Rc<Demand>>,
}

/// The rows that a lane needs besides its cells.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct LaneDemand {
    /// The first and the last node. They differ only on a thin line.
    pub nodes: (NodeId, NodeId),
    pub is_thin: bool,
    /// The number of rows of the WAL. It is 0 unless the lane is opened.
    pub wal_rows: usize,
    /// Whether to leave room for a message's label on the lane's upper border.
    pub label_above: bool,
    /// Whether the lane's upper border separates two sides of a partition.
    pub starts_side: bool,
    /// Whether the lane needs room for the text of the leader's `Progress`.
    pub progress: bool,
    /// Whether the lane needs the row above the cells, for carets, a backoff or notes.
    pub track: bool,
    /// The width of the widest command that a note would quote in the `track` row. The note needs
    /// that row only if the cell is too narrow for the command.
    pub quoted_width: Option<i32>,
    pub deleted: bool,
    /// Whether the lane needs the bottom row, for the client and the Ready line.
    pub foot: bool,
    /// Whether it has a line for the changes of the selected call.
    pub call_changes: bool,
    pub variables: VariableRows,
}

/// The rows for the variables of the selected call.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct VariableRows {
    pub slices: usize,
    /// The number of lines for the names of the carets.
    pub caret_lines: usize,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct LogDemand {
    /// The last index that has an entry, or has had one.
    pub last_entry: Index,
    /// The last index on the ruler.
    pub last_column: Index,
    /// No log has an entry up to this index.
    pub compacted: Index,
    /// The indexes that are folded only if nothing else helps.
    pub unsettled: IndexSet,
    /// The subset of `unsettled` that the picture is about. It is folded last.
    pub essential: IndexSet,
    pub boundaries: Boundaries,
    /// The boundaries that count when the arrangement is chosen. A card reserves all of its
    /// boundaries. Free play reserves none, because they change with every message and the lanes
    /// would jump.
    pub reserved: Boundaries,
    /// The width of the widest command that a flat cell should show.
    pub widest_command: i32,
    /// Whether a card folds its settled entries if that keeps the cells large enough for commands.
    pub keeps_commands: bool,
    pub hides_commands: bool,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct CellDemand {
    /// Whether the cells are at most flat, even if full ones would fit.
    pub are_low: bool,
    /// Whether every arrangement with commands in its cells comes before those without.
    pub prefer_commands: bool,
    /// The cells widen until this many fill the room of the logs.
    pub fill_with: Option<Index>,
}

/// What a log repair needs, from its first probe to its end.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct RepairDemand {
    /// The logs at that probe. They alone decide the arrangement and their own columns.
    pub log: LogDemand,
    /// Whether a follower will discard entries.
    pub discards: bool,
}

/// The number of digits in the longest number of each kind.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Digits {
    pub index: usize,
    /// The first index of a log.
    pub first_index: usize,
    pub term: usize,
    /// The highest term of any entry. It is separate from `term` because a flat cell has no spare
    /// width for a term that no entry has yet.
    pub entry_term: usize,
    pub inflights: usize,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct SideDemand {
    /// The number of columns of each panel, most important first.
    pub panels: Vec<usize>,
    /// Whether the logs must leave room for the first panel. Other panels get only leftover width.
    pub is_required: bool,
    /// The number of lines that the counts need above the lanes if there is no room for a side
    /// panel.
    pub count_lines: usize,
    /// Whether a panel's heading and result reach into the first and the last lane. With a focus it
    /// stays set when the panel is given up, so that the thin lines keep their heights.
    pub fills_corners: bool,
    /// Whether the logs have taken the width of the panel, so that a count is a line in a lane.
    pub is_given_up: bool,
}

impl Demand {
    /// Returns whether two cards have the same view and the same lanes, in any order.
    pub fn has_lanes_of(&self, other: &Demand) -> bool {
        let lanes = |card: &Demand| {
            let drawn = if card.full().has_few_lanes() { card.full() } else { card };
            let kinds = drawn.lanes.iter().map(|it| (it.nodes, it.is_thin, it.wal_rows > 0));
            Vec::from_iter(kinds)
        };
        let view =
            |card: &Demand| (card.is_etcd, card.log.hides_commands, card.history_rows.is_some());
        let (own, others) = (lanes(self), lanes(other));
        view(self) == view(other)
            && own.len() == others.len()
            && own.iter().all(|lane| others.contains(lane))
    }

    /// Adapts a card's demand to a run that continues from the card. Any node can matter then, so
    /// every lane is full and there is room for a side panel.
    pub fn for_live_run(&self) -> Demand {
        let mut demand = self.full().clone();
        if demand.side.panels.is_empty() {
            demand.side.panels.push(1);
        }
        demand.side.fills_corners = true;
        demand
    }

    /// Returns the demand without thin lines.
    pub(crate) fn full(&self) -> &Demand {
        self.with_full_lanes.as_deref().unwrap_or(self)
    }

    /// Returns whether the user has hidden all values, so that the lanes are little more than logs.
    pub(crate) fn is_bare(&self) -> bool {
        self.values == [false; 4]
    }

    pub(crate) fn has_few_lanes(&self) -> bool {
        self.lanes.len() <= FEW_LANES
    }

    pub(crate) fn full_lane_count(&self) -> usize {
        self.lanes.iter().filter(|lane| !lane.is_thin).count()
    }

    pub(crate) fn has_few_full_lanes(&self) -> bool {
        self.full_lane_count() <= FEW_LANES
    }

    /// Returns the demand that chooses the arrangement, if that is not this demand itself.
    pub(crate) fn reserved(&self) -> Option<Self> {
        match &self.repair {
            Some(repair) => Some(Demand { log: repair.log.clone(), ..self.clone() }),
            None if self.rules.passes_entries => Some(self.with_passing_entries()),
            None => None,
        }
    }

    pub(crate) fn without_side(&self) -> Self {
        let fills_corners = self.rules.is_focused && self.side.fills_corners;
        let side = SideDemand { is_given_up: true, fills_corners, ..SideDemand::default() };
        Demand { side, ..self.clone() }
    }

    /// Returns the nodes that have thin lines.
    pub(crate) fn thin_nodes(&self) -> Vec<NodeId> {
        let thin = self.lanes.iter().filter(|lane| lane.is_thin);
        thin.flat_map(|lane| lane.nodes.0..=lane.nodes.1).collect()
    }

    /// Returns this demand with a long log of which only the newest entries must be in view. Under
    /// steady writes, it chooses the arrangement, so that no lane moves as the entries pass.
    fn with_passing_entries(&self) -> Self {
        let last = 10_u64.pow(self.digits.index as u32 - 1);
        let newest = IndexSet::of((last + 1 - MIN_PASSING_ENTRIES, last));
        let mut sample = self.with_entries(last);
        sample.log = LogDemand { unsettled: newest.clone(), essential: newest, ..sample.log };
        Demand { rules: self.rules, history_rows: self.history_rows, ..sample }
    }

    /// Returns this demand with `count` unsettled entries as its logs, with the rules for growing
    /// logs, and without a repair or a history. The result is the same at every step of free play.
    pub(crate) fn with_entries(&self, count: Index) -> Self {
        let log = LogDemand {
            last_entry: count,
            last_column: count + 1,
            unsettled: IndexSet::of((1, count)),
            ..Default::default()
        };
        Demand {
            rules: self.rules.for_growing_logs(),
            log,
            repair: None,
            history_rows: None,
            cells: CellDemand { fill_with: None, ..self.cells },
            ..self.clone()
        }
    }
}
