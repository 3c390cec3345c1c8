//! The scenario commands, with one module per group. Each module declares the syntax of its
//! commands, compiles them, and formats inputs as commands for saved runs.
mod annotations;
mod ask;
mod clients;
mod cluster;
mod config;
mod disk;
mod look;
mod messages;
mod network;
mod nodes;
mod time;

pub(super) use cluster::{check_config, compile_setup};
pub(super) use config::format_cluster;
pub use config::{reset, settings};
pub(super) use disk::add_disk;

use super::command::{Args, Command};
use super::lex::ParseResult;
use super::spec::{ArgSpec, ArgSyntax, ArgType, CommandSpec, for_reference};
use ::cluster::input::{Input, NodeInput};

/// The command groups with their titles, in the order of the language reference.
pub(super) static COMMAND_GROUPS: [(&str, &[CommandSpec]); 7] = [
    ("Cluster setup and settings", cluster::COMMANDS),
    ("Time", time::COMMANDS),
    ("Clients and membership", clients::COMMANDS),
    ("Nodes and disks", nodes::COMMANDS),
    ("Links", network::COMMANDS),
    ("Messages in flight", messages::COMMANDS),
    ("Marks, expectations and questions", annotations::COMMANDS),
];

pub(super) fn all() -> impl Iterator<Item = &'static CommandSpec> {
    COMMAND_GROUPS.iter().flat_map(|(_, specs)| specs.iter())
}

pub(super) fn find(name: &str) -> Option<&'static CommandSpec> {
    all().find(|spec| spec.name == name)
}

/// Formats an input as the script command that produces it.
pub fn command_text(input: &Input) -> String {
    match *input {
        Input::Next => "step".to_string(),
        Input::Wait { ms } => format!("run {}", ::cluster::units::millis(ms)),
        Input::Node(node, ref input) => nodes::command_text(node, input),
        Input::Message(id, input) => messages::command_text(id, input),
        Input::Network(ref input) => network::command_text(input),
        Input::AddNode => "add-node".to_string(),
        Input::Set(ref setting) => setting.to_string(),
        Input::AsyncWrites { group_commit } => {
            format!("set async-writes=true group-commit={group_commit}")
        }
        Input::SetClock { on } => format!("clock {}", on_off(on)),
        Input::Load { rate, node } => clients::format_load(rate, node),
    }
}

fn on_off(on: bool) -> &'static str {
    if on { "on" } else { "off" }
}

/// Returns a command that applies one input.
fn single_input(input: Input) -> ParseResult<Command> {
    Ok(Command::Inputs { inputs: vec![input], times: 1 })
}

/// Returns a command that applies `input` to the node in the argument `node`.
fn node_input(args: &Args<'_>, input: NodeInput) -> ParseResult<Command> {
    single_input(Input::Node(args.node("node"), input))
}

/// Declares an argument, which is optional if it has a `default` to show in the reference.
const fn arg(
    name: &'static str,
    kind: ArgType,
    syntax: ArgSyntax,
    default: Option<&'static str>,
) -> ArgSpec {
    ArgSpec {
        name,
        kind,
        syntax,
        optional: default.is_some(),
        description: "",
        default: match default {
            Some(default) => for_reference(default),
            None => "",
        },
    }
}

/// Declares an optional positional argument.
const fn optional(name: &'static str, kind: ArgType, default: &'static str) -> ArgSpec {
    arg(name, kind, ArgSyntax::Positional, Some(default))
}

/// Declares a required positional argument.
const fn required(name: &'static str, kind: ArgType) -> ArgSpec {
    arg(name, kind, ArgSyntax::Positional, None)
}

/// Declares an optional `name=value` argument.
const fn named(name: &'static str, kind: ArgType, default: &'static str) -> ArgSpec {
    arg(name, kind, ArgSyntax::Named, Some(default))
}

/// Declares an optional argument without a value.
const fn flag(name: &'static str, default: &'static str) -> ArgSpec {
    arg(name, ArgType::Flag, ArgSyntax::Flag, Some(default))
}

/// Declares a command with its arguments and the function that compiles it.
const fn spec(
    name: &'static str,
    args: &'static [ArgSpec],
    compile: fn(&Args<'_>) -> ParseResult<Command>,
) -> CommandSpec {
    CommandSpec { name, args, compile, description: "", example: "" }
}

const NODE: ArgSpec = required("node", ArgType::Node);

const NODE_ONLY: &[ArgSpec] = &[NODE];

const TIMES: ArgSpec = optional("times", ArgType::Number("a number of times"), "1")
    .describe("the number of repetitions");

const MESSAGES: ArgType = ArgType::Number("a number of messages");

const UNCHANGED: &str = "unchanged";

const ANY: &str = "any";
