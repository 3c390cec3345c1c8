//! Commands for client requests, proposals and membership changes.
use super::{NODE, arg, at, named, on_node, row};
use crate::command::{Args, Command};
use crate::lex::Parsed;
use crate::table::{Form, Kind, Row};
use crate::value::Value;
use crate::{lex, words};
use cluster::input::{NodeInput, PROPOSAL_LIMIT, ReadMode, Request};
use raft_core::ConfChangeV2;

const READS: Kind = Kind::Word(&["index", "lease", "local"]);

pub(super) const ROWS: &[Row] = &[
    row("put", &[NODE, at("pair", Kind::Pair)], put)
        .means("a client sets a key through a node")
        .example("put 2 x=1"),
    row(
        "get",
        &[
            NODE,
            at("key", Kind::Key),
            named("read", READS, "index").means(
                "how the answer is kept current: `index` asks a majority, `lease` trusts the \
                 lease of the leader, `local` asks nobody",
            ),
        ],
        get,
    )
    .means("a client reads a key through a node")
    .example("get 2 x read=lease"),
    row("delete", &[NODE, at("key", Kind::Key)], delete)
        .means("a client removes a key through a node")
        .example("delete 2 x"),
    row(
        "cas",
        &[
            NODE,
            at("pair", Kind::Pair),
            named("if", Kind::Key, "the key must not exist")
                .means("the value that the key must have"),
        ],
        cas,
    )
    .means("a client sets a key if it has the value `if` (compare-and-set)")
    .example("cas 2 x=2 if=1"),
    row("propose", &[NODE, at("command", Kind::Data)], propose)
        .means("an entry is proposed through a node, without a client that waits")
        .example("propose 1 x=1"),
    row(
        "propose-conf-change",
        &[
            NODE,
            arg(
                "changes",
                Kind::Change,
                Form::Rest,
                Some("leaves a joint configuration"),
            )
            .means("what changes, all at once"),
            named("transition", Kind::Word(&words::TRANSITIONS), "auto").means(
                "`implicit` and `explicit` use a joint configuration, which ends by itself or \
                 by another change; `auto` uses one where it is needed",
            ),
        ],
        propose_conf_change,
    )
    .means("a change of the membership is proposed through a node")
    .example("propose-conf-change 1 v4 l5 r1 transition=explicit"),
];

fn put(args: &Args<'_>) -> Parsed<Command> {
    let (key, value) = args.pair();
    ask(args, Request::Put { key, value })
}

fn get(args: &Args<'_>) -> Parsed<Command> {
    let key = args.text("key");
    let mode = match args.word("read") {
        Some("lease") => ReadMode::Lease,
        Some("local") => ReadMode::Local,
        _ => ReadMode::Index,
    };
    ask(args, Request::Get { key, mode })
}

fn delete(args: &Args<'_>) -> Parsed<Command> {
    let key = args.text("key");
    ask(args, Request::Delete { key })
}

fn cas(args: &Args<'_>) -> Parsed<Command> {
    let (key, value) = args.pair();
    let request = Request::Cas {
        key,
        expected: args.has("if").then(|| args.text("if")),
        value,
    };
    ask(args, request)
}

fn ask(args: &Args<'_>, request: Request) -> Parsed<Command> {
    on_node(args, NodeInput::Ask { request })
}

fn propose(args: &Args<'_>) -> Parsed<Command> {
    let data = args.text("command");
    match data.len() {
        1..=PROPOSAL_LIMIT => on_node(args, NodeInput::Propose { data }),
        _ => Err(args.wrong(
            "command",
            format!("a command of 1 to {PROPOSAL_LIMIT} bytes"),
        )),
    }
}

fn propose_conf_change(args: &Args<'_>) -> Parsed<Command> {
    let mut change = ConfChangeV2 {
        transition: words::transition_of(args.word("transition").unwrap_or("auto")),
        ..ConfChangeV2::default()
    };
    for value in args.statement.all("changes") {
        if let Value::Change(one) = value {
            change.changes.push(*one);
        }
    }
    on_node(args, NodeInput::ProposeConfChange { change })
}

/// Formats a client request to `node` as a script command.
pub(super) fn request_command(node: u64, request: &Request) -> String {
    let pair = |key: &str, value: &str| format!("{}={}", lex::bare(key, "="), lex::bare(value, ""));
    match request {
        Request::Put { key, value } => format!("put {node} {}", pair(key, value)),
        Request::Delete { key } => format!("delete {node} {}", lex::bare(key, "")),
        Request::Cas {
            key,
            expected,
            value,
        } => match expected {
            Some(old) => format!("cas {node} {} if={}", pair(key, value), lex::bare(old, "")),
            None => format!("cas {node} {}", pair(key, value)),
        },
        Request::Get { key, mode } => {
            let mode = match mode {
                ReadMode::Index => "",
                ReadMode::Lease => " read=lease",
                ReadMode::Local => " read=local",
            };
            format!("get {node} {}{mode}", lex::bare(key, ""))
        }
    }
}
