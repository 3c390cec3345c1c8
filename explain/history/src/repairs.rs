//! Follows the repair of each follower's log until it has caught up.

use super::History;
use super::fates::Fates;
use super::happening::Happening;
use super::operation::{Fate, OperationId};
use super::replay::Step;
use cluster::event::{Event, LogEvent, MachineEvent, NetworkEvent, NodeEvent, TruncateReason};
use cluster::view::{EntryView, HostStage};
use i18n::keys::Key;
use raft_core::{EntryId, Index, NodeId, StateType};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use timeline::journal::{Fact, Rejection, Topic};

/// Entries that a follower has discarded at once.
#[derive(Clone, PartialEq)]
pub(super) struct Discard {
    /// The first and the last index.
    pub indexes: (Index, Index),
    /// The writes among them, each with its entry.
    pub writes: Vec<(OperationId, EntryId)>,
}

impl Discard {
    /// Returns each of the writes once.
    pub(super) fn ids(&self) -> Vec<OperationId> {
        BTreeSet::from_iter(self.writes.iter().map(|(id, _)| *id)).into_iter().collect()
    }
}

#[derive(Clone, Default)]
pub(super) struct CatchUp {
    pub follower: NodeId,
    /// The number of appends that it has rejected. The leader might have ignored some as stale.
    pub rejections: usize,
    /// The first of them that the journal has.
    pub rejection: Option<Arc<Rejection>>,
    /// The position at which the leader has first moved `Next` back.
    pub backoff: Option<usize>,
    /// The writes that the follower has lost in its last crash.
    pub unsynced: Vec<OperationId>,
    /// Its latest discard.
    pub discard: Option<Discard>,
}

impl CatchUp {
    /// Returns the sentence that says why the follower has first rejected an append.
    pub(super) fn reason(&self) -> Option<Key> {
        self.rejection.as_deref().map(sentences::rejection_key)
    }
}

/// The repairs in progress.
#[derive(Clone, Default)]
pub(super) struct Repairs {
    open: BTreeMap<NodeId, CatchUp>,
}

impl Repairs {
    pub(super) fn read(
        &mut self,
        step: &Step,
        fates: &Fates,
        history: &History,
        happenings: &mut Vec<Happening>,
    ) {
        for event in step.events {
            if let Event::Log(LogEvent::Truncated { node, ref removed, reason }) = *event {
                let removal = Removal { node, entries: removed, reason };
                happenings.extend(self.remove_entries(&removal, fates, history));
            }
            if let Event::Log(LogEvent::AppRejected { follower, .. }) = *event {
                self.of(follower).rejections += 1;
            }
            self.follow_faults(step, event);
        }
        self.read_journal(step);
        self.end_repairs(step, happenings);
    }

    fn read_journal(&mut self, step: &Step) {
        for repair in self.open.values_mut() {
            for fact in step.journal.of_step(Topic::Repair(repair.follower), step.position) {
                match fact {
                    Fact::Rejected(rejection) if repair.rejections > 0 => {
                        repair.rejection.get_or_insert_with(|| rejection.clone());
                    }
                    Fact::BackedOff(backoff) if backoff.next_after < backoff.next_before => {
                        repair.backoff.get_or_insert(step.position);
                    }
                    _ => {}
                }
            }
        }
    }

    /// After a fault, a node can catch up without a rejection.
    fn follow_faults(&mut self, step: &Step, event: &Event) {
        let committed = step.lab.committed().unwrap_or(0);
        // A member that starts with an empty WAL creates the entries of a bootstrap itself.
        let initial = step.lab.cluster().map_or(0, |it| it.last_bootstrap_index());
        match *event {
            Event::Machine(MachineEvent::Restarted { node, last, .. })
                if last.max(initial) < committed =>
            {
                self.of(node);
            }
            Event::Network(ref event) if restores_links(event) => {
                let nodes = step.lab.node_summaries();
                for node in nodes.iter().filter(|it| it.log.last < committed) {
                    self.of(node.id);
                }
            }
            Event::Node(NodeEvent::RoleChanged { node, to: StateType::Leader, .. }) => {
                self.open.remove(&node);
            }
            _ => {}
        }
    }

