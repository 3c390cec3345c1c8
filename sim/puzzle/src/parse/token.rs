//! Splits text into lines of words and punctuation, and drops comments and table borders.
use super::{Cause, ParseError};

/// The characters that are a token by themselves.
const PUNCTUATION: &str = ",:=|[](){}/;";

/// The characters that end a line. Word processors and PDF viewers produce the rarer ones.
const LINE_BREAKS: [char; 7] = [
    '\n', '\r', '\u{b}', '\u{c}', '\u{85}', '\u{2028}', '\u{2029}',
];

/// The distance from a full-width character to its ASCII counterpart.
const FULL_WIDTH_OFFSET: u32 = 0xFEE0;

/// A word, a number or a punctuation mark, with its position.
#[derive(Clone, Debug)]
pub(super) struct Token {
    pub text: String,
    pub line: usize,
    pub column: usize,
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
        Self {
            text: text.to_owned(),
            ..*self
        }
    }

    /// Returns one token per character.
    pub(super) fn chars(&self) -> impl Iterator<Item = Self> {
        (self.column..)
            .zip(self.text.chars())
            .map(|(column, c)| Self {
                text: c.to_string(),
                line: self.line,
                column,
            })
    }

    pub(super) fn error(&self, cause: Cause) -> ParseError {
        ParseError {
            line: self.line,
            column: self.column,
            cause,
        }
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
pub(super) struct Line {
    pub tokens: Vec<Token>,
    /// Whether a table border follows, as it follows the header of a Markdown table.
    pub is_underlined: bool,
}

/// Returns the lines that have content.
pub(super) fn lines(text: &str) -> Vec<Line> {
    let mut lines: Vec<Line> = Vec::new();
    let text = text.replace("\r\n", "\n");
    for (number, line) in (1..).zip(text.split(LINE_BREAKS)) {
        if line.trim_start().starts_with("```") {
            continue;
        }
        let line: String = separate_code_spans(line).chars().map(normalize).collect();
        if is_border(&line) {
            if let Some(last) = lines.last_mut() {
                last.is_underlined = true;
            }
            continue;
        }
        let mut tokens = split(&line, number);
        // A list bullet is not an empty cell.
        if let [dash, label, rest @ ..] = &tokens[..]
            && dash.is("-")
            && label.is_word()
            && !label.is_in(&["term", "commit", "currentterm", "commitindex"])
            && !rest.is_empty()
        {
            tokens.remove(0);
        }
        // A JSON array that spans several lines has its outer brackets on lines of their own.
        if !tokens.is_empty() && !matches!(&tokens[..], [only] if only.is_any("[]")) {
            lines.push(Line {
                tokens,
                is_underlined: false,
            });
        }
    }
    lines
}

/// Puts `;` between logs that only Markdown's code spans separate, and keeps every column.
fn separate_code_spans(line: &str) -> String {
    let parts = Vec::from_iter(line.split('`'));
    let mut spans = parts.iter().skip(1).step_by(2);
    let is_log = |span: &&str| {
        span.chars()
            .all(|c| c.is_ascii_digit() || " ,-".contains(c))
    };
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
    line.chars()
        .all(|c| "|-+=:".contains(c) || c.is_whitespace())
        && ["---", "===", "--|", "|-|", ":-", "-:", "-+", "| -- |"]
            .iter()
            .any(|part| line.contains(part))
}

fn split(line: &str, number: usize) -> Vec<Token> {
    let mut tokens: Vec<Token> = Vec::new();
    let mut is_in_word = false;
    for (column, c) in (1..).zip(line.chars()) {
        // In a table, `#` is the usual heading of the first column.
        if c == '#' && !is_in_word && !line[line.find('#').unwrap_or(0)..].contains('|') {
            break;
        }
        let is_word = !c.is_whitespace() && !PUNCTUATION.contains(c);
        match tokens.last_mut() {
            Some(last) if is_word && is_in_word => last.text.push(c),
            _ if c.is_whitespace() => {}
            _ => tokens.push(Token {
                text: c.to_string(),
                line: number,
                column,
            }),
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
