//! Finds the lines of the table in a text: it splits spreadsheet cells and skips titles.
use super::header::{self, cells, is_header};
use super::row::{self, Field, NODE_WORDS};
use super::token::{self, Line, Token, join};
use super::{Note, Remark};

/// The words that form a title together with a number.
const TITLES: &[&str] = &[
    "question",
    "problem",
    "exercise",
    "figure",
    "quiz",
    "exam",
    "homework",
    "assignment",
    "lab",
    "week",
    "问题",
    "习题",
    "图",
    "练习",
    "作业",
    "测验",
];

/// Returns the lines from the header or the first log on, with `|` between a spreadsheet's cells.
/// A line that states the size of the cluster can be anywhere, and its number is added to `sizes`.
pub(super) fn table_lines(
    text: &str,
    sizes: &mut Vec<Token>,
    notes: &mut Vec<Note<Remark>>,
) -> Vec<Line> {
    let plain = token::lines(text);
    let mut separators = ['\t', ',', ';'].into_iter();
    let table = separators.find_map(|separator| spreadsheet(text, separator));
    let mut lines = table.unwrap_or_else(|| with_semicolon_cells(plain.clone()));
    lines.retain(|line| {
        let size = row::cluster_size(&line.tokens);
        sizes.extend(size.cloned());
        size.is_none()
    });
    for title in lines.drain(..title_count(&lines)) {
        // The note quotes the line as it was written.
        let written = plain.binary_search_by_key(&title.number(), Line::number);
        notes.push(skipped(written.map_or(&title, |at| &plain[at])));
    }
    lines
}

/// Returns the note for a line that is not read.
pub(super) fn skipped(line: &Line) -> Note<Remark> {
    let text = join(&line.tokens);
    Note {
        line: line.number(),
        reading: Remark::Skipped(text.trim_matches([',', ';', '|', ' ']).to_owned()),
    }
}

/// Returns the number of lines above the table. Any prose can precede a header, but a log with a
/// typing mistake looks like prose, so without a header only the usual titles count.
fn title_count(lines: &[Line]) -> usize {
    let prose = lines.iter().take_while(|line| is_prose(line)).count();
    // A title such as `Log entries` passes as a header too, so the longest header wins.
    let candidates = lines.iter().take(prose + 1).enumerate();
    // A header has several headings and logs below it, unlike the empty log `replica: -`.
    let headers = candidates.filter(|(at, line)| {
        let headings = line.tokens.iter().filter(|it| it.is_word() || it.is_number());
        is_header(line) && headings.count() > 1 && at + 1 < lines.len()
    });
    let header = headers.max_by_key(|(_, line)| line.tokens.len());
    let titles = lines.iter().take_while(|line| is_title(line)).count();
    header.map_or(0, |(position, _)| position).max(titles)
}

/// Returns whether a line is like `Question 3`, or is the `sep=` line of a CSV file from Excel.
fn is_title(line: &Line) -> bool {
    let tokens = line.tokens.iter().filter(|token| !token.is_any(":,;|"));
    match Vec::from_iter(tokens)[..] {
        [word, sign] if word.is("sep") => sign.is("="),
        [word, number] => word.is_in(TITLES) && number.is_number(),
        _ => false,
    }
}

/// Returns whether a line has words, but no log of two or more entries.
fn is_prose(line: &Line) -> bool {
    let mut logs = row::Logs::default();
    let has_log =
        logs.read_line(line, &[]).is_ok() && logs.rows.iter().any(|row| row.entries.len() > 1);
    line.tokens.iter().any(Token::is_word) && !has_log
}

/// Reads `separator` as `|` if that gives a table with a heading such as `node`. Without one, tabs
/// can be padding, and commas and semicolons have other meanings.
fn spreadsheet(text: &str, separator: char) -> Option<Vec<Line>> {
    if text.contains('|') || !text.contains(separator) {
        return None;
    }
    let mut is_quoted = false;
    let table = String::from_iter(text.chars().map(|c| {
        is_quoted ^= c == '"';
        if c == separator && !is_quoted { '|' } else { c }
    }));
    let lines = token::lines(&table);
    let rows = &lines[title_count(&lines)..];
    let header = &rows.first().filter(|line| is_header(line))?.tokens;
    let width = cells(header).count();
    let fits = |line: &Line| cells(&line.tokens).skip(width).all(<[Token]>::is_empty);
    let is_heading = |word: &Token| word.is_in(NODE_WORDS) || Field::named(word).is_some();
    let is_table = width > 1 && header.iter().any(is_heading) && rows.iter().all(fits);
    (is_table && header::counts_from_one(header)).then_some(lines)
}

/// Reads `;` as `|` in rows such as `S1;1;1;2`, where it cannot be what separates the logs.
fn with_semicolon_cells(mut lines: Vec<Line>) -> Vec<Line> {
    let rows = lines[title_count(&lines)..].iter();
    let rows = rows.map(|line| Vec::from_iter(line.tokens.split(|token| token.is(";"))));
    let rows = Vec::from_iter(rows.filter(|cells| cells.len() > 1));
    let is_entry = |cell: &&[Token]| match cell {
        [] => true,
        [only] => only.is_number() || only.is_blank() || only.is_unknown(),
        _ => false,
    };
    let is_label = |cell: &[Token]| !cell.is_empty() && row::label_length(cell) == cell.len();
    let is_row = |cells: &Vec<&[Token]>| {
        (is_label(cells[0]) || is_entry(&cells[0])) && cells[1..].iter().all(is_entry)
    };
    let has_entries = |cells: &Vec<&[Token]>| cells[1..].iter().any(|cell| !cell.is_empty());
    // A single line such as `1; 1; 2` has three logs.
    let is_table = rows.len() > 1 || rows.iter().any(|cells| is_label(cells[0]));
    if is_table && rows.iter().all(is_row) && rows.iter().any(has_entries) {
        let tokens = lines.iter_mut().flat_map(|line| &mut line.tokens);
        for token in tokens.filter(|token| token.is(";")) {
            token.text = "|".to_owned();
        }
    }
    lines
}
