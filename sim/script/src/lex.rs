//! Parses the tokens of a command with winnow: words, numbers, durations, names and quoted strings.
//! Also quotes strings for output.
use etcd_scripts::Expected;
use std::sync::Arc;
use winnow::LocatingSlice;
use winnow::Parser;
use winnow::error::EmptyError;
use winnow::stream::{Location, Stream};
use winnow::token::take_while;

/// The unparsed rest of a command, which tracks its byte offset.
pub(super) type TokenStream<'a> = LocatingSlice<&'a str>;

/// An error in a command, described by what the parser expected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct SyntaxError {
    /// The byte offset in the command.
    pub(super) offset: usize,
    pub(super) expected: Expected,
    /// The known word to suggest, if any.
    pub(super) similar: Option<String>,
    /// The length in bytes of what is there, if that is what is wrong with it.
    pub(super) length: Option<usize>,
}

pub(super) type ParseResult<T> = Result<T, SyntaxError>;

impl SyntaxError {
    pub(super) fn new(offset: usize, expected: impl Into<Expected>) -> Self {
        Self { offset, expected: expected.into(), similar: None, length: None }
    }

    /// Creates an error at the current offset of `input`.
    pub(super) fn here(input: &TokenStream<'_>, expected: impl Into<Expected>) -> Self {
        Self::new(offset(input), expected)
    }

    /// Returns the description of what was expected, followed by the suggestion if there is one.
    pub(super) fn text(&self) -> String {
        etcd_scripts::suggest(&self.expected.to_string(), self.similar.as_deref())
    }

    /// Adds the `known` word that is closest to `written` as a suggestion.
    pub(super) fn suggest(self, written: &str, known: &[&str]) -> Self {
        let similar = etcd_scripts::closest_match(written, known.iter().copied());
        Self { similar, ..self }
    }
}

/// Returns the current byte offset in the command.
pub(super) fn offset(input: &TokenStream<'_>) -> usize {
    input.current_token_start()
}

/// Consumes one or more characters that satisfy `accepts`.
pub(super) fn token<'a>(
    input: &mut TokenStream<'a>,
    accepts: &dyn Fn(char) -> bool,
) -> Option<&'a str> {
    let read: Result<_, EmptyError> = take_while(1.., accepts).parse_next(input);
    read.ok()
}

pub(super) fn skip_whitespace(input: &mut TokenStream<'_>) {
    input.next_slice(input.len() - input.trim_start().len());
}

/// Returns whether the input is empty or continues with whitespace.
pub(super) fn at_token_end(input: &TokenStream<'_>) -> bool {
    input.chars().next().is_none_or(char::is_whitespace)
}

/// Consumes `text` if it comes next, and returns whether it did.
pub(super) fn take(input: &mut TokenStream<'_>, text: &'static str) -> bool {
    let is_next = input.starts_with(text);
    if is_next {
        input.next_slice(text.len());
    }
    is_next
}

/// Consumes the text up to the next whitespace.
pub(super) fn word<'a>(input: &mut TokenStream<'a>) -> Option<&'a str> {
    token(input, &|c| !c.is_whitespace())
}

/// Consumes the text up to the next whitespace, comma or parenthesis.
pub(super) fn item<'a>(input: &mut TokenStream<'a>) -> Option<&'a str> {
    token(input, &|c| !c.is_whitespace() && !"(),".contains(c))
}

/// Parses comma-separated items and the closing `)`. The caller has consumed the `(`.
pub(super) fn list<T>(
    input: &mut TokenStream<'_>,
    item: impl Fn(&mut TokenStream<'_>) -> ParseResult<T>,
) -> ParseResult<Vec<T>> {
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
    name(&mut TokenStream::new(text)) == Some(text)
}

/// Parses a name: a letter followed by letters, digits, `-` and `_`.
pub(super) fn name<'a>(input: &mut TokenStream<'a>) -> Option<&'a str> {
    let name = token(input, &|c| c.is_alphanumeric() || c == '-' || c == '_')?;
    name.starts_with(char::is_alphabetic).then_some(name)
}

/// Parses an unsigned number. `expected` describes the number in error messages.
pub(super) fn number(input: &mut TokenStream<'_>, expected: &Expected) -> ParseResult<u64> {
    let start = offset(input);
    match token(input, &|c| c.is_ascii_digit()).map(str::parse) {
        Some(Ok(number)) => Ok(number),
        Some(Err(_)) => Err(SyntaxError::new(start, format!("{expected} up to {}", u64::MAX))),
        None => Err(SyntaxError::new(start, expected)),
    }
}

/// Parses a number that is part of a larger value, for which the caller reports errors.
pub(super) fn digits(input: &mut TokenStream<'_>) -> Option<u64> {
    number(input, &"".into()).ok()
}

