//! Chooses the entry or the election to follow.

use cluster::event::{Event, LogEvent, NetworkEvent, NodeEvent};
use raft_core::{EntryId, Index, MessageType, NodeId, StateType};
use std::sync::Arc;
use timeline::Timeline;
use timeline::lab::Lab;

/// The election that a [`Target`] names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Election {
    /// The latest one that this node has started.
    Of(NodeId),
    /// The first one that starts after the current step.
    Next,
}

/// An entry, a proposal or an election.
#[derive(Clone, Debug, PartialEq)]
pub struct Target {
    /// `None` for the current step's proposal, which might never get into a log.
    pub entry: Option<EntryId>,
    /// The command, such as `x=1`. A no-op entry and a membership change have none.
    pub command: Arc<str>,
    /// The node whose copy the user has chosen.
    pub node: Option<NodeId>,
    /// An election has neither an entry nor a command.
    pub election: Option<Election>,
    /// Whether the current step has nothing to do with it.
    pub is_elsewhere: bool,
}

impl Target {
    /// Returns the entry at `index` in a node's log. Only a simulated cluster has the functions
    /// that Follow stops at, so there is none in a trace or an etcd test script.
    pub fn on_node(lab: &Lab, node: NodeId, index: Index) -> Option<Self> {
        Some(Target { node: Some(node), ..Self::in_log(lab, node, index)? })
    }

    fn in_log(lab: &Lab, node: NodeId, index: Index) -> Option<Self> {
        let view = lab.cluster().and(lab.entries(node, index..=index).pop())?;
        Some(Target {
            entry: Some(EntryId { term: view.term, index }),
            command: view.text,
            node: None,
            election: None,
            is_elsewhere: false,
        })
    }

    fn of_election(election: Election) -> Self {
        Target {
            entry: None,
            command: Arc::default(),
            node: None,
            election: Some(election),
            is_elsewhere: false,
        }
    }

    /// Returns the current step's proposal, or else its election, or else the last entry that it
    /// handles, or else what the cluster has done last or will do first.
    pub fn of_step(timeline: &Timeline) -> Option<Self> {
        let (lab, events) = (timeline.lab(), timeline.events());
        lab.cluster()?;
        let election =
            || events.iter().find_map(candidate).map(|it| Self::of_election(Election::Of(it)));
        let mut handled = events.iter().filter_map(handled_entry);
        let entry = || handled.find_map(|(node, index)| Self::in_log(lab, node, index));
        events
            .iter()
            .find_map(proposal)
            .or_else(election)
            .or_else(entry)
            .or_else(|| Some(Target { is_elsewhere: true, ..Self::of_state(lab)? }))
    }

    /// Returns the last entry of the most up-to-date log, unless a node is campaigning, or the
    /// leader has no entry after the no-op entry of its election or after its snapshot.
    fn of_state(lab: &Lab) -> Option<Self> {
        let nodes = lab.node_summaries();
        let latest = nodes.iter().max_by_key(|node| (node.log.last_term, node.log.last))?;
        let last = lab.entries(latest.id, latest.log.last..=latest.log.last).pop();
        let active = nodes.iter().filter(|node| node.up && node.role != StateType::Follower);
        let active = active.max_by_key(|node| (node.role == StateType::Leader, node.term));
        let is_no_op = last.as_ref().is_none_or(|it| it.text.is_empty() && !it.conf_change);
        match (active, last) {
            (Some(node), _) if node.role != StateType::Leader || is_no_op => {
                Some(Self::of_election(Election::Of(node.id)))
            }
            (_, Some(entry)) => Self::in_log(lab, latest.id, entry.index),
            (_, None) => Some(Self::of_election(Election::Next)),
        }
    }
}

/// Returns the candidate of the election that an event belongs to.
fn candidate(event: &Event) -> Option<NodeId> {
    use MessageType::{MsgPreVote, MsgPreVoteResp, MsgVote, MsgVoteResp};
    match *event {
        Event::Node(NodeEvent::RoleChanged { node, to, .. }) if to != StateType::Follower => {
            Some(node)
        }
        Event::Network(
            NetworkEvent::Sent { ref message }
            | NetworkEvent::Delivered { ref message }
            | NetworkEvent::Lost { ref message, .. },
        ) => match message.kind {
            MsgVote | MsgPreVote => Some(message.from),
            MsgVoteResp | MsgPreVoteResp => Some(message.to),
            _ => None,
        },
        _ => None,
    }
}

/// Returns the index of the last entry that an event is about, and a node that has the entry.
fn handled_entry(event: &Event) -> Option<(NodeId, Index)> {
    match *event {
        Event::Log(
            LogEvent::Appended { node, last: index, .. }
            | LogEvent::Committed { node, to: index, .. }
            | LogEvent::Applied { node, index, .. },
        ) => Some((node, index)),
        Event::Node(NodeEvent::StageDone { node, ref work, .. }) => Some((node, work.entries?.1)),
        Event::Network(
            NetworkEvent::Sent { ref message }
            | NetworkEvent::Delivered { ref message }
            | NetworkEvent::Lost { ref message, .. },
        ) => match message.kind {
            MessageType::MsgApp => Some((message.from, message.entries?.1)),
            MessageType::MsgAppResp if !message.reject => Some((message.from, message.index)),
            _ => None,
        },
        _ => None,
    }
}

fn proposal(event: &Event) -> Option<Target> {
    let command = match event {
        Event::Node(NodeEvent::Proposed { data, .. } | NodeEvent::ProposalDropped { data, .. }) => {
            data.clone()
        }
        Event::Node(NodeEvent::ProposalBlocked { proposal, .. }) if proposal.is_own_write => {
            proposal.to_string().into()
        }
        _ => return None,
    };
    Some(Target { entry: None, command, node: None, election: None, is_elsewhere: false })
}
