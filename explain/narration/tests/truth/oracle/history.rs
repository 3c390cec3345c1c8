//! What the events of a run say about each node and message. Apart from the first state, nothing
//! here comes from the views that the narration reads.

use cluster::HostKind;
use cluster::event::{ClientEvent, Event, LogEvent, MachineEvent, NetworkEvent, NodeEvent};
use cluster::input::{MessageId, RequestId};
use cluster::view::{HostStage, MessageView, NodeView, ProgressView};
use raft_core::tracker::TrackerConfig;
use raft_core::{ConfState, Index, MessageType, NodeId, RaftEvent, StateType, Term};
use std::collections::{BTreeMap, BTreeSet};
use timeline::lab::Lab;

/// What a node has done so far.
#[derive(Clone, Default)]
pub(crate) struct NodeHistory {
    pub is_down: bool,
    pub is_paused: bool,
    pub is_stalled: bool,
    pub armed_crash: Option<HostStage>,
    pub role: StateType,
    pub term: Term,
    pub commit: Index,
    /// The last index that the state machine has applied.
    pub applied: Index,
    pub config: ConfState,
    /// The index of the last membership change that the node has applied.
    pub last_change: Index,
    /// Whether it has ever applied a change after which it was not a member.
    pub was_removed: bool,
    /// The indexes of the snapshots that it has taken or installed.
    pub snapshots: BTreeSet<Index>,
    /// The index of the last snapshot that it has installed.
    pub installed: Index,
    /// The first indexes of its compactions since it last replaced its log.
    pub compaction_starts: BTreeSet<Index>,
    /// The receiver and index of each snapshot that raft has queued, in any term.
    pub queued_snapshots: BTreeSet<(NodeId, Index)>,
    /// The number of ticks since its role or term last changed.
    pub ticks_in_role: u64,
    /// The responses that it has counted in its current election.
    pub votes: BTreeMap<NodeId, bool>,
    /// As a leader: the highest index that each member has acknowledged.
    pub acknowledged: BTreeMap<NodeId, Index>,
    /// As a leader: the value of `ticks_in_role` at the last response of each member.
    pub last_responses: BTreeMap<NodeId, u64>,
    /// As a leader: the snapshot whose outcome it awaits from each follower.
    pub awaited_snapshots: BTreeMap<NodeId, Index>,
    /// As a leader: the last reported change of each `Progress`.
    pub rows: BTreeMap<NodeId, ProgressView>,
    /// The position of its last crash.
    pub crashed_at: usize,
    /// The highest index that it had applied before any crash.
    pub applied_before_crash: Index,
    /// The commit index and the configuration at its last crash.
    pub at_crash: Option<(Index, ConfState)>,
}

impl NodeHistory {
    pub(crate) fn leads(&self) -> bool {
        !self.is_down && self.role == StateType::Leader
    }

    pub(crate) fn acknowledged_by(&self, member: NodeId) -> Index {
        self.acknowledged.get(&member).copied().unwrap_or(0)
    }

    pub(crate) fn has_member(&self, id: NodeId) -> bool {
        let config = &self.config;
        let groups = [&config.voters, &config.voters_outgoing, &config.learners];
        groups.iter().any(|group| group.contains(&id))
    }

    fn start_role(&mut self, role: StateType, term: Term) {
        (self.role, self.term, self.ticks_in_role) = (role, term, 0);
        self.votes.clear();
        self.keep_members(|_| false);
    }

    /// Forgets what a leader knew about the nodes that fail `keep`.
    pub(super) fn keep_members(&mut self, keep: impl Fn(NodeId) -> bool) {
        self.acknowledged.retain(|id, _| keep(*id));
        self.last_responses.retain(|id, _| keep(*id));
        self.awaited_snapshots.retain(|id, _| keep(*id));
        self.rows.retain(|id, _| keep(*id));
    }

    fn receive(&mut self, message: &MessageView) {
        let is_response =
            matches!(message.kind, MessageType::MsgAppResp | MessageType::MsgHeartbeatResp);
        let is_current = self.leads() && message.term == self.term;
        if !(is_response && is_current && self.has_member(message.from)) {
            return;
        }
        self.last_responses.insert(message.from, self.ticks_in_role);
        if message.kind == MessageType::MsgAppResp && !message.reject {
            let index = self.acknowledged_by(message.from).max(message.index);
            self.acknowledged.insert(message.from, index);
        }
    }

