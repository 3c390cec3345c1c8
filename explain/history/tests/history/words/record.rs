//! Every step of a run with its events and its state, and what those show of each write.

use super::pattern::Said;
use cluster::Cluster;
use cluster::event::{
    ClientEvent, Event, LabEvent, LogEvent, MachineEvent, NetworkEvent, NodeEvent,
};
use cluster::input::{Input, NodeInput, RequestId};
use cluster::view::{EntryText, HostStage, NodeView};
use narration::format::Depth;
use raft_core::{
    ConfChangeType, ConfChangeV2, ConfState, Entry, Index, MessageType, NodeId, StateType, Term,
};
use std::collections::BTreeMap;
use timeline::Timeline;

pub(crate) struct Step {
    pub input: Input,
    pub events: Vec<Event>,
    pub cluster: Cluster,
    pub nodes: Vec<NodeView>,
}

/// An entry of a write, on one node at one step.
#[derive(Clone, Copy)]
pub(crate) struct Sighting {
    pub step: usize,
    pub node: NodeId,
    pub index: Index,
    pub term: Term,
}

#[derive(Default)]
pub(crate) struct Write {
    pub request: Option<RequestId>,
    /// The step and the node of each attempt.
    pub attempts: Vec<(usize, NodeId)>,
    pub appends: Vec<Sighting>,
    /// The first commit of each of its entries.
    pub commits: Vec<Sighting>,
    /// The step in which its client has stopped waiting, and whether it has succeeded.
    pub end: Option<(usize, bool)>,
}

impl Write {
    pub(super) fn is_steady(&self) -> bool {
        self.request.is_some_and(|it| it.is_steady_write())
    }
}

#[derive(Default)]
pub(crate) struct Record {
    pub depth: Depth,
    /// Step 0 is the initial state.
    pub steps: Vec<Step>,
    /// By their names. Membership changes are among them.
    pub writes: BTreeMap<String, Write>,
    /// The first commit of every entry, with its name.
    pub commits: Vec<(Sighting, String)>,
    /// In the Paper view, an entry is committed before any node knows. This has the step from which
    /// each one is, and its name.
    pub safe_since: BTreeMap<(Index, Term), (usize, String)>,
    /// The first step with a lost disk, a rule that is off, or a violation.
    unsafe_since: Option<usize>,
    /// The step and the term of each election.
    elections: Vec<(usize, Term)>,
    /// The step at which no copy of a committed write was left.
    pub vanished: BTreeMap<String, usize>,
}

pub(super) fn change_name(change: &ConfChangeV2) -> String {
    let parts = change.changes.iter().map(|it| match it.change_type {
        ConfChangeType::ConfChangeRemoveNode => format!("remove n{}", it.node_id),
        ConfChangeType::ConfChangeAddLearnerNode => format!("make n{} a learner", it.node_id),
        ConfChangeType::ConfChangeAddNode => format!("make n{} a voter", it.node_id),
        ConfChangeType::ConfChangeUpdateNode => format!("update n{}", it.node_id),
    });
    let what = parts.reduce(|list, part| format!("{list}, {part}"));
    format!(
        "the membership change “{}”",
        what.as_deref().unwrap_or("leave the joint configuration")
    )
}

pub(super) fn name_of(entry: &Entry) -> String {
    match entry.conf_change() {
        Ok(Some(change)) => change_name(&change),
        _ => EntryText::new(entry.data.clone()).to_string(),
    }
}

impl Record {
    pub(crate) fn of(run: &Timeline, depth: Depth) -> Self {
        let mut cluster = run.origin().cluster().unwrap().clone();
        let mut record = Record { depth, ..Record::default() };
        record.add(Input::Next, Vec::new(), &cluster);
        for input in run.inputs().iter() {
            let events = cluster.apply(&input);
            record.add(input, events, &cluster);
        }
        record
    }

