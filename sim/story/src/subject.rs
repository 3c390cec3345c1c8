//! What a headline is about. The diagram, the offered button and the selected call all follow from
//! this one value, so that none of them is about something else.

use crate::arg::Arg;
use crate::headline::delivered_before;
use crate::sentences::wording_in_view;
use crate::step_context::StepContext;
use cluster::event::{Event, LogEvent, NetworkEvent, NodeEvent};
use cluster::input::MessageId;
use cluster::view::MessageView;
use i18n::keys::{self, Key};
use raft_core::{Index, MessageType, NONE, NodeId, RaftEvent, StateType, Term};

/// The placeholders for the nodes that act in a sentence, most important first.
const NODE_ARGS: [&str; 10] =
    ["node", "old", "new", "a", "b", "leader", "peer", "from", "to", "others"];

/// Those of them that compare two nodes, which matter more than any message.
const RIVAL_ARGS: [&str; 4] = ["old", "new", "a", "b"];

/// The headlines that have `leader` only for the sake of a claim, a reason or a suggestion.
const WITHOUT_LEADER: [Key; 7] = [
    keys::TOLD_DONE,
    keys::TOLD_UNDER_WAY,
    keys::TOLD_WAITS_APPLY,
    keys::TOLD_WAITS_COMMIT,
    keys::ETCD_VIEW_WAITS_COMMIT,
    keys::ETCD_VIEW_ON_QUORUM,
    keys::ETCD_VIEW_ON_QUORUM_JOINT,
];

/// The placeholders for the entries that a sentence is about.
const ENTRY_ARGS: [&str; 9] =
    ["value", "index", "last", "own_index", "their_index", "applied", "carried", "entries", "hint"];

/// The subject of a step.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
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
#[non_exhaustive]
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

type Args<'a> = &'a [(&'static str, Arg)];

impl StepSubject {
    /// Returns the subject of a headline with these arguments. `event` is the event that it tells,
    /// or `None` if it describes the state of the cluster.
    pub(crate) fn new(
        step: &StepContext,
        headline: Key,
        event: Option<&Event>,
        args: Args,
    ) -> Self {
        let is_broadcast = ["to", "others"]
            .iter()
            .any(|name| matches!(find(args, name), Some(Arg::Nodes(ids)) if ids.len() > 1));
        let mut cause = event.and_then(|it| message_of(it).or(delivered_before(step, it)));
        if let (true, Some(Event::Network(NetworkEvent::Sent { message }))) = (is_broadcast, event)
        {
            cause = surviving_copy(step, message, args).or(cause);
        }
        let has_leader = !WITHOUT_LEADER.contains(&wording_in_view(headline, step.depth));
        let names = NODE_ARGS.iter().filter(|name| has_leader || **name != "leader");
        let mut nodes = Vec::from_iter(names.filter_map(|name| only_node(args, name)));
        match cause {
            Some(message) if is_broadcast => nodes = vec![message.from],
            Some(message) => {
                let (ends, rivals) =
                    ([message.to, message.from], RIVAL_ARGS.map(|it| only_node(args, it)));
                nodes.retain(|id| ends.contains(id) || rivals.contains(&Some(*id)));
                nodes.extend(ends);
            }
            None => nodes.extend(event.and_then(log_owner)),
        }
        let nodes = distinct(nodes);
        // A count of replicas, like a broadcast, is about all logs.
        let is_about_all = is_broadcast || find(args, "have").is_some();
        let matter = match event {
            Some(event) if is_about_all => election_of(event, cause),
            Some(event) => election_of(event, cause).or(repaired_node(event).map(Matter::Log)),
            None => only_node(args, "node").map(|id| awaited_matter(step, id)),
        };
        let mut subject = StepSubject {
            entry: span(args, "value").map(|[_, last]| last),
            indexes: ENTRY_ARGS.iter().filter_map(|name| span(args, name)).flatten().collect(),
            message: cause.or_else(|| message_between(step, &nodes)).map(|it| it.id),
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

/// Returns a copy of a broadcast message that the step has not lost, because the headline tells
/// that it is sent.
fn surviving_copy<'a>(
    step: &StepContext<'a>,
    sent: &MessageView,
    args: Args,
) -> Option<&'a MessageView> {
    let Arg::Nodes(receivers) = find(args, "others")? else {
        return None;
    };
    let in_flight = step.lab.messages();
    step.events.iter().filter_map(message_of).find(|it| {
        (it.kind, it.from, it.entries) == (sent.kind, sent.from, sent.entries)
            && receivers.contains(&it.to)
            && in_flight.iter().any(|other| other.id == it.id)
    })
}

/// Returns the first message of the step that involves all of `nodes` and is not a heartbeat.
fn message_between<'a>(step: &StepContext<'a>, nodes: &[NodeId]) -> Option<&'a MessageView> {
    let mut messages = step.events.iter().filter_map(message_of);
    messages
        .find(|it| !it.kind.is_heartbeat() && nodes.iter().all(|id| [it.from, it.to].contains(id)))
}

fn find<'a>(args: Args<'a>, name: &str) -> Option<&'a Arg> {
    args.iter().find(|(key, _)| *key == name).map(|(_, arg)| arg)
}

/// Returns the node in a placeholder, unless that has several.
fn only_node(args: Args, name: &str) -> Option<NodeId> {
    match find(args, name)? {
        Arg::Node(id) => Some(*id),
        Arg::Nodes(ids) if ids.len() == 1 => Some(ids[0]),
        _ => None,
    }
}

/// Returns the first and the last index in a placeholder.
fn span(args: Args, name: &str) -> Option<[Index; 2]> {
    match find(args, name)? {
        Arg::Entries(entries) => Some([entries.first()?.index, entries.last()?.index]),
        Arg::Namesake(entry, _) => Some([entry.index; 2]),
        Arg::Indexes(first, last) => Some([*first, *last]),
        Arg::Request(_) => span(args, "index"),
        Arg::Index(index) => Some([*index; 2]),
        _ => None,
    }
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
