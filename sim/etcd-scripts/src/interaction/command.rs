//! The parsed commands of etcd's interaction tests. A mistake for which etcd's harness prints an
//! error becomes [`Command::PrintError`]. A mistake that would abort etcd's test is a parse error
//! with its position.
use super::output::Threshold;
use super::work::Work;
use super::{arguments, parse};
use crate::{CommandOutput, Directive, ScriptError, missing_separator};
use raft_core::{ConfChange, ConfChangeV2, Config, Index, NodeId, Snapshot, SnapshotStatus};

/// A command with its arguments. Whether a node id exists is checked only when the command runs.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Command {
    /// Prints this error text and does nothing else.
    PrintError(String),
    Breakpoint,
    AddNodes(AddNodes),
    OnNode(NodeId, NodeCommand),
    /// Performs one step of this work on each of these nodes.
    Process(Work, Vec<NodeId>),
    /// Delivers or drops the messages to each of these nodes.
    DeliverMsgs(Vec<(NodeId, Work)>),
    /// Runs these nodes, or all if none are given, until they are idle. The optional log level
    /// applies only during the command.
    Stabilize(Vec<NodeId>, Option<Threshold>),
    RaftState,
    LogLevel(Threshold),
    ExtConfig(ConfigOverrides),
}

/// A command that acts on a single node.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum NodeCommand {
    Campaign,
    Propose(String),
    ProposeConfChange(ConfChange),
    ProposeConfChangeV2(ConfChangeV2),
    TickElection,
    TickHeartbeat,
    SetRandomizedElectionTimeout(u64),
    TransferLeadership(NodeId),
    ForgetLeader,
    ReportUnreachable(NodeId),
    /// Sends the node's snapshot to this peer.
    SendSnapshot(NodeId),
    Compact(Index),
    RaftLog,
    Status,
    /// Starts a read with this context.
    ReadIndex(String),
    /// Reports the outcome of sending a snapshot to this peer.
    ReportSnapshot(NodeId, SnapshotStatus),
    Restart,
}

/// Arguments of `add-nodes`.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct AddNodes {
    pub(crate) count: u64,
    /// The snapshot that new nodes start from; empty for blank nodes.
    pub(crate) snapshot: Snapshot,
    /// The config of the new nodes, apart from the id and the `ext-config` overrides.
    pub(crate) config: Config,
}

/// The `Config` fields that `ext-config` sets and etcd's harness cannot. `None` leaves a field
/// unchanged.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct ConfigOverrides {
    pub(crate) max_size_per_msg: Option<u64>,
    pub(crate) max_uncommitted_size: Option<u64>,
    pub(crate) max_inflight_bytes: Option<u64>,
    pub(crate) disable_proposal_forwarding: Option<bool>,
}

impl Command {
    /// Parses a directive. If it has no recorded output, any [mistake](Self::mistake) is an error
    /// too.
    pub(crate) fn parse(directive: &Directive) -> Result<Self, ScriptError> {
        let command = parse::command(directive)?;
        let takes_input = matches!(directive.command.as_str(), "propose-conf-change");
        if !takes_input
            && !matches!(command, Self::PrintError(_))
            && let Some(missing) = missing_separator(directive, 0)
        {
            return Err(missing);
        }
        match directive.expected {
            None => command.mistake(directive).map_or(Ok(command), Err),
            Some(_) => Ok(command),
        }
    }

    /// Returns an error if etcd's harness would print an error for this command or ignore one of
    /// its arguments. Commands with a recorded output tolerate this, so that etcd's own scripts run
    /// as they do in etcd.
    pub(crate) fn mistake(&self, directive: &Directive) -> Option<ScriptError> {
        let printed_error = || match self {
            Self::PrintError(text) => {
                CommandOutput::error(directive, text, &arguments::command_names()).fault
            }
            _ => None,
        };
        arguments::ignored_argument_error(directive).or_else(printed_error)
    }
}
