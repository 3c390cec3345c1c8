//! Chooses the entry to follow.

use cluster::event::{Event, LogEvent, NetworkEvent, NodeEvent};
use raft_core::{EntryId, Index, MessageType, NodeId};
use std::sync::Arc;
use timeline::Timeline;
use timeline::lab::Lab;

/// An entry or a proposal.
#[derive(Clone, Debug, PartialEq)]
pub struct Target {
    /// `None` for the current step's proposal, which might never get into a log.
    pub entry: Option<EntryId>,
    /// The command, such as `x=1`. A no-op entry and a membership change have none.
    pub command: Arc<str>,
    /// The node whose copy the user has chosen.
    pub node: Option<NodeId>,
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
        })
    }

    /// Returns the current step's proposal, or else the last entry that it handles, or else the
    /// last entry of the most up-to-date log.
    pub fn of_step(timeline: &Timeline) -> Option<Self> {
        let (lab, events) = (timeline.lab(), timeline.events());
        let mut handled = events.iter().filter_map(handled_entry);
        let entry = || handled.find_map(|(node, index)| Self::in_log(lab, node, index));
        events.iter().find_map(proposal).or_else(entry).or_else(|| {
            let last = |node: cluster::view::NodeView| Self::in_log(lab, node.id, node.log.last);
            let lasts = lab.node_summaries().into_iter().filter_map(last);
            lasts.max_by_key(|it| it.entry.map(|entry| (entry.term, entry.index)))
        })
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
    match event {
        Event::Node(NodeEvent::Proposed { data, .. } | NodeEvent::ProposalDropped { data, .. }) => {
            Some(Target { entry: None, command: data.clone(), node: None })
        }
        _ => None,
    }
}
