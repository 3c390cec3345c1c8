//! Parses directives into commands, following the argument rules of etcd's handlers.
//!
//! Source: the `handle…` functions of `rafttest/interaction_env_handler_*.go`.
use super::add_nodes::{MAX_NODES, MAX_START_INDEX};
use super::command::{AddNodes, Command, ConfigOverrides, NodeCommand};
use super::env::CommandError;
use super::output::Threshold;
use super::work::Work;
use crate::args::{Args, arg_text, parse_bool};
use crate::{Arg, Directive, ScriptError, UNKNOWN_COMMAND};
use raft_core::describe::quote;
use raft_core::raftpb::conf_changes_from_str;
use raft_core::{
    ConfChange, ConfChangeTransition, ConfChangeV2, Index, MessageType, NodeId, ReadOnlyOption,
    SnapshotStatus,
};

/// Parses a directive. A mistake that etcd's harness only prints becomes [`Command::PrintError`].
pub(super) fn command(directive: &Directive) -> Result<Command, ScriptError> {
    match parse_by_name(directive, Args::new(directive)) {
        Ok(command) => Ok(command),
        Err(CommandError::Printed(text)) => Ok(Command::PrintError(text)),
        Err(CommandError::Fatal(error)) => Err(error),
    }
}

/// Dispatches on the command name to parse its arguments.
fn parse_by_name(directive: &Directive, args: Args<'_>) -> Result<Command, CommandError> {
    let on_node = |command| Ok::<_, CommandError>(Command::OnNode(args.node(0)?, command));
    let process = |work| Ok::<_, CommandError>(Command::Process(work, args.nodes()?));
    match directive.command.as_str() {
        "_breakpoint" => Ok(Command::Breakpoint),
        "add-nodes" => parse_add_nodes(args).map(Command::AddNodes),
        "campaign" => on_node(NodeCommand::Campaign),
        "propose" => {
            parse_node_and_text(args, "the data of one entry, without spaces", NodeCommand::Propose)
        }
        "propose-conf-change" => parse_conf_change(args, &directive.input),
        "process-ready" => process(Work::Ready),
        "process-append-thread" => process(Work::Append),
        "process-apply-thread" => process(Work::Apply),
        "deliver-msgs" => parse_deliver(args),
        "stabilize" => parse_stabilize(args),
        "tick-election" => on_node(NodeCommand::TickElection),
        "tick-heartbeat" => on_node(NodeCommand::TickHeartbeat),
        "set-randomized-election-timeout" => parse_set_timeout(args),
        "transfer-leadership" => {
            let from = args.value("from", "a node id")?;
            let to = args.value("to", "a node id")?;
            Ok(Command::OnNode(from, NodeCommand::TransferLeadership(to)))
        }
        "forget-leader" => on_node(NodeCommand::ForgetLeader),
        "report-unreachable" => parse_report_unreachable(args),
        "send-snapshot" => parse_send_snapshot(args),
        "compact" => parse_compact(args),
        "raft-log" => on_node(NodeCommand::RaftLog),
        "raft-state" => Ok(Command::RaftState),
        "status" => on_node(NodeCommand::Status),
        "log-level" => {
            parse_threshold(&args.positional(0, "a log level")?.key).map(Command::LogLevel)
        }
        "ext-config" => parse_overrides(args).map(Command::ExtConfig),
        "read-index" => {
            parse_node_and_text(args, "the context of the read", NodeCommand::ReadIndex)
        }
        "report-snapshot" => parse_report_snapshot(args),
        "restart" => on_node(NodeCommand::Restart),
        _ => Err(CommandError::Printed(UNKNOWN_COMMAND.to_string())),
    }
}

fn parse_threshold(name: &str) -> Result<Threshold, CommandError> {
    Threshold::parse(name).map_err(CommandError::Printed)
}

