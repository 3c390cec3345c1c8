//! The compiled commands of a scenario, and typed access to their arguments.
use super::inspector_cue::InspectorCue;
use super::lex::{ParseResult, SyntaxError};
use super::pattern::Pattern;
use super::predicate::{Expression, Predicate};
use super::question::Question;
use super::run::{Goal, SelectionCue};
use super::scope::Scope;
use super::statement::Statement;
use super::value::Value;
use crate::inspector_cue::DiagramCue;
use crate::subject_cue::{QuestionKind, SubjectCue};
use cluster::ClusterConfig;
use cluster::input::{Input, MessageInput};
use cluster::view::HostStage;
use etcd_scripts::Expected;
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
    Inputs {
        inputs: Vec<Input>,
        times: u64,
    },
    /// Applies the inputs of a `set` that names one of the clients' two settings. Their input has
    /// both, so the `kept` one is only known when the command runs.
    SetKeeping {
        inputs: Vec<Input>,
        kept: ClientSetting,
    },
    /// Runs several commands in order.
    Sequence(Vec<Command>),
    /// A statement that refers to `leader` and must be compiled again when it runs. `nodes` is the
    /// number of nodes in its scope.
    NeedsLeader {
        statement: Box<Statement>,
        nodes: Option<u64>,
    },
    /// Repeats a stage input until the host has completed the stage `last`.
    StageTo {
        input: Input,
        last: HostStage,
    },
    Print(Expression),
    Show(Show),
    /// Runs the stages of these nodes and delivers their messages until the nodes are idle.
    Stabilize(Vec<NodeId>),
    /// Applies an action to the in-flight messages that the pattern selects.
    Messages(MessageInput, Pattern),
    /// Advances virtual time by this many milliseconds.
    Run(u64),
    /// Advances virtual time until the condition holds, and fails after `max_ms`.
    RunUntil {
        condition: Predicate,
        max_ms: u64,
    },
    /// Names the current position.
    Mark(Arc<str>),
    /// Fails unless the condition holds now and throughout the next `for_ms`.
    Expect {
        condition: Predicate,
        for_ms: u64,
    },
    Ask(Question, QuestionKind),
    Goal(Goal),
    /// At least one of the fields is set.
    Look {
        selection: Option<SelectionCue>,
        inspector: Option<Box<InspectorCue>>,
        diagram: Option<Box<DiagramCue>>,
        subject: Option<Box<SubjectCue>>,
    },
}

/// A field of [`Setting::Client`](cluster::input::Setting::Client).
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum ClientSetting {
    Timeout,
    Retries,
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
pub(super) fn compile(statement: &Statement, scope: &Scope) -> ParseResult<Command> {
    let command = (statement.spec.compile)(&Args { statement, scope })?;
    Ok(if statement.refers_to_leader() {
        Command::NeedsLeader { statement: Box::new(statement.clone()), nodes: scope.nodes }
    } else {
        command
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
    pub(super) fn incomplete(&self, expected: impl Into<Expected>) -> SyntaxError {
        self.invalid("", expected)
    }

    /// Returns an error that points at the argument `name`, or at the end if it was not given.
    pub(super) fn invalid(&self, name: &str, expected: impl Into<Expected>) -> SyntaxError {
        SyntaxError::new(self.statement.value_offset(name, 0), expected)
    }

    /// Fails if both arguments are given. The error points at the later argument.
    pub(super) fn check_exclusive(&self, one: &str, other: &str) -> ParseResult<()> {
        if !self.has(one) || !self.has(other) {
            return Ok(());
        }
        let offsets = [one, other].map(|name| self.statement.value_offset(name, 0));
        let (first, second) = if offsets[0] < offsets[1] { (one, other) } else { (other, one) };
        Err(self.invalid(second, Expected::NotBoth(first.into(), second.into())))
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

    /// Returns a text argument, or an empty string if it was not given.
    pub(super) fn text(&self, name: &str) -> Arc<str> {
        match self.statement.get(name) {
            Some(Value::Text(text)) => text.clone(),
            _ => "".into(),
        }
    }

    pub(super) fn keyword(&self, name: &str) -> Option<&'static str> {
        match self.statement.get(name) {
            Some(Value::Keyword(word)) => Some(word),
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

    /// Returns a number, a size in bytes, a duration in milliseconds, a rate or a node id.
    pub(super) fn number(&self, name: &str) -> Option<u64> {
        match self.statement.get(name)? {
            Value::Number(n)
            | Value::Size(n)
            | Value::Millis(n)
            | Value::Rate(n)
            | Value::Node(n) => Some(*n),
            _ => None,
        }
    }

    /// Returns the repeat count in the argument `times`, which defaults to 1.
    pub(super) fn times(&self) -> u64 {
        self.number("times").unwrap_or(1)
    }

    /// Returns the two numbers of a range, a link or `EVERY/KEEP`.
    pub(super) fn number_pair(&self, name: &str) -> Option<(u64, u64)> {
        match self.statement.get(name)? {
            Value::Range(a, b) | Value::Link(a, b) | Value::Snapshots(a, b) => Some((*a, *b)),
            _ => None,
        }
    }

    /// Returns a fraction in thousandths.
    pub(super) fn fraction(&self, name: &str) -> Option<u16> {
        match self.statement.get(name) {
            Some(Value::Fraction(thousandths)) => Some(*thousandths),
            _ => None,
        }
    }

    pub(super) fn boolean(&self, name: &str) -> Option<bool> {
        match self.statement.get(name) {
            Some(Value::Bool(value) | Value::Switch(value)) => Some(*value),
            _ => None,
        }
    }

    /// Returns whether an `on|off` argument is on.
    pub(super) fn is_on(&self, name: &str) -> bool {
        self.boolean(name).unwrap_or(false)
    }

    /// Returns a condition, or an error at the end of the command if the argument was not given.
    pub(super) fn predicate(&self, name: &str) -> ParseResult<Predicate> {
        match self.statement.get(name) {
            Some(Value::Predicate(predicate)) => Ok(predicate.clone()),
            _ => Err(self.incomplete(Expected::Condition)),
        }
    }
}
