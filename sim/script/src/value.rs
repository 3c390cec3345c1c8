//! Parses argument values and formats them canonically.
use super::alias::AliasKind;
use super::lex::{self, ParseResult, SyntaxError, TokenStream};
use super::list::{self, format_list};
use super::predicate::{Expression, Predicate};
use super::scope::Scope;
use super::spec::ArgType;
use super::typed::{typed_value, typed_write};
use cluster::input::MAX_LOAD_RATE;
use cluster::rule::{NAMES, Rule};
use cluster::units;
use etcd_scripts::Expected;
use raft_core::raftpb::{conf_changes_from_str, conf_changes_to_string};
use raft_core::{ConfChangeSingle, MessageType, NO_LIMIT, NodeId};
use std::fmt;
use std::sync::Arc;
use winnow::stream::Stream;

/// The parsed value of an argument. [`ArgType`] describes the syntax of each variant.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Value {
    Number(u64),
    Node(NodeId),
    Nodes(Vec<NodeId>),
    Group(Vec<NodeId>),
    Link(NodeId, NodeId),
    Millis(u64),
    Range(u64, u64),
    Size(u64),
    Fraction(u16),
    Bool(bool),
    Switch(bool),
    Keyword(&'static str),
    MessageTypes(Vec<MessageType>),
    Pair(Arc<str>, Arc<str>),
    Text(Arc<str>),
    Choices(Vec<String>),
    /// 0 stands for `off`.
    Rate(u64),
    Snapshots(u64, u64),
    Rules(Vec<Rule>),
    Change(ConfChangeSingle),
    Predicate(Predicate),
    Expression(Expression),
    /// The command that `repeat` repeats.
    Command(Arc<str>),
    Flag,
}

/// The placeholder id for `leader`, which is resolved when the command runs.
pub(super) const LEADER: NodeId = NodeId::MAX;

impl Value {
    /// Returns a copy in which [`LEADER`] is replaced with a node id.
    pub(super) fn resolve_leader(&self, leader: NodeId) -> Self {
        let id = |node: &NodeId| if *node == LEADER { leader } else { *node };
        let ids = |nodes: &[NodeId]| nodes.iter().map(id).collect();
        match self {
            Self::Node(node) => Self::Node(id(node)),
            Self::Nodes(nodes) => Self::Nodes(ids(nodes)),
            Self::Group(nodes) => Self::Group(ids(nodes)),
            Self::Link(from, to) => Self::Link(id(from), id(to)),
            other => other.clone(),
        }
    }
}

fn node_text(node: &NodeId) -> String {
    match *node {
        LEADER => "leader".to_string(),
        node => node.to_string(),
    }
}

/// Parses a value, which must be followed by whitespace or the end of the command.
pub(super) fn parse(
    input: &mut TokenStream<'_>,
    kind: ArgType,
    scope: &Scope,
) -> ParseResult<Value> {
    let offset = lex::offset(input);
    let start = *input;
    if scope.reads_typed_values
        && let Some(value) = parse_typed(input, kind)
    {
        return Ok(value);
    }
    let value = parse_unterminated(input, kind, scope)?;
    if let Some(expected) = likely_mistake(&start[..lex::offset(input) - offset], kind) {
        scope.warn(SyntaxError::new(offset, expected));
    }
    match (lex::at_token_end(input), kind) {
        (true, _) => Ok(value),
        (false, ArgType::Group) if input.starts_with('(') => Ok(value),
        (false, ArgType::Node) if input.starts_with(',') => Err(SyntaxError::new(offset, ONE_NODE)),
        (false, ArgType::Predicate | ArgType::Expression | ArgType::Answer) => {
            Err(SyntaxError::here(input, "the end of the condition, && or ||"))
        }
        (false, _) => Err(SyntaxError::new(offset, kind.expected())),
    }
}

/// The `expected` text for a list of nodes where a command takes only one.
pub(super) const ONE_NODE: &str = "one node per command";

