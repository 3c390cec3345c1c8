//! The history of a run: its actions, their outcomes, and the fate of every write.

mod conclusion;
mod copies;
mod fates;
mod happening;
mod operation;
mod repairs;
mod replay;
mod rest;
mod rows;
mod wording;

pub use conclusion::Conclusion;
pub use operation::{Counts, Fate, Loss, Operation, OperationId, Verdict, Whereabouts};
pub use replay::HistoryReader;
pub use rest::is_at_rest;
pub use rows::{Row, RowKind};

use happening::{Happening, Note};
use imbl::Vector;
use std::cmp::Ordering;

/// What has happened in the recorded steps of a branch. It answers for any of their positions.
#[derive(Clone, Default)]
pub struct History {
    /// In the order in which they were sent.
    operations: Vector<Operation>,
    /// In order.
    notes: Vector<Note>,
    /// The place in `notes` at which each row starts.
    row_starts: Vector<usize>,
    /// The counts after each step that has changed them.
    counts: Vector<(usize, Counts)>,
    /// The positions of the actions that found the cluster at rest.
    experiments: Vector<usize>,
}

impl History {
    pub fn operation(&self, id: OperationId) -> &Operation {
        &self.operations[id]
    }

    /// Returns the number of writes and reads that were sent up to `position`.
    pub fn operations_until(&self, position: usize) -> usize {
        count_while(&self.operations, |it| it.position <= position)
    }

    pub fn counts_at(&self, position: usize) -> Counts {
        let count = count_while(&self.counts, |(at, _)| *at <= position);
        count.checked_sub(1).map(|last| self.counts[last].1).unwrap_or_default()
    }

    fn notes_until(&self, position: usize) -> usize {
        count_while(&self.notes, |it| it.position <= position)
    }

    fn add(&mut self, position: usize, happening: Happening) {
        if !self.continues_last_row(&happening) {
            self.row_starts.push_back(self.notes.len());
        }
        self.notes.push_back(Note { position, happening });
    }
}

/// Returns the number of items that satisfy `test`. They must come before all others.
fn count_while<T: Clone>(items: &Vector<T>, test: impl Fn(&T) -> bool) -> usize {
    let order = |it: &T| if test(it) { Ordering::Less } else { Ordering::Greater };
    items.binary_search_by(order).unwrap_or_else(|count| count)
}
