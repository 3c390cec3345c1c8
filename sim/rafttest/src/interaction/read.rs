//! Reads directives as commands, with the argument rules of etcd's handlers.
//!
//! Source: the `handle…` functions of `rafttest/interaction_env_handler_*.go`.
use super::add_nodes::MAX_START_INDEX;
use super::command::{AddNodes, Change, Command, Limits, NodeCommand};
use super::output::Threshold;
use super::work::Work;
use datadriven::args::{Args, arg_text, parse_bool};
use datadriven::{Arg, Directive};
use datadriven::{ScriptError, UNKNOWN_COMMAND};
use raft_core::raftpb::conf_changes_from_str;
use raft_core::{
    ConfChange, ConfChangeTransition, ConfChangeV2, Index, MessageType, NodeId, ReadOnlyOption,
    SnapshotStatus,
};

/// Why there is no command: etcd answers with a text, or its test would stop.
enum Stop {
    Answer(String),
    Error(ScriptError),
}

impl From<ScriptError> for Stop {
    fn from(error: ScriptError) -> Self {
        Self::Error(error)
    }
}

pub(super) fn command(directive: &Directive) -> Result<Command, ScriptError> {
    match read(directive, Args::of(directive)) {
        Ok(command) => Ok(command),
        Err(Stop::Answer(text)) => Ok(Command::Answer(text)),
        Err(Stop::Error(error)) => Err(error),
    }
}

fn read(directive: &Directive, args: Args<'_>) -> Result<Command, Stop> {
    let on_node = |command| Ok::<_, Stop>(Command::OnNode(args.node(0)?, command));
    let process = |work| Ok::<_, Stop>(Command::Process(work, args.nodes()?));
    match directive.command.as_str() {
        "_breakpoint" => Ok(Command::Breakpoint),
        "add-nodes" => add_nodes(args).map(Command::AddNodes),
        "campaign" => on_node(NodeCommand::Campaign),
        "propose" => propose(args),
        "propose-conf-change" => conf_change(args, &directive.input),
        "process-ready" => process(Work::Ready),
        "process-append-thread" => process(Work::Append),
        "process-apply-thread" => process(Work::Apply),
        "deliver-msgs" => deliver(args),
        "stabilize" => stabilize(args),
        "tick-election" => on_node(NodeCommand::TickElection),
        "tick-heartbeat" => on_node(NodeCommand::TickHeartbeat),
        "set-randomized-election-timeout" => set_timeout(args),
        "transfer-leadership" => {
            let from = args.value("from", "the id of a node")?;
            let to = args.value("to", "the id of a node")?;
            Ok(Command::OnNode(from, NodeCommand::TransferLeadership(to)))
        }
        "forget-leader" => on_node(NodeCommand::ForgetLeader),
        "report-unreachable" => report_unreachable(args),
        "send-snapshot" => send_snapshot(args),
        "compact" => compact(args),
        "raft-log" => on_node(NodeCommand::RaftLog),
        "raft-state" => Ok(Command::RaftState),
        "status" => on_node(NodeCommand::Status),
        "log-level" => threshold(&args.at(0, "a log level")?.key).map(Command::LogLevel),
        "ext-config" => limits(args).map(Command::ExtConfig),
        "read-index" => read_index(args),
        "report-snapshot" => report_snapshot(args),
        "restart" => on_node(NodeCommand::Restart),
        _ => Err(Stop::Answer(UNKNOWN_COMMAND.to_string())),
    }
}

fn threshold(name: &str) -> Result<Threshold, Stop> {
    Threshold::parse(name).map_err(Stop::Answer)
}

fn add_nodes(args: Args<'_>) -> Result<AddNodes, Stop> {
    let mut nodes = AddNodes {
        count: args.number(0, "a number of nodes")?,
        ..AddNodes::default()
    };
    if nodes.count > super::MAX_NODES {
        let arg = args.at(0, "a number of nodes")?;
        return Err(args
            .wrong(arg, &format!("at most {} nodes", super::MAX_NODES))
            .into());
    }
    for arg in &args.all()[1..] {
        for value in &arg.vals {
            add_nodes_option(&mut nodes, args, arg, value)?;
        }
        let conf_state = &nodes.snapshot.metadata.conf_state;
        let members = conf_state.voters.len() + conf_state.learners.len();
        if members as u64 > super::MAX_NODES {
            let expected = format!("at most {} members", super::MAX_NODES);
            return Err(args
                .wrong_value(arg, &members.to_string(), &expected)
                .into());
        }
    }
    Ok(nodes)
}

