//! Names the activities that a class list has results of, because a gradebook does not show them.
//! Points for different activities are not comparable, so only an assignment can combine them.
use super::grade::{Flaw, Grade};
use super::messages::Messages;
use super::report::{MAX_CELL_LENGTH, sanitize};
use super::row::Row;
use crate::script::counted;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// The most activities that are named, and the most lines for each. A worksheet has a different
/// exercise for each student.
const MAX_NAMED: usize = 5;

/// The line of each link, by the name of its activity.
type Activities<'a> = BTreeMap<&'a str, Vec<usize>>;

/// Names the activities in `file`.
pub(super) fn report(file: &str, rows: &[Row], messages: &mut Messages) {
    let mut graded = Activities::new();
    for row in rows.iter().filter(|row| row.graded.grade != Grade::Rejected) {
        graded.entry(&row.graded.challenge).or_default().extend(row.line);
    }
    if graded.is_empty() {
        let warning = format!("{file}: warning: no link is a valid result; check the class list");
        messages.warnings.push(warning);
    } else {
        let names = list(graded, |lines| counted(lines.len(), "link"));
        messages.notes.push(format!("{file}: note: graded {names}"));
    }
}

/// Whether the links are for activities that differ in more than their seed.
pub(super) fn are_several(rows: &[Row]) -> bool {
    without_seeds(rows).len() > 1
}

/// Returns one warning for the `students` whose points depend on the activity, if there are any.
pub(super) fn ask<'a>(rows: &[Row], students: impl Iterator<Item = &'a str>) -> Option<String> {
    let names = Vec::from_iter(students.map(|name| sanitize(name, MAX_CELL_LENGTH)));
    (!names.is_empty()).then(|| {
        format!(
            "warning: {}: left out: the links are for different activities: {}\n  \
             Delete the links that were not assigned, or add `--assignment FILE`.",
            names.join("; "),
            list(without_seeds(rows), locate)
        )
    })
}

/// Returns the activities that any link names, with the variants of each as one.
fn without_seeds(rows: &[Row]) -> Activities<'_> {
    let mut activities = Activities::new();
    for Row { graded, line, .. } in rows {
        // A link that is cut short can have lost a part of its activity's name.
        let is_whole = !matches!(graded.flaw, Some(Flaw::Cut | Flaw::NoAnswers));
        let name = graded.variant_of.as_ref().unwrap_or(&graded.challenge);
        if is_whole && !name.is_empty() {
            activities.entry(name).or_default().extend(*line);
        }
    }
    activities
}

/// Names the lines of a few links, or else counts the links.
fn locate(lines: &[usize]) -> String {
    match lines {
        [line] => format!("line {line}"),
        _ if lines.len() > MAX_NAMED => counted(lines.len(), "link"),
        _ => format!("lines {}", Vec::from_iter(lines.iter().map(usize::to_string)).join(", ")),
    }
}

/// Lists the activities with the most links, and `describe`s the lines of each.
fn list(activities: Activities<'_>, describe: fn(&[usize]) -> String) -> String {
    let mut activities = Vec::from_iter(activities);
    activities.sort_by_key(|(_, lines)| Reverse(lines.len()));
    let named = activities.iter().take(MAX_NAMED).map(|(name, lines)| {
        format!("`{}` ({})", sanitize(name, MAX_CELL_LENGTH), describe(lines))
    });
    let named = Vec::from_iter(named).join(", ");
    match activities.len().saturating_sub(MAX_NAMED) {
        0 => named,
        more => format!("{named} and {more} more"),
    }
}
