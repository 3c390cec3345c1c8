//! Parses a condition into an untyped syntax tree by recursive descent.
use super::{Op, Sign};
use crate::lex::{self, ParseResult, SyntaxError, TokenStream};
use crate::list;
use etcd_scripts::Expected;
use std::cmp::Ordering::{Equal, Greater, Less};
use std::sync::Arc;

/// Maximum nesting of parentheses and `!`.
const MAX_DEPTH: usize = 64;

/// An untyped expression with its byte offset in the command.
#[derive(Clone, Debug)]
pub(super) struct Syntax {
    pub(super) offset: usize,
    pub(super) kind: SyntaxKind,
}

#[derive(Clone, Debug)]
pub(super) enum SyntaxKind {
    Or(Vec<Syntax>),
    And(Vec<Syntax>),
    Not(Box<Syntax>),
    Compare {
        left: Box<Syntax>,
        op: Op,
        op_offset: usize,
        right: Box<Syntax>,
    },
    /// A sum of at least two signed terms.
    Sum(Vec<(Sign, Syntax)>),
    Name(Arc<str>),
    Number(u64),
    Time(u64),
    Text(Arc<str>),
    /// At least two node ids in parentheses.
    Nodes(Vec<Syntax>),
    Call {
        name: Arc<str>,
        args: Vec<SyntaxArg>,
        /// The name and offset of the field after the call, if any.
        field: Option<(Arc<str>, usize)>,
    },
}

impl SyntaxKind {
    /// Returns whether this is like `2` or `n2`.
    pub(super) fn can_be_node_id(&self) -> bool {
        match self {
            Self::Number(_) => true,
            Self::Name(name) => list::parse_node_id(name).is_some(),
            _ => false,
        }
    }

    fn located_at(self, offset: usize) -> Syntax {
        Syntax { offset, kind: self }
    }
}

#[derive(Clone, Debug)]
pub(super) enum SyntaxArg {
    Expr(Syntax),
    /// `key=value` or `key=(value,value)`, with the offsets of the key and of each value.
    Named {
        offset: usize,
        key: Arc<str>,
        values: Vec<(usize, String)>,
    },
}

const OPERATORS: [Op; 6] = [
    Op { symbol: "==", orderings: &[Equal] },
    Op { symbol: "!=", orderings: &[Less, Greater] },
    Op { symbol: "<=", orderings: &[Less, Equal] },
    Op { symbol: ">=", orderings: &[Greater, Equal] },
    Op { symbol: "<", orderings: &[Less] },
    Op { symbol: ">", orderings: &[Greater] },
];

/// Parses an expression and leaves the input after its last token.
pub(super) fn parse(input: &mut TokenStream<'_>) -> ParseResult<Syntax> {
    parse_expression(input, 0)
}

/// Parses a complete expression, in which `&&` binds more tightly than `||`. `depth` is the number
/// of enclosing parentheses and `!` operators.
fn parse_expression(input: &mut TokenStream<'_>, depth: usize) -> ParseResult<Syntax> {
    parse_chain(input, "||", SyntaxKind::Or, |input| {
        parse_chain(input, "&&", SyntaxKind::And, |input| parse_not_or_comparison(input, depth))
    })
}

