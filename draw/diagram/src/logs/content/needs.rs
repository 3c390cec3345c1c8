//! Finds the [`Demand`] of a picture.
use super::caption::Anchor;
use super::fold_boundaries::{self, first_difference};
use super::lane::Lane;
use super::picture::Picture;
use super::progress::MAX_SHOWN_WINDOW;
use super::thin::Bystanders;
use crate::content::entries::indexes_of_commands;
use crate::content::side::Panel;
use crate::content::values;
use crate::context::Context;
use crate::demand::boundaries::Boundaries;
use crate::demand::index_set::{IndexSet, Span};
use crate::demand::{CellDemand, Demand, Digits, LaneDemand, LogDemand, RepairDemand, SideDemand};
use crate::request::Audience;
use crate::request::Request;
use crate::request::layers::Layer;
use crate::storage::content::{self as places, Places};
use cluster::view::{EntryView, NodeView};
use font::Font;
use raft_core::Index;
use std::rc::Rc;

/// Indexes and terms always have room for this many digits, so that reaching 10 moves nothing.
const MIN_DIGITS: usize = 2;
/// Steady writes soon reach index 100.
const LOAD_DIGITS: usize = 3;
/// The width of the name of a membership change, such as `learner n4 n5`, in either language.
const CHANGE_WIDTH: i32 = 78;
/// A command that is wider than this does not widen the cells, and gets a note instead.
const MAX_COMMAND_WIDTH: i32 = 80;
/// The commands of this many entries at the end of each log are measured to size the cells.
const MEASURED_ENTRIES: Index = 8;
/// Free play keeps the columns of this many entries that the logs have lost. The next leader soon
/// fills them again, and the cells would otherwise grow and shrink in between.
const MAX_EMPTIED_COLUMNS: Index = 2;
/// Widened cells of free play leave room for a multiple of this many, so that they seldom shrink.
const FILLING_STEP: Index = 4;

impl Demand {
    /// Returns what the lanes of a request need room for.
    pub fn of(request: &Request) -> Self {
        Demand::with_alternative(&Picture::new(&Context::new(request), Bystanders::Thin))
    }

    /// Returns the demand of a picture. If the picture has thin lines that no focus has asked
    /// for, `with_full_lanes` is set too.
    pub(crate) fn with_alternative(picture: &Picture) -> Self {
        let mut demand = Demand::of_picture(picture);
        if !demand.rules.is_focused && demand.lanes.iter().any(|lane| lane.is_thin) {
            let full = Picture::new(picture.context, Bystanders::Full);
            demand.with_full_lanes = Some(Rc::new(Demand::of_picture(&full)));
        }
        demand
    }

    pub(crate) fn of_picture(picture: &Picture) -> Self {
        let context = picture.context;
        let log = log(picture);
        let repair = context.repair_scope().map(|scope| RepairDemand::new(picture, scope));
        let last_column = log.last_column.max(repair.as_ref().map_or(0, |it| it.log.last_column));
        let bars = [Layer::Committed, Layer::Applied];
        let lowest_bar = bars.iter().rposition(|layer| context.shows(*layer));
        let (values, is_steady) = (values::slots_with_room(context), !context.rules.is_tight);
        let filling = match &repair {
            Some(repair) => repair.log.last_entry,
            None if is_steady => (context.run.recent.longest + 1).next_multiple_of(FILLING_STEP),
            None => last_column,
        };
        let own = Demand {
            rules: context.rules,
            values,
            hidden: context.look.hidden,
            is_etcd: context.is_etcd_view(),
            has_etcd_values: values::has_etcd_values(context),
            fills_height: !context.rules.is_tight
                || context.audience == Audience::Room
                || context.rules.is_storage,
            lanes: (0..picture.lanes.len()).map(|row| lane(picture, row)).collect(),
            bars: lowest_bar.map_or(0, |at| at + 1),
            digits: digits(context, last_column),
            log,
            repair,
            side: side(picture),
            has_gutter: picture.has_gutter(),
            has_client: is_steady && !context.hides(Layer::Clients)
                || picture.lanes.iter().any(|lane| lane.client.is_some()),
            history_rows: picture.history.as_ref().map(|it| it.requests.len()),
            cells: CellDemand {
                // The history is the subject of its card, and needs the height.
                are_low: picture.is_tight() && picture.history.is_some(),
                prefer_commands: context.room.prefers_commands,
                fill_with: (values == [false; 4] && !context.rules.passes_entries)
                    .then_some(filling),
            },
            keeps_side: context.room.keeps_side,
            composition: context.composition().cloned(),
            with_full_lanes: None,
        };
        match &context.room.reserved {
            Some(other) if own.rules.is_focused != other.rules.is_focused => own,
            Some(other) if own.hidden != other.hidden => own,
            Some(other) if picture.bystanders == Bystanders::Full => own.in_room_of(other.full()),
            Some(other) => own.in_room_of(other),
            None => own,
        }
    }

