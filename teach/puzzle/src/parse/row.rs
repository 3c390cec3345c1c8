//! Reads the logs on one line: their labels, entries, current terms and commit indexes.
use super::header::{Column, cells};
use super::token::{Line, Token, join};
use super::{Cause, MAX_LOGS, ParseError};
use crate::{Index, Term};

/// The words that form a label together with the number after them, as in `Server 1`.
pub(super) const NODE_WORDS: &[&str] =
    &["server", "servers", "node", "nodes", "peer", "replica", "disk", "节点", "服务器"];

/// The words that state the size of the cluster, as in `nodes=5`.
const SIZE_WORDS: &[&str] = &["nodes", "servers", "节点数"];

/// A value that a log can state besides its entries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Field {
    Term,
    Commit,
}

impl Field {
    pub(super) fn named(word: &Token) -> Option<Self> {
        if word.is_in(&["term", "currentterm", "任期", "当前任期"]) {
            Some(Self::Term)
        } else if word.is_in(&["commit", "commitindex", "committed", "提交", "提交索引"]) {
            Some(Self::Commit)
        } else {
            None
        }
    }
}

/// One log. Its entries are still tokens, because their meaning depends on the other rows.
#[derive(Debug, Default)]
pub(super) struct Row {
    pub line: usize,
    pub column: usize,
    /// The row as it was written, for messages.
    pub text: String,
    pub label: Option<String>,
    pub entries: Vec<Token>,
    pub term: Option<Term>,
    pub commit: Option<Index>,
    /// The `?` that stands for the log, if the log is unknown.
    pub unknown: Option<Token>,
    pub is_header: bool,
    pub is_whole_line: bool,
    /// Whether a table border follows the row's line.
    pub is_underlined: bool,
    /// Whether `:`, `=` or the end of a cell follows the label.
    pub is_label_set_off: bool,
    /// Whether the row states a term or a commit index, but nothing that stands for a log.
    pub is_only_fields: bool,
    /// Whether a column for `term` or `commit` precedes the entries.
    pub has_leading_field: bool,
    /// Whether the label has a word such as `commit`, but no number.
    has_field_in_label: bool,
    /// Whether the row is only a label, which could also be a title.
    pub is_bare: bool,
    /// Whether an empty cell has ended the log.
    has_ended: bool,
    /// Whether `term` or `commit` has ended the log.
    has_trailing_field: bool,
}

impl Row {
    pub(super) fn has_field(&self) -> bool {
        self.term.is_some() || self.commit.is_some()
    }

    /// Returns whether the row is like `commit index: 2`.
    pub(super) fn is_field_as_label(&self) -> bool {
        self.has_field_in_label && self.entries.len() == 1
    }

    pub(super) fn terms(&self) -> Result<Vec<Term>, ParseError> {
        let term = |entry: &Token| match entry.number()? {
            0 => Err(entry.error(Cause::TermZero)),
            term => Ok(term),
        };
        self.entries.iter().map(term).collect()
    }

    fn set(&mut self, field: Field, name: &Token, value: &Token) -> Result<(), ParseError> {
        let number = value.number()?;
        let is_repeated = match field {
            Field::Term => self.term.replace(number).is_some(),
            Field::Commit => self.commit.replace(number as Index).is_some(),
        };
        if is_repeated {
            return Err(name.error(Cause::RepeatedField(name.text.clone())));
        }
        Ok(())
    }

    /// Reads entries and fields.
    fn read(&mut self, mut tokens: &[Token]) -> Result<(), ParseError> {
        while let Some((token, rest)) = tokens.split_first() {
            tokens = rest;
            let text = || token.text.clone();
            if let Some(field) = Field::named(token) {
                let is_assigned = rest.first().is_some_and(|next| next.is("="));
                let sign = rest.first().is_some_and(|next| next.is_any("=:"));
                let value = rest[usize::from(sign)..].split_first();
                let Some((value, rest)) = value.filter(|(value, _)| value.is_number()) else {
                    return Err(token.error(Cause::MissingValue(text())));
                };
                self.set(field, token, value)?;
                // In `S1 term 1 1 2`, the first number could also be an entry.
                let is_ambiguous = !is_assigned && rest.first().is_some_and(Token::is_number);
                self.has_trailing_field = is_ambiguous || !self.entries.is_empty();
                tokens = rest;
            } else if token.is_number() {
                if self.has_ended {
                    return Err(token.error(Cause::Gap));
                }
                if self.has_trailing_field {
                    return Err(token.error(Cause::EntryAfterField(text())));
                }
                self.entries.push(token.clone());
            } else if token.is_unknown() {
                self.unknown = Some(token.clone());
            } else if token.is_blank() || self.starts_empty_cell(token, rest) {
                self.has_ended = true;
            } else if token.is_word() && rest.first().is_some_and(|next| next.is("=")) {
                let is_log = token.is_in(&["log"]);
                if !is_log {
                    return Err(token.error(Cause::UnknownField(text())));
                }
                tokens = &rest[1..];
            } else if !(token.is_any(",[](){}") || token.is(":") && self.entries.is_empty()) {
                return Err(token.error(Cause::NotATerm(text())));
            }
        }
        Ok(())
    }