/// Reads an option; unknown ones are ignored, as in etcd.
fn add_nodes_option(
    nodes: &mut AddNodes,
    args: Args<'_>,
    arg: &Arg,
    value: &str,
) -> Result<(), Stop> {
    nodes.bootstraps |= matches!(arg.key.as_str(), "voters" | "learners" | "index");
    let metadata = &mut nodes.snapshot.metadata;
    match arg.key.as_str() {
        "voters" => metadata
            .conf_state
            .voters
            .push(args.parse(arg, value, "the id of a node")?),
        "learners" => {
            metadata
                .conf_state
                .learners
                .push(args.parse(arg, value, "the id of a node")?)
        }
        "index" => metadata.index = start_index(args, arg, value)?,
        "inflight" => nodes.inflight = Some(args.parse(arg, value, "a number of messages")?),
        "async-storage-writes" => nodes.async_storage_writes = args.truth(arg, value)?,
        "prevote" => nodes.pre_vote = args.truth(arg, value)?,
        "checkquorum" => nodes.check_quorum = args.truth(arg, value)?,
        "step-down-on-removal" => nodes.step_down_on_removal = args.truth(arg, value)?,
        "disable-conf-change-validation" => {
            nodes.disable_conf_change_validation = args.truth(arg, value)?;
        }
        "max-committed-size-per-ready" => {
            nodes.max_committed_size_per_ready = Some(args.parse(arg, value, "a size in bytes")?);
        }
        "read-only" => nodes.read_only = read_only(value)?,
        "content" => {
            return Err(args
                .wrong(arg, "no `content`, which etcd cannot read")
                .into());
        }
        _ => {}
    }
    Ok(())
}

fn start_index(args: Args<'_>, arg: &Arg, value: &str) -> Result<Index, ScriptError> {
    let index = args.parse(arg, value, "an index")?;
    if index > MAX_START_INDEX {
        let expected = format!("an index of at most {MAX_START_INDEX}");
        return Err(args.wrong_value(arg, value, &expected));
    }
    Ok(index)
}

fn read_only(value: &str) -> Result<ReadOnlyOption, Stop> {
    match value {
        "safe" => Ok(ReadOnlyOption::Safe),
        "lease-based" => Ok(ReadOnlyOption::LeaseBased),
        other => Err(Stop::Answer(format!(
            "invalid read-only option {}",
            raft_core::describe::quote(other.as_bytes())
        ))),
    }
}

/// `propose`: the data is the second argument as written; etcd's tests only use data without `=`.
fn propose(args: Args<'_>) -> Result<Command, Stop> {
    let node = args.node(0)?;
    let data = arg_text(args.at(1, "the data of one entry, without blanks")?);
    args.at_most(2)?;
    Ok(Command::OnNode(node, NodeCommand::Propose(data)))
}

fn conf_change(args: Args<'_>, input: &str) -> Result<Command, Stop> {
    let node = args.node(0)?;
    let (mut v1, mut transition) = (false, ConfChangeTransition::default());
    for arg in &args.all()[1..] {
        for value in &arg.vals {
            match arg.key.as_str() {
                "v1" => v1 = go_bool(value)?,
                "transition" => transition = go_transition(value)?,
                key => return Err(Stop::Answer(format!("unknown command {key}"))),
            }
        }
    }
    let changes = conf_changes_from_str(input).map_err(|error| Stop::Answer(error.to_string()))?;
    let change = if !v1 {
        Change::V2(ConfChangeV2 {
            transition,
            changes,
            ..ConfChangeV2::default()
        })
    } else if let ([one], ConfChangeTransition::ConfChangeTransitionAuto) =
        (&changes[..], transition)
    {
        let change = ConfChange {
            change_type: one.change_type,
            node_id: one.node_id,
            ..ConfChange::default()
        };
        Change::V1(change)
    } else {
        let text = "v1 conf change can only have one operation and no transition";
        return Err(Stop::Answer(text.to_string()));
    };
    let command = NodeCommand::ProposeConfChange(change);
    Ok(Command::OnNode(node, command))
}

fn go_bool(value: &str) -> Result<bool, Stop> {
    parse_bool(value).ok_or_else(|| {
        let quoted = raft_core::describe::quote(value.as_bytes());
        Stop::Answer(format!(
            "strconv.ParseBool: parsing {quoted}: invalid syntax"
        ))
    })
}

fn go_transition(value: &str) -> Result<ConfChangeTransition, Stop> {
    match value {
        "auto" => Ok(ConfChangeTransition::ConfChangeTransitionAuto),
        "implicit" => Ok(ConfChangeTransition::ConfChangeTransitionJointImplicit),
        "explicit" => Ok(ConfChangeTransition::ConfChangeTransitionJointExplicit),
        other => Err(Stop::Answer(format!("unknown transition {other}"))),
    }
}

