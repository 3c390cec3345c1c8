//! Chooses which indexes get a column. If width is short, it gives up the free slot, then old
//! entries, and the subject last of all. A folded range is as wide as a cell, so folding leaves the
//! boundaries between the columns where they are.
use super::{CellWidths, Columns, LEFT_MARGIN, RIGHT_MARGIN};
use crate::context::DiagramContext;
use crate::entry_text;
use crate::subject::Layer;
use cluster::event::LogEvent;
use cluster::view::{LogView, NodeView};
use raft_core::{Index, MessageType, ProgressState};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

/// Old entries are folded in groups of this size, so that the log does not shift with every entry.
const COLUMN_GROUP: Index = 4;
/// The width of a folded range on a card whose subject does not fit otherwise.
const NARROW_FOLD: i32 = 16;
/// Even the narrowest pane is laid out for a folded range and one entry.
const MIN_VISIBLE_COLUMNS: i32 = 2;

/// The width that the columns share.
struct Room<'r> {
    available: i32,
    /// The width of a folded range.
    fold: i32,
    widths: &'r CellWidths,
}

impl Columns {
    /// Chooses the columns that fit in logs of this width.
    pub(crate) fn choose(context: &DiagramContext, widths: &CellWidths, log_width: i32) -> Self {
        let available = log_width - LEFT_MARGIN - RIGHT_MARGIN;
        let room = Room {
            available: available.max(widths.ordinary * MIN_VISIBLE_COLUMNS),
            fold: widths.ordinary,
            widths,
        };
        let end = last_needed_index(context);
        let without_slot = is_last_slot_spare(context, end).then(|| end - 1);
        let ends = || [Some(end), without_slot].into_iter().flatten();
        let commands = entry_text::indexes_of_commands(context);
        let first_kept = first_kept_index(context, &commands);
        let whole = || ends().find_map(|end| room.range(1..=end, end));
        let recent = || ends().find_map(|end| room.collapsed(context, first_kept, end));
        let important = || room.by_priority(context, &commands, end);
        let mut columns = whole().or_else(recent).unwrap_or_else(important);
        if context.in_lesson && context.evidence.is_summary && !columns.shows_subject(context) {
            columns = Room { fold: NARROW_FOLD, ..room }.by_priority(context, &commands, end);
        }
        room.with_slots(columns)
    }

    /// Returns whether the indexes of the subject and the evidence, and the subject's commands,
    /// have columns.
    pub(crate) fn shows_subject(&self, context: &DiagramContext) -> bool {
        let indexes = context.important_indexes().filter(|it| (1..self.needed).contains(it));
        indexes.chain(entry_text::indexes_of_commands(context)).all(|index| self.shows(index))
    }

    /// Returns whether every entry that has a column in `other` has one here.
    pub(crate) fn shows_entries_of(&self, other: &Columns) -> bool {
        let shown = other.spans.iter().filter(|span| !span.folded);
        let indexes = shown.flat_map(|span| span.first..=span.last);
        indexes.filter(|index| *index < other.needed).all(|index| self.shows(index))
    }
}

