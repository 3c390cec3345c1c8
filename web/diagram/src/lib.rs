//! The log diagram, laid out in pixels: one lane for each node under a shared ruler of indexes.
//!
//! [`from_context`] turns a [`DiagramContext`] into a [`DiagramVm`], which the web app renders.
//! This crate knows nothing of the app's store or of the browser.
//!
//! This crate is internal. Its items are public only for the web app, and change freely.
#![doc(hidden)]
#![forbid(unsafe_code)]

pub mod context;
#[cfg(any(test, feature = "fixtures"))]
pub mod fixture;
pub mod focus;
pub mod highlights;
pub mod inspected;
pub mod labels;
pub mod legend;
pub mod message_fields;
pub mod partition;
pub mod plan;
pub mod style;
pub mod subject;
pub mod transit;

mod bands;
mod bars;
mod carets;
mod cell_size;
mod client;
mod columns;
mod curve;
mod dots;
mod durability;
mod entry_text;
mod fit;
mod geometry;
mod gutter;
mod head;
mod heights;
mod history;
mod hops;
mod label;
mod lane;
mod log_evidence;
mod marker;
mod markers;
mod messages;
mod notes;
mod progress;
mod rejection;
mod room;
mod rows;
mod ruler;
mod screen_reader;
mod side;
mod slide;
mod step_effects;
mod struck;
mod table;
#[cfg(test)]
mod tests;
mod vm;
mod wording;
mod words;

pub use analysis::evidence::Tick;
pub(crate) use carets::caret_names;
pub use cell_size::CellText;
pub use client::{ClientState, ClientVm};
pub use curve::{Curve, Pose, Track};
pub use entry_text::NO_OP;
pub use entry_text::change_label;
pub use geometry::{BarMetrics, CELL_GAP, Geometry, PaneSize};
pub(crate) use heights::Headroom;
pub use history::{BarEnding, HistoryVm, RequestBarVm};
pub use hops::HopsVm;
pub use label::{Align, LABEL_PADDING, LabelStyle, LabelVm};
pub use marker::{MarkerVm, PADDING as MARKER_PADDING, Shape};
pub(crate) use markers::marker_names;
pub use messages::{MessageLayerVm, MessageStyle, MessageVm, SwarmGroupVm, SwarmVm};
pub use side::{CountVm, CountsVm, Ink, MachineVm, SideVm, TimerVm, TimersVm, VoterVm};
pub use struck::{StruckPlace, StruckVm};
pub use vm::{
    AnimationTiming, ArcVm, BracketVm, CellVm, DiagramTextVm, DiagramVm, Durability, Emphasis,
    Extent, FoldLabelVm, FoldVm, FootVm, HeadVm, HighlightVm, LaneVm, OutlineKind, OutlineVm,
    Point, PointerVm, PrefixBarVm, PrefixKind, ProgressCaretsVm, QuorumCount, QuorumDotsVm, Rect,
    RemovedEntryVm, RulerVm, Size, SnapshotVm, TableVm, TermRunVm, TickVm,
};

use bands::MarkerLayout;
use cluster::view::NodeView;
use columns::{CellWidths, Columns};
use context::DiagramContext;
use fit::Fit;
use geometry::EDGE_MARGIN;
use heights::Frame;
use i18n::keys;
use label::Line;
use raft_core::{Index, NodeId};
use rows::Rows;
use side::Side;
use std::rc::Rc;
use subject::Layer;

/// A short log has slots up to this index, so that it looks like a log.
const MIN_SLOTS: Index = 3;

/// The number of lanes that fill the compact diagram beside the source. More lanes scroll.
const COMPACT_LANES: usize = 2;

/// Everything that the parts of the pane are laid out from.
#[derive(Clone, Copy)]
struct Layout<'m> {
    context: &'m DiagramContext<'m>,
    rows: &'m Rows<'m>,
    /// The leader whose `Progress` is shown.
    leader: Option<&'m NodeView>,
    focus: &'m [NodeId],
    columns: &'m Columns,
    /// The dimensions of the pane or, while a lane is laid out, of that lane.
    geometry: &'m Geometry,
    frames: &'m [Frame],
    side: &'m Side,
}

impl Layout<'_> {
    /// Returns the distance from the top of the first lane to the top of the lane in `row`.
    fn lane_top(&self, row: usize) -> i32 {
        self.frames[..row].last().map_or(0, |above| above.lane.bottom())
    }

    /// Returns the centre of the disc in `row`, relative to the first lane.
    fn disc(&self, row: usize) -> Point {
        self.frames[row].disc
    }

    /// Returns the x coordinate at which the labels of a log end.
    fn right(&self) -> i32 {
        let geometry = self.geometry;
        let end = geometry.table().map_or(geometry.width, |table| table.x + EDGE_MARGIN);
        self.side.left().map_or(end, |x| end.min(x - geometry.head_width))
    }

    /// Returns the x coordinate at which the notes end. They pass under a table of two lines.
    fn right_under_log(&self) -> i32 {
        let geometry = self.geometry;
        let end = match geometry.markers {
            MarkerLayout::NarrowTable => geometry.log_width + EDGE_MARGIN,
            _ => geometry.width,
        };
        self.side.left_under_logs().map_or(end, |x| end.min(x - geometry.head_width))
    }

    /// Returns whether a lane has words on its log. Beside a table, only those in focus do.
    fn has_words(&self, node: NodeId) -> bool {
        self.geometry.table().is_none() || self.focus.contains(&node)
    }

    fn shows(&self, layer: Layer) -> bool {
        self.context.shown_layers.has(layer)
    }

    /// Returns a line for labels that runs along a log.
    fn line(&self, y: i32, gap: i32) -> Line {
        Line { left: 0, right: self.right() - EDGE_MARGIN, y, font: self.geometry.font, gap }
    }

    /// Returns whether an index is on the ruler, and has a slot in the logs that lack its entry.
    fn has_slot(&self, index: Index) -> bool {
        let is_spare =
            index <= MIN_SLOTS && self.columns.right(index) + EDGE_MARGIN <= self.right();
        let is_answer = self.context.highlights.asks_index && self.side.left().is_none();
        (index <= self.columns.needed || is_spare || is_answer) && !self.side.replaces_logs
    }
}

