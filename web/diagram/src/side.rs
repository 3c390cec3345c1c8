//! The side columns to the right of the logs: the election timers, the counts and the state
//! machines. They use whatever the logs leave free, so nothing moves when one replaces another.

mod counts;
mod heading;
mod machine;
mod timers;

pub use counts::{CountVm, CountsVm, Ink, VoterVm};
pub use machine::MachineVm;
pub use timers::{TimerVm, TimersVm};

use super::bands::MarkerLayout;
use super::label::{Align, Draft, LabelStyle, LabelVm, Line};
use super::{Extent, Layout};
use crate::context::DiagramContext;
use crate::subject::Layer;
use crate::{markers, table};
use analysis::evidence::{Count, Decision, Evidence, Kind, Outcome};
use cluster::view::NodeView;
use counts::{Column, Counts};
use std::rc::Rc;

/// The space between two columns.
const GAP: i32 = 12;
/// The width of the labels of `Storage` and `unstable` on one line, in ems.
const BRACKET_LINE_EMS: i32 = 17;
/// The width that each column of a count keeps before the timers or the state machines get any.
const LEGIBLE_COUNT_WIDTH: i32 = 92;
/// The width of two majorities with their remarks.
const OVERLAP_WIDTH: i32 = 2 * counts::FULL_WIDTH + counts::REMARK_LEAD;
/// The logs give up width for at most this many columns.
const MAX_WANTED_COLUMNS: i32 = 3;

/// The content of the side columns, relative to the first lane.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SideVm {
    pub machines: Rc<Vec<MachineVm>>,
    pub timers: TimersVm,
    pub counts: CountsVm,
}

/// Which side columns a step has. Their extents are relative to the left edge of the pane.
#[derive(Default)]
pub(super) struct Side {
    machines: Option<Extent>,
    timers: Option<Extent>,
    counts: Option<Counts>,
    /// Whether the evidence has the place of the logs, which are all empty.
    pub replaces_logs: bool,
}

impl Side {
    /// Chooses the columns. `layout` has none yet.
    pub(super) fn choose(layout: &Layout) -> Self {
        let (context, geometry) = (layout.context, layout.geometry);
        let right = geometry.lane_width() - GAP / 2;
        let width = (geometry.side_width - GAP).max(0);
        let own = Extent { x: right - width, width };
        let has_values = || context.nodes.iter().any(|node| !node.kv.is_empty());
        let has_machines = context.run_size.has_state_machines
            && layout.shows(Layer::StateMachine)
            && (!context.is_trace || has_values());
        let machines = Some(own).filter(|own| has_machines && own.width >= machine::MIN_WIDTH);
        if has_place_of_logs(context) {
            let side =
                Side::of_evidence(layout, geometry.head_width + 2 * GAP, right, Align::Start);
            if side.left().is_some() {
                return Side { replaces_logs: true, ..side };
            }
        }
        if let Some(table) = geometry.table() {
            let table_x = table.x.min(table.right() - table::HEADING_WIDTH);
            return Side::around_table(layout, geometry.head_width + table_x, own, machines);
        }
        let left = own.x.min(geometry.head_width + first_free_x(layout));
        let alone = Side::of_evidence(layout, left, right, Align::End);
        let Some(own) = machines else {
            // The state machines are then remarks in the lanes.
            let is_displaced = context.evidence.is_summary && yields_to_machines(context);
            return if is_displaced { Side::default() } else { alone };
        };
        let beside = Side::of_evidence(layout, left, own.x - GAP, Align::End);
        if beside.is_as_legible_as(&alone, context) || yields_to_machines(context) {
            Side { machines, ..beside }
        } else {
            alone
        }
    }