impl Room<'_> {
    /// Returns whether the `chosen` columns and the folds between them fit.
    fn fits(&self, chosen: &BTreeSet<Index>, end: Index) -> bool {
        let columns: i32 = chosen.iter().map(|index| self.widths.of(*index)).sum();
        columns + fold_count(chosen, end) * self.fold <= self.available
    }

    /// Gives each chosen index a column, and folds the gaps up to `end`.
    fn lay_out(&self, chosen: &BTreeSet<Index>, end: Index) -> Columns {
        let column_width = self.widths.ordinary;
        let mut columns = Columns { spans: Vec::new(), column_width, needed: end };
        for index in chosen {
            columns.extend_to(index - 1, self.fold, true);
            columns.extend_to(*index, self.widths.of(*index), false);
        }
        columns.extend_to(end, self.fold, true);
        columns
    }

    /// Returns the columns of a range of indexes after a folded prefix, if they fit.
    fn range(&self, shown: RangeInclusive<Index>, end: Index) -> Option<Columns> {
        let count = (shown.end() + 1).saturating_sub(*shown.start());
        let chosen = (count <= self.capacity()).then(|| BTreeSet::from_iter(shown))?;
        self.fits(&chosen, end).then(|| self.lay_out(&chosen, end))
    }

    fn capacity(&self) -> Index {
        (self.available / self.widths.ordinary) as Index
    }

    /// Fills the rest of the width with columns that the logs do not need yet.
    fn with_slots(&self, mut columns: Columns) -> Columns {
        loop {
            let index = columns.last_covered_index() + 1;
            let width = self.widths.of(index);
            if columns.left(index) + width > LEFT_MARGIN + self.available {
                return columns;
            }
            columns.extend_to(index, width, false);
        }
    }

    /// Folds as few entries before `first_kept` as makes the others fit.
    fn collapsed(
        &self,
        context: &DiagramContext,
        first_kept: Index,
        end: Index,
    ) -> Option<Columns> {
        let compacted = context.nodes.iter().map(|node| node.log.snapshot.0).min().unwrap_or(0);
        let ending_at = |last: Index| {
            let first = (last + 1).saturating_sub(self.capacity()).max(compacted + 1);
            (first..=first_kept.min(end)).find_map(|first| self.range(first..=last, end))
        };
        // A truncation does not move the log back, and a wide log moves by a group at a time.
        let furthest = end.max(context.run_size.entries + 1);
        let is_wide = self.capacity() >= 2 * COLUMN_GROUP;
        let grouped = is_wide.then(|| furthest.next_multiple_of(COLUMN_GROUP));
        grouped.into_iter().chain([furthest, end]).find_map(ending_at)
    }

    /// Chooses the indexes that the user has expanded, then the important ones, then as many as fit
    /// from the end of the logs.
    fn by_priority(&self, context: &DiagramContext, commands: &[Index], end: Index) -> Columns {
        let mut chosen = BTreeSet::new();
        let mut add = |index: Index| {
            if !(1..=end).contains(&index) || chosen.contains(&index) {
                return;
            }
            let mut candidate = chosen.clone();
            candidate.insert(index);
            self.close_single_gaps(&mut candidate, end);
            if self.fits(&candidate, end) {
                chosen = candidate;
            }
        };
        // The rest of an expanded range stays folded, so that another click continues there.
        let expanded = context.expanded.clone().into_iter().flatten();
        expanded.take(self.capacity() as usize).for_each(&mut add);
        let named = commands.iter().chain(&context.subject.entries).copied();
        named.chain(indexes_by_priority(context)).for_each(&mut add);
        let compacted = context.nodes.iter().map(|node| node.log.snapshot.0).min().unwrap_or(0);
        (compacted + 1..=end).rev().take(self.capacity() as usize).for_each(&mut add);
        self.lay_out(&chosen, end)
    }

    /// Adds each index that would be folded alone, if that saves no width.
    fn close_single_gaps(&self, chosen: &mut BTreeSet<Index>, end: Index) {
        let edges = Vec::from_iter([0].into_iter().chain(chosen.clone()).chain([end + 1]));
        let gaps = edges.windows(2).filter(|pair| pair[1] - pair[0] == 2).map(|pair| pair[0] + 1);
        chosen.extend(gaps.filter(|index| self.widths.of(*index) <= self.fold));
    }
}

/// Returns whether the column `end` is only the free slot, at which no caret or question points.
fn is_last_slot_spare(context: &DiagramContext, end: Index) -> bool {
    let last = context.nodes.iter().map(|node| node.log.last).max().unwrap_or(0);
    let is_subject = context.subject.layers.has(Layer::Progress)
        || context.important_indexes().any(|it| it == end);
    !context.is_etcd_view() && !is_subject && context.min_last_index < last && end == last + 1
}

/// Returns the first index that must not be folded as old: one that a node has not applied, that
/// the subject has, or that the user has expanded.
fn first_kept_index(context: &DiagramContext, commands: &[Index]) -> Index {
    let applied = |node: &NodeView| if node.up { node.log.machine } else { node.log.committed };
    // A probe can go back as far as the last entry that its follower has applied.
    let mut progresses = context.nodes.iter().flat_map(|node| &node.progress);
    let is_probing = progresses.any(|progress| progress.state == ProgressState::Probe);
    let unapplied =
        context.nodes.iter().map(|node| (applied(node) + Index::from(!is_probing)).max(1));
    let subject = context.important_indexes().chain(commands.iter().copied());
    let expanded = context.expanded.iter().map(|range| *range.start());
    unapplied.chain(subject.chain(expanded)).filter(|it| *it > 0).min().unwrap_or(1)
}

