//! A second way to find causes, for tests. It runs from step 0 without checkpoints, calls or the
//! chronicle. It compares the diagram's values after every step, and labels each message with the
//! step that added it to `msgs` or `msgsAfterAppend`.

use super::{Variable, Watch};
use cluster::event::{Event, LogEvent, MachineEvent, NetworkEvent, NodeEvent};
use cluster::input::{Input, MessageId, NodeInput};
use cluster::view::{HostStage, Internals, MessageFields, NodeView};
use raft_core::{Index, MessageType, NodeId, RaftEvent};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use timeline::Timeline;
use timeline::lab::Lab;

/// A position, and a node that acted in its step.
pub(super) type Act = (usize, NodeId);

/// A message, and the position at which it was queued.
type Labelled = (MessageFields, usize);

/// The queues and the past of one node.
#[derive(Default)]
struct Node {
    values: BTreeMap<String, (Variable, String)>,
    internals: Option<Internals>,
    msgs: Vec<Labelled>,
    msgs_after_append: Vec<Labelled>,
    /// The messages for other nodes that a Ready has taken.
    outbox: Vec<Labelled>,
    /// The messages for the node itself, for each Ready whose writes are not finished.
    own: VecDeque<Vec<usize>>,
    /// The commit index and the applied index of the running process.
    committed: Index,
    applied: Index,
    /// Each position at which the commit index rose, with its previous value.
    commits: Vec<(usize, Index)>,
    /// The position at which each proposal was blocked.
    blocked: BTreeMap<u64, usize>,
    /// The position at which the node last accepted a snapshot.
    restored: usize,
    /// The position at which a snapshot last could have become due.
    snapshot_due: usize,
}

/// Everything about a run.
#[derive(Default)]
pub(super) struct Oracle {
    /// Each change of a value, in order.
    pub changes: Vec<(usize, Watch)>,
    /// The acts that triggered something in a step. Most steps have at most one.
    pub causes: BTreeMap<Act, BTreeSet<Act>>,
    /// The position that committed the last entry which an act applied.
    pub commits: BTreeMap<Act, usize>,
    nodes: BTreeMap<NodeId, Node>,
    labels: BTreeMap<MessageId, Act>,
}

impl Oracle {
    pub(super) fn new(timeline: &Timeline) -> Self {
        let (mut oracle, mut lab) = (Oracle::default(), timeline.origin().clone());
        oracle.observe(0, &lab, &[]);
        oracle.changes.clear();
        for (position, input) in (1..).zip(timeline.inputs().iter()) {
            let events = lab.apply(&input);
            if let Input::Node(node, NodeInput::TakeSnapshot) = input {
                oracle.node(node).snapshot_due = position;
            }
            for event in &events {
                oracle.record(position, event, &events);
            }
            oracle.observe(position, &lab, &events);
        }
        oracle
    }

    fn node(&mut self, id: NodeId) -> &mut Node {
        self.nodes.entry(id).or_default()
    }

    fn add_cause(&mut self, effect: Act, cause: Act) {
        self.causes.entry(effect).or_default().insert(cause);
    }

    fn add_own_cause(&mut self, (position, node): Act, cause: usize) {
        if cause < position {
            self.add_cause((position, node), (cause, node));
        }
    }

