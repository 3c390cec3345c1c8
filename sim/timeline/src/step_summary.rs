//! Summarizes each step, so that the whole run can be drawn and navigated without replaying it.
use cluster::event::{
    ClientEvent, Event, LabEvent, LogEvent, LossReason, MachineEvent, NetworkEvent, NodeEvent,
};
use cluster::input::{Input, NodeInput};
use cluster::view::{MessageView, ProgressView};
use raft_core::{LogLevel, MessageType, NodeId, RaftEvent, StateType};
use std::ops::{BitOr, BitOrAssign};

/// The kinds of events in a step: a set.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct EventKinds(
    /// One bit per kind, as named by the constants.
    pub u32,
);

impl EventKinds {
    /// Nothing worth stopping at: a tick that changed nothing, or heartbeat traffic only.
    pub const QUIET: Self = Self(1);
    pub const TICK: Self = Self(1 << 1);
    /// A heartbeat or its answer was sent, delivered or lost.
    pub const HEARTBEAT: Self = Self(1 << 2);
    /// A message left a node.
    pub const SENT: Self = Self(1 << 3);
    pub const DELIVERED: Self = Self(1 << 4);
    /// A host finished a stage.
    pub const STAGE: Self = Self(1 << 5);
    /// A node changed its role.
    pub const ROLE: Self = Self(1 << 6);
    /// The commit index of a node rose.
    pub const COMMIT: Self = Self(1 << 7);
    /// A key-value machine applied entries.
    pub const APPLY: Self = Self(1 << 8);
    /// An append was rejected, or a leader processed a rejection.
    pub const REJECT: Self = Self(1 << 9);
    /// Entries were removed from a log.
    pub const TRUNCATE: Self = Self(1 << 10);
    /// A leader's Progress of a follower changed.
    pub const PROGRESS: Self = Self(1 << 11);
    pub const CRASH: Self = Self(1 << 12);
    /// A process started.
    pub const RESTART: Self = Self(1 << 13);
    /// A link was cut or restored, or a message dropped.
    pub const FAULT: Self = Self(1 << 14);
    /// A client's request or proposal.
    pub const CLIENT: Self = Self(1 << 15);
    pub const VIOLATION: Self = Self(1 << 16);
    /// A command of a script began or ended.
    pub const SCRIPT: Self = Self(1 << 17);
    pub const LOST: Self = Self(1 << 18);
    /// A leader's Progress of a follower changed its state: Probe, Replicate or Snapshot.
    pub const STATE: Self = Self(1 << 19);
    /// A node uses another configuration, or a machine was added.
    pub const MEMBERS: Self = Self(1 << 20);
    /// A snapshot was taken, installed, or its transfer ended.
    pub const SNAPSHOT: Self = Self(1 << 21);

    /// A node became leader.
    pub const ELECTION: Self = Self(1 << 22);
    /// A message with a snapshot was sent, arrived or was lost, or raft restored one.
    pub const TRANSFER: Self = Self(1 << 23);
    /// A raft switched to another configuration.
    pub const CONFIG: Self = Self(1 << 24);

    /// What [`Stop::Interesting`] stops at.
    pub const INTERESTING: Self = Self(
        Self::ROLE.0
            | Self::COMMIT.0
            | Self::REJECT.0
            | Self::TRUNCATE.0
            | Self::STATE.0
            | Self::CRASH.0
            | Self::RESTART.0
            | Self::FAULT.0
            | Self::MEMBERS.0
            | Self::SNAPSHOT.0
            | Self::CLIENT.0
            | Self::VIOLATION.0,
    );

    /// Whether all of `kinds` are in the set.
    pub fn contains(self, kinds: Self) -> bool {
        self.0 & kinds.0 == kinds.0
    }

    fn without(self, kinds: Self) -> Self {
        Self(self.0 & !kinds.0)
    }

    /// Whether any of `kinds` is in the set.
    pub fn intersects(self, kinds: Self) -> bool {
        self.0 & kinds.0 != 0
    }
}

impl BitOr for EventKinds {
    type Output = Self;

    fn bitor(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }
}

impl BitOrAssign for EventKinds {
    fn bitor_assign(&mut self, other: Self) {
        self.0 |= other.0;
    }
}

/// The kind of step at which [`Timeline::step_until`](crate::Timeline::step_until) and
/// [`Timeline::back_until`](crate::Timeline::back_until) stop.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Stop {
    /// Every step.
    Input,
    /// A step that is not [quiet](EventKinds::QUIET).
    #[default]
    Event,
    /// A step in which a message, even a heartbeat, was delivered or lost.
    Message,
    /// A step in which a host finished a stage.
    Stage,
    /// A step with any of the kinds in [`EventKinds::INTERESTING`].
    Interesting,
}

impl Stop {
    /// Returns whether to stop at the step with this summary.
    pub fn matches(self, summary: &StepSummary) -> bool {
        let kinds = summary.kinds;
        match self {
            Self::Input => true,
            Self::Event => !kinds.contains(EventKinds::QUIET),
            Self::Message => kinds.intersects(EventKinds::DELIVERED | EventKinds::LOST),
            Self::Stage => kinds.contains(EventKinds::STAGE),
            Self::Interesting => kinds.intersects(EventKinds::INTERESTING),
        }
    }
}

