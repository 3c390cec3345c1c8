//! The state of the simulator at one position, and what has led to it.
use super::entry_source::EntrySource;
use super::recent::Recent;
use super::sides::without_quorum;
use super::timer::Timer;
use super::traffic::Traffic;
use crate::request::Request;
use crate::request::layers::Layer;
use crate::request::moment::{Call, Moment};
use causes::evidence::{Delivery, Evidence, Repair, Struck, deliveries};
use cluster::ClusterConfig;
use cluster::event::{Event, LogEvent, NodeEvent, TruncateReason, Violation};
use cluster::input::LinkSettings;
use cluster::view::{
    Durability, EntryView, HostStage, LogView, MessageView, NetworkFault, NodeView, PlacesView,
    ProgressView, RequestView, StorageView,
};
use i18n::{Key, keys};
use narration::format::Depth;
use narration::running_nodes_by_term;
use raft_core::{Index, NodeId, ProbeStrategy, StateType, Term};
use sorting::SortWithKey;
use std::borrow::Cow;
use timeline::Timeline;
use timeline::lab::Lab;

/// The properties of a run that are the same at every step.
#[derive(Clone, Copy, Debug, Default)]
pub struct RunKind {
    /// False for etcd's test scripts, which have no state machines.
    pub has_state_machines: bool,
    /// Whether the run is a trace. A trace's state machines are known only if its commands have the
    /// form `KEY=VALUE`.
    pub is_trace: bool,
    /// `MaxInflightMsgs`, or 0 if it is not known.
    pub window: u64,
    /// The settings with which every link starts.
    pub link_settings: LinkSettings,
    pub rules: cluster::rule::Rules,
}

impl RunKind {
    fn new(lab: &Lab) -> Self {
        RunKind {
            has_state_machines: !matches!(lab, Lab::Interaction(_)),
            is_trace: lab.recording().is_some(),
            window: lab.config().map_or(0, |config| config.max_inflight_msgs as u64),
            link_settings: lab.config().map_or_else(LinkSettings::default, link_settings),
            rules: lab.rules(),
        }
    }
}

pub(crate) fn link_settings(config: &ClusterConfig) -> LinkSettings {
    LinkSettings {
        delay_ms: Some(config.delay_ms),
        loss: Some(config.loss),
        duplication: Some(config.duplication),
        reorder: Some(config.reorder),
    }
}

/// The faults that a `NodeView` does not show.
#[derive(Clone, Debug, Default)]
pub struct Impairments {
    /// The nodes whose fsyncs take longer than the cluster's usual ones.
    pub(crate) slow_disks: Vec<NodeId>,
    /// The nodes on the sides of a partition whose running nodes are not a quorum.
    pub(crate) without_quorum: Vec<NodeId>,
}

impl Impairments {
    fn of(lab: &Lab) -> Self {
        Impairments { slow_disks: status::slow_disks(lab), without_quorum: without_quorum(lab) }
    }
}

/// The last index that each leader has sent to each of its followers.
#[derive(Clone, Debug, Default)]
pub struct LastSent(Vec<((NodeId, NodeId), Index)>);

impl LastSent {
    fn of(lab: &Lab, nodes: &[NodeView]) -> Self {
        let rows = nodes.iter().flat_map(|it| it.progress.iter().map(move |row| (it, row)));
        let entry = |(leader, row): (&NodeView, &ProgressView)| {
            ((leader.id, row.follower), status::exchange::last_sent(lab, leader, row))
        };
        LastSent(rows.map(entry).collect())
    }

    pub(crate) fn get(&self, leader: NodeId, follower: NodeId) -> Option<Index> {
        self.0.iter().find(|(ends, _)| *ends == (leader, follower)).map(|(_, index)| *index)
    }
}

pub struct RunContext<'a> {
    /// The nodes, ordered by id.
    pub nodes: Vec<NodeView>,
    /// The messages in flight, in the order in which they were sent.
    pub messages: Vec<MessageView>,
    pub traffic: Traffic,
    pub last_sent: LastSent,
    /// The request that ended last, followed by the open ones.
    pub requests: Vec<RequestView>,
    /// The sender and receiver of each cut link.
    pub cuts: Vec<(NodeId, NodeId)>,
    pub network_faults: Vec<NetworkFault>,
    pub impairments: Impairments,
    /// The events of the last step.
    pub events: &'a [Event],
    /// The bounds of each log before the last step, if that step changed them without an event.
    pub logs_before: Vec<(NodeId, LogView)>,
    /// The earlier events that the subject needs.
    pub evidence: Cow<'a, Evidence>,
    /// The messages that were delivered in the last step, with their effects.
    pub deliveries: Vec<Delivery>,
    pub probe: ProbeStrategy,
    /// The shortest election timeout in ticks, or 0 if it is not known.
    pub election_tick: u64,
    pub entries: &'a dyn EntrySource,
    /// The virtual time to display. During playback it can be between two steps.
    pub display_ms: f64,
    pub kind: RunKind,
    pub violations: &'a [Violation],
    /// Recent backoffs and deleted entries, for which free play reserves room.
    pub recent: Recent,
}

