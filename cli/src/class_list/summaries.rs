//! Recognizes the rows that an LMS adds to the students of a table, such as averages.
use super::columns::{Header, has_link};
use super::records::Record;

/// The labels of such rows in Moodle and Canvas. They need no warning.
const LABELS: [&str; 7] = [
    "Overall average",
    "Group average",
    "Gesamtdurchschnitt",
    "Gruppendurchschnitt",
    "Points Possible",
    "Manual Posting",
    "Muted",
];

/// The start of the row in which Qualtrics has its own names for the columns.
const QUALTRICS_IDS: &str = r#"{"ImportId":"#;

/// What SurveyMonkey writes under each text question, in the second row of its header.
const SURVEYMONKEY_TYPE: &str = "Open-Ended Response";

/// The number of identifying cells that a row must lack to be a summary. A student can lack one,
/// for example the mail address.
const MIN_MISSING_CELLS: usize = 2;

/// Whether the row has a label that is certainly not a name.
pub(super) fn has_known_label(row: &Record<'_>) -> bool {
    let label = row.cells.iter().find(|cell| !cell.is_empty());
    let is_known =
        |label: &String| LABELS.contains(&label.as_str()) || label.starts_with(QUALTRICS_IDS);
    let continues_header = row.cells.iter().any(|cell| cell == SURVEYMONKEY_TYPE);
    (label.is_some_and(is_known) || continues_header) && !has_link(row.text)
}

/// Returns a test for summaries in any language. A summary has no link, and identifies no student:
/// at most it has a label in the first cell, where each student has more names and IDs.
pub(super) fn shape_test(
    header: &Header,
    rows: &[Record<'_>],
) -> impl Fn(&Record<'_>) -> bool + use<> {
    let is_filled =
        |row: &Record<'_>, at: usize| row.cells.get(at).is_some_and(|it| !it.is_empty());
    let mut columns = header.identifying_columns();
    let is_label_a_name = columns.first() == Some(&0);
    columns.retain(|at| *at > 0);
    let has_columns = is_label_a_name || !columns.is_empty();
    let students = rows.iter();
    let students =
        Vec::from_iter(students.filter(|row| columns.iter().any(|at| is_filled(row, *at))));
    let is_required = |at: &&usize| students.iter().all(|row| is_filled(row, **at));
    let label_is_too_little =
        !students.is_empty() && columns.iter().filter(is_required).count() >= MIN_MISSING_CELLS;
    move |row| {
        has_columns
            && !columns.iter().any(|at| is_filled(row, *at))
            && (label_is_too_little || !is_filled(row, 0))
            && !has_link(row.text)
    }
}