/// The time, the main node and the event kinds of one step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StepSummary {
    /// The virtual time after the step, in milliseconds.
    pub at_ms: u64,
    /// The node of the step's first event that concerns a node, or 0 if there is none.
    pub node: NodeId,
    /// The kinds of the step's events.
    pub kinds: EventKinds,
    /// The number of steps that are not quiet, up to and including this one.
    pub ordinal: usize,
}

impl StepSummary {
    /// Returns the summary of position 0, where nothing has happened yet.
    pub(super) fn origin(at_ms: u64) -> Self {
        Self {
            at_ms,
            node: 0,
            kinds: EventKinds::QUIET,
            ordinal: 0,
        }
    }

    /// Summarizes the step in which `input` caused `events`.
    pub(super) fn new(
        input: &Input,
        events: &[Event],
        at_ms: u64,
        previous_ordinal: usize,
    ) -> Self {
        let mut kinds = step_event_kinds(events);
        let is_automatic = matches!(input, Input::Next | Input::Node(_, NodeInput::Tick));
        let quiet = is_automatic && events.iter().all(is_quiet);
        if quiet {
            kinds |= EventKinds::QUIET;
        }
        let mut nodes = events.iter().map(|event| classify(event).0);
        Self {
            at_ms,
            node: nodes.find(|node| *node != 0).unwrap_or(0),
            kinds,
            ordinal: previous_ordinal + usize::from(!quiet),
        }
    }

    /// Returns whether a heartbeat or a heartbeat response was delivered and changed nothing.
    pub(super) fn is_idle_heartbeat(&self) -> bool {
        self.kinds
            .contains(EventKinds::QUIET | EventKinds::DELIVERED)
    }

    /// Turns a quiet step into one at which [`Stop::Event`] stops.
    pub(super) fn clear_quiet(&mut self) {
        assert!(
            self.kinds.contains(EventKinds::QUIET),
            "{self:?} is an event"
        );
        self.kinds = self.kinds.without(EventKinds::QUIET);
        self.ordinal += 1;
    }
}

/// Returns the union of the kinds of a step's events.
pub(super) fn step_event_kinds(events: &[Event]) -> EventKinds {
    let mut kinds = EventKinds::default();
    for event in events {
        kinds |= classify(event).1;
    }
    // A starting process logs its configuration, but that is not a configuration change.
    match kinds.contains(EventKinds::RESTART) {
        true => kinds.without(EventKinds::CONFIG),
        false => kinds,
    }
}

/// Returns the node that an event mainly concerns (0 if there is none) and the event's kinds.
fn classify(event: &Event) -> (NodeId, EventKinds) {
    match event {
        Event::Node(event) => classify_node_event(event),
        Event::Log(event) => classify_log_event(event),
        Event::Machine(event) => classify_machine_event(event),
        Event::Network(event) => classify_network_event(event),
        Event::Client(
            ClientEvent::RequestSent { node, .. }
            | ClientEvent::RequestRetried { node, .. }
            | ClientEvent::RequestAnswered { node, .. }
            | ClientEvent::RequestFailed { node, .. }
            | ClientEvent::RequestUnknown { node, .. },
        ) => (*node, EventKinds::CLIENT),
        Event::Lab(event) => (0, classify_lab_event(event)),
    }
}

fn classify_node_event(event: &NodeEvent) -> (NodeId, EventKinds) {
    use NodeEvent::*;
    match *event {
        Ticked { node } => (node, EventKinds::TICK),
        Raft { node, ref event } => match event {
            RaftEvent::SwitchedConfig { .. } => (node, EventKinds::CONFIG),
            RaftEvent::RestoredSnapshot { .. } => (node, EventKinds::TRANSFER),
            _ => (node, EventKinds::default()),
        },
        RoleChanged { node, to, .. } => match to {
            StateType::Leader => (node, EventKinds::ROLE | EventKinds::ELECTION),
            _ => (node, EventKinds::ROLE),
        },
        Proposed { node, .. } | ProposalDropped { node, .. } => (node, EventKinds::CLIENT),
        TransferAsked { node, .. } | ForgetAsked { node } => (node, EventKinds::CLIENT),
        StageDone { node, .. } => (node, EventKinds::STAGE),
        SnapshotReported { node, .. } => (node, EventKinds::SNAPSHOT),
        VoteCast { node, .. } | TermChanged { node, .. } => (node, EventKinds::default()),
        UnreachableReported { node, .. } => (node, EventKinds::default()),
    }
}

