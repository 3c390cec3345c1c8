//! An oracle that tracks every log and disk independently of the narration, and knows that an entry
//! is committed before any node does.

mod history;
mod names;
mod requests;
mod tracking;

use cluster::event::{
    ClientEvent, Event, LogEvent, MachineEvent, NetworkEvent, NodeEvent, TruncateReason,
};
use cluster::input::{Input, NetworkInput, NodeInput, RequestId};
use cluster::view::{Durability, EntryView, HostStage, MessageFields, MessageView, NodeView};
use history::History;
pub(crate) use history::{NodeHistory, Sent};
pub(crate) use names::Name;
use raft_core::calls::{self, Call};
use raft_core::{ConfChangeType, ConfState, Index, NodeId, Rule, StateType, Term};
use requests::RequestEntries;
pub(crate) use requests::{forwarded_request, request_name};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::mem;
use std::sync::Arc;
use timeline::lab::Lab;

/// The number of steps within which an unhindered node sends a message that it has queued.
pub(crate) const MAX_STEPS_TO_SEND: usize = 500;

/// The index and term that identify an entry.
pub(crate) type EntryId = (Index, Term);

/// Returns the incoming and outgoing voters that satisfy `test`.
pub(crate) fn voters(config: &ConfState, test: impl Fn(NodeId) -> bool) -> BTreeSet<NodeId> {
    let all = config.voters.iter().chain(&config.voters_outgoing);
    all.copied().filter(|id| test(*id)).collect()
}

/// Returns whether `event` hands a message or a proposal to a node.
pub(crate) fn is_input(event: &Event) -> bool {
    matches!(
        event,
        Event::Network(NetworkEvent::Delivered { .. })
            | Event::Node(
                NodeEvent::Proposed { .. }
                    | NodeEvent::ProposalDropped { .. }
                    | NodeEvent::ProposalBlocked { .. }
            )
    )
}

/// The term of an entry, and the term in which a node received it.
#[derive(PartialEq)]
struct Receipt {
    entry_term: Term,
    received_in: Term,
}

/// A simulator, and the facts about its run that sentences are judged by.
pub(crate) struct Oracle {
    pub lab: Lab,
    /// The simulator before the first input.
    start: Lab,
    /// The inputs so far.
    inputs: Vec<Input>,
    pub history: History,
    pub requests: RequestEntries,
    /// The events of the last step.
    pub events: Vec<Event>,
    /// The calls of the last step.
    pub calls: Vec<Call>,
    /// Whether a node handled several messages or requests in the last step.
    pub handles_several_inputs: bool,
    /// The number of client requests that ended in the last step.
    pub ended_request_count: usize,
    /// The term and the vote that each node had in memory when it last crashed.
    pub at_crash: BTreeMap<NodeId, (Term, NodeId)>,
    /// The entries that each node has acknowledged without persisting them, since its last crash.
    pub acknowledged_early: BTreeSet<(NodeId, EntryId)>,
    /// The nodes that have been isolated at any step.
    pub once_isolated: BTreeSet<NodeId>,
    /// The entries that each node has ever discarded for a conflict.
    pub discarded: BTreeSet<(NodeId, EntryId)>,
    /// The sender, the receiver and the entries of each lost message that had any.
    pub lost_entries: BTreeSet<(NodeId, NodeId, (Index, Index))>,
    /// Whether each node writes asynchronously. It reads that setting when it starts.
    pub writes_asynchronously: BTreeMap<NodeId, bool>,
    pub nodes: Vec<NodeView>,
    /// The nodes before the last step.
    before: Vec<NodeView>,
    logs: BTreeMap<NodeId, Vec<EntryView>>,
    /// The previous contents of the logs that the last step changed.
    replaced: Vec<EntryView>,
    /// When each node received each of its entries.
    receipts: BTreeMap<(NodeId, Index), Receipt>,
    /// The leader of each term, and its configuration.
    pub leaders: BTreeMap<Term, (NodeId, ConfState)>,
    /// The log of each term's leader when it was elected, without the compacted entries.
    elected_logs: BTreeMap<Term, Vec<EntryId>>,
    /// The term and data of each committed entry, whether or not a node knows that it is committed.
    pub committed: BTreeMap<Index, (Term, Arc<str>)>,
    /// The number of commits that the simulator saw but the oracle missed. It is 0 while all of
    /// Raft's rules hold.
    pub missed_commits: u64,
    /// Whether no rule has been disabled and no disk has been lost so far.
    pub is_unmodified: bool,
}