    /// Returns whether `token` starts `[]`, or the `,,` in `1,,2`.
    fn starts_empty_cell(&self, token: &Token, rest: &[Token]) -> bool {
        rest.first().is_some_and(|next| {
            token.is("[") && next.is("]")
                || token.is(",") && next.is(",") && !self.entries.is_empty()
        })
    }

    /// Reads the label at the start of `tokens`, if there is one, and returns the other tokens.
    fn read_label<'a>(&mut self, tokens: &'a [Token]) -> &'a [Token] {
        let (label, rest) = tokens.split_at(label_length(tokens));
        if !label.is_empty() {
            self.label = Some(join(label).trim_end_matches('.').to_owned());
        }
        let sign = !label.is_empty() && rest.first().is_some_and(|next| next.is_any(":="));
        self.is_label_set_off = sign;
        self.has_field_in_label = label.iter().any(|word| Field::named(word).is_some())
            && !join(label).contains(|c: char| c.is_ascii_digit());
        &rest[usize::from(sign)..]
    }
}

/// Returns how many of the first tokens are a label.
pub(super) fn label_length(tokens: &[Token]) -> usize {
    let is_name = |token: &Token| token.is_word() && Field::named(token).is_none();
    let is_field = |token: &Token| Field::named(token).is_some();
    // `S1 (term 3): 1 2` states a term, but `leader for term 8: 1 2` is all label.
    let bracketed_field =
        tokens.windows(2).position(|pair| pair[0].is_any("([,") && is_field(&pair[1]));
    if let Some(colon) = tokens.iter().position(|token| token.is(":")) {
        let label = &tokens[..bracketed_field.unwrap_or(colon).min(colon)];
        let has_entries = label.len() > 1 && label[0].is_number() && label[1].is_number();
        let has_field = label.last().is_some_and(is_field) || label.iter().any(|t| t.is("="));
        let ends_field = label.len() < colon && is_field(&tokens[colon - 1]);
        if !has_entries && !has_field && !ends_field {
            return label.len();
        }
    }
    match tokens {
        [open, name, close, ..] if open.is_any("([") && is_name(name) && close.is_any(")]") => 3,
        [name, close, ..] if close.is(")") && !name.is("(") => 2,
        // `trem=2` is a misspelled field, but `S1 = 1 2` is a log.
        [name, sign, value, ..]
            if sign.is("=")
                && value.is_number()
                && name.text.len() > 2
                && name.text.chars().all(|c| c.is_ascii_alphabetic())
                && value.column == sign.column + 1 =>
        {
            0
        }
        [word, number, ..] if word.is_in(NODE_WORDS) && number.is_number() => 2,
        [name, ..] if is_name(name) => {
            let is_name_like = name.text.starts_with(char::is_alphabetic);
            let list_number = name.text.strip_suffix('.');
            usize::from(is_name_like || list_number.is_some_and(|n| n.parse::<u8>().is_ok()))
        }
        _ => 0,
    }
}

/// The rows of a text.
#[derive(Default)]
pub(super) struct Logs {
    pub rows: Vec<Row>,
    /// The number in each statement of the cluster's size.
    pub sizes: Vec<Token>,
}

