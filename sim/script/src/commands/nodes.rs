//! Commands that act on a node's process, disk or Raft instance.
use super::{JUST_NODE, NODE, TIMES, arg, at, clients, named, on_node, one, row, switch};
use crate::command::{Args, Command};
use crate::lex::{Parsed, SyntaxError};
use crate::table::{Form, Kind, Row};
use crate::{lex, words};
use cluster::input::{Input, NodeInput};
use cluster::view::HostStage;
use raft_core::NodeId;
use raft_core::raftpb::conf_changes_to_string;

pub(super) const ROWS: &[Row] = &[
    row(
        "crash",
        &[
            NODE,
            named("at", Kind::Word(&HostStage::DONE), "now")
                .means("as soon as its host has done this stage"),
        ],
        crash,
    )
    .means("a process dies, and with it all that its disk had not fsynced")
    .example("crash 3 at=wal-saved"),
    row("restart", JUST_NODE, |args| {
        on_node(args, NodeInput::Restart)
    })
    .means("a crashed node starts on what its disk holds")
    .example("restart 3"),
    row("pause", JUST_NODE, |args| on_node(args, NodeInput::Pause))
        .means("a process stops where it is; its memory stays")
        .example("pause 3"),
    row("resume", JUST_NODE, |args| on_node(args, NodeInput::Resume))
        .means("a paused process goes on")
        .example("resume 3"),
    row("lose-disk", JUST_NODE, |args| {
        on_node(args, NodeInput::LoseDisk)
    })
    .means("the disk of a crashed node is replaced by an empty one")
    .example("lose-disk 3"),
    row("stall-disk", &[NODE, at("state", Kind::Switch)], |args| {
        let on = args.switch("state");
        on_node(args, NodeInput::StallDisk { on })
    })
    .means("a disk stops answering, or answers again")
    .example("stall-disk 3 on"),
    row("add-node", &[], |_| one(Input::AddNode))
        .means("a machine with the next id and an empty disk starts")
        .example("add-node"),
    row("campaign", JUST_NODE, |args| {
        on_node(args, NodeInput::Campaign)
    })
    .means("the election timeout of a node fires")
    .example("campaign 1"),
    row("tick", &[NODE, TIMES], |args| {
        Ok(Command::Do(
            vec![Input::Node(args.node("node"), NodeInput::Tick)],
            args.times(),
        ))
    })
    .means("a node ticks by hand")
    .example("tick 1 3"),
    row(
        "stage",
        &[
            NODE,
            TIMES,
            named("thread", Kind::Word(&words::THREADS), "the host itself")
                .means("a thread of asynchronous writes does the stages"),
            named("to", Kind::Word(&HostStage::DONE), "the next stage alone")
                .means("all stages up to this one"),
        ],
        stage,
    )
    .means("the host of a node does its next stage by hand")
    .example("stage 1 to=wal-saved"),
    row(
        "transfer-leadership",
        &[
            arg("from", Kind::Node, Form::Named, None),
            arg("to", Kind::Node, Form::Named, None),
        ],
        |args| {
            let to = args.node("to");
            one(Input::Node(
                args.node("from"),
                NodeInput::TransferLeader { to },
            ))
        },
    )
    .means("the node `from` is asked to hand leadership to the node `to`")
    .example("transfer-leadership from=1 to=2"),
    row("forget-leader", JUST_NODE, |args| {
        on_node(args, NodeInput::ForgetLeader)
    })
    .means("a follower forgets who leads")
    .example("forget-leader 2"),
    row(
        "report-unreachable",
        &[NODE, at("peer", Kind::Node)],
        |args| {
            let peer = args.node("peer");
            on_node(args, NodeInput::ReportUnreachable { peer })
        },
    )
    .means("a node is told that another one cannot be reached")
    .example("report-unreachable 1 3"),
    row("snapshot", JUST_NODE, |args| {
        on_node(args, NodeInput::TakeSnapshot)
    })
    .means("a node takes a snapshot now and compacts its log")
    .example("snapshot 1"),
];

fn crash(args: &Args<'_>) -> Parsed<Command> {
    match args.word("at").and_then(words::stage_of) {
        Some(stage) => on_node(args, NodeInput::CrashAfter { stage }),
        None => on_node(args, NodeInput::Crash),
    }
}

fn stage(args: &Args<'_>) -> Parsed<Command> {
    if args.has("times") && args.has("to") {
        let [times, to] = ["times", "to"].map(|name| args.statement.place(name, 0));
        let expected = "a number of times or `to=`, not both";
        return Err(SyntaxError::new(times.max(to), expected));
    }
    let input = match args.word("thread").map(words::thread_of) {
        Some(thread) => NodeInput::ThreadStage { thread },
        None => NodeInput::Stage,
    };
    let input = Input::Node(args.node("node"), input);
    match args.word("to").and_then(words::stage_of) {
        Some(stage) => Ok(Command::StageTo(input, stage)),
        None => Ok(Command::Do(vec![input], args.times())),
    }
}

/// Formats an input to `node` as a script command.
pub(super) fn command(node: NodeId, input: &NodeInput) -> String {
    match input {
        NodeInput::Tick => format!("tick {node}"),
        NodeInput::Stage => format!("stage {node}"),
        NodeInput::ThreadStage { thread } => {
            format!("stage {node} thread={}", words::thread(*thread))
        }
        NodeInput::Campaign => format!("campaign {node}"),
        NodeInput::Propose { data } => format!("propose {node} {}", lex::bare(data, "")),
        NodeInput::Crash => format!("crash {node}"),
        NodeInput::CrashAfter { stage } => format!("crash {node} at={stage}"),
        NodeInput::Restart => format!("restart {node}"),
        NodeInput::Pause => format!("pause {node}"),
        NodeInput::Resume => format!("resume {node}"),
        NodeInput::LoseDisk => format!("lose-disk {node}"),
        NodeInput::StallDisk { on } => format!("stall-disk {node} {}", switch(*on)),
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
        NodeInput::Ask { request } => clients::request_command(node, request),
    }
}
