//! Read access to the nodes, the network and the clients of a cluster.
use super::Cluster;
use crate::event::Violation;
use crate::host::{Detail, Host};
use crate::input::MessageId;
use crate::invariants::Checker;
use crate::observe::storage_view;
use crate::rule::Rules;
use crate::view::{
    EntryView, Internals, LinkView, MessageView, NetworkFault, NodeView, PlacesView, ReplayView,
    RequestView, StorageView,
};
use raft_core::{ConfState, Index, Message, NodeId, ProbeStrategy, StateType};
use std::ops::RangeInclusive;

impl Cluster {
    /// Returns the number of nodes, including crashed nodes and those that are not members.
    pub fn node_count(&self) -> u64 {
        self.hosts.len() as u64
    }

    /// Returns a view of every node, in order of id.
    pub fn nodes(&self) -> Vec<NodeView> {
        self.node_views(Detail::Full)
    }

    /// Returns the target of the leadership transfer that `leader` aborted in its last call to
    /// raft, if it is still the leader. A timeout has no event, because etcd logs nothing for it.
    pub fn aborted_transferee(&self, leader: NodeId) -> Option<NodeId> {
        let host = self.hosts.iter().find(|host| host.id() == leader)?;
        host.aborted_transferee()
    }

    /// Returns whether `node` learned of a leader from `message` after it had forgotten its leader.
    /// This has no event, because etcd logs nothing for it.
    pub fn relearned_leader_from(&self, node: NodeId, message: MessageId) -> bool {
        self.existing_host(node)
            .is_ok_and(|host| host.relearned_leader_from(message))
    }

    /// Returns the index of the snapshot that `node` lost in its last crash, because it had
    /// restored the snapshot but not persisted it.
    pub fn snapshot_lost_in_crash(&self, node: NodeId) -> Option<Index> {
        self.existing_host(node).ok()?.snapshot_lost_in_crash
    }

    /// Returns the first index from which the last crash of `node` brought back entries that it had
    /// discarded, because that truncation was not fsynced.
    pub fn first_revived(&self, node: NodeId) -> Option<Index> {
        self.existing_host(node).ok()?.first_revived
    }

    /// Returns `unstable.offset` and `applied` before the last stage of `node`. No event records
    /// how `Advance` moves them.
    pub fn markers_before_stage(&self, node: NodeId) -> Option<(Index, Index)> {
        Some(self.existing_host(node).ok()?.markers_before_stage)
    }

    /// Returns the highest index that `node` had applied before any of its crashes.
    pub fn applied_before_crash(&self, node: NodeId) -> Index {
        self.existing_host(node)
            .map_or(0, |host| host.applied_before_crash)
    }

    /// Returns the highest index that the state machine of `node` has applied, even before a crash.
    pub fn highest_applied(&self, node: NodeId) -> Index {
        self.existing_host(node)
            .map_or(0, |host| host.applied().max(host.applied_before_crash))
    }

    /// Returns whether `message`, which `node` has just received, was duplicated, delayed, released
    /// or overtaken.
    pub fn was_disturbed(&self, node: NodeId, message: MessageId) -> bool {
        self.existing_host(node)
            .is_ok_and(|host| host.disturbed.contains(&message))
    }

    /// Returns the configuration that `node` used when it last crashed.
    pub fn config_at_crash(&self, node: NodeId) -> Option<&ConfState> {
        self.existing_host(node).ok()?.config_at_crash.as_deref()
    }

    /// Returns the inclusive range of the duration of an fsync on `node`, in ms.
    pub fn fsync_ms(&self, node: NodeId) -> Option<(u64, u64)> {
        Some(self.existing_host(node).ok()?.fsync_ms())
    }

    /// Returns the virtual time at which `node` ends the longest of its stages in progress, in ms.
    pub fn busy_until_ms(&self, node: NodeId) -> Option<u64> {
        self.existing_host(node).ok()?.busy_until_ms()
    }

    /// Returns the first index that the last compaction on `node` discarded. Returns `None` if the
    /// node is down, or if that compaction continues after `Advance`.
    pub fn finished_compaction_start(&self, node: NodeId) -> Option<Index> {
        self.existing_host(node).ok()?.finished_compaction_start()
    }

    /// Returns the entries of a node's log within `range`, in order. Indexes without an entry are
    /// skipped.
    pub fn entries(&self, node: NodeId, range: RangeInclusive<Index>) -> Vec<EntryView> {
        self.existing_host(node)
            .map_or_else(|_| Vec::new(), |host| host.entry_views(range))
    }

    /// Returns the contents of a node's `Storage`, or `None` if the node is down or does not exist.
    pub fn storage(&self, node: NodeId) -> Option<StorageView> {
        self.existing_host(node).ok()?.raw().map(storage_view)
    }

    /// Returns a node's `unstable`, `Storage` and WAL, with their entries within `range`.
    pub fn places(&self, node: NodeId, range: RangeInclusive<Index>) -> Option<PlacesView> {
        Some(self.existing_host(node).ok()?.places(range))
    }

    /// Returns the messages that a node has queued for its next `Ready`, except for vote responses
    /// and `MsgAppResp`. They move to the outbox when the host takes that `Ready`.
    pub fn outgoing(&self, node: NodeId) -> &[Message] {
        let raw = self.existing_host(node).ok().and_then(Host::raw);
        raw.map_or(&[], |raw| raw.raft().outgoing())
    }

    /// Iterates over the messages that a node's host has taken from raft and not passed on yet.
    /// Unlike the outbox, they include those to the node itself and those in a storage message.
    pub fn taken_messages(&self, node: NodeId) -> impl Iterator<Item = &Message> {
        self.existing_host(node)
            .into_iter()
            .flat_map(Host::taken_messages)
    }

