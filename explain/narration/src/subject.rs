//! What a headline is about. The diagram, the offered button and the selected call all follow from
//! this one value, so that none of them is about something else.

use crate::headline::delivered_before;
use crate::step_context::StepContext;
use cluster::event::{
    ClientEvent, Event, LogEvent, MachineEvent, NetworkEvent, NodeEvent, TruncateReason,
};
use cluster::input::MessageId;
use cluster::view::MessageView;
use raft_core::{Index, MessageType, NONE, NodeId, RaftEvent, StateType, Term};

/// The subject of a step.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct StepSubject {
    /// Most important first.
    pub nodes: Vec<NodeId>,
    /// The entry whose command the headline quotes, or the last of several.
    pub entry: Option<Index>,
    /// The indexes that the headline is about. Of a range, these are the two ends.
    pub indexes: Vec<Index>,
    /// The message that the headline tells of, or whose delivery has caused what it tells.
    pub message: Option<MessageId>,
    /// The election or the log that the headline is about.
    pub matter: Matter,
    /// The role that a node takes, if the headline tells that.
    pub new_role: Option<StateType>,
}

/// A process that lasts for several steps.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Matter {
    /// The headline is about neither an election nor one node's log.
    #[default]
    Other,
    /// The campaign of a candidate or a pre-candidate.
    Election {
        /// The node that asks for votes.
        candidate: NodeId,
        /// The term that it asks for. `None` means its latest campaign.
        term: Option<Term>,
    },
    /// What happens to this node's log, which includes its repair by a leader.
    Log(NodeId),
}

/// The part of its subject that a rule states. The rest follows from the rule's event.
#[derive(Clone, Default)]
pub(crate) struct Stated {
    /// Replaces the nodes of the event.
    pub nodes: Option<Vec<NodeId>>,
    /// The first and the last entry that the headline quotes.
    pub quoted: Option<[Index; 2]>,
    pub indexes: Vec<Index>,
    /// Replaces the message of the event.
    pub message: Option<MessageId>,
    pub scope: Scope,
}

/// Whose logs or elections a headline is about.
#[derive(Clone, Copy, Default, PartialEq)]
pub(crate) enum Scope {
    #[default]
    OfEvent,
    /// The headline is about a quorum, and so about no single log.
    AllNodes,
    /// The event's message goes to several nodes, so only its sender stands out.
    Broadcast,
    /// The headline has no event, and says what the cluster is waiting for on this node.
    Awaited(NodeId),
}

impl StepSubject {
    /// Completes what a rule has `stated`. `event` is the event that the headline tells, or `None`
    /// if it describes the state of the cluster.
    pub(crate) fn new(step: &StepContext, event: Option<&Event>, stated: Stated) -> Self {
        let cause = event.and_then(|it| message_of(it).or(delivered_before(step, it)));
        let nodes = match (cause, stated.nodes) {
            (Some(message), _) if stated.scope == Scope::Broadcast => vec![message.from],
            (Some(message), Some(nodes)) => [nodes, vec![message.to, message.from]].concat(),
            (Some(message), None) => {
                let ends = vec![message.to, message.from];
                let mut nodes = event.map(nodes_of).unwrap_or_default();
                nodes.retain(|id| ends.contains(id));
                [nodes, ends].concat()
            }
            (None, nodes) => nodes.or(event.map(nodes_of)).unwrap_or_default(),
        };
        let nodes = distinct(nodes);
        let election = event.and_then(|it| election_of(it, cause));
        let matter = match stated.scope {
            Scope::OfEvent => election.or(event.and_then(repaired_node).map(Matter::Log)),
            Scope::AllNodes | Scope::Broadcast => election,
            Scope::Awaited(id) => Some(awaited_matter(step, id)),
        };
        let message = cause.or_else(|| message_between(step, &nodes));
        let mut subject = StepSubject {
            entry: stated.quoted.map(|[_, last]| last),
            indexes: stated.quoted.into_iter().flatten().chain(stated.indexes).collect(),
            message: stated.message.or(message.map(|it| it.id)),
            matter: matter.unwrap_or_default(),
            new_role: None,
            nodes,
        };
        match event {
            Some(Event::Node(NodeEvent::RoleChanged { to, .. })) => subject.new_role = Some(*to),
            // Another entry has taken the place of the one that the headline quotes.
            Some(Event::Log(LogEvent::Truncated { .. })) => subject.entry = None,
            // The leader checks the entry before the new `Next`.
            Some(Event::Log(LogEvent::RejectHandled { next_after, stale: false, .. })) => {
                subject.indexes.extend([next_after.saturating_sub(1), *next_after]);
            }
            _ => {}
        }
        subject
    }

    /// Adds a report of the same kind, which the headline then also tells.
    pub(crate) fn widen(&mut self, other: &StepSubject) {
        self.nodes.retain(|id| other.nodes.contains(id));
        self.indexes.extend(&other.indexes);
        if self.matter != other.matter {
            self.matter = Matter::Other;
        }
    }
}

fn distinct(ids: Vec<NodeId>) -> Vec<NodeId> {
    let mut nodes = Vec::new();
    for id in ids {
        if id != NONE && !nodes.contains(&id) {
            nodes.push(id);
        }
    }
    nodes
}