/// Parses a key, a value or a write of one word as it was [meant](super::typed). Consumes nothing
/// if something else comes next.
fn parse_typed(input: &mut TokenStream<'_>, kind: ArgType) -> Option<Value> {
    let mut rest = *input;
    let word = lex::word(&mut rest)?;
    // Escapes and placeholders are left to the literal reading, as is a quote that spans words.
    let is_simple = !word.contains('\\')
        && lex::find_placeholder(word).is_none()
        && word.matches('"').count().is_multiple_of(2);
    if word.starts_with('"') || !is_simple {
        return None;
    }
    let value = match (kind, typed_write(word)) {
        (ArgType::Key | ArgType::Value, _) => Value::Text(typed_value(word).into()),
        (ArgType::Pair, (key, Some(value))) if !key.is_empty() => {
            Value::Pair(key.into(), value.into())
        }
        (ArgType::Payload, (key, Some(value))) => Value::Text(format!("{key}={value}").into()),
        (ArgType::Payload, (command, None)) => Value::Text(command.into()),
        _ => return None,
    };
    *input = rest;
    Some(value)
}

/// Returns what was probably meant by a write that is read literally.
fn likely_mistake(written: &str, kind: ArgType) -> Option<&'static str> {
    if !matches!(kind, ArgType::Payload | ArgType::Pair) || written.starts_with('"') {
        return None;
    }
    let Some((_, value)) = written.split_once('=') else {
        return written.contains('＝').then_some("`=`, because the full-width `＝` sets no value");
    };
    let is_in = |quote| value.len() > 1 && value.starts_with(quote) && value.ends_with(quote);
    let is_one_word = !value.contains(char::is_whitespace);
    let keeps_quotes = is_in('\'') || kind == ArgType::Payload && is_one_word && is_in('"');
    keeps_quotes.then_some("a value without quotes, because they become part of it")
}

/// Parses a value of type `kind` without checking what follows it.
fn parse_unterminated(
    input: &mut TokenStream<'_>,
    kind: ArgType,
    scope: &Scope,
) -> ParseResult<Value> {
    let expected = kind.expected();
    let offset = lex::offset(input);
    let invalid = || SyntaxError::new(offset, &expected);
    let one_of = |input: &mut TokenStream<'_>, words: &[&'static str]| {
        let written = lex::item(input).ok_or_else(invalid)?;
        let standard = scope.resolve_alias(AliasKind::Keyword, offset, written);
        let found = words.iter().copied().find(|word| *word == standard);
        found.ok_or_else(|| invalid().suggest(written, words))
    };
    Ok(match kind {
        ArgType::Node => {
            let node = parse_node(input, scope).ok_or_else(invalid)?;
            scope.check_node(offset, node)?;
            Value::Node(node)
        }
        ArgType::Nodes => Value::Nodes(list::node_ids(input, &expected, scope)?),
        ArgType::Group if !input.starts_with('(') => return Err(invalid()),
        ArgType::Group => Value::Group(list::node_ids(input, &expected, scope)?),
        ArgType::Link => {
            let from = parse_node(input, scope).ok_or_else(invalid)?;
            if !lex::take_spaced(input, "->") {
                return Err(invalid());
            }
            let end = lex::offset(input);
            let to = parse_node(input, scope).ok_or_else(invalid)?;
            scope.check_node(offset, from)?;
            scope.check_node(end, to)?;
            if from == to {
                return Err(SyntaxError::new(end, Expected::TwoNodes));
            }
            Value::Link(from, to)
        }
        ArgType::Duration => Value::Millis(lex::millis(input).ok_or_else(invalid)?),
        ArgType::Range => {
            let (from, to) = lex::range(input).ok_or_else(invalid)?;
            Value::Range(from, to)
        }
        ArgType::Number(_) | ArgType::NodeCount => Value::Number(lex::number(input, &expected)?),
        ArgType::Size if lex::take(input, "unlimited") => Value::Size(NO_LIMIT),
        ArgType::Size => Value::Size(lex::number(input, &expected)?),
        ArgType::Fraction => Value::Fraction(lex::fraction(input).ok_or_else(invalid)?),
        ArgType::Bool => Value::Bool(parse_bool(input).ok_or_else(invalid)?),
        ArgType::Switch => Value::Switch(one_of(input, &["off", "on"])? == "on"),
        ArgType::Keyword(words) => Value::Keyword(one_of(input, words)?),
        ArgType::MessageTypes => Value::MessageTypes(list::message_types(input)?),
        ArgType::Pair => parse_pair(input, &expected)?,
        ArgType::Payload => Value::Text(parse_payload(input, &expected)?),
        ArgType::Key | ArgType::Value | ArgType::Entry | ArgType::Name | ArgType::Source => {
            Value::Text(parse_text(input, &expected, "")?)
        }
        ArgType::Choices => {
            Value::Choices(list::items(input, &expected, |_, text| Ok(text.to_string()))?)
        }
        ArgType::Rate => Value::Rate(parse_rate(input).ok_or_else(invalid)?),
        ArgType::Snapshots if lex::take(input, "off") => Value::Snapshots(0, 0),
        ArgType::Snapshots => parse_snapshots(input).ok_or_else(invalid)?,
        ArgType::Rules => Value::Rules(list::items(input, &expected, |offset, text| {
            text.parse().map_err(|_| SyntaxError::new(offset, &expected).suggest(text, &NAMES))
        })?),
        ArgType::Change => {
            let word = lex::word(input).ok_or_else(invalid)?;
            let changes = conf_changes_from_str(word).ok().filter(|_| word.len() > 1);
            match changes.as_deref() {
                Some([change]) => Value::Change(*change),
                _ => return Err(invalid()),
            }
        }
        ArgType::Predicate => Value::Predicate(Predicate::parse_tokens(input, scope)?),
        ArgType::Expression => Value::Expression(Expression::parse_tokens(input, scope)?),
        ArgType::Answer => parse_answer(input, scope)?,
        ArgType::Command => match input.finish().trim() {
            "" => return Err(invalid()),
            text => Value::Command(text.into()),
        },
        ArgType::Flag => Value::Flag,
    })
}

