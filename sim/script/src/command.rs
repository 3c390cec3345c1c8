//! The compiled commands of a scenario, and typed access to their arguments.
use super::lex::{Parsed, SyntaxError};
use super::pattern::Pattern;
use super::predicate::{Expression, Predicate};
use super::run::{Ask, Goal, Look};
use super::scope::Scope;
use super::statement::Statement;
use super::value::Value;
use cluster::ClusterConfig;
use cluster::input::{Input, MessageInput};
use cluster::view::HostStage;
use raft_core::NodeId;
use std::sync::Arc;

/// The cluster at the start of a scenario.
#[derive(Clone, Debug)]
pub(super) struct Setup {
    pub(super) config: ClusterConfig,
    /// The number of nodes that start without being members.
    pub(super) extra_nodes: u64,
}

impl Setup {
    /// Returns the total number of nodes, including those that are not members.
    pub(super) fn nodes(&self) -> u64 {
        (self.config.voters.len() + self.config.learners.len()) as u64 + self.extra_nodes
    }
}

/// A compiled command. Whether the cluster accepts it is only known when it runs. The line and
/// position of a question, goal or selection cue are also filled in then.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Command {
    /// Applies a sequence of inputs `times` times.
    Do(Vec<Input>, u64),
    /// Runs several commands in order.
    All(Vec<Command>),
    /// A statement that refers to `leader` and must be compiled again when it runs. `nodes` is the
    /// number of nodes in its scope.
    NeedsLeader(Box<Statement>, Option<u64>),
    /// Repeats a stage input until the host has completed the stage `last`.
    StageTo(Input, HostStage),
    Print(Expression),
    Show(Show),
    /// Runs the stages of these nodes and delivers their messages until the nodes are idle.
    Stabilize(Vec<NodeId>),
    /// Applies an action to the in-flight messages that the pattern selects.
    Messages(MessageInput, Pattern),
    /// Advances virtual time by this many milliseconds.
    Run(u64),
    /// Advances virtual time until the condition holds, and fails after `max_ms`.
    RunUntil(Predicate, u64),
    /// Names the current position.
    Mark(Arc<str>),
    /// Fails unless the condition holds now and throughout the next `for_ms`.
    Expect(Predicate, u64),
    Ask(Ask),
    Goal(Goal),
    Look(Look),
}

/// The part of the cluster state that a command prints.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Show {
    State,
    Log(NodeId),
    Status(NodeId),
    Messages,
}

/// Checks that the arguments of a statement are consistent and builds its command.
pub(super) fn compile(statement: &Statement, scope: &Scope) -> Parsed<Command> {
    let command = (statement.row.read)(&Args { statement, scope })?;
    Ok(match statement.names_leader() {
        true => Command::NeedsLeader(Box::new(statement.clone()), scope.nodes),
        false => command,
    })
}

/// Typed access to the arguments of a statement.
///
/// The parser has already checked each value against its [`ArgType`](super::spec::ArgType). A
/// getter used with the wrong type returns a default instead of panicking.
pub(super) struct Args<'a> {
    pub(super) statement: &'a Statement,
    pub(super) scope: &'a Scope,
}

impl Args<'_> {
    /// Returns an error that points at the end of the command.
    pub(super) fn incomplete(&self, expected: impl Into<String>) -> SyntaxError {
        self.wrong("", expected)
    }

    /// Returns an error that points at the argument `name`, or at the end if it was not given.
    pub(super) fn wrong(&self, name: &str, expected: impl Into<String>) -> SyntaxError {
        SyntaxError::new(self.statement.place(name, 0), expected)
    }

    /// Fails if both arguments are given. The error points at the later argument.
    pub(super) fn exclusive(&self, one: &str, other: &str) -> Parsed<()> {
        if !self.has(one) || !self.has(other) {
            return Ok(());
        }
        let places = [one, other].map(|name| self.statement.place(name, 0));
        let (first, second) = match places[0] < places[1] {
            true => (one, other),
            false => (other, one),
        };
        Err(self.wrong(second, format!("`{first}` or `{second}`, not both")))
    }

    pub(super) fn has(&self, name: &str) -> bool {
        self.statement.get(name).is_some()
    }

    /// Returns a node id, or 0 if the argument was not given.
    pub(super) fn node(&self, name: &str) -> NodeId {
        self.number(name).unwrap_or(0)
    }

    /// Returns the node ids from all values of an argument.
    pub(super) fn nodes(&self, name: &str) -> Vec<NodeId> {
        let values = self.statement.all(name).iter();
        values
            .flat_map(|value| match value {
                Value::Node(node) => vec![*node],
                Value::Nodes(nodes) => nodes.clone(),
                _ => Vec::new(),
            })
            .collect()
    }

    pub(super) fn text(&self, name: &str) -> Arc<str> {
        match self.statement.get(name) {
            Some(Value::Text(text)) => text.clone(),
            _ => "".into(),
        }
    }

    pub(super) fn word(&self, name: &str) -> Option<&'static str> {
        match self.statement.get(name) {
            Some(Value::Word(word)) => Some(word),
            _ => None,
        }
    }

    /// Returns the `key=value` argument named `pair`.
    pub(super) fn pair(&self) -> (Arc<str>, Arc<str>) {
        match self.statement.get("pair") {
            Some(Value::Pair(key, value)) => (key.clone(), value.clone()),
            _ => ("".into(), "".into()),
        }
    }

    /// Returns a number, a size in bytes, a duration in milliseconds or a node id.
    pub(super) fn number(&self, name: &str) -> Option<u64> {
        match self.statement.get(name)? {
            Value::Number(n) | Value::Size(n) | Value::Millis(n) | Value::Node(n) => Some(*n),
            _ => None,
        }
    }

    /// Returns the repeat count in the argument `times`, which defaults to 1.
    pub(super) fn times(&self) -> u64 {
        self.number("times").unwrap_or(1)
    }

    /// Returns the two numbers of a range, a link or `EVERY/KEEP`.
    pub(super) fn two_numbers(&self, name: &str) -> Option<(u64, u64)> {
        match self.statement.get(name)? {
            Value::Range(a, b) | Value::Link(a, b) | Value::Snapshots(a, b) => Some((*a, *b)),
            _ => None,
        }
    }

    pub(super) fn share(&self, name: &str) -> Option<u16> {
        match self.statement.get(name) {
            Some(Value::Share(share)) => Some(*share),
            _ => None,
        }
    }

    pub(super) fn truth(&self, name: &str) -> Option<bool> {
        match self.statement.get(name) {
            Some(Value::Truth(truth) | Value::Switch(truth)) => Some(*truth),
            _ => None,
        }
    }

    /// Returns whether an `on|off` argument is on.
    pub(super) fn switch(&self, name: &str) -> bool {
        self.truth(name).unwrap_or(false)
    }

    pub(super) fn predicate(&self, name: &str) -> Parsed<Predicate> {
        match self.statement.get(name) {
            Some(Value::Predicate(predicate)) => Ok(predicate.clone()),
            _ => Err(self.incomplete("a condition such as leader == 1")),
        }
    }
}
