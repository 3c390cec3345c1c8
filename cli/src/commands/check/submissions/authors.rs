//! Points out submissions of the same student, and submissions that claim the same email or ID.
use super::Row;
use crate::class_list::{Author, Student};
use std::collections::BTreeMap;

/// Marks the rows of each entry that has the email or ID of an entry with a different name.
pub(super) fn note_conflicts(students: &[Student], authors: &[Author], entries: &mut [Vec<Row>]) {
    for (author, rows) in authors.iter().zip(entries) {
        if let Author::SharesKeyWith(other) = *author {
            let Student { name, line, .. } = &students[other];
            for row in rows {
                row.dispute(&format!("same email or ID as {name} on line {line}"));
            }
        }
    }
}

/// Adds a note such as `submission 1 of 2` to the rows of each student who has several entries.
pub(super) fn note_repeats(entries: &mut [Vec<Row>]) {
    let mut by_student: BTreeMap<usize, Vec<&mut Vec<Row>>> = BTreeMap::new();
    for rows in entries {
        if let Some(student) = rows[0].student {
            by_student.entry(student).or_default().push(rows);
        }
    }
    for entries in by_student.into_values().filter(|it| it.len() > 1) {
        let count = entries.len();
        for (number, rows) in (1..).zip(entries) {
            for row in rows {
                row.graded.note(&format!("submission {number} of {count}"));
            }
        }
    }
}
