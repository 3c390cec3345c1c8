//! Summarizes each step, so that the whole run can be drawn and navigated without replaying it.
use crate::EventKinds;
use cluster::event::{
    ClientEvent, Event, LabEvent, LogEvent, LossReason, MachineEvent, NetworkEvent, NodeEvent,
};
use cluster::input::{Input, NodeInput};
use cluster::view::{MessageView, ProgressView};
use raft_core::{LogLevel, MessageType, NodeId, RaftEvent, StateType};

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
        Self { at_ms, node: 0, kinds: EventKinds::QUIET, ordinal: 0 }
    }

    /// Summarizes the step in which `input` caused `events`. `previous_ordinal` is the `ordinal` of
    /// the step before it.
    pub(super) fn new(
        input: &Input,
        events: &[Event],
        at_ms: u64,
        previous_ordinal: usize,
    ) -> Self {
        let mut kinds = step_event_kinds(events);
        let quiet = is_idle_step(input, events);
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
        self.kinds.contains(EventKinds::QUIET | EventKinds::DELIVERED)
    }

    /// Turns a quiet step into one at which [`Stop::Event`] stops, and increments its `ordinal`.
    /// Panics if the step is not quiet.
    pub(super) fn clear_quiet(&mut self) {
        assert!(self.kinds.contains(EventKinds::QUIET), "{self:?} is an event");
        self.kinds.remove(EventKinds::QUIET);
        self.ordinal += 1;
    }
}

/// Returns whether a step has only ticks and heartbeats. Its summary is then
/// [quiet](EventKinds::QUIET), except for a heartbeat now and then in an idle cluster.
pub fn is_idle_step(input: &Input, events: &[Event]) -> bool {
    let is_automatic = input.is_passing_time() || matches!(input, Input::Node(_, NodeInput::Tick));
    is_automatic && events.iter().all(is_quiet)
}

/// Returns the union of the kinds of a step's events.
pub(super) fn step_event_kinds(events: &[Event]) -> EventKinds {
    let mut kinds = EventKinds::empty();
    for event in events {
        kinds |= classify(event).1;
    }
    // A starting process logs its configuration, but that is not a configuration change.
    if kinds.contains(EventKinds::RESTART) {
        kinds.remove(EventKinds::CONFIG);
    }
    kinds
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
            _ => (node, EventKinds::empty()),
        },
        RoleChanged { node, to, .. } => match to {
            StateType::Leader => (node, EventKinds::ROLE | EventKinds::ELECTION),
            _ => (node, EventKinds::ROLE),
        },
        Proposed { node, .. }
        | ProposalDropped { node, .. }
        | ProposalBlocked { node, .. }
        | ProposalUnblocked { node, .. }
        | ProposalCancelled { node, .. }
        | ReadResent { node, .. }
        | ReadAborted { node, .. } => (node, EventKinds::CLIENT),
        TransferAsked { node, .. } | ForgetAsked { node } => (node, EventKinds::CLIENT),
        StageDone { node, .. } => (node, EventKinds::STAGE),
        SnapshotReported { node, .. } => (node, EventKinds::SNAPSHOT),
        VoteCast { node, .. } | TermChanged { node, .. } => (node, EventKinds::empty()),
        UnreachableReported { node, .. } => (node, EventKinds::empty()),
    }
}

fn classify_log_event(event: &LogEvent) -> (NodeId, EventKinds) {
    use LogEvent::*;
    match *event {
        Appended { node, .. } | Compacted { node, .. } => (node, EventKinds::empty()),
        Truncated { node, .. } => (node, EventKinds::TRUNCATE),
        Committed { node, .. } => (node, EventKinds::COMMIT),
        Applied { node, .. } => (node, EventKinds::APPLY),
        AppRejected { follower, .. } => (follower, EventKinds::REJECT),
        RejectHandled { leader, .. } => (leader, EventKinds::REJECT),
        ProgressChanged { leader, ref before, ref after, .. } if before.state != after.state => {
            (leader, EventKinds::PROGRESS | EventKinds::STATE)
        }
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
        _ => EventKinds::empty(),
    };
    let at_sender =
        |message: &MessageView, kinds| (message.from, kinds_for_message(message) | kinds);
    let at_receiver =
        |message: &MessageView, kinds| (message.to, kinds_for_message(message) | kinds);
    match event {
        Duplicated { message, chance, .. } if !chance => {
            at_sender(message, EventKinds::SENT | EventKinds::FAULT)
        }
        Sent { message } | Duplicated { message, .. } => at_sender(message, EventKinds::SENT),
        Held { message } | Released { message } | Delayed { message, .. } => {
            at_sender(message, EventKinds::FAULT)
        }
        Queued { message } => at_receiver(message, EventKinds::empty()),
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
            EventKinds::empty()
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
        Event::Network(NetworkEvent::Duplicated { message, chance: true, .. }) => {
            message.kind.is_heartbeat()
        }
        Event::Network(NetworkEvent::Lost { message, reason }) => {
            message.kind.is_heartbeat() && *reason != LossReason::Dropped
        }
        Event::Node(NodeEvent::StageDone { work, .. }) => work.heartbeats_only,
        Event::Log(LogEvent::ProgressChanged { before, after, .. }) => {
            only_heartbeat_fields_changed(before, after)
        }
        Event::Node(NodeEvent::Raft { event, .. }) => event.level() == LogLevel::Debug,
        _ => false,
    }
}

/// Returns whether two `Progress` values are equal apart from the fields that heartbeats change.
fn only_heartbeat_fields_changed(before: &ProgressView, after: &ProgressView) -> bool {
    let same = ProgressView {
        recent_active: after.recent_active,
        sent_commit: after.sent_commit,
        ..before.clone()
    };
    same == *after
}