    fn remove_entries(
        &mut self,
        removal: &Removal,
        fates: &Fates,
        history: &History,
    ) -> Option<Happening> {
        let ids = removal.entries.iter().map(|it| EntryId { index: it.index, term: it.term });
        let mut entries = Vec::from_iter(ids);
        if let TruncateReason::Snapshot { index, .. } = removal.reason {
            // The snapshot has the committed entries that it replaces.
            entries.retain(|it| it.index > index || !fates.is_committed(*it));
        }
        let indexes = (entries.first()?.index, entries.last()?.index);
        let writes = entries.into_iter().filter_map(|it| Some((fates.write_in(it)?, it)));
        let writes = Vec::from_iter(writes);
        match removal.reason {
            TruncateReason::DiskLost => None,
            TruncateReason::Snapshot { .. } if writes.is_empty() => None,
            TruncateReason::Crash => {
                // A write whose last copy this was has a verdict instead.
                let is_alive = |id: &OperationId| {
                    let fate = history.operation(*id).verdicts.last().map(|it| &it.fate);
                    matches!(fate, Some(Fate::Committed { .. } | Fate::Undecided(_)))
                };
                let mut lost = Discard { indexes, writes }.ids();
                lost.retain(is_alive);
                if lost.is_empty() {
                    return None;
                }
                self.of(removal.node).unsynced.clone_from(&lost);
                Some(Happening::Unsynced(removal.node, lost))
            }
            _ => {
                let discard = Discard { indexes, writes };
                self.of(removal.node).discard = Some(discard.clone());
                Some(Happening::Discard(removal.node, discard))
            }
        }
    }

    /// A follower that has only rejected appends can have every committed entry too, so a repair
    /// ends only in a step in which the follower gains some.
    fn end_repairs(&mut self, step: &Step, happenings: &mut Vec<Happening>) {
        // Under steady writes, the newest entries are always in flight.
        let end = if status::has_load(step.lab) { Happening::KeepsUp } else { Happening::CaughtUp };
        for node in step.events.iter().filter_map(gains_entries) {
            let end = self.open.get(&node).map(|repair| end(Box::new(repair.clone())));
            if let Some(end) = end.filter(|it| it.holds_after(step, &[node])) {
                self.open.remove(&node);
                happenings.push(end);
            }
        }
    }

    fn of(&mut self, follower: NodeId) -> &mut CatchUp {
        self.open.entry(follower).or_insert_with(|| CatchUp { follower, ..CatchUp::default() })
    }
}

/// Returns the node whose log or disk an event gives entries to. In etcd's server, the state
/// machine gets a snapshot after `Storage` does.
fn gains_entries(event: &Event) -> Option<NodeId> {
    match *event {
        Event::Log(LogEvent::Appended { node, .. } | LogEvent::SnapshotInstalled { node, .. }) => {
            Some(node)
        }
        Event::Node(NodeEvent::StageDone { node, stage: HostStage::WalSync, ref work }) => {
            work.entries.map(|_| node)
        }
        Event::Node(NodeEvent::StageDone { node, stage: HostStage::Apply, ref work }) => {
            work.snapshot.map(|_| node)
        }
        _ => None,
    }
}

/// The entries that an event has removed from a log.
struct Removal<'a> {
    node: NodeId,
    entries: &'a [EntryView],
    reason: TruncateReason,
}

/// Returns whether a node can reach another one again. A partition with one group only restores.
fn restores_links(event: &NetworkEvent) -> bool {
    match event {
        NetworkEvent::Partitioned { groups } => groups.len() == 1,
        _ => matches!(event, NetworkEvent::Healed | NetworkEvent::LinkRestored { .. }),
    }
}
