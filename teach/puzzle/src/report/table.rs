//! Aligns the tables of the report, whose cells can contain Chinese.
use unicode_width::UnicodeWidthStr;

/// Formats a table with one line per row. Rows can differ in length.
pub(super) fn format(header: Vec<String>, rows: impl Iterator<Item = Vec<String>>) -> String {
    let rows = Vec::from_iter([header].into_iter().chain(rows));
    let mut widths = Vec::new();
    for row in &rows {
        widths.resize(widths.len().max(row.len()), 0);
        for (widest, cell) in widths.iter_mut().zip(row) {
            *widest = cell.width().max(*widest);
        }
    }
    let mut text = String::new();
    for row in &rows {
        let mut line = String::new();
        for (cell, widest) in row.iter().zip(&widths) {
            line += cell;
            line += &" ".repeat(widest - cell.width() + 2);
        }
        text.extend([line.trim_end(), "\n"]);
    }
    text
}
