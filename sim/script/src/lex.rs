//! Parses the tokens of a command with winnow: words, numbers, durations, names and quoted strings.
//! Also quotes strings for output.
use super::value::LEADER;
use raft_core::NodeId;
use std::sync::Arc;
use winnow::LocatingSlice;
use winnow::Parser;
use winnow::error::EmptyError;
use winnow::stream::{Location, Stream};
use winnow::token::{literal, take_while};

/// The unparsed rest of a command, which tracks its byte offset.
pub(super) type In<'a> = LocatingSlice<&'a str>;

/// An error in a command, described by what the parser expected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct SyntaxError {
    /// The byte offset in the command.
    pub(super) at: usize,
    pub(super) expected: String,
    /// The known word to suggest, if any.
    pub(super) similar: Option<String>,
}

pub(super) type Parsed<T> = Result<T, SyntaxError>;

impl SyntaxError {
    pub(super) fn new(at: usize, expected: impl Into<String>) -> Self {
        Self {
            at,
            expected: expected.into(),
            similar: None,
        }
    }

    /// Creates an error at the current offset of `input`.
    pub(super) fn here(input: &In<'_>, expected: impl Into<String>) -> Self {
        Self::new(offset(input), expected)
    }

    /// Returns the description of what was expected, followed by the suggestion if there is one.
    pub(super) fn text(&self) -> String {
        datadriven::suggest(&self.expected, self.similar.as_deref())
    }

    /// Adds the `known` word that is closest to `written` as a suggestion.
    pub(super) fn suggest(self, written: &str, known: &[&str]) -> Self {
        let similar = datadriven::similar(written, known.iter().copied());
        Self { similar, ..self }
    }
}

/// Returns the current byte offset in the command.
pub(super) fn offset(input: &In<'_>) -> usize {
    input.current_token_start()
}

/// Consumes one or more characters that satisfy `accepts`.
pub(super) fn token<'a>(input: &mut In<'a>, inside: &dyn Fn(char) -> bool) -> Option<&'a str> {
    let read: Result<_, EmptyError> = take_while(1.., inside).parse_next(input);
    read.ok()
}

pub(super) fn skip_whitespace(input: &mut In<'_>) {
    token(input, &char::is_whitespace);
}

/// Returns whether the input is empty or continues with whitespace.
pub(super) fn at_gap(input: &In<'_>) -> bool {
    input.chars().next().is_none_or(char::is_whitespace)
}

/// Consumes `text` if it comes next, and returns whether it did.
pub(super) fn take(input: &mut In<'_>, text: &'static str) -> bool {
    literal::<_, _, EmptyError>(text).parse_next(input).is_ok()
}

/// Consumes the text up to the next whitespace.
pub(super) fn word<'a>(input: &mut In<'a>) -> Option<&'a str> {
    token(input, &|c| !c.is_whitespace())
}

/// Consumes the text up to the next whitespace, comma or parenthesis.
pub(super) fn item<'a>(input: &mut In<'a>) -> Option<&'a str> {
    token(input, &|c| !c.is_whitespace() && !"(),".contains(c))
}

/// Parses comma-separated items and the closing `)`. The caller has consumed the `(`.
pub(super) fn list<T>(
    input: &mut In<'_>,
    item: impl Fn(&mut In<'_>) -> Parsed<T>,
) -> Parsed<Vec<T>> {
    let mut found = Vec::new();
    loop {
        skip_whitespace(input);
        found.push(item(input)?);
        skip_whitespace(input);
        if take(input, ")") {
            return Ok(found);
        }
        if !take(input, ",") {
            return Err(SyntaxError::here(input, "`,` or `)`"));
        }
    }
}

pub(super) fn is_name(text: &str) -> bool {
    name(&mut In::new(text)) == Some(text)
}

/// Parses a name: a letter followed by letters, digits, `-` and `_`.
pub(super) fn name<'a>(input: &mut In<'a>) -> Option<&'a str> {
    let name = token(input, &|c| c.is_alphanumeric() || c == '-' || c == '_')?;
    name.starts_with(char::is_alphabetic).then_some(name)
}

/// Parses an unsigned number. `expected` describes the number in error messages.
pub(super) fn number(input: &mut In<'_>, expected: &str) -> Parsed<u64> {
    let at = offset(input);
    match token(input, &|c| c.is_ascii_digit()).map(str::parse) {
        Some(Ok(number)) => Ok(number),
        Some(Err(_)) => Err(SyntaxError::new(
            at,
            format!("{expected} up to {}", u64::MAX),
        )),
        None => Err(SyntaxError::new(at, expected)),
    }
}

/// Parses a number that is part of a larger value, for which the caller reports errors.
pub(super) fn digits(input: &mut In<'_>) -> Option<u64> {
    number(input, "").ok()
}

/// Parses a duration such as `500ms`, `0.5s` or `2m` into milliseconds. Fractions of a millisecond
/// are rejected.
pub(super) fn millis(input: &mut In<'_>) -> Option<u64> {
    let whole = digits(input)?;
    let (mut part, mut parts) = (0, 1);
    if take(input, ".") {
        let start = offset(input);
        part = digits(input)?;
        parts = 10_u64.checked_pow((offset(input) - start) as u32)?;
    }
    let units = [("ms", 1), ("s", 1_000), ("m", 60_000)];
    let (_, unit) = units.into_iter().find(|(name, _)| take(input, name))?;
    let part = part.checked_mul(unit)?;
    match part.is_multiple_of(parts) {
        true => whole.checked_mul(unit)?.checked_add(part / parts),
        false => None,
    }
}

