//! Builds the lanes of the logs pane. A lane shows one node's entries and everything around them.

use super::bars::{UnderLog, clearance, prefix_bars};
use super::cell_size::CellText;
use super::columns::{Columns, LEFT_MARGIN, Span};
use super::entry_text::NO_OP;
use super::geometry::CELL_GAP;
use super::head::head;
use super::label::Draft;
use super::markers::Markers;
use super::notes::Notes;
use super::progress::ShownProgress;
use super::rejection;
use super::ruler::highlighted_column;
use super::words::Words;
use super::{
    CellVm, Emphasis, Extent, FoldVm, Geometry, HighlightVm, LaneVm, Layout, RemovedEntryVm,
    SnapshotVm, TermRunVm,
};
use super::{dots, entry_text, screen_reader, step_effects};
use crate::context::DiagramContext;
use crate::highlights::LessonHighlight;
use crate::labels;
use crate::log_evidence::LogEvidence;
use crate::style::{hue, text_width};
use crate::subject::Layer;
use crate::{StruckPlace, StruckVm};
use analysis::evidence::{Decision, Kind};
use cluster::view::{Durability, EntryView, NodeView, StorageView};
use i18n::{args, keys};
use inspector::fields::entry_label;
use raft_core::Index;

/// The largest font size of the label of a snapshot or a fold.
pub(super) const FONT_SIZE: i32 = 13;
/// The total horizontal padding of a snapshot's label.
const SNAPSHOT_PADDING: i32 = 4;
/// With more lanes, those without evidence fade.
const MAX_UNCROWDED_LANES: usize = 5;

/// The least height above a log in which a lane beside a table has brackets and their labels.
const MIN_BRACKET_ROOM: i32 = 20;

/// Builds the lane in `row`. `message` is the label of a message that the gutter has no room for.
pub(super) fn lane(pane: &Layout, row: usize, message: Option<Draft>) -> LaneVm {
    let layout = &Layout { geometry: &pane.frames[row].geometry, ..*pane };
    let (context, columns, geometry) = (layout.context, layout.columns, layout.geometry);
    let node = layout.rows.nodes[row];
    let progress = ShownProgress::new(layout, node);
    let storage = context.storage(node);
    let markers = Markers::new(context, node, &storage);
    let bars = prefix_bars(layout, node);
    let is_off_topic =
        context.is_about_evidence() && !context.evidence.kinds.contains(&Kind::Stored);
    let has_dots = layout.shows(Layer::Voters) && !counts_for(layout, node) && !is_off_topic;
    let dots = if has_dots { dots::quorum_dots(context, node, columns) } else { Vec::new() };
    let evidence = LogEvidence::new(layout, node, progress.as_ref());
    let rejection = rejection::annotations(layout, node, progress.as_ref());
    let mut stale = stale_entries(layout, &storage);
    let words =
        Words { layout, row, markers: &markers, progress: progress.as_ref(), evidence: &evidence };
    let notes = Notes { message, ..words.notes(rejection.notes, &stale) };
    let under = evidence.struck.as_ref().filter(|it| it.place == StruckPlace::Under);
    if under.is_some() {
        stale.clear();
    }
    let band = notes.pack(layout, under.map_or(&stale, |it| &it.cells), progress.is_some());
    let mut labels = markers
        .bar_labels(layout, &UnderLog { bars: &bars, dots: &dots, pointers: &band.pointers });
    let mut pointers = band.pointers;
    pointers.retain(|it| !labels.iter().any(|label| label.extent.overlaps(clearance(it))));
    let LogEvidence { struck, hops, carets, captions, .. } = evidence;
    let is_free_above = carets.is_none() && hops.is_none() && rejection.caption.is_none();
    let has_brackets = match geometry.table() {
        None => geometry.bands.brackets.height > 0,
        Some(_) => {
            is_free_above
                && geometry.cell_top >= MIN_BRACKET_ROOM
                && layout.has_words(node.id)
                && markers.is_about_ranges()
        }
    };
    if has_brackets {
        labels.extend(markers.bracket_labels(layout));
    }
    labels.extend(band.labels.into_iter().chain(captions).chain(rejection.caption));
    let mut lane = LaneVm {
        id: node.id,
        top: layout.frames[row].lane.top,
        height: layout.frames[row].lane.height,
        geometry: *geometry,
        head: head(layout, node, progress.as_ref()),
        is_cut_off: layout.rows.is_cut_off(row),
        emphasis: emphasis(layout, node),
        selected: context.selected == Some(node.id),
        highlighted_column: highlighted_column(context, columns),
        highlights: highlights(context, node, columns),
        inspected: inspected_entries(context, node, columns),
        asks_index: context.highlights.asks_index,
        offers_why: context.offers_why,
        column_width: columns.column_width,
        snapshot: snapshot(context, node, columns),
        folds: columns.folded().filter_map(|span| fold(context, node, span, columns)).collect(),
        cells: cells(layout, node),
        prefix_bars: bars,
        dots,
        slots: slots(layout, node, struck.as_ref()),
        brackets: if has_brackets { markers.brackets(layout) } else { Vec::new() },
        table: markers.table(layout),
        labels,
        outlines: rejection.outlines,
        pointers,
        stale,
        carets,
        struck,
        hops,
        summary: screen_reader::summary(context, node),
    };
    keep_one_emphasis(&mut lane);
    lane
}