/// The horizontal layout of the pane.
struct Widths {
    geometry: Geometry,
    columns: Columns,
    frames: Vec<Frame>,
    side: Side,
}

impl Widths {
    /// On a card, the logs fold other entries than the subject's if the evidence has no room. They
    /// do not between two steps, because their columns would jump. At the mark of a script, any
    /// entry can be the point, so the logs give up only their free slots.
    fn new(context: &DiagramContext, rows: &Rows, fit: &Fit) -> Self {
        let geometry = fit.geometry.for_run(context);
        let cells = CellWidths::new(context, &geometry);
        let of_logs = |width| {
            Widths::of_logs(context, rows, fit, geometry, Columns::choose(context, &cells, width))
        };
        let widths = of_logs(geometry.log_width);
        if !context.evidence.is_summary || !widths.side.lacks_room(context) {
            return widths;
        }
        let room = geometry.table().map_or(geometry.width, |table| table.x);
        let log_width = (room - side::width_for(&context.evidence)).max(room / 3);
        let narrow = of_logs(log_width.min(geometry.log_width));
        let keeps_point = if context.in_lesson {
            narrow.columns.shows_subject(context)
        } else {
            narrow.columns.shows_entries_of(&widths.columns)
        };
        if keeps_point && narrow.side.shows_more_than(&widths.side, context) {
            narrow
        } else {
            widths
        }
    }

    fn of_logs(
        context: &DiagramContext,
        rows: &Rows,
        fit: &Fit,
        geometry: Geometry,
        columns: Columns,
    ) -> Self {
        let geometry = geometry.for_columns(columns.column_width);
        let frames = heights::frames(&geometry, fit);
        let side = Side::choose(&Layout {
            context,
            rows,
            leader: progress::shown_leader(context),
            focus: &[],
            columns: &columns,
            geometry: &geometry,
            frames: &frames,
            side: &Side::default(),
        });
        Widths { geometry, columns, frames, side }
    }
}

/// Lays out the logs pane for `context`, without animation.
pub fn from_context(context: &DiagramContext, size: PaneSize) -> DiagramVm {
    let rows = Rows::new(context);
    let count = rows.nodes.len();
    let fit = Fit::new(context, &rows, size);
    let Widths { geometry, columns, frames, side } = Widths::new(context, &rows, &fit);
    let leader = progress::shown_leader(context);
    let layout = Layout {
        context,
        rows: &rows,
        leader,
        focus: &focus::nodes(context),
        columns: &columns,
        geometry: &geometry,
        frames: &frames,
        side: &side,
    };
    let clients = Vec::from_iter((0..count).filter_map(|row| client::client(&layout, row)));
    let words = Vec::from_iter(clients.iter().flat_map(|it| client::areas(it, geometry.font)));
    let messages::Messages { layer, mut one_line } = messages::messages(&layout, &words);
    let lanes = Vec::from_iter((0..count).map(|row| {
        let message = one_line.take_if(|(at, _)| *at == row).map(|(_, label)| label);
        Rc::new(lane::lane(&layout, row, message))
    }));
    let timer = |(node, frame): (&&NodeView, &Frame)| {
        let is_shown =
            frame.geometry.has_timer && layout.shows(Layer::Election) && !side.shows_timers();
        context.election_timer_percent(node).filter(|_| is_shown)
    };
    DiagramVm {
        legend: Rc::new(legend::line(context, &geometry, size.width as i32)),
        dividers: (0..count).filter(|row| rows.starts_side(*row)).collect(),
        timers: rows.nodes.iter().zip(&frames).map(timer).collect(),
        scrolls: fit.scrolls,
        subject: node_to_reveal(context, &rows),
        text: Rc::new(screen_reader::text(&layout)),
        ruler: Rc::new(ruler::ruler(&layout)),
        lanes,
        label: context.text(keys::PICTURE_LOGS_LABEL),
        clients: Rc::new(client::uncovered(clients, &layer, geometry.font)),
        side: Rc::new(side.vm(&layout)),
        foot: Rc::new(FootVm {
            results: side.results(&layout),
            history: history::history(&layout),
        }),
        messages: Rc::new(layer),
        timing: AnimationTiming::default(),
        geometry,
    }
}

/// Returns the most important node that has a lane, preferring those that the card's text names.
fn node_to_reveal(context: &DiagramContext, rows: &Rows) -> Option<NodeId> {
    let mentioned = &context.subject.mentioned;
    let both = context.important_nodes().filter(|node| mentioned.contains(node));
    let mut nodes = both.chain(mentioned.iter().copied()).chain(context.important_nodes());
    nodes.find(|node| rows.row_of(*node).is_some())
}
