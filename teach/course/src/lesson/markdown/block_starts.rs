//! Recognizes the lines that start a code block or a list item, in cards and in a lecturer's text.

/// The indentation at which CommonMark starts a code block, which is also the width of a tab.
pub(super) const CODE_INDENT: usize = 4;
/// The minimum number of characters in a fence or a thematic break.
pub(super) const MIN_RUN: usize = 3;
/// The maximum number of digits in a list marker.
const MAX_DIGITS: usize = 9;

/// The opening line of a fenced code block.
#[derive(Clone, Copy)]
pub struct Fence {
    pub(super) character: u8,
    length: usize,
    pub(super) indent: usize,
}

impl Fence {
    /// Returns the fence if `line` opens a code block.
    pub fn opened_by(line: &str) -> Option<Self> {
        let (indent, text) = split_indent(line, 0);
        let character = text.bytes().next().filter(|it| matches!(it, b'`' | b'~'))?;
        let length = run_length(text, character);
        let is_code_span = character == b'`' && text[length..].contains('`');
        (length >= MIN_RUN && !is_code_span).then_some(Self { character, length, indent })
    }

    /// Returns whether `line` closes this code block. Unlike in CommonMark, text can follow the
    /// fence, because released versions accept it and a lesson would otherwise lose cards.
    pub fn is_closed_by(self, line: &str) -> bool {
        let (indent, text) = split_indent(line, 0);
        let length = run_length(text, self.character);
        (indent < CODE_INDENT || indent <= self.indent) && length >= self.length
    }
}

/// The start of a list item.
#[derive(Clone, Copy)]
pub struct Marker {
    /// The bullet, or the character after the number. A different one starts a new list.
    pub delimiter: u8,
    /// The number of digits before the delimiter.
    pub digits: usize,
    /// Whether it is a bullet or the number 1.
    pub(super) is_first: bool,
    /// Whether the content is so far from the marker that CommonMark reads it as code.
    pub(super) has_code: bool,
    /// The column of the item's content.
    pub(super) content_indent: usize,
}

/// Returns the number of times that `byte` is repeated at the start of `text`.
pub(super) fn run_length(text: &str, byte: u8) -> usize {
    text.bytes().take_while(|&it| it == byte).count()
}

/// Skips the indentation of a text that starts at `column`. Returns the new column and the rest.
pub(super) fn split_indent(text: &str, mut column: usize) -> (usize, &str) {
    for (at, byte) in text.bytes().enumerate() {
        match byte {
            b' ' => column += 1,
            b'\t' => column += CODE_INDENT - column % CODE_INDENT,
            _ => return (column, &text[at..]),
        }
    }
    (column, "")
}

/// Splits a text that starts at column `indent` into its list marker and the item's content.
pub fn split_marker(text: &str, indent: usize) -> Option<(Marker, &str)> {
    let digits = text.bytes().take_while(u8::is_ascii_digit).count();
    let delimiter = *text.as_bytes().get(digits)?;
    match (digits, delimiter) {
        (0, b'-' | b'+' | b'*') | (1..=MAX_DIGITS, b'.' | b')') => {}
        _ => return None,
    }
    let end = indent + digits + 1;
    let (column, content) = split_indent(&text[digits + 1..], end);
    let marker = Marker {
        delimiter,
        digits,
        is_first: digits == 0 || &text[run_length(text, b'0')..digits] == "1",
        has_code: !content.is_empty() && column > end + CODE_INDENT,
        content_indent: if content.is_empty() { end + 1 } else { column },
    };
    (column > end || content.is_empty()).then_some((marker, content))
}
