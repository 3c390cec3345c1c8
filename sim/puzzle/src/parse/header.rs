//! Recognizes the header row above the logs.
use super::row::{Field, NODE_WORDS, Row};
use super::token::{self, Line, Token};
use super::{Cause, Note, ParseError, Reading};

/// The words that mark a row as a header of indexes.
const INDEX_WORDS: &[&str] = &[
    "index",
    "indexes",
    "indices",
    "idx",
    "logindex",
    "#",
    "索引",
    "日志索引",
    "下标",
];

/// Other words that a header can contain.
const HEADINGS: &[&str] = &[
    "log", "logs", "entry", "entries", "terms", "name", "id", "current", "日志",
];

/// The words that form a title together with a number.
const TITLES: &[&str] = &[
    "question", "problem", "exercise", "figure", "问题", "习题", "图",
];

/// Fewer consecutive numbers than this are too common a log to deserve a note.
const MIN_AMBIGUOUS_HEADER: usize = 5;

/// What a column of a table holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Column {
    Label,
    Entries,
    Field(Field),
}

/// Returns the lines of a text, without a title. Cells from a spreadsheet are separated by `|`.
pub(super) fn table_lines(text: &str) -> Vec<Line> {
    let mut separators = ['\t', ',', ';'].into_iter();
    let cells = separators.find_map(|separator| spreadsheet(text, separator));
    cells.unwrap_or_else(|| without_title(text))
}

/// Drops a first line such as `Question 3`, which would be a log with one entry.
fn without_title(text: &str) -> Vec<Line> {
    let mut lines = token::lines(text);
    if let Some([word, number, rest @ ..]) = lines.first().map(|line| &line.tokens[..])
        && word.is_in(TITLES)
        && number.is_number()
        && rest.iter().all(|token| token.is(":"))
    {
        lines.remove(0);
    }
    lines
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
    let lines = without_title(&table);
    let header = &lines.first().filter(|line| is_header(line))?.tokens;
    let width = cells(header).count();
    let fits = |line: &Line| cells(&line.tokens).skip(width).all(<[Token]>::is_empty);
    let is_heading = |word: &Token| word.is_in(NODE_WORDS) || Field::named(word).is_some();
    let is_table = width > 1 && header.iter().any(is_heading) && lines.iter().all(fits);
    (is_table && counts_from_one(header)).then_some(lines)
}

fn counts_from_one(tokens: &[Token]) -> bool {
    let numbers = tokens.iter().filter(|token| token.is_number());
    (1..)
        .zip(numbers)
        .all(|(index, it)| it.number() == Ok(index))
}

/// Returns whether the first line is like `Server 1 2 3`, but no `Server 2` follows.
fn has_corner_heading(lines: &[Line]) -> bool {
    let [first, others @ ..] = lines else {
        return false;
    };
    let has_own_label = |line: &Line| line.tokens[0].is_word() && !line.tokens[0].is_in(NODE_WORDS);
    matches!(&first.tokens[..], [word, indexes @ ..]
        if word.is_in(NODE_WORDS) && indexes.len() > 1 && indexes.iter().all(Token::is_number))
        && counts_from_one(&first.tokens)
        && !others.is_empty()
        && others.iter().all(has_own_label)
}

/// Removes the first line if its words mark it as a header, and returns its columns.
pub(super) fn take_named(
    lines: &mut Vec<Line>,
    notes: &mut Vec<Note>,
) -> Result<Vec<Column>, ParseError> {
    let is_named = |line: &&Line| is_header(line) || has_corner_heading(lines);
    let Some(Line { tokens, .. }) = lines.first().filter(is_named) else {
        return Ok(Vec::new());
    };
    let mut indexes = tokens.iter().filter(|token| token.is_number()).peekable();
    if let Some(zero) = indexes.next_if(|token| token.is("0")) {
        notes.push(Note {
            line: zero.line,
            reading: Reading::IndexesFromOne,
        });
    }
    for (expected, token) in (1..).zip(indexes) {
        let found = token.number()?;
        if found != expected {
            return Err(token.error(Cause::WrongIndex { expected, found }));
        }
    }
    if !tokens.iter().any(|token| token.is("|"))
        && let Some(word) = tokens.iter().find(|word| Field::named(word).is_some())
        && tokens.len() > 1
    {
        return Err(word.error(Cause::UnclearColumn(word.text.clone())));
    }
    let columns = cells(tokens).enumerate().map(column).collect();
    lines.remove(0);
    Ok(columns)
}

/// Splits a line at `|`, ignoring the table's left border.
pub(super) fn cells(tokens: &[Token]) -> impl Iterator<Item = &[Token]> {
    let border = tokens.first().is_some_and(|token| token.is("|"));
    tokens[usize::from(border)..].split(|token| token.is("|"))
}

fn is_header(line: &Line) -> bool {
    let words = || line.tokens.iter().filter(|token| token.is_word());
    let is_known = |word: &Token| {
        let lists = [INDEX_WORDS, HEADINGS, NODE_WORDS];
        lists.iter().any(|list| word.is_in(list)) || Field::named(word).is_some()
    };
    let has_numbers = line.tokens.iter().any(Token::is_number);
    // `| Server | 1 | 2 |` is a header, but `| Server 1 | 1 | 2 |` is a log.
    let starts_with_heading = line.tokens.iter().any(|token| token.is("|"))
        && cells(&line.tokens)
            .next()
            .is_some_and(|cell| !cell.iter().any(Token::is_number));
    let names_indexes = words().any(|word| word.is_in(INDEX_WORDS))
        && !words().any(|word| Field::named(word).is_some());
    words().next().is_some()
        && words().all(is_known)
        && (!has_numbers || starts_with_heading || names_indexes)
}

fn column((position, cell): (usize, &[Token])) -> Column {
    if let Some(field) = cell.iter().find_map(Field::named) {
        // The corner cell of a header of indexes can be "term", because the cells are terms.
        if position > 0 {
            return Column::Field(field);
        }
    }
    if position == 0 && !cell.iter().any(Token::is_number) {
        Column::Label
    } else {
        Column::Entries
    }
}

/// Removes a first row of consecutive numbers without a label, if the layout marks it as a header.
pub(super) fn take_unnamed(rows: &mut Vec<Row>, is_underlined: bool, notes: &mut Vec<Note>) {
    let Some((first, others)) = rows.split_first() else {
        return;
    };
    let count = first.entries.len();
    let is_from_zero = first.entries.first().is_some_and(|entry| entry.is("0"));
    let mut numbers = (usize::from(!is_from_zero)..).zip(&first.entries);
    let could_be_header = first.label.is_none()
        && (first.term, first.commit) == (None, None)
        && count > 0
        && numbers.all(|(index, entry)| entry.is(&index.to_string()))
        && others.first().is_some_and(|next| next.line > first.line);
    if !could_be_header {
        return;
    }
    let line = first.line;
    let mut note = |reading| notes.push(Note { line, reading });
    let is_set_apart = is_underlined || others.iter().all(|row| row.label.is_some());
    let covers_logs = others.iter().all(|row| row.entries.len() <= count);
    if is_set_apart && covers_logs {
        note(Reading::Header);
        if is_from_zero {
            note(Reading::IndexesFromOne);
        }
        rows.remove(0);
    } else if is_set_apart || covers_logs && count >= MIN_AMBIGUOUS_HEADER {
        note(Reading::Log);
    }
}
