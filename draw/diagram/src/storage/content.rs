//! The three rows of an opened lane: `unstable`, `Storage` and the WAL.
mod moves;

use crate::content::entries::{self, Entry, Snapshot};
use crate::content::labels;
use crate::content::meaning::Meaning;
use crate::content::style::Tone;
use crate::content::values::Value;
use crate::context::Context;
use crate::demand::index_set::Span;
use crate::logs::content::deleted::cause;
use crate::request::layers::Layer;
use causes::why::Variable;
use cluster::event::TruncateReason;
use cluster::view::{Durability, EntryView, NodeView, PlacesView, RunView, WalRecordView};
use i18n::{Key, args, keys};
use raft_core::{Index, NONE, NodeId, Term};

pub(crate) use moves::{Move, MoveKind};

/// The numbers of the rows. A repeated index starts a further row of the WAL.
pub(crate) const UNSTABLE: usize = 0;
pub(crate) const STORAGE: usize = 1;
pub(crate) const WAL: usize = 2;
/// This many entries at the end of each row are read for the captions and for screen readers.
const MAX_READ: Index = 12;

pub(crate) struct Places {
    pub rows: Vec<Row>,
    /// The indexes at which `unstable` overrides the other rows, if those have other entries there.
    pub shadow: Option<Span>,
    /// The first index at which the log differs from `Storage`.
    pub replaced_from: Option<Index>,
    /// For example `WAL 1–3`.
    pub wal: String,
    /// The definition of the WAL.
    pub wal_value: Value,
    /// The HardState in the WAL, longest wording first. It has none if its layer is left out.
    pub hard_state: Vec<String>,
    /// What the step has moved from one row to another.
    pub moved: Option<Move>,
    /// False while a question is open.
    pub has_verdicts: bool,
}

#[derive(Default)]
pub(crate) struct Row {
    /// The first and the last index. In an empty row, the last is one less than the first.
    pub span: Span,
    pub snapshot: Option<Snapshot>,
    /// The entries that are drawn after `span`: those that were lost in a crash, or a torn record.
    pub remains: Vec<(Entry, State)>,
    /// Longest wording first.
    pub caption: Vec<String>,
    pub is_bad: bool,
    /// The last entries of the row, at most `MAX_READ`.
    pub tail: Vec<(Entry, State)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum State {
    Current,
    /// The log has a different entry at this index, or none.
    Stale,
    Lost,
    Torn,
}

impl Places {
    pub(crate) fn new(context: &Context, node: &NodeView) -> Option<Self> {
        if !context.is_opened(node) {
            return None;
        }
        let view = context.run.places(node.id)?;
        let row = |(number, run): (usize, &RunView)| Row {
            span: (run.first, run.last),
            snapshot: snapshot(context, node, number, run),
            tail: entries(context, node, number, (run.last.saturating_sub(MAX_READ - 1), run.last)),
            ..Row::default()
        };
        let mut places = Places {
            rows: runs(&view).enumerate().map(row).collect(),
            shadow: None,
            replaced_from: if view.unstable.follows_snapshot {
                Some(1)
            } else {
                context.run.storage(node).stale.first().map(|entry| entry.index)
            },
            wal_value: Value::without_causes(context, node.id, Meaning::Wal),
            wal: format!("WAL {}", range_of_wal(context, &view)),
            hard_state: if context.shows(Layer::HardState) {
                hard_state(context, node)
            } else {
                Vec::new()
            },
            moved: None,
            has_verdicts: context.disclosure.verdicts,
        };
        places.add_torn_record(context, &view);
        // A question can ask what `unstable`, `Storage` or the WAL holds. The captions would answer
        // it, and so would the move and the shadow over the entries that `unstable` overrides.
        if places.has_verdicts {
            places.moved = Move::of_step(context, node, &places.rows);
            places.shadow = shadow_start(&view).and_then(|first| places.shadow_from(first));
            places.explain_memory(context, node);
            places.explain_disk(context, node);
        }
        Some(places)
    }

    /// Returns the last index at which a row has a cell or a snapshot.
    pub(crate) fn last_index(&self) -> Index {
        self.rows.iter().map(Row::last_index).max().unwrap_or(0)
    }

    /// Returns the indexes at which the rows differ.
    pub(crate) fn open_span(&self) -> Span {
        let ends = self.rows[STORAGE..].iter().filter(|row| row.span.1 > 0).map(|it| it.span.1 + 1);
        let starts = self.rows[WAL + 1..].iter().map(|row| row.span.0);
        let unstable = Some(self.rows[UNSTABLE].span).filter(|(first, last)| first <= last);
        let first = ends.chain(starts).chain(unstable.map(|(first, _)| first)).min();
        (first.unwrap_or(1), self.last_index())
    }

