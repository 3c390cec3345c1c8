//! The input of the diagrams: the state of the simulator at one position, and the UI state.
use super::demand::Demand;
pub use super::demand::Mode;
use super::disclosure::{Disclosure, Quiz};
use super::highlights::LessonHighlights;
use super::inspected::{Inspected, Target};
use super::recent::Recent;
use super::subject::{Layers, Subject};
use super::transit::Traffic;
use analysis::evidence::{Delivery, Evidence, Query, Repair, Struck, deliveries};
use analysis::why::{Variable, Watch};
use cluster::event::{Event, LogEvent, NodeEvent};
use cluster::view::{
    Durability, EntryView, HostStage, LogView, MessageView, NodeView, PlacesView, ProgressView,
    RequestView, StorageView,
};
use i18n::{Key, Locale, args, keys};
use raft_core::{ConfChangeV2, Index, Message, NodeId, ProbeStrategy, StateType, Term};
use std::ops::RangeInclusive;
use std::rc::Rc;
use story::format::Depth;
use story::running_nodes_by_term;
use timeline::Timeline;
use timeline::lab::Lab;

/// A source of log entries. The diagrams read only the few entries that they show.
pub trait EntrySource {
    /// Returns the entries of a node's log within `range`, in order.
    fn in_range(&self, node: NodeId, range: RangeInclusive<Index>) -> Vec<EntryView>;

    /// Returns the highest index that is committed anywhere in the cluster, or 0 if that is
    /// unknown.
    fn committed(&self) -> Index {
        0
    }

    /// Returns the contents of a node's `Storage`, if they are known.
    fn storage(&self, _: NodeId) -> Option<StorageView> {
        None
    }

    /// Returns a node's `unstable`, `Storage` and WAL with their entries within a range, if it has
    /// a WAL.
    fn places(&self, _: NodeId, _: RangeInclusive<Index>) -> Option<PlacesView> {
        None
    }

    /// Returns the messages that a node has queued for its next Ready, if they are known.
    fn outgoing(&self, _: NodeId) -> &[Message] {
        &[]
    }

    /// Returns the membership change in a node's entry, if its data is known.
    fn conf_change(&self, _: NodeId, _: Index) -> Option<ConfChangeV2> {
        None
    }

    /// Returns the term of the entry that was committed at an index.
    fn committed_term(&self, _: Index) -> Option<Term> {
        None
    }
}

impl EntrySource for Lab {
    fn in_range(&self, node: NodeId, range: RangeInclusive<Index>) -> Vec<EntryView> {
        Lab::entries(self, node, range)
    }

    fn committed(&self) -> Index {
        Lab::committed(self).unwrap_or(0)
    }

    fn storage(&self, node: NodeId) -> Option<StorageView> {
        Lab::storage(self, node)
    }

    fn places(&self, node: NodeId, range: RangeInclusive<Index>) -> Option<PlacesView> {
        self.cluster()?.places(node, range)
    }

    fn outgoing(&self, node: NodeId) -> &[Message] {
        Lab::outgoing(self, node)
    }

    fn conf_change(&self, node: NodeId, index: Index) -> Option<ConfChangeV2> {
        self.cluster()?.entry(node, index)?.conf_change().ok()?
    }

    fn committed_term(&self, index: Index) -> Option<Term> {
        self.committed_entry(index).map(|(term, _)| term)
    }
}

/// What stays the same throughout a run.
#[derive(Clone, Copy, Debug, Default)]
pub struct RunKind {
    /// etcd's test scripts apply their entries to nothing.
    pub has_state_machines: bool,
    /// Whether the run is a trace, whose state machines are known only if it applies `KEY=VALUE`.
    pub is_trace: bool,
    /// `MaxInflightMsgs`, or 0 if it is not known.
    pub window: u64,
}

impl RunKind {
    pub fn new(lab: &Lab) -> Self {
        RunKind {
            has_state_machines: !matches!(lab, Lab::Interaction(_)),
            is_trace: lab.recording().is_some(),
            window: lab.config().map_or(0, |config| config.max_inflight_msgs as u64),
        }
    }
}

/// From how far away the diagram is read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Audience {
    Desk,
    /// The user has asked for large type, or for the projector theme.
    LargeType,
    /// A presentation.
    Room,
}

/// The thing under the pointer. Every part of the app that shows it highlights it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hover {
    Node(u64),
    Message(u64),
    Cell {
        node: u64,
        index: u64,
    },
    /// The row of the call with this index, or of the selected call if the tree has the focus.
    Call(Option<usize>),
}