/// Returns the nodes that act in an event, most important first.
fn nodes_of(event: &Event) -> Vec<NodeId> {
    match *event {
        Event::Log(
            LogEvent::AppRejected { follower, leader, .. }
            | LogEvent::RejectHandled { follower, leader, .. }
            | LogEvent::Resumed { follower, leader }
            | LogEvent::ProgressChanged { follower, leader, .. }
            | LogEvent::Truncated {
                node: follower,
                reason: TruncateReason::Conflict { leader, .. },
                ..
            },
        )
        | Event::Node(
            NodeEvent::UnreachableReported { node: leader, peer: follower }
            | NodeEvent::SnapshotReported { node: leader, peer: follower, .. },
        ) => vec![follower, leader],
        Event::Network(
            NetworkEvent::Sent { ref message } | NetworkEvent::Lost { ref message, .. },
        ) => {
            vec![message.from, message.to]
        }
        Event::Network(
            NetworkEvent::LinkCut { from, to } | NetworkEvent::LinkRestored { from, to },
        ) => vec![from, to],
        Event::Node(NodeEvent::VoteCast { node, candidate, .. }) => vec![node, candidate],
        Event::Log(
            LogEvent::Committed { node, .. }
            | LogEvent::Compacted { node, .. }
            | LogEvent::ConfChanged { node, .. }
            | LogEvent::SnapshotTaken { node, .. },
        )
        | Event::Node(
            NodeEvent::Raft { node, .. }
            | NodeEvent::RoleChanged { node, .. }
            | NodeEvent::TermChanged { node, .. },
        )
        | Event::Machine(
            MachineEvent::Crashed { node, .. }
            | MachineEvent::Panicked { node, .. }
            | MachineEvent::Restarted { node, .. }
            | MachineEvent::ProcessPaused { node }
            | MachineEvent::ProcessResumed { node, .. }
            | MachineEvent::DiskLost { node }
            | MachineEvent::DiskStalled { node, .. },
        )
        | Event::Client(
            ClientEvent::RequestSent { node, .. }
            | ClientEvent::RequestRetried { node, .. }
            | ClientEvent::RequestAnswered { node, .. }
            | ClientEvent::RequestFailed { node, .. }
            | ClientEvent::RequestUnknown { node, .. },
        )
        | Event::Network(NetworkEvent::Isolated { node }) => vec![node],
        _ => Vec::from_iter(log_owner(event)),
    }
}

/// Returns the first message of the step that involves all of `nodes` and is not a heartbeat.
fn message_between<'a>(step: &StepContext<'a>, nodes: &[NodeId]) -> Option<&'a MessageView> {
    let mut messages = step.events.iter().filter_map(message_of);
    messages
        .find(|it| !it.kind.is_heartbeat() && nodes.iter().all(|id| [it.from, it.to].contains(id)))
}

/// Returns the message to which something happens in an event.
pub fn message_of(event: &Event) -> Option<&MessageView> {
    match event {
        Event::Network(
            NetworkEvent::Sent { message }
            | NetworkEvent::Delivered { message }
            | NetworkEvent::Lost { message, .. }
            | NetworkEvent::Queued { message }
            | NetworkEvent::Held { message }
            | NetworkEvent::Released { message }
            | NetworkEvent::Delayed { message, .. }
            | NetworkEvent::Duplicated { message, .. },
        ) => Some(message),
        _ => None,
    }
}

/// Returns the election that an event belongs to. `message` is the event's own or its cause.
fn election_of(event: &Event, message: Option<&MessageView>) -> Option<Matter> {
    let latest = |candidate| Some(Matter::Election { candidate, term: None });
    match *event {
        Event::Node(NodeEvent::RoleChanged { node, to, .. }) if to != StateType::Follower => {
            return latest(node);
        }
        Event::Node(NodeEvent::Raft {
            node,
            event: RaftEvent::BecamePreCandidate { .. } | RaftEvent::BecameLeader { .. },
        }) => return latest(node),
        Event::Node(NodeEvent::VoteCast { candidate, term, .. }) => {
            return Some(Matter::Election { candidate, term: Some(term) });
        }
        _ => {}
    }
    let message = message?;
    match message.kind {
        MessageType::MsgVote | MessageType::MsgPreVote => {
            Some(Matter::Election { candidate: message.from, term: Some(message.term) })
        }
        MessageType::MsgVoteResp | MessageType::MsgPreVoteResp => latest(message.to),
        _ => None,
    }
}

/// Returns the node whose log an event is about.
fn log_owner(event: &Event) -> Option<NodeId> {
    match *event {
        Event::Log(
            LogEvent::AppRejected { follower: node, .. }
            | LogEvent::RejectHandled { follower: node, .. }
            | LogEvent::Resumed { follower: node, .. }
            | LogEvent::ProgressChanged { follower: node, .. }
            | LogEvent::Appended { node, .. }
            | LogEvent::Truncated { node, .. }
            | LogEvent::Applied { node, .. }
            | LogEvent::SnapshotInstalled { node, .. },
        )
        | Event::Node(
            NodeEvent::StageDone { node, .. }
            | NodeEvent::Raft { node, event: RaftEvent::RestoredSnapshot { .. } },
        ) => Some(node),
        _ => None,
    }
}

/// Returns the one node whose repair an event can be a part of.
fn repaired_node(event: &Event) -> Option<NodeId> {
    let Some(message) = message_of(event) else {
        return log_owner(event);
    };
    match message.kind {
        MessageType::MsgApp | MessageType::MsgSnap => Some(message.to),
        MessageType::MsgAppResp => Some(message.from),
        _ => None,
    }
}

/// Returns the matter of a headline that says what the cluster is waiting for on one node.
fn awaited_matter(step: &StepContext, id: NodeId) -> Matter {
    match step.node(id).map(|node| node.role) {
        Some(StateType::Candidate | StateType::PreCandidate) => {
            Matter::Election { candidate: id, term: None }
        }
        _ => Matter::Log(id),
    }
}