    /// Adopts the rows and the columns of another picture, so that nothing moves between the two.
    fn in_room_of(mut self, other: &Demand) -> Self {
        for lane in &mut self.lanes {
            let reserved = other.lanes.iter().find(|it| it.nodes == lane.nodes);
            let LaneDemand { nodes, is_thin, wal_rows, .. } = *lane;
            let reserved = reserved.copied().unwrap_or_default();
            let wal_rows = if wal_rows > 0 { wal_rows.max(reserved.wal_rows) } else { 0 };
            *lane = LaneDemand { nodes, is_thin, wal_rows, ..reserved };
        }
        let log = LogDemand {
            last_entry: other.log.last_entry.max(self.log.last_entry),
            last_column: other.log.last_column.max(self.log.last_column),
            boundaries: self.log.boundaries.clone(),
            ..other.log.clone()
        };
        let side = if self.has_gutter { other.side.clone() } else { SideDemand::default() };
        let digits = if self.rules.shares_columns { other.digits } else { self.digits };
        Demand { log, side, digits, has_client: other.has_client, ..self }
    }
}

fn lane(picture: &Picture, row: usize) -> LaneDemand {
    let lane = &picture.lanes[row];
    let is_steady = !picture.context.rules.is_tight;
    let has_room = |layer| !picture.context.hides(layer);
    let bare = LaneDemand {
        nodes: (lane.node, lane.members().last().map_or(lane.node, |it| it.node)),
        is_thin: lane.thin.is_some(),
        wal_rows: lane.places.as_ref().map_or(0, |places| places.rows.len() - places::WAL),
        label_above: is_steady && has_room(Layer::Traffic) || picture.label_border() == Some(row),
        starts_side: lane.starts_side,
        call_changes: lane.call_changes.is_some(),
        variables: lane.variables.as_ref().map(|it| it.room).unwrap_or_default(),
        ..LaneDemand::default()
    };
    if bare.is_thin {
        return bare;
    }
    if is_steady || bare.wal_rows > 0 && picture.context.rules.is_focused {
        let (progress, evidence) = (has_room(Layer::Progress), has_room(Layer::Evidence));
        let has_ready = has_room(Layer::Ready) && picture.context.is_etcd_view();
        return LaneDemand {
            progress,
            track: progress || evidence,
            deleted: lane.places.is_none() && evidence,
            foot: has_ready || has_room(Layer::Clients),
            ..bare
        };
    }
    let captions = if lane.speaks { &lane.captions[..] } else { &[] };
    // Under a committed entry the commit bar leaves no room for a note, so the note goes above.
    let is_committed = |index: Index| lane.places.is_none() && lane.values.committed_bar >= index;
    let anchors = || captions.iter().map(|caption| caption.anchor);
    let has_note_above =
        anchors().any(|it| matches!(it, Anchor::Entry(at) | Anchor::Hint(at) if is_committed(at)));
    let quoted = anchors().filter_map(|anchor| match anchor {
        Anchor::Command(at) if is_committed(at) => picture.context.run.entry(lane.node, at),
        _ => None,
    });
    let tells_ready = lane.speaks || picture.context.composition().is_some();
    let has_marks_above =
        lane.progress.is_some() || lane.backoff.is_some() || lane.search.is_some();
    LaneDemand {
        progress: lane.progress.is_some(),
        track: has_marks_above || has_note_above,
        quoted_width: quoted.map(|entry| command_width(&entry)).max(),
        deleted: lane.deleted.as_ref().is_some_and(|it| !it.is_in_place),
        foot: lane.client.is_some() || tells_ready && !lane.ready.is_empty(),
        ..bare
    }
}

fn command_width(entry: &EntryView) -> i32 {
    if entry.conf_change { CHANGE_WIDTH } else { Font::BOLD.width(&entry.text) }
}

pub(super) fn widest_command(entries: &[EntryView]) -> i32 {
    entries.iter().map(command_width).filter(|it| *it <= MAX_COMMAND_WIDTH).max().unwrap_or(0)
}