    fn add(&mut self, input: Input, events: Vec<Event>, cluster: &Cluster) {
        let step = self.steps.len();
        if let Input::Node(node, input) = &input {
            let name = match input {
                NodeInput::Propose { data } => Some(data.to_string()),
                NodeInput::Ask { request } => request.command().map(|it| it.to_string()),
                NodeInput::ProposeConfChange { change } => Some(change_name(change)),
                _ => None,
            };
            let write = Write { attempts: vec![(step, *node)], ..Write::default() };
            self.writes.extend(name.map(|it| (it, write)));
        }
        for event in &events {
            self.note(step, event, cluster);
        }
        self.note_fleeting_changes(step, &events);
        self.steps.push(Step {
            input,
            events,
            cluster: cluster.clone(),
            nodes: cluster.node_summaries(),
        });
        if !self.is_unsafe(step) && self.depth == Depth::Paper {
            self.note_safe_entries(step);
        }
        if self.is_unsafe(step) && self.events(step).iter().any(|it| !matches!(it, Event::Node(_)))
        {
            let said = Said::new(self, step, step, &[]);
            let is_new =
                |name: &&String| !self.vanished.contains_key(*name) && said.has_vanished(name);
            let names = Vec::from_iter(self.writes.keys().filter(is_new).cloned());
            self.vanished.extend(names.into_iter().map(|name| (name, step)));
        }
    }

    /// Notes the forwarded membership changes that a leader appends and loses within one step. The
    /// event of their removal does not have their names.
    fn note_fleeting_changes(&mut self, step: usize, events: &[Event]) {
        let removed = events.iter().flat_map(|event| match event {
            Event::Log(LogEvent::Truncated { removed, .. }) => &removed[..],
            _ => &[],
        });
        for pair in events.windows(2) {
            if let [Event::Network(NetworkEvent::Delivered { message }), appended] = pair
                && let Event::Log(LogEvent::Appended { node, first, .. }) = *appended
                && let [proposed] = message.text.message().entries.as_slice()
                && let Some(lost) = removed.clone().find(|it| it.conf_change && it.index == first)
                && message.kind == MessageType::MsgProp
                && let Some(write) = self.writes.get_mut(&name_of(proposed))
            {
                write.appends.push(Sighting { step, node, index: first, term: lost.term });
            }
        }
    }

    /// An entry that a majority has fsynced in its own term commits the whole log up to there.
    fn note_safe_entries(&mut self, at: usize) {
        let step = &self.steps[at];
        for event in &step.events {
            let Event::Node(NodeEvent::StageDone { node, stage: HostStage::WalSync, .. }) = *event
            else {
                continue;
            };
            let own = step.node(node).log;
            let log = Vec::from_iter(
                (own.first..=own.last).filter_map(|it| step.cluster.entry(node, it)),
            );
            let is_safe = |entry: &&Entry| {
                let mut holders = step.disk_holders(entry.index, entry.term);
                holders.retain(|id| step.node(*id).term == entry.term);
                self.safe_since.contains_key(&(entry.index, entry.term))
                    || step.nodes.iter().any(|it| is_majority(&it.config, &holders))
            };
            let count = log.iter().rposition(is_safe).map_or(0, |last| last + 1);
            for entry in &log[..count] {
                self.safe_since
                    .entry((entry.index, entry.term))
                    .or_insert_with(|| (at, name_of(entry)));
            }
        }
    }