fn cells(layout: &Layout, node: &NodeView) -> Vec<CellVm> {
    let (context, columns) = (layout.context, layout.columns);
    let ranges = columns.expanded().map(|span| span.first..=span.last);
    let entries = ranges.flat_map(|range| context.entries.in_range(node.id, range));
    entries.map(|entry| cell_vm(context, node, &entry, columns, layout.geometry)).collect()
}

/// Returns whether a column counts the copies of this leader's entries.
fn counts_for(layout: &Layout, node: &NodeView) -> bool {
    layout.side.counts(|it| matches!(it, Decision::Commit { leader, .. } if leader == node.id))
}

fn emphasis(layout: &Layout, node: &NodeView) -> Emphasis {
    match layout.geometry.table() {
        Some(_) if layout.has_words(node.id) => Emphasis::Focus,
        Some(_) => Emphasis::Quiet,
        None if is_bystander(layout, node) => Emphasis::Quiet,
        None => Emphasis::Normal,
    }
}

/// Returns whether a lane is one of many beside a repair in which it has no part.
fn is_bystander(layout: &Layout, node: &NodeView) -> bool {
    let (context, evidence) = (layout.context, &layout.context.evidence);
    let leaders = evidence.repairs.iter().map(|it| it.first().leader);
    let is_crowded = layout.rows.nodes.len() > MAX_UNCROWDED_LANES;
    is_crowded
        && evidence.is_summary
        && !evidence.repairs.is_empty()
        && !context.important_nodes().chain(leaders).any(|id| id == node.id)
}

/// Returns a lesson's highlights in a node's log.
fn highlights(context: &DiagramContext, node: &NodeView, columns: &Columns) -> Vec<HighlightVm> {
    let shown = context.highlights.in_log(node.id).filter(|(index, _)| columns.shows(*index));
    // An outline around an empty slot would look like an entry, so answers skip those.
    let drawn =
        shown.filter(|(index, kind)| *kind == LessonHighlight::Focus || *index <= node.log.last);
    drawn.map(|(index, kind)| HighlightVm { extent: columns.column(index), kind }).collect()
}

/// Returns the columns after the end of a node's log.
fn slots(layout: &Layout, node: &NodeView, struck: Option<&StruckVm>) -> Vec<Extent> {
    let indexes = layout.columns.expanded().flat_map(|span| span.first..=span.last);
    let missing = indexes.filter(|index| *index > node.log.last && layout.has_slot(*index));
    let in_place = struck.filter(|it| it.place == StruckPlace::InPlace).map(StruckVm::extent);
    let columns = missing.map(|index| layout.columns.column(index));
    columns.filter(|column| in_place.is_none_or(|it| !it.overlaps(*column))).collect()
}

/// Leaves each cell one emphasis: that of a lesson or a rejection, else that of a change, else that
/// of the open tab.
fn keep_one_emphasis(lane: &mut LaneVm) {
    let column = |cell: &CellVm| Extent { x: cell.x, width: cell.width };
    let highlights = lane.highlights.iter().map(|it| it.extent);
    let mut taken = Vec::from_iter(highlights.chain(lane.outlines.iter().map(|it| it.extent)));
    for cell in &mut lane.cells {
        let centre = column(cell).centre();
        cell.highlighted &= !taken.iter().any(|it| it.contains(centre));
    }
    let changed = lane.cells.iter().filter(|cell| cell.highlighted);
    taken.extend(changed.map(column));
    lane.inspected.retain(|inspected| !taken.iter().any(|it| inspected.contains(it.centre())));
}

