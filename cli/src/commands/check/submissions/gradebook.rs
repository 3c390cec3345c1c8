//! Formats grades as a file that an LMS imports as it is, with one row per student.
//!
//! A student's points are written only if every plausible reading of the class list agrees on them.
//! Any other student is left out with a warning, because an empty cell would erase a grade.
mod agreement;
mod certainty;
mod ids;
mod lms;

use super::grade::Grade;
use super::readings::Readings;
use super::report::{MAX_CELL_LENGTH, MAX_REASON_LENGTH, sanitize};
use super::row::Row;
use crate::class_list::{IdKind, Identifier, Student};
use crate::error::CliError;
use crate::table;
use agreement::Verdict;
use certainty::RowsBySlot;
use lms::Lms;
use std::collections::BTreeMap;
use std::str::FromStr;

/// The heading of the points if the name of the class list cannot serve.
pub(super) const DEFAULT_TITLE: &str = "Raftglass";

/// The value of `--gradebook`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Gradebook {
    lms: Lms,
    /// The points for a perfect result.
    maximum: f64,
}

impl FromStr for Gradebook {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let parse = || {
            let (lms, maximum) = text.split_once(':')?;
            let maximum: f64 = maximum.parse().ok()?;
            let lms = Lms::from_name(lms)?;
            (maximum > 0.0 && maximum.is_finite()).then_some(Self { lms, maximum })
        };
        parse().ok_or("expected `moodle` or `canvas` and the maximum points, as in `moodle:10`")
    }
}

/// A gradebook file, and what the lecturer should check before importing it.
pub(super) struct Export {
    pub csv: String,
    /// Each starts with the name of a student.
    pub warnings: Vec<String>,
}

/// One student's line of the file.
struct Line<'a> {
    name: &'a str,
    /// The cells by which the LMS finds the student. None is empty.
    ids: Vec<Identifier>,
    /// The IDs that a spreadsheet has rounded.
    rounded_ids: Vec<Identifier>,
    /// The lines that the IDs are from, such as `line 4`.
    place: String,
    /// The rows that certainly belong to the student.
    rows: Vec<&'a Row>,
    /// The row that counts for each task, or the reason for leaving the student out.
    counted: Result<Vec<&'a Row>, String>,
}

impl Gradebook {
    /// Returns the file for a graded class. `listed` are the students of the assignment, if any,
    /// and `title` is the heading of the points.
    pub(super) fn export(
        self,
        readings: &Readings<'_>,
        listed: &[&Student],
        title: &str,
    ) -> Result<Export, CliError> {
        let mut lines = self.lines(readings, listed)?;
        let headings = ids::choose_headings(self.lms, &mut lines);
        let mut cells = self.lms.header(&headings, title, self.maximum);
        let mut warnings = Vec::from_iter(readings.rows().iter().filter_map(warn_about_row));
        if listed.is_empty() {
            warnings.extend(ids::warn_about_namesakes(&lines));
        }
        for line in &lines {
            match &line.counted {
                Err(reason) => warnings.push(warn_about_omission(line.name, reason)),
                Ok(counted) => {
                    let (points, why) = (self.points(counted), explain(counted));
                    warnings.extend(warn_about_points(line, counted, points, &why));
                    let ids = headings.iter().map(|heading| line.id(heading).to_owned());
                    cells.push(self.lms.row(line.name, ids, points, why));
                }
            }
        }
        Ok(Export { csv: table::csv(&cells), warnings })
    }

