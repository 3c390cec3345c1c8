//! Conditions on the state of a laboratory: `leader == 1 && committed(2) >= 5`.
//!
//! They are typed: comparing a role with a number is a parse error. Evaluation has no side effects. A value that does not
//! exist (the progress of a node that does not lead, the term of a missing entry) equals nothing and is neither less nor
//! greater than anything.
mod datum;
mod evaluate;
mod functions;
mod marks;
mod print;
mod raw;
mod resolve;

pub use datum::{Datum, Terms, Type};
#[cfg(not(target_arch = "wasm32"))]
pub(super) use functions::{FIELDS, FUNCTIONS, Param};

use super::lex::{self, In, Parsed};
use super::pattern::Pattern;
use super::scope::Scope;
use evaluate::Evaluator;
pub(super) use evaluate::leader;
use functions::{Field, Function};
use raft_core::NodeId;
use std::cmp::Ordering;
use std::fmt;
use std::sync::Arc;
use timeline::Timeline;
use timeline::lab::Lab;

/// A condition on the state of a laboratory. Parsing its `Display` form gives the same condition.
#[derive(Clone, Debug, PartialEq)]
pub struct Predicate(Expr);

/// An expression with a value: `term(1)`, `progress(1,4).state`, any condition.
#[derive(Clone, Debug, PartialEq)]
pub struct Expression {
    expr: Expr,
    kind: Type,
}

/// A syntax or type error in a condition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PredicateError {
    /// Character, from 1.
    pub column: usize,
    pub expected: String,
}

impl fmt::Display for PredicateError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "column {}: expected {}", self.column, self.expected)
    }
}

impl std::error::Error for PredicateError {}

/// A typed expression.
#[derive(Clone, Debug, PartialEq)]
enum Expr {
    /// At least two.
    Or(Vec<Expr>),
    /// At least two.
    And(Vec<Expr>),
    Not(Box<Expr>),
    Compare(Box<Expr>, Op, Box<Expr>),
    /// Terms, each with whether it is subtracted; at least two.
    Sum(Vec<(bool, Expr)>),
    /// A node or nodes used as a condition: holds if there are any.
    Exists(Box<Expr>),
    Literal(Datum),
    Call(Call),
}