fn deliver(args: Args<'_>) -> Result<Command, Stop> {
    let (mut recipients, mut kind) = (Vec::new(), None);
    for (position, arg) in args.all().iter().enumerate() {
        if arg.vals.is_empty() {
            recipients.push((args.node(position)?, false));
        }
        for value in &arg.vals {
            match arg.key.as_str() {
                "drop" => {
                    let id: NodeId = args.parse(arg, value, "the id of a node")?;
                    if recipients.iter().any(|(other, _)| *other == id) {
                        return Err(args.wrong_value(arg, value, "a node named once").into());
                    }
                    recipients.push((id, true));
                }
                "type" => kind = Some(message_type(args, arg, value)?),
                _ => {}
            }
        }
    }
    let jobs = recipients.into_iter().map(|(id, dropped)| match dropped {
        true => (id, Work::Drop(kind)),
        false => (id, Work::Deliver(kind)),
    });
    Ok(Command::DeliverMsgs(jobs.collect()))
}

fn message_type(args: Args<'_>, arg: &Arg, value: &str) -> Result<MessageType, ScriptError> {
    let found = MessageType::ALL
        .into_iter()
        .find(|kind| kind.to_string() == value);
    found.ok_or_else(|| args.wrong_value(arg, value, "the type of a message, such as MsgApp"))
}

fn stabilize(args: Args<'_>) -> Result<Command, Stop> {
    let mut log_level = None;
    for arg in args.all().iter().filter(|arg| arg.key == "log-level") {
        for value in &arg.vals {
            log_level = Some(threshold(value)?);
        }
    }
    Ok(Command::Stabilize(args.nodes()?, log_level))
}

fn set_timeout(args: Args<'_>) -> Result<Command, Stop> {
    let node = args.node(0)?;
    let timeout: u64 = args.value("timeout", "a number of ticks")?;
    if timeout == 0 {
        return Err(args.missing("a timeout of at least one tick").into());
    }
    let command = NodeCommand::SetRandomizedElectionTimeout(timeout);
    Ok(Command::OnNode(node, command))
}

fn report_unreachable(args: Args<'_>) -> Result<Command, Stop> {
    match args.nodes()?[..] {
        [node, peer] => Ok(Command::OnNode(node, NodeCommand::ReportUnreachable(peer))),
        _ => Err(Stop::Answer(
            "must specify exactly two node indexes: node on which to report, and reported node"
                .to_string(),
        )),
    }
}

fn send_snapshot(args: Args<'_>) -> Result<Command, Stop> {
    match args.nodes()?[..] {
        [from, to] => Ok(Command::OnNode(from, NodeCommand::SendSnapshot(to))),
        _ => Err(args
            .missing("exactly two ids of nodes: sender and receiver")
            .into()),
    }
}

fn compact(args: Args<'_>) -> Result<Command, Stop> {
    let node = args.node(0)?;
    let key = &args.at(1, "an index")?.key;
    let quoted = || raft_core::describe::quote(key.as_bytes());
    let answer =
        |why: &str| Stop::Answer(format!("strconv.ParseUint: parsing {}: {why}", quoted()));
    if key.is_empty() || !key.bytes().all(|byte| byte.is_ascii_digit()) {
        return Err(answer("invalid syntax"));
    }
    let index = key.parse().map_err(|_| answer("value out of range"))?;
    Ok(Command::OnNode(node, NodeCommand::Compact(index)))
}

fn limits(args: Args<'_>) -> Result<Limits, Stop> {
    let mut limits = Limits::default();
    for arg in args.all() {
        let [value] = &arg.vals[..] else {
            return Err(args
                .wrong(arg, "an option with one value, such as max-size-per-msg=0")
                .into());
        };
        match arg.key.as_str() {
            "max-size-per-msg" => {
                limits.max_size_per_msg = Some(args.parse(arg, value, "a size in bytes")?)
            }
            "max-uncommitted-size" => {
                limits.max_uncommitted_size = Some(args.parse(arg, value, "a size in bytes")?);
            }
            "max-inflight-bytes" => {
                limits.max_inflight_bytes = Some(args.parse(arg, value, "a size in bytes")?)
            }
            "disable-proposal-forwarding" => {
                limits.disable_proposal_forwarding = Some(args.truth(arg, value)?);
            }
            _ => {
                let known = "max-size-per-msg, max-uncommitted-size, max-inflight-bytes or \
                             disable-proposal-forwarding";
                return Err(args.wrong(arg, known).into());
            }
        }
    }
    Ok(limits)
}

fn read_index(args: Args<'_>) -> Result<Command, Stop> {
    let node = args.node(0)?;
    let context = arg_text(args.at(1, "the context of the read")?);
    args.at_most(2)?;
    Ok(Command::OnNode(node, NodeCommand::ReadIndex(context)))
}

fn report_snapshot(args: Args<'_>) -> Result<Command, Stop> {
    let (node, peer) = (args.node(0)?, args.node(1)?);
    let arg = args.at(2, "finish or failure")?;
    let status = match arg.key.as_str() {
        "finish" => SnapshotStatus::Finish,
        "failure" => SnapshotStatus::Failure,
        _ => return Err(args.wrong(arg, "finish or failure").into()),
    };
    args.at_most(3)?;
    Ok(Command::OnNode(
        node,
        NodeCommand::ReportSnapshot(peer, status),
    ))
}