    /// Returns a line for each student, or an error if no student has an ID that the LMS knows.
    fn lines<'a>(
        self,
        readings: &'a Readings<'_>,
        listed: &[&'a Student],
    ) -> Result<Vec<Line<'a>>, CliError> {
        let rows = readings.rows();
        let has_ids = |identifiers: &[Identifier]| !self.lms.ids(identifiers).is_empty();
        // The lecturer exported the list, while students type their IDs.
        let trusts_list = listed.iter().any(|it| has_ids(&it.identifiers));
        if !trusts_list && !rows.iter().any(|row| has_ids(&row.identifiers)) {
            let expected = self.lms.expected_columns();
            return Err(CliError::Usage(format!(
                "--gradebook: expected {expected} in the class list or in --assignment, found none"
            )));
        }
        let mut students: BTreeMap<usize, Vec<&Row>> = BTreeMap::new();
        students.extend(rows.iter().filter_map(|row| Some((row.slot()?.student, Vec::new()))));
        for row in rows {
            if let Some(own) = row.owner().and_then(|owner| students.get_mut(&owner)) {
                own.push(row);
            }
        }
        let indexes =
            Vec::from_iter(readings.selections.iter().map(|it| RowsBySlot::new(&it.rows)));
        let line = |(student, own): (usize, Vec<&'a Row>)| {
            let counted = agreement::agreed_rows(&self.verdicts(student, readings, &indexes));
            let name = match (listed.get(student), &counted) {
                (Some(listed), _) => &listed.name,
                (None, Ok(counted)) => &counted[0].name,
                (None, Err(_)) => &own[0].name,
            };
            let (ids, place) = if trusts_list {
                let Student { identifiers, line, .. } = listed[student];
                (self.lms.ids(identifiers), format!("line {line} of the assignment"))
            } else {
                (own.iter().flat_map(|row| self.lms.ids(&row.identifiers)).collect(), place(&own))
            };
            let (rounded_ids, ids) = ids.into_iter().partition(|id| id.kind == IdKind::Rounded);
            Line { name, ids, rounded_ids, place, rows: own, counted }
        };
        Ok(students.into_iter().map(line).collect())
    }

    /// Grades a student under each reading. `indexes` has the rows of each selection of columns.
    fn verdicts<'a>(
        self,
        student: usize,
        readings: &'a Readings<'_>,
        indexes: &[RowsBySlot<'a>],
    ) -> Vec<Verdict<'a>> {
        let mut verdicts = Vec::new();
        for (selection, rows) in readings.selections.iter().zip(indexes) {
            for order in &readings.orders.all {
                let counted = rows.counted(student, order);
                let points = counted.as_ref().ok().map(|counted| self.points(counted));
                let (columns, order) = (&selection.columns, order.option);
                verdicts.push(Verdict { columns, order, counted, points });
            }
        }
        verdicts
    }

    /// Returns the mean of the tasks with at most two decimals, which is what gradebooks show.
    fn points(self, counted: &[&Row]) -> f64 {
        let shares = counted.iter().map(|row| row.share());
        let points = shares.map(|(correct, total)| self.maximum * correct as f64 / total as f64);
        let mean = points.sum::<f64>() / counted.len() as f64;
        ((mean * 100.0).round() / 100.0).min(self.maximum)
    }
}

impl Line<'_> {
    fn id(&self, heading: &str) -> &str {
        let mut ids = self.ids.iter();
        let id = ids.find(|id| id.heading.eq_ignore_ascii_case(heading));
        id.map_or("", |id| &id.value)
    }
}

/// Names the lines of the class list that have a student's rows.
fn place(rows: &[&Row]) -> String {
    let mut lines = Vec::from_iter(rows.iter().filter_map(|row| Some(row.line?.to_string())));
    lines.dedup();
    match &lines[..] {
        [] => "the student's line of the assignment".to_owned(),
        [line] => format!("line {line}"),
        _ => format!("lines {}", lines.join(", ")),
    }
}

/// Returns the remarks on the counted rows. With several tasks, each names its task.
fn explain(counted: &[&Row]) -> String {
    let grades = counted.iter().map(|row| &row.graded).filter(|it| !it.reason.is_empty());
    let remarks = grades.map(|graded| match counted.len() {
        1 => graded.reason.clone(),
        _ => format!("{}: {}", graded.challenge, graded.reason),
    });
    sanitize(&Vec::from_iter(remarks).join("; "), MAX_REASON_LENGTH)
}

/// Says why a submission cannot count, unless it was simply refused for a task of its student.
fn warn_about_row(row: &Row) -> Option<String> {
    let is_usable = row.slot().is_some() && !row.is_disputed && row.graded.flaw.is_none();
    let line = row.line.filter(|_| !is_usable)?;
    Some(warning(&row.name, &format!("line {line} is not counted: {}", row.graded.reason)))
}

/// Explains the points, unless each task has one valid link, which is a first attempt.
fn warn_about_points(line: &Line<'_>, counted: &[&Row], points: f64, why: &str) -> Option<String> {
    let is_rejected = |row: &&Row| row.graded.grade == Grade::Rejected;
    let is_unusual = |row: &&Row| row.graded.is_retry || row.is_matched_by_name_only;
    let links = line.rows.len();
    let choice = match counted {
        [only] if links > 1 && !is_rejected(only) => {
            format!(" for the first valid link of {links}")
        }
        _ => String::new(),
    };
    let needs_attention =
        links > counted.len() || counted.iter().any(|row| is_rejected(row) || is_unusual(row));
    needs_attention.then(|| warning(line.name, &format!("{points} points{choice}: {why}")))
}

/// Unlike other warnings, this one is never shortened, because it can end with options to copy.
fn warn_about_omission(name: &str, reason: &str) -> String {
    format!("{}: left out: {}", sanitize(name, MAX_CELL_LENGTH), sanitize(reason, usize::MAX))
}

fn warning(name: &str, text: &str) -> String {
    format!("{}: {}", sanitize(name, MAX_CELL_LENGTH), sanitize(text, MAX_REASON_LENGTH))
}
