//! Converts the events of a timeline to trace records.
use crate::lab::Lab;
use crate::timeline::Timeline;
use cluster::event::{
    Event, LabEvent, LogEvent, MachineEvent, NetworkEvent, NodeEvent, TruncateReason,
};
use cluster::input::MessageId;
use cluster::view::EntryView;
use litemap::LiteMap;
use raft_core::{Index, MessageType, NodeId, RaftEvent, Term};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use trace::{NodeAtStart, Record, RecordKind, Trace};

impl Timeline {
    /// Returns a trace of the steps after position `from` up to and including position `to`.
    /// Positions past the end of the recorded run count as its end. Leaves the timeline at the
    /// later of the two positions.
    pub fn trace(&mut self, from: usize, to: usize) -> Trace {
        self.seek(from);
        let mut nodes = nodes_at_start(self.lab());
        let mut collector = RecordCollector::default();
        for NodeAtStart { node, term, .. } in &nodes {
            collector.terms.insert(*node, *term);
            let log = collector.logs.entry(*node).or_default();
            log.insert_entries(&self.lab().entries(*node, 1..=Index::MAX));
        }
        let to = to.min(self.len());
        while self.position() < to && self.step() {
            collector.collect_step(self);
            // An etcd test script adds nodes that already have a log, which only the header of a
            // trace can describe.
            if self.lab().is_script() {
                nodes.extend(nodes_at_start(self.lab()).into_iter().skip(nodes.len()));
            }
        }
        Trace { nodes, records: collector.records }
    }
}

/// Returns the state of every node, for the header of a trace.
fn nodes_at_start(lab: &Lab) -> Vec<NodeAtStart> {
    let nodes = lab.nodes();
    let at_start = nodes.iter().map(|node| NodeAtStart {
        node: node.id,
        up: node.up,
        term: node.term,
        vote: node.vote,
        role: node.role,
        last: node.log.last,
        commit: node.log.committed,
    });
    at_start.collect()
}

/// Builds the records of a trace step by step.
#[derive(Default)]
struct RecordCollector {
    /// The current term of each node.
    terms: LiteMap<NodeId, Term>,
    /// The log of each node, according to the records so far.
    logs: LiteMap<NodeId, RecordedLog>,
    /// The forwarded proposals that wait for `propc`. A trace has no queue for them, so it records
    /// them as received when they arrive.
    blocked: BTreeSet<MessageId>,
    records: Vec<Record>,
}

impl RecordCollector {
    /// Appends the records of the step that led to the timeline's current position.
    fn collect_step(&mut self, timeline: &Timeline) {
        let (position, ms) = (timeline.position(), timeline.lab().now_ms());
        for (at, event) in timeline.events().iter().enumerate() {
            if let Event::Node(NodeEvent::TermChanged { node, to: term, .. })
            | Event::Node(NodeEvent::RoleChanged { node, term, .. })
            | Event::Machine(MachineEvent::Restarted { node, term, .. }) = event
            {
                self.terms.insert(*node, *term);
            }
            let later = &timeline.events()[at + 1..];
            let Some((mut node, mut kind)) = self.record_kind(event, later, timeline.lab()) else {
                continue;
            };
            if let RecordKind::Send { message } = &kind
                && message.kind == MessageType::MsgTransferLeader
            {
                node = acting_node(timeline.events()).unwrap_or(node);
            }
            self.logs.entry(node).or_default().apply(node, &mut kind, timeline.lab());
            // An etcd test script has no event for the installation of a snapshot.
            let install = match kind {
                RecordKind::Restore { index, log_term } if timeline.lab().is_script() => {
                    Some(RecordKind::Install { index, log_term })
                }
                _ => None,
            };
            let term = self.terms.get(&node).copied().unwrap_or(0);
            for what in [kind].into_iter().chain(install) {
                self.records.push(Record { position, ms, node, term, what });
            }
        }
    }

    /// Works like [`to_record_kind`], but ends the message of a blocked proposal at its arrival.
    fn record_kind(
        &mut self,
        event: &Event,
        later: &[Event],
        lab: &Lab,
    ) -> Option<(NodeId, RecordKind)> {
        let is_blocked = matches!(later, [Event::Node(NodeEvent::ProposalBlocked { .. }), ..]);
        match event {
            Event::Network(NetworkEvent::Queued { message }) if is_blocked => {
                self.blocked.insert(message.id);
                Some((message.to, RecordKind::Receive { message: message.clone() }))
            }
            Event::Network(
                NetworkEvent::Delivered { message } | NetworkEvent::Lost { message, .. },
            ) if self.blocked.remove(&message.id) => None,
            _ => to_record_kind(event, later, lab),
        }
    }
}

/// The term of each entry in a node's log, according to the records so far. The node's disk can
/// still hold entries that were replaced in memory.
#[derive(Default)]
struct RecordedLog(BTreeMap<Index, Term>);

impl RecordedLog {
    /// Updates the log with a record. For a `Start` record, also fills in the entries on the node's
    /// disk that differ from the records so far.
    fn apply(&mut self, node: NodeId, kind: &mut RecordKind, lab: &Lab) {
        match kind {
            RecordKind::Append { entries } => self.insert_entries(entries),
            RecordKind::Truncate { first, .. } => drop(self.0.split_off(first)),
            RecordKind::Restore { .. } => self.0.clear(),
            RecordKind::Start { last, entries, .. } => {
                let on_disk = lab.entries(node, 1..=*last);
                let is_new = |entry: &EntryView| self.0.get(&entry.index) != Some(&entry.term);
                if let Some(from) = on_disk.iter().position(is_new) {
                    *entries = on_disk[from..].to_vec();
                    self.insert_entries(entries);
                }
                self.0.split_off(&(*last + 1));
            }
            _ => {}
        }
    }