fn newest_entries(context: &Context) -> Vec<EntryView> {
    let newest = context.run.nodes.iter().flat_map(|node| {
        let first = node.log.last.saturating_sub(MEASURED_ENTRIES) + 1;
        context.run.entries.in_range(node.id, first..=node.log.last)
    });
    newest.collect()
}

fn digits(context: &Context, last_column: Index) -> Digits {
    let count = |number: u64| number.to_string().len();
    let terms = context.run.nodes.iter().map(|node| node.term.max(node.log.last_term));
    let windows =
        context.run.nodes.iter().flat_map(|node| &node.progress).map(|it| it.inflights.limit);
    let window = windows.fold(context.run.kind.window, u64::max);
    let logs = context.run.nodes.iter().map(|node| node.log);
    let index_digits = if context.rules.passes_entries { LOAD_DIGITS } else { MIN_DIGITS };
    Digits {
        index: count(last_column).max(index_digits),
        first_index: count(logs.clone().map(|log| log.first).max().unwrap_or(0)),
        entry_term: count(logs.map(|log| log.last_term).max().unwrap_or(0)),
        term: count(terms.max().unwrap_or(0)).max(MIN_DIGITS),
        // A very large limit is not printed, so the count can also use the limit's room.
        inflights: if window > MAX_SHOWN_WINDOW { MIN_DIGITS } else { count(window) },
    }
}

/// Returns whether to reserve a column for a side panel that a later step might show. Free play
/// does, unless all panels are hidden, or a summary withholds the counts and the state machines.
fn reserves_side(context: &Context) -> bool {
    let shows = |layer| context.shows(layer);
    let can_fill = shows(Layer::Voters) || shows(Layer::StateMachine);
    let panels = [Layer::Voters, Layer::Election, Layer::StateMachine];
    let has_panel = panels.into_iter().any(|layer| !context.hides(layer));
    !context.rules.is_tight && has_panel && (can_fill || !context.run.evidence.is_summary)
}

fn side(picture: &Picture) -> SideDemand {
    if !picture.has_gutter() {
        return SideDemand::default();
    }
    if reserves_side(picture.context) {
        return SideDemand {
            panels: vec![1],
            is_required: true,
            fills_corners: true,
            ..SideDemand::default()
        };
    }
    let is_required = match picture.side.first() {
        Some(_) if picture.context.composition().is_some() => true,
        Some(Panel::Machines(_)) => picture.context.subject.layers.has(Layer::StateMachine),
        first => first.is_some(),
    };
    SideDemand {
        panels: picture.side.iter().map(Panel::column_count).collect(),
        is_required,
        count_lines: picture.side.iter().flat_map(Panel::counts).count(),
        fills_corners: picture.side.iter().any(|panel| !matches!(panel, Panel::Machines(_))),
        is_given_up: false,
    }
}

fn log(picture: &Picture) -> LogDemand {
    let context = picture.context;
    let lanes = &picture.lanes;
    let longest = context.run.nodes.iter().map(|node| node.log.last).max().unwrap_or(0);
    let mut marked = Vec::from_iter(lanes.iter().flat_map(marked_spans));
    if !picture.is_tight() {
        marked.extend(recent_spans(picture));
    }
    let stored = lanes.iter().filter_map(|lane| lane.values.shelf);
    let ends = marked.iter().copied().chain(stored).map(|(_, last)| last);
    let mut last_entry = ends.fold(longest.max(context.room.min_last_index), Index::max);
    if context.rules.keeps_emptied_columns {
        let last_emptied = context.run.recent.longest.min(longest + MAX_EMPTIED_COLUMNS);
        last_entry = last_entry.max(last_emptied);
    }

    let commands = indexes_of_commands(context);
    let mut essential = IndexSet::default();
    essential.add_all(marked.iter().flat_map(|(first, last)| [*first, *last]));
    essential.add_all([longest]);
    if context.rules.is_tight {
        essential.add_all(context.run.evidence.indexes());
        essential.add_all(context.subject.indexes.iter().chain(&commands).copied());
    }
    essential.add_all(context.highlights.columns.iter().map(|(index, _)| *index));
    essential.add_all(context.highlights.focus.map(|(_, index)| index));

    let mut unsettled = essential.clone();
    if !context.rules.passes_entries {
        for span in
            marked.into_iter().chain(conflicts(context)).chain(open_spans(picture, last_entry))
        {
            unsettled.add_span(span);
        }
    }
    let has_spare_column = !context.rules.is_tight || picture.has_index_question();
    let carets = lanes.iter().flat_map(|lane| &lane.progress).map(|it| it.next);
    let moves = lanes.iter().flat_map(|lane| &lane.backoff).flat_map(|it| &it.moves);
    let carets = carets.chain(moves.map(|(before, _)| *before));
    let answers = context.highlights.columns.iter().map(|(index, _)| *index);
    let near_answers = answers.filter(|index| *index <= last_entry + 1);
    let boundaries = fold_boundaries::of_picture(picture);
    LogDemand {
        reserved: if picture.is_tight() { boundaries.clone() } else { Boundaries::default() },
        boundaries,
        last_entry,
        last_column: (carets.chain(near_answers))
            .fold(last_entry + Index::from(has_spare_column), Index::max),
        compacted: lanes.iter().map(compacted).min().unwrap_or(0),
        unsettled,
        essential,
        widest_command: widest_command(&newest_entries(context)),
        hides_commands: context.hides(Layer::Commands)
            || !context.may_place(Layer::Commands)
            || picture.is_tight() && !context.shows(Layer::Commands),
        keeps_commands: !commands.is_empty()
            || !context.subject.entries.is_empty()
            || context.room.prefers_commands,
    }
}

