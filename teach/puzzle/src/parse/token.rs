//! Splits text into lines of words and punctuation, and drops comments and table borders.
use super::{Cause, ParseError};
use unicode_width::UnicodeWidthChar;

/// The characters that are a token by themselves.
const PUNCTUATION: &str = ",:=|[](){}/;";

/// The characters that end a line. Word processors and PDF viewers produce the rarer ones.
const LINE_BREAKS: [char; 7] = ['\n', '\r', '\u{b}', '\u{c}', '\u{85}', '\u{2028}', '\u{2029}'];

/// The values of cells whose formulas failed. As comments, they would cut off the rest of a log.
const CELL_ERRORS: [&str; 7] = ["#N/A", "#REF!", "#DIV/0!", "#VALUE!", "#NAME?", "#NUM!", "#NULL!"];

/// The distance from a full-width character to its ASCII counterpart.
const FULL_WIDTH_OFFSET: u32 = 0xFEE0;

/// A word, a number or a punctuation mark, with its position.
#[derive(Clone, Debug)]
pub(super) struct Token {
    pub text: String,
    pub line: usize,
    pub column: usize,
    pub before: Spacing,
}

/// The white space and the delimiters between a token and the previous token that is neither.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Spacing {
    /// Where the spacing starts and ends, in the columns of a terminal.
    pub start: usize,
    pub end: usize,
    pub tabs: usize,
    /// The number of commas, semicolons and bars.
    pub delimiters: usize,
}

impl Token {
    pub(super) fn is(&self, text: &str) -> bool {
        self.text == text
    }

    /// Returns whether the token is one of the punctuation marks in `marks`.
    pub(super) fn is_any(&self, marks: &str) -> bool {
        self.text.len() == 1 && marks.contains(&self.text)
    }

    pub(super) fn is_number(&self) -> bool {
        self.text.bytes().all(|byte| byte.is_ascii_digit())
    }

    /// Returns whether the token stands for an empty log or an empty cell.
    pub(super) fn is_blank(&self) -> bool {
        self.text.chars().all(|c| "-_".contains(c)) || self.is_in(&["empty", "none", "空"])
    }

    /// Returns whether the token stands for a log that the puzzle does not show.
    pub(super) fn is_unknown(&self) -> bool {
        self.text.chars().all(|c| c == '?') || self.is_in(&["unknown", "未知"])
    }

    pub(super) fn is_word(&self) -> bool {
        !self.is_any(PUNCTUATION) && !self.is_number() && !self.is_blank()
    }

    /// Returns whether the token is one of `words`, ignoring case and underscores.
    pub(super) fn is_in(&self, words: &[&str]) -> bool {
        words.contains(&self.text.to_ascii_lowercase().replace('_', "").as_str())
    }

    /// Returns the value of a token for which [`Self::is_number`] holds.
    pub(super) fn number(&self) -> Result<u64, ParseError> {
        let number = self.text.parse::<u32>().map(u64::from);
        number.map_err(|_| self.error(Cause::TooLarge(self.text.clone())))
    }

    /// Returns whether `next` follows without a space.
    pub(super) fn touches(&self, next: &Self) -> bool {
        self.column + self.text.chars().count() == next.column
    }

    /// Returns another token at the same position.
    pub(super) fn with_text(&self, text: &str) -> Self {
        Self { text: text.to_owned(), ..*self }
    }

    /// Returns one token per character.
    pub(super) fn chars(&self) -> impl Iterator<Item = Self> {
        (self.column..).zip(self.text.chars()).map(|(column, c)| Self {
            text: c.to_string(),
            column,
            ..*self
        })
    }

    pub(super) fn error(&self, cause: Cause) -> ParseError {
        ParseError { line: self.line, column: self.column, cause }
    }
}

/// Returns the text of adjacent tokens, with one space wherever the input has a gap.
pub(super) fn join(tokens: &[Token]) -> String {
    let mut text = String::new();
    let mut end = None;
    for token in tokens {
        if end.is_some_and(|end| end < token.column) {
            text.push(' ');
        }
        text.push_str(&token.text);
        end = Some(token.column + token.text.chars().count());
    }
    text
}

/// A line that has at least one token.
#[derive(Clone)]
pub(super) struct Line {
    pub tokens: Vec<Token>,
    /// Whether a table border follows, as it follows the header of a Markdown table.
    pub is_underlined: bool,
}

impl Line {
    pub(super) fn number(&self) -> usize {
        self.tokens[0].line
    }

    /// Returns whether `next` continues a list that is open at the end of this line.
    fn is_continued_by(&self, next: &Token) -> bool {
        let is_pending = self.tokens.last().is_some_and(|last| last.is_any("[,"));
        next.is_any("],") || is_pending && next.is_number()
    }
}

