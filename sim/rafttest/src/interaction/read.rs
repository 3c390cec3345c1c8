//! Parses directives into commands, following the argument rules of etcd's handlers.
//!
//! Source: the `handle…` functions of `rafttest/interaction_env_handler_*.go`.
use super::add_nodes::{MAX_NODES, MAX_START_INDEX};
use super::command::{AddNodes, Command, Limits, NodeCommand};
use super::env::Halt;
use super::output::Threshold;
use super::work::Work;
use datadriven::args::{Args, arg_text, parse_bool};
use datadriven::{Arg, Directive, ScriptError, UNKNOWN_COMMAND};
use raft_core::describe::quote;
use raft_core::raftpb::conf_changes_from_str;
use raft_core::{
    ConfChange, ConfChangeTransition, ConfChangeV2, Index, MessageType, NodeId, ReadOnlyOption,
    SnapshotStatus,
};

/// Parses a directive. A mistake that etcd's harness only prints becomes [`Command::PrintError`].
pub(super) fn command(directive: &Directive) -> Result<Command, ScriptError> {
    match read(directive, Args::of(directive)) {
        Ok(command) => Ok(command),
        Err(Halt::Answer(text)) => Ok(Command::Answer(text)),
        Err(Halt::Error(error)) => Err(error),
    }
}

/// Dispatches on the command name to parse its arguments.
fn read(directive: &Directive, args: Args<'_>) -> Result<Command, Halt> {
    let on_node = |command| Ok::<_, Halt>(Command::OnNode(args.node(0)?, command));
    let process = |work| Ok::<_, Halt>(Command::Process(work, args.nodes()?));
    match directive.command.as_str() {
        "_breakpoint" => Ok(Command::Breakpoint),
        "add-nodes" => add_nodes(args).map(Command::AddNodes),
        "campaign" => on_node(NodeCommand::Campaign),
        "propose" => with_text(
            args,
            "the data of one entry, without blanks",
            NodeCommand::Propose,
        ),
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
        "read-index" => with_text(args, "the context of the read", NodeCommand::ReadIndex),
        "report-snapshot" => report_snapshot(args),
        "restart" => on_node(NodeCommand::Restart),
        _ => Err(Halt::Answer(UNKNOWN_COMMAND.to_string())),
    }
}

fn threshold(name: &str) -> Result<Threshold, Halt> {
    Threshold::parse(name).map_err(Halt::Answer)
}

fn add_nodes(args: Args<'_>) -> Result<AddNodes, Halt> {
    let mut nodes = AddNodes {
        count: args.number(0, "a number of nodes")?,
        ..AddNodes::default()
    };
    // This is the default in etcd's `raftConfigStub`.
    nodes.config.max_inflight_msgs = i32::MAX as usize;
    if nodes.count > MAX_NODES {
        let expected = format!("at most {MAX_NODES} nodes");
        return Err(args.wrong(&args.all()[0], &expected).into());
    }
    for arg in &args.all()[1..] {
        for value in &arg.vals {
            add_nodes_option(&mut nodes, args, arg, value)?;
        }
        let conf_state = &nodes.snapshot.metadata.conf_state;
        let members = conf_state.voters.len() + conf_state.learners.len();
        if members as u64 > MAX_NODES {
            let (found, expected) = (members.to_string(), format!("at most {MAX_NODES} members"));
            return Err(args.wrong_value(arg, &found, &expected).into());
        }
    }
    Ok(nodes)
}