/// Everything that the logs pane and the network diagram are drawn from.
pub struct DiagramContext<'a> {
    /// The nodes, ordered by id.
    pub nodes: Vec<NodeView>,
    /// The messages in flight, in the order in which they were sent.
    pub messages: Vec<MessageView>,
    pub traffic: Traffic,
    /// The request that ended last, followed by the open ones.
    pub requests: Vec<RequestView>,
    /// The sender and receiver of each cut link.
    pub cuts: Vec<(NodeId, NodeId)>,
    /// The events of the last step.
    pub events: &'a [Event],
    /// The bounds of each log before the last step, if that step changed them without an event.
    pub logs_before: Vec<(NodeId, LogView)>,
    /// What has happened since the previous card or key step.
    pub evidence: Evidence,
    /// What the messages that were delivered in the last step have done.
    pub deliveries: Vec<Delivery>,
    pub probe: ProbeStrategy,
    /// The shortest election timeout in ticks, or 0 if it is not known.
    pub election_tick: u64,
    pub entries: &'a dyn EntrySource,
    /// The virtual time to display. During playback it can be between two steps.
    pub display_ms: f64,
    /// Whether the run accepts no input, for example because an etcd test script controls it.
    pub read_only: bool,
    /// The selected node.
    pub selected: Option<NodeId>,
    /// The node whose `Progress` is shown if it is one of several leaders.
    pub preferred_leader: Option<NodeId>,
    /// The id of the selected message.
    pub selected_message: Option<u64>,
    pub hovered: Option<Hover>,
    /// The folded range of entries to which the user has scrolled.
    pub expanded: Option<RangeInclusive<Index>>,
    pub locale: Locale,
    pub depth: Depth,
    pub audience: Audience,
    pub run_kind: RunKind,
    pub mode: Mode,
    /// What free play keeps in the picture until the next action.
    pub recent: Recent,
    /// Whether a lesson is open.
    pub in_lesson: bool,
    /// What each card of that lesson needs. All of them have one scale.
    pub lesson_demands: Rc<[Demand]>,
    /// Whether some card shares the pane with a function, which leaves no room to enlarge.
    pub lesson_shares_pane: bool,
    /// What the card needs that the run is playing to.
    pub destination: Option<Demand>,
    pub disclosure: Disclosure,
    /// The message that a question of Predict is about.
    pub asked_message: Option<u64>,
    /// The columns cover at least this index, so that a question's outcome keeps their width.
    pub min_last_index: Index,
    pub subject: Subject,
    /// The nodes that the headline, the card or the question is about, most important first.
    pub narrated_nodes: Vec<NodeId>,
    /// Whether a click on a value asks why.
    pub offers_why: bool,
    /// The highlights of a lesson.
    pub highlights: LessonHighlights,
    /// The entries and values that the selection in the open tab refers to.
    pub inspected: Inspected,
    /// The entries and values that a card, its field or its answer names.
    pub named: Inspected,
    /// The nodes that get a lane. `None` means all.
    pub shown_nodes: Option<Vec<NodeId>>,
}

impl<'a> DiagramContext<'a> {
    /// Returns the context for the current position of a run, in English and in the etcd view.
    pub fn of_run(run: &'a Timeline) -> Self {
        let lab = run.lab();
        DiagramContext {
            nodes: lab.nodes(),
            messages: lab.messages(),
            cuts: lab.cuts(),
            probe: lab.probe(),
            election_tick: lab.config().map_or(0, |config| config.election_tick),
            entries: lab,
            events: run.events(),
            logs_before: logs_before_advance(run),
            evidence: Evidence::find(run, &Query::of_step(run)),
            deliveries: deliveries(lab, run.events()),
            display_ms: lab.now_ms() as f64,
            read_only: !lab.is_interactive(),
            selected: None,
            preferred_leader: None,
            selected_message: None,
            hovered: None,
            expanded: None,
            locale: Locale::EN,
            depth: Depth::Etcd,
            audience: Audience::Desk,
            traffic: Traffic::new(run),
            requests: latest_requests(lab),
            run_kind: RunKind::new(lab),
            mode: Mode::FreePlay,
            recent: Recent::new(run),
            in_lesson: false,
            lesson_demands: Rc::default(),
            lesson_shares_pane: false,
            destination: None,
            disclosure: Disclosure::new(Quiz::None, Layers::ALL),
            asked_message: None,
            min_last_index: 0,
            narrated_nodes: super::focus::narrated_nodes(run),
            subject: Subject::of_step(run.events(), run.summary_at(run.position()).node),
            offers_why: false,
            highlights: Default::default(),
            inspected: Default::default(),
            named: Default::default(),
            shown_nodes: None,
        }
    }

