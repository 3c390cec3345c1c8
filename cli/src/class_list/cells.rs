//! The cells of a student's row, and the names of their columns.
use super::links::{self, Found};
use super::records::Record;
use std::fmt;
use std::str::FromStr;

const LETTERS: usize = 26;

/// The longest name of a column. Three letters would be mistaken for a date order such as `dmy`.
const MAX_NAME_LENGTH: usize = 2;

#[derive(Clone, Debug)]
pub(super) struct Cell {
    pub text: String,
    /// The links that start in this cell. An unquoted practice link continues in the next cells.
    pub links: Vec<Found>,
    /// Whether the heading says that the cell has the student's own name, mail address or ID.
    pub is_identifying: bool,
}

impl Cell {
    /// Returns the cells of a record, including the empty ones at its end.
    pub(super) fn of_record(record: &Record<'_>) -> Vec<Self> {
        let cell = |at: usize| Self {
            text: record.cells.get(at).cloned().unwrap_or_default(),
            links: Vec::new(),
            is_identifying: false,
        };
        let mut cells = Vec::from_iter((0..record.cell_ends.len()).map(cell));
        for link in links::find(record.text) {
            let at = record.cell_ends.partition_point(|end| *end <= link.range.start);
            cells[at].links.push(link);
        }
        cells
    }
}

/// The index of a column, which is written as in a spreadsheet: `A`, `B`, …, `AA`. Unlike a
/// heading, a letter is unique and needs no quotes in any shell.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ColumnLetter(pub(super) usize);

impl FromStr for ColumnLetter {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let is_letters = text.bytes().all(|byte| byte.is_ascii_alphabetic());
        if !is_letters || !(1..=MAX_NAME_LENGTH).contains(&text.len()) {
            return Err(
                "expected the letter that a spreadsheet shows above the column, such as `D`",
            );
        }
        let digits = text.bytes().map(|byte| usize::from(byte.to_ascii_uppercase() - b'A') + 1);
        Ok(Self(digits.fold(0, |number, digit| number * LETTERS + digit) - 1))
    }
}

impl fmt::Display for ColumnLetter {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(prefix) = (self.0 / LETTERS).checked_sub(1) {
            Self(prefix).fmt(f)?;
        }
        write!(f, "{}", char::from(b'A' + (self.0 % LETTERS) as u8))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn columns_have_the_names_that_a_spreadsheet_shows() {
        for (index, name) in [(0, "A"), (25, "Z"), (26, "AA"), (52, "BA"), (701, "ZZ")] {
            assert_eq!(ColumnLetter(index).to_string(), name);
            assert_eq!(name.to_lowercase().parse(), Ok(ColumnLetter(index)));
        }
    }
}
