//! Records which nodes and indexes a log repair is going to involve, as soon as a leader sends an
//! append that will be rejected. A diagram can then keep one layout until the repair ends.
//!
//! A scope follows from the logs at that step, and never from later steps, which might not be
//! recorded yet.
use super::{Journal, Recorder};
use crate::step_summaries::partition_point;
use cluster::Cluster;
use cluster::event::{Event, LogEvent, NetworkEvent};
use cluster::facts::Links;
use cluster::view::{EntryView, NodeView};
use raft_core::{Index, MessageType, NodeId, ProgressState, StateType, Term};
use std::sync::Arc;

/// The number of entries at the end of each log that a scope keeps.
const NEWEST_ENTRIES: Index = 8;

/// The repairs of one leader that overlap in time.
#[derive(Clone, Debug, PartialEq)]
pub struct RepairScope {
    pub leader: NodeId,
    term: Term,
    start: usize,
    /// A follower stays in this list after its own repair has ended.
    pub followers: Vec<Mismatch>,
    pub logs: Arc<LogsAtProbe>,
}

/// A follower that lacks the previous entry of an append.
#[derive(Clone, Debug, PartialEq)]
pub struct Mismatch {
    pub follower: NodeId,
    /// Whether the follower has entries that it must discard.
    pub has_conflict: bool,
    /// The last index at which its log agrees with the leader's.
    agreed: Index,
    is_open: bool,
}

/// The logs at the first append that will be rejected.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LogsAtProbe {
    /// The first and the last index of every log.
    pub bounds: Vec<(Index, Index)>,
    /// The indexes at which two logs begin to differ, or will if a stale leader appends an entry.
    pub differences: Vec<Index>,
    /// The indexes that the backoffs are going to check or to name as a hint.
    pub stops: Vec<Index>,
    /// The last few entries of every log.
    pub newest: Vec<EntryView>,
}

impl RepairScope {
    /// Returns the position at which the first repair has started.
    pub fn start(&self) -> usize {
        self.start
    }

    /// Returns the leader and the repaired followers.
    pub fn nodes(&self) -> Vec<NodeId> {
        self.followers.iter().map(|it| it.follower).chain([self.leader]).collect()
    }

    fn is_open(&self) -> bool {
        self.followers.iter().any(|it| it.is_open)
    }
}

impl Journal {
    /// Returns the scope of the repairs that are in progress at `position`, or that end there.
    pub fn repair_scope(&self, position: usize) -> Option<&Arc<RepairScope>> {
        let count = partition_point(&self.scopes, |(at, _)| *at <= position);
        let (changed_at, scope) = &self.scopes[count.checked_sub(1)?];
        let scope = scope.as_ref()?;
        (scope.is_open() || *changed_at == position).then_some(scope)
    }
}

impl Recorder<'_> {
    pub(super) fn record_repair_scope(&mut self, events: &[Event]) {
        let Some(cluster) = self.lab.cluster() else {
            return;
        };
        let before = self.journal.repair_scope(self.position).cloned();
        // Under steady writes, the entries pass too quickly for any scope.
        let after = match cluster.load() {
            Some(_) => None,
            None => next_scope(cluster, before.as_deref(), events, self.position),
        };
        if after.as_ref() != before.as_deref() {
            self.journal.scopes.push_back((self.position, after.map(Arc::new)));
        }
    }
}

/// An append whose previous entry, at `index`, a follower lacks or has lacked.
#[derive(Clone, Copy)]
struct Check {
    leader: NodeId,
    follower: NodeId,
    index: Index,
}

/// Returns the scope after a step with these events. There is none if no repair is open and no
/// check fails, if there is no leader, or if the checks that fail are not those of the latest
/// leader with a follower that it reaches.
fn next_scope(
    cluster: &Cluster,
    open: Option<&RepairScope>,
    events: &[Event],
    position: usize,
) -> Option<RepairScope> {
    let checks = Vec::from_iter(events.iter().filter_map(|it| failing_check(cluster, it)));
    if checks.is_empty() && open.is_none() {
        return None;
    }
    let nodes = cluster.node_summaries();
    let leader = cluster::facts::leader(&nodes)?;
    let repairs =
        Repairs { cluster, nodes: &nodes, leader, reached: reached(cluster, &nodes, leader) };
    let mut checks = checks
        .into_iter()
        .filter(|it| it.leader == leader.id && repairs.reached.contains(&it.follower));
    let mut scope = match open.filter(|it| (it.leader, it.term) == (leader.id, leader.term)) {
        Some(scope) => scope.clone(),
        None => repairs.start(checks.next()?, position),
    };
    for check in checks {
        match scope.followers.iter_mut().find(|it| it.follower == check.follower) {
            Some(known) if known.is_open => {}
            Some(known) => {
                *known = Mismatch { has_conflict: known.has_conflict, ..repairs.mismatch(check) }
            }
            None => scope.followers.push(repairs.mismatch(check)),
        }
    }
    for mismatch in &mut scope.followers {
        mismatch.is_open &= !repairs.has_ended(mismatch);
    }
    Some(scope)
}