    /// Returns what a click on a variable of a node asks about, if it asks.
    pub(crate) fn watch(&self, node: NodeId, variable: Variable) -> Option<Watch> {
        self.offers_why.then_some(Watch { node, variable })
    }

    /// Returns whether the picture is that of a card, and not of a step on the way to one.
    pub(crate) fn is_at_card(&self) -> bool {
        self.mode == Mode::Card && self.destination.is_none()
    }

    /// Returns whether a value is yellow. If a card names a value, no other competes with it. At a
    /// question, a change would look like the answer.
    pub(crate) fn is_lit(&self, node: NodeId, target: Target, has_changed: bool) -> bool {
        if self.named.0.is_empty() {
            has_changed && (self.disclosure.verdicts || !self.is_at_card())
        } else {
            self.named.has(node, target)
        }
    }

    /// Returns the translation of `key`.
    pub fn text(&self, key: Key) -> String {
        self.locale.get(key).into_owned()
    }

    /// Returns the translation of `key` with its placeholders filled in.
    pub fn fill(&self, key: Key, args: &[(&str, String)]) -> String {
        self.locale.format(key, args)
    }

    /// Joins some labels into a sentence.
    pub(crate) fn sentence(&self, labels: &[String]) -> String {
        self.fill(keys::SPOKEN_SENTENCE, args![text = labels.join(&self.text(keys::SPOKEN_COMMA))])
    }

    /// Puts the index of an entry before some words about it.
    pub(crate) fn about_entry(&self, index: Index, text: &str) -> String {
        let name = self.fill(keys::WORD_ENTRY, args![index]);
        self.fill(keys::WORD_LABELLED, args![name, text])
    }

    /// Returns whether the messages step back, because the evidence sums up an interval.
    pub(crate) fn is_about_evidence(&self) -> bool {
        self.evidence.is_summary && !self.evidence.kinds.is_empty()
    }

    /// Returns the backoff that a follower's lane shows. A recent one stays while its leader leads.
    pub(crate) fn repair(&self, follower: NodeId) -> Option<&Repair> {
        self.evidence.repair(follower).or_else(|| {
            let repair = self.recent.repairs.iter().find(|it| it.follower == follower)?;
            let leader = self.node(repair.first().leader)?;
            let leads = leader.up && leader.role == StateType::Leader;
            (leads && leader.term == repair.first().term).then_some(repair)
        })
    }

    /// Returns the removed entries that a node's lane shows.
    pub(crate) fn struck(&self, node: NodeId) -> Option<&Struck> {
        self.evidence.struck(node).or_else(|| self.recent.struck.iter().find(|it| it.node == node))
    }

    pub(crate) fn node(&self, id: NodeId) -> Option<&NodeView> {
        self.nodes.iter().find(|node| node.id == id)
    }

    /// Returns the name of a node's role. A new member is not in its own configuration until it has
    /// caught up, but the leader already counts it.
    pub(crate) fn role_key(&self, node: &NodeView) -> Key {
        let leader = self.leaders().first().copied();
        let progress = leader.and_then(|leader| Self::progress_of(leader, node.id));
        match (analysis::role::role_key(node), progress) {
            (keys::ROLE_OUTSIDE, Some(progress)) if progress.is_learner => keys::ROLE_LEARNER,
            (keys::ROLE_OUTSIDE, Some(_)) => keys::ROLE_FOLLOWER,
            (key, _) => key,
        }
    }

    /// Returns whether the etcd view is selected rather than the Paper view.
    pub fn is_etcd_view(&self) -> bool {
        self.depth == Depth::Etcd
    }

    /// Lists the nodes at these positions in `self.nodes`, for example `n1, n3`.
    pub fn node_names(&self, positions: &[usize]) -> String {
        let ids: Vec<NodeId> = positions.iter().map(|at| self.nodes[*at].id).collect();
        super::labels::nodes(self.locale, &ids)
    }

    /// Returns the log events of the last step.
    pub(crate) fn log_events(&self) -> impl DoubleEndedIterator<Item = &LogEvent> {
        self.events.iter().filter_map(|event| match event {
            Event::Log(event) => Some(event),
            _ => None,
        })
    }