    fn shadow_from(&self, first: Index) -> Option<Span> {
        let mut below = self.rows[STORAGE..].iter().flat_map(|row| &row.tail);
        let differs = below.any(|(entry, state)| entry.index >= first && *state == State::Stale);
        differs.then(|| (first, self.last_index()))
    }

    fn add_torn_record(&mut self, context: &Context, view: &PlacesView) {
        let Some(id) = view.torn else { return };
        if self.rows.last().is_some_and(|row| id.index <= row.span.1) {
            self.rows.push(Row { span: (id.index, id.index - 1), ..Row::default() });
        }
        let args = args![index = id.index, term = id.term];
        let title = context.fill(keys::PICTURE_PLACES_TORN_TITLE, args);
        let entry = Entry { index: id.index, term: id.term, title, ..Entry::default() };
        self.rows.last_mut().expect("the WAL has a row").remains.push((entry, State::Torn));
    }

    fn explain_memory(&mut self, context: &Context, node: &NodeView) {
        if let Some((index, _)) = self.shadow {
            let keys = [keys::PICTURE_PLACES_SHADOW, keys::PICTURE_PLACES_SHADOW_SHORT];
            self.rows[STORAGE].caption = keys.map(|key| context.fill(key, args![index])).to_vec();
        } else if !node.up {
            self.rows[STORAGE].caption = texts(context, &[keys::PICTURE_PLACES_DOWN]);
        }
        let Some(removal) = context.run.struck(node.id).map(|it| &*it.removal) else { return };
        let row = &mut self.rows[UNSTABLE];
        match (&removal.reason, &removal.entries[..]) {
            (TruncateReason::Crash, lost @ [first, ..]) if first.index > node.log.last => {
                let lost = lost.iter().map(|it| (Entry::plain(context, node.id, it), State::Lost));
                row.remains = lost.collect();
                (row.caption, row.is_bad) = (cause(context, removal), true);
            }
            (TruncateReason::Conflict { .. }, old @ [first, ..]) if row.span.0 <= row.span.1 => {
                let what = match old {
                    [only] => entries::command(context, node.id, only),
                    _ => labels::entries(context.locale, first.index, removal.last),
                };
                row.caption = vec![context.fill(keys::PICTURE_PLACES_REPLACED, args![what])];
            }
            _ => {}
        }
    }

    fn explain_disk(&mut self, context: &Context, node: &NodeView) {
        let last = self.rows.len() - 1;
        for (number, row) in self.rows.iter_mut().enumerate().skip(WAL) {
            let is_torn = number == last && node.host.wal_torn;
            let keys: &[Key] = match row.tail.last() {
                _ if is_torn => &[
                    keys::PICTURE_PLACES_TORN,
                    keys::PICTURE_STRUCK_TORN,
                    keys::PICTURE_STRUCK_TORN_SHORT,
                ],
                Some((_, State::Stale)) if number < last => {
                    &[keys::PICTURE_PLACES_OVERWRITTEN, keys::PICTURE_STRUCK_REPLACED]
                }
                Some((_, State::Stale)) => {
                    &[keys::PICTURE_PLACES_STALE, keys::PICTURE_PLACES_STALE_SHORT]
                }
                Some((entry, _)) if !entry.is_synced => {
                    &[keys::PICTURE_DURABLE_WRITTEN, keys::PICTURE_DURABLE_WRITTEN_SHORT]
                }
                Some((entry, _)) if node.up && entry.index >= node.log.unstable_offset => {
                    &[keys::PICTURE_DURABLE_SYNCED, keys::PICTURE_VALUE_ON_DISK]
                }
                _ => continue,
            };
            row.caption = texts(context, keys);
            row.is_bad = is_torn || row.tail.last().is_some_and(|it| it.1 == State::Stale);
        }
    }
}

impl Row {
    /// Returns the last index at which the row has a cell or a snapshot, or 0 if it is empty.
    pub(crate) fn last_index(&self) -> Index {
        match self.remains.last() {
            Some((entry, _)) => entry.index,
            None if self.span.0 <= self.span.1 || self.snapshot.is_some() => self.span.1,
            None => 0,
        }
    }

    pub(crate) fn tone(&self) -> Tone {
        if self.is_bad { Tone::Bad } else { Tone::Neutral }
    }
}

pub(crate) fn name(row: usize) -> &'static str {
    ["unstable", "Storage", "WAL"][row.min(WAL)]
}

fn texts(context: &Context, keys: &[Key]) -> Vec<String> {
    keys.iter().map(|key| context.text(*key)).collect()
}