    fn note(&mut self, step: usize, event: &Event, cluster: &Cluster) {
        let sightings = |node, first, last| {
            let entries = (first..=last).filter_map(move |index| cluster.entry(node, index));
            entries.map(move |it| {
                (Sighting { step, node, index: it.index, term: it.term }, name_of(it))
            })
        };
        // A leader that leaves a joint configuration by itself appends an entry without data, whose
        // name is that of a user's proposal to leave.
        let is_proposed = |it: &Sighting| {
            cluster.entry(it.node, it.index).is_some_and(|entry| !entry.data.is_empty())
        };
        match event {
            Event::Client(ClientEvent::RequestSent { request, text, node }) => {
                if request.is_steady_write() {
                    let write = Write { attempts: vec![(step, *node)], ..Write::default() };
                    self.writes.insert(text.to_string(), write);
                }
                if let Some(write) = self.writes.get_mut(&**text) {
                    write.request = Some(*request);
                }
            }
            Event::Client(ClientEvent::RequestRetried { node, text, .. }) => {
                if let Some(write) = self.writes.get_mut(&**text) {
                    write.attempts.push((step, *node));
                }
            }
            Event::Client(
                end @ (ClientEvent::RequestAnswered { text, .. }
                | ClientEvent::RequestFailed { text, .. }
                | ClientEvent::RequestUnknown { text, .. }),
            ) => {
                if let Some(write) = self.writes.get_mut(&**text) {
                    write.end = Some((step, matches!(end, ClientEvent::RequestAnswered { .. })));
                }
            }
            Event::Lab(LabEvent::RuleSet { on: false, .. } | LabEvent::Violated { .. })
            | Event::Machine(MachineEvent::DiskLost { .. }) => {
                self.unsafe_since.get_or_insert(step);
            }
            Event::Node(NodeEvent::RoleChanged { term, to: StateType::Leader, .. }) => {
                self.elections.push((step, *term));
            }
            Event::Log(LogEvent::Appended { node, first, last }) => {
                for (seen, name) in sightings(*node, *first, *last).filter(|it| is_proposed(&it.0))
                {
                    self.writes.entry(name).and_modify(|it| it.appends.push(seen));
                }
            }
            // A node that resumes can append an entry and lose it within one step.
            Event::Log(LogEvent::Truncated { node, removed, .. }) => {
                for entry in removed {
                    let seen = Sighting { step, node: *node, index: entry.index, term: entry.term };
                    let is_same = |it: &Sighting| (it.index, it.term) == (seen.index, seen.term);
                    if let Some(write) = self.writes.get_mut(&*entry.text)
                        && !write.appends.iter().any(is_same)
                    {
                        write.appends.push(seen);
                    }
                }
            }
            // A node that crashes in the same step shows its disk, and not what it has committed.
            Event::Log(LogEvent::Committed { node, from, to }) if cluster.role(*node).is_some() => {
                for (seen, name) in sightings(*node, from + 1, *to) {
                    let is_same = |(it, own): &(Sighting, String)| {
                        (it.index, it.term, own) == (seen.index, seen.term, &name)
                    };
                    if !self.commits.iter().any(is_same) {
                        if is_proposed(&seen) {
                            self.writes.entry(name.clone()).and_modify(|it| it.commits.push(seen));
                        }
                        self.commits.push((seen, name));
                    }
                }
            }
            _ => {}
        }
    }

    pub(super) fn events(&self, step: usize) -> &[Event] {
        &self.steps[step].events
    }

    pub(super) fn has_alarm(&self, step: usize) -> bool {
        self.events(step).iter().any(|it| {
            matches!(
                it,
                Event::Lab(LabEvent::Violated { .. })
                    | Event::Machine(MachineEvent::DiskLost { .. })
            )
        })
    }

    /// Returns whether a disk was lost or a rule was off up to a step.
    pub(super) fn is_unsafe(&self, until: usize) -> bool {
        self.unsafe_since.is_some_and(|step| step <= until)
    }

    /// Returns the running leader of the highest term that has had a leader.
    pub(super) fn newest_leader(&self, step: usize) -> Option<&NodeView> {
        let elected = self.elections.iter().filter(|(at, _)| *at <= step).map(|(_, term)| *term);
        // With a rule off, a cluster can return to an earlier term.
        let nodes = &self.steps[step].nodes;
        let term = elected.filter(|term| nodes.iter().any(|it| it.term >= *term)).max()?;
        nodes.iter().rfind(|it| it.up && it.role == StateType::Leader && it.term == term)
    }

    /// Returns whether the log on a running follower's disk ends like that of the newest leader.
    pub(super) fn matches_leader(&self, step: usize, node: NodeId) -> bool {
        let own = self.steps[step].node(node);
        self.newest_leader(step).is_some_and(|leader| {
            own.up
                && leader.id != node
                && own.log.last == leader.log.last
                && self.steps[step].has_synced(node, leader.log.last, leader.log.last_term)
        })
    }

    /// Returns whether a running follower's disk has all that the newest leader has committed.
    pub(super) fn has_committed_entries(&self, at: usize, node: NodeId) -> bool {
        let (step, own) = (&self.steps[at], self.steps[at].node(node));
        self.newest_leader(at).is_some_and(|leader| {
            let index = leader.log.committed;
            let term = step.cluster.entry(leader.id, index).map(|it| it.term);
            let term = term.unwrap_or(leader.log.snapshot.1);
            own.up && leader.id != node && step.has_synced(node, index, term)
        })
    }

    pub(super) fn ms(&self, step: usize) -> u64 {
        self.steps[step].cluster.now_ms()
    }
}

impl Step {
    pub(super) fn node(&self, id: NodeId) -> &NodeView {
        &self.nodes[id as usize - 1]
    }