    /// Iterates over the responses in each `MsgStorageAppend` of a node's append thread, oldest
    /// first.
    pub fn append_responses(&self, node: NodeId) -> impl Iterator<Item = &[Message]> {
        self.existing_host(node)
            .into_iter()
            .flat_map(Host::append_responses)
    }

    /// Iterates over all messages that a node has queued and not sent yet, in raft or in its host.
    pub fn queued_messages(&self, node: NodeId) -> impl Iterator<Item = &Message> {
        let raw = self.existing_host(node).ok().and_then(Host::raw);
        let after_append = raw.map_or(&[][..], |raw| raw.raft().msgs_after_append());
        self.taken_messages(node)
            .chain(self.outgoing(node))
            .chain(after_append)
    }

    /// Returns the state inside a node, or `None` if the node is down or does not exist.
    pub fn internals(&self, node: NodeId) -> Option<Internals> {
        self.existing_host(node).ok()?.internals()
    }

    /// Returns the data that a node's last restart read from its disk or, while the node is down,
    /// that the next one will read. Returns `None` if the node has never crashed.
    pub fn replay(&self, node: NodeId) -> Option<ReplayView> {
        self.existing_host(node).ok()?.replay_view()
    }

    /// Returns the configuration that a node uses, or `None` if the node is down or does not exist.
    pub fn conf_state(&self, node: NodeId) -> Option<ConfState> {
        let raw = self.existing_host(node).ok()?.raw()?;
        Some(raw.raft().trk().conf_state())
    }

    /// Returns the messages in flight, in the order of sending.
    pub fn messages(&self) -> Vec<MessageView> {
        self.network.views().collect()
    }

    /// Returns the number of messages in flight, including held ones.
    pub fn message_count(&self) -> usize {
        self.network.len()
    }

    /// Returns the id of the message at `position` in [`messages`](Self::messages).
    pub fn message_at(&self, position: usize) -> Option<MessageId> {
        self.network.id_at(position)
    }

    /// Returns a message, or `None` if it is not in flight.
    pub fn message(&self, id: MessageId) -> Option<MessageView> {
        self.network.view(id)
    }

    /// Returns the oldest message in flight that satisfies the predicate.
    pub fn first_message_where(
        &self,
        predicate: impl Fn(&MessageView) -> bool,
    ) -> Option<MessageId> {
        self.network
            .views()
            .find(|message| predicate(message))
            .map(|message| message.id)
    }

    /// Returns the role of a node, or `None` if the node is down or does not exist.
    pub fn role(&self, node: NodeId) -> Option<StateType> {
        let raw = self.existing_host(node).ok()?.raw()?;
        Some(raw.raft().state())
    }

    /// Returns the running leader with the highest term.
    pub fn leader(&self) -> Option<NodeId> {
        let leaders =
            (1..=self.node_count()).filter(|id| self.role(*id) == Some(StateType::Leader));
        leaders.max_by_key(|id| self.raft(*id).map(|raft| raft.term()))
    }

    /// Returns the invariant checker, which records committed entries and lost disks.
    pub fn checker(&self) -> &Checker {
        &self.checker
    }

    /// Returns the cut links as sorted `(from, to)` pairs.
    pub fn cuts(&self) -> Vec<(NodeId, NodeId)> {
        self.network.links.cuts().collect()
    }

    /// Returns every directed link, sorted by sender and then by receiver.
    pub fn links(&self) -> Vec<LinkView> {
        let nodes = 1..=self.hosts.len() as NodeId;
        let ends = nodes
            .clone()
            .flat_map(|from| nodes.clone().map(move |to| (from, to)));
        ends.filter(|(from, to)| from != to)
            .map(|(from, to)| self.network.links.view(from, to))
            .collect()
    }

    /// Returns everything that [`NetworkInput::Heal`](crate::input::NetworkInput::Heal) would undo:
    /// cuts, held links, held messages and changed link settings.
    pub fn network_faults(&self) -> Vec<NetworkFault> {
        self.network.faults()
    }

    /// Returns the open client requests, oldest first.
    pub fn open_requests(&self) -> Vec<RequestView> {
        self.clients.open_views()
    }

    /// Returns the number of client requests that have finished, with any outcome.
    pub fn finished_request_count(&self) -> usize {
        self.clients.finished_count()
    }

    /// Returns the `last` most recently finished requests, in the order in which they finished.
    pub fn finished_requests(&self, last: usize) -> Vec<RequestView> {
        self.clients.finished_views(last)
    }

    /// Returns the number of replies that were not fully checked for linearizability, because too
    /// many requests for their key overlapped.
    pub fn unchecked_answers(&self) -> u64 {
        self.clients.unchecked_answers()
    }

    /// Returns the keys of the [unchecked answers](Self::unchecked_answers), in order.
    pub fn unchecked_keys(&self) -> impl Iterator<Item = &str> {
        self.clients.unchecked_keys()
    }

    /// Returns the strategy that leaders use to find the last matching entry.
    pub fn probe(&self) -> ProbeStrategy {
        self.config.probe
    }

    /// Returns the rules in force. If any is off, the cluster runs a modified Raft.
    pub fn rules(&self) -> Rules {
        self.config.rules
    }

    /// Returns the seed from which all random numbers of the cluster derive.
    pub fn seed(&self) -> u64 {
        self.config.seed
    }

    /// Returns the invariant violations found so far, in order.
    pub fn violations(&self) -> &[Violation] {
        &self.violations
    }
}
