//! Finds each submission's student without an assignment, and numbers repeated submissions.
use super::row::{Row, Slot};
use crate::class_list::{Author, Identity, Order, Student};
use std::collections::{BTreeMap, BTreeSet};

/// Gives the rows of each entry to its author. An entry without a certain author might belong to
/// any student who has its name, email or ID.
pub(super) fn assign(students: &[Student], authors: &[Author], entries: &mut [Vec<Row>]) {
    let identities = Vec::from_iter(students.iter().map(Identity::new));
    for ((identity, author), rows) in identities.iter().zip(authors).zip(&mut *entries) {
        let student = author.number();
        let possible = student.map(|it| vec![it]).unwrap_or_else(|| {
            let others = identities.iter().zip(authors);
            let similar = others.filter(|(other, _)| identity.might_be(other));
            similar.filter_map(|(_, author)| author.number()).collect()
        });
        for row in rows {
            (row.student, row.task) = (student, Some(0));
            if !row.graded.is_certainly_rejected() {
                row.claims.extend(possible.iter().map(|&student| Slot { student, task: 0 }));
            }
        }
    }
    claim_for_partners(students, &identities, entries);
}

/// Lets each link claim the task of a student who has no link, but is named in the link's row.
fn claim_for_partners(students: &[Student], identities: &[Identity], entries: &mut [Vec<Row>]) {
    let answered = BTreeSet::from_iter(entries.iter().flatten().flat_map(|row| row.claims.clone()));
    let slots =
        identities.iter().zip(&*entries).filter_map(|(it, rows)| Some((it, rows[0].slot()?)));
    let unanswered = Vec::from_iter(slots.filter(|(_, slot)| !answered.contains(slot)));
    for ((student, author), rows) in students.iter().zip(identities).zip(entries) {
        let cells = student.mentions();
        let partners = unanswered.iter().filter(|(other, _)| {
            !other.is_namesake_of(author) && cells.iter().any(|cell| other.is_mentioned_in(cell))
        });
        let claims = Vec::from_iter(partners.map(|(_, slot)| *slot));
        for row in rows.iter_mut().filter(|row| !row.graded.is_certainly_rejected()) {
            row.claims.extend(&claims);
        }
    }
}

/// Marks the rows of each entry that cannot be told apart from another student's entry.
pub(super) fn note_conflicts(students: &[Student], authors: &[Author], entries: &mut [Vec<Row>]) {
    for (author, rows) in authors.iter().zip(entries) {
        let remark = match *author {
            Author::Student(_) => continue,
            Author::SharesKeyWith(other) => {
                let Student { name, line, .. } = &students[other];
                let other = format!("{name} on line {line}");
                rows.iter_mut().for_each(|row| row.shares_key_with = Some(other.clone()));
                format!("same email or ID as {other}")
            }
            Author::OneOfNamesakes => "several students have this name; add an email or ID".into(),
        };
        rows.iter_mut().for_each(|row| row.dispute(&remark));
    }
}

/// Adds a note such as `submission 1 of 2` if a student has several entries for one task. If the
/// `orders` disagree, the numbers follow the lines.
pub(super) fn note_repeats(orders: &[Order], entries: &mut [Vec<Row>]) {
    let mut by_slot: BTreeMap<Slot, BTreeMap<usize, Vec<&mut Row>>> = BTreeMap::new();
    for (entry, rows) in entries.iter_mut().enumerate() {
        for row in rows {
            if let Some(slot) = row.slot() {
                by_slot.entry(slot).or_default().entry(entry).or_default().push(row);
            }
        }
    }
    for entries in by_slot.into_values().filter(|it| it.len() > 1) {
        let mut entries = Vec::from_iter(entries.into_values());
        let count = entries.len();
        for number in 1..=count {
            let lines = Vec::from_iter(entries.iter().filter_map(|rows| rows[0].line));
            let firsts = Vec::from_iter(orders.iter().map(|order| order.first(&lines)));
            let is_first = |line: &usize| firsts.iter().all(|first| *first == Some(*line));
            let first = lines.iter().position(is_first).unwrap_or(0);
            for row in entries.remove(first) {
                row.graded.note(&format!("submission {number} of {count}"));
            }
        }
    }
}
