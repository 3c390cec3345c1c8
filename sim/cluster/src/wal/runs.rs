//! The entries of a WAL as they lie in the file, including some that later records have replaced.
use super::{Record, Wal};
use crate::log_tail::LogTail;
use crate::observe::entry_view;
use crate::view::{Durability, RunView};
use raft_core::{Entry, Index};
use std::ops::RangeInclusive;
use std::sync::Arc;

/// The number of overwrites whose old entries are kept for views.
const OVERWRITE_LIMIT: usize = 2;

/// The entries that the latest overwrites have removed from the fsynced log, oldest first.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Overwritten(Vec<Arc<[Entry]>>);

impl Overwritten {
    /// Keeps the entries of `log` that a record at `index` is about to replace.
    pub(super) fn keep(&mut self, log: &LogTail, index: Index) {
        if log.get(index).is_none() {
            return;
        }
        if self.0.len() == OVERWRITE_LIMIT {
            self.0.remove(0);
        }
        let old = (index..=log.last()).filter_map(|index| log.get(index));
        self.0.push(old.cloned().collect());
    }

    /// Forgets the latest overwrite that starts at or before `index`, and all earlier ones.
    pub(super) fn forget_through(&mut self, index: Index) {
        if let Some(at) = self.0.iter().rposition(|old| old[0].index <= index) {
            self.0.drain(..=at);
        }
    }
}

impl Wal {
    /// Returns the runs of entries in the order of writing, with those within `range`.
    pub(crate) fn runs(&self, range: &RangeInclusive<Index>) -> Vec<RunView> {
        let mut runs = self.synced_runs(range);
        let received = self.uncommitted_snapshot.as_ref();
        runs.extend(
            received
                .and_then(|it| it.log())
                .map(|log| run_of(log, range)),
        );
        for record in &self.unsynced {
            let Record::Entry(entry) = record else {
                continue;
            };
            if runs.last().is_some_and(|run| entry.index <= run.last) {
                runs.push(RunView {
                    first: entry.index,
                    ..RunView::default()
                });
            }
            let run = runs.last_mut().expect("the fsynced log is a run");
            run.last = entry.index;
            if range.contains(&entry.index) {
                run.entries.push(entry_view(entry, Durability::Written));
            }
        }
        runs
    }

    /// Undoes the overwrites, newest first. Each one has started a run.
    fn synced_runs(&self, range: &RangeInclusive<Index>) -> Vec<RunView> {
        let (mut earlier, mut runs) = (run_of(&self.log, range), Vec::new());
        for old in self.overwritten.0.iter().rev() {
            let first = old[0].index;
            let kept = earlier.entries.partition_point(|entry| entry.index < first);
            runs.push(RunView {
                follows_snapshot: false,
                first,
                last: earlier.last,
                entries: earlier.entries.split_off(kept),
            });
            let shown = old.iter().filter(|entry| range.contains(&entry.index));
            let views = shown.map(|entry| entry_view(entry, Durability::Stored));
            earlier.entries.extend(views);
            earlier.last = old[old.len() - 1].index;
        }
        runs.push(earlier);
        runs.reverse();
        runs
    }
}

fn run_of(log: &LogTail, range: &RangeInclusive<Index>) -> RunView {
    let shown = log.first().max(*range.start())..=log.last().min(*range.end());
    let entries = shown.filter_map(|index| log.get(index));
    RunView {
        follows_snapshot: log.first() > 1,
        first: log.first(),
        last: log.last(),
        entries: entries
            .map(|entry| entry_view(entry, Durability::Stored))
            .collect(),
    }
}