    fn log(&mut self, line: &RaftEvent) {
        match *line {
            RaftEvent::NewRaft { applied, .. } => self.applied = applied,
            RaftEvent::BecameFollower { term, .. } => self.start_role(StateType::Follower, term),
            RaftEvent::BecameCandidate { term, .. } => self.start_role(StateType::Candidate, term),
            RaftEvent::BecameLeader { term, .. } => self.start_role(StateType::Leader, term),
            RaftEvent::BecamePreCandidate { .. } => {
                self.role = StateType::PreCandidate;
                self.votes.clear();
            }
            RaftEvent::ReceivedVote { from, granted, .. } => {
                self.votes.entry(from).or_insert(granted);
            }
            RaftEvent::SwitchedConfig { ref config, .. } => {
                self.config = members(config);
                let known = self.clone();
                self.keep_members(|id| known.has_member(id));
            }
            RaftEvent::SentSnapshot { to, snapshot, .. } => {
                self.queued_snapshots.insert((to, snapshot.index));
                self.awaited_snapshots.insert(to, snapshot.index);
            }
            RaftEvent::SnapshotReported { to, .. }
            | RaftEvent::RecoveredFromSnapshot { to, .. } => {
                self.awaited_snapshots.remove(&to);
            }
            _ => {}
        }
    }
}

fn members(config: &TrackerConfig) -> ConfState {
    ConfState {
        voters: config.voters.incoming.iter().collect(),
        voters_outgoing: config.voters.outgoing.iter().collect(),
        learners: config.learners.iter().copied().collect(),
        ..ConfState::default()
    }
}

/// A message that was sent.
pub(crate) struct Sent {
    pub message: MessageView,
    /// The positions at which it was sent, and at which it was handled or lost.
    pub position: usize,
    pub end: Option<usize>,
    pub is_lost: bool,
}

impl Sent {
    pub(crate) fn is_on(&self, from: NodeId, to: NodeId) -> bool {
        (self.message.from, self.message.to) == (from, to)
    }
}

/// What has happened in a run.
#[derive(Default)]
pub(crate) struct History {
    /// Whether the hosts are etcd's server.
    pub is_server: bool,
    pub nodes: BTreeMap<NodeId, NodeHistory>,
    /// The nodes before the last step.
    pub before: BTreeMap<NodeId, NodeHistory>,
    /// The messages that were sent, and have neither arrived nor been lost.
    pub in_flight: BTreeMap<MessageId, MessageView>,
    /// Every message that was sent, by its id.
    pub sent: BTreeMap<MessageId, Sent>,
    /// The number of steps.
    pub position: usize,
    /// The messages that were duplicated, delayed, released or overtaken.
    pub disturbed: BTreeSet<MessageId>,
    /// The requests whose clients have given up without knowing the outcome.
    pub abandoned: BTreeSet<RequestId>,
}

impl History {
    pub(super) fn starting_with(lab: &Lab) -> Self {
        let first_state = |node: &NodeView| NodeHistory {
            is_down: !node.up,
            role: node.role,
            term: node.term,
            commit: node.log.committed,
            applied: node.log.machine,
            config: node.config.clone(),
            snapshots: BTreeSet::from([node.log.snapshot.0]),
            ..NodeHistory::default()
        };
        History {
            is_server: lab.cluster().is_some_and(|it| it.config().host == HostKind::EtcdServer),
            nodes: lab.nodes().iter().map(|it| (it.id, first_state(it))).collect(),
            ..History::default()
        }
    }

    pub(super) fn record_step(&mut self, events: &[Event]) {
        self.before.clone_from(&self.nodes);
        self.position += 1;
        for event in events {
            match event {
                Event::Node(NodeEvent::Raft { node, event }) => self.node(*node).log(event),
                Event::Node(NodeEvent::Ticked { node }) => self.node(*node).ticks_in_role += 1,
                Event::Node(NodeEvent::StageDone { node, stage: HostStage::Apply, work }) => {
                    let node = self.node(*node);
                    node.applied = node.applied.max(work.snapshot.unwrap_or(0));
                }
                Event::Log(event) => self.record_log_event(event),
                Event::Machine(event) => self.record_machine_event(event),
                Event::Network(event) => self.record_network_event(event),
                Event::Client(ClientEvent::RequestUnknown { request, .. }) => {
                    self.abandoned.insert(*request);
                }
                _ => {}
            }
        }
    }

    fn node(&mut self, id: NodeId) -> &mut NodeHistory {
        self.nodes.entry(id).or_default()
    }