/// Parses a node id, or `leader`, which yields the placeholder [`LEADER`].
fn parse_node(input: &mut TokenStream<'_>, scope: &Scope) -> Option<NodeId> {
    let offset = lex::offset(input);
    match lex::token(input, &|c| c.is_ascii_alphanumeric())? {
        "leader" => Some(LEADER),
        text => scope.node_id(offset, text),
    }
}

/// Parses `x=1`, `x="a b"`, `"a b"=1` or `"x=a b"`.
fn parse_pair(input: &mut TokenStream<'_>, expected: &Expected) -> ParseResult<Value> {
    let offset = lex::offset(input);
    let first = parse_text(input, expected, "=")?;
    if !lex::take(input, "=") {
        let (key, value) =
            first.split_once('=').ok_or_else(|| SyntaxError::new(offset, expected))?;
        return Ok(Value::Pair(key.into(), value.into()));
    }
    let value = if lex::at_token_end(input) { "".into() } else { parse_text(input, expected, "")? };
    Ok(Value::Pair(first, value))
}

/// Parses `x=1`, `"x=a b"` or `x="a b"`. Quotes within a single word are part of the command, as in
/// released scripts.
fn parse_payload(input: &mut TokenStream<'_>, expected: &Expected) -> ParseResult<Arc<str>> {
    let (mut after_word, mut after_pair) = (*input, *input);
    lex::word(&mut after_word);
    if !input.starts_with('"')
        && let Ok(Value::Pair(key, value)) = parse_pair(&mut after_pair, expected)
        && lex::offset(&after_pair) > lex::offset(&after_word)
    {
        *input = after_pair;
        return Ok(format!("{key}={value}").into());
    }
    parse_text(input, expected, "")
}

fn parse_snapshots(input: &mut TokenStream<'_>) -> Option<Value> {
    let every = lex::digits(input)?;
    if lex::take(input, "/") { Some(Value::Snapshots(every, lex::digits(input)?)) } else { None }
}