/// Returns the columns of the entries that the open tab refers to, as far as the pane has columns.
fn inspected_entries(context: &DiagramContext, node: &NodeView, columns: &Columns) -> Vec<Extent> {
    let ranges = context.inspected.entries(node.id);
    ranges
        .map(|(first, last)| (first, last.min(columns.last_covered_index())))
        .filter(|(first, last)| first <= last)
        .map(|(first, last)| columns.extent(first, last))
        .collect()
}

/// Returns the entries that the log has replaced but `Storage` still holds, in the etcd view.
fn stale_entries(layout: &Layout, storage: &StorageView) -> Vec<RemovedEntryVm> {
    let (context, columns) = (layout.context, layout.columns);
    // These cells are as low as the band of notes.
    let geometry = Geometry { cell_height: layout.geometry.bands.notes.height, ..*layout.geometry };
    let has_room = context.is_etcd_view() && !geometry.is_low();
    let shown = storage.stale.iter().filter(|entry| has_room && columns.shows(entry.index));
    shown.map(|entry| removed_entry(entry, columns, &geometry)).collect()
}

pub(super) fn removed_entry(
    entry: &EntryView,
    columns: &Columns,
    geometry: &Geometry,
) -> RemovedEntryVm {
    let Extent { x, width } = columns.column(entry.index);
    let geometry = geometry.for_columns(width);
    let is_no_op =
        entry.text.is_empty() && !entry.conf_change && NO_OP.len() <= geometry.name_chars(width);
    let text = if is_no_op { NO_OP.to_owned() } else { truncated_value(entry, width, &geometry) };
    let layout = geometry.text;
    RemovedEntryVm { x, width, layout, term: entry.term.to_string(), hue: hue(entry.term), text }
}

/// Returns the index of a node's latest snapshot. The node keeps some entries that it covers, for
/// followers that are a little behind.
pub(super) fn snapshot_index(node: &NodeView) -> Index {
    let files = node.host.snapshots.iter().map(|file| file.index);
    let installed = files.filter(|file| *file <= node.log.machine);
    installed.max().unwrap_or(0)
}

/// Returns the block that replaces a node's compacted entries, with the longest label that fits.
fn snapshot(context: &DiagramContext, node: &NodeView, columns: &Columns) -> Option<SnapshotVm> {
    let (index, term) = node.log.snapshot;
    if index == 0 {
        return None;
    }
    let (x, width) = (LEFT_MARGIN, columns.right(index) - LEFT_MARGIN);
    let snapshot = snapshot_index(node);
    let keys = if snapshot > index {
        [keys::PICTURE_LOGS_COMPACTED, keys::PICTURE_LOGS_COMPACTED_SHORT]
    } else {
        [keys::PICTURE_LOGS_SNAPSHOT; 2]
    };
    let texts = keys.into_iter().chain([keys::PICTURE_LOGS_SNAPSHOT_SHORT]);
    let mut texts = texts.map(|key| context.fill(key, args![index, term, snapshot]));
    let title = texts.clone().next()?;
    let room = width - CELL_GAP - SNAPSHOT_PADDING;
    let text = texts.find(|text| text_width(text, FONT_SIZE) <= room);
    Some(SnapshotVm { x, width, text: text.unwrap_or_default(), title })
}

/// Maximum number of terms that are distinguished within a fold.
const MAX_RUNS_PER_FOLD: usize = 8;

/// Returns the part of a node's log within a folded span, or `None` if it has no entries there.
fn fold(
    context: &DiagramContext,
    node: &NodeView,
    span: &Span,
    columns: &Columns,
) -> Option<FoldVm> {
    let (first, last) = (span.first.max(node.log.first), span.last.min(node.log.last));
    if first > last {
        return None;
    }
    let mut terms = term_runs(context, node.id, first, last);
    // The last run also covers the terms that are not distinguished.
    let ((_, end), _) = terms.last_mut()?;
    *end = last;
    let run =
        |((first, last), term)| TermRunVm { extent: columns.extent(first, last), hue: hue(term) };
    let Extent { x, width } = columns.extent(first, last);
    Some(FoldVm {
        x,
        width,
        runs: terms.into_iter().map(run).collect(),
        range: span.first..=span.last,
        text: fold_label(first, last, width),
        title: context.fill(keys::PICTURE_LOGS_FOLD_TITLE, args![first, last]),
    })
}

