//! Parses argument values and formats them canonically.
use super::lex::{self, In, Parsed, SyntaxError};
use super::list::{self, list};
use super::predicate::{Expression, Predicate};
use super::scope::Scope;
use super::table::Kind;
use cluster::rule::{NAMES, Rule};
use cluster::units;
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
    Share(u16),
    Truth(bool),
    Switch(bool),
    Word(&'static str),
    Types(Vec<MessageType>),
    Pair(Arc<str>, Arc<str>),
    Text(Arc<str>),
    Choices(Vec<String>),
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
    pub(super) fn with_leader(&self, leader: NodeId) -> Self {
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
pub(super) fn read(input: &mut In<'_>, kind: Kind, scope: &Scope) -> Parsed<Value> {
    let at = lex::offset(input);
    let value = read_kind(input, kind, scope)?;
    match (lex::at_gap(input), kind) {
        (true, _) => Ok(value),
        (false, Kind::Predicate | Kind::Expression) => Err(SyntaxError::here(
            input,
            "the end of the condition, && or ||",
        )),
        (false, _) => Err(SyntaxError::new(at, kind.expected())),
    }
}

/// Parses a value of type `kind` without checking what follows it.
fn read_kind(input: &mut In<'_>, kind: Kind, scope: &Scope) -> Parsed<Value> {
    let expected = kind.expected();
    let at = lex::offset(input);
    let wrong = || SyntaxError::new(at, &*expected);
    let one_of = |input: &mut In<'_>, words: &[&'static str]| {
        let written = lex::item(input).ok_or_else(wrong)?;
        let found = words.iter().copied().find(|word| *word == written);
        found.ok_or_else(|| wrong().suggest(written, words))
    };
    Ok(match kind {
        Kind::Node => {
            let node = lex::node(input).ok_or_else(wrong)?;
            scope.check_node(at, node)?;
            Value::Node(node)
        }
        Kind::Nodes => Value::Nodes(list::node_ids(input, &expected, scope)?),
        Kind::Group if !input.starts_with('(') => return Err(wrong()),
        Kind::Group => Value::Group(list::node_ids(input, &expected, scope)?),
        Kind::Link => {
            let (from, to) = lex::pair(input, lex::node, "->").ok_or_else(wrong)?;
            scope.check_node(at, from)?;
            let end = at + node_text(&from).len() + 2;
            scope.check_node(end, to)?;
            if from == to {
                return Err(SyntaxError::new(end, "another node: a link has two ends"));
            }
            Value::Link(from, to)
        }
        Kind::Duration => Value::Millis(lex::millis(input).ok_or_else(wrong)?),
        Kind::Range => {
            let (from, to) = lex::range(input).ok_or_else(wrong)?;
            Value::Range(from, to)
        }
        Kind::Number(_) => Value::Number(lex::number(input, &expected)?),
        Kind::Size if lex::take(input, "unlimited") => Value::Size(NO_LIMIT),
        Kind::Size => Value::Size(lex::number(input, &expected)?),
        Kind::Share => Value::Share(lex::share(input).ok_or_else(wrong)?),
        Kind::Truth => Value::Truth(truth(input).ok_or_else(wrong)?),
        Kind::Switch => Value::Switch(one_of(input, &["off", "on"])? == "on"),
        Kind::Word(words) => Value::Word(one_of(input, words)?),
        Kind::Types => Value::Types(list::message_types(input)?),
        Kind::Pair => {
            let key = text(input, &expected, "=")?;
            if !lex::take(input, "=") {
                return Err(wrong());
            }
            match lex::at_gap(input) {
                true => Value::Pair(key, "".into()),
                false => Value::Pair(key, text(input, &expected, "")?),
            }
        }
        Kind::Key | Kind::Data | Kind::Entry | Kind::Name => {
            Value::Text(text(input, &expected, "")?)
        }
        Kind::Choices => Value::Choices(list::items(input, &expected, |_, text| {
            Ok(text.to_string())
        })?),
        Kind::Snapshots if lex::take(input, "off") => Value::Snapshots(0, 0),
        Kind::Snapshots => {
            let (every, keep) = lex::pair(input, lex::digits, "/").ok_or_else(wrong)?;
            Value::Snapshots(every, keep)
        }
        Kind::Rules => Value::Rules(list::items(input, &expected, |at, text| {
            text.parse()
                .map_err(|_| SyntaxError::new(at, &*expected).suggest(text, &NAMES))
        })?),
        Kind::Change => {
            let word = lex::word(input).ok_or_else(wrong)?;
            let changes = conf_changes_from_str(word).ok().filter(|_| word.len() > 1);
            match changes.as_deref() {
                Some([change]) => Value::Change(*change),
                _ => return Err(wrong()),
            }
        }
        Kind::Predicate => Value::Predicate(Predicate::read(input, scope)?),
        Kind::Expression => Value::Expression(Expression::read(input, scope)?),
        Kind::Command => match input.finish().trim() {
            "" => return Err(wrong()),
            text => Value::Command(text.into()),
        },
        Kind::Nothing => Value::Flag,
    })
}

fn truth(input: &mut In<'_>) -> Option<bool> {
    match lex::item(input)? {
        "on" => Some(true),
        "off" => Some(false),
        word => datadriven::args::parse_bool(word),
    }
}

/// Parses a quoted string, or an unquoted string up to whitespace or a character in `ends`.
fn text(input: &mut In<'_>, expected: &str, ends: &str) -> Parsed<Arc<str>> {
    if input.starts_with('"') {
        return lex::quoted(input);
    }
    let at = lex::offset(input);
    let taken = lex::token(input, &|c| !c.is_whitespace() && !ends.contains(c));
    let taken = taken.ok_or_else(|| SyntaxError::new(at, expected))?;
    match lex::placeholder(taken) {
        Some(brace) => Err(SyntaxError::new(
            at + brace,
            "`{n}` in `repeat` only, or a text in quotes",
        )),
        None => Ok(taken.into()),
    }
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = match self {
            Self::Number(number) => number.to_string(),
            Self::Node(node) => node_text(node),
            Self::Nodes(nodes) => list(&nodes.iter().map(node_text).collect::<Vec<_>>()),
            Self::Group(nodes) => {
                let ids: Vec<_> = nodes.iter().map(node_text).collect();
                format!("({})", ids.join(","))
            }
            Self::Link(from, to) => format!("{}->{}", node_text(from), node_text(to)),
            Self::Millis(ms) => units::millis(*ms),
            Self::Range(from, to) => units::millis_range((*from, *to)),
            Self::Size(NO_LIMIT) => "unlimited".to_string(),
            Self::Size(bytes) => bytes.to_string(),
            Self::Share(share) => units::share(*share),
            Self::Truth(truth) => truth.to_string(),
            Self::Switch(on) => if *on { "on" } else { "off" }.to_string(),
            Self::Word(word) => word.to_string(),
            Self::Types(types) => list(types),
            Self::Pair(key, value) => format!("{}={}", lex::bare(key, "="), lex::bare(value, "")),
            Self::Text(text) => lex::bare(text, ""),
            Self::Choices(words) => format!("({})", words.join(",")),
            Self::Snapshots(0, 0) => "off".to_string(),
            Self::Snapshots(every, keep) => format!("{every}/{keep}"),
            Self::Rules(rules) => list(rules),
            Self::Change(change) => conf_changes_to_string(&[*change]),
            Self::Predicate(predicate) => predicate.to_string(),
            Self::Expression(expression) => expression.to_string(),
            Self::Command(text) => text.to_string(),
            Self::Flag => String::new(),
        };
        f.write_str(&text)
    }
}