/// Parses operands separated by `symbol`. A single operand is returned without a wrapper.
fn parse_chain(
    input: &mut TokenStream<'_>,
    symbol: &'static str,
    combine: impl Fn(Vec<Syntax>) -> SyntaxKind,
    part: impl Fn(&mut TokenStream<'_>) -> ParseResult<Syntax>,
) -> ParseResult<Syntax> {
    let first = part(input)?;
    let offset = first.offset;
    let mut parts = vec![first];
    while take_operator(input, symbol) {
        lex::skip_whitespace(input);
        parts.push(part(input)?);
    }
    reject_word_operator(input)?;
    match parts.len() {
        1 => Ok(parts.remove(0)),
        _ => Ok(combine(parts).located_at(offset)),
    }
}

/// Fails if `and` or `or` comes next, which would otherwise be read as another argument.
fn reject_word_operator(input: &TokenStream<'_>) -> ParseResult<()> {
    let mut ahead = *input;
    lex::skip_whitespace(&mut ahead);
    let error = SyntaxError::here(&ahead, "an operator");
    let symbol = match lex::name(&mut ahead) {
        Some("and") => "&&",
        Some("or") => "||",
        _ => return Ok(()),
    };
    Err(SyntaxError { similar: Some(symbol.to_owned()), ..error })
}

/// Consumes whitespace and `symbol` if they come next. Otherwise consumes nothing.
fn take_operator(input: &mut TokenStream<'_>, symbol: &'static str) -> bool {
    let mut ahead = *input;
    lex::skip_whitespace(&mut ahead);
    let found = lex::take(&mut ahead, symbol);
    if found {
        *input = ahead;
    }
    found
}

/// Returns `depth + 1`, or an error if that exceeds [`MAX_DEPTH`].
fn increase_depth(input: &TokenStream<'_>, depth: usize) -> ParseResult<usize> {
    if depth < MAX_DEPTH {
        Ok(depth + 1)
    } else {
        Err(SyntaxError::here(
            input,
            format!("no more than {MAX_DEPTH} levels of `!` and parentheses"),
        ))
    }
}

/// Parses a negation with `!`, a comparison of two sums, or a single sum.
fn parse_not_or_comparison(input: &mut TokenStream<'_>, depth: usize) -> ParseResult<Syntax> {
    let offset = lex::offset(input);
    if lex::take(input, "!") {
        let depth = increase_depth(input, depth)?;
        lex::skip_whitespace(input);
        let inner = parse_not_or_comparison(input, depth)?;
        return Ok(SyntaxKind::Not(Box::new(inner)).located_at(offset));
    }
    let left = parse_sum(input, depth)?;
    for op @ Op { symbol, .. } in OPERATORS {
        if take_operator(input, symbol) {
            let op_offset = lex::offset(input) - symbol.len();
            lex::skip_whitespace(input);
            let right = parse_sum(input, depth)?;
            return Ok(SyntaxKind::Compare {
                left: Box::new(left),
                op,
                op_offset,
                right: Box::new(right),
            }
            .located_at(offset));
        }
    }
    if take_operator(input, "=") {
        return Err(SyntaxError::new(lex::offset(input) - 1, Expected::DoubleEquals));
    }
    Ok(left)
}

/// Parses operands separated by `+` and `-`. A single operand is returned without a wrapper.
fn parse_sum(input: &mut TokenStream<'_>, depth: usize) -> ParseResult<Syntax> {
    let offset = lex::offset(input);
    let mut terms = vec![(Sign::Plus, parse_primary(input, depth)?)];
    loop {
        let sign = if take_operator(input, "-") {
            Sign::Minus
        } else if take_operator(input, "+") {
            Sign::Plus
        } else {
            break;
        };
        lex::skip_whitespace(input);
        terms.push((sign, parse_primary(input, depth)?));
    }
    match terms.len() {
        1 => Ok(terms.remove(0).1),
        _ => Ok(SyntaxKind::Sum(terms).located_at(offset)),
    }
}

/// Parses a literal, a name, a call or an expression in parentheses.
fn parse_primary(input: &mut TokenStream<'_>, depth: usize) -> ParseResult<Syntax> {
    let offset = lex::offset(input);
    let kind = match input.chars().next() {
        Some('(') => return parse_parenthesized(input, increase_depth(input, depth)?),
        Some('"') => SyntaxKind::Text(lex::quoted(input)?),
        Some('0'..='9') => parse_number_or_time(input)?,
        Some(c) if c.is_alphabetic() => parse_name_or_call(input, depth)?,
        _ => return Err(SyntaxError::new(offset, Expected::Condition)),
    };
    Ok(kind.located_at(offset))
}

fn parse_number_or_time(input: &mut TokenStream<'_>) -> ParseResult<SyntaxKind> {
    let offset = lex::offset(input);
    let mut ahead = *input;
    if let Some(ms) = lex::millis(&mut ahead) {
        *input = ahead;
        return Ok(SyntaxKind::Time(ms));
    }
    let number = lex::number(input, &"a number".into())?;
    match input.chars().next() {
        Some(c) if c.is_alphanumeric() => {
            Err(SyntaxError::new(offset, "a number, or a time such as 500ms or 2s"))
        }
        _ => Ok(SyntaxKind::Number(number)),
    }
}

/// Parses an expression in parentheses, or a list of nodes such as `(1,3)`.
fn parse_parenthesized(input: &mut TokenStream<'_>, depth: usize) -> ParseResult<Syntax> {
    let offset = lex::offset(input);
    lex::take(input, "(");
    lex::skip_whitespace(input);
    let inner = parse_expression(input, depth)?;
    lex::skip_whitespace(input);
    let mut items = vec![inner];
    while items[0].kind.can_be_node_id() && lex::take(input, ",") {
        lex::skip_whitespace(input);
        let offset = lex::offset(input);
        match parse_primary(input, depth) {
            Ok(item) if item.kind.can_be_node_id() => items.push(item),
            _ => return Err(SyntaxError::new(offset, "a node")),
        }
        lex::skip_whitespace(input);
    }
    if !lex::take(input, ")") {
        return Err(SyntaxError::here(input, "`)`"));
    }
    match items.len() {
        1 => Ok(items.remove(0)),
        _ => Ok(SyntaxKind::Nodes(items).located_at(offset)),
    }
}

fn parse_name_or_call(input: &mut TokenStream<'_>, depth: usize) -> ParseResult<SyntaxKind> {
    let name = lex::name(input).unwrap_or_default().into();
    if !lex::take(input, "(") {
        return Ok(SyntaxKind::Name(name));
    }
    let depth = increase_depth(input, depth)?;
    lex::skip_whitespace(input);
    let args = if lex::take(input, ")") {
        Vec::new()
    } else {
        lex::list(input, |input| parse_argument(input, depth))?
    };
    let mut field = None;
    if lex::take(input, ".") {
        let offset = lex::offset(input);
        let name =
            lex::name(input).ok_or_else(|| SyntaxError::new(offset, "the name of a field"))?;
        field = Some((name.into(), offset));
    }
    Ok(SyntaxKind::Call { name, args, field })
}

/// Parses one argument of a call: `key=value`, `key=(value,value)` or an expression.
fn parse_argument(input: &mut TokenStream<'_>, depth: usize) -> ParseResult<SyntaxArg> {
    let offset = lex::offset(input);
    let mut ahead = *input;
    if let Some(key) = lex::name(&mut ahead)
        && lex::take(&mut ahead, "=")
        && !ahead.starts_with('=')
    {
        *input = ahead;
        let values =
            list::items(input, &"a value".into(), |offset, text| Ok((offset, text.to_string())))?;
        return Ok(SyntaxArg::Named { offset, key: key.into(), values });
    }
    parse_expression(input, depth).map(SyntaxArg::Expr)
}