    fn record(&mut self, position: usize, event: &Event, all: &[Event]) {
        match *event {
            Event::Node(NodeEvent::StageDone { node, stage, ref work }) => match stage {
                HostStage::Apply if work.snapshot.is_some() => {
                    let restored = self.node(node).restored;
                    self.add_own_cause((position, node), restored);
                }
                HostStage::TakeReady => self.node(node).take_ready(node),
                HostStage::Apply => self.node(node).snapshot_due = position,
                HostStage::Advance => self.finish_writes((position, node)),
                _ => {}
            },
            Event::Network(NetworkEvent::Sent { ref message }) => {
                let actor = all.iter().find_map(|event| match event {
                    Event::Node(NodeEvent::StageDone { node, .. }) => Some(*node),
                    _ => None,
                });
                let sender = actor.unwrap_or(message.from);
                let outbox = &mut self.node(sender).outbox;
                let at = outbox.iter().position(|(it, _)| *it == message.into());
                let (_, queued) = outbox.remove(at.expect("a Ready has taken the message"));
                self.labels.insert(message.id, (queued, sender));
            }
            Event::Network(NetworkEvent::Duplicated { ref message, of, .. }) => {
                self.labels.insert(message.id, self.labels[&of]);
            }
            Event::Network(NetworkEvent::Delivered { ref message }) => {
                self.add_cause((position, message.to), self.labels[&message.id]);
            }
            Event::Node(
                NodeEvent::UnreachableReported { node, peer }
                | NodeEvent::SnapshotReported { node, peer, .. },
            ) => {
                for event in all {
                    if let Event::Network(
                        NetworkEvent::Lost { message, .. } | NetworkEvent::Delivered { message },
                    ) = event
                        && (message.from, message.to) == (node, peer)
                    {
                        self.add_cause((position, node), self.labels[&message.id]);
                    }
                }
            }
            Event::Log(LogEvent::Applied { node, index, .. }) => {
                self.apply((position, node), index);
            }
            Event::Log(LogEvent::SnapshotInstalled { node, .. }) => {
                let restored = self.node(node).restored;
                self.add_own_cause((position, node), restored);
            }
            Event::Log(LogEvent::Compacted { node, .. }) => {
                let due = self.node(node).snapshot_due;
                self.add_own_cause((position, node), due);
            }
            Event::Node(NodeEvent::ProposalBlocked { node, ref proposal, .. }) => {
                self.node(node).blocked.insert(proposal.number, position);
            }
            // The cause of a forwarded proposal is its message.
            Event::Node(NodeEvent::ProposalUnblocked { node, ref proposal })
                if !matches!(all[1], Event::Network(_)) =>
            {
                let blocked = self.node(node).blocked[&proposal.number];
                self.add_own_cause((position, node), blocked);
            }
            Event::Machine(MachineEvent::Crashed { node, .. }) => {
                let node = self.node(node);
                *node = Node { values: std::mem::take(&mut node.values), ..Node::default() };
            }
            _ => {}
        }
    }

    fn apply(&mut self, act: Act, index: Index) {
        let commit = self.node(act.1).commit_of(index);
        self.add_own_cause(act, commit);
        self.commits.insert(act, commit);
    }

    /// Steps the messages that a node has sent to itself with its oldest Ready.
    fn finish_writes(&mut self, act: Act) {
        for queued in self.node(act.1).own.pop_front().unwrap_or_default() {
            self.add_own_cause(act, queued);
        }
    }

    /// Compares every node with what it was before a step.
    fn observe(&mut self, position: usize, lab: &Lab, events: &[Event]) {
        for view in lab.node_summaries() {
            let (id, values) = (view.id, values(lab, &view));
            let before = std::mem::replace(&mut self.node(id).values, values.clone());
            let gone = before.iter().filter(|(name, _)| !values.contains_key(*name));
            // raft logs `Next` between moving it back and sending from there.
            let logged = Vec::from_iter(events.iter().filter_map(|event| match event {
                Event::Node(NodeEvent::Raft {
                    node,
                    event: RaftEvent::DecreasedProgress { peer, progress, .. },
                }) if *node == id => Some((Variable::Next(*peer), progress.next.to_string())),
                _ => None,
            }));
            let new = values.iter().filter(|(name, it)| {
                before.get(*name) != Some(it)
                    || logged.iter().any(|was| was.0 == it.0 && was != *it)
            });
            let changed = gone.chain(new).map(|(_, (variable, _))| *variable);
            self.changes.extend(changed.map(|variable| (position, Watch { node: id, variable })));
            if let Some(internals) = lab.internals(id) {
                self.observe_process((position, id), &view, internals, events);
            }
        }
    }