    /// The evidence takes the column after the table, unless the logs leave more room before it.
    fn around_table(layout: &Layout, table_x: i32, own: Extent, machines: Option<Extent>) -> Self {
        let (context, left) = (layout.context, layout.geometry.head_width + first_free_x(layout));
        let before = Side::of_evidence(layout, left.min(table_x), table_x, Align::End);
        let after = Side::of_evidence(layout, own.x, own.right(), Align::End);
        let keeps_machines = machines.is_some() && yields_to_machines(context);
        if keeps_machines && !context.evidence.is_summary {
            Side { machines, ..Side::default() }
        } else if keeps_machines
            || after.left().is_none()
            || before.shows_more_than(&after, context)
        {
            Side { machines, ..before }
        } else {
            after
        }
    }

    /// Places as much of the timers and the counts as fits between `left` and `right`.
    fn of_evidence(layout: &Layout, left: i32, right: i32, align: Align) -> Self {
        let (evidence, room) = (&layout.context.evidence, right - left);
        let rank = |wanted: fn(Kind) -> bool| evidence.kinds.iter().position(|kind| wanted(*kind));
        let are_timers_first = rank(|kind| kind == Kind::Timers) < rank(Kind::has_columns);
        let least_timers = evidence.timers.as_ref().map_or(0, |_| timers::MIN_WIDTH + GAP);
        let reserved = if are_timers_first { least_timers } else { 0 };
        let columns = fitting_columns(layout.context, room - reserved);
        let count = columns.len() as i32;
        let for_timers = (room - count * LEGIBLE_COUNT_WIDTH).max(reserved).min(room + GAP);
        let for_timers = Some(for_timers.min(timers::FULL_WIDTH + GAP))
            .filter(|width| evidence.timers.is_some() && *width >= least_timers);
        let rest = room - for_timers.unwrap_or(0);
        let width = rest.min(count * counts::FULL_WIDTH).max(0);
        let lead = (rest - width).min(counts::REMARK_LEAD * count.min(1)).max(0);
        let total = for_timers.unwrap_or(0) + lead + width;
        let start = if align == Align::Start { left } else { left.max(right - total) };
        let extent = Extent { x: start + total - width, width };
        let spans_lanes = extent.x >= right_of_lines(layout);
        Side {
            timers: for_timers.map(|width| Extent { x: start, width: width - GAP }),
            counts: (count > 0).then_some(Counts {
                columns,
                extent,
                left: extent.x - lead,
                spans_lanes,
            }),
            ..Side::default()
        }
    }

    /// Returns whether this has all the evidence of `other`, with captions that can be read.
    fn is_as_legible_as(&self, other: &Side, context: &DiagramContext) -> bool {
        // The name of a shared node is between two columns.
        let legible = if context.evidence.shared.is_empty() {
            LEGIBLE_COUNT_WIDTH
        } else {
            OVERLAP_WIDTH / 2
        };
        self.timers.is_some() == other.timers.is_some()
            && self.column_count() == other.column_count()
            && self.counts_width() >= self.column_count() * legible
    }

    /// Returns whether the timers or the most important counts lack the width that they need.
    pub(super) fn lacks_room(&self, context: &DiagramContext) -> bool {
        let evidence = &context.evidence;
        let is_complete = self.counts_width() >= count_widths(evidence).0
            && self.timers.is_some() == evidence.timers.is_some();
        !is_complete && !yields_to_machines(context)
    }

    fn counts_width(&self) -> i32 {
        self.counts.as_ref().map_or(0, |it| it.extent.right() - it.left)
    }

    /// Returns whether this has evidence that `other` lacks, or the words between two majorities.
    pub(super) fn shows_more_than(&self, other: &Side, context: &DiagramContext) -> bool {
        let parts = |side: &Side| side.column_count() + i32::from(side.timers.is_some());
        parts(self) > parts(other)
            || !context.evidence.shared.is_empty() && self.counts_width() > other.counts_width()
    }

    fn column_count(&self) -> i32 {
        self.counts.as_ref().map_or(0, |it| it.columns.len() as i32)
    }