impl Oracle {
    pub(crate) fn new(lab: Lab) -> Self {
        let mut oracle = Oracle {
            events: Vec::new(),
            calls: Vec::new(),
            handles_several_inputs: false,
            ended_request_count: 0,
            at_crash: BTreeMap::new(),
            acknowledged_early: BTreeSet::new(),
            once_isolated: BTreeSet::new(),
            discarded: BTreeSet::new(),
            lost_entries: BTreeSet::new(),
            writes_asynchronously: BTreeMap::new(),
            nodes: lab.nodes(),
            before: Vec::new(),
            start: lab.clone(),
            inputs: Vec::new(),
            history: History::starting_with(&lab),
            requests: RequestEntries::default(),
            lab,
            logs: BTreeMap::new(),
            replaced: Vec::new(),
            receipts: BTreeMap::new(),
            leaders: BTreeMap::new(),
            elected_logs: BTreeMap::new(),
            committed: BTreeMap::new(),
            missed_commits: 0,
            is_unmodified: true,
        };
        oracle.update();
        oracle.before = oracle.nodes.clone();
        oracle
    }

    /// Applies an input to the simulator, and updates the oracle's facts for that step.
    pub(crate) fn apply(&mut self, input: &Input) {
        let setting = self.lab.config().is_some_and(|it| it.async_writes);
        for node in &self.nodes {
            let known = self.writes_asynchronously.entry(node.id).or_insert(setting);
            *known = if node.up { *known } else { setting };
        }
        (self.events, self.calls) = calls::record(|| self.lab.apply(input));
        self.history.record_step(&self.events);
        self.forget_removed_members();
        self.handles_several_inputs = self.events.iter().filter(|it| is_input(it)).count() > 1;
        self.ended_request_count = self.ended_requests().count();
        for event in &self.events {
            if let Event::Network(NetworkEvent::Lost { message, .. }) = event {
                self.lost_entries.extend(message.entries.map(|it| (message.from, message.to, it)));
            }
            if let Event::Machine(MachineEvent::Crashed { node, was, .. }) = event {
                self.at_crash.insert(*node, (was.term, was.vote));
            }
            if let Event::Log(LogEvent::Truncated { node, removed, reason }) = event
                && matches!(reason, TruncateReason::Conflict { .. })
            {
                self.discarded.extend(removed.iter().map(|it| (*node, (it.index, it.term))));
            }
        }
        self.before = mem::replace(&mut self.nodes, self.lab.nodes());
        self.once_isolated.extend(self.nodes.iter().filter(|it| it.isolated).map(|it| it.id));
        self.replaced.clear();
        self.inputs.push(input.clone());
        self.requests.update(&self.lab, &self.events);
        self.is_unmodified &=
            self.lab.rules().all_hold() && self.lab.nodes_without_disk().is_empty();
        self.update();
        self.update_early_acknowledgements();
    }

    /// One change can remove a member and add it again, which the configuration does not show. Its
    /// leader then knows nothing about it, unless it has stayed an outgoing voter.
    fn forget_removed_members(&mut self) {
        for event in &self.events {
            let Event::Log(LogEvent::ConfChanged { node, index, config }) = event else {
                continue;
            };
            let entry = self.lab.cluster().and_then(|it| it.entry(*node, *index));
            let change = entry.and_then(|it| it.conf_change().ok()?).unwrap_or_default();
            let is_removed = |id| {
                let removal = (ConfChangeType::ConfChangeRemoveNode, id);
                change.changes.iter().any(|it| (it.change_type, it.node_id) == removal)
            };
            let keeps = |id| id == *node || !is_removed(id) || config.voters_outgoing.contains(&id);
            self.history.nodes.entry(*node).or_default().keep_members(keeps);
        }
    }

    /// Returns whether `input` is among the inputs so far.
    pub(crate) fn has_applied(&self, input: &Input) -> bool {
        self.inputs.contains(input)
    }

    /// Returns the input of the last step.
    pub(crate) fn input(&self) -> &Input {
        self.inputs.last().unwrap_or(&Input::Next)
    }

    /// Lets a clone of the simulator run for `ms` without user input, and returns whether `test`
    /// holds after any step.
    pub(crate) fn happens_within(
        &self,
        ms: u64,
        mut test: impl FnMut(&Lab, &[Event]) -> bool,
    ) -> bool {
        let mut lab = self.lab.clone();
        lab.apply(&Input::SetClock { on: true });
        let end = lab.now_ms() + ms;
        while lab.peek().is_some_and(|due| due <= end) {
            let events = lab.apply(&Input::Next);
            if test(&lab, &events) {
                return true;
            }
        }
        false
    }

