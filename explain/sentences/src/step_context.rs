//! The facts about a step that sentences depend on, besides the cluster's status: its events, and
//! which nodes hold an entry.

mod verification;

use crate::format::Depth;
use cluster::event::{Event, NodeEvent};
use cluster::input::RequestId;
use cluster::view::{Durability, EntryView, MessageView, NodeView, ProgressView};
use raft_core::{Index, NodeId, RaftEvent, StateType, Term};
use sorting::SortWithKey;
use status::Status;
use std::cmp::Reverse;
use std::ops::Deref;
use timeline::Timeline;
use timeline::lab::Lab;

/// The number of lost messages among which a rule looks for a cause.
const RECENT_LOSSES: usize = 256;

/// Returns the running nodes whose role satisfies `has_role`, highest term first.
pub fn running_nodes_by_term(
    nodes: &[NodeView],
    has_role: fn(StateType) -> bool,
) -> Vec<&NodeView> {
    let matches = |node: &&NodeView| node.up && has_role(node.role);
    let mut found: Vec<_> = nodes.iter().filter(matches).collect();
    found.sort_with_key(|node| Reverse(node.term));
    found
}

/// A step's events and the simulator's state after the step.
pub struct StepContext<'a> {
    status: Status<'a>,
    pub events: &'a [Event],
    pub depth: Depth,
    /// Whether every delivered message gets a report, even a routine one.
    pub tells_every_outcome: bool,
    /// Whether the description can become text. A search only looks at its kinds of sentence.
    pub is_rendered: bool,
    /// The run that led to the step. It is present only if the description is shown to a reader,
    /// which justifies the cost of forecasts and replays.
    timeline: Option<&'a Timeline>,
}

impl<'a> Deref for StepContext<'a> {
    type Target = Status<'a>;

    fn deref(&self) -> &Status<'a> {
        &self.status
    }
}

impl<'a> StepContext<'a> {
    pub fn new(lab: &'a Lab, events: &'a [Event], depth: Depth) -> Self {
        Self::of_status(Status::with_messages(lab), events, depth)
    }

    /// Creates a context for questions about the logs. It has no events, and lacks the nodes'
    /// inboxes and outboxes, which a slow disk makes long.
    pub fn for_logs(lab: &'a Lab) -> Self {
        Self::of_status(Status::of(lab), &[], Depth::Paper)
    }

    fn of_status(status: Status<'a>, events: &'a [Event], depth: Depth) -> Self {
        StepContext {
            status,
            events,
            depth,
            tells_every_outcome: false,
            is_rendered: true,
            timeline: None,
        }
    }

    /// Creates the context of a step that a search passes.
    pub fn for_search(lab: &'a Lab, events: &'a [Event], depth: Depth) -> Self {
        StepContext { is_rendered: false, ..Self::new(lab, events, depth) }
    }

    /// Creates the context of a timeline's last step, in which forecasts and replays are available.
    pub fn with_timeline(timeline: &'a Timeline, depth: Depth) -> Self {
        StepContext {
            timeline: Some(timeline),
            ..Self::new(timeline.lab(), timeline.events(), depth)
        }
    }

