//! Aligns the tables of the report, whose cells can contain Chinese.

/// Returns how many columns of a terminal a character fills. CJK characters fill two.
pub(crate) fn char_width(c: char) -> usize {
    1 + usize::from(matches!(c, '\u{2e80}'..='\u{d7a3}' | '\u{ff01}'..='\u{ff60}'))
}

fn width(text: &str) -> usize {
    text.chars().map(char_width).sum()
}

/// Formats a table with one line per row. Rows can differ in length.
pub(super) fn format(header: Vec<String>, rows: impl Iterator<Item = Vec<String>>) -> String {
    let rows = Vec::from_iter([header].into_iter().chain(rows));
    let mut widths = Vec::new();
    for row in &rows {
        widths.resize(widths.len().max(row.len()), 0);
        for (widest, cell) in widths.iter_mut().zip(row) {
            *widest = width(cell).max(*widest);
        }
    }
    let mut text = String::new();
    for row in &rows {
        let mut line = String::new();
        for (cell, widest) in row.iter().zip(&widths) {
            line += cell;
            line += &" ".repeat(widest - width(cell) + 2);
        }
        text.extend([line.trim_end(), "\n"]);
    }
    text
}