    /// Replays the run after the inputs `first`, leaving out the inputs that fail `keep`.
    pub(crate) fn replay(&self, first: &[Input], keep: impl Fn(&Input) -> bool) -> Lab {
        let mut lab = self.start.clone();
        for input in first.iter().chain(self.inputs.iter().filter(|input| keep(input))) {
            lab.apply(input);
        }
        lab
    }

    pub(crate) fn node(&self, id: NodeId) -> Option<&NodeView> {
        self.nodes.iter().find(|node| node.id == id)
    }

    /// Returns a node's state before the last step.
    pub(crate) fn node_before(&self, id: NodeId) -> Option<&NodeView> {
        self.before.iter().find(|node| node.id == id)
    }

    /// Returns the running leader with the highest term.
    pub(crate) fn leader(&self) -> Option<&NodeView> {
        let leaders = self.nodes.iter().filter(|n| n.up && n.role == StateType::Leader);
        leaders.rev().max_by_key(|node| node.term)
    }

    /// Returns the configuration of the running leader with the highest term, or else of the node
    /// that has applied the most entries. Running nodes are preferred.
    pub(crate) fn config(&self) -> &ConfState {
        let nodes = self.nodes.iter();
        let furthest = nodes.min_by_key(|node| (!node.up, Reverse(node.log.machine)));
        &self.leader().or(furthest).expect("a cluster has at least one node").config
    }

    /// Returns whether the voters that satisfy `test` form a quorum under the enabled rules.
    pub(crate) fn is_quorum(&self, config: &ConfState, test: impl Fn(NodeId) -> bool) -> bool {
        let rules = self.lab.rules().raft();
        let enough = |voters: &[NodeId]| {
            let yes = voters.iter().filter(|id| test(**id)).count();
            let may_be_half = !rules.holds(Rule::QuorumSize) && yes > 0;
            2 * yes > voters.len() || may_be_half && 2 * yes + 1 >= voters.len()
        };
        let old = &config.voters_outgoing;
        enough(&config.voters) && (old.is_empty() || !rules.holds(Rule::JointQuorum) || enough(old))
    }

    /// Returns whether no new message on a link arrives by itself.
    pub(crate) fn is_blocked(&self, from: NodeId, to: NodeId) -> bool {
        let link = self.lab.links().into_iter().find(|it| (it.from, it.to) == (from, to));
        link.is_some_and(|it| it.cut || it.held || it.loss == 1_000)
    }

    /// Returns whether `other` could respond to a message from `node`.
    pub(crate) fn can_respond(&self, node: &NodeView, other: NodeId) -> bool {
        let is_cut = self.is_blocked(node.id, other) || self.is_blocked(other, node.id);
        let history = |id| self.history.nodes.get(&id);
        history(node.id).is_some_and(|node| !node.is_down)
            && !is_cut
            && history(other).is_some_and(|other| !other.is_down && !other.is_paused)
    }

    pub(crate) fn reaches_quorum(&self, node: &NodeView) -> bool {
        self.is_quorum(&node.config, |id| self.can_respond(node, id))
    }

    pub(crate) fn entry_at(&self, node: NodeId, index: Index) -> Option<&EntryView> {
        let log = self.logs.get(&node)?;
        log.get(index.checked_sub(log.first()?.index)? as usize)
    }

    /// Returns the index of a node's last entry, or else of its last snapshot.
    pub(crate) fn last_index(&self, node: NodeId) -> Index {
        let last = self.logs.get(&node).and_then(|log| log.last());
        let snapshot = || self.history.nodes.get(&node)?.snapshots.last().copied();
        last.map(|it| it.index).or_else(snapshot).unwrap_or(0)
    }

    /// Returns whether a node's last snapshot lets it discard entries after `last`.
    pub(crate) fn will_compact(&self, node: NodeId, last: Index) -> bool {
        let kept = self.lab.config().map_or(0, |it| it.snapshot_keep);
        self.history.nodes[&node].snapshots.last() > Some(&(last + kept))
    }

