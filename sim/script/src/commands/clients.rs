//! Commands for client requests, proposals and membership changes.
use super::{NODE, arg, named, node_input, optional, required, single_input, spec};
use crate::command::{Args, Command};
use crate::lex::ParseResult;
use crate::spec::{ArgSyntax, ArgType, CommandSpec};
use crate::value::Value;
use crate::{keywords, lex};
use cluster::input::{Input, NodeInput, PROPOSAL_LIMIT, ReadMode, Request};
use etcd_scripts::Expected;
use raft_core::ConfChangeV2;

const READ_MODES: ArgType = ArgType::Keyword(&["index", "lease", "local"]);

pub(super) const COMMANDS: &[CommandSpec] = &[
    spec("put", &[NODE, required("pair", ArgType::Pair)], compile_put)
        .describe("sends a client request that sets a key")
        .example("put 2 x=1"),
    spec(
        "get",
        &[
            NODE,
            required("key", ArgType::Key),
            named("read", READ_MODES, "index").describe(
                "`index` confirms leadership with a quorum (ReadIndex), but acts like `lease` if \
                 `lease-reads` is on. `lease` relies on the leader's lease and requires \
                 `lease-reads`. `local` reads the node's own state, which can be stale",
            ),
        ],
        compile_get,
    )
    .describe("sends a client request that reads a key")
    .example("get 2 x read=lease"),
    spec("delete", &[NODE, required("key", ArgType::Key)], compile_delete)
        .describe("sends a client request that deletes a key")
        .example("delete 2 x"),
    spec(
        "cas",
        &[
            NODE,
            required("pair", ArgType::Pair),
            named("if", ArgType::Value, "the key must not exist")
                .describe("the value that the key must have"),
        ],
        compile_cas,
    )
    .describe(
        "sends a compare-and-set request, which sets the key only if its current value equals \
         `if`",
    )
    .example("cas 2 x=2 if=1"),
    spec("propose", &[NODE, required("command", ArgType::Payload)], compile_propose)
        .describe("proposes an entry at a node, with no client waiting for the result")
        .example("propose 1 x=1"),
    spec(
        "load",
        &[
            required("rate", ArgType::Rate),
            optional("node", ArgType::Node, "the leader, or else the first running node").describe(
                "the node that gets the writes. After a failure or a timeout, later writes go to \
                 the next running node",
            ),
        ],
        compile_load,
    )
    .describe(
        "starts or stops a client that sends 1 to 100 writes a second of virtual time. It does \
         not wait for responses, and never retries",
    )
    .example("load 50/s 2"),
    spec(
        "propose-conf-change",
        &[
            NODE,
            arg(
                "changes",
                ArgType::Change,
                ArgSyntax::Variadic,
                Some("none, which ends a joint configuration"),
            )
            .describe("the changes, which are applied atomically"),
            named("transition", ArgType::Keyword(&keywords::TRANSITIONS), "auto").describe(
                "`implicit` enters a joint configuration and leaves it automatically. `explicit` \
                 stays in it until you propose an empty change. `auto` uses joint consensus only \
                 when needed",
            ),
        ],
        compile_propose_conf_change,
    )
    .describe("proposes a membership change at a node")
    .example("propose-conf-change 1 v4 l5 r1 transition=explicit"),
];

fn compile_put(args: &Args<'_>) -> ParseResult<Command> {
    let (key, value) = args.pair();
    client_request(args, Request::Put { key, value })
}

fn compile_get(args: &Args<'_>) -> ParseResult<Command> {
    let key = args.text("key");
    let mode = match args.keyword("read") {
        Some("lease") => ReadMode::Lease,
        Some("local") => ReadMode::Local,
        _ => ReadMode::Index,
    };
    client_request(args, Request::Get { key, mode })
}

fn compile_delete(args: &Args<'_>) -> ParseResult<Command> {
    let key = args.text("key");
    client_request(args, Request::Delete { key })
}

fn compile_cas(args: &Args<'_>) -> ParseResult<Command> {
    let (key, value) = args.pair();
    let request = Request::Cas { key, expected: args.has("if").then(|| args.text("if")), value };
    client_request(args, request)
}

fn client_request(args: &Args<'_>, request: Request) -> ParseResult<Command> {
    node_input(args, NodeInput::Ask { request })
}

fn compile_propose(args: &Args<'_>) -> ParseResult<Command> {
    let data = args.text("command");
    match data.len() {
        1..=PROPOSAL_LIMIT => node_input(args, NodeInput::Propose { data }),
        _ => Err(args.invalid("command", format!("a command of 1 to {PROPOSAL_LIMIT} bytes"))),
    }
}

fn compile_load(args: &Args<'_>) -> ParseResult<Command> {
    match (args.number("rate").unwrap_or(0), args.number("node")) {
        (0, Some(_)) => Err(args.invalid("node", Expected::EndOfCommand)),
        (rate, node) => single_input(Input::load(rate, node)),
    }
}

pub(super) fn format_load(rate: u64, node: Option<u64>) -> String {
    match node {
        Some(node) => format!("load {} {node}", Value::Rate(rate)),
        None => format!("load {}", Value::Rate(rate)),
    }
}

fn compile_propose_conf_change(args: &Args<'_>) -> ParseResult<Command> {
    let mut change = ConfChangeV2 {
        transition: keywords::parse_transition(args.keyword("transition").unwrap_or("auto")),
        ..ConfChangeV2::default()
    };
    for value in args.statement.all("changes") {
        if let Value::Change(single) = value {
            change.changes.push(*single);
        }
    }
    node_input(args, NodeInput::ProposeConfChange { change })
}

/// Formats a client request to `node` as a script command.
pub(super) fn format_request(node: u64, request: &Request) -> String {
    let pair = |key: &str, value: &str| {
        format!("{}={}", lex::quote_if_needed(key, "="), lex::quote_if_needed(value, ""))
    };
    match request {
        Request::Put { key, value } => format!("put {node} {}", pair(key, value)),
        Request::Delete { key } => format!("delete {node} {}", lex::quote_if_needed(key, "")),
        Request::Cas { key, expected, value } => match expected {
            Some(old) => {
                format!("cas {node} {} if={}", pair(key, value), lex::quote_if_needed(old, ""))
            }
            None => format!("cas {node} {}", pair(key, value)),
        },
        Request::Get { key, mode } => {
            let mode = match mode {
                ReadMode::Index => "",
                ReadMode::Lease => " read=lease",
                ReadMode::Local => " read=local",
            };
            format!("get {node} {}{mode}", lex::quote_if_needed(key, ""))
        }
    }
}
