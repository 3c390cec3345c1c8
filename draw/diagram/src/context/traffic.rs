//! How far each message has travelled. This depends only on the state of the run, so seeking,
//! exports and reduced motion agree with playback.
use cluster::event::LossReason;
use cluster::input::MessageId;
use cluster::view::{LinkView, MessageView};
use raft_core::{MessageType, NodeId};
use timeline::{Flight, MessageOutcome, Timeline};

/// Maximum number of messages in the gutter, because more would be illegible.
pub(crate) const MAX_MESSAGES: usize = 80;
/// In the drawing of the network, more messages would only hide each other.
pub(crate) const MAX_IN_NETWORK: usize = 400;

/// What the diagrams know about the network, apart from the messages in flight.
#[derive(Clone, Debug, Default)]
pub struct Traffic {
    /// The virtual time of the step. `None` if no clock moves the messages.
    pub now_ms: Option<u64>,
    /// Whether the browser moves the markers until the next redraw.
    pub is_moving: bool,
    /// The messages that were lost in this step or, with a clock, less than one mean delay ago.
    pub losses: Vec<RecentLoss>,
    /// The links whose delay is not the cluster's.
    pub own_delays: Vec<LinkView>,
    /// The mean delay of the other links.
    pub mean_delay_ms: u64,
    /// The first acknowledgement of each node that has recently received a snapshot.
    pub after_snapshots: Vec<MessageId>,
}

#[derive(Clone, Debug)]
pub struct RecentLoss {
    message: MessageView,
    reason: LossReason,
    at_ms: u64,
    /// Whether the step that sent the message also lost it.
    is_at_send: bool,
}

impl Traffic {
    /// Returns the traffic at the current position of a run that is not playing.
    pub(crate) fn new(run: &Timeline) -> Self {
        let (lab, position) = (run.lab(), run.position());
        let config = lab.config().filter(|config| config.clock);
        let now_ms = config.map(|_| lab.now_ms());
        let mean_delay_ms = config.map_or(0, |config| mean(config.delay_ms));
        let losses = run.chronicle().losses_until(position).take(MAX_IN_NETWORK);
        let losses = losses.map_while(|loss| {
            let at_ms = run.summary_at(loss.position).at_ms;
            let is_recent =
                loss.position == position || now_ms.is_some_and(|now| now < at_ms + mean_delay_ms);
            is_recent.then(|| RecentLoss {
                message: loss.message.clone(),
                reason: loss.reason,
                at_ms,
                is_at_send: is_sent_at(run, loss.message.id, loss.position),
            })
        });
        let mut own_delays = lab.links();
        own_delays.retain(|link| config.is_some_and(|config| config.delay_ms != link.delay_ms));
        Traffic {
            now_ms,
            is_moving: false,
            losses: losses.collect(),
            own_delays,
            mean_delay_ms,
            after_snapshots: responses_after_snapshots(run),
        }
    }

    /// Returns how far along its link the simulator has dropped a message, from 0 to 1.
    pub(crate) fn place_of_loss(&self, message: &MessageView, reason: LossReason) -> f64 {
        let recent = self.losses.iter().find(|it| it.message.id == message.id);
        let has_schedule = message.due_ms > message.sent_ms;
        let is_at_send = recent.map_or(!has_schedule, |it| it.is_at_send);
        match (reason, recent) {
            (LossReason::Cut | LossReason::Chance, _) if is_at_send => 0.0,
            (LossReason::Dropped, Some(loss)) if has_schedule && !message.held => {
                Schedule::of_flight(message).progress(loss.at_ms as f64)
            }
            (LossReason::Dropped | LossReason::Unrecorded, _) => 0.5,
            _ => 1.0,
        }
    }

