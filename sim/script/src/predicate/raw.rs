//! Parses a condition into an untyped syntax tree by recursive descent.
use super::Op;
use crate::lex::{self, In, Parsed, SyntaxError};
use crate::list;
use std::cmp::Ordering::{Equal, Greater, Less};
use std::sync::Arc;

/// Maximum nesting of parentheses and `!`.
const MAX_DEPTH: usize = 64;

/// An untyped expression with its byte offset in the command.
#[derive(Clone, Debug)]
pub(super) struct Raw {
    pub(super) at: usize,
    pub(super) form: Form,
}

#[derive(Clone, Debug)]
pub(super) enum Form {
    Or(Vec<Raw>),
    And(Vec<Raw>),
    Not(Box<Raw>),
    /// A comparison: the left side, the operator, the operator's offset and the right side.
    Compare(Box<Raw>, Op, usize, Box<Raw>),
    /// A sum of at least two signed terms.
    Sum(Vec<(bool, Raw)>),
    Name(Arc<str>),
    Number(u64),
    Time(u64),
    Text(Arc<str>),
    /// At least two numbers in parentheses, each with its offset.
    Numbers(Vec<(usize, u64)>),
    Call {
        name: Arc<str>,
        args: Vec<RawArg>,
        /// The name and offset of the field after the call, if any.
        field: Option<(Arc<str>, usize)>,
    },
}

impl Form {
    fn at(self, at: usize) -> Raw {
        Raw { at, form: self }
    }
}

#[derive(Clone, Debug)]
pub(super) enum RawArg {
    Expr(Raw),
    /// `key=value` or `key=(value,value)`, with the offsets of the key and of each value.
    Named(usize, Arc<str>, Vec<(usize, String)>),
}

const OPERATORS: [Op; 6] = [
    Op("==", &[Equal]),
    Op("!=", &[Less, Greater]),
    Op("<=", &[Less, Equal]),
    Op(">=", &[Greater, Equal]),
    Op("<", &[Less]),
    Op(">", &[Greater]),
];

/// Parses an expression and leaves the input after its last token.
pub(super) fn read(input: &mut In<'_>) -> Parsed<Raw> {
    or(input, 0)
}

fn or(input: &mut In<'_>, depth: usize) -> Parsed<Raw> {
    chain(input, "||", Form::Or, |input| {
        chain(input, "&&", Form::And, |input| not(input, depth))
    })
}