    /// Returns the running leaders, highest term first. This includes stale leaders.
    pub fn leaders(&self) -> Vec<&NodeView> {
        running_nodes_by_term(&self.nodes, |role| role == StateType::Leader)
    }

    /// Returns a leader's `Progress` for a follower.
    pub fn progress_of(leader: &NodeView, follower: NodeId) -> Option<&ProgressView> {
        leader.progress.iter().find(|progress| progress.follower == follower)
    }

    /// Returns the elapsed part of a node's election timeout in percent, interpolated between
    /// ticks. Returns `None` if the node has no running election timer.
    pub fn election_timer_percent(&self, node: &NodeView) -> Option<i32> {
        let timers = node.timers;
        if !node.up || node.role == StateType::Leader || timers.randomized_election_timeout == 0 {
            return None;
        }
        let tick = timers.tick_ms.max(1) as f64;
        let part_of_tick = timers
            .last_tick_ms
            .map_or(0.0, |last| ((self.display_ms - last as f64) / tick).clamp(0.0, 1.0));
        let elapsed = timers.election_elapsed as f64 + part_of_tick;
        let fraction = elapsed / timers.randomized_election_timeout as f64;
        Some((fraction.min(1.0) * 100.0).round() as i32)
    }

    /// Returns the highest index at which a node has a committed entry without knowing that it is
    /// committed. Returns 0 if there is no such entry above the node's commit index.
    pub fn last_unknowingly_committed_index(&self, node: &NodeView) -> Index {
        if !self.disclosure.forecasts {
            return 0;
        }
        let last = node.log.last.min(self.entries.committed());
        let is_committed = |index: &Index| {
            let term = self.term_at(node.id, *index);
            term.is_some() && term == self.entries.committed_term(*index)
        };
        let known_elsewhere = (node.log.committed + 1..=last).rev().find(is_committed);
        let known_nowhere = self.last_on_quorum().filter(|(index, term)| {
            *index > node.log.committed && self.term_at(node.id, *index) == Some(*term)
        });
        known_nowhere.map(|(index, _)| index).or(known_elsewhere).unwrap_or(0)
    }

    /// Returns the last entry of the leader's term that a quorum has persisted, if the leader does
    /// not know that yet. The narration already calls it committed.
    fn last_on_quorum(&self) -> Option<(Index, Term)> {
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
            indexes.sort_unstable();
            indexes[(voters.len() - 1) / 2]
        };
        let sets = [&leader.config.voters, &leader.config.voters_outgoing];
        let index = sets.into_iter().filter(|it| !it.is_empty()).map(on_majority).min()??;
        (index > leader.log.committed).then_some((index, leader.term))
    }

    /// Returns the contents of a node's `Storage`. If they are unknown, as for a crashed node,
    /// these are the entries of its log that are not unstable.
    pub fn storage(&self, node: &NodeView) -> StorageView {
        self.entries.storage(node.id).unwrap_or_else(|| StorageView {
            first: node.log.first,
            last: node.log.last.min(node.log.unstable_offset.saturating_sub(1)),
            stale: Vec::new(),
        })
    }

    /// Returns the bounds of a node's three places, without their entries.
    pub(crate) fn places(&self, node: NodeId) -> Option<PlacesView> {
        self.entries.places(node, 0..=0)
    }

    /// Returns whether a node's `unstable` has a snapshot. Without a WAL, that is known only until
    /// `Storage` has the snapshot too.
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

/// Returns the bounds of each log before the last step if a host reported its finished work to raft
/// in that step, and otherwise nothing. No event says how that moves `unstable` and `applied`.
pub fn logs_before_advance(timeline: &Timeline) -> Vec<(NodeId, LogView)> {
    let is_advance = |event: &Event| matches!(event, Event::Node(NodeEvent::StageDone { stage: HostStage::Advance | HostStage::Respond, work, .. }) if !work.heartbeats_only);
    let has_advanced = timeline.events().iter().any(is_advance);
    let before = has_advanced.then(|| timeline.previous_lab()).flatten();
    let nodes = before.map(|lab| lab.nodes()).unwrap_or_default();
    nodes.iter().map(|node| (node.id, node.log)).collect()
}

/// Returns the request that ended last, followed by the open ones.
pub fn latest_requests(lab: &Lab) -> Vec<RequestView> {
    [lab.finished_requests(1), lab.open_requests()].concat()
}
