//! The tokens of a command, parsed with winnow: words, numbers, durations, names, quoted texts.
use super::value::LEADER;
use raft_core::NodeId;
use std::sync::Arc;
use winnow::LocatingSlice;
use winnow::Parser;
use winnow::error::EmptyError;
use winnow::stream::{Location, Stream};
use winnow::token::{literal, take_while};

/// The rest of a command, which knows its byte offset.
pub(super) type In<'a> = LocatingSlice<&'a str>;

/// What was expected at an offset of the command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct SyntaxError {
    /// Byte offset.
    pub(super) at: usize,
    pub(super) expected: String,
    /// The known word that may have been meant.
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

    pub(super) fn here(input: &In<'_>, expected: impl Into<String>) -> Self {
        Self::new(offset(input), expected)
    }

    /// What was expected, and the word that may have been meant.
    pub(super) fn text(&self) -> String {
        datadriven::suggest(&self.expected, self.similar.as_deref())
    }

    /// Adds the known word that is nearest to the written one.
    pub(super) fn suggest(self, written: &str, known: &[&str]) -> Self {
        let similar = datadriven::similar(written, known.iter().copied());
        Self { similar, ..self }
    }
}

pub(super) fn offset(input: &In<'_>) -> usize {
    input.current_token_start()
}

/// Consumes one or more characters of a kind.
pub(super) fn token<'a>(input: &mut In<'a>, inside: &dyn Fn(char) -> bool) -> Option<&'a str> {
    let read: Result<_, EmptyError> = take_while(1.., inside).parse_next(input);
    read.ok()
}

pub(super) fn skip_whitespace(input: &mut In<'_>) {
    token(input, &char::is_whitespace);
}

/// Whether whitespace comes next, or nothing.
pub(super) fn at_gap(input: &In<'_>) -> bool {
    input.chars().next().is_none_or(char::is_whitespace)
}

/// Consumes `text` if it comes next.
pub(super) fn take(input: &mut In<'_>, text: &'static str) -> bool {
    literal::<_, _, EmptyError>(text).parse_next(input).is_ok()
}

/// The text up to whitespace.
pub(super) fn word<'a>(input: &mut In<'a>) -> Option<&'a str> {
    token(input, &|c| !c.is_whitespace())
}

/// The text up to whitespace, a comma or a parenthesis.
pub(super) fn item<'a>(input: &mut In<'a>) -> Option<&'a str> {
    token(input, &|c| !c.is_whitespace() && !"(),".contains(c))
}

/// The rest of a list behind its `(`.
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

/// A name: a letter, then letters, digits, `-` and `_`.
pub(super) fn name<'a>(input: &mut In<'a>) -> Option<&'a str> {
    let name = token(input, &|c| c.is_alphanumeric() || c == '-' || c == '_')?;
    name.starts_with(char::is_alphabetic).then_some(name)
}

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

/// A number that is a part of another value, and has no error of its own.
pub(super) fn digits(input: &mut In<'_>) -> Option<u64> {
    number(input, "").ok()
}

/// A duration with its unit, ms: `500ms`, `0.5s`, `2m`. It has to be a whole number of ms.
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

/// `20ms..60ms`, or one duration; ms, both ends inclusive.
pub(super) fn range(input: &mut In<'_>) -> Option<(u64, u64)> {
    let from = millis(input)?;
    let to = if take(input, "..") {
        millis(input)?
    } else {
        from
    };
    (from <= to).then_some((from, to))
}

/// The id of a node, or `leader`.
pub(super) fn node(input: &mut In<'_>) -> Option<NodeId> {
    match take(input, "leader") {
        true => Some(LEADER),
        // `LEADER` is reserved.
        false => Some(digits(input)?.min(LEADER - 1)),
    }
}

/// Two numbers with a sign between them: `1->3`, `100/10`.
pub(super) fn pair(
    input: &mut In<'_>,
    part: fn(&mut In<'_>) -> Option<u64>,
    sign: &'static str,
) -> Option<(u64, u64)> {
    let first = part(input).filter(|_| take(input, sign))?;
    Some((first, part(input)?))
}

/// A share in thousandths: `5%`, `0.5%`, `0.005`.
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

/// The text in quotes that comes next, with `\"`, `\\`, `\n`, `\t`, `\r` and `\u{…}`.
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

/// Byte offset of the first `{word}`, which stands for something else in a `repeat`. `\u{…}` is a character.
pub(super) fn placeholder(text: &str) -> Option<usize> {
    let inside = |c: char| c.is_alphanumeric() || " _+-*.".contains(c);
    let mut braces = text.match_indices('{').map(|(at, _)| at);
    braces.find(|at| {
        let rest = text[at + 1..].trim_start_matches(inside);
        rest.starts_with('}') && !text[..*at].ends_with("\\u")
    })
}

/// Puts a text in quotes, escaped.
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

/// The text, in quotes only if it needs them.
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
