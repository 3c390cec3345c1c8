//! The indexes that no fold may cross, because the fold would hide a difference.

use super::context::DiagramContext;
use super::index_set::Span;
use super::lane::Lane;
use super::picture::Picture;
use causes::first_where;
use cluster::view::NodeView;
use raft_core::Index;

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Boundaries {
    /// A fold does not continue after one of these indexes. They are in order.
    cuts: Vec<Index>,
    /// The ranges that are folded last: the indexes that the headline names, and those that
    /// unacknowledged appends or a pending snapshot cover.
    watched: Vec<Span>,
}

impl Boundaries {
    pub(super) fn new(picture: &Picture) -> Self {
        let named = &picture.context.narrated.indexes;
        let own_columns = [named.clone(), differences(picture)].concat();
        let spans =
            picture.lanes.iter().flat_map(spans).chain(own_columns.iter().map(|it| (*it, *it)));
        let mut watched = Vec::from_iter(picture.lanes.iter().filter_map(unacknowledged));
        watched.extend(named.iter().copied().min().zip(named.iter().copied().max()));
        Boundaries { watched, ..Boundaries::around(spans) }
    }

    /// Returns the boundaries that keep a fold wholly inside or outside of each range.
    pub(super) fn around(spans: impl Iterator<Item = Span>) -> Self {
        let mut cuts =
            Vec::from_iter(spans.flat_map(|(first, last)| [first.saturating_sub(1), last]));
        cuts.sort_unstable();
        Boundaries { cuts, watched: Vec::new() }
    }

    pub(super) fn include(&mut self, other: &Boundaries) {
        self.cuts.extend(&other.cuts);
        self.cuts.sort_unstable();
        self.cuts.dedup();
        self.watched.extend(&other.watched);
    }

    /// Splits ranges of indexes at the boundaries. Returns the pieces in the order in which to fold
    /// them: oldest first, but those inside a `watched` range last.
    pub(crate) fn split(&self, runs: Vec<Span>) -> Vec<Span> {
        let mut pieces = Vec::new();
        for (mut first, last) in runs {
            for &cut in &self.cuts {
                if (first..last).contains(&cut) {
                    pieces.push((first, cut));
                    first = cut + 1;
                }
            }
            pieces.push((first, last));
        }
        let is_watched =
            |piece: &Span| self.watched.iter().any(|it| it.0 <= piece.0 && piece.1 <= it.1);
        let (watched, others): (Vec<_>, Vec<_>) = pieces.into_iter().partition(is_watched);
        [others, watched].concat()
    }
}

/// Returns the ranges of a lane that a fold must lie wholly inside or outside of.
fn spans(lane: &Lane) -> Vec<Span> {
    let mut spans = vec![lane.log];
    spans.extend(lane.deleted.as_ref().map(|deleted| deleted.span));
    if let Some(places) = &lane.places {
        spans.extend(places.rows.iter().map(|row| row.span));
        spans.extend(places.replaced_from.map(|index| (index, index)));
    }
    // If the `Match` caret were in the middle of a fold, the `Inflights` blocks beside it would
    // have no room.
    spans.extend(unacknowledged(lane));
    spans
}

/// Returns the indexes after `Match` that the leader's `Inflights` or pending snapshot cover.
fn unacknowledged(lane: &Lane) -> Option<Span> {
    let progress = lane.progress.as_ref()?;
    let last = progress.inflights.last().copied().or(progress.pending_snapshot)?;
    Some((progress.matched + 1, last))
}

/// Returns the indexes at which two of the drawn logs begin to differ.
pub(super) fn differences(picture: &Picture) -> Vec<Index> {
    let context = picture.context;
    let mut logs = Vec::from_iter(picture.lanes.iter().filter_map(|it| context.run.node(it.node)));
    logs.dedup_by_key(|node| (node.log.first, node.log.last, node.log.last_term));
    let mut indexes = Vec::new();
    for (at, node) in logs.iter().enumerate() {
        indexes.extend(logs[..at].iter().filter_map(|it| first_difference(context, node, it)));
    }
    indexes
}

/// Returns the first index at which two logs have entries of different terms.
pub(super) fn first_difference(
    context: &DiagramContext,
    a: &NodeView,
    b: &NodeView,
) -> Option<Index> {
    let differs = |index| context.run.term_at(a.id, index) != context.run.term_at(b.id, index);
    let (first, last) = (a.log.first.max(b.log.first), a.log.last.min(b.log.last));
    // Logs that agree at an index also agree before it.
    (first <= last && differs(last)).then(|| first_where(first, last, differs))
}