impl<'a> RunContext<'a> {
    pub(super) fn new(request: &'a Request) -> Self {
        let run = request.run;
        let (lab, nodes, events) = match &request.moment {
            Moment::Decision { outcome: Some(it), .. } => (it.lab, it.nodes.clone(), it.events),
            Moment::AfterStep | Moment::Passing => (run.lab(), run.lab().nodes(), run.events()),
            _ => (run.lab(), run.lab().nodes(), &[][..]),
        };
        let mut context = RunContext {
            last_sent: LastSent::of(lab, &nodes),
            nodes,
            messages: Vec::new(),
            traffic: Traffic { is_moving: request.clock.is_running, ..Traffic::new(run) },
            requests: [run.lab().finished_requests(1), run.lab().open_requests()].concat(),
            cuts: status::Links::of(&lab.links()).cuts,
            network_faults: lab.network_faults(),
            impairments: Impairments::of(lab),
            events,
            logs_before: Vec::new(),
            evidence: Cow::Borrowed(&request.evidence),
            deliveries: Vec::new(),
            probe: lab.probe(),
            election_tick: lab.config().map_or(0, |config| config.election_tick),
            entries: lab,
            display_ms: request.clock.display_ms,
            kind: RunKind::new(lab),
            violations: lab.violations(),
            recent: Recent::new(run, request.earlier),
        };
        context.add_moment(run, &request.moment);
        if !request.look.shows(Layer::Evidence) {
            let evidence = context.evidence.to_mut();
            (evidence.repairs, evidence.struck) = Default::default();
            (context.recent.repairs, context.recent.struck) = Default::default();
        }
        context
    }

    /// Adds the messages and the changes that a moment shows.
    fn add_moment(&mut self, run: &'a Timeline, moment: &Moment<'a>) {
        match *moment {
            Moment::AfterStep | Moment::Passing | Moment::Streaming => {
                self.messages = run.lab().messages();
                self.deliveries = deliveries(run.lab(), self.events);
                if matches!(moment, Moment::AfterStep) {
                    self.logs_before = logs_before_advance(run);
                }
                return;
            }
            Moment::Still => {}
            // The events of an outcome can lack those from which a delivery's effect is derived.
            Moment::Decision { message, .. } => {
                self.messages = run.lab().messages();
                self.messages.retain(|it| Some(it.id.0) == message);
            }
            Moment::Call(call @ Call { state, .. }) => {
                let shown = state.found.iter().filter_map(|it| state.shown(it.view.id));
                self.nodes = shown.map(|it| it.view.clone()).collect();
                self.events = call.delivery(run.events()).map_or(&[], std::slice::from_ref);
                self.entries = state;
                self.requests.clear();
            }
        }
        self.traffic.losses.clear();
    }

    /// Returns whether a node's lane can be opened. Only the etcd view has the three rows, and a
    /// node of a trace has no WAL.
    pub(crate) fn has_rows(&self, node: &NodeView, depth: Depth) -> bool {
        depth == Depth::Etcd && self.places(node.id).is_some()
    }

    /// Returns whether the picture sums up several steps and has evidence to show. That evidence
    /// then takes priority over the messages of the last step.
    pub(crate) fn is_about_evidence(&self) -> bool {
        self.evidence.is_summary && !self.evidence.kinds.is_empty()
    }

    /// Returns the backoff that a follower's lane shows.
    pub(crate) fn repair(&self, follower: NodeId) -> Option<&Repair> {
        let older = self.recent_repairs().find(|it| it.follower == follower);
        self.evidence.repair(follower).or(if self.recent.is_drawn { older } else { None })
    }

    /// Iterates over the backoffs in `recent` whose leader is still the leader in the same term.
    pub(crate) fn recent_repairs(&self) -> impl Iterator<Item = &Repair> {
        self.recent.repairs.iter().filter(|repair| {
            let (leader, term) = (repair.first().leader, repair.first().term);
            self.node(leader)
                .is_some_and(|it| it.up && (it.role, it.term) == (StateType::Leader, term))
        })
    }

    /// Returns the removed entries that a node's lane shows. Entries that were lost in a crash or
    /// with the disk stay in the picture while the node is down.
    pub(crate) fn struck(&self, node: NodeId) -> Option<&Struck> {
        let is_down = self.node(node).is_some_and(|it| !it.up);
        let older = self.recent.struck.iter().find(|it| {
            let is_lost =
                matches!(it.removal.reason, TruncateReason::Crash | TruncateReason::DiskLost);
            it.node == node && (self.recent.is_drawn || is_down && is_lost)
        });
        self.evidence.struck(node).or(older)
    }

    pub(crate) fn node(&self, id: NodeId) -> Option<&NodeView> {
        self.nodes.iter().find(|node| node.id == id)
    }