    /// Returns the first result that `test` gives for an event of the step.
    pub fn find_event<T>(&self, test: impl FnMut(&'a Event) -> Option<T>) -> Option<T> {
        self.events.iter().find_map(test)
    }

    pub fn any_event(&self, test: impl FnMut(&Event) -> bool) -> bool {
        self.events.iter().any(test)
    }

    /// Iterates over the log events that `raft-core` emitted in this step.
    pub fn raft_events(&self) -> impl Iterator<Item = &RaftEvent> {
        self.events.iter().filter_map(|event| match event {
            Event::Node(NodeEvent::Raft { event, .. }) => Some(event),
            _ => None,
        })
    }

    /// Returns whether a message of this step was duplicated, delayed, released or overtaken.
    pub fn was_disturbed(&self, message: &MessageView) -> bool {
        self.lab.cluster().is_some_and(|it| it.was_disturbed(message.to, message.id))
    }

    /// Returns the `Progress` that `leader` keeps for `follower`.
    pub fn progress(&self, leader: NodeId, follower: NodeId) -> Option<&ProgressView> {
        let mut rows = self.node(leader)?.progress.iter();
        rows.find(|row| row.follower == follower)
    }

    /// Returns a node's state before the step. That costs a seek, so it is available only if the
    /// description is shown to a reader.
    pub fn node_before(&self, id: NodeId) -> Option<NodeView> {
        let nodes = self.timeline?.previous_lab()?.node_summaries();
        nodes.into_iter().find(|node| node.id == id)
    }

    /// Returns the node that had a request before the step. Like [`Self::node_before`], it needs
    /// the description to be shown.
    pub fn node_of_request_before(&self, id: RequestId) -> Option<NodeId> {
        Some(self.timeline?.previous_lab()?.cluster()?.request(id)?.node)
    }

    /// Iterates over the latest lost messages, newest first. They are known only if the description
    /// is shown to a reader.
    pub fn recent_losses(&self) -> impl Iterator<Item = &MessageView> {
        let losses =
            self.timeline.into_iter().flat_map(|it| it.chronicle().losses_until(it.position()));
        losses.take(RECENT_LOSSES).map(|loss| &loss.message)
    }

    /// Returns the running leaders, highest term first.
    pub fn leaders(&self) -> Vec<&NodeView> {
        running_nodes_by_term(&self.nodes, |role| role == StateType::Leader)
    }

    /// Returns the node with the most current view of the membership: the leader with the highest
    /// term, or else the node that has applied the most entries. Running nodes are preferred.
    pub fn best_informed_node(&self) -> Option<&NodeView> {
        let nodes = self.nodes.iter().rev();
        let furthest = nodes.max_by_key(|node| (node.up, node.log.machine));
        self.leaders().first().copied().or(furthest)
    }

    /// Returns the entry at `index` in a node's log.
    pub fn entry_at(&self, node: NodeId, index: Index) -> Option<EntryView> {
        self.lab.entries(node, index..=index).pop()
    }

    pub fn term_at(&self, node: NodeId, index: Index) -> Option<Term> {
        self.entry_at(node, index).map(|entry| entry.term)
    }

    /// Returns the durability of a node's copy of `entry`, or `None` if the node has no copy. An
    /// entry that the node's snapshot covers counts as durable, unless another was committed in its
    /// place.
    pub fn durability_on(&self, node: &NodeView, entry: &EntryView) -> Option<Durability> {
        match self.entry_at(node.id, entry.index) {
            Some(own) => (own.term == entry.term).then_some(own.durability),
            None if node.log.snapshot.0 < entry.index || self.is_replaced(entry) => None,
            None => Some(Durability::Stored),
        }
    }

    /// Returns the nodes that have persisted `entry`.
    pub fn durable_holders(&self, entry: &EntryView) -> Vec<NodeId> {
        self.node_ids_where(&|node| self.durability_on(node, entry) == Some(Durability::Stored))
    }

    /// Returns whether a different entry was committed at the index of `entry`.
    pub fn is_replaced(&self, entry: &EntryView) -> bool {
        let committed = self.lab.committed_entry(entry.index);
        committed.is_some_and(|(term, _)| term != entry.term)
    }

    /// Returns whether `entry` is committed, even if no node knows that yet.
    pub fn is_committed(&self, entry: &EntryView) -> bool {
        if let Some((term, _)) = self.lab.committed_entry(entry.index) {
            return term == entry.term;
        }
        let has_entry = |node: &NodeView| self.durability_on(node, entry).is_some();
        let knows = |node: &NodeView| node.log.committed >= entry.index && has_entry(node);
        // A node in a later term might have received the entry from a later leader, and such a copy
        // does not count towards the quorum (Raft paper, Figure 8).
        let mut holders_in_term = self.durable_holders(entry);
        holders_in_term.retain(|id| self.node(*id).is_some_and(|node| node.term == entry.term));
        let has_quorum_in_term = |leader: &&NodeView| {
            leader.term == entry.term && self.count_voters(leader, &holders_in_term).is_quorum
        };
        self.nodes.iter().any(knows)
            || self.guarantees_hold() && self.leaders().iter().any(has_quorum_in_term)
    }

    /// Returns whether the narration may call the entry at `index` committed, given that a quorum
    /// has persisted it. The etcd view waits until the `committed` marker of a node has reached it.
    pub fn shows_commit(&self, index: Index) -> bool {
        self.depth == Depth::Paper
            || self.lab.committed().is_some_and(|committed| index <= committed)
            || self.nodes.iter().any(|node| index <= node.log.committed)
    }

    /// Returns the view's names of `Match` and `Next`.
    pub fn progress_names(&self) -> [&'static str; 2] {
        match self.depth {
            Depth::Etcd => ["Match", "Next"],
            Depth::Paper => ["matchIndex", "nextIndex"],
        }
    }

    /// Returns the last index that the view may call applied on a node.
    pub fn applied(&self, node: &NodeView) -> Index {
        match self.depth {
            Depth::Etcd => node.fully_applied(),
            Depth::Paper => node.log.machine,
        }
    }

    pub fn guarantees_hold(&self) -> bool {
        status::guarantees_hold(self.lab)
    }
}
