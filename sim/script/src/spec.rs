//! The types with which [`commands`](super::commands) declares each command. The parser, the error
//! messages, the formatter and the language reference all use these declarations.
use super::command::{Args, Command};
use super::lex::ParseResult;
use cluster::input::MAX_LOAD_RATE;
use etcd_scripts::Expected;

/// Returns `text`, or an empty string on WebAssembly, which does not generate the language
/// reference and so saves the space.
pub(super) const fn for_reference(text: &'static str) -> &'static str {
    if cfg!(target_arch = "wasm32") { "" } else { text }
}

/// The syntax, compiler and documentation of a command.
#[derive(Debug)]
#[cfg_attr(target_arch = "wasm32", expect(dead_code, reason = "no reference"))]
pub(super) struct CommandSpec {
    pub(super) name: &'static str,
    pub(super) args: &'static [ArgSpec],
    /// Builds the command, or reports which arguments are inconsistent.
    pub(super) compile: fn(&Args<'_>) -> ParseResult<Command>,
    pub(super) description: &'static str,
    pub(super) example: &'static str,
}

/// The syntax and documentation of an argument.
#[derive(Clone, Copy, Debug)]
#[cfg_attr(target_arch = "wasm32", expect(dead_code, reason = "no reference"))]
pub(super) struct ArgSpec {
    pub(super) name: &'static str,
    pub(super) kind: ArgType,
    pub(super) syntax: ArgSyntax,
    pub(super) optional: bool,
    /// The description of the argument in the language reference.
    pub(super) description: &'static str,
    /// The description of the default in the language reference.
    pub(super) default: &'static str,
}

/// How an argument is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ArgSyntax {
    /// A single value without a name.
    Positional,
    /// Any number of values without a name.
    Variadic,
    /// `name=value`.
    Named,
    /// `name` alone.
    Flag,
    /// `name value`.
    AfterKeyword,
}

/// The type of an argument's value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ArgType {
    Node,
    /// One node, or several in parentheses.
    Nodes,
    /// Nodes in parentheses, which are required even for one node.
    Group,
    Link,
    Duration,
    Range,
    /// A number, with the phrase that describes it in error messages.
    Number(&'static str),
    /// The size of a cluster.
    NodeCount,
    /// A size in bytes, or `unlimited`.
    Size,
    /// A fraction of all messages, stored in thousandths.
    Fraction,
    Bool,
    /// `on` or `off`.
    Switch,
    Keyword(&'static [&'static str]),
    /// One message type, or several in parentheses.
    MessageTypes,
    /// `key=value`.
    Pair,
    Key,
    /// The value of a key.
    Value,
    /// A command for the state machine.
    Payload,
    /// A log entry with its term.
    Entry,
    /// The name of a mark or a question.
    Name,
    /// A piece of a line of source code.
    Source,
    /// Options in parentheses.
    Choices,
    /// Writes per second, or `off`.
    Rate,
    /// The snapshot policy `EVERY/KEEP`, or `off`.
    Snapshots,
    /// One rule, or several in parentheses.
    Rules,
    /// A single membership change, such as `v4`.
    Change,
    Predicate,
    Expression,
    /// An expression, or a word that states the answer to a question.
    Answer,
    /// Another command, which extends to the end of the line.
    Command,
    /// No value, because the argument is a flag.
    Flag,
}

