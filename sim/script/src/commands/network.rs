//! Commands that cut, restore and configure network links.
use super::cluster::{DELAY, DUPLICATION, LOSS, REORDER, link_setting};
use super::{NODE_ONLY, UNCHANGED, arg, optional, required, single_input, spec};
use crate::command::{Args, Command};
use crate::lex::{ParseResult, SyntaxError};
use crate::spec::{ArgSpec, ArgSyntax, ArgType, CommandSpec};
use crate::value::Value;
use cluster::input::{Input, NetworkInput};
use raft_core::NodeId;

const LINK: &[ArgSpec] = &[
    required("link", ArgType::Link),
    optional("state", ArgType::Keyword(&["cut", "up", "hold", "release"]), UNCHANGED).describe(
        "`cut` cuts the link and `up` restores it. `hold` holds new messages and \
         `release` releases them",
    ),
    DELAY.with_default(UNCHANGED),
    LOSS.with_default(UNCHANGED),
    DUPLICATION.with_default(UNCHANGED),
    REORDER.with_default(UNCHANGED),
];

pub(super) const COMMANDS: &[CommandSpec] = &[
    spec(
        "partition",
        &[arg("groups", ArgType::Group, ArgSyntax::Variadic, None)],
        |args| compile_partition(args).and_then(single_input),
    )
    .describe(
        "cuts the links between groups and restores those within each group. Unlisted nodes are \
         unaffected",
    )
    .example("partition (1,2) (3,4,5)"),
    spec("isolate", NODE_ONLY, |args| {
        single_input(Input::Network(NetworkInput::Isolate {
            node: args.node("node"),
        }))
    })
    .describe("cuts all links to and from a node")
    .example("isolate 3"),
    spec("cut", &[required("link", ArgType::Link)], |args| {
        let (from, to) = args.number_pair("link").unwrap_or_default();
        single_input(Input::Network(NetworkInput::Cut { from, to }))
    })
    .describe(
        "cuts one direction of a link. New messages are lost, and so are messages in flight that \
         arrive while the link is cut",
    )
    .example("cut 1->3"),
    spec("link", LINK, compile_link)
        .describe("configures one direction of a link")
        .example("link 1->3 delay=1s loss=10%"),
    spec("heal", &[], |_| {
        single_input(Input::Network(NetworkInput::Heal))
    })
    .describe(
        "restores all links, undoes link settings changed with `link` or `set`, and releases held \
         messages",
    )
    .example("heal"),
];

fn compile_partition(args: &Args<'_>) -> ParseResult<Input> {
    let mut groups: Vec<Vec<NodeId>> = Vec::new();
    let mut all: Vec<NodeId> = Vec::new();
    for (position, value) in args.statement.all("groups").iter().enumerate() {
        let Value::Group(nodes) = value else { continue };
        for node in nodes {
            if all.contains(node) {
                return Err(SyntaxError::new(
                    args.statement.value_offset("groups", position),
                    format!("each node in only one group (node {node} appears twice)"),
                ));
            }
            all.push(*node);
        }
        groups.push(nodes.clone());
    }
    Ok(Input::Network(NetworkInput::Partition { groups }))
}

fn compile_link(args: &Args<'_>) -> ParseResult<Command> {
    let (from, to) = args.number_pair("link").unwrap_or_default();
    let mut inputs = Vec::new();
    inputs.extend(args.keyword("state").map(|state| match state {
        "cut" => Input::Network(NetworkInput::Cut { from, to }),
        "up" => Input::Network(NetworkInput::Uncut { from, to }),
        state => Input::Network(NetworkInput::HoldLink { from, to, on: state == "hold" }),
    }));
    inputs.extend(link_setting(args).map(Input::Set));
    if inputs.is_empty() {
        Err(args.incomplete(
            "a state (cut, up, hold or release) or a setting (delay=, loss=, duplication= or \
                 reorder=)",
        ))
    } else {
        Ok(Command::Inputs { inputs, times: 1 })
    }
}

/// Formats a network input as a script command.
pub(super) fn command_text(input: &NetworkInput) -> String {
    match input {
        NetworkInput::Cut { from, to } => format!("cut {from}->{to}"),
        NetworkInput::Uncut { from, to } => format!("link {from}->{to} up"),
        NetworkInput::HoldLink { from, to, on } => {
            format!("link {from}->{to} {}", if *on { "hold" } else { "release" })
        }
        NetworkInput::Isolate { node } => format!("isolate {node}"),
        NetworkInput::Heal => "heal".to_string(),
        NetworkInput::Partition { groups } => {
            let groups = groups.iter().filter(|group| !group.is_empty());
            let groups = groups.map(|group| format!(" {}", Value::Group(group.clone())));
            format!("partition{}", groups.collect::<String>())
        }
    }
}