fn runs(view: &PlacesView) -> impl Iterator<Item = &RunView> {
    [&view.unstable, &view.storage].into_iter().chain(&view.wal)
}

/// Returns the first index that raft reads from `unstable`, or `None` if `unstable` is empty.
fn shadow_start(view: &PlacesView) -> Option<Index> {
    let RunView { follows_snapshot, first, last, .. } = view.unstable;
    if follows_snapshot { Some(1) } else { (first <= last).then_some(first) }
}

/// Returns the entries of a row within `span`.
pub(crate) fn entries(
    context: &Context,
    node: &NodeView,
    row: usize,
    (first, last): Span,
) -> Vec<(Entry, State)> {
    let view = context.run.entries.places(node.id, first..=last).unwrap_or_default();
    let Some(run) = runs(&view).nth(row) else {
        return Vec::new();
    };
    let later = view.wal.iter().skip(row.saturating_sub(STORAGE));
    let overwritten_from = later.map(|it| if it.follows_snapshot { 1 } else { it.first }).min();
    let is_in_log =
        |entry: &EntryView| context.run.term_at(node.id, entry.index) == Some(entry.term);
    let is_stale = |entry: &EntryView| {
        let is_overwritten = row >= WAL && overwritten_from.is_some_and(|it| it <= entry.index);
        let is_overridden =
            shadow_start(&view).is_some_and(|it| it <= entry.index) && !is_in_log(entry);
        context.disclosure.verdicts && (is_overwritten || is_overridden)
    };
    let place = name(row);
    let entry = |view: &EntryView| {
        let (index, term, value) =
            (view.index, view.term, entries::describe(context, node.id, view));
        let watch = context.watch(node.id, Variable::Entry(index));
        let entry = Entry {
            is_hatched: row == UNSTABLE,
            is_synced: row < WAL || view.durability == Durability::Stored,
            watch: watch.filter(|_| is_in_log(view)),
            title: context.fill(keys::PICTURE_PLACES_TITLE, args![place, index, term, value]),
            ..Entry::plain(context, node.id, view)
        };
        (entry, if is_stale(view) { State::Stale } else { State::Current })
    };
    run.entries.iter().map(entry).collect()
}

fn snapshot(context: &Context, node: &NodeView, row: usize, run: &RunView) -> Option<Snapshot> {
    if !run.follows_snapshot {
        return None;
    }
    // `unstable` might already have dropped the entries after its snapshot, so its first index does
    // not give the snapshot's index.
    let index = if row == UNSTABLE { node.log.snapshot.0 } else { run.first - 1 };
    let is_current = index == node.log.snapshot.0;
    let snapshot = if is_current { entries::snapshot_index(node) } else { index };
    Some(Snapshot::covering(context, index, snapshot, row == UNSTABLE))
}

/// Returns the indexes that a replay of all written records would give.
fn range_of_wal(context: &Context, view: &PlacesView) -> String {
    let start = view.wal.iter().rfind(|run| run.follows_snapshot).map_or(1, |run| run.first);
    match view.wal.last() {
        Some(run) if start <= run.last => format!("{start}–{}", run.last),
        _ => context.text(keys::PICTURE_VALUE_NONE),
    }
}

/// Describes the fsynced HardState, which would survive a crash, and any fields that a later,
/// unsynced record changes.
fn hard_state(context: &Context, node: &NodeView) -> Vec<String> {
    let fields = |(term, vote, commit): (Term, NodeId, Index)| {
        let vote =
            if vote == NONE { context.text(keys::PICTURE_VALUE_NONE) } else { labels::node(vote) };
        [format!("Term {term}"), format!("Vote {vote}"), format!("Commit {commit}")]
    };
    let written = node.host.wal_records.iter().rev().find_map(|record| match *record {
        (WalRecordView::HardState { term, vote, commit }, false) => Some((term, vote, commit)),
        _ => None,
    });
    let synced = fields(node.host.synced_hard_state);
    let unsynced = written.into_iter().flat_map(fields).filter(|field| !synced.contains(field));
    let unsynced = Vec::from_iter(unsynced).join(", ");
    let text = synced.join(", ");
    let named = context.fill(keys::WORD_LABELLED, args![name = "HardState", text = text]);
    let mut wordings = vec![named, text];
    if !unsynced.is_empty() {
        let with_unsynced =
            |text: &String| context.fill(keys::PICTURE_PLACES_UNSYNCED, args![text, unsynced]);
        wordings = wordings.iter().map(with_unsynced).chain(wordings.iter().cloned()).collect();
    }
    wordings
}
