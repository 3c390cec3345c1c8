//! Read-only views of a running script, in the simulator's view types.
use super::Interaction;
use super::env::Node;
use cluster::input::MessageId;
use cluster::observe;
use cluster::view::{
    EntryView, HostStage, HostView, Internals, MessageFields, MessageView, NodeView, ReadyView,
    StorageView,
};
use raft_core::{ConfState, Index, Message, NodeId, Storage, is_local_msg_target};
use std::ops::RangeInclusive;

impl Interaction {
    /// Returns a view of every node, in id order.
    pub fn nodes(&self) -> Vec<NodeView> {
        self.env.nodes.iter().map(node_view).collect()
    }

    /// Returns the log entries of `node` in `range`, or nothing if the node does not exist.
    pub fn cells(&self, node: NodeId, range: RangeInclusive<Index>) -> Vec<EntryView> {
        match self.env.node_index(node) {
            Ok(idx) => {
                let raw = &self.env.nodes[idx].raw;
                observe::entry_views(raw, range, |entry| raw.storage().durability(entry))
            }
            Err(_) => Vec::new(),
        }
    }

    /// Returns the contents of the `Storage` of `node`, or `None` if the node does not exist.
    pub fn storage(&self, node: NodeId) -> Option<StorageView> {
        let idx = self.env.node_index(node).ok()?;
        Some(observe::storage_view(&self.env.nodes[idx].raw))
    }

    /// Returns the messages that `node` has queued for its next `Ready`, except for vote responses
    /// and `MsgAppResp`.
    pub fn outgoing(&self, node: NodeId) -> &[Message] {
        let idx = self.env.node_index(node);
        idx.map_or(&[], |idx| self.env.nodes[idx].raw.raft().outgoing())
    }

    /// Returns the state inside `node`, or `None` if the node does not exist.
    pub fn internals(&self, node: NodeId) -> Option<Internals> {
        let node = &self.env.nodes[self.env.node_index(node).ok()?];
        let storage = node.raw.storage();
        let snapshot = storage.memory.snapshot().unwrap_or_default().id();
        let mut view = observe::internals(&node.raw, storage.memory.hard_state(), snapshot);
        // Taking a Ready changes the node, so it is taken from a copy.
        if node.raw.has_ready() && node.ready_panic().is_none() && self.failure.is_none() {
            view.ready = Some(ReadyView::from(&*node.raw.clone().ready()));
        }
        view.append_queue = node.append_work.iter().map(MessageFields::from).collect();
        view.apply_queue = node.apply_work.iter().map(MessageFields::from).collect();
        view.applied_data = Some(observe::payload_text(&storage.latest.data));
        Some(view)
    }

    /// Returns the active configuration of `node`, or `None` if the node does not exist.
    pub fn conf_state(&self, node: NodeId) -> Option<ConfState> {
        let idx = self.env.node_index(node).ok()?;
        Some(self.env.nodes[idx].raw.raft().trk().conf_state())
    }

    /// Returns the messages in flight between different nodes, in the order they were sent.
    pub fn messages(&self) -> Vec<MessageView> {
        self.env
            .queue
            .iter()
            .filter(|queued| !queued.is_local())
            .map(|queued| queued.view())
            .collect()
    }
}

fn node_view(node: &Node) -> NodeView {
    let mut view = observe::node_view(&node.raw, &node.observer);
    view.host = host_view(node);
    view
}

/// Presents a node's storage as a disk that syncs every write immediately. A `Ready` is handled in
/// one step, so only the threads for asynchronous storage writes can have pending work.
fn host_view(node: &Node) -> HostView {
    let memory = &node.raw.storage().memory;
    let last = memory.last_index().unwrap_or(0);
    let hard_state = memory.hard_state();
    let stage = |is_pending: bool, stage| is_pending.then_some(stage);
    let stages: Vec<_> = [
        stage(!node.append_work.is_empty(), HostStage::StorageAppend),
        stage(!node.apply_work.is_empty(), HostStage::Apply),
    ]
    .into_iter()
    .flatten()
    .collect();
    HostView {
        stage: stages.first().copied(),
        stages,
        outbox: node
            .append_work
            .iter()
            .flat_map(|work| &work.responses)
            .filter_map(pending_response_view)
            .collect(),
        wal_last: last,
        wal_synced: last,
        synced_hard_state: (hard_state.term, hard_state.vote, hard_state.commit),
        ..HostView::default()
    }
}

/// Returns a view of a response that waits for the append thread, or `None` if it is local.
fn pending_response_view(message: &Message) -> Option<MessageView> {
    let is_local = message.to == message.from || is_local_msg_target(message.from);
    (!is_local).then(|| observe::message_view(MessageId(0), message, 0, 0))
}
