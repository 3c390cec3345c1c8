//! Recognizes the header row above the logs.
use super::row::{Field, NODE_WORDS, Row};
use super::token::{Line, Token, join};
use super::{Cause, Note, ParseError, Reading, Remark, layout, outliers};

/// The words that mark a row as a header of indexes.
const INDEX_WORDS: &[&str] =
    &["index", "indexes", "indices", "idx", "logindex", "#", "索引", "日志索引", "下标"];

/// Other words that a header can contain.
const HEADINGS: &[&str] =
    &["log", "logs", "entry", "entries", "terms", "name", "id", "current", "日志"];

/// Consecutive numbers are too common a log to deserve a note, unless there are this many or they
/// start this high.
const MIN_AMBIGUOUS_HEADER: usize = 5;

/// The labels that can head the column of labels, but cannot name one node among `S1` and `S2`.
const COLUMN_ROLES: &[&str] = &["follower", "followers", "跟随者"];

/// What a column of a table holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Column {
    Label,
    Entries,
    Field(Field),
}

/// A header that words such as `index` or `node` mark as one.
pub(super) struct Header {
    pub columns: Vec<Column>,
    tokens: Vec<Token>,
}

impl Header {
    /// Returns the header as a row whose entries are the indexes.
    pub(super) fn into_row(self) -> Row {
        let label = self.tokens.iter().find(|token| token.is_word());
        let mut row = Row::default();
        row.label = label.map(|word| word.text.clone());
        row.entries = self.tokens.into_iter().filter(Token::is_number).collect();
        row.is_header = true;
        row
    }
}

pub(super) fn counts_from_one(tokens: &[Token]) -> bool {
    let numbers = tokens.iter().filter(|token| token.is_number());
    (1..).zip(numbers).all(|(index, it)| it.number() == Ok(index))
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

/// Removes the first line if its words mark it as a header, and returns the header.
pub(super) fn take_named(
    lines: &mut Vec<Line>,
    notes: &mut Vec<Note>,
) -> Result<Option<Header>, ParseError> {
    let is_named = |line: &&Line| is_header(line) || has_corner_heading(lines);
    let Some(Line { tokens, .. }) = lines.first().filter(is_named) else {
        return Ok(None);
    };
    check_indexes(tokens, notes)?;
    if !tokens.iter().any(|token| token.is("|"))
        && let Some(word) = tokens.iter().find(|word| Field::named(word).is_some())
        && tokens.len() > 1
    {
        return Err(word.error(Cause::UnclearColumn(word.text.clone())));
    }
    let columns = cells(tokens).enumerate().map(column).collect();
    let tokens = lines.remove(0).tokens;
    Ok(Some(Header { columns, tokens }))
}

/// Removes the lines among the logs that repeat the header or list the indexes.
pub(super) fn skip_later(
    lines: &mut Vec<Line>,
    header: Option<&Header>,
    notes: &mut Vec<Note<Remark>>,
) -> Result<(), ParseError> {
    let text = header.map(|header| join(&header.tokens));
    let repeats = |line: &Line| is_header(line) && Some(join(&line.tokens)) == text;
    let lists_indexes =
        |line: &Line| is_header(line) && line.tokens.iter().any(|word| word.is_in(INDEX_WORDS));
    for line in lines.extract_if(.., |line| repeats(line) || lists_indexes(line)) {
        check_indexes(&line.tokens, &mut Vec::new())?;
        notes.push(layout::skipped(&line));
    }
    Ok(())
}

/// Checks that the numbers in a header count from 0 or 1.
fn check_indexes(tokens: &[Token], notes: &mut Vec<Note>) -> Result<(), ParseError> {
    let mut indexes = tokens.iter().filter(|token| token.is_number()).peekable();
    if let Some(zero) = indexes.next_if(|token| token.is("0")) {
        notes.push(Note { line: zero.line, reading: Reading::IndexesFromOne });
    }
    for (expected, token) in (1..).zip(indexes) {
        let found = token.number()?;
        if found != expected {
            return Err(token.error(Cause::WrongIndex { expected, found }));
        }
    }
    Ok(())
}

/// Splits a line at `|`, ignoring the table's left border.
pub(super) fn cells(tokens: &[Token]) -> impl Iterator<Item = &[Token]> {
    let border = tokens.first().is_some_and(|token| token.is("|"));
    tokens[usize::from(border)..].split(|token| token.is("|"))
}

pub(super) fn is_header(line: &Line) -> bool {
    let words = || line.tokens.iter().filter(|token| token.is_word());
    let is_known = |word: &Token| {
        let lists = [INDEX_WORDS, HEADINGS, NODE_WORDS];
        lists.iter().any(|list| word.is_in(list)) || Field::named(word).is_some()
    };
    let has_numbers = line.tokens.iter().any(Token::is_number);
    // `| Server | 1 | 2 |` is a header, but `| Server 1 | 1 | 2 |` is a log.
    let starts_with_heading = line.tokens.iter().any(|token| token.is("|"))
        && cells(&line.tokens).next().is_some_and(|cell| !cell.iter().any(Token::is_number));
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

/// Removes and returns a first row of consecutive numbers, if the layout marks it as a header. The
/// row has no label, or one unlike the others.
pub(super) fn take_unnamed(
    rows: &mut Vec<Row>,
    notes: &mut Vec<Note>,
) -> Result<Option<Row>, ParseError> {
    let Some((first, others)) = rows.split_first() else {
        return Ok(None);
    };
    let count = first.entries.len();
    let Some(Ok(start)) = first.entries.first().map(Token::number) else {
        return Ok(None);
    };
    let mut numbers = (start..).zip(&first.entries);
    let has_odd_label =
        first.label.is_some() && start == 1 && count > 2 && outliers::stands_out(first, others);
    let could_be_header = (first.label.is_none() || has_odd_label)
        && !first.has_field()
        && (start <= 1 || count > 1)
        && numbers.all(|(index, entry)| entry.is(&index.to_string()))
        && others.first().is_some_and(|next| next.line > first.line);
    if !could_be_header {
        return Ok(None);
    }
    let line = first.line;
    let mut note = |reading| notes.push(Note { line, reading });
    let is_set_apart = first.is_underlined || others.iter().all(|row| row.label.is_some());
    let covers_logs = others.iter().all(|row| row.entries.len() <= count);
    // `Leader: 1 2 3` is more likely a log.
    let can_name_node =
        first.label.as_ref().is_some_and(|label| !COLUMN_ROLES.contains(&&*label.to_lowercase()));
    if is_set_apart && covers_logs && !can_name_node {
        note(Reading::Header);
        check_indexes(&first.entries, notes)?;
        let mut header = rows.remove(0);
        header.is_header = true;
        return Ok(Some(header));
    }
    let is_rare_log = count >= MIN_AMBIGUOUS_HEADER || start >= MIN_AMBIGUOUS_HEADER as u64;
    if is_set_apart || has_odd_label || covers_logs && is_rare_log {
        note(Reading::Log);
    }
    Ok(None)
}
