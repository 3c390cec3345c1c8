//! Decides which link counts for a task under one reading. The first link that is not refused does,
//! so the points are certain if it is known whose link that is, and what it scores.
use super::super::grade::Flaw;
use super::super::row::{Row, Slot};
use crate::class_list::Order;
use std::collections::BTreeMap;
use std::ops::RangeInclusive;

/// The rows of each task of each student.
#[derive(Default)]
pub(super) struct RowsBySlot<'a> {
    /// The rows that were handed in for a task, or that say that it is missing.
    own: BTreeMap<Slot, Vec<&'a Row>>,
    /// The rows that might count for a task.
    claims: BTreeMap<Slot, Vec<&'a Row>>,
}

impl<'a> RowsBySlot<'a> {
    pub(super) fn new(rows: &'a [Row]) -> Self {
        let mut index = Self::default();
        for row in rows {
            if let Some(slot) = row.slot() {
                index.own.entry(slot).or_default().push(row);
            }
            for slot in &row.claims {
                index.claims.entry(*slot).or_default().push(row);
            }
        }
        index
    }

    /// Returns the row that counts for each task of a student, or else what has to be corrected.
    pub(super) fn counted(&self, student: usize, order: &Order) -> Result<Vec<&'a Row>, String> {
        let counted =
            self.own.range(slots_of(student)).map(|(slot, own)| match self.claims.get(slot) {
                Some(claims) => first_valid_row(student, claims.clone(), order, None),
                None => row_without_points(student, own),
            });
        counted.collect()
    }

    /// Whether a task of a student has another score if the lines are not in the order of arrival
    /// in either direction, so that a line in the middle can be the first.
    pub(super) fn needs_direction(&self, student: usize, order: &Order) -> bool {
        self.claims.range(slots_of(student)).any(|(_, claims)| {
            let share =
                |line| first_valid_row(student, claims.clone(), order, line).ok().map(Row::share);
            let expected = share(None);
            claims.iter().any(|row| share(row.line) != expected)
        })
    }
}

fn slots_of(student: usize) -> RangeInclusive<Slot> {
    Slot { student, task: 0 }..=Slot { student, task: usize::MAX }
}

/// The `favoured` line comes first wherever the attempts and the times allow that.
fn first_valid_row<'a>(
    student: usize,
    mut candidates: Vec<&'a Row>,
    order: &Order,
    favoured: Option<usize>,
) -> Result<&'a Row, String> {
    loop {
        let first = earliest(&candidates, order, favoured);
        let line = first.line.unwrap_or_default();
        check_owner(first, student)?;
        // A link without answers says nothing about the result that follows it.
        let start = match first.graded.flaw {
            None => return Ok(first),
            Some(Flaw::Cut) => first.link.as_str(),
            Some(Flaw::NoAnswers) => "",
            Some(Flaw::NotGraded) => {
                return Err(format!(
                    "the link on line {line} could not be graded; remove the cause, or delete the \
                     link"
                ));
            }
        };
        candidates.retain(|row| !std::ptr::eq(*row, first) && row.link.starts_with(start));
        if candidates.is_empty() {
            return Err(format!(
                "the link on line {line} is incomplete; replace it with the whole link, or \
                 delete it"
            ));
        }
    }
}

/// Returns the row that explains why a task without a valid link has 0 points.
fn row_without_points<'a>(student: usize, own: &[&'a Row]) -> Result<&'a Row, String> {
    let row = *own.iter().min_by_key(|row| row.is_disputed).expect("every task has a row");
    check_owner(row, student).map(|()| row)
}

fn check_owner(row: &Row, student: usize) -> Result<(), String> {
    match (row.owner(), row.line) {
        (Some(owner), _) if owner == student => Ok(()),
        (Some(_), Some(line)) => Err(format!(
            "line {line} might name this student as a partner; add a row for the partner"
        )),
        (None, Some(line)) => Err(format!(
            "line {line} might be this student's submission; correct its name, email or ID, or \
             delete it"
        )),
        (_, None) => Err(row.graded.reason.clone()),
    }
}

/// Returns the row that arrived first. Of the links on one line, that is the leftmost.
fn earliest<'a>(rows: &[&'a Row], order: &Order, favoured: Option<usize>) -> &'a Row {
    let lines = Vec::from_iter(rows.iter().filter_map(|row| row.line));
    let favoured = favoured.filter(|line| order.possible_firsts(&lines).contains(line));
    let line = favoured.or_else(|| order.first(&lines));
    rows.iter().find(|row| row.line == line).expect("the line is that of a row")
}
