//! Formats tables as plain text and as CSV.

/// Formats rows of equal length as a table. Each column is as wide as its longest cell.
pub(crate) fn format<Row: AsRef<[String]>>(rows: &[Row]) -> String {
    let columns = rows.first().map_or(0, |row| row.as_ref().len());
    let width = |column: usize| {
        let lengths = rows.iter().map(|row| display_width(&row.as_ref()[column]));
        lengths.max().unwrap_or(0)
    };
    let widths: Vec<usize> = (0..columns).map(width).collect();
    let line = |row: &Row| {
        let cells = row.as_ref().iter().zip(&widths);
        let cells: Vec<_> = cells
            .map(|(cell, width)| cell.clone() + &" ".repeat(width - display_width(cell)))
            .collect();
        format!("{}\n", cells.join("  ").trim_end())
    };
    rows.iter().map(line).collect()
}

/// Returns the number of terminal columns that `text` fills. A CJK character fills two.
fn display_width(text: &str) -> usize {
    let is_wide = |c: &char| matches!(c, '\u{2e80}'..='\u{a4cf}' | '\u{ac00}'..='\u{d7a3}' | '\u{ff01}'..='\u{ff60}');
    text.chars().count() + text.chars().filter(is_wide).count()
}

/// Formats rows as CSV (RFC 4180). A cell that a spreadsheet would evaluate as a formula gets a
/// leading apostrophe.
pub(crate) fn csv<Row: AsRef<[String]>>(rows: &[Row]) -> String {
    let escape_formula = |cell: &String| {
        if cell.starts_with(['=', '+', '-', '@']) {
            format!("'{cell}")
        } else {
            cell.clone()
        }
    };
    let mut writer = csv::WriterBuilder::new()
        .terminator(csv::Terminator::CRLF)
        .from_writer(Vec::new());
    for row in rows {
        writer
            .write_record(row.as_ref().iter().map(escape_formula))
            .expect("writing to memory cannot fail");
    }
    let bytes = writer.into_inner().expect("writing to memory cannot fail");
    String::from_utf8(bytes).expect("all cells are UTF-8")
}
