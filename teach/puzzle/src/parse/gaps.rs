//! Finds the gaps that only the layout shows, by comparing each log with the header and the others.
use super::row::Row;
use super::token::Token;
use super::{Cause, ParseError};

/// The narrowest common distance between tab stops, in columns.
const TAB_WIDTH: usize = 4;

/// Fails at the first entry that follows an empty cell.
pub(super) fn check(rows: &[Row], header: Option<&Row>) -> Result<(), ParseError> {
    // The layout says nothing about a log that follows another on its line.
    let lines = rows.chunk_by(|left, right| left.line == right.line);
    let rows = Vec::from_iter(lines.map(|line| &line[0]));
    let references = Vec::from_iter(rows.iter().copied().chain(header));
    // Entries can be several tabs apart, as long as all of them are.
    let later_entries = references.iter().flat_map(|row| row.entries.iter().skip(1));
    let tabs = later_entries.map(|entry| entry.before.tabs);
    let step = tabs.filter(|&tabs| tabs > 0).min();
    let ruler = ruler(&rows, header);
    for row in rows {
        let is_late = |other: &&Row| starts_later(row, other, step.is_some());
        let first = row.entries.first();
        let is_far = |entry: &&Token| {
            entry.before.delimiters == 0 && step.is_some_and(|step| entry.before.tabs > step)
        };
        let entry = first
            .filter(|_| references.iter().any(is_late))
            .or_else(|| row.entries.iter().skip(1).find(is_far))
            .or_else(|| after_blank_column(row, ruler?));
        if let Some(entry) = entry {
            return Err(entry.error(Cause::Gap));
        }
    }
    Ok(())
}

/// Returns whether `row` has more empty cells before its first entry than `other`.
fn starts_later(row: &Row, other: &Row, has_tab_cells: bool) -> bool {
    let (Some(own), Some(others)) = (row.entries.first(), other.entries.first()) else {
        return false;
    };
    let has_label = row.label.is_some();
    if has_label != other.label.is_some() || row.has_leading_field {
        return false;
    }
    // One separator after a label is not an empty cell.
    let exceeds = |own: usize, others: usize| own > others.max(usize::from(has_label));
    let tab_stop = |entry: &Token| entry.before.start / TAB_WIDTH;
    let pads_short_label = tab_stop(own) < tab_stop(others);
    exceeds(own.before.delimiters, others.before.delimiters)
        || has_tab_cells && !pads_short_label && exceeds(own.before.tabs, others.before.tabs)
}

/// Returns the row that shows the column of each index: the header if a log lines up with it, or
/// else the longest log.
fn ruler<'a>(rows: &[&'a Row], header: Option<&'a Row>) -> Option<&'a Row> {
    let start = |row: &Row| row.entries.first().map(|entry| entry.before.end);
    let aligned = header.filter(|header| rows.iter().any(|row| start(row) == start(header)));
    let longest = rows.iter().copied().max_by_key(|row| row.entries.len());
    aligned.filter(|it| !it.entries.is_empty()).or(longest)
}

/// If spaces align every entry with `ruler`, returns the first that has a blank column before it.
fn after_blank_column<'a>(row: &'a Row, ruler: &Row) -> Option<&'a Token> {
    let columns = Vec::from_iter(ruler.entries.iter().map(|entry| entry.before.end));
    let is_aligned = |Token { before, .. }: &Token| {
        before.tabs + before.delimiters == 0 && columns.binary_search(&before.end).is_ok()
    };
    let follows_blank = |Token { before, .. }: &&Token| {
        let next = columns.partition_point(|&column| column <= before.start);
        columns.get(next).is_some_and(|&column| column < before.end)
    };
    // Without labels, the spaces before the first entry can be indentation.
    let indented = usize::from(row.label.is_none() || ruler.label.is_none() && !ruler.is_header);
    let entry = row.entries.iter().skip(indented).find(follows_blank);
    entry.filter(|_| row.entries.iter().all(is_aligned))
}
