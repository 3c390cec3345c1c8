//! The columns of the logs: which indexes get one, which ranges are folded, and the horizontal position of each. All lanes share them, so
//! an index has the same column in every log.
use crate::view_model::moment::Moment;
use cluster::event::{LogEvent, TruncateReason};
use cluster::view::{LogView, NodeView};
use raft_core::Index;
use std::collections::BTreeSet;

/// Space before the first index, for the caret of Match 0.
pub const GUTTER: i32 = 16;
/// Space after the last column.
const MARGIN: i32 = 6;
/// Minimum number of columns, so that a short log does not move when it grows.
pub(super) const MIN_COLUMNS: Index = 8;
/// Columns are added in groups of this size, so that the picture does not move with every entry.
const STRIDE: Index = 4;

/// Widths in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Widths {
    /// A column that shows only the term; preferred to folding.
    pub tight: i32,
    /// A normal column.
    pub min: i32,
    /// A column that shows whole values.
    pub value: i32,
    pub max: i32,
    pub fold: i32,
}

/// A range of indexes that is shown entry by entry, or folded into one block.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span {
    pub first: Index,
    pub last: Index,
    /// The left edge.
    pub x: i32,
    /// The total width.
    pub width: i32,
    pub folded: bool,
}

/// All indexes from 1 to the end of the longest log, in spans from left to right.
#[derive(Clone, Debug, PartialEq)]
pub struct Columns {
    pub spans: Vec<Span>,
    /// The width of one column.
    pub cell: i32,
}

impl Columns {
    /// Chooses the columns of a moment for `width` pixels.
    pub fn choose(moment: &Moment, width: i32, widths: Widths) -> Self {
        let room = (width - GUTTER - MARGIN).max(widths.min * 3);
        let end = end(moment);
        let reserved = reserve(end, room, widths);
        let fits = (room / widths.min) as Index;
        let tight = Widths {
            min: widths.tight,
            ..widths
        };
        let (chosen, widths) = if reserved <= fits {
            ((1..=reserved).collect(), widths)
        } else if end <= (room / tight.min) as Index {
            ((1..=end).collect(), tight)
        } else {
            (choose_indexes(moment, end, room, widths), widths)
        };
        Self::lay_out(&chosen, end, room, widths)
    }

    fn lay_out(chosen: &BTreeSet<Index>, end: Index, room: i32, widths: Widths) -> Self {
        let cells = chosen.len().max(1) as i32;
        let room = room - fold_count(chosen, end) * widths.fold;
        let cell = (room / cells).clamp(widths.min, widths.max);
        let spans = Vec::new();
        let mut columns = Columns { spans, cell };
        for &index in chosen {
            columns.extend_to(index - 1, widths.fold, true);
            columns.extend_to(index, cell, false);
        }
        columns.extend_to(end, widths.fold, true);
        columns
    }

    /// Gives this width to the indexes up to `last` that have no span yet.
    fn extend_to(&mut self, last: Index, width: i32, folded: bool) {
        let first = self.last() + 1;
        let x = self.spans.last().map_or(GUTTER, |span| span.x + span.width);
        match self.spans.last_mut() {
            _ if first > last => {}
            Some(span) if !span.folded && !folded => {
                span.last = last;
                span.width += width;
            }
            _ => self.spans.push(Span {
                first,
                last,
                x,
                width,
                folded,
            }),
        }
    }

    /// The left edge of an index; within a folded range proportional.
    pub fn left(&self, index: Index) -> i32 {
        match self.spans.iter().rev().find(|span| span.first <= index) {
            None => 0,
            Some(span) if index > span.last => span.x + span.width,
            Some(span) => {
                let count = i128::from(span.last - span.first + 1);
                span.x + (i128::from(span.width) * i128::from(index - span.first) / count) as i32
            }
        }
    }

    /// The right edge of an index; for 0 the end of the gutter.
    pub fn right(&self, index: Index) -> i32 {
        if index == 0 {
            GUTTER
        } else {
            self.left(index + 1).max(self.left(index))
        }
    }

    /// The left edge and the width of a range of indexes.
    pub fn extent(&self, first: Index, last: Index) -> (i32, i32) {
        (self.left(first), self.right(last) - self.left(first))
    }

    /// The horizontal centre of an index; for 0 in the gutter.
    pub fn centre(&self, index: Index) -> i32 {
        match index {
            0 => GUTTER / 2,
            _ if index > self.last() => self.left(index),
            _ => (self.left(index) + self.right(index)) / 2,
        }
    }

    /// Whether an index has its own column.
    pub fn shows(&self, index: Index) -> bool {
        self.shown()
            .any(|span| (span.first..=span.last).contains(&index))
    }

    /// The ranges that are shown entry by entry.
    pub fn shown(&self) -> impl Iterator<Item = &Span> {
        self.spans.iter().filter(|span| !span.folded)
    }

    pub fn folded(&self) -> impl Iterator<Item = &Span> {
        self.spans.iter().filter(|span| span.folded)
    }

    pub fn last(&self) -> Index {
        self.spans.last().map_or(0, |span| span.last)
    }
}

