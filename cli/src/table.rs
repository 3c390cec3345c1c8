//! Formats tables as plain text and as CSV.
use unicode_width::UnicodeWidthStr;

/// Formats rows of equal length as a table. Each column is as wide as its longest cell.
pub(crate) fn format<Row: AsRef<[String]>>(rows: &[Row]) -> String {
    let columns = rows.first().map_or(0, |row| row.as_ref().len());
    let width = |column: usize| {
        let lengths = rows.iter().map(|row| row.as_ref()[column].width());
        lengths.max().unwrap_or(0)
    };
    let widths: Vec<usize> = (0..columns).map(width).collect();
    let line = |row: &Row| {
        let cells = row.as_ref().iter().zip(&widths);
        let cells: Vec<_> =
            cells.map(|(cell, width)| cell.clone() + &" ".repeat(width - cell.width())).collect();
        format!("{}\n", cells.join("  ").trim_end())
    };
    rows.iter().map(line).collect()
}

/// Puts an apostrophe before text that a spreadsheet would evaluate as a formula. In many locales a
/// spreadsheet splits lines at semicolons, even inside quotes, so a cell can also start there.
fn escape_formulas(cell: &str) -> String {
    let mut escaped = String::new();
    for part in cell.split_inclusive([';', '\t', '\r', '\n']) {
        let start = part.trim_start_matches(|c: char| c.is_whitespace() || c == '"');
        if start.starts_with(['=', '+', '-', '@', '＝', '＋', '－', '＠']) {
            escaped.push('\'');
        }
        escaped += part;
    }
    escaped
}

/// Formats rows as CSV (RFC 4180) in which no cell is a formula.
pub(crate) fn csv<Row: AsRef<[String]>>(rows: &[Row]) -> String {
    let mut writer = csv::WriterBuilder::new()
        .terminator(csv::Terminator::CRLF)
        // The writer quotes every cell that contains the comment character.
        .comment(Some(b';'))
        .from_writer(Vec::new());
    for row in rows {
        writer
            .write_record(row.as_ref().iter().map(|cell| escape_formulas(cell)))
            .expect("writing to memory cannot fail");
    }
    let bytes = writer.into_inner().expect("writing to memory cannot fail");
    String::from_utf8(bytes).expect("all cells are UTF-8")
}