impl Expr {
    /// The expressions right within it, in order.
    fn operands(&self) -> Vec<&Self> {
        match self {
            Self::Or(parts) | Self::And(parts) => parts.iter().collect(),
            Self::Not(inner) | Self::Exists(inner) => vec![inner],
            Self::Compare(left, _, right) => vec![left, right],
            Self::Sum(terms) => terms.iter().map(|(_, term)| term).collect(),
            Self::Literal(_) => Vec::new(),
            Self::Call(call) => (0..call.args.len())
                .filter_map(|at| call.expr(at))
                .collect(),
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
struct Call {
    function: &'static Function,
    args: Vec<Argument>,
    field: Option<&'static Field>,
}

impl Call {
    /// An argument that is an expression.
    fn expr(&self, at: usize) -> Option<&Expr> {
        match self.args.get(at)? {
            Argument::Expr(expr) => Some(expr),
            _ => None,
        }
    }

    /// An argument that is a key, a mark or an invariant.
    fn word(&self, at: usize) -> Option<&Arc<str>> {
        match self.args.get(at)? {
            Argument::Word(word) => Some(word),
            _ => None,
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
enum Argument {
    Expr(Expr),
    /// A key, a mark, an invariant.
    Word(Arc<str>),
    Messages(Pattern),
}

/// A comparison: its sign, and the orders of its sides for which it holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Op(&'static str, &'static [Ordering]);

/// The marks that were reached, with their positions, as in [`Timeline::names`](timeline::Timeline::names).
pub type Names = [(Arc<str>, usize)];

impl Predicate {
    pub fn parse(text: &str) -> Result<Self, PredicateError> {
        parse_all(text, |input| Self::read(input, &Scope::default()))
    }

    pub(super) fn read(input: &mut In<'_>, scope: &Scope) -> Parsed<Self> {
        let raw = read_raw(input)?;
        resolve::condition(&raw, scope).map(Self)
    }

    /// Evaluates the condition; `names` are the marks reached so far.
    pub fn holds(&self, lab: &Lab, names: &Names) -> bool {
        Evaluator::new(lab, names).holds(&self.0)
    }

    /// Every function call of the condition with its current value: `("committed(2)", "4")`.
    pub fn readings(&self, lab: &Lab, names: &Names) -> Vec<(String, String)> {
        let mut found = Vec::new();
        Evaluator::new(lab, names).add_readings(&self.0, &mut found);
        found
    }

    /// Whether it contains `at` or `reached`, which only a script with marks can answer.
    pub fn refers_to_marks(&self) -> bool {
        self.0.refers_to_marks()
    }

    /// Replaces every `at(MARK,EXPRESSION)` with its value.
    pub(super) fn resolve_marks(&self, timeline: &mut Timeline) -> Self {
        let mut expr = self.0.clone();
        expr.resolve_marks(timeline);
        Self(expr)
    }

    /// The operands of a top-level `&&`; otherwise the condition itself.
    pub fn parts(&self) -> Vec<Self> {
        match &self.0 {
            Expr::And(parts) => parts.iter().cloned().map(Self).collect(),
            _ => vec![self.clone()],
        }
    }

    /// Every node that appears as a literal.
    pub fn nodes(&self) -> Vec<NodeId> {
        nodes(&self.0)
    }
}

impl Expression {
    pub fn parse(text: &str) -> Result<Self, PredicateError> {
        parse_all(text, |input| Self::read(input, &Scope::default()))
    }

    pub(super) fn read(input: &mut In<'_>, scope: &Scope) -> Parsed<Self> {
        let raw = read_raw(input)?;
        let (expr, kind) = resolve::expression(&raw, None, scope)?;
        Ok(Self { expr, kind })
    }

    pub fn kind(&self) -> Type {
        self.kind
    }

    /// Its value; `None` if it does not exist. `at` has none.
    pub fn value(&self, lab: &Lab, names: &Names) -> Option<Datum> {
        Evaluator::new(lab, names).value(&self.expr)
    }

    /// Its value at a position of a timeline, whose marks `at` can read.
    pub(super) fn value_at(&self, timeline: &mut Timeline, position: usize) -> Option<Datum> {
        let mut expr = self.expr.clone();
        expr.resolve_marks(timeline);
        expr.value_at(timeline, position)
    }

    /// Whether it contains `at` or `reached`, which only a script with marks can answer.
    pub fn refers_to_marks(&self) -> bool {
        self.expr.refers_to_marks()
    }
}

/// Maximum length of a condition, bytes. It may be evaluated at every step of a run.
pub const CONDITION_LIMIT: usize = 4_096;

fn read_raw(input: &mut In<'_>) -> Parsed<raw::Raw> {
    let at = lex::offset(input);
    let raw = raw::read(input)?;
    match lex::offset(input) - at {
        0..=CONDITION_LIMIT => Ok(raw),
        _ => Err(lex::SyntaxError::new(
            at,
            format!("a condition of at most {CONDITION_LIMIT} bytes"),
        )),
    }
}

fn parse_all<T>(text: &str, read: impl Fn(&mut In<'_>) -> Parsed<T>) -> Result<T, PredicateError> {
    let mut input = In::new(text);
    lex::skip_whitespace(&mut input);
    let found = read(&mut input).and_then(|found| {
        lex::skip_whitespace(&mut input);
        match input.is_empty() {
            true => Ok(found),
            false => Err(lex::SyntaxError::here(&input, "the end, && or ||")),
        }
    });
    found.map_err(|error| PredicateError {
        column: text.get(..error.at).unwrap_or(text).chars().count() + 1,
        expected: error.text(),
    })
}

fn nodes(expr: &Expr) -> Vec<NodeId> {
    match expr {
        Expr::Literal(Datum::Node(node)) => vec![*node],
        Expr::Literal(Datum::Nodes(nodes)) => nodes.clone(),
        Expr::Call(call) if let [Argument::Messages(pattern)] = &call.args[..] => {
            [&pattern.from[..], &pattern.to[..]].concat()
        }
        _ => expr.operands().into_iter().flat_map(nodes).collect(),
    }
}

impl fmt::Display for Predicate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl fmt::Display for Expression {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.expr.fmt(f)
    }
}