    pub(super) fn shows_timers(&self) -> bool {
        self.timers.is_some()
    }

    /// Returns whether a column counts for a decision of which `wanted` holds.
    pub(super) fn counts(&self, wanted: impl Fn(Decision) -> bool) -> bool {
        let columns = self.counts.iter().flat_map(|it| &it.columns);
        columns.filter_map(|it| it.decision).any(wanted)
    }

    /// Returns the left edge of the columns that are as tall as a lane. The labels of a lane end
    /// there, whereas they can run above and below a state machine.
    pub(super) fn left(&self) -> Option<i32> {
        self.timers.map(|extent| extent.x).or(self.counts.as_ref().map(|it| it.left))
    }

    /// Returns the left edge of what a line under the logs must not cross. It can pass under ticks
    /// that no line joins.
    pub(super) fn left_under_logs(&self) -> Option<i32> {
        let counts = self.counts.as_ref().filter(|it| it.spans_lanes);
        self.timers.map(|extent| extent.x).or(counts.map(Counts::left_of_ticks))
    }

    pub(super) fn vm(&self, layout: &Layout) -> SideVm {
        let rows = 0..layout.frames.len();
        let machines =
            |extent| Vec::from_iter(rows.map(|row| machine::machine(layout, row, extent)));
        let timers = layout.context.evidence.timers.as_ref().zip(self.timers);
        SideVm {
            machines: Rc::new(self.machines.map(machines).unwrap_or_default()),
            timers: timers
                .map(|(it, extent)| timers::timers(layout, it, extent))
                .unwrap_or_default(),
            counts: self.counts.as_ref().map(|it| it.vm(layout)).unwrap_or_default(),
        }
    }

    /// Returns the headings on the ruler, whose indexes are on the line at `y`.
    pub(super) fn headings(&self, layout: &Layout, y: i32) -> Vec<LabelVm> {
        let machines = self.machines.iter().flat_map(|extent| {
            let (left, right) = (extent.x - GAP / 2, extent.right() + GAP / 2);
            let texts = machine::heading(layout.context);
            let draft = Draft { padding: 0, ..Draft::new(LabelStyle::Caption, texts) };
            Line { left, right, y, font: layout.geometry.font, gap: 0 }
                .pack(&[draft.at(Align::Centre, extent.centre())])
        });
        let timers = layout.context.evidence.timers.iter().zip(self.timers);
        let timers = timers.flat_map(|(it, extent)| timers::headings(layout, it, extent));
        machines
            .chain(timers)
            .chain(self.counts.iter().flat_map(|it| it.headings(layout)))
            .collect()
    }

    /// Returns the results of the counts, relative to the foot.
    pub(super) fn results(&self, layout: &Layout) -> Vec<LabelVm> {
        self.counts.as_ref().map(|it| it.results(layout)).unwrap_or_default()
    }

    /// Returns a node's state machine as a remark, if the run leaves no room for its column, or if
    /// it is the subject while another column has its place.
    pub(super) fn remark(layout: &Layout, node: &NodeView) -> Option<Draft> {
        let is_displaced = layout.side.machines.is_none()
            && layout.context.subject.layers.has(Layer::StateMachine);
        let is_wanted = layout.geometry.side_width == 0 || is_displaced;
        (is_wanted && layout.shows(Layer::StateMachine)).then(|| machine::remark(layout, node))?
    }

    /// Describes a node's state machine for screen readers, whether or not it has room.
    pub(super) fn describe_machine(context: &DiagramContext, node: &NodeView) -> Option<String> {
        machine::describe(context, node)
    }

    /// Describes the counts and the timers for screen readers, whether or not they have room.
    pub(super) fn describe_evidence(context: &DiagramContext) -> Vec<String> {
        let columns = counts::groups(context).into_iter().flatten();
        let timers = context.evidence.timers.iter().filter_map(|it| timers::describe(context, it));
        columns.map(|column| counts::describe(context, &column)).chain(timers).collect()
    }
}