    /// Returns whether `node` sends a message that satisfies `test` without receiving another
    /// one, once nothing stops its process or its disk. A node that panics first counts as well.
    pub(crate) fn has_queued(&self, node: NodeId, test: impl Fn(&MessageView) -> bool) -> bool {
        // An armed crash cannot be cancelled, so it is moved to a rare stage, or else to another.
        let rare_stages = [HostStage::SnapSave, HostStage::SnapRecord, HostStage::Respond];
        rare_stages.into_iter().any(|stage| {
            let mut lab = self.lab.clone();
            let preparation = [
                Input::SetClock { on: true },
                Input::Network(NetworkInput::Isolate { node }),
                Input::Node(node, NodeInput::CrashAfter { stage }),
                Input::Node(node, NodeInput::Resume),
                Input::Node(node, NodeInput::StallDisk { on: false }),
            ];
            let steps = std::iter::repeat_n(Input::Next, MAX_STEPS_TO_SEND);
            let inputs = preparation.into_iter().chain(steps);
            inputs.flat_map(|input| lab.apply(&input)).any(|event| {
                matches!(&event, Event::Network(NetworkEvent::Sent { message })
                    if message.from == node && test(message))
                    || matches!(event, Event::Machine(MachineEvent::Panicked { node: id, .. }) if id == node)
            })
        })
    }

    /// Returns the fields of the messages in the queues of raft and of the host of `node`.
    pub(crate) fn queues(&self, node: NodeId) -> Vec<MessageFields> {
        let taken = self.lab.cluster().into_iter().flat_map(|it| it.taken_messages(node));
        let in_raft = self.lab.internals(node).into_iter();
        let in_raft = in_raft.flat_map(|it| it.msgs.into_iter().chain(it.msgs_after_append));
        taken.map(MessageFields::from).chain(in_raft).collect()
    }

    /// Returns the entry if the node's log has it with this index and term.
    pub(crate) fn entry(&self, node: NodeId, (index, term): EntryId) -> Option<&EntryView> {
        self.entry_at(node, index).filter(|view| view.term == term)
    }

    /// Returns whether the entry is committed and the node holds it only as part of its snapshot.
    fn in_snapshot(&self, node: NodeId, entry: EntryId) -> bool {
        let covers = self.node(node).is_some_and(|n| n.log.snapshot.0 >= entry.0);
        covers && self.entry_at(node, entry.0).is_none() && self.is_committed(entry)
    }

    /// Returns whether a node has the entry in its log or its snapshot.
    pub(crate) fn has_entry(&self, node: NodeId, entry: EntryId) -> bool {
        self.entry(node, entry).is_some() || self.in_snapshot(node, entry)
    }

    /// Returns whether a node has persisted the entry in its log or its snapshot.
    pub(crate) fn has_persisted(&self, node: NodeId, entry: EntryId) -> bool {
        let view = self.entry(node, entry);
        view.is_some_and(|view| view.durability == Durability::Stored)
            || self.in_snapshot(node, entry)
    }

    /// Returns whether a node got its copy of the entry in a later term than the entry's own.
    pub(crate) fn has_late_copy(&self, node: NodeId, (index, term): EntryId) -> bool {
        let receipt = self.receipts.get(&(node, index));
        receipt.is_some_and(|it| it.entry_term == term && it.received_in > term)
    }

    pub(crate) fn is_committed(&self, (index, term): EntryId) -> bool {
        if !self.is_unmodified {
            // Without Raft's guarantees, the committed entry is the one that a node first
            // committed.
            return self.lab.committed_entry(index).is_some_and(|first| first.0 == term);
        }
        self.committed.get(&index).is_some_and(|(chosen, _)| *chosen == term)
    }

    /// Returns whether the leader of every later term had the entry, or had compacted its index.
    pub(crate) fn is_in_later_leaders(&self, entry: EntryId) -> bool {
        let mut logs = self.elected_logs.range(entry.1 + 1..).map(|(_, log)| log);
        logs.all(|log| log.contains(&entry) || log.first().is_none_or(|first| first.0 > entry.0))
    }

    /// Iterates over the client requests that ended in the last step.
    pub(crate) fn ended_requests(&self) -> impl Iterator<Item = RequestId> {
        self.events.iter().filter_map(|event| match event {
            Event::Client(
                ClientEvent::RequestAnswered { request, .. }
                | ClientEvent::RequestFailed { request, .. }
                | ClientEvent::RequestUnknown { request, .. },
            ) => Some(*request),
            _ => None,
        })
    }

    /// Iterates over the messages that were delivered in the last step.
    pub(crate) fn delivered_messages(&self) -> impl Iterator<Item = &MessageView> {
        self.events.iter().filter_map(|event| match event {
            Event::Network(NetworkEvent::Delivered { message }) => Some(message),
            _ => None,
        })
    }

    /// Iterates over the entries that the last step removed from the log of `node`.
    pub(crate) fn removed_from(&self, node: NodeId) -> impl Iterator<Item = &EntryView> {
        self.events.iter().flat_map(move |event| match event {
            Event::Log(LogEvent::Truncated { node: at, removed, .. }) if *at == node => {
                &removed[..]
            }
            _ => &[],
        })
    }
}
