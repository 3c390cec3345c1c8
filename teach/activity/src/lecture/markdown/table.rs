//! Aligns a table that is pasted from a spreadsheet, with tabs between its cells.
use super::spans::{self, FIRST_CHINESE};
use super::{is_plain, visible_text};
use std::iter::repeat_n;

const COLUMN_GAP: usize = 2;
/// A space as wide as a Chinese character, which is not a whole number of monospaced letters.
const WIDE_SPACE: char = '\u{3000}';

/// Returns the rows of the table that starts `lines`, if there are at least two.
pub(super) fn rows<'a>(lines: &'a [&'a str]) -> Option<&'a [&'a str]> {
    let count = lines.iter().take_while(|it| is_plain(it) && it.trim().contains('\t')).count();
    (count > 1).then(|| &lines[..count])
}

/// Pads the cells for a monospaced font.
pub(super) fn align(rows: &[&str]) -> String {
    let text = |cell| String::from_iter(spans::read(&[cell]).iter().map(visible_text));
    let rows = Vec::from_iter(rows.iter().map(|row| Vec::from_iter(row.split('\t').map(text))));
    let mut lines = vec![String::new(); rows.len()];
    for column in 0..rows.iter().map(Vec::len).max().unwrap_or(0) {
        let cells = rows.iter().map(|row| row.get(column).map_or("", String::as_str));
        let most_wide = cells.clone().map(wide_count).max().unwrap_or(0);
        let most_narrow = cells.clone().map(narrow_count).max().unwrap_or(0);
        for (line, cell) in lines.iter_mut().zip(cells) {
            line.push_str(cell);
            line.extend(repeat_n(WIDE_SPACE, most_wide - wide_count(cell)));
            line.extend(repeat_n(' ', most_narrow - narrow_count(cell) + COLUMN_GAP));
        }
    }
    Vec::from_iter(lines.iter().map(|line| line.trim_end())).join("\n")
}

fn wide_count(cell: &str) -> usize {
    cell.chars().filter(|it| *it >= FIRST_CHINESE).count()
}

fn narrow_count(cell: &str) -> usize {
    cell.chars().count() - wide_count(cell)
}
