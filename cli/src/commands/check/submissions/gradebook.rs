//! Formats grades as a file that an LMS imports as it is, with one row per student.
//!
//! A student's points are written only if every plausible reading of the class list agrees on them.
//! Any other student is left out with a warning, because an empty cell would erase a grade.
mod agreement;
mod certainty;
mod ids;
mod lms;
mod remarks;

use super::activities;
use super::messages::Messages;
use super::readings::Readings;
use super::report::{MAX_REASON_LENGTH, sanitize};
use super::row::Row;
use crate::class_list::{IdKind, Identifier, Student};
use crate::error::CliError;
use crate::{script, table};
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

/// A gradebook file.
pub(super) struct Export {
    pub csv: String,
    /// Says how many students were written and left out.
    pub summary: String,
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
    counted: Result<Vec<&'a Row>, Omission<'a>>,
}

/// The reason for leaving a student out.
enum Omission<'a> {
    /// Says what the lecturer has to correct in the class list.
    NeedsCorrection(String),
    ReadingsDisagree(Vec<Verdict<'a>>),
    /// The links are for several activities, and nothing says which one was assigned.
    UnknownActivity,
}

impl Gradebook {
    /// Fails if no student has an ID that the LMS knows.
    pub(super) fn check_ids(self, rows: &[Row], listed: &[&Student]) -> Result<(), CliError> {
        let submitted = rows.iter().map(|row| &row.identifiers);
        let mut all = submitted.chain(listed.iter().map(|student| &student.identifiers));
        if all.any(|identifiers| !self.lms.ids(identifiers).is_empty()) {
            return Ok(());
        }
        let expected = self.lms.expected_columns();
        Err(CliError::Usage(format!(
            "--gradebook: expected {expected} in the class list or in --assignment, found none"
        )))
    }

    /// Returns the file for a graded class. `listed` are the students of the assignment, if any,
    /// and `title` is the heading of the points.
    pub(super) fn export(
        self,
        readings: &Readings<'_>,
        listed: &[&Student],
        title: &str,
        messages: &mut Messages,
    ) -> Export {
        let mut lines = self.lines(readings, listed);
        let headings = ids::choose_headings(self.lms, &mut lines);
        let mut cells = self.lms.header(&headings, title, self.maximum);
        let has_assignment = !listed.is_empty();
        if !has_assignment {
            ids::warn_about_namesakes(&lines, messages);
        }
        let students_without_line =
            remarks::warn_about_doubtful_rows(readings.rows(), &lines, has_assignment, messages);
        for line in &lines {
            remarks::explain_problems(line, messages);
            if let Ok(counted) = &line.counted {
                let (points, why) = (self.points(counted), explain(counted));
                if let Some(text) = remarks::explain_points(line, counted, points, &why) {
                    messages.note(line.name, &text);
                }
                let ids = headings.iter().map(|heading| line.id(heading).to_owned());
                cells.push(self.lms.row(line.name, ids, points, why));
            }
        }
        messages.warnings.extend(agreement::ask(readings, &lines));
        let waiting =
            lines.iter().filter(|it| matches!(it.counted, Err(Omission::UnknownActivity)));
        messages.warnings.extend(activities::ask(readings.rows(), waiting.map(|line| line.name)));
        let written = lines.iter().filter(|line| line.counted.is_ok()).count();
        let left_out = lines.len() - written + students_without_line;
        let summary =
            format!("{} written, {left_out} left out", script::counted(written, "student"));
        Export { csv: table::csv(&cells), summary }
    }

    /// Returns a line for each student.
    fn lines<'a>(self, readings: &'a Readings<'_>, listed: &[&'a Student]) -> Vec<Line<'a>> {
        let rows = readings.rows();
        // The lecturer exported the list, while students type their IDs.
        let trusts_list = listed.iter().any(|it| !self.lms.ids(&it.identifiers).is_empty());
        let mut students: BTreeMap<usize, Vec<&Row>> = BTreeMap::new();
        students.extend(rows.iter().filter_map(|row| Some((row.slot()?.student, Vec::new()))));
        for row in rows {
            if let Some(own) = row.owner().and_then(|owner| students.get_mut(&owner)) {
                own.push(row);
            }
        }
        let indexes =
            Vec::from_iter(readings.selections.iter().map(|it| RowsBySlot::new(&it.rows)));
        let is_activity_unknown = listed.is_empty() && activities::are_several(rows);
        let line = |(student, own): (usize, Vec<&'a Row>)| {
            let mut counted = agreement::agreed_rows(self.verdicts(student, readings, &indexes));
            // A student without a valid link has 0 points for any activity.
            if is_activity_unknown && counted.as_ref().is_ok_and(|it| !it[0].claims.is_empty()) {
                counted = Err(Omission::UnknownActivity);
            }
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
        students.into_iter().map(line).collect()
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
                let columns = &selection.columns;
                verdicts.push(Verdict { columns, order: order.option, counted, points });
                if !order.is_direction_known && rows.needs_direction(student, order) {
                    verdicts.push(Verdict::unsorted(columns, order.option));
                }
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
