//! The history of a run: its actions, their outcomes, and the fate of every write.
//!
//! A [`HistoryReader`] records what has happened in each step, without any words. A [`View`] words
//! that record at the step that is shown. Its reasons come from the events, the timeline's journal
//! and `status`.
#![allow(missing_docs, reason = "a name that explains itself needs no comment")]
#![forbid(unsafe_code)]

mod conclusion;
mod copies;
mod effects;
mod fates;
mod happening;
pub mod measurements;
mod operation;
pub mod periods;
mod reasons;
mod repairs;
mod replay;
mod rows;
mod transfers;
mod versions;
mod view;
mod violations;

pub use conclusion::Conclusion;
pub use operation::{Counts, Fate, Operation, OperationId, Verdict};
pub use replay::HistoryReader;
pub use rows::{Row, RowKind};
pub use view::View;

use happening::{Happening, Note};
use imbl::Vector;
use measurements::Measurements;
use periods::Cause;
use replay::Step;
use std::cmp::Ordering;
use std::sync::Arc;
use versions::Versions;
use violations::Violation;

/// The most happenings in one row, which bounds the cost of wording it.
const MAX_MEMBERS: usize = 100;

/// What has happened in the recorded steps of a branch. It answers for any of their positions.
#[derive(Clone, Default)]
pub struct History {
    /// In the order in which they were sent.
    operations: Vector<Operation>,
    /// In order.
    notes: Vector<Note>,
    /// The places in `notes` of the members of each row.
    rows: Vector<Vec<usize>>,
    /// The counts after each step that has changed them.
    counts: Versions<Counts>,
    /// The positions of the actions that found the cluster at rest.
    experiments: Vector<usize>,
    /// The steps with a violation or a lost committed write, unless it repeats an earlier one.
    alarms: Vector<usize>,
    /// The first violation of each invariant. Only that one has a row.
    violations: Vec<Arc<Violation>>,
    /// Why no leader can commit the steady writes, after each step that can have changed that.
    outages: Versions<Option<Cause>>,
    pub measurements: Measurements,
}

impl History {
    pub fn operation(&self, id: OperationId) -> &Operation {
        &self.operations[id]
    }

    /// Returns the number of operations that were sent up to `position`.
    pub fn operations_until(&self, position: usize) -> usize {
        count_while(&self.operations, |it| it.position <= position)
    }

    pub fn counts_at(&self, position: usize) -> Counts {
        self.counts.at(position).copied().unwrap_or_default()
    }

    fn outage_at(&self, position: usize) -> Option<&Cause> {
        self.outages.at(position)?.as_ref()
    }

    /// Returns the number of rows that start at or before `position`.
    pub fn rows_until(&self, position: usize) -> usize {
        count_while(&self.rows, |members| self.notes[members[0]].position <= position)
    }

    /// Returns the first action of the experiment that ends at `position`, or 0 if there is none.
    pub fn experiment_start(&self, position: usize) -> usize {
        last_until(&self.experiments, position).unwrap_or(0)
    }

    /// Returns the latest step up to `position` that has violated an invariant or lost a committed
    /// write. The same news again does not count until the user has acted.
    pub fn latest_alarm(&self, position: usize) -> Option<usize> {
        last_until(&self.alarms, position)
    }

    fn notes_between(&self, first: usize, last: usize) -> impl DoubleEndedIterator<Item = &Note> {
        let start = count_while(&self.notes, |it| it.position < first);
        let end = count_while(&self.notes, |it| it.position <= last);
        (start..end).map(|at| &self.notes[at])
    }

    /// Adds the happenings of one step. If they repeat the last rows, they join those, so that many
    /// writes which are doomed at once take only two rows.
    fn add_step(&mut self, step: &Step, happenings: Vec<Happening>) {
        let (position, at_ms) = (step.position, step.lab.now_ms());
        let notes = happenings.into_iter().map(|happening| Note { position, at_ms, happening });
        let notes = Vec::from_iter(notes);
        // A violation's row keeps its first step, so no row before it can move past that.
        let is_violation = |it: &Note| matches!(it.happening, Happening::Violation(_));
        let repeats_rows = |first_row: &usize| {
            let mut rows = (*first_row..).zip(&notes);
            rows.all(|(row, it)| !is_violation(it) && self.can_join(step, row, it))
        };
        let first_repeated = self.rows.len().checked_sub(notes.len()).filter(repeats_rows);
        for (offset, note) in notes.into_iter().enumerate() {
            if let Happening::Violation(invariant) = note.happening {
                if self.violations.iter().any(|it| it.invariant == invariant) {
                    self.notes.push_back(note);
                    continue;
                }
                self.violations.push(Arc::new(Violation::new(step, invariant)));
            }
            let row = match first_repeated {
                Some(first) => Some(first + offset),
                None => self.rows.len().checked_sub(1).filter(|it| self.can_join(step, *it, &note)),
            };
            match row {
                Some(row) => self.rows[row].push(self.notes.len()),
                None => self.rows.push_back(vec![self.notes.len()]),
            }
            self.notes.push_back(note);
        }
    }

    /// A row has one step, its last, so its claims must still hold there for the earlier members.
    fn can_join(&self, step: &Step, row: usize, note: &Note) -> bool {
        let members = Vec::from_iter(self.rows[row].iter().map(|at| &self.notes[*at]));
        let (happening, last) = (&note.happening, members[members.len() - 1]);
        // What the cluster does between two actions can decide their fates.
        if happening.is_action() && note.position > last.position + 1 {
            return false;
        }
        let is_listed = |id| members.iter().any(|it| it.happening.operation() == Some(id));
        members.len() < MAX_MEMBERS
            && members[0].happening.is_like(happening)
            && !happening.operation().is_some_and(is_listed)
            && happening.holds_after(step, &rows::nodes_of(&members))
    }
}

fn last_until(positions: &Vector<usize>, end: usize) -> Option<usize> {
    let count = count_while(positions, |position| *position <= end);
    Some(positions[count.checked_sub(1)?])
}

/// Returns the number of items that satisfy `test`. They must come before all others.
fn count_while<T: Clone>(items: &Vector<T>, test: impl Fn(&T) -> bool) -> usize {
    let order = |it: &T| if test(it) { Ordering::Less } else { Ordering::Greater };
    items.binary_search_by(order).unwrap_or_else(|count| count)
}

/// The first and the last millisecond of some virtual time.
pub type Period = (u64, u64);