/// Parses a unit of time, which can follow a space, and returns its length in milliseconds.
pub(super) fn time_unit(input: &mut TokenStream<'_>) -> Option<u64> {
    let mut ahead = *input;
    skip_whitespace(&mut ahead);
    let ms = match token(&mut ahead, &|c| c.is_ascii_alphabetic())? {
        "ms" | "msec" => 1,
        "s" | "sec" | "secs" | "second" | "seconds" => 1_000,
        "m" | "min" | "mins" | "minute" | "minutes" => 60_000,
        _ => return None,
    };
    *input = ahead;
    Some(ms)
}

/// A number such as `2` or `0.5`.
struct Decimal {
    whole: u64,
    part: u64,
    denominator: u64,
}

impl Decimal {
    fn parse(input: &mut TokenStream<'_>) -> Option<Self> {
        let whole = digits(input)?;
        if input.starts_with("..") || !take(input, ".") {
            return Some(Self { whole, part: 0, denominator: 1 });
        }
        let start = offset(input);
        let part = digits(input)?;
        Some(Self { whole, part, denominator: 10_u64.checked_pow((offset(input) - start) as u32)? })
    }

    /// Returns `None` unless the product is a whole number.
    fn times(&self, unit: u64) -> Option<u64> {
        let part = self.part.checked_mul(unit)?;
        if part.is_multiple_of(self.denominator) {
            self.whole.checked_mul(unit)?.checked_add(part / self.denominator)
        } else {
            None
        }
    }
}

/// Parses a duration such as `500ms`, `0.5s` or `2m` into milliseconds. Fractions of a millisecond
/// are rejected.
pub(super) fn millis(input: &mut TokenStream<'_>) -> Option<u64> {
    Decimal::parse(input)?.times(time_unit(input)?)
}

/// Parses `20ms..60ms`, `20..60ms` or a single duration into an inclusive range of milliseconds.
pub(super) fn range(input: &mut TokenStream<'_>) -> Option<(u64, u64)> {
    let (first, first_unit) = (Decimal::parse(input)?, time_unit(input));
    if !take(input, "..") {
        return first.times(first_unit?).map(|ms| (ms, ms));
    }
    let (last, unit) = (Decimal::parse(input)?, time_unit(input)?);
    let (from, to) = (first.times(first_unit.unwrap_or(unit))?, last.times(unit)?);
    (from <= to).then_some((from, to))
}

/// Consumes `text` and the whitespace around it, if it comes next.
pub(super) fn take_spaced(input: &mut TokenStream<'_>, text: &'static str) -> bool {
    let mut ahead = *input;
    skip_whitespace(&mut ahead);
    let is_next = take(&mut ahead, text);
    if is_next {
        skip_whitespace(&mut ahead);
        *input = ahead;
    }
    is_next
}

/// Parses a fraction such as `5%`, `0.5%` or `0.005` into thousandths.
pub(super) fn fraction(input: &mut TokenStream<'_>) -> Option<u16> {
    let text = item(input)?;
    let (digits, decimals) = match text.strip_suffix('%') {
        Some(digits) => (digits, 1),
        None => (text, 3),
    };
    let (whole, part) = digits.split_once('.').unwrap_or((digits, "0"));
    let valid =
        |text: &str| (1..=6).contains(&text.len()) && text.bytes().all(|b| b.is_ascii_digit());
    let thousandths = format!("{whole}{part:0<decimals$}").parse().ok()?;
    (valid(whole) && valid(part) && part.len() <= decimals && thousandths <= 1_000)
        .then_some(thousandths)
}

/// Parses a quoted string with the escapes `\"`, `\\`, `\t`, `\r`, `\u{…}` and `\n`.
pub(super) fn quoted(input: &mut TokenStream<'_>) -> ParseResult<Arc<str>> {
    take(input, "\"");
    let mut text = String::new();
    loop {
        match input.next_token() {
            Some('"') => return Ok(text.into()),
            Some('\\') => text.push(escape_sequence(input)?),
            Some(c) => text.push(c),
            None => return Err(SyntaxError::here(input, Expected::ClosingQuote)),
        }
    }
}

/// Parses the rest of an escape sequence after its backslash.
fn escape_sequence(input: &mut TokenStream<'_>) -> ParseResult<char> {
    let start = offset(input);
    let error = || SyntaxError::new(start, "\", \\, n, r, t or u{…} after `\\`");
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
pub(super) fn find_placeholder(text: &str) -> Option<usize> {
    let accepts = |c: char| c.is_alphanumeric() || " _+-*.".contains(c);
    let mut braces = text.match_indices('{').map(|(start, _)| start);
    braces.find(|start| {
        let rest = text[start + 1..].trim_start_matches(accepts);
        rest.starts_with('}') && !text[..*start].ends_with("\\u")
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
pub(super) fn quote_if_needed(text: &str, forbidden: &str) -> String {
    let plain = |c: char| {
        !c.is_whitespace() && !c.is_control() && !"\"\\".contains(c) && !forbidden.contains(c)
    };
    let plain = !text.is_empty() && text != "#" && text.chars().all(plain);
    let is_literal = find_placeholder(text).is_none() && crate::typed::is_literal(text);
    if plain && is_literal { text.to_string() } else { quote(text) }
}