impl Logs {
    /// Appends the logs of a line.
    pub(super) fn read_line(&mut self, line: &Line, columns: &[Column]) -> Result<(), ParseError> {
        let parts = line.tokens.split(|token| token.is_any("/;"));
        for tokens in parts.flat_map(split_logs) {
            if tokens.iter().all(|token| token.is_any(",|")) {
                continue;
            }
            if let Some(size) = cluster_size(tokens) {
                self.sizes.push(size.clone());
                continue;
            }
            if self.rows.len() == MAX_LOGS {
                return Err(tokens[0].error(Cause::TooManyLogs));
            }
            let mut row = Row {
                line: tokens[0].line,
                column: tokens[0].column,
                text: join(tokens),
                is_whole_line: tokens.len() == line.tokens.len(),
                is_underlined: line.is_underlined,
                ..Row::default()
            };
            if tokens.iter().any(|token| token.is("|")) {
                read_cells(&mut row, tokens, columns)?;
            } else {
                let rest = row.read_label(tokens);
                row.is_bare = rest.iter().all(|token| token.is_any("[({"));
                row.read(rest)?;
            }
            row.is_only_fields = row.has_field() && row.entries.is_empty() && !row.has_ended;
            self.rows.push(row);
        }
        Ok(())
    }
}

/// Returns the number in `nodes=5`, `nodes: 5` or `5 nodes`.
pub(super) fn cluster_size(tokens: &[Token]) -> Option<&Token> {
    let tokens = Vec::from_iter(tokens.iter().filter(|token| !token.is_any(",|")));
    let (word, number) = match tokens[..] {
        [word, sign, number] if sign.is_any(":=") => (word, number),
        [number, word] => (word, number),
        _ => return None,
    };
    (word.is_in(SIZE_WORDS) && number.is_number()).then_some(number)
}

fn read_cells(row: &mut Row, tokens: &[Token], columns: &[Column]) -> Result<(), ParseError> {
    for (position, cell) in cells(tokens).enumerate() {
        let is_name = cell.first().is_some_and(|it| it.is_word() && !it.is("?"))
            && !cell.iter().any(|token| token.is(":"));
        row.has_leading_field |=
            row.entries.is_empty() && matches!(columns.get(position), Some(Column::Field(_)));
        match (columns.get(position), cell) {
            (Some(Column::Field(field)), [value]) if value.is_number() => {
                row.set(*field, value, value)?;
            }
            (Some(Column::Field(_)), _) => {
                if let Some(token) = cell.iter().find(|it| !it.is_blank() && !it.is_unknown()) {
                    return Err(token.error(Cause::NotATerm(join(cell))));
                }
            }
            (Some(Column::Label), [_]) => row.label = Some(join(cell)),
            _ if position == 0 && is_name => row.label = Some(join(cell)),
            _ if position == 0 => {
                let rest = row.read_label(cell);
                row.read(rest)?;
            }
            (_, []) => row.has_ended = true,
            _ => row.read(cell)?,
        }
    }
    row.is_label_set_off = true;
    Ok(())
}

/// Splits logs that only labels or brackets separate: `S1: 1 2, S2: 1` and `[[1,2],[1]]`.
fn split_logs(tokens: &[Token]) -> Vec<&[Token]> {
    let is_nested = matches!(tokens, [a, b, ..] if a.is("[") && b.is("["));
    // In `[1][1][2]`, the brackets draw the cells of one log.
    let is_drawn = |pair: &[Token]| pair[0].is("]") && pair[1].is("[") && pair[0].touches(&pair[1]);
    let has_cells = tokens.windows(2).any(is_drawn);
    let starts_list = |w: &[Token]| w[0].is("[") && !w[2].is("]") && !(has_cells && w[1].is("]"));
    let has_list = tokens.windows(3).any(starts_list);
    let stem = |token: &Token| token.text.replace(|c: char| c.is_ascii_digit(), "");
    let mut logs = Vec::new();
    let (mut start, mut has_content) = (0, false);
    for (at, token) in tokens.iter().enumerate() {
        let first = &tokens[start];
        let next = tokens.get(at + 1);
        let is_label = token.is_word()
            && Field::named(token).is_none()
            && first.is_word()
            && (stem(token) == stem(first) && !token.is(&first.text)
                || next.is_some_and(|next| next.is(":"))
                    && tokens[start..at].iter().any(|token| token.is(":")));
        let is_letter = first.is("(")
            && token.is("(")
            && next.is_some_and(|next| next.is_word() && Field::named(next).is_none());
        let mut before = tokens[start..at].iter().rev().filter(|t| !t.is(","));
        let is_list = (is_nested || has_list)
            && token.is("[")
            && first.is("[")
            && before.next().is_some_and(|last| last.is("]"))
            && !tokens.get(start + 1).is_some_and(Token::is_word);
        if has_content && (is_label || is_letter || is_list) {
            logs.push(&tokens[start..at]);
            (start, has_content) = (at, false);
        }
        has_content |= token.is_number() || token.is_blank() || token.is("]") || token.is("?");
    }
    logs.push(&tokens[start..]);
    logs
}