/// Returns the highest index that the diagram must cover: the free slot after the longest log, any
/// leader's Next, the stale entries in `Storage`, and the indexes of a rejection and of the
/// evidence.
fn last_needed_index(context: &DiagramContext) -> Index {
    let progresses = context.nodes.iter().flat_map(|node| &node.progress);
    let next = progresses.map(|progress| progress.next);
    let logs = context.nodes.iter().map(|node| node.log.last + 1);
    let events = context.log_events().filter_map(|event| match event {
        LogEvent::AppRejected { index, .. } => Some(*index),
        LogEvent::RejectHandled { next_before, .. } => Some(*next_before),
        _ => None,
    });
    let can_have_stale =
        |node: &&NodeView| context.is_etcd_view() && node.log.unstable_offset <= node.log.last;
    let unsettled = context.nodes.iter().filter(can_have_stale);
    let stored = unsettled.map(|node| context.storage(node).last);
    logs.chain(next)
        .chain(stored)
        .chain(events)
        .chain(context.evidence.indexes())
        .fold(context.min_last_index + 1, Index::max)
}

/// Returns the first differing index of every log that conflicts with the most up-to-date log.
fn divergences(context: &DiagramContext) -> Vec<Index> {
    let nodes = context.nodes.iter();
    let most_up_to_date = nodes.clone().max_by_key(|node| (node.log.last_term, node.log.last));
    let differences = nodes.filter_map(|node| first_difference(context, most_up_to_date?, node));
    differences.collect()
}

/// Returns the first index at which two logs have different terms, or `None` if they agree wherever
/// both have entries. By the Log Matching Property (section 5.3), they agree before that index and
/// differ after it, so a binary search finds it.
fn first_difference(context: &DiagramContext, a: &NodeView, b: &NodeView) -> Option<Index> {
    let differ = |index| context.term_at(a.id, index) != context.term_at(b.id, index);
    let mut low = a.log.first.max(b.log.first);
    let mut high = a.log.last.min(b.log.last);
    if a.id == b.id || low > high || !differ(high) {
        return None;
    }
    while low < high {
        let middle = low + (high - low) / 2;
        if differ(middle) {
            high = middle;
        } else {
            low = middle + 1;
        }
    }
    Some(low)
}

/// Returns the indexes that should have a column, most important first.
fn indexes_by_priority(context: &DiagramContext) -> Vec<Index> {
    let from_each_log = |indexes: fn(&LogView) -> [Index; 2]| {
        context.nodes.iter().flat_map(move |node| indexes(&node.log))
    };
    let mut wanted = Vec::from_iter(context.important_indexes());
    for message in context
        .messages
        .iter()
        .filter(|message| message.kind == MessageType::MsgAppResp && message.reject)
    {
        wanted.extend([message.reject_hint, message.index]);
    }
    wanted.extend(from_each_log(|log| [log.last, log.last + 1]));
    wanted.extend(from_each_log(|log| [log.committed, log.applied]));
    let divergences = divergences(context);
    wanted.extend(&divergences);
    for progress in context.leaders().iter().flat_map(|leader| &leader.progress) {
        wanted.extend([progress.next, progress.matched]);
    }
    wanted.extend(divergences.iter().map(|at| at.saturating_sub(1)));
    wanted.extend(from_each_log(|log| [log.unstable_offset, log.snapshot.0]));
    wanted.extend(from_each_log(|log| [log.committed + 1, log.last.saturating_sub(1)]));
    wanted
}

/// Counts the gaps that `chosen` leaves in the indexes from 1 to `end`.
fn fold_count(chosen: &BTreeSet<Index>, end: Index) -> i32 {
    let mut previous = 0;
    let mut folds = 0;
    for &index in chosen {
        folds += i32::from(index > previous + 1);
        previous = index;
    }
    folds + i32::from(previous < end)
}
