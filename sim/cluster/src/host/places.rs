//! Builds the view of a host's `unstable`, `Storage` and WAL.
use super::Host;
use crate::observe::entry_view;
use crate::view::{EntryView, PlacesView, RunView};
use raft_core::{Entry, Index, NO_LIMIT, Storage};
use std::ops::RangeInclusive;

impl Host {
    /// Returns the bounds of the three places, with their entries within `range`.
    pub(crate) fn places(&self, range: RangeInclusive<Index>) -> PlacesView {
        let mut places = PlacesView {
            wal: self.wal.runs(&range),
            torn: self.wal.torn_entry(),
            ..PlacesView::default()
        };
        let Some(raw) = self.raw() else {
            return places;
        };
        let unstable = raw.raft().log().unstable();
        places.unstable = RunView {
            follows_snapshot: unstable.snapshot().is_some(),
            first: unstable.offset(),
            last: unstable.offset() + unstable.entries().len() as Index - 1,
            entries: self.views_within(unstable.entries(), &range),
        };
        let storage = raw.storage();
        let first = storage.first_index().unwrap_or(1);
        let last = storage.last_index().unwrap_or(0);
        let (start, end) = (first.max(*range.start()), last.min(*range.end()));
        let mut entries = Vec::new();
        if start <= end {
            let stored = storage.entries(start, end + 1, NO_LIMIT);
            entries = self.views_within(&stored.unwrap_or_default(), &range);
        }
        places.storage = RunView {
            follows_snapshot: first > 1,
            first,
            last,
            entries,
        };
        places
    }

    /// Iterates over the entries that wait in the inbox, for a write to the WAL or for an fsync.
    pub(crate) fn waiting_entries(&self) -> impl Iterator<Item = &Entry> {
        let received = self.inbox.iter().flat_map(|(it, _)| it.entries.iter());
        let jobs = self.process.iter().flat_map(|it| it.jobs.iter().flatten());
        received
            .chain(jobs.flat_map(|job| job.entries()))
            .chain(self.wal.unsynced_entries())
    }

    fn views_within(&self, entries: &[Entry], range: &RangeInclusive<Index>) -> Vec<EntryView> {
        let start = entries.partition_point(|entry| entry.index < *range.start());
        let within = entries[start..]
            .iter()
            .take_while(|entry| entry.index <= *range.end());
        within
            .map(|entry| entry_view(entry, self.wal.durability(entry.index, entry.term)))
            .collect()
    }
}
