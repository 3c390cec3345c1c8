//! Compiled commands of a scenario. Whether the cluster accepts them turns out when they run.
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
    /// Machines that are not members yet.
    pub(super) extra_nodes: u64,
}

impl Setup {
    pub(super) fn nodes(&self) -> u64 {
        (self.config.voters.len() + self.config.learners.len()) as u64 + self.extra_nodes
    }
}

/// Questions, goals and looks get their line and position when they run.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Command {
    /// A sequence of inputs, repeated this many times.
    Do(Vec<Input>, u64),
    All(Vec<Command>),
    /// A statement that contains `leader` and is compiled when it runs, with the number of nodes.
    NeedsLeader(Box<Statement>, Option<u64>),
    /// Repeats a stage input until this stage is done.
    StageTo(Input, HostStage),
    Print(Expression),
    Show(Show),
    /// Runs the stages of these nodes and delivers their messages until nothing is left to do.
    Stabilize(Vec<NodeId>),
    Messages(MessageInput, Pattern),
    /// Lets virtual time pass, ms.
    Run(u64),
    /// Lets virtual time pass until the condition holds, at most this many ms.
    RunUntil(Predicate, u64),
    /// Names the current position.
    Mark(Arc<str>),
    /// The condition, and how long it has to hold, ms.
    Expect(Predicate, u64),
    Ask(Ask),
    Goal(Goal),
    Look(Look),
}

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Show {
    State,
    Log(NodeId),
    Status(NodeId),
    Messages,
}

pub(super) fn compile(statement: &Statement, scope: &Scope) -> Parsed<Command> {
    let command = (statement.row.read)(&Args { statement, scope })?;
    Ok(match statement.names_leader() {
        true => Command::NeedsLeader(Box::new(statement.clone()), scope.nodes),
        false => command,
    })
}

/// Typed access to the arguments of a statement. The table guarantees their types; if it were wrong, the getters would
/// return defaults instead of panicking.
pub(super) struct Args<'a> {
    pub(super) statement: &'a Statement,
    pub(super) scope: &'a Scope,
}

impl Args<'_> {
    /// The error for a command that is not complete.
    pub(super) fn incomplete(&self, expected: impl Into<String>) -> SyntaxError {
        self.wrong("", expected)
    }

    /// The error for an argument that does not fit the others.
    pub(super) fn wrong(&self, name: &str, expected: impl Into<String>) -> SyntaxError {
        SyntaxError::new(self.statement.place(name, 0), expected)
    }

    /// Fails at the later of two arguments that exclude each other.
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

    pub(super) fn node(&self, name: &str) -> NodeId {
        self.number(name).unwrap_or(0)
    }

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

    pub(super) fn pair(&self) -> (Arc<str>, Arc<str>) {
        match self.statement.get("pair") {
            Some(Value::Pair(key, value)) => (key.clone(), value.clone()),
            _ => ("".into(), "".into()),
        }
    }

    /// A number, a size in bytes, a duration in ms, or a node.
    pub(super) fn number(&self, name: &str) -> Option<u64> {
        match self.statement.get(name)? {
            Value::Number(n) | Value::Size(n) | Value::Millis(n) | Value::Node(n) => Some(*n),
            _ => None,
        }
    }

    pub(super) fn times(&self) -> u64 {
        self.number("times").unwrap_or(1)
    }

    /// The two numbers of a range, of a link, or of `EVERY/KEEP`.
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