    /// Returns the term of an entry in a node's log, or of the last one that it has compacted.
    pub(super) fn term_at(&self, id: NodeId, index: Index) -> Option<Term> {
        let (compacted, term) = self.nodes.iter().find(|it| it.id == id)?.log.snapshot;
        self.cluster.entry(id, index).map(|it| it.term).or((compacted == index).then_some(term))
    }

    pub(super) fn nodes_where(&self, test: impl Fn(&NodeView) -> bool) -> Vec<NodeId> {
        self.nodes.iter().filter(|it| test(it)).map(|it| it.id).collect()
    }

    pub(super) fn delivers(&self, from: NodeId, to: NodeId) -> bool {
        let link = self.cluster.links().into_iter().find(|it| it.from == from && it.to == to);
        link.is_none_or(|it| !it.cut && !it.held && it.loss != 1_000)
    }

    /// Returns the leader with the highest term, if it and a majority could commit an entry.
    pub(super) fn able_leader(&self) -> Option<&NodeView> {
        let leaders = self.nodes.iter().filter(|it| it.up && it.role == StateType::Leader);
        leaders.max_by_key(|it| it.term).filter(|it| self.has_quorum(it))
    }

    pub(super) fn has_quorum(&self, node: &NodeView) -> bool {
        let helpers = self.nodes_where(|it| {
            let is_healthy = it.up && !it.paused && !it.host.disk_stalled;
            is_healthy && self.delivers(node.id, it.id) && self.delivers(it.id, node.id)
        });
        helpers.contains(&node.id) && is_majority(&node.config, &helpers)
    }

    /// Returns the entries of a write in a node's log.
    pub(super) fn entries_of(&self, node: &NodeView, name: &str) -> Vec<&Entry> {
        let entries =
            (node.log.first..=node.log.last).filter_map(|at| self.cluster.entry(node.id, at));
        entries.filter(|it| !it.data.is_empty() && name_of(it) == name).collect()
    }

    pub(super) fn log_holders(&self, name: &str) -> Vec<NodeId> {
        self.nodes_where(|node| !self.entries_of(node, name).is_empty())
    }

    pub(super) fn disk_holders(&self, index: Index, term: Term) -> Vec<NodeId> {
        self.nodes_where(|node| {
            node.log.snapshot.0 >= index
                || self.cluster.synced_entry(node.id, index).is_some_and(|it| it.term == term)
        })
    }

    /// Unlike [`disk_holders`](Self::disk_holders), this leaves out a snapshot in memory.
    fn has_synced(&self, id: NodeId, index: Index, term: Term) -> bool {
        let node = self.node(id);
        match self.cluster.synced_entry(id, index) {
            Some(entry) => entry.term == term,
            None => index <= node.host.wal_synced,
        }
    }

    pub(super) fn is_on_majority(&self, seen: &Sighting) -> bool {
        let holders = self.disk_holders(seen.index, seen.term);
        self.nodes.iter().any(|node| is_majority(&node.config, &holders))
    }

    pub(super) fn is_in_message(&self, name: &str) -> bool {
        self.cluster.entries_in_transit().any(|it| name_of(it) == name)
    }

    /// Returns the nodes at which a proposal of a write waits.
    pub(super) fn blockers(&self, name: &str) -> Vec<NodeId> {
        self.nodes_where(|node| {
            self.cluster.blocked_proposals(node.id).any(|it| name_of(&it.entry) == name)
        })
    }

    /// Returns whether a message with a write has this event, such as being lost.
    pub(super) fn has_message(&self, name: &str, test: impl Fn(&NetworkEvent) -> bool) -> bool {
        self.events.iter().any(|event| match event {
            Event::Network(
                it @ (NetworkEvent::Sent { message }
                | NetworkEvent::Delivered { message }
                | NetworkEvent::Lost { message, .. }),
            ) => {
                test(it)
                    && message.text.message().entries.iter().any(|entry| name_of(entry) == name)
            }
            _ => false,
        })
    }
}

pub(super) fn is_majority(config: &ConfState, nodes: &[NodeId]) -> bool {
    let halves = [&config.voters, &config.voters_outgoing];
    !config.voters.is_empty()
        && halves.iter().filter(|it| !it.is_empty()).all(|voters| {
            let (with, without): (Vec<NodeId>, Vec<_>) =
                voters.iter().partition(|it| nodes.contains(it));
            with.len() > without.len()
        })
}