    /// Returns the name of a node's role. A new member is not in its own configuration until it has
    /// caught up, but the leader already counts it.
    pub(crate) fn role_key(&self, node: &NodeView) -> Key {
        let leader = self.leaders().first().copied();
        let progress = leader.and_then(|leader| progress_of(leader, node.id));
        match (causes::role::role_key(node), progress) {
            (keys::ROLE_OUTSIDE, Some(progress)) if progress.is_learner => keys::ROLE_LEARNER,
            (keys::ROLE_OUTSIDE, Some(_)) => keys::ROLE_FOLLOWER,
            (key, _) => key,
        }
    }

    /// Returns the log events of the last step.
    pub(crate) fn log_events(&self) -> impl DoubleEndedIterator<Item = &LogEvent> {
        self.events.iter().filter_map(|event| match event {
            Event::Log(event) => Some(event),
            _ => None,
        })
    }

    /// Returns the running leaders, highest term first. This includes stale leaders.
    pub(crate) fn leaders(&self) -> Vec<&NodeView> {
        running_nodes_by_term(&self.nodes, |role| role == StateType::Leader)
    }

    /// Returns the elapsed part of a node's election timeout in percent, interpolated between
    /// ticks. Returns `None` if the node has no running election timer.
    pub(crate) fn election_timer_percent(&self, node: &NodeView) -> Option<i32> {
        let timer = Timer::of(node)?;
        Some((timer.elapsed_part(self.display_ms) * 100.0).round() as i32)
    }

    /// Returns the last entry of the leader's term that a quorum has persisted, if the leader does
    /// not know that yet. The narration already calls it committed.
    pub(super) fn last_on_quorum(&self) -> Option<(Index, Term)> {
        let leader = *self.leaders().first()?;
        if leader.log.committed == leader.log.last {
            return None;
        }
        let persisted = |id: &NodeId| {
            let node = self.nodes.iter().find(|node| node.id == *id)?;
            let index = node.host.wal_synced.min(node.log.last);
            let entry = self.entries.in_range(*id, index..=index).pop()?;
            (entry.term == leader.term && entry.durability == Durability::Stored).then_some(index)
        };
        let on_majority = |voters: &Vec<NodeId>| {
            let mut indexes = Vec::from_iter(voters.iter().map(persisted));
            indexes.sort_with_key(|it| *it);
            indexes[(voters.len() - 1) / 2]
        };
        let sets = [&leader.config.voters, &leader.config.voters_outgoing];
        let index = sets.into_iter().filter(|it| !it.is_empty()).map(on_majority).min()??;
        (index > leader.log.committed).then_some((index, leader.term))
    }

    /// Returns the contents of a node's `Storage`. If they are unknown, as for a crashed node,
    /// these are the entries of its log that are not unstable.
    pub(crate) fn storage(&self, node: &NodeView) -> StorageView {
        self.entries.storage(node.id).unwrap_or_else(|| StorageView {
            first: node.log.first,
            last: node.log.last.min(node.log.unstable_offset.saturating_sub(1)),
            stale: Vec::new(),
        })
    }

    /// Returns the index ranges of a node's `unstable`, `Storage` and WAL, without their entries.
    pub(crate) fn places(&self, node: NodeId) -> Option<PlacesView> {
        self.entries.places(node, 0..=0)
    }

    /// Returns whether a node's `unstable` contains a snapshot. For a node without a WAL, this can
    /// be detected only until the snapshot is also in `Storage`.
    pub(crate) fn has_unstable_snapshot(&self, node: &NodeView) -> bool {
        if node.log.applied >= node.log.snapshot.0 {
            return false;
        }
        match self.places(node.id) {
            Some(places) => places.unstable.follows_snapshot,
            None => node.log.first > self.storage(node).first,
        }
    }

    pub(crate) fn entry(&self, node: NodeId, index: Index) -> Option<EntryView> {
        self.entries.in_range(node, index..=index).pop()
    }

    /// Returns the term of a node's entry at `index`, if it has one.
    pub(crate) fn term_at(&self, node: NodeId, index: Index) -> Option<u64> {
        Some(self.entry(node, index)?.term)
    }
}

/// Returns the bounds of each log before the last step, if an application reported finished work to
/// raft in that step (as with `Advance`). Otherwise returns nothing. The bounds are needed because
/// no event records how such a report changes `unstable` and `applied`.
fn logs_before_advance(timeline: &Timeline) -> Vec<(NodeId, LogView)> {
    let is_advance = |event: &Event| matches!(event, Event::Node(NodeEvent::StageDone { stage: HostStage::Advance | HostStage::Respond, work, .. }) if !work.heartbeats_only);
    let has_advanced = timeline.events().iter().any(is_advance);
    let before = has_advanced.then(|| timeline.previous_lab()).flatten();
    let nodes = before.map(|lab| lab.nodes()).unwrap_or_default();
    nodes.iter().map(|node| (node.id, node.log)).collect()
}

/// Returns a leader's `Progress` for a follower.
pub fn progress_of(leader: &NodeView, follower: NodeId) -> Option<&ProgressView> {
    leader.progress.iter().find(|progress| progress.follower == follower)
}