/// Returns the width in which the timers and the most important counts are legible.
pub(super) fn width_for(evidence: &Evidence) -> i32 {
    let for_timers = evidence.timers.as_ref().map_or(0, |_| timers::MIN_WIDTH + GAP);
    match count_widths(evidence).1 + for_timers {
        0 => 0,
        width => width + GAP,
    }
}

/// Returns the least and the legible width of the most important counts.
fn count_widths(evidence: &Evidence) -> (i32, i32) {
    let kind = evidence.kinds.iter().copied().find(|kind| kind.has_columns());
    let counts = evidence.counts.iter().filter(|it| Some(it.decision.kind()) == kind);
    let columns = counts.map(|it| it.sets.len() as i32).sum::<i32>().min(MAX_WANTED_COLUMNS);
    match (kind, columns) {
        (Some(Kind::Overlap), _) => (OVERLAP_WIDTH, OVERLAP_WIDTH),
        (Some(Kind::Example), _) => (counts::MIN_FIRST_WIDTH, 2 * counts::MIN_WIDTH),
        (_, 1) => (counts::MIN_FIRST_WIDTH, LEGIBLE_COUNT_WIDTH),
        _ => (columns * counts::MIN_WIDTH, columns * LEGIBLE_COUNT_WIDTH),
    }
}

/// The etcd view has labels on an empty log.
fn has_place_of_logs(context: &DiagramContext) -> bool {
    !context.is_etcd_view()
        && !context.highlights.asks_index
        && context.evidence.struck.is_empty()
        && context.nodes.iter().all(|node| node.log.last == 0)
}

/// Returns whether the state machines matter more than the evidence. They do once a commit is over,
/// because its entry is then applied.
fn yields_to_machines(context: &DiagramContext) -> bool {
    let evidence = &context.evidence;
    let is_commit = |it: &Count| {
        matches!(it.decision, Decision::Commit { .. }) && it.outcome == Outcome::Reached
    };
    let is_over = evidence.timers.is_none()
        && evidence.example.is_none()
        && evidence.counts.iter().all(is_commit);
    if evidence.is_summary {
        is_over && context.subject.layers.has(Layer::StateMachine)
    } else {
        !evidence.is_current
    }
}

/// Returns the columns of as many counts as fit in `room`.
fn fitting_columns(context: &DiagramContext, room: i32) -> Vec<Column> {
    let mut columns = Vec::new();
    for group in counts::groups(context) {
        let least = match columns.len() {
            0 => counts::MIN_FIRST_WIDTH,
            count => (count + group.len()) as i32 * counts::MIN_WIDTH,
        };
        if least > room {
            break;
        }
        columns.extend(group);
    }
    columns
}

/// Returns the x coordinate after the logs, their next slot and the labels at their ends.
fn first_free_x(layout: &Layout) -> i32 {
    let (geometry, columns) = (layout.geometry, layout.columns);
    let after_slot = columns.right(columns.needed) + GAP;
    let bar_label = markers::bar_label_width(layout);
    let after_label = (columns.left(columns.needed) + bar_label).min(geometry.log_width);
    match geometry.markers {
        MarkerLayout::Inline if layout.context.is_etcd_view() => {
            after_slot.max(after_label).max(BRACKET_LINE_EMS * geometry.font)
        }
        MarkerLayout::Inline => after_slot.max(after_label),
        _ => after_slot,
    }
}

/// Returns the x coordinate up to which the lines under the logs need the whole width.
fn right_of_lines(layout: &Layout) -> i32 {
    let (geometry, named) = (layout.geometry, layout.context.subject.layers);
    let has_long_notes = named.has(Layer::Applied) || named.has(Layer::StateMachine);
    let is_cramped = geometry.markers == MarkerLayout::BarsOnly && geometry.is_slim();
    if has_long_notes && is_cramped { geometry.lane_width() } else { 0 }
}