    fn insert_entries(&mut self, entries: &[EntryView]) {
        let terms = entries.iter().map(|entry| (entry.index, entry.term));
        self.0.extend(terms);
    }
}

/// Converts an event to a node id and a record kind. Returns `None` for events that the trace
/// format does not cover.
///
/// `later` holds the remaining events of the step, and `lab` is the state after the step.
fn to_record_kind(event: &Event, later: &[Event], lab: &Lab) -> Option<(NodeId, RecordKind)> {
    let start = |node: NodeId, commit, last| {
        let view = lab.nodes().into_iter().find(|view| view.id == node);
        RecordKind::Start {
            commit,
            last,
            vote: view.map_or(0, |view| view.vote),
            entries: Vec::new(),
        }
    };
    Some(match event.clone() {
        Event::Machine(MachineEvent::Restarted { node, commit, last, .. }) => {
            (node, start(node, commit, last))
        }
        Event::Machine(MachineEvent::NodeAdded { node }) => (node, start(node, 0, 0)),
        Event::Machine(MachineEvent::Crashed { node, .. }) => (node, RecordKind::Crash),
        Event::Node(NodeEvent::TermChanged { node, .. }) => (node, RecordKind::Term),
        Event::Node(NodeEvent::RoleChanged { node, to: role, .. }) => {
            (node, RecordKind::Role { role })
        }
        Event::Node(NodeEvent::VoteCast { node, candidate, .. }) => {
            (node, RecordKind::Vote { candidate })
        }
        Event::Log(LogEvent::Appended { node, first, last }) => {
            let entries = appended_entries(node, first..=last, later, lab);
            (node, RecordKind::Append { entries })
        }
        // The `Restore` record of the snapshot already implies this truncation.
        Event::Log(LogEvent::Truncated { reason: TruncateReason::Snapshot { .. }, .. }) => {
            return None;
        }
        Event::Log(LogEvent::Truncated { node, removed, .. }) => {
            let (first, last) = (removed.first()?.index, removed.last()?.index);
            (node, RecordKind::Truncate { first, last })
        }
        Event::Log(LogEvent::Committed { node, to: index, .. }) => {
            (node, RecordKind::Commit { index })
        }
        Event::Log(LogEvent::Applied { node, index, text }) => {
            let data = text.to_string().into();
            (node, RecordKind::Apply { index, data })
        }
        Event::Log(LogEvent::Compacted { node, first, last }) => {
            (node, RecordKind::Compact { first, last })
        }
        Event::Log(LogEvent::SnapshotTaken { node, index, term: log_term, .. }) => {
            (node, RecordKind::Snapshot { index, log_term })
        }
        Event::Node(NodeEvent::Raft { node, event: RaftEvent::Restored { snapshot, .. } }) => {
            let (index, log_term) = (snapshot.index, snapshot.term);
            (node, RecordKind::Restore { index, log_term })
        }
        Event::Log(LogEvent::SnapshotInstalled { node, index, term: log_term }) => {
            (node, RecordKind::Install { index, log_term })
        }
        Event::Log(LogEvent::ConfChanged { node, index, config }) => {
            (node, RecordKind::Config { index, config })
        }
        Event::Lab(LabEvent::Violated { violation }) => {
            let (invariant, evidence) = (violation.invariant, violation.evidence);
            let kind = RecordKind::Violated { invariant, evidence };
            (0, kind)
        }
        Event::Network(NetworkEvent::Sent { message }) => {
            (message.from, RecordKind::Send { message })
        }
        Event::Network(NetworkEvent::Delivered { message }) => {
            (message.to, RecordKind::Receive { message })
        }
        Event::Network(NetworkEvent::Lost { message, reason }) => {
            (message.to, RecordKind::Lose { message, reason })
        }
        Event::Network(NetworkEvent::Duplicated { message, of, .. }) => {
            (message.from, RecordKind::Duplicate { message, of })
        }
        _ => return None,
    })
}

/// Returns the node that finished a stage in this step. This identifies the sender of a forwarded
/// `MsgTransferLeader` in an etcd test script, and before simulator version 4.
fn acting_node(events: &[Event]) -> Option<NodeId> {
    events.iter().find_map(|event| match event {
        Event::Node(NodeEvent::StageDone { node, .. }) => Some(*node),
        _ => None,
    })
}

/// Returns the entries that a node appended in `range`. They are read from its log, or from a
/// truncation in `later` if the same step removed them again.
fn appended_entries(
    node: NodeId,
    range: RangeInclusive<Index>,
    later: &[Event],
    lab: &Lab,
) -> Vec<EntryView> {
    let removed_later = later.iter().filter_map(|event| match event {
        Event::Log(LogEvent::Truncated { node: at, removed, .. }) if *at == node => Some(removed),
        _ => None,
    });
    let mut by_index: BTreeMap<Index, EntryView> = BTreeMap::new();
    let now = lab.entries(node, range.clone());
    for entry in removed_later.flatten().cloned().chain(now) {
        if range.contains(&entry.index) {
            // If an index occurs several times, the entry that was removed first is the appended
            // one.
            by_index.entry(entry.index).or_insert(entry);
        }
    }
    by_index.into_values().collect()
}
