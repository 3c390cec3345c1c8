//! Finds the rows that do not look like the others, such as a title or `Current term: 3`.
use super::row::Row;
use super::{Fault, Note, ParseError, Remark};

/// The words that name a node by its role, so that they fit in with labels of any form.
const ROLES: &[&str] = &["leader", "follower", "candidate", "领导者", "跟随者", "候选人"];

/// The form of a row's label.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Form {
    Unlabeled,
    /// A number after this prefix, as in `S1` or `Server 2`.
    Numbered(String),
    /// A single letter, as in `(a)`.
    SingleLetter,
    /// Words without punctuation before the entries, as in `Alice 1 2` but also `Quiz 2`.
    Phrase,
    /// Words that a colon or a cell sets off from the entries.
    Name,
}

impl Form {
    /// Returns `None` for a label that names a role.
    fn new(row: &Row) -> Option<Self> {
        let Some(label) = row.label.as_ref().map(|label| label.to_lowercase()) else {
            return Some(Self::Unlabeled);
        };
        let mut words = label.split(|c: char| !c.is_alphabetic());
        let letters = label.chars().filter(|c| c.is_alphabetic()).count();
        Some(match label.find(|c: char| c.is_ascii_digit()) {
            _ if words.any(|word| ROLES.contains(&word)) => return None,
            Some(digit) => Self::Numbered(label[..digit].trim().to_owned()),
            None if letters == 1 => Self::SingleLetter,
            None if row.is_label_set_off => Self::Name,
            None => Self::Phrase,
        })
    }
}

/// Returns the most common form with its number of rows. More entries break a tie.
fn usual_form(rows: &[Row]) -> Option<(Form, usize)> {
    let forms = Vec::from_iter(rows.iter().map(Form::new));
    let weight = |form: &Form| {
        let alike = rows.iter().zip(&forms);
        let alike = alike.filter(|(_, other)| other.as_ref() == Some(form));
        let entries = alike.clone().map(|(row, _)| row.entries.len());
        (alike.count(), entries.sum::<usize>())
    };
    let form = forms.iter().flatten().max_by_key(|form| weight(form))?;
    Some((form.clone(), weight(form).0))
}

/// Returns whether `others` all have labels of one form, which the label of `row` does not have.
pub(super) fn stands_out(row: &Row, others: &[Row]) -> bool {
    usual_form(others).is_some_and(|(usual, count)| {
        count > 1 && count == others.len() && Form::new(row) != Some(usual)
    })
}

/// Removes the lines that are prose rather than logs: a word and a number among labels of another
/// form, or a label alone above them.
pub(super) fn skip_titles(rows: &mut Vec<Row>, notes: &mut Vec<Note<Remark>>) {
    let Some((usual, 2..)) = usual_form(rows) else {
        return;
    };
    let first_log = rows.iter().find(|row| !row.is_bare);
    let first_log = first_log.map_or(0, |row| row.line);
    rows.retain(|row| {
        let form = Form::new(row).filter(|form| *form != usual);
        let is_heading = form.is_some() && row.is_bare && row.line < first_log;
        let is_numbered = form == Some(Form::Phrase) && row.entries.len() == 1 && !row.has_field();
        let is_title = row.is_whole_line && (is_heading || is_numbered);
        if is_title {
            notes.push(Note { line: row.line, reading: Remark::Skipped(row.text.clone()) });
        }
        !is_title
    });
}

/// Rejects a term or commit index that belongs to no node, and adds a note to each other row whose
/// label has an unusual form, unless `is_noted` holds for its line.
pub(super) fn check(
    rows: &[Row],
    is_noted: impl Fn(usize) -> bool,
    notes: &mut Vec<Note<Remark>>,
) -> Result<(), ParseError<Fault>> {
    let usual = usual_form(rows).map(|(form, _)| form);
    for row in rows {
        let form = Form::new(row);
        let is_unusual = form.is_some() && form != usual;
        // `S3 term=2` among `S1` and `S2` has an empty log, but `Leader term: 2` is not a node.
        let is_field = row.is_only_fields && !row.is_label_set_off;
        if row.is_field_as_label() || is_field && (is_unusual || form.is_none()) {
            return Err(ParseError {
                line: row.line,
                column: row.column,
                cause: Fault::FieldWithoutNode(row.text.clone()),
            });
        }
        // Among numbered nodes, `Leader: 2` can mean that the second node is the leader.
        let can_name_node = form.is_none()
            && !row.label.iter().any(|label| label.contains(char::is_numeric))
            && row.entries.len() == 1
            && matches!(usual, Some(Form::Numbered(_) | Form::Unlabeled));
        let is_doubtful = is_unusual || can_name_node || is_field && row.label.is_none();
        if is_doubtful && !row.is_bare && !is_noted(row.line) {
            notes.push(Note { line: row.line, reading: Remark::UnusualRow(row.text.clone()) });
        }
    }
    Ok(())
}