/// Returns the check that an event shows to have failed, or to be about to fail. A rejection cannot
/// be foreseen if an earlier append is lost or overtaken later.
fn failing_check(cluster: &Cluster, event: &Event) -> Option<Check> {
    match *event {
        Event::Network(NetworkEvent::Sent { ref message })
            if message.kind == MessageType::MsgApp =>
        {
            let check = Check { leader: message.from, follower: message.to, index: message.index };
            // This test is cheap, but a pipelined append passes it too.
            if fails(cluster, check) {
                next_failing_check(cluster, check.leader, check.follower)
            } else {
                None
            }
        }
        Event::Log(
            LogEvent::AppRejected { leader, follower, index, .. }
            | LogEvent::RejectHandled { leader, follower, rejected: index, stale: false, .. },
        ) => Some(Check { leader, follower, index }),
        _ => None,
    }
}

/// Returns the check of the next append that a follower receives from a leader, if it will fail.
fn next_failing_check(cluster: &Cluster, leader: NodeId, follower: NodeId) -> Option<Check> {
    let progress = cluster.raft(leader)?.trk().progress().get(follower)?;
    if progress.state == ProgressState::Snapshot {
        return None;
    }
    let append = (MessageType::MsgApp, leader, follower);
    let in_flight = cluster.first_message_where(|it| (it.kind, it.from, it.to) == append);
    let queued = cluster.queued_messages(leader).find(|it| (it.msg_type, it.from, it.to) == append);
    let index = match (in_flight, queued) {
        (Some(id), _) => cluster.message(id)?.index,
        (None, Some(message)) => message.index,
        (None, None) => progress.next.saturating_sub(1),
    };
    let check = Check { leader, follower, index };
    fails(cluster, check).then_some(check)
}

fn fails(cluster: &Cluster, Check { leader, follower, index }: Check) -> bool {
    let Some((leader, follower)) = cluster.raft(leader).zip(cluster.raft(follower)) else {
        return false;
    };
    let is_checked = index >= follower.log().committed();
    is_checked && leader.log().term(index).is_ok_and(|term| follower.log().term(index) != Ok(term))
}

/// Returns the nodes that can receive a leader's append and respond to it.
fn reached(cluster: &Cluster, nodes: &[NodeView], leader: &NodeView) -> Vec<NodeId> {
    let links = Links::of(&cluster.links());
    let is_reached = |node: &&NodeView| {
        node.id != leader.id && node.term <= leader.term && links.can_respond(node, leader)
    };
    nodes.iter().filter(is_reached).map(|node| node.id).collect()
}

/// The state from which the repairs of the latest leader are foreseen.
struct Repairs<'a> {
    cluster: &'a Cluster,
    nodes: &'a [NodeView],
    leader: &'a NodeView,
    reached: Vec<NodeId>,
}

impl Repairs<'_> {
    /// Includes the followers whose probes are still to come, so that those change nothing.
    fn start(&self, first: Check, position: usize) -> RepairScope {
        let others = self.reached.iter().filter(|id| **id != first.follower);
        let mut checks = vec![first];
        checks.extend(others.filter_map(|id| next_failing_check(self.cluster, first.leader, *id)));
        let newest = |node: &NodeView| {
            let first = node.log.last.saturating_sub(NEWEST_ENTRIES) + 1;
            self.cluster.entries(node.id, first..=node.log.last)
        };
        let logs = LogsAtProbe {
            bounds: self.nodes.iter().map(|node| (node.log.first, node.log.last)).collect(),
            differences: self.differences(),
            stops: checks.iter().flat_map(|check| self.stops(*check)).collect(),
            newest: self.nodes.iter().flat_map(newest).collect(),
        };
        RepairScope {
            leader: self.leader.id,
            term: self.leader.term,
            start: position,
            followers: checks.iter().map(|check| self.mismatch(*check)).collect(),
            logs: Arc::new(logs),
        }
    }

    fn mismatch(&self, check: Check) -> Mismatch {
        let follower = self.nodes.iter().find(|node| node.id == check.follower);
        Mismatch {
            follower: check.follower,
            has_conflict: follower
                .is_some_and(|it| self.first_difference(self.leader, it).is_some()),
            agreed: self.stops(check).pop().unwrap_or(0),
            is_open: true,
        }
    }

    /// Returns each checked index of a backoff with its hint, and finally the one that passes.
    fn stops(&self, check: Check) -> Vec<Index> {
        let mut stops = vec![check.index];
        for round in self.cluster.backoff(check.leader, check.follower, check.index) {
            if round.hint > 0 {
                stops.push(round.hint);
            }
            stops.push(round.next_check);
        }
        stops
    }

    fn has_ended(&self, mismatch: &Mismatch) -> bool {
        let progress = self.leader.progress.iter().find(|it| it.follower == mismatch.follower);
        let goal = (mismatch.agreed + 1).min(self.leader.log.last);
        !self.reached.contains(&mismatch.follower)
            || progress.is_none_or(|it| it.state == ProgressState::Replicate && it.matched >= goal)
    }

    fn differences(&self) -> Vec<Index> {
        let mut indexes = Vec::new();
        for (at, node) in self.nodes.iter().enumerate() {
            indexes
                .extend(self.nodes[..at].iter().filter_map(|it| self.first_difference(node, it)));
            if node.role == StateType::Leader && node.term < self.leader.term {
                indexes.push(node.log.last + 1);
            }
        }
        indexes
    }

    /// Logs that agree at an index also agree before it, so this searches from their common end.
    fn first_difference(&self, a: &NodeView, b: &NodeView) -> Option<Index> {
        let term = |node: &NodeView, index| self.cluster.entry(node.id, index).map(|it| it.term);
        let common = a.log.first.max(b.log.first)..=a.log.last.min(b.log.last);
        common.rev().take_while(|index| term(a, *index) != term(b, *index)).last()
    }
}
