//! Splits text into records and cells.
//!
//! A strict CSV reader would let one stray quote swallow the students after it. Here a quote opens
//! a cell only if a matching quote ends that cell.

/// The characters that can separate cells, from the least to the most likely to be part of a name.
pub(super) const DELIMITERS: [char; 6] = ['\t', '|', ';', '；', ',', '，'];

/// One line, or several if a quoted cell contains line breaks.
pub(super) struct Record<'a> {
    /// The number of the first line, from 1.
    pub line: usize,
    pub text: &'a str,
    /// The trimmed and unquoted cells, up to the last one that is not empty.
    pub cells: Vec<String>,
    /// The position in `text` at which each cell ends, including the empty cells at the end.
    pub cell_ends: Vec<usize>,
}

/// Returns the records of `text`, without empty rows, rules, `# ` comments and Excel's `sep=` line.
pub(super) fn split<'a>(text: &'a str, delimiters: &'a [char]) -> impl Iterator<Item = Record<'a>> {
    let (mut rest, mut line) = (text, 1);
    let records = std::iter::from_fn(move || {
        if rest.is_empty() {
            return None;
        }
        let (mut cells, mut cell_ends, mut end) = (Vec::new(), Vec::new(), 0);
        loop {
            let (cell, length) = first_cell(&rest[end..], delimiters);
            cells.push(cell);
            end += length;
            cell_ends.push(end);
            match rest[end..].chars().next() {
                None | Some('\n') => break,
                Some(delimiter) => end += delimiter.len_utf8(),
            }
        }
        while cells.pop_if(|cell| cell.is_empty()).is_some() {}
        let text = &rest[..end];
        let record = Record { line, text, cells, cell_ends };
        line += 1 + text.matches('\n').count();
        rest = rest.get(end + 1..).unwrap_or_default();
        Some(record)
    });
    records.filter(|record| {
        let text = record.text.trim_start_matches('"');
        let is_blank = |c: char| c.is_whitespace() || c.is_ascii_punctuation() || c == '，';
        !text.chars().all(is_blank) && !text.starts_with("# ") && !text.starts_with("sep=")
    })
}

/// Returns the content of the cell at the start of `text`, and the cell's length in `text`.
pub(super) fn first_cell(text: &str, delimiters: &[char]) -> (String, usize) {
    let is_end = |c: char| c == '\n' || delimiters.contains(&c);
    if let Some(quoted) = text.trim_start_matches(' ').strip_prefix('"') {
        let mut from = 0;
        while let Some(quote) = quoted[from..].find('"').map(|at| from + at) {
            if quoted[quote + 1..].starts_with('"') {
                from = quote + 2;
                continue;
            }
            let after = quoted[quote + 1..].trim_start_matches(' ');
            if after.chars().next().is_none_or(is_end) {
                let cell = quoted[..quote].trim().replace("\"\"", "\"");
                return (cell, text.len() - after.len());
            }
            break;
        }
    }
    let length = text.find(is_end).unwrap_or(text.len());
    (text[..length].trim().to_owned(), length)
}
