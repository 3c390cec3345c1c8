//! The application around raft, as raftexample's `raftNode` sees it.
//!
//! Readers of etcd's source see the traced methods of [`RaftNode`] in place of raftexample's, so
//! these keep its names and its order. The simulator's bookkeeping stays outside them or is folded.
//! `static/inspector/functions.*.json` says beside a line how it differs from etcd's.
use super::job::Job;
use super::node::Node;
use super::snapshots::Compaction;
use super::stages::StageOutcome;
use super::{Actor, Host, Membership};
use crate::config::HostConfig;
use crate::event::Event;
use crate::kv::Kv;
use crate::observe::Observer;
use crate::snap_store::SnapStore;
use crate::wal::Wal;
use raft_core::{Entry, Message, NodeId, RaftEvent};
use std::collections::VecDeque;
use std::sync::Arc;

/// A running process and the disk of its host, borrowed for one step.
pub(super) struct RaftNode<'a> {
    pub(super) id: NodeId,
    pub(super) config: &'a HostConfig,
    pub(super) node: Node<'a>,
    pub(super) wal: &'a mut Wal,
    pub(super) snapshotter: &'a mut SnapStore,
    pub(super) kv: &'a mut Kv,
    pub(super) conf_state: &'a mut Membership,
    pub(super) jobs: &'a mut [VecDeque<Job>; Actor::COUNT],
    pub(super) group_commit: bool,
    pub(super) compaction: &'a mut Compaction,
    pub(super) panic: &'a mut Option<Arc<str>>,
    pub(super) events: &'a mut Vec<Event>,
    /// Collects the results of a stage.
    pub(super) outcome: StageOutcome,
    observer: &'a mut Observer,
}

impl Host {
    /// Returns the application, unless the process is down or has panicked.
    pub(super) fn raft_node<'a>(&'a mut self, events: &'a mut Vec<Event>) -> Option<RaftNode<'a>> {
        let process = self.process.as_mut().filter(|_| self.panic.is_none())?;
        Some(RaftNode {
            id: self.id,
            config: &self.config,
            node: Node {
                raw: &mut process.raw,
                propc: &mut process.propc,
                advancec: &mut process.advancec,
                async_writes: process.async_writes,
            },
            wal: &mut self.wal,
            snapshotter: &mut self.snapshots,
            kv: &mut process.kv,
            conf_state: &mut process.membership,
            jobs: &mut process.jobs,
            group_commit: process.group_commit,
            compaction: &mut process.compaction,
            panic: &mut self.panic,
            events,
            outcome: StageOutcome::default(),
            observer: &mut process.observer,
        })
    }
}

impl RaftNode<'_> {
    /// Receives a message from the transport.
    #[cfg_attr(feature = "calls", traced(etcd = Process))]
    pub(super) fn process(&mut self, m: Message) {
        self.node.step(m);
    }

    pub(super) fn has_panicked(&self) -> bool {
        self.panic.is_some()
    }

    /// Emits the events of the last call to raft, keeps raft's first panic, and updates `propc`.
    /// See [`Observer::observe`].
    pub(super) fn observe(&mut self, heartbeat_from: Option<NodeId>) {
        let raw = &mut *self.node.raw;
        let durability = |entry: &Entry| self.wal.durability(entry.index, entry.term);
        self.node.propc.follow(raw.raft());
        let raft_events = raw.take_events();
        if let Some(message) = raft_events.iter().find_map(RaftEvent::panic) {
            self.panic.get_or_insert(message.into());
        }
        (self.observer).observe(raw, raft_events, heartbeat_from, durability, self.events);
    }
}