    fn record_log_event(&mut self, event: &LogEvent) {
        match *event {
            LogEvent::Committed { node, to, .. } => self.node(node).commit = to,
            LogEvent::Applied { node, index, .. } => self.node(node).applied = index,
            LogEvent::ConfChanged { node, index, ref config, .. } => {
                let mut members =
                    config.voters.iter().chain(&config.voters_outgoing).chain(&config.learners);
                self.node(node).was_removed |= members.all(|id| *id != node);
                self.node(node).last_change = index;
            }
            LogEvent::SnapshotTaken { node, index, .. } => {
                self.node(node).snapshots.insert(index);
            }
            LogEvent::SnapshotInstalled { node, index, .. } => {
                let is_applied = !self.is_server;
                let node = self.node(node);
                node.installed = index;
                if is_applied {
                    node.applied = node.applied.max(index);
                }
                node.snapshots.insert(index);
                node.compaction_starts.clear();
            }
            LogEvent::Compacted { node, first, .. } => {
                self.node(node).compaction_starts.insert(first);
            }
            LogEvent::ProgressChanged { leader, ref after, .. } => {
                let history = self.node(leader);
                // A leader's acknowledgement to itself does not cross the network.
                if after.follower == leader {
                    history.acknowledged.insert(leader, after.matched);
                }
                history.rows.insert(after.follower, after.clone());
            }
            _ => {}
        }
    }

    fn record_machine_event(&mut self, event: &MachineEvent) {
        match *event {
            MachineEvent::Crashed { node, .. } => {
                let position = self.position;
                let node = self.node(node);
                node.crashed_at = position;
                node.applied_before_crash = node.applied_before_crash.max(node.applied);
                node.at_crash = Some((node.commit, node.config.clone()));
                (node.is_down, node.is_paused, node.armed_crash) = (true, false, None);
                node.compaction_starts.clear();
            }
            MachineEvent::Restarted { node, term, commit, .. } => {
                let node = self.node(node);
                (node.is_down, node.commit) = (false, commit);
                node.start_role(StateType::Follower, term);
            }
            MachineEvent::CrashArmed { node, stage, on } => {
                self.node(node).armed_crash = on.then_some(stage);
            }
            MachineEvent::ProcessPaused { node } => self.node(node).is_paused = true,
            MachineEvent::ProcessResumed { node, .. } => self.node(node).is_paused = false,
            MachineEvent::DiskStalled { node, on } => self.node(node).is_stalled = on,
            MachineEvent::DiskLost { node } => self.node(node).snapshots.clear(),
            MachineEvent::NodeAdded { node } => _ = self.node(node),
            MachineEvent::Panicked { .. } | MachineEvent::TornTailCut { .. } => {}
        }
    }

    fn record_disturbance(&mut self, event: &NetworkEvent) {
        match event {
            NetworkEvent::Duplicated { message, of, .. } => {
                self.disturbed.extend([message.id, *of])
            }
            NetworkEvent::Delayed { message, .. } | NetworkEvent::Released { message } => {
                self.disturbed.insert(message.id);
            }
            NetworkEvent::Delivered { message } | NetworkEvent::Queued { message } => {
                let earlier = self.in_flight.range(..message.id).map(|(_, it)| it);
                let overtaken = earlier.filter(|it| (it.from, it.to) == (message.from, message.to));
                self.disturbed.extend(overtaken.map(|it| it.id));
            }
            _ => {}
        }
    }

    fn record_journey(&mut self, event: &NetworkEvent) {
        match event {
            NetworkEvent::Sent { message } | NetworkEvent::Duplicated { message, .. } => {
                let sent = Sent {
                    message: message.clone(),
                    position: self.position,
                    end: None,
                    is_lost: false,
                };
                self.sent.insert(message.id, sent);
            }
            NetworkEvent::Delivered { message } | NetworkEvent::Lost { message, .. } => {
                if let Some(sent) = self.sent.get_mut(&message.id) {
                    sent.end = Some(self.position);
                    sent.is_lost = matches!(event, NetworkEvent::Lost { .. });
                }
            }
            _ => {}
        }
    }

    fn record_network_event(&mut self, event: &NetworkEvent) {
        self.record_disturbance(event);
        self.record_journey(event);
        match event {
            NetworkEvent::Sent { message }
            | NetworkEvent::Duplicated { message, .. }
            | NetworkEvent::Held { message }
            | NetworkEvent::Released { message } => {
                self.in_flight.insert(message.id, message.clone());
            }
            NetworkEvent::Lost { message, .. } | NetworkEvent::Queued { message } => {
                self.in_flight.remove(&message.id);
            }
            NetworkEvent::Delivered { message } => {
                self.in_flight.remove(&message.id);
                self.node(message.to).receive(message);
            }
            _ => {}
        }
    }
}