/// The number of columns for a log that needs `end`: more than necessary as long as cells have room for values, so that columns do not move
/// when the log grows.
fn reserve(end: Index, room: i32, widths: Widths) -> Index {
    let width_of = |columns: Index| room / columns.max(1) as i32;
    let stride = |step: Index| end.max(MIN_COLUMNS).next_multiple_of(step);
    let fitting = |width: i32| ((room / width) as Index).clamp(end, stride(STRIDE));
    let middle = (widths.min + widths.max) / 2 - 1;
    let choices = [
        (stride(STRIDE), widths.value),
        (stride(2), widths.value),
        (fitting(widths.value), widths.value),
        (stride(STRIDE), middle),
        (stride(2), middle),
        (fitting(middle), middle),
        (stride(2), widths.min),
    ];
    let found = choices
        .into_iter()
        .find(|(columns, min_width)| width_of(*columns) >= *min_width);
    found.map_or(end, |(columns, _)| columns)
}

/// The last index that any node has, compares or would send next.
pub(super) fn end(moment: &Moment) -> Index {
    let beliefs = moment.nodes.iter().flat_map(|node| &node.progress);
    let next = beliefs.map(|progress| progress.next);
    let logs = moment.nodes.iter().map(|node| node.log.last + 1);
    let events = moment.log_events().filter_map(|event| match event {
        LogEvent::Truncated { removed, .. } => removed.last().map(|cell| cell.index),
        LogEvent::AppRejected { index, .. } => Some(*index),
        LogEvent::RejectHandled { next_before, .. } => Some(*next_before),
        _ => None,
    });
    logs.chain(next).chain(events).max().unwrap_or(1)
}

/// For every node whose log differs from the most up-to-date one: the first different index. By Log Matching (section 5.3) everything
/// before it agrees and everything after it differs, so a binary search finds it.
fn divergences(moment: &Moment) -> Vec<Index> {
    let nodes = moment.nodes.iter();
    let newest = nodes
        .clone()
        .max_by_key(|node| (node.log.last_term, node.log.last));
    let differences = nodes.filter_map(|node| first_difference(moment, newest?, node));
    differences.collect()
}

fn first_difference(moment: &Moment, a: &NodeView, b: &NodeView) -> Option<Index> {
    let differ = |index| moment.term_at(a.id, index) != moment.term_at(b.id, index);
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

/// The indexes that should have a column, most important first; each gets one while there is room.
fn wanted(moment: &Moment) -> Vec<Index> {
    let of_logs = |indexes: fn(&LogView) -> [Index; 2]| {
        moment.nodes.iter().flat_map(move |node| indexes(&node.log))
    };
    let mut wanted: Vec<Index> = moment.log_events().flat_map(event_indexes).collect();
    wanted.extend(of_logs(|log| [log.last, log.last + 1]));
    wanted.extend(of_logs(|log| [log.committed, log.applied]));
    for progress in moment.leaders().iter().flat_map(|leader| &leader.progress) {
        wanted.extend([progress.next, progress.matched]);
    }
    for at in divergences(moment) {
        wanted.extend([at, at.saturating_sub(1)]);
    }
    wanted.extend(of_logs(|log| [log.unstable_offset, log.snapshot.0]));
    wanted.extend(of_logs(|log| {
        [log.committed + 1, log.last.saturating_sub(1)]
    }));
    wanted
}

fn event_indexes(event: &LogEvent) -> Vec<Index> {
    match event {
        LogEvent::AppRejected { index, hint, .. } => vec![*index, *hint],
        LogEvent::RejectHandled {
            rejected,
            next_before,
            next_after,
            ..
        } => vec![*next_after, *rejected, *next_before],
        LogEvent::Truncated {
            removed, reason, ..
        } => {
            let from = match reason {
                TruncateReason::Conflict { index, .. } => Some(*index),
                _ => None,
            };
            from.into_iter()
                .chain(removed.iter().take(3).map(|cell| cell.index))
                .collect()
        }
        _ => Vec::new(),
    }
}

fn choose_indexes(moment: &Moment, end: Index, room: i32, widths: Widths) -> BTreeSet<Index> {
    let mut chosen = BTreeSet::new();
    let mut add = |index: Index| {
        if !(1..=end).contains(&index) || chosen.contains(&index) {
            return;
        }
        let mut candidate = chosen.clone();
        candidate.insert(index);
        close_small_gaps(&mut candidate, end, widths);
        if min_width(&candidate, end, widths) <= room {
            chosen = candidate;
        }
    };
    wanted(moment).into_iter().for_each(&mut add);
    let snapshots = moment.nodes.iter().map(|node| node.log.snapshot.0);
    let compacted = snapshots.min().unwrap_or(0);
    for offset in 1..=(room / widths.min) as Index {
        let index = end.next_multiple_of(STRIDE).saturating_sub(offset);
        if index > compacted {
            add(index);
        }
    }
    chosen
}

/// Unfolds ranges whose fold would be as wide as the hidden columns.
fn close_small_gaps(chosen: &mut BTreeSet<Index>, end: Index, widths: Widths) {
    let max_gap = (widths.fold / widths.min) as Index;
    let mut previous = 0;
    let edges: Vec<Index> = chosen.iter().copied().chain([end + 1]).collect();
    for index in edges {
        if index - previous - 1 <= max_gap {
            chosen.extend(previous + 1..index);
        }
        previous = index;
    }
}

fn fold_count(chosen: &BTreeSet<Index>, end: Index) -> i32 {
    let mut previous = 0;
    let mut folds = 0;
    for &index in chosen {
        folds += i32::from(index > previous + 1);
        previous = index;
    }
    folds + i32::from(previous < end)
}

fn min_width(chosen: &BTreeSet<Index>, end: Index, widths: Widths) -> i32 {
    chosen.len() as i32 * widths.min + fold_count(chosen, end) * widths.fold
}
