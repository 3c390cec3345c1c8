//! Conditions on the simulator's state, such as `leader == 1 && committed(2) >= 5`.
//!
//! Conditions are typed, so comparing a role with a number is a parse error. Evaluation has no side
//! effects. Some values do not exist, such as a `Progress` on a node that is not the leader or the
//! term of a missing entry. Every comparison with such a value is false.
mod datum;
mod drawn;
mod evaluate;
mod functions;
mod marks;
mod operands;
mod print;
mod resolve;
mod syntax;
mod violations;

pub use datum::{Datum, Terms, Type};
pub use drawn::DrawnValue;
#[cfg(not(target_arch = "wasm32"))]
pub(super) use functions::{FIELDS, FUNCTIONS, Param};
pub use operands::Operands;

use super::lex::{self, ParseResult, TokenStream};
use super::pattern::Pattern;
use super::scope::Scope;
use evaluate::Evaluator;
pub(super) use evaluate::leader;
use functions::{Field, Function};
use raft_core::NodeId;
use std::cell::Cell;
use std::cmp::Ordering;
use std::fmt;
use std::sync::Arc;
use timeline::Timeline;
use timeline::lab::Lab;

/// A condition on the simulator's state. Parsing its `Display` output yields the same condition.
#[derive(Clone, Debug, PartialEq)]
pub struct Predicate(Expr);

/// An expression of any type, such as `term(1)`, `progress(1,4).state` or a condition.
#[derive(Clone, Debug, PartialEq)]
pub struct Expression {
    expr: Expr,
    kind: Type,
}

/// A syntax or type error in a condition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PredicateError {
    /// The 1-based column of the error, in characters.
    pub column: usize,
    /// A description of what was expected, possibly with a suggestion.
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
    /// A disjunction of at least two operands.
    Or(Vec<Expr>),
    /// A conjunction of at least two operands.
    And(Vec<Expr>),
    Not(Box<Expr>),
    Compare(Box<Expr>, Op, Box<Expr>),
    /// A sum of at least two signed terms.
    Sum(Vec<(Sign, Expr)>),
    /// A node or a list of nodes used as a condition, which holds if there is at least one node.
    Exists(Box<Expr>),
    Literal(Datum),
    Call(Call),
}

