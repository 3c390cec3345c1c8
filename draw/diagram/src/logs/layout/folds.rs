//! Chooses the entries to fold.

use super::arrangement::{Arrangement, CellSize, FOLDINGS, Folding};
use super::columns::{Cell, Columns};
use crate::demand::Demand;
use crate::demand::boundaries::Boundaries;
use crate::demand::index_set::{IndexSet, Span};
use raft_core::Index;

/// A click on a fold shows this many of its entries, even if the log then scrolls sideways.
const MIN_EXPANDED: Index = 2;

/// The horizontal space that an arrangement leaves for the logs.
#[derive(Clone, Copy)]
pub(super) struct LogRoom<'a> {
    pub demand: &'a Demand,
    pub arrangement: Arrangement,
    /// The x coordinates of the left and the right end.
    pub ends: (i32, i32),
}

impl LogRoom<'_> {
    /// Returns the columns that decide whether the arrangement fits. On a card their folds are
    /// already split at the boundaries. In free play they are not, because the boundaries change
    /// with every message and the lanes would jump.
    pub(super) fn reserved_columns(self) -> Columns {
        let kept = self.kept(self.arrangement.folding);
        self.columns_with(self.cell(), &kept, &self.demand.log.reserved)
    }

    /// Returns the columns to draw, with the folds split at every boundary. If that needs more
    /// width, it folds more entries, then drops the commands and narrows the cells, and finally
    /// overflows so that the pane scrolls sideways. `expanded` is a fold that the user has clicked.
    pub(super) fn columns(self, expanded: Option<Span>) -> Columns {
        let foldings = FOLDINGS.into_iter().skip_while(|it| *it != self.arrangement.folding);
        let (log, choices) = (&self.demand.log, Vec::from_iter(foldings.map(|it| self.kept(it))));
        // A series of pictures has the same folds, if there is room for all their boundaries.
        let shared = (self.demand.rules.shares_columns)
            .then(|| self.first_that_fits(&choices, &log.reserved));
        let own = || self.first_that_fits(&choices, &log.boundaries);
        let usual = shared.filter(Columns::fits).unwrap_or_else(own);
        match expanded {
            Some(span) if usual.fold_at(span.1).is_some() => self.expanding(span),
            _ => usual,
        }
    }

    /// Adds the entries that were appended since a repair's columns were `planned`. Their folds end
    /// at the boundaries if there is room for that.
    pub(super) fn with_later_entries(self, planned: &Columns) -> Columns {
        let log = &self.demand.log;
        let later = |kept: &IndexSet| {
            let mut kept = kept.clone();
            kept.add_span((1, planned.last_entry));
            kept.gaps(log.last_entry)
        };
        let choices = [log.boundaries.split(later(&log.essential)), later(&IndexSet::default())];
        let fitting = choices.iter().find_map(|runs| planned.extended(log, runs));
        fitting.unwrap_or_else(|| planned.with_final_fold(log))
    }

    /// Unfolds as many entries at the end of a range as fit.
    fn expanding(self, (first, last): Span) -> Columns {
        let capacity = ((self.ends.1 - self.ends.0) / self.at_most(CellSize::Small).pitch) as Index;
        let window = |count: Index| {
            let mut kept = self.kept(Folding::AllButNewest);
            kept.add_span((last.saturating_sub(count - 1).max(first), last));
            kept
        };
        let counts = (MIN_EXPANDED..=capacity.max(MIN_EXPANDED)).rev();
        self.first_that_fits(&Vec::from_iter(counts.map(window)), &self.demand.log.boundaries)
    }

    /// Tries each set of indexes to leave unfolded, and then all sets again with narrower cells.
    /// Returns the last attempt if none fits.
    fn first_that_fits(self, choices: &[IndexSet], boundaries: &Boundaries) -> Columns {
        let mut last = None;
        for cell in [self.cell(), self.at_most(CellSize::Small), self.at_most(CellSize::Slim)] {
            for kept in choices {
                let columns = self.columns_with(cell, kept, boundaries);
                if columns.fits() {
                    return columns;
                }
                last = Some(columns);
            }
        }
        last.expect("there is a choice")
    }

    fn cell(self) -> Cell {
        Cell::new(self.arrangement, self.demand.digits)
    }

    /// Returns a cell of at most this size, without a command. Its height is unchanged, so that no
    /// row moves.
    fn at_most(self, size: CellSize) -> Cell {
        let cell = self.arrangement.cell.min(size);
        let arrangement = Arrangement { cell, widening: 0, ..self.arrangement };
        Cell { height: self.cell().height, ..Cell::new(arrangement, self.demand.digits) }
    }

    /// Returns the indexes that `folding` leaves unfolded.
    fn kept(self, folding: Folding) -> IndexSet {
        let log = &self.demand.log;
        let keeps_command = log.keeps_commands && self.arrangement.cell.has_command();
        match folding {
            Folding::Usual if self.demand.rules.is_tight && !keeps_command => {
                IndexSet::of((log.compacted + 1, log.last_entry))
            }
            Folding::Usual | Folding::Settled => log.unsettled.clone(),
            Folding::Inessential => log.essential.clone(),
            Folding::AllButNewest => IndexSet::of((log.last_entry, log.last_entry)),
        }
    }

    /// The compacted indexes may be folded even if they are `kept`.
    fn columns_with(self, cell: Cell, kept: &IndexSet, boundaries: &Boundaries) -> Columns {
        if let Some(composition) = &self.demand.composition {
            return Columns::with_folds(self.demand, cell, &composition.folds, self.ends);
        }
        let log = &self.demand.log;
        let mut runs = kept.gaps(log.last_entry);
        runs.retain(|(_, last)| *last > log.compacted);
        match runs.first_mut() {
            Some((first, _)) if *first <= log.compacted + 1 => *first = 1,
            _ if log.compacted > 0 => runs.insert(0, (1, log.compacted)),
            _ => {}
        }
        Columns::new(self.demand, cell, &boundaries.split(runs), self.ends)
    }
}