fn classify_log_event(event: &LogEvent) -> (NodeId, EventKinds) {
    use LogEvent::*;
    match *event {
        Appended { node, .. } | Compacted { node, .. } => (node, EventKinds::default()),
        Truncated { node, .. } => (node, EventKinds::TRUNCATE),
        Committed { node, .. } => (node, EventKinds::COMMIT),
        Applied { node, .. } => (node, EventKinds::APPLY),
        AppRejected { follower, .. } => (follower, EventKinds::REJECT),
        RejectHandled { leader, .. } => (leader, EventKinds::REJECT),
        ProgressChanged {
            leader,
            ref before,
            ref after,
            ..
        } if before.state != after.state => (leader, EventKinds::PROGRESS | EventKinds::STATE),
        ProgressChanged { leader, .. } | Resumed { leader, .. } => (leader, EventKinds::PROGRESS),
        ConfChangeProposed { node, .. } | ConfChangeDropped { node, .. } => {
            (node, EventKinds::CLIENT)
        }
        ConfChanged { node, .. } => (node, EventKinds::MEMBERS),
        SnapshotTaken { node, .. } | SnapshotInstalled { node, .. } => (node, EventKinds::SNAPSHOT),
    }
}

fn classify_machine_event(event: &MachineEvent) -> (NodeId, EventKinds) {
    use MachineEvent::*;
    match *event {
        Crashed { node, .. } | Panicked { node, .. } => (node, EventKinds::CRASH),
        Restarted { node, .. } => (node, EventKinds::RESTART),
        NodeAdded { node } => (node, EventKinds::MEMBERS),
        CrashArmed { node, .. } => (node, EventKinds::FAULT),
        ProcessPaused { node } | ProcessResumed { node, .. } => (node, EventKinds::FAULT),
        DiskLost { node } | DiskStalled { node, .. } | TornTailCut { node } => {
            (node, EventKinds::FAULT)
        }
    }
}

fn classify_network_event(event: &NetworkEvent) -> (NodeId, EventKinds) {
    use NetworkEvent::*;
    let kinds_for_message = |message: &MessageView| match message.kind {
        MessageType::MsgSnap => EventKinds::TRANSFER,
        other if other.is_heartbeat() => EventKinds::HEARTBEAT,
        _ => EventKinds::default(),
    };
    let at_sender =
        |message: &MessageView, kinds| (message.from, kinds_for_message(message) | kinds);
    let at_receiver =
        |message: &MessageView, kinds| (message.to, kinds_for_message(message) | kinds);
    match event {
        Duplicated {
            message, chance, ..
        } if !chance => at_sender(message, EventKinds::SENT | EventKinds::FAULT),
        Sent { message } | Duplicated { message, .. } => at_sender(message, EventKinds::SENT),
        Held { message } | Released { message } | Delayed { message, .. } => {
            at_sender(message, EventKinds::FAULT)
        }
        Queued { message } => at_receiver(message, EventKinds::default()),
        Delivered { message } => at_receiver(message, EventKinds::DELIVERED),
        Lost { message, reason } => match reason {
            LossReason::Dropped => at_receiver(message, EventKinds::LOST | EventKinds::FAULT),
            _ => at_receiver(message, EventKinds::LOST),
        },
        LinkCut { from, .. } | LinkRestored { from, .. } | LinkHeld { from, .. } => {
            (*from, EventKinds::FAULT)
        }
        LinkSet { link, .. } => (link.map_or(0, |(from, _)| from), EventKinds::FAULT),
        Isolated { node } => (*node, EventKinds::FAULT),
        Partitioned { .. } | Healed => (0, EventKinds::FAULT),
    }
}

fn classify_lab_event(event: &LabEvent) -> EventKinds {
    use LabEvent::*;
    match event {
        RuleSet { .. } => EventKinds::FAULT,
        ScriptCommand { .. } | ScriptOutput { .. } => EventKinds::SCRIPT,
        Violated { .. } => EventKinds::VIOLATION,
        ProbeSet { .. } | ClockSet { .. } | ClientSet { .. } | SettingChanged { .. } => {
            EventKinds::default()
        }
    }
}

/// Returns whether an event is routine, such as a tick or heartbeat traffic. A step with only such
/// events is not worth stopping at.
fn is_quiet(event: &Event) -> bool {
    match event {
        Event::Node(NodeEvent::Ticked { .. }) => true,
        Event::Network(NetworkEvent::Sent { message })
        | Event::Network(NetworkEvent::Delivered { message })
        | Event::Network(NetworkEvent::Queued { message }) => message.kind.is_heartbeat(),
        Event::Network(NetworkEvent::Duplicated {
            message,
            chance: true,
            ..
        }) => message.kind.is_heartbeat(),
        Event::Network(NetworkEvent::Lost { message, reason }) => {
            message.kind.is_heartbeat() && *reason != LossReason::Dropped
        }
        Event::Node(NodeEvent::StageDone { work, .. }) => work.heartbeats_only,
        Event::Log(LogEvent::ProgressChanged { before, after, .. }) => {
            only_recent_active_changed(before, after)
        }
        Event::Node(NodeEvent::Raft { event, .. }) => event.level() == LogLevel::Debug,
        _ => false,
    }
}

/// Returns whether two `Progress` values are equal apart from `recent_active`.
fn only_recent_active_changed(before: &ProgressView, after: &ProgressView) -> bool {
    let same = ProgressView {
        recent_active: after.recent_active,
        ..before.clone()
    };
    same == *after
}
