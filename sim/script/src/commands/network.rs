//! Commands that cut, restore and configure network links.
use super::cluster::{DELAY, DUPLICATION, LOSS, REORDER, link_setting};
use super::{AS_IT_IS, JUST_NODE, arg, at, one, optional, row};
use crate::command::{Args, Command};
use crate::lex::{Parsed, SyntaxError};
use crate::table::{Arg, Form, Kind, Row};
use crate::value::Value;
use cluster::input::{Input, NetworkInput};
use raft_core::NodeId;

const LINK: &[Arg] = &[
    at("link", Kind::Link),
    optional(
        "state",
        Kind::Word(&["cut", "whole", "hold", "release"]),
        AS_IT_IS,
    )
    .means("lose all messages or let them pass; keep back what is sent, or let it fly on"),
    DELAY.or(AS_IT_IS),
    LOSS.or(AS_IT_IS),
    DUPLICATION.or(AS_IT_IS),
    REORDER.or(AS_IT_IS),
];

pub(super) const ROWS: &[Row] = &[
    row(
        "partition",
        &[arg("groups", Kind::Group, Form::Rest, None)],
        |args| partition(args).and_then(one),
    )
    .means("cuts the links between different groups, and mends those within a group")
    .example("partition (1,2) (3,4,5)"),
    row("isolate", JUST_NODE, |args| {
        one(Input::Network(NetworkInput::Isolate {
            node: args.node("node"),
        }))
    })
    .means("cuts every link of a node, in both directions")
    .example("isolate 3"),
    row("cut", &[at("link", Kind::Link)], |args| {
        let (from, to) = args.two_numbers("link").unwrap_or_default();
        one(Input::Network(NetworkInput::Cut { from, to }))
    })
    .means(
        "cuts one direction of a link: what is sent on it is lost, and so is what is \
         still on its way when it would arrive",
    )
    .example("cut 1->3"),
    row("link", LINK, link)
        .means("changes one direction of a link")
        .example("link 1->3 delay=1s loss=10%"),
    row("heal", &[], |_| one(Input::Network(NetworkInput::Heal)))
        .means(
            "makes every link as it was when the cluster was made: cuts, delays and losses \
             are gone, also those of `set`; messages that were kept back fly on",
        )
        .example("heal"),
];

fn partition(args: &Args<'_>) -> Parsed<Input> {
    let mut groups: Vec<Vec<NodeId>> = Vec::new();
    let mut all: Vec<NodeId> = Vec::new();
    for (position, value) in args.statement.all("groups").iter().enumerate() {
        let Value::Group(nodes) = value else { continue };
        for node in nodes {
            if all.contains(node) {
                return Err(SyntaxError::new(
                    args.statement.place("groups", position),
                    format!("every node in one group only, not node {node} twice"),
                ));
            }
            all.push(*node);
        }
        groups.push(nodes.clone());
    }
    Ok(Input::Network(NetworkInput::Partition { groups }))
}

fn link(args: &Args<'_>) -> Parsed<Command> {
    let (from, to) = args.two_numbers("link").unwrap_or_default();
    let mut inputs = Vec::new();
    inputs.extend(args.word("state").map(|state| match state {
        "cut" => Input::Network(NetworkInput::Cut { from, to }),
        "whole" => Input::Network(NetworkInput::Uncut { from, to }),
        state => Input::Network(NetworkInput::HoldLink {
            from,
            to,
            on: state == "hold",
        }),
    }));
    inputs.extend(link_setting(args).map(Input::Set));
    match inputs.is_empty() {
        true => Err(args
            .incomplete("cut, whole, hold or release, or delay=, loss=, duplication= or reorder=")),
        false => Ok(Command::Do(inputs, 1)),
    }
}

/// Formats a network input as a script command.
pub(super) fn command(input: &NetworkInput) -> String {
    match input {
        NetworkInput::Cut { from, to } => format!("cut {from}->{to}"),
        NetworkInput::Uncut { from, to } => format!("link {from}->{to} whole"),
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