    /// Returns the recent losses, and the places of `messages`, which are in flight.
    pub(crate) fn transits<'m>(&'m self, messages: &[&'m MessageView]) -> Vec<Transit<'m>> {
        let losses = self.losses.iter().map(|loss| lost(loss, self));
        losses.chain(messages.iter().map(|message| in_flight(message, messages, self))).collect()
    }

    /// Returns the mean delay of a link, if it has a delay of its own.
    pub(crate) fn own_delay_ms(&self, from: NodeId, to: NodeId) -> Option<u64> {
        let link = self.own_delays.iter().find(|link| (link.from, link.to) == (from, to))?;
        Some(mean(link.delay_ms))
    }
}

fn is_sent_at(run: &Timeline, id: MessageId, position: usize) -> bool {
    let flights = run.chronicle().flights();
    let first = flights.partition_point(|flight| flight.sent < position);
    let end = flights.partition_point(|flight| flight.sent <= position);
    flights.range(first..end).any(|flight| flight.id == id)
}

fn responses_after_snapshots(run: &Timeline) -> Vec<MessageId> {
    let flights = run.chronicle().flights();
    let end = flights.partition_point(|flight| flight.sent <= run.position());
    let recent = || flights.range(end.saturating_sub(MAX_MESSAGES)..end);
    let response = |snapshot: Flight| {
        let (arrived, MessageOutcome::Delivered) = snapshot.end? else { return None };
        let mut later = recent().filter(|it| it.from == snapshot.to && it.sent >= arrived);
        later.find(|it| it.kind == MessageType::MsgAppResp && !it.reject).map(|it| it.id)
    };
    recent().filter(|it| it.kind == MessageType::MsgSnap).filter_map(response).collect()
}

fn mean((low, high): (u64, u64)) -> u64 {
    low.midpoint(high)
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageState {
    InFlight,
    Held,
    /// Delivered in this step, or delivered earlier and shown as a card's evidence.
    Delivered,
    Lost(LossReason),
}

/// The span of virtual time during which a marker travels along its route.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Schedule {
    pub start_ms: u64,
    pub duration_ms: u64,
}

impl Schedule {
    fn of_flight(message: &MessageView) -> Self {
        let duration_ms = message.due_ms.saturating_sub(message.sent_ms);
        Schedule { start_ms: message.sent_ms, duration_ms: duration_ms.max(1) }
    }

    /// Returns the fraction of the schedule that has passed at a virtual time, from 0 to 1.
    pub fn progress(self, at_ms: f64) -> f64 {
        ((at_ms - self.start_ms as f64) / self.duration_ms as f64).clamp(0.0, 1.0)
    }
}

/// A message that is drawn.
#[derive(Clone, Copy)]
pub struct Transit<'m> {
    pub message: &'m MessageView,
    pub state: MessageState,
    /// How far the marker has come along its route, from 0 to 1.
    pub progress: f64,
    /// `None` if the marker does not move until the next redraw.
    pub schedule: Option<Schedule>,
    /// The fraction of its flight that a lost message had completed. `None` if it was lost when
    /// sent.
    pub lost_after: Option<f64>,
    /// Whether this message gets the label: the user has selected it, or else the step or the
    /// question is about it.
    pub is_narrated: bool,
}

impl<'m> Transit<'m> {
    pub(crate) fn still(message: &'m MessageView, state: MessageState, progress: f64) -> Self {
        Transit { message, state, progress, schedule: None, lost_after: None, is_narrated: false }
    }

    fn timed(
        message: &'m MessageView,
        state: MessageState,
        schedule: Schedule,
        traffic: &Traffic,
    ) -> Self {
        let progress = schedule.progress(traffic.now_ms.unwrap_or(0) as f64);
        Transit {
            schedule: traffic.is_moving.then_some(schedule),
            ..Self::still(message, state, progress)
        }
    }
}

/// Places a lost message. One that was lost when sent still travels at the usual speed to the point
/// where its loss is drawn.
pub(crate) fn lost<'m>(loss: &'m RecentLoss, traffic: &Traffic) -> Transit<'m> {
    let (message, state) = (&loss.message, MessageState::Lost(loss.reason));
    if traffic.now_ms.is_none() || message.held {
        return Transit::still(message, state, 1.0);
    }
    if loss.at_ms > message.sent_ms {
        let lost_after = Some(Schedule::of_flight(message).progress(loss.at_ms as f64));
        return Transit { lost_after, ..Transit::still(message, state, 1.0) };
    }
    let duration_ms = (traffic.mean_delay_ms / 2).max(1);
    Transit::timed(message, state, Schedule { start_ms: loss.at_ms, duration_ms }, traffic)
}

/// Places a message according to the virtual time. Held messages, and all messages if there is no
/// clock, are spaced evenly along their link.
pub(crate) fn in_flight<'m>(
    message: &'m MessageView,
    all: &[&MessageView],
    traffic: &Traffic,
) -> Transit<'m> {
    let waits = |message: &MessageView| message.held || traffic.now_ms.is_none();
    if !waits(message) {
        return Transit::timed(
            message,
            MessageState::InFlight,
            Schedule::of_flight(message),
            traffic,
        );
    }
    let is_on_link = |other: &&&MessageView| (other.from, other.to) == (message.from, message.to);
    let queue = all.iter().filter(is_on_link).filter(|other| waits(other));
    let behind = queue.clone().filter(|other| other.id > message.id).count();
    let state = if message.held { MessageState::Held } else { MessageState::InFlight };
    Transit::still(message, state, (behind + 1) as f64 / (queue.count() + 1) as f64)
}