/// Returns the index just before the first entry in any row of a lane.
fn compacted(lane: &Lane) -> Index {
    let rows = lane.places.iter().flat_map(|places| &places.rows);
    let starts = rows.map(|row| row.span).filter(|(first, last)| first <= last).map(|it| it.0);
    starts.fold(lane.log.0, Index::min) - 1
}

/// Returns the indexes at which a lane shows a backoff, a hint, deleted entries or a variable, or
/// at which the rows of an opened lane differ.
fn marked_spans(lane: &Lane) -> Vec<Span> {
    let backoff = lane.backoff.iter().flat_map(|it| it.rejected.iter().copied().chain(it.end));
    let points = backoff.chain(lane.hints.iter().copied()).map(|index| (index, index));
    let differing =
        lane.places.iter().map(Places::open_span).map(|(first, last)| (first.min(last), last));
    let variables = lane.variables.iter().flat_map(|it| it.spans.iter().copied());
    points
        .chain(lane.deleted.as_ref().map(|it| it.span))
        .chain(differing)
        .chain(variables)
        .collect()
}

/// Returns the indexes of the backoffs and the deleted entries in `Recent`. Their room is reserved
/// even while they are not drawn, so that no lane jumps when the headline changes.
fn recent_spans(picture: &Picture) -> Vec<Span> {
    let run = &picture.context.run;
    let mut spans = Vec::new();
    for repair in run.recent_repairs() {
        let checked = repair.rejections.iter().flat_map(|it| [it.index, it.hint.index]);
        spans.extend(checked.chain(repair.end()).map(|index| (index, index)));
    }
    for removal in run.recent.struck.iter().map(|it| &it.removal) {
        spans.extend(removal.entries.first().map(|first| (first.index, removal.last)));
    }
    spans
}

/// Returns the indexes that are being probed or are not committed on any node. Free play also keeps
/// those committed since the user last acted. A card adds the unstable entries and each `Match`.
fn open_spans(picture: &Picture, last_entry: Index) -> Vec<Span> {
    let context = picture.context;
    if picture.has_index_question() {
        return vec![(1, last_entry)];
    }
    let progress = picture.lanes.iter().flat_map(|lane| &lane.progress);
    let probed = progress.clone().filter_map(|it| it.probed).map(|index| (index, index));
    // In free play, ignore the probes of a stale leader. The strips switch from one stale leader to
    // the next as each steps down, so their probes would make the cells shrink and grow.
    let term = context.run.nodes.iter().map(|node| node.term).max();
    let is_current = context.shown_leader().map(|leader| leader.term) == term;
    let mut spans = if is_current || picture.is_tight() { probed.collect() } else { Vec::new() };
    let committed = context.run.nodes.iter().map(|node| node.log.committed).max().unwrap_or(0);
    if picture.is_tight() {
        spans.push((committed + 1, last_entry));
        spans.extend(context.run.nodes.iter().map(|it| (it.log.unstable_offset, it.log.last)));
        spans.extend(progress.map(|it| (it.matched, it.matched)));
    } else {
        spans.push((context.run.recent.committed, last_entry));
    }
    spans
}

/// Returns the indexes at which each log differs from the most up-to-date one.
fn conflicts(context: &Context) -> Vec<Span> {
    let Some(best) = context.run.nodes.iter().max_by_key(|it| (it.log.last_term, it.log.last))
    else {
        return Vec::new();
    };
    let conflict = |node: &NodeView| Some((first_difference(context, node, best)?, node.log.last));
    context.run.nodes.iter().filter_map(conflict).collect()
}