/// Parses an expression, or else a single word, which the command compares with its options.
fn parse_answer(input: &mut TokenStream<'_>, scope: &Scope) -> ParseResult<Value> {
    let mut after_word = *input;
    let word = lex::item(&mut after_word).filter(|_| lex::at_token_end(&after_word));
    // An operator after the word makes it part of an expression.
    let next = after_word.trim_start().chars().next();
    let word = word.filter(|_| next.is_none_or(char::is_alphabetic));
    match (Expression::parse_tokens(input, scope), word) {
        (Err(_), Some(word)) => {
            *input = after_word;
            Ok(Value::Text(word.into()))
        }
        (expression, _) => expression.map(Value::Expression),
    }
}

/// Parses a number of writes per second, or per any unit of time if that gives a whole number.
fn parse_rate(input: &mut TokenStream<'_>) -> Option<u64> {
    if lex::take(input, "off") {
        return Some(0);
    }
    let count = lex::digits(input)?;
    let period_ms = if lex::take_spaced(input, "/") { lex::time_unit(input)? } else { 1_000 };
    let scaled = count.checked_mul(1_000)?;
    let rate = scaled / period_ms;
    (scaled.is_multiple_of(period_ms) && rate <= MAX_LOAD_RATE).then_some(rate)
}

/// Parses `on`, `off` or any boolean that Go's `ParseBool` accepts.
fn parse_bool(input: &mut TokenStream<'_>) -> Option<bool> {
    match lex::item(input)? {
        "on" => Some(true),
        "off" => Some(false),
        word => etcd_scripts::args::parse_bool(word),
    }
}

/// Parses a quoted string, or an unquoted string up to whitespace or a character in `ends`. An
/// unquoted string must not contain a placeholder such as `{n}`.
fn parse_text(
    input: &mut TokenStream<'_>,
    expected: &Expected,
    ends: &str,
) -> ParseResult<Arc<str>> {
    if input.starts_with('"') {
        return lex::quoted(input);
    }
    let offset = lex::offset(input);
    let taken = lex::token(input, &|c| !c.is_whitespace() && !ends.contains(c));
    let taken = taken.ok_or_else(|| SyntaxError::new(offset, expected))?;
    match lex::find_placeholder(taken) {
        Some(brace) => Err(SyntaxError::new(
            offset + brace,
            "quotes around braces (`{n}` is a placeholder only in `repeat`)",
        )),
        None => Ok(taken.into()),
    }
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = match self {
            Self::Number(number) => number.to_string(),
            Self::Node(node) => node_text(node),
            Self::Nodes(nodes) => format_list(&nodes.iter().map(node_text).collect::<Vec<_>>()),
            Self::Group(nodes) => {
                let ids: Vec<_> = nodes.iter().map(node_text).collect();
                format!("({})", ids.join(","))
            }
            Self::Link(from, to) => format!("{}->{}", node_text(from), node_text(to)),
            Self::Millis(ms) => units::millis(*ms),
            Self::Range(from, to) => units::millis_range((*from, *to)),
            Self::Size(NO_LIMIT) => "unlimited".to_string(),
            Self::Size(bytes) => bytes.to_string(),
            Self::Fraction(thousandths) => units::percent(*thousandths),
            Self::Bool(value) => value.to_string(),
            Self::Switch(on) => if *on { "on" } else { "off" }.to_string(),
            Self::Keyword(word) => word.to_string(),
            Self::MessageTypes(types) => format_list(types),
            Self::Pair(key, value) => {
                format!("{}={}", lex::quote_if_needed(key, "="), lex::quote_if_needed(value, ""))
            }
            Self::Text(text) => lex::quote_if_needed(text, ""),
            Self::Choices(words) => format!("({})", words.join(",")),
            Self::Rate(0) | Self::Snapshots(0, 0) => "off".to_string(),
            Self::Rate(rate) => format!("{rate}/s"),
            Self::Snapshots(every, keep) => format!("{every}/{keep}"),
            Self::Rules(rules) => format_list(rules),
            Self::Change(change) => conf_changes_to_string(&[*change]),
            Self::Predicate(predicate) => predicate.to_string(),
            Self::Expression(expression) => expression.to_string(),
            Self::Command(text) => text.to_string(),
            Self::Flag => String::new(),
        };
        f.write_str(&text)
    }
}