/// Parses operands separated by `symbol`. A single operand is returned without a wrapper.
fn chain(
    input: &mut In<'_>,
    sign: &'static str,
    form: impl Fn(Vec<Raw>) -> Form,
    part: impl Fn(&mut In<'_>) -> Parsed<Raw>,
) -> Parsed<Raw> {
    let first = part(input)?;
    let at = first.at;
    let mut parts = vec![first];
    while followed_by(input, sign) {
        lex::skip_whitespace(input);
        parts.push(part(input)?);
    }
    match parts.len() {
        1 => Ok(parts.remove(0)),
        _ => Ok(form(parts).at(at)),
    }
}

/// Consumes whitespace and `symbol` if they come next. Otherwise consumes nothing.
fn followed_by(input: &mut In<'_>, sign: &'static str) -> bool {
    let mut ahead = *input;
    lex::skip_whitespace(&mut ahead);
    let found = lex::take(&mut ahead, sign);
    if found {
        *input = ahead;
    }
    found
}

/// Returns `depth + 1`, or an error if that exceeds [`MAX_DEPTH`].
fn deeper(input: &In<'_>, depth: usize) -> Parsed<usize> {
    match depth < MAX_DEPTH {
        true => Ok(depth + 1),
        false => Err(SyntaxError::here(
            input,
            format!("no more than {MAX_DEPTH} levels of `!` and parentheses"),
        )),
    }
}

fn not(input: &mut In<'_>, depth: usize) -> Parsed<Raw> {
    let at = lex::offset(input);
    if lex::take(input, "!") {
        let depth = deeper(input, depth)?;
        lex::skip_whitespace(input);
        let inner = not(input, depth)?;
        return Ok(Form::Not(Box::new(inner)).at(at));
    }
    let left = sum(input, depth)?;
    for op @ Op(sign, _) in OPERATORS {
        if followed_by(input, sign) {
            let op_at = lex::offset(input) - sign.len();
            lex::skip_whitespace(input);
            let right = sum(input, depth)?;
            return Ok(Form::Compare(Box::new(left), op, op_at, Box::new(right)).at(at));
        }
    }
    if followed_by(input, "=") {
        return Err(SyntaxError::new(lex::offset(input) - 1, "`==` to compare"));
    }
    Ok(left)
}

/// Parses operands separated by `+` and `-`. A single operand is returned without a wrapper.
fn sum(input: &mut In<'_>, depth: usize) -> Parsed<Raw> {
    let at = lex::offset(input);
    let mut terms = vec![(false, primary(input, depth)?)];
    loop {
        let minus = followed_by(input, "-");
        if !minus && !followed_by(input, "+") {
            break;
        }
        lex::skip_whitespace(input);
        terms.push((minus, primary(input, depth)?));
    }
    match terms.len() {
        1 => Ok(terms.remove(0).1),
        _ => Ok(Form::Sum(terms).at(at)),
    }
}

/// Parses a literal, a name, a call or an expression in parentheses.
fn primary(input: &mut In<'_>, depth: usize) -> Parsed<Raw> {
    let at = lex::offset(input);
    let form = match input.chars().next() {
        Some('(') => return parentheses(input, deeper(input, depth)?),
        Some('"') => Form::Text(lex::quoted(input)?),
        Some('0'..='9') => number(input)?,
        Some(c) if c.is_alphabetic() => call(input, depth)?,
        _ => return Err(SyntaxError::new(at, "a condition such as leader == 1")),
    };
    Ok(form.at(at))
}

fn number(input: &mut In<'_>) -> Parsed<Form> {
    let at = lex::offset(input);
    let mut ahead = *input;
    if let Some(ms) = lex::millis(&mut ahead) {
        *input = ahead;
        return Ok(Form::Time(ms));
    }
    let number = lex::number(input, "a number")?;
    match input.chars().next() {
        Some(c) if c.is_alphanumeric() => Err(SyntaxError::new(
            at,
            "a number, or a time such as 500ms or 2s",
        )),
        _ => Ok(Form::Number(number)),
    }
}

/// Parses an expression in parentheses, or a list of numbers such as `(1,3)`.
fn parentheses(input: &mut In<'_>, depth: usize) -> Parsed<Raw> {
    let at = lex::offset(input);
    lex::take(input, "(");
    lex::skip_whitespace(input);
    let inner = or(input, depth)?;
    lex::skip_whitespace(input);
    let mut numbers = match inner.form {
        Form::Number(first) => vec![(inner.at, first)],
        _ => Vec::new(),
    };
    while !numbers.is_empty() && lex::take(input, ",") {
        lex::skip_whitespace(input);
        let at = lex::offset(input);
        numbers.push((at, lex::number(input, "a node")?));
        lex::skip_whitespace(input);
    }
    if !lex::take(input, ")") {
        return Err(SyntaxError::here(input, "`)`"));
    }
    match numbers.len() {
        0 | 1 => Ok(inner),
        _ => Ok(Form::Numbers(numbers).at(at)),
    }
}

fn call(input: &mut In<'_>, depth: usize) -> Parsed<Form> {
    let name = lex::name(input).unwrap_or_default().into();
    if !lex::take(input, "(") {
        return Ok(Form::Name(name));
    }
    let depth = deeper(input, depth)?;
    lex::skip_whitespace(input);
    let args = match lex::take(input, ")") {
        true => Vec::new(),
        false => lex::list(input, |input| argument(input, depth))?,
    };
    let mut field = None;
    if lex::take(input, ".") {
        let at = lex::offset(input);
        let name = lex::name(input).ok_or_else(|| SyntaxError::new(at, "the name of a field"))?;
        field = Some((name.into(), at));
    }
    Ok(Form::Call { name, args, field })
}

fn argument(input: &mut In<'_>, depth: usize) -> Parsed<RawArg> {
    let at = lex::offset(input);
    let mut ahead = *input;
    if let Some(key) = lex::name(&mut ahead)
        && lex::take(&mut ahead, "=")
        && !ahead.starts_with('=')
    {
        *input = ahead;
        let values = list::items(input, "a value", |at, text| Ok((at, text.to_string())))?;
        return Ok(RawArg::Named(at, key.into(), values));
    }
    or(input, depth).map(RawArg::Expr)
}