impl Expr {
    /// Returns the direct subexpressions, in order.
    fn operands(&self) -> Vec<&Self> {
        match self {
            Self::Or(parts) | Self::And(parts) => parts.iter().collect(),
            Self::Not(inner) | Self::Exists(inner) => vec![inner],
            Self::Compare(left, _, right) => vec![left, right],
            Self::Sum(terms) => terms.iter().map(|(_, term)| term).collect(),
            Self::Literal(_) => Vec::new(),
            Self::Call(call) => (0..call.args.len()).filter_map(|index| call.expr(index)).collect(),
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
    /// Returns the argument at `index` if it is an expression.
    fn expr(&self, index: usize) -> Option<&Expr> {
        match self.args.get(index)? {
            Argument::Expr(expr) => Some(expr),
            _ => None,
        }
    }

    /// Returns the argument at `index` if it is a key or the name of a mark or invariant.
    fn word(&self, index: usize) -> Option<&Arc<str>> {
        match self.args.get(index)? {
            Argument::Word(word) => Some(word),
            _ => None,
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
enum Argument {
    Expr(Expr),
    /// A key, or the name of a mark or invariant.
    Word(Arc<str>),
    Messages(Pattern),
}

/// A comparison operator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Op {
    symbol: &'static str,
    /// The orderings of the left side relative to the right side for which the comparison holds.
    orderings: &'static [Ordering],
}

/// Whether a term of a sum is added or subtracted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Sign {
    Plus,
    Minus,
}

/// The marks reached so far with their positions, as returned by [`Timeline::names`].
pub type Names = [(Arc<str>, usize)];

impl Predicate {
    /// Parses and type-checks a condition. Node ids and mark names are not validated.
    pub fn parse(text: &str) -> Result<Self, PredicateError> {
        parse_all(text, |input| Self::parse_tokens(input, &Scope::default()))
    }

    /// Parses and type-checks a condition at the start of `input`. Checks node ids against `scope`
    /// and records mark uses in it.
    pub(super) fn parse_tokens(input: &mut TokenStream<'_>, scope: &Scope) -> ParseResult<Self> {
        let tree = parse_syntax(input)?;
        resolve::condition(&tree, scope).map(Self)
    }

    /// Evaluates the condition. `names` lists the marks reached so far.
    pub fn holds(&self, lab: &Lab, names: &Names) -> bool {
        Evaluator::new(lab, names).holds(&self.0)
    }

    /// Works like [`holds`](Self::holds), and adds the number of messages, entries and requests
    /// that it examines to `operations`.
    pub(crate) fn holds_counting(
        &self,
        lab: &Lab,
        names: &Names,
        operations: &Cell<usize>,
    ) -> bool {
        let evaluator = Evaluator::new(lab, names);
        let holds = evaluator.holds(&self.0);
        operations.update(|spent| spent.saturating_add(evaluator.examined.get()));
        holds
    }

    /// Returns each distinct function call in the condition with its current value, for example
    /// `("committed(2)", "4")`. Calls in the arguments of another call are not listed.
    pub fn readings(&self, lab: &Lab, names: &Names) -> Vec<(String, String)> {
        let mut found = Vec::new();
        Evaluator::new(lab, names).add_readings(&self.0, &mut found);
        found
    }

    /// Returns whether the condition calls `at` or `reached`, which depend on a script's marks.
    pub fn refers_to_marks(&self) -> bool {
        self.0.refers_to_marks()
    }

    /// Returns a copy in which every `at(MARK,EXPRESSION)` that has a value is replaced with it.
    /// The timeline's position is restored afterwards.
    pub(super) fn resolve_marks(&self, timeline: &mut Timeline) -> Self {
        let mut expr = self.0.clone();
        expr.resolve_marks(timeline);
        Self(expr)
    }

    /// Returns the operands of a top-level `&&`, or else the condition itself.
    pub fn parts(&self) -> Vec<Self> {
        match &self.0 {
            Expr::And(parts) => parts.iter().cloned().map(Self).collect(),
            _ => vec![self.clone()],
        }
    }

    /// Returns every node id that appears as a literal, including duplicates.
    pub fn nodes(&self) -> Vec<NodeId> {
        literal_nodes(&self.0)
    }
}

impl Expression {
    /// Parses and type-checks an expression. Node ids and mark names are not validated.
    pub fn parse(text: &str) -> Result<Self, PredicateError> {
        parse_all(text, |input| Self::parse_tokens(input, &Scope::default()))
    }

    /// Parses and type-checks an expression at the start of `input`. Checks node ids against
    /// `scope` and records mark uses in it.
    pub(super) fn parse_tokens(input: &mut TokenStream<'_>, scope: &Scope) -> ParseResult<Self> {
        let tree = parse_syntax(input)?;
        let (expr, kind) = resolve::expression(&tree, None, scope)?;
        Ok(Self { expr, kind })
    }

    /// Returns the expression that always has this value, whose type is `kind`.
    pub(super) fn literal(value: Datum, kind: Type) -> Self {
        let expr = Expr::Literal(value);
        Self { expr, kind }
    }

    /// Returns the type of the expression's value.
    pub fn kind(&self) -> Type {
        self.kind
    }

    /// Evaluates the expression, or returns `None` if the value does not exist. A call of `at` has
    /// no value here, because it needs a timeline.
    pub fn value(&self, lab: &Lab, names: &Names) -> Option<Datum> {
        Evaluator::new(lab, names).value(&self.expr)
    }

    /// Evaluates the expression at `position`, using the timeline's marks for calls of `at`.
    pub(super) fn value_at(&self, timeline: &mut Timeline, position: usize) -> Option<Datum> {
        let mut expr = self.expr.clone();
        expr.resolve_marks(timeline);
        expr.value_at(timeline, position)
    }

    /// Returns whether the expression calls `at` or `reached`, which depend on a script's marks.
    pub fn refers_to_marks(&self) -> bool {
        self.expr.refers_to_marks()
    }
}

/// Maximum length of a condition in bytes. It bounds the cost of evaluating a condition at every
/// step of a run.
pub(crate) const CONDITION_LIMIT: usize = 4_096;

/// Parses a syntax tree and enforces [`CONDITION_LIMIT`].
fn parse_syntax(input: &mut TokenStream<'_>) -> ParseResult<syntax::Syntax> {
    let start = lex::offset(input);
    let tree = syntax::parse(input)?;
    match lex::offset(input) - start {
        0..=CONDITION_LIMIT => Ok(tree),
        length => {
            let expected = format!("a condition of at most {CONDITION_LIMIT} bytes");
            Err(lex::SyntaxError { length: Some(length), ..lex::SyntaxError::new(start, expected) })
        }
    }
}

/// Parses all of `text` with `read`, and converts the error offset to a column.
fn parse_all<T>(
    text: &str,
    read: impl Fn(&mut TokenStream<'_>) -> ParseResult<T>,
) -> Result<T, PredicateError> {
    let mut input = TokenStream::new(text);
    lex::skip_whitespace(&mut input);
    let found = read(&mut input).and_then(|found| {
        lex::skip_whitespace(&mut input);
        if input.is_empty() {
            Ok(found)
        } else {
            Err(lex::SyntaxError::here(&input, "the end, && or ||"))
        }
    });
    found.map_err(|error| PredicateError {
        column: text.get(..error.offset).unwrap_or(text).chars().count() + 1,
        expected: error.text(),
    })
}

fn literal_nodes(expr: &Expr) -> Vec<NodeId> {
    match expr {
        Expr::Literal(Datum::Node(node)) => vec![*node],
        Expr::Literal(Datum::Nodes(nodes)) => nodes.clone(),
        Expr::Call(call) if let [Argument::Messages(pattern)] = &call.args[..] => {
            [&pattern.from[..], &pattern.to[..]].concat()
        }
        _ => expr.operands().into_iter().flat_map(literal_nodes).collect(),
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