/// Applies one value of an `add-nodes` option. As in etcd, unknown options are ignored.
fn add_nodes_option(
    nodes: &mut AddNodes,
    args: Args<'_>,
    arg: &Arg,
    value: &str,
) -> Result<(), Halt> {
    nodes.bootstraps |= matches!(arg.key.as_str(), "voters" | "learners" | "index");
    let (metadata, config) = (&mut nodes.snapshot.metadata, &mut nodes.config);
    let id = || args.parse(arg, value, "the id of a node");
    let truth = || args.truth(arg, value);
    match arg.key.as_str() {
        "voters" => metadata.conf_state.voters.push(id()?),
        "learners" => metadata.conf_state.learners.push(id()?),
        "index" => metadata.index = start_index(args, arg, value)?,
        "inflight" => config.max_inflight_msgs = args.parse(arg, value, "a number of messages")?,
        "async-storage-writes" => config.async_storage_writes = truth()?,
        "prevote" => config.pre_vote = truth()?,
        "checkquorum" => config.check_quorum = truth()?,
        "step-down-on-removal" => config.step_down_on_removal = truth()?,
        "disable-conf-change-validation" => config.disable_conf_change_validation = truth()?,
        "max-committed-size-per-ready" => {
            config.max_committed_size_per_ready = args.parse(arg, value, "a size in bytes")?;
        }
        "read-only" => config.read_only_option = read_only(value)?,
        "content" => {
            let expected = "no `content`, which etcd cannot read";
            return Err(args.wrong(arg, expected).into());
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

fn read_only(value: &str) -> Result<ReadOnlyOption, Halt> {
    match value {
        "safe" => Ok(ReadOnlyOption::Safe),
        "lease-based" => Ok(ReadOnlyOption::LeaseBased),
        other => Err(Halt::Answer(format!(
            "invalid read-only option {}",
            quote(other.as_bytes())
        ))),
    }
}

/// Parses a command whose arguments are a node and a text. The text is the second argument exactly
/// as written; etcd's tests only use texts without `=`. `what` describes it in errors.
fn with_text(args: Args<'_>, what: &str, new: fn(String) -> NodeCommand) -> Result<Command, Halt> {
    let node = args.node(0)?;
    let text = arg_text(args.at(1, what)?);
    args.at_most(2)?;
    Ok(Command::OnNode(node, new(text)))
}

/// Parses `propose-conf-change`, whose operations are in the directive's `input`.
fn conf_change(args: Args<'_>, input: &str) -> Result<Command, Halt> {
    let node = args.node(0)?;
    let (mut v1, mut transition) = (false, ConfChangeTransition::default());
    for arg in &args.all()[1..] {
        for value in &arg.vals {
            match arg.key.as_str() {
                "v1" => v1 = go_bool(value)?,
                "transition" => transition = go_transition(value)?,
                key => return Err(Halt::Answer(format!("unknown command {key}"))),
            }
        }
    }
    let changes = conf_changes_from_str(input).map_err(Halt::answer)?;
    let command = match changes[..] {
        _ if !v1 => NodeCommand::ProposeConfChangeV2(ConfChangeV2 {
            transition,
            changes,
            ..ConfChangeV2::default()
        }),
        [one] if transition == ConfChangeTransition::ConfChangeTransitionAuto => {
            NodeCommand::ProposeConfChange(ConfChange {
                change_type: one.change_type,
                node_id: one.node_id,
                ..ConfChange::default()
            })
        }
        _ => {
            let text = "v1 conf change can only have one operation and no transition";
            return Err(Halt::answer(text));
        }
    };
    Ok(Command::OnNode(node, command))
}

/// Parses a boolean as Go's `strconv.ParseBool` does, with the same error text.
fn go_bool(value: &str) -> Result<bool, Halt> {
    parse_bool(value).ok_or_else(|| {
        let quoted = quote(value.as_bytes());
        Halt::Answer(format!(
            "strconv.ParseBool: parsing {quoted}: invalid syntax"
        ))
    })
}

fn go_transition(value: &str) -> Result<ConfChangeTransition, Halt> {
    match value {
        "auto" => Ok(ConfChangeTransition::ConfChangeTransitionAuto),
        "implicit" => Ok(ConfChangeTransition::ConfChangeTransitionJointImplicit),
        "explicit" => Ok(ConfChangeTransition::ConfChangeTransitionJointExplicit),
        other => Err(Halt::Answer(format!("unknown transition {other}"))),
    }
}

/// Parses `deliver-msgs`: positional ids receive their messages, and those in `drop=` lose them.
fn deliver(args: Args<'_>) -> Result<Command, Halt> {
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
    let jobs = recipients.into_iter().map(|(id, dropped)| {
        if dropped {
            (id, Work::Drop(kind))
        } else {
            (id, Work::Deliver(kind))
        }
    });
    Ok(Command::DeliverMsgs(jobs.collect()))
}

fn message_type(args: Args<'_>, arg: &Arg, value: &str) -> Result<MessageType, ScriptError> {
    let found = MessageType::ALL
        .into_iter()
        .find(|kind| kind.to_string() == value);
    found.ok_or_else(|| args.wrong_value(arg, value, "the type of a message, such as MsgApp"))
}

fn stabilize(args: Args<'_>) -> Result<Command, Halt> {
    let mut log_level = None;
    for arg in args.all().iter().filter(|arg| arg.key == "log-level") {
        for value in &arg.vals {
            log_level = Some(threshold(value)?);
        }
    }
    Ok(Command::Stabilize(args.nodes()?, log_level))
}

fn set_timeout(args: Args<'_>) -> Result<Command, Halt> {
    let node = args.node(0)?;
    let timeout: u64 = args.value("timeout", "a number of ticks")?;
    if timeout == 0 {
        return Err(args.missing("a timeout of at least one tick").into());
    }
    let command = NodeCommand::SetRandomizedElectionTimeout(timeout);
    Ok(Command::OnNode(node, command))
}

fn report_unreachable(args: Args<'_>) -> Result<Command, Halt> {
    match args.nodes()?[..] {
        [node, peer] => Ok(Command::OnNode(node, NodeCommand::ReportUnreachable(peer))),
        _ => Err(Halt::answer(
            "must specify exactly two node indexes: node on which to report, and reported node",
        )),
    }
}

fn send_snapshot(args: Args<'_>) -> Result<Command, Halt> {
    match args.nodes()?[..] {
        [from, to] => Ok(Command::OnNode(from, NodeCommand::SendSnapshot(to))),
        _ => Err(args
            .missing("exactly two ids of nodes: sender and receiver")
            .into()),
    }
}

fn compact(args: Args<'_>) -> Result<Command, Halt> {
    let node = args.node(0)?;
    let key = &args.at(1, "an index")?.key;
    let quoted = || quote(key.as_bytes());
    let answer =
        |why: &str| Halt::Answer(format!("strconv.ParseUint: parsing {}: {why}", quoted()));
    if key.is_empty() || !key.bytes().all(|byte| byte.is_ascii_digit()) {
        return Err(answer("invalid syntax"));
    }
    let index = key.parse().map_err(|_| answer("value out of range"))?;
    Ok(Command::OnNode(node, NodeCommand::Compact(index)))
}

/// Parses the options of `ext-config`.
fn limits(args: Args<'_>) -> Result<Limits, Halt> {
    let mut limits = Limits::default();
    for arg in args.all() {
        let [value] = &arg.vals[..] else {
            return Err(args
                .wrong(arg, "an option with one value, such as max-size-per-msg=0")
                .into());
        };
        let size = || args.parse(arg, value, "a size in bytes");
        match arg.key.as_str() {
            "max-size-per-msg" => limits.max_size_per_msg = Some(size()?),
            "max-uncommitted-size" => limits.max_uncommitted_size = Some(size()?),
            "max-inflight-bytes" => limits.max_inflight_bytes = Some(size()?),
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

fn report_snapshot(args: Args<'_>) -> Result<Command, Halt> {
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