impl ArgType {
    /// Returns the phrase that describes this type in error messages.
    pub(super) fn expected(self) -> Expected {
        let text = match self {
            Self::Node => return Expected::Node,
            Self::Nodes => "nodes such as 1 or (1,3)",
            Self::Group => "a group of nodes such as (1,2)",
            Self::Link => return Expected::Link,
            Self::Duration => return Expected::Duration,
            Self::Range => "a range such as 20ms..60ms, or a duration",
            Self::Number(expected) => expected,
            Self::NodeCount => return Expected::NodeCount,
            Self::Size => "a number of bytes, or unlimited",
            Self::Fraction => return Expected::Fraction,
            Self::Bool => "true or false",
            Self::Switch => "on or off",
            Self::Keyword(words) => return Expected::OneOf(words.to_vec()),
            Self::MessageTypes => return Expected::MessageType,
            Self::Pair => return Expected::Pair,
            Self::Key => "a key such as x",
            Self::Value => "a value such as 1",
            Self::Payload => "a command such as x=1",
            Self::Entry => {
                "an entry such as 2 (a term), 2:x=1 (with a command) or 2+v4 (a membership change)"
            }
            Self::Name => "a name",
            Self::Source => "a piece of a line of source, in quotes",
            Self::Choices => "choices such as (yes,no)",
            Self::Rate => {
                return format!(
                    "a whole number of writes per second, from 1/s to {MAX_LOAD_RATE}/s, or off"
                )
                .into();
            }
            Self::Snapshots => "EVERY/KEEP such as 100/10, or off",
            Self::Rules => {
                return format!("rules such as ({})", cluster::rule::NAMES[..2].join(",")).into();
            }
            Self::Change => {
                "a membership change such as v4 (add voter), l4 (add learner) or r4 (remove)"
            }
            Self::Predicate => return Expected::Condition,
            Self::Expression | Self::Answer => "an expression such as term(1)",
            Self::Command => "a command such as put 1 x={n}",
            Self::Flag => "nothing",
        };
        text.into()
    }

    /// Returns the placeholder for this type in a synopsis, such as `NODE`.
    pub(super) fn placeholder(self) -> String {
        let text = match self {
            Self::Node => "NODE",
            Self::Nodes => "NODES",
            Self::Group => "(NODES)",
            Self::Link => "FROM->TO",
            Self::Duration => "DURATION",
            Self::Range => "RANGE",
            Self::Number(_) | Self::NodeCount => "NUMBER",
            Self::Size => "BYTES",
            Self::Fraction => "FRACTION",
            Self::Bool => "true|false",
            Self::Switch => "on|off",
            Self::Keyword(words) => return words.join("|"),
            Self::MessageTypes => "TYPES",
            Self::Pair => "KEY=VALUE",
            Self::Key => "KEY",
            Self::Value => "VALUE",
            Self::Payload => "COMMAND",
            Self::Entry => "ENTRY",
            Self::Name => "NAME",
            Self::Source => "\"SOURCE\"",
            Self::Choices => "(WORDS)",
            Self::Rate => "RATE/s|off",
            Self::Snapshots => "EVERY/KEEP",
            Self::Rules => "RULES",
            Self::Change => "CHANGE",
            Self::Predicate => "CONDITION",
            Self::Expression | Self::Answer => "EXPRESSION",
            Self::Command => "COMMAND…",
            Self::Flag => "",
        };
        text.to_string()
    }
}

impl ArgSpec {
    pub(super) const fn describe(self, description: &'static str) -> Self {
        Self { description: for_reference(description), ..self }
    }

    /// Returns the same argument with a different description of its default.
    pub(super) const fn with_default(self, default: &'static str) -> Self {
        Self { default: for_reference(default), ..self }
    }

    /// Returns the synopsis of the argument for the language reference and error messages.
    pub(super) fn usage(&self) -> String {
        let value = self.kind.placeholder();
        match self.syntax {
            ArgSyntax::Positional => value,
            ArgSyntax::Variadic => format!("{value}…"),
            ArgSyntax::Named => format!("{}={value}", self.name),
            ArgSyntax::Flag => self.name.to_string(),
            ArgSyntax::AfterKeyword => format!("{} {value}", self.name),
        }
    }
}

impl CommandSpec {
    pub(super) const fn describe(self, description: &'static str) -> Self {
        Self { description: for_reference(description), ..self }
    }

    pub(super) const fn example(self, example: &'static str) -> Self {
        Self { example: for_reference(example), ..self }
    }

    /// Returns the index of the argument `name`.
    pub(super) fn arg_index(&self, name: &str) -> Option<usize> {
        self.args.iter().position(|arg| arg.name == name)
    }
}