fn parse_add_nodes(args: Args<'_>) -> Result<AddNodes, CommandError> {
    let mut nodes = AddNodes { count: args.number(0, "a number of nodes")?, ..AddNodes::default() };
    // This is the default in etcd's `raftConfigStub`.
    nodes.config.max_inflight_msgs = i32::MAX as usize;
    if nodes.count > MAX_NODES {
        let expected = format!("at most {MAX_NODES} nodes");
        return Err(args.wrong(&args.all()[0], &expected).into());
    }
    for arg in &args.all()[1..] {
        for value in &arg.vals {
            parse_add_nodes_option(&mut nodes, args, arg, value)?;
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
fn parse_add_nodes_option(
    nodes: &mut AddNodes,
    args: Args<'_>,
    arg: &Arg,
    value: &str,
) -> Result<(), CommandError> {
    let (metadata, config) = (&mut nodes.snapshot.metadata, &mut nodes.config);
    let id = || args.parse(arg, value, "a node id");
    let boolean = || args.boolean(arg, value);
    match arg.key.as_str() {
        "voters" => metadata.conf_state.voters.push(id()?),
        "learners" => metadata.conf_state.learners.push(id()?),
        "index" => metadata.index = parse_start_index(args, arg, value)?,
        "inflight" => config.max_inflight_msgs = args.parse(arg, value, "a number of messages")?,
        "async-storage-writes" => config.async_storage_writes = boolean()?,
        "prevote" => config.pre_vote = boolean()?,
        "checkquorum" => config.check_quorum = boolean()?,
        "step-down-on-removal" => config.step_down_on_removal = boolean()?,
        "disable-conf-change-validation" => config.disable_conf_change_validation = boolean()?,
        "max-committed-size-per-ready" => {
            config.max_committed_size_per_ready = args.parse(arg, value, "a size in bytes")?;
        }
        "read-only" => config.read_only_option = parse_read_only(value)?,
        "content" => {
            let expected = "no `content`, which etcd cannot read";
            return Err(args.wrong(arg, expected).into());
        }
        _ => {}
    }
    Ok(())
}

fn parse_start_index(args: Args<'_>, arg: &Arg, value: &str) -> Result<Index, ScriptError> {
    let index = args.parse(arg, value, "an index")?;
    if index > MAX_START_INDEX {
        let expected = format!("an index of at most {MAX_START_INDEX}");
        return Err(args.wrong_value(arg, value, &expected));
    }
    Ok(index)
}

fn parse_read_only(value: &str) -> Result<ReadOnlyOption, CommandError> {
    match value {
        "safe" => Ok(ReadOnlyOption::Safe),
        "lease-based" => Ok(ReadOnlyOption::LeaseBased),
        other => Err(CommandError::Printed(format!(
            "invalid read-only option {}",
            quote(other.as_bytes())
        ))),
    }
}

/// Parses a command whose arguments are a node and a text. The text is the second argument exactly
/// as written; etcd's tests only use texts without `=`. `what` describes it in errors.
fn parse_node_and_text(
    args: Args<'_>,
    what: &str,
    new: fn(String) -> NodeCommand,
) -> Result<Command, CommandError> {
    let node = args.node(0)?;
    let text = arg_text(args.positional(1, what)?);
    args.expect_at_most(2)?;
    Ok(Command::OnNode(node, new(text)))
}

/// Parses `propose-conf-change`, whose operations are in the directive's `input`.
fn parse_conf_change(args: Args<'_>, input: &str) -> Result<Command, CommandError> {
    let node = args.node(0)?;
    let (mut v1, mut transition) = (false, ConfChangeTransition::default());
    for arg in &args.all()[1..] {
        for value in &arg.vals {
            match arg.key.as_str() {
                "v1" => v1 = parse_go_bool(value)?,
                "transition" => transition = parse_transition(value)?,
                key => return Err(CommandError::Printed(format!("unknown command {key}"))),
            }
        }
    }
    let changes = conf_changes_from_str(input).map_err(CommandError::printed)?;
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
            return Err(CommandError::printed(text));
        }
    };
    Ok(Command::OnNode(node, command))
}

/// Parses a boolean as Go's `strconv.ParseBool` does, with the same error text.
fn parse_go_bool(value: &str) -> Result<bool, CommandError> {
    parse_bool(value).ok_or_else(|| {
        let quoted = quote(value.as_bytes());
        CommandError::Printed(format!("strconv.ParseBool: parsing {quoted}: invalid syntax"))
    })
}

fn parse_transition(value: &str) -> Result<ConfChangeTransition, CommandError> {
    match value {
        "auto" => Ok(ConfChangeTransition::ConfChangeTransitionAuto),
        "implicit" => Ok(ConfChangeTransition::ConfChangeTransitionJointImplicit),
        "explicit" => Ok(ConfChangeTransition::ConfChangeTransitionJointExplicit),
        other => Err(CommandError::Printed(format!("unknown transition {other}"))),
    }
}

/// Parses `deliver-msgs`: positional ids receive their messages, and those in `drop=` lose them.
fn parse_deliver(args: Args<'_>) -> Result<Command, CommandError> {
    // `type=` can follow the ids, so each job is built only after all arguments are parsed.
    type NewWork = fn(Option<MessageType>) -> Work;
    let mut recipients: Vec<(NodeId, NewWork)> = Vec::new();
    let mut kind = None;
    for (position, arg) in args.all().iter().enumerate() {
        if arg.vals.is_empty() {
            recipients.push((args.node(position)?, Work::Deliver));
        }
        for value in &arg.vals {
            match arg.key.as_str() {
                "drop" => {
                    let id: NodeId = args.parse(arg, value, "a node id")?;
                    if recipients.iter().any(|(other, _)| *other == id) {
                        return Err(args.wrong_value(arg, value, "each node at most once").into());
                    }
                    recipients.push((id, Work::Drop));
                }
                "type" => kind = Some(parse_message_type(args, arg, value)?),
                _ => {}
            }
        }
    }
    let jobs = recipients.into_iter().map(|(id, new_work)| (id, new_work(kind)));
    Ok(Command::DeliverMsgs(jobs.collect()))
}

fn parse_message_type(args: Args<'_>, arg: &Arg, value: &str) -> Result<MessageType, ScriptError> {
    let found = MessageType::ALL.into_iter().find(|kind| kind.to_string() == value);
    found.ok_or_else(|| args.wrong_value(arg, value, "a message type, such as MsgApp"))
}

fn parse_stabilize(args: Args<'_>) -> Result<Command, CommandError> {
    let mut log_level = None;
    for arg in args.all().iter().filter(|arg| arg.key == "log-level") {
        for value in &arg.vals {
            log_level = Some(parse_threshold(value)?);
        }
    }
    Ok(Command::Stabilize(args.nodes()?, log_level))
}

fn parse_set_timeout(args: Args<'_>) -> Result<Command, CommandError> {
    let node = args.node(0)?;
    let timeout: u64 = args.value("timeout", "a number of ticks")?;
    if timeout == 0 {
        return Err(args.missing("a timeout of at least one tick").into());
    }
    let command = NodeCommand::SetRandomizedElectionTimeout(timeout);
    Ok(Command::OnNode(node, command))
}

fn parse_report_unreachable(args: Args<'_>) -> Result<Command, CommandError> {
    match args.nodes()?[..] {
        [node, peer] => Ok(Command::OnNode(node, NodeCommand::ReportUnreachable(peer))),
        _ => Err(CommandError::printed(
            "must specify exactly two node indexes: node on which to report, and reported node",
        )),
    }
}

fn parse_send_snapshot(args: Args<'_>) -> Result<Command, CommandError> {
    match args.nodes()?[..] {
        [from, to] => Ok(Command::OnNode(from, NodeCommand::SendSnapshot(to))),
        _ => Err(args.missing("exactly two node ids: sender and receiver").into()),
    }
}

fn parse_compact(args: Args<'_>) -> Result<Command, CommandError> {
    let node = args.node(0)?;
    let key = &args.positional(1, "an index")?.key;
    let quoted = || quote(key.as_bytes());
    let parse_error = |reason: &str| {
        CommandError::Printed(format!("strconv.ParseUint: parsing {}: {reason}", quoted()))
    };
    if key.is_empty() || !key.bytes().all(|byte| byte.is_ascii_digit()) {
        return Err(parse_error("invalid syntax"));
    }
    let index = key.parse().map_err(|_| parse_error("value out of range"))?;
    Ok(Command::OnNode(node, NodeCommand::Compact(index)))
}

/// Parses the options of `ext-config`.
fn parse_overrides(args: Args<'_>) -> Result<ConfigOverrides, CommandError> {
    let mut overrides = ConfigOverrides::default();
    for arg in args.all() {
        let [value] = &arg.vals[..] else {
            return Err(args
                .wrong(arg, "an option with one value, such as max-size-per-msg=0")
                .into());
        };
        let size = || args.parse(arg, value, "a size in bytes");
        match arg.key.as_str() {
            "max-size-per-msg" => overrides.max_size_per_msg = Some(size()?),
            "max-uncommitted-size" => overrides.max_uncommitted_size = Some(size()?),
            "max-inflight-bytes" => overrides.max_inflight_bytes = Some(size()?),
            "disable-proposal-forwarding" => {
                overrides.disable_proposal_forwarding = Some(args.boolean(arg, value)?);
            }
            _ => {
                let known = "max-size-per-msg, max-uncommitted-size, max-inflight-bytes or \
                             disable-proposal-forwarding";
                return Err(args.wrong(arg, known).into());
            }
        }
    }
    Ok(overrides)
}

fn parse_report_snapshot(args: Args<'_>) -> Result<Command, CommandError> {
    let (node, peer) = (args.node(0)?, args.node(1)?);
    let arg = args.positional(2, "finish or failure")?;
    let status = match arg.key.as_str() {
        "finish" => SnapshotStatus::Finish,
        "failure" => SnapshotStatus::Failure,
        _ => return Err(args.wrong(arg, "finish or failure").into()),
    };
    args.expect_at_most(3)?;
    Ok(Command::OnNode(node, NodeCommand::ReportSnapshot(peer, status)))
}