/// Parses `20ms..60ms` or a single duration into an inclusive range of milliseconds.
pub(super) fn range(input: &mut In<'_>) -> Option<(u64, u64)> {
    let from = millis(input)?;
    let to = if take(input, "..") {
        millis(input)?
    } else {
        from
    };
    (from <= to).then_some((from, to))
}

/// Parses a node id or `leader`.
pub(super) fn node(input: &mut In<'_>) -> Option<NodeId> {
    match take(input, "leader") {
        true => Some(LEADER),
        // Clamp the id, because the value `LEADER` is reserved.
        false => Some(digits(input)?.min(LEADER - 1)),
    }
}

/// Parses two numbers with a separator between them, such as `1->3` or `100/10`.
pub(super) fn pair(
    input: &mut In<'_>,
    part: fn(&mut In<'_>) -> Option<u64>,
    sign: &'static str,
) -> Option<(u64, u64)> {
    let first = part(input).filter(|_| take(input, sign))?;
    Some((first, part(input)?))
}

/// Parses a fraction such as `5%`, `0.5%` or `0.005` into thousandths.
pub(super) fn share(input: &mut In<'_>) -> Option<u16> {
    let text = item(input)?;
    let (digits, places) = match text.strip_suffix('%') {
        Some(digits) => (digits, 1),
        None => (text, 3),
    };
    let (whole, part) = digits.split_once('.').unwrap_or((digits, "0"));
    let valid =
        |text: &str| (1..=6).contains(&text.len()) && text.bytes().all(|b| b.is_ascii_digit());
    let share = format!("{whole}{part:0<places$}").parse().ok()?;
    (valid(whole) && valid(part) && part.len() <= places && share <= 1_000).then_some(share)
}

/// Parses a quoted string with the escapes `\"`, `\\`, `\t`, `\r`, `\u{…}` and `\n`.
pub(super) fn quoted(input: &mut In<'_>) -> Parsed<Arc<str>> {
    take(input, "\"");
    let mut text = String::new();
    loop {
        match input.next_token() {
            Some('"') => return Ok(text.into()),
            Some('\\') => text.push(escaped(input)?),
            Some(c) => text.push(c),
            None => return Err(SyntaxError::here(input, "a `\"` that ends the text")),
        }
    }
}

/// Parses the rest of an escape sequence after its backslash.
fn escaped(input: &mut In<'_>) -> Parsed<char> {
    let at = offset(input);
    let error = || SyntaxError::new(at, "\", \\, n, r, t or u{…} after `\\`");
    match input.next_token() {
        Some(c @ ('"' | '\\')) => Ok(c),
        Some('n') => Ok('\n'),
        Some('r') => Ok('\r'),
        Some('t') => Ok('\t'),
        Some('u') if take(input, "{") => {
            let digits = token(input, &|c| c.is_ascii_hexdigit()).filter(|hex| hex.len() <= 6);
            let code = digits.and_then(|digits| u32::from_str_radix(digits, 16).ok());
            let c = code.and_then(char::from_u32).ok_or_else(error)?;
            take(input, "}").then_some(c).ok_or_else(error)
        }
        _ => Err(error()),
    }
}

/// Returns the byte offset of the first `repeat` placeholder such as `{n}`. The escape `\u{…}` is
/// not a placeholder.
pub(super) fn placeholder(text: &str) -> Option<usize> {
    let inside = |c: char| c.is_alphanumeric() || " _+-*.".contains(c);
    let mut braces = text.match_indices('{').map(|(at, _)| at);
    braces.find(|at| {
        let rest = text[at + 1..].trim_start_matches(inside);
        rest.starts_with('}') && !text[..*at].ends_with("\\u")
    })
}

/// Encloses `text` in quotes and escapes its special characters.
pub(super) fn quote(text: &str) -> String {
    let mut quoted = String::from("\"");
    for c in text.chars() {
        match c {
            '"' | '\\' => quoted.extend(['\\', c]),
            '\n' => quoted.push_str("\\n"),
            '\r' => quoted.push_str("\\r"),
            '\t' => quoted.push_str("\\t"),
            c if c.is_control() || (c.is_whitespace() && c != ' ') => {
                quoted.extend(c.escape_unicode())
            }
            c => quoted.push(c),
        }
    }
    quoted.push('"');
    quoted
}

/// Returns `text` unchanged if it parses back as one value and contains no `forbidden` character.
/// Otherwise returns it in quotes.
pub(super) fn bare(text: &str, forbidden: &str) -> String {
    let plain = |c: char| {
        !c.is_whitespace() && !c.is_control() && !"\"\\".contains(c) && !forbidden.contains(c)
    };
    let plain = !text.is_empty() && text != "#" && text.chars().all(plain);
    match plain && placeholder(text).is_none() {
        true => text.to_string(),
        false => quote(text),
    }
}