/// Returns the range and the term of each run of entries in `first..=last`. After
/// [`MAX_RUNS_PER_FOLD`] runs, it leaves out the rest.
pub(super) fn term_runs(
    context: &DiagramContext,
    node: u64,
    mut first: Index,
    last: Index,
) -> Vec<((Index, Index), u64)> {
    let mut runs = Vec::new();
    while first <= last
        && runs.len() < MAX_RUNS_PER_FOLD
        && let Some(term) = context.term_at(node, first)
    {
        let end = last_index_of_term(context, node, first, last, term);
        runs.push(((first, end), term));
        first = end + 1;
    }
    runs
}

/// Returns the range of folded entries, or an ellipsis if that does not fit.
pub(super) fn fold_label(first: Index, last: Index, width: i32) -> String {
    let text = labels::range((first, last));
    if text_width(&text, FONT_SIZE) <= width { text } else { "…".to_owned() }
}

/// Returns the last index in `first..=last` that has `term`, the term at `first`. A binary search
/// works because terms never decrease along a log.
fn last_index_of_term(
    context: &DiagramContext,
    node: u64,
    first: Index,
    last: Index,
    term: u64,
) -> Index {
    let (mut low, mut high) = (first, last);
    while low < high {
        let middle = high - (high - low) / 2;
        if context.term_at(node, middle) == Some(term) {
            low = middle;
        } else {
            high = middle - 1;
        }
    }
    low
}

/// Returns as much of the first line of an entry's value as fits in a cell. A value that is too
/// long is shortened with an ellipsis in a stacked cell, and omitted in any other.
fn truncated_value(cell: &EntryView, column: i32, geometry: &Geometry) -> String {
    let value = entry_label(cell).lines().next().unwrap_or_default();
    let room = (geometry.value_width(column) / geometry.char_width()).max(0) as usize;
    match value.chars().count() {
        _ if geometry.text == CellText::TermOnly || room == 0 => String::new(),
        count if count <= room => value.to_owned(),
        _ if geometry.text == CellText::SideBySide => String::new(),
        _ => value.chars().take(room - 1).chain(['…']).collect(),
    }
}

fn cell_vm(
    context: &DiagramContext,
    node: &NodeView,
    cell: &EntryView,
    columns: &Columns,
    geometry: &Geometry,
) -> CellVm {
    let value = match (cell.text.is_empty(), cell.conf_change) {
        (_, true) => entry_text::change_description(context, node.id, cell),
        (true, false) => context.text(keys::PICTURE_CELL_EMPTY),
        (false, false) => cell.text.to_string(),
    };
    let Extent { x, width } = columns.column(cell.index);
    let geometry = &geometry.for_columns(width);
    let is_no_op = cell.text.is_empty() && !cell.conf_change;
    let (layout, text) = match entry_text::fitting_change(context, node.id, cell, geometry, width) {
        Some(change) => (CellText::SideBySide, change),
        None if is_no_op && NO_OP.len() <= geometry.name_chars(width) => {
            (geometry.text, NO_OP.to_owned())
        }
        None => (geometry.text, truncated_value(cell, width, geometry)),
    };
    let is_still_unstable = context.is_etcd_view()
        && cell.durability == Durability::Stored
        && cell.index >= node.log.unstable_offset;
    let state = if is_still_unstable {
        keys::PICTURE_CELL_STILL_UNSTABLE
    } else {
        screen_reader::durability_key(cell.durability)
    };
    CellVm {
        index: cell.index,
        x,
        width,
        layout,
        term: cell.term.to_string(),
        hue: hue(cell.term),
        text,
        is_name: cell.text.is_empty() || cell.conf_change,
        durability: cell.durability,
        is_still_unstable,
        highlighted: step_effects::cell_changed(context, node.id, cell.index),
        title: context.fill(
            keys::PICTURE_CELL_TITLE,
            args![
                node = node.id,
                index = cell.index,
                term = cell.term,
                value = value,
                state = context.text(state)
            ],
        ),
    }
}
