//! The typed commands of etcd's interaction tests. Where etcd's harness answers with a text, the command is
//! [`Command::Answer`]; where it would stop the test, reading returns an error with its position.
use super::output::Threshold;
use super::work::Work;
use super::{arguments, read};
use datadriven::{Answer, Directive, ScriptError, missing_separator};
use raft_core::{ConfChange, ConfChangeV2, Config, Index, NodeId, Snapshot, SnapshotStatus};

/// A command with its arguments. Ids are as written: whether a node exists is checked when the command runs.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Command {
    /// Prints this text and does nothing else.
    Answer(String),
    Breakpoint,
    AddNodes(AddNodes),
    OnNode(NodeId, NodeCommand),
    /// Each of these nodes does the same work.
    Process(Work, Vec<NodeId>),
    /// The nodes whose messages are delivered or dropped.
    DeliverMsgs(Vec<(NodeId, Work)>),
    Stabilize(Vec<NodeId>, Option<Threshold>),
    RaftState,
    LogLevel(Threshold),
    ExtConfig(Limits),
}

/// What a node is told.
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
    /// To a node.
    SendSnapshot(NodeId),
    Compact(Index),
    RaftLog,
    Status,
    /// With the context of the read.
    ReadIndex(String),
    /// How a snapshot to a node ended.
    ReportSnapshot(NodeId, SnapshotStatus),
    Restart,
}

/// Arguments of `add-nodes`.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct AddNodes {
    pub(crate) count: u64,
    /// Whether voters, learners or an index are given, so that there is a snapshot to start from.
    pub(crate) bootstraps: bool,
    /// The snapshot that new nodes start from; empty for blank nodes.
    pub(crate) snapshot: Snapshot,
    /// Without the id, and what `ext-config` sets.
    pub(crate) config: Config,
}

/// Fields of raft's `Config` that etcd's harness cannot set; `None` leaves a field unchanged.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Limits {
    pub(crate) max_size_per_msg: Option<u64>,
    pub(crate) max_uncommitted_size: Option<u64>,
    pub(crate) max_inflight_bytes: Option<u64>,
    pub(crate) disable_proposal_forwarding: Option<bool>,
}

impl Command {
    pub(crate) fn read(directive: &Directive) -> Result<Self, ScriptError> {
        let command = read::command(directive)?;
        let takes_input = matches!(directive.command.as_str(), "propose-conf-change");
        if !takes_input
            && !matches!(command, Self::Answer(_))
            && let Some(missing) = missing_separator(directive, 0)
        {
            return Err(missing);
        }
        match directive.expected {
            None => command.mistake(directive).map_or(Ok(command), Err),
            Some(_) => Ok(command),
        }
    }

    /// The mistake in a command that etcd's harness answers, or an argument that it ignores. An error unless an output is
    /// recorded: etcd's own scripts run as they do there.
    pub(crate) fn mistake(&self, directive: &Directive) -> Option<ScriptError> {
        let answered = || match self {
            Self::Answer(text) => Answer::to_mistake(directive, text, &arguments::names()).fault,
            _ => None,
        };
        arguments::ignored(directive).or_else(answered)
    }
}
