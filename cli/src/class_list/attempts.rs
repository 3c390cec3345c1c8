//! Reads a column that numbers each student's attempts. An LMS records these numbers, but in a form
//! the students type them.
use super::columns::is_among;
use super::order::{Attempts, Times};
use super::{ClassList, ColumnLetter, authors};
use std::cmp::Ordering;

const ATTEMPT_HEADINGS: &str = "attempt,attempt number,attempt no,versuch";

impl ClassList {
    pub(super) fn attempt_column(&self) -> Option<ColumnLetter> {
        self.columns().find(|&column| {
            is_among(self.heading(column), ATTEMPT_HEADINGS)
                && self.filled_cells(column).any(|(_, cell)| cell.parse::<u32>().is_ok())
        })
    }

    pub(super) fn attempts(&self) -> Attempts {
        let cells = self.attempt_column().into_iter().flat_map(|it| self.filled_cells(it));
        cells.filter_map(|(student, cell)| Some((student.line, cell.parse().ok()?))).collect()
    }

    /// Whether a student's attempt has an earlier time than an attempt with a lower number.
    pub(super) fn attempts_contradict(&self, times: &Times) -> bool {
        let attempts = self.attempts();
        if attempts.is_empty() {
            return false;
        }
        let entries = self.students.iter().zip(authors(&self.students));
        let entries = Vec::from_iter(entries.filter_map(|(entry, author)| {
            Some((author.number(), attempts.get(&entry.line)?, times.get(&entry.line)?))
        }));
        entries.iter().any(|(author, attempt, time)| {
            entries.iter().any(|(other_author, other_attempt, other_time)| {
                author == other_author
                    && attempt > other_attempt
                    && time.compare(other_time) == Some(Ordering::Less)
            })
        })
    }
}