    fn observe_process(
        &mut self,
        act: Act,
        view: &NodeView,
        internals: Internals,
        events: &[Event],
    ) {
        let (position, node) = (act.0, self.node(act.1));
        for (labelled, queue) in [
            (&mut node.msgs, &internals.msgs),
            (&mut node.msgs_after_append, &internals.msgs_after_append),
        ] {
            let new = queue[labelled.len()..].iter();
            labelled.extend(new.map(|fields| (*fields, position)));
        }
        let committed = std::mem::replace(&mut node.committed, view.log.committed);
        if view.log.committed > committed {
            node.commits.push((position, committed));
            if events.iter().any(delivers_snapshot) && internals.unstable.snapshot.is_some() {
                node.restored = position;
            }
        }
        let applied = std::mem::replace(&mut node.applied, view.log.applied);
        let appends = internals.append_queue.len();
        let Some(before) = node.internals.replace(internals) else {
            return;
        };
        if view.log.applied > applied {
            self.apply(act, view.log.applied);
        }
        if appends < before.append_queue.len() {
            self.finish_writes(act);
        }
        let mut messages = before.ready.iter().flat_map(|ready| &ready.messages);
        let passes_append = messages.any(|it| it.kind == MessageType::MsgStorageAppend)
            && events.iter().any(|event| sends(event, act.1));
        if passes_append && appends == before.append_queue.len() {
            self.node(act.1).join_last_writes();
        }
    }
}

impl Node {
    fn take_ready(&mut self, id: NodeId) {
        let ready = self.internals.as_ref().and_then(|it| it.ready.as_ref());
        let ready = ready.expect("there was a Ready to take");
        let is_append = |it: &MessageFields| it.kind == MessageType::MsgStorageAppend;
        let has_writes = ready.stages.contains(&HostStage::Advance)
            || ready.stages.is_empty()
            || ready.messages.iter().any(is_append);
        let taken = self.msgs.drain(..).chain(self.msgs_after_append.drain(..));
        let (own, others): (Vec<_>, _) = taken.partition(|(fields, _)| fields.to == id);
        self.outbox.extend(others);
        if has_writes {
            self.own.push_back(own.into_iter().map(|(_, queued)| queued).collect());
        }
    }

    /// With a group commit, the writes of the latest Ready finish together with those before.
    fn join_last_writes(&mut self) {
        let latest = self.own.pop_back().expect("a Ready had the writes");
        self.own.back_mut().expect("a job was waiting").extend(latest);
    }

    /// Returns the position at which an index was committed on this node.
    fn commit_of(&self, index: Index) -> usize {
        let commit = self.commits.iter().rfind(|(_, before)| *before < index);
        commit.expect("an applied entry is committed").0
    }
}

fn sends(event: &Event, id: NodeId) -> bool {
    matches!(event, Event::Node(NodeEvent::StageDone { node, stage: HostStage::Send, .. }) if *node == id)
}

fn delivers_snapshot(event: &Event) -> bool {
    matches!(event, Event::Network(NetworkEvent::Delivered { message }) if message.kind == MessageType::MsgSnap)
}

/// Returns the values that the diagram shows for a node, by their names.
fn values(lab: &Lab, node: &NodeView) -> BTreeMap<String, (Variable, String)> {
    let role = format!("{:?}", crate::role::role_key(node));
    let mut values = vec![
        (Variable::Role, role),
        (Variable::Term, node.term.to_string()),
        (Variable::Committed, node.log.committed.to_string()),
        (Variable::Applied, node.log.applied.to_string()),
        (Variable::LastApplied, node.log.machine.to_string()),
    ];
    values.extend((1..node.log.first).map(|index| (Variable::Entry(index), "snapshot".to_owned())));
    let entries = lab.entries(node.id, node.log.first..=node.log.last);
    values.extend(entries.iter().map(|it| (Variable::Entry(it.index), it.term.to_string())));
    for progress in &node.progress {
        let id = progress.follower;
        values.extend([
            (Variable::Match(id), progress.matched.to_string()),
            (Variable::Next(id), progress.next.to_string()),
            (Variable::State(id), progress.state.to_string()),
        ]);
    }
    let named = values.into_iter().map(|value| (format!("{:?}", value.0), value));
    named.collect()
}
