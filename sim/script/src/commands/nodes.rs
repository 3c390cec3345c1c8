//! Commands that act on a node's process, disk or Raft instance.
use super::{
    NODE, NODE_ONLY, TIMES, arg, clients, named, node_input, on_off, required, single_input, spec,
};
use crate::command::{Args, Command};
use crate::lex::{ParseResult, SyntaxError};
use crate::spec::{ArgSyntax, ArgType, CommandSpec};
use crate::{keywords, lex};
use cluster::input::{Input, NodeInput};
use cluster::view::HostStage;
use raft_core::NodeId;
use raft_core::raftpb::conf_changes_to_string;

pub(super) const COMMANDS: &[CommandSpec] = &[
    spec(
        "crash",
        &[
            NODE,
            named("at", ArgType::Keyword(&HostStage::DONE), "now").describe(
                "crashes the node when it next completes this stage. Repeat the command to cancel",
            ),
        ],
        compile_crash,
    )
    .describe("crashes a node. Unless `torn-tail` is on, all its unsynced writes are lost")
    .example("crash 3 at=wal-saved"),
    spec("restart", NODE_ONLY, |args| node_input(args, NodeInput::Restart))
        .describe("restarts a crashed node from its persisted state")
        .example("restart 3"),
    spec("pause", NODE_ONLY, |args| node_input(args, NodeInput::Pause))
        .describe("pauses a node's process, which keeps its in-memory state")
        .example("pause 3"),
    spec("resume", NODE_ONLY, |args| node_input(args, NodeInput::Resume))
        .describe("resumes a paused process")
        .example("resume 3"),
    spec("lose-disk", NODE_ONLY, |args| node_input(args, NodeInput::LoseDisk))
        .describe("replaces a crashed node's disk with an empty one")
        .example("lose-disk 3"),
    spec("stall-disk", &[NODE, required("state", ArgType::Switch)], |args| {
        let on = args.is_on("state");
        node_input(args, NodeInput::StallDisk { on })
    })
    .describe("stalls a node's disk (`on`) or resumes it (`off`)")
    .example("stall-disk 3 on"),
    spec("add-node", &[], |_| single_input(Input::AddNode))
        .describe("starts a new node with the next id and an empty disk")
        .example("add-node"),
    spec("campaign", NODE_ONLY, |args| node_input(args, NodeInput::Campaign))
        .describe("triggers an election, as if the node's election timer had expired")
        .example("campaign 1"),
    spec("tick", &[NODE, TIMES], |args| {
        Ok(Command::Inputs {
            inputs: vec![Input::Node(args.node("node"), NodeInput::Tick)],
            times: args.times(),
        })
    })
    .describe("advances a node's logical clock by one tick")
    .example("tick 1 3"),
    spec(
        "stage",
        &[
            NODE,
            TIMES,
            named("thread", ArgType::Keyword(&keywords::THREADS), "the Ready loop")
                .describe("runs the stages on this thread; requires `async-writes`"),
            named("to", ArgType::Keyword(&HostStage::DONE), "only the next stage")
                .describe("runs all stages up to and including this one"),
        ],
        compile_stage,
    )
    .describe("runs the next [stage](#values) of a node's Ready loop")
    .example("stage 1 to=wal-saved"),
    spec(
        "transfer-leadership",
        &[
            arg("from", ArgType::Node, ArgSyntax::Named, None),
            arg("to", ArgType::Node, ArgSyntax::Named, None),
        ],
        |args| {
            let to = args.node("to");
            single_input(Input::Node(args.node("from"), NodeInput::TransferLeader { to }))
        },
    )
    .describe("asks node `from` to transfer leadership to node `to`")
    .example("transfer-leadership from=1 to=2"),
    spec("forget-leader", NODE_ONLY, |args| node_input(args, NodeInput::ForgetLeader))
        .describe(
            "makes a follower forget its leader (`ForgetLeader`); ignored if `lease-reads` is on",
        )
        .example("forget-leader 2"),
    spec("report-unreachable", &[NODE, required("peer", ArgType::Node)], |args| {
        let peer = args.node("peer");
        node_input(args, NodeInput::ReportUnreachable { peer })
    })
    .describe("reports to the first node that the second node is unreachable (`ReportUnreachable`)")
    .example("report-unreachable 1 3"),
    spec("snapshot", NODE_ONLY, |args| node_input(args, NodeInput::TakeSnapshot))
        .describe("makes a node take a snapshot and compact its log")
        .example("snapshot 1"),
];

fn compile_crash(args: &Args<'_>) -> ParseResult<Command> {
    match args.keyword("at").and_then(keywords::parse_stage) {
        Some(stage) => node_input(args, NodeInput::CrashAfter { stage }),
        None => node_input(args, NodeInput::Crash),
    }
}

fn compile_stage(args: &Args<'_>) -> ParseResult<Command> {
    if args.has("times") && args.has("to") {
        let [times, to] = ["times", "to"].map(|name| args.statement.value_offset(name, 0));
        let expected = "either a count or `to=`, not both";
        return Err(SyntaxError::new(times.max(to), expected));
    }
    let input = match args.keyword("thread").map(keywords::parse_thread) {
        Some(thread) => NodeInput::ThreadStage { thread },
        None => NodeInput::Stage,
    };
    let input = Input::Node(args.node("node"), input);
    match args.keyword("to").and_then(keywords::parse_stage) {
        Some(stage) => Ok(Command::StageTo { input, last: stage }),
        None => Ok(Command::Inputs { inputs: vec![input], times: args.times() }),
    }
}

/// Formats an input to `node` as a script command.
pub(super) fn command_text(node: NodeId, input: &NodeInput) -> String {
    match input {
        NodeInput::Tick => format!("tick {node}"),
        NodeInput::Stage => format!("stage {node}"),
        NodeInput::ThreadStage { thread } => {
            format!("stage {node} thread={}", keywords::thread(*thread))
        }
        NodeInput::Campaign => format!("campaign {node}"),
        NodeInput::Propose { data } => format!("propose {node} {}", lex::quote_if_needed(data, "")),
        NodeInput::Crash => format!("crash {node}"),
        NodeInput::CrashAfter { stage } => format!("crash {node} at={stage}"),
        NodeInput::Restart => format!("restart {node}"),
        NodeInput::Pause => format!("pause {node}"),
        NodeInput::Resume => format!("resume {node}"),
        NodeInput::LoseDisk => format!("lose-disk {node}"),
        NodeInput::StallDisk { on } => format!("stall-disk {node} {}", on_off(*on)),
        NodeInput::ProposeConfChange { change } => {
            let changes = conf_changes_to_string(&change.changes);
            let transition = change.transition.name();
            let line = format!("propose-conf-change {node} {changes}");
            format!("{} transition={transition}", line.trim_end())
        }
        NodeInput::TransferLeader { to } => format!("transfer-leadership from={node} to={to}"),
        NodeInput::ForgetLeader => format!("forget-leader {node}"),
        NodeInput::ReportUnreachable { peer } => format!("report-unreachable {node} {peer}"),
        NodeInput::TakeSnapshot => format!("snapshot {node}"),
        NodeInput::Ask { request } => clients::format_request(node, request),
    }
}
