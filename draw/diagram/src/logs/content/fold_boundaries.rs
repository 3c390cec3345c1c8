//! Finds the [`Boundaries`] of a picture.

use super::lane::Lane;
use super::picture::Picture;
use crate::context::Context;
use crate::demand::boundaries::Boundaries;
use crate::demand::index_set::Span;
use causes::first_where;
use cluster::view::NodeView;
use raft_core::Index;

/// Returns the indexes of a picture that no fold may cross.
pub(super) fn of_picture(picture: &Picture) -> Boundaries {
    let named = &picture.context.narrated.indexes;
    let own_columns = [named.clone(), differences(picture)].concat();
    let spans = picture.lanes.iter().flat_map(spans).chain(own_columns.iter().map(|it| (*it, *it)));
    let mut watched = Vec::from_iter(picture.lanes.iter().filter_map(unacknowledged));
    watched.extend(named.iter().copied().min().zip(named.iter().copied().max()));
    Boundaries { watched, ..Boundaries::around(spans) }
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
pub(super) fn first_difference(context: &Context, a: &NodeView, b: &NodeView) -> Option<Index> {
    let differs = |index| context.run.term_at(a.id, index) != context.run.term_at(b.id, index);
    let (first, last) = (a.log.first.max(b.log.first), a.log.last.min(b.log.last));
    // Logs that agree at an index also agree before it.
    (first <= last && differs(last)).then(|| first_where(first, last, differs))
}
