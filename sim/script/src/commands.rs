//! The scenario commands, with one module per group. Each module declares the syntax of its
//! commands, compiles them, and formats inputs as commands for saved runs.
mod clients;
mod cluster;
mod config;
mod disk;
mod messages;
mod network;
mod nodes;
mod story;
mod time;

pub(super) use cluster::{check, setup};
pub(super) use config::cluster_line;
pub use config::{reset, settings};
pub(super) use disk::add as add_disk;

use super::command::{Args, Command};
use super::lex::Parsed;
use super::table::{Arg, Form, Kind, Row, for_reference};
use ::cluster::input::{Input, NodeInput};

/// The command groups with their titles, in the order of the language reference.
pub(super) static GROUPS: [(&str, &[Row]); 7] = [
    ("The cluster and its settings", cluster::ROWS),
    ("Time", time::ROWS),
    ("Clients and the membership", clients::ROWS),
    ("Nodes and disks", nodes::ROWS),
    ("Links", network::ROWS),
    ("Messages in flight", messages::ROWS),
    ("Marks, expectations, questions", story::ROWS),
];

pub(super) fn all() -> impl Iterator<Item = &'static Row> {
    GROUPS.iter().flat_map(|(_, rows)| rows.iter())
}

pub(super) fn find(name: &str) -> Option<&'static Row> {
    all().find(|row| row.name == name)
}

/// Formats an input as the script command that produces it.
pub fn command(input: &Input) -> String {
    match input {
        Input::Next => "step".to_string(),
        Input::Node(node, input) => nodes::command(*node, input),
        Input::Message(id, input) => messages::command(*id, *input),
        Input::Network(input) => network::command(input),
        Input::AddNode => "add-node".to_string(),
        Input::Set(setting) => setting.to_string(),
        Input::SetClock { on } => format!("clock {}", switch(*on)),
    }
}

fn switch(on: bool) -> &'static str {
    if on { "on" } else { "off" }
}

/// Returns a command that applies one input.
fn one(input: Input) -> Parsed<Command> {
    Ok(Command::Do(vec![input], 1))
}

/// Returns a command that applies `input` to the node in the argument `node`.
fn on_node(args: &Args<'_>, input: NodeInput) -> Parsed<Command> {
    one(Input::Node(args.node("node"), input))
}

/// Declares an argument, which is optional if it has a `default` to show in the reference.
const fn arg(name: &'static str, kind: Kind, form: Form, default: Option<&'static str>) -> Arg {
    Arg {
        name,
        kind,
        form,
        optional: default.is_some(),
        meaning: "",
        default: match default {
            Some(default) => for_reference(default),
            None => "",
        },
    }
}

/// Declares an optional positional argument.
const fn optional(name: &'static str, kind: Kind, default: &'static str) -> Arg {
    arg(name, kind, Form::At, Some(default))
}

/// Declares a required positional argument.
const fn at(name: &'static str, kind: Kind) -> Arg {
    arg(name, kind, Form::At, None)
}

/// Declares an optional `name=value` argument.
const fn named(name: &'static str, kind: Kind, default: &'static str) -> Arg {
    arg(name, kind, Form::Named, Some(default))
}

/// Declares an optional argument without a value.
const fn flag(name: &'static str, default: &'static str) -> Arg {
    arg(name, Kind::Nothing, Form::Flag, Some(default))
}

/// Declares a command with its arguments and the function that compiles it.
const fn row(
    name: &'static str,
    args: &'static [Arg],
    read: fn(&Args<'_>) -> Parsed<Command>,
) -> Row {
    Row {
        name,
        args,
        read,
        meaning: "",
        example: "",
    }
}

const NODE: Arg = at("node", Kind::Node);

const JUST_NODE: &[Arg] = &[NODE];

const TIMES: Arg =
    optional("times", Kind::Number("a number of times"), "1").means("how many times");

const MESSAGES: Kind = Kind::Number("a number of messages");

const AS_IT_IS: &str = "as it is";

const ANY: &str = "any";
