//! The notes and warnings about single students and rows of a gradebook.
use super::super::grade::Grade;
use super::super::messages::Messages;
use super::super::row::Row;
use super::{Line, Omission, place};
use crate::class_list::{IdKind, Identifier, Identity};

/// Explains a student's unusable links, and what to correct if the student is left out.
pub(super) fn explain_problems(line: &Line<'_>, messages: &mut Messages) {
    let unusable = line.rows.iter().filter(|row| row.slot().is_none() || row.graded.flaw.is_some());
    let remarks = unusable.filter_map(|row| not_counted(row));
    if let Err(Omission::NeedsCorrection(reason)) = &line.counted {
        remarks.for_each(|text| messages.warn(line.name, &text));
        messages.warn(line.name, &format!("left out: {reason}"));
    } else {
        remarks.for_each(|text| messages.note(line.name, &text));
    }
}

/// Explains the points, unless each task has one valid link, which is a first attempt.
pub(super) fn explain_points(
    line: &Line<'_>,
    counted: &[&Row],
    points: f64,
    why: &str,
) -> Option<String> {
    let is_rejected = |row: &&Row| row.graded.grade == Grade::Rejected;
    let is_unusual =
        |row: &&Row| is_rejected(row) || row.graded.is_retry || row.is_matched_by_name_only;
    let valid = Vec::from_iter(counted.iter().copied().filter(|row| !is_rejected(row)));
    let mut details = String::new();
    if line.rows.len() > counted.len() && !valid.is_empty() {
        let scope = if counted.len() > 1 { " of each task" } else { "" };
        details += &format!(" for the first valid link{scope} ({})", place(&valid));
    }
    if counted.iter().any(is_unusual) {
        details += &format!(": {why}");
    }
    (!details.is_empty()).then(|| format!("{points} points{details}"))
}

/// Warns about the rows whose student is in doubt. Returns the number of students who have only
/// such rows, and thus none of the `lines`. With an assignment, every student has a line.
pub(super) fn warn_about_doubtful_rows(
    rows: &[Row],
    lines: &[Line<'_>],
    has_assignment: bool,
    messages: &mut Messages,
) -> usize {
    let known = Vec::from_iter(lines.iter().map(|line| Identity::from_text(line.name)));
    let mut left_out: Vec<&Row> = Vec::new();
    for row in rows.iter().filter(|row| row.owner().is_none()) {
        let name = Identity::from_text(&row.name);
        let has_line = has_assignment || known.iter().any(|it| it.is_namesake_of(&name));
        if !has_line && let Some(other) = &row.shares_key_with {
            if !left_out.iter().any(|earlier| is_probably_one_student(earlier, row)) {
                left_out.push(row);
                let text = format!(
                    "left out: {} has the same email or ID as {other}; use one name on both \
                     lines, or correct the email or ID",
                    place(&[row])
                );
                messages.warn(&row.name, &text);
            }
        } else if let Some(text) = not_counted(row) {
            messages.warn(&row.name, &text);
        }
    }
    left_out.len()
}

/// Whether two rows have the same emails and IDs, and similar names. This is enough to count them
/// as one student, but not to give points.
fn is_probably_one_student(first: &Row, second: &Row) -> bool {
    let keys = |row: &Row| {
        let keys = row.identifiers.iter().filter(|it| it.kind == IdKind::Key);
        Vec::from_iter(keys.map(Identifier::comparable))
    };
    keys(first) == keys(second)
        && Identity::from_text(&first.name).resembles(&Identity::from_text(&second.name))
}

fn not_counted(row: &Row) -> Option<String> {
    Some(format!("line {} is not counted: {}", row.line?, row.graded.reason))
}