/// Returns the lines that have content.
pub(super) fn lines(text: &str) -> Vec<Line> {
    let mut lines: Vec<Line> = Vec::new();
    let mut is_in_list = false;
    let text = text.replace("\r\n", "\n");
    for (number, line) in (1..).zip(text.split(LINE_BREAKS)) {
        if line.trim_start().starts_with("```") {
            continue;
        }
        let widths = line.chars().map(|c| c.width().unwrap_or(1));
        let line: String = separate_code_spans(line).chars().map(normalize).collect();
        if is_border(&line) {
            if let Some(last) = lines.last_mut() {
                last.is_underlined = true;
            }
            continue;
        }
        let mut tokens = split(&line, number, widths);
        // A list bullet is not an empty cell.
        if let [dash, label, rest @ ..] = &tokens[..]
            && dash.is("-")
            && label.is_word()
            && !label.is_in(&["term", "commit", "currentterm", "commitindex"])
            && !rest.is_empty()
        {
            tokens.remove(0);
        }
        // Indented JSON has each number of a log on its own line.
        let was_in_list = is_in_list;
        let bracket = tokens.iter().rfind(|token| token.is_any("[]"));
        is_in_list = bracket.map_or(is_in_list, |bracket| bracket.is("["));
        let Some(first) = tokens.first_mut() else {
            continue;
        };
        match lines.last_mut() {
            Some(last) if was_in_list && last.is_continued_by(first) => {
                first.before = Spacing::default();
                last.tokens.append(&mut tokens);
            }
            _ => lines.push(Line { tokens, is_underlined: false }),
        }
    }
    // JSON that spans several lines has its outer brackets on lines of their own, and a
    // spreadsheet can have empty rows.
    let consists_of = |line: &Line, marks| line.tokens.iter().all(|token| token.is_any(marks));
    lines.retain(|line| !consists_of(line, "[{,;|") && !consists_of(line, "]},"));
    lines
}

/// Puts `;` between logs that only Markdown's code spans separate, and keeps every column.
fn separate_code_spans(line: &str) -> String {
    let parts = Vec::from_iter(line.split('`'));
    let mut spans = parts.iter().skip(1).step_by(2);
    let is_log = |span: &&str| span.chars().all(|c| c.is_ascii_digit() || " ,-".contains(c));
    // If each span is one number, the spans can be the entries of one log.
    if !spans.clone().all(is_log) || !spans.any(|span| span.trim().contains([' ', ','])) {
        return line.to_owned();
    }
    let mut text = parts[0].to_owned();
    for (position, part) in parts.iter().enumerate().skip(1) {
        let word = part.trim_matches(|c: char| c.is_whitespace() || ",，、".contains(c));
        if position % 2 == 0 && position + 1 < parts.len() && ["", "and", "和"].contains(&word) {
            text.push(';');
            text.extend(part.chars().map(|_| ' '));
        } else {
            text.extend(["`", part]);
        }
    }
    text
}

/// Replaces a character with its plain ASCII counterpart, or with a space if it is decoration.
fn normalize(c: char) -> char {
    let c = match c {
        '！'..='～' => char::from_u32(u32::from(c) - FULL_WIDTH_OFFSET).unwrap_or(c),
        _ => c,
    };
    match c {
        '、' => ',',
        '。' => '.',
        '【' => '[',
        '】' => ']',
        '│' | '┃' | '║' => '|',
        '⟨' | '〈' => '(',
        '⟩' | '〉' => ')',
        '‐'..='―' | '−' | '∅' | '─'..='╿' => '-',
        '*' | '`' | '"' | '“' | '”' | '•' => ' ',
        // Invisible characters: a byte order mark, joiners, direction marks and a DOS end of file.
        '\u{feff}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}' | '\u{1a}' => {
            ' '
        }
        _ => c,
    }
}

/// Returns whether a line is the border of a table, and not a row of empty cells such as `| - |`.
fn is_border(line: &str) -> bool {
    line.chars().all(|c| "|-+=:".contains(c) || c.is_whitespace())
        && ["---", "===", "--|", "|-|", ":-", "-:", "-+", "| -- |"]
            .iter()
            .any(|part| line.contains(part))
}

fn starts_comment(text: &str) -> bool {
    // In a table, `#` is the usual heading of the first column.
    !text.contains('|') && !CELL_ERRORS.iter().any(|error| text.starts_with(error))
}

/// Splits a normalized line, whose characters had these `widths` before.
fn split(line: &str, number: usize, widths: impl Iterator<Item = usize>) -> Vec<Token> {
    let mut tokens: Vec<Token> = Vec::new();
    let mut is_in_word = false;
    let mut before = Spacing::default();
    for ((column, c), width) in (1..).zip(line.chars()).zip(widths) {
        if c == '#' && !is_in_word && starts_comment(&line[line.find('#').unwrap_or(0)..]) {
            break;
        }
        let is_word = !c.is_whitespace() && !PUNCTUATION.contains(c);
        match tokens.last_mut() {
            Some(last) if is_word && is_in_word => last.text.push(c),
            _ if c.is_whitespace() => {}
            _ => tokens.push(Token { text: c.to_string(), line: number, column, before }),
        }
        before.end += width;
        match c {
            '\t' => before.tabs += 1,
            ',' | ';' | '|' => before.delimiters += 1,
            _ if c.is_whitespace() => {}
            _ => (before.start, before.tabs, before.delimiters) = (before.end, 0, 0),
        }
        is_in_word = is_word;
    }
    // A full stop ends the sentence that the logs were copied from. An ellipsis stays an error.
    if let Some(last) = tokens.last_mut()
        && last.text.ends_with('.')
        && !last.text.ends_with("..")
    {
        last.text.pop();
    }
    tokens.retain(|token| !token.text.is_empty());
    tokens
}
