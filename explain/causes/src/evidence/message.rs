//! What a delivered message has done, and which message a card is about.
use cluster::event::{Event, LogEvent, LossReason, NetworkEvent, NodeEvent};
use cluster::view::MessageView;
use raft_core::{Index, MessageType, NodeId, RaftEvent, StateType, Term};
use timeline::lab::Lab;
use timeline::{Flight, MessageOutcome, Timeline};

/// The most important effect of a message on its receiver.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effect {
    /// The message is ignored, because its term is less than the receiver's.
    OldTerm,
    /// A request for a vote is ignored, because the receiver has just heard from a leader.
    LeaderIsActive,
    /// A rejection is ignored, because the leader has already moved on.
    StaleRejection,
    /// An append or its acknowledgement has added nothing to the log or to `Match`.
    NothingNew,
    /// An append starts before this commit index of its receiver, which therefore acknowledges
    /// that index and does not look at the entries after it.
    BelowCommit(Index),
    Rejected,
    /// The leader has moved `Next` back to this index.
    BackedOff(Index),
    /// The leader has compacted the entries that the follower needs next.
    NeedsSnapshot,
    Elected,
    VoteGranted,
    VoteDenied,
    VoteCounted,
    SnapshotRestored,
    /// The receiver has appended this inclusive range of entries.
    Appended(Index, Index),
    Committed(Index),
    MatchRaised(Index),
    /// The receiver has started an election, in a term that the message does not have.
    Campaigns,
    NewTerm(Term),
}

impl Effect {
    pub fn is_ignored(self) -> bool {
        matches!(self, Effect::OldTerm | Effect::LeaderIsActive | Effect::StaleRejection)
    }

    /// Returns the effect that an event shows, with its rank. The lowest rank is the most
    /// important.
    fn of_event(event: &Event, sender: NodeId) -> Option<(u8, Self)> {
        Some(match *event {
            Event::Node(NodeEvent::Raft { ref event, .. }) => match event {
                RaftEvent::LeaseNotExpired { .. } => (0, Effect::LeaderIsActive),
                RaftEvent::CastVote(_) => (0, Effect::VoteGranted),
                RaftEvent::RejectedVote(_) => (0, Effect::VoteDenied),
                RaftEvent::RestoredSnapshot { .. } => (0, Effect::SnapshotRestored),
                RaftEvent::ReceivedVote { .. } => (1, Effect::VoteCounted),
                RaftEvent::BecameCandidate { .. } => (2, Effect::Campaigns),
                _ => return None,
            },
            Event::Node(NodeEvent::RoleChanged { to: StateType::Leader, .. }) => {
                (0, Effect::Elected)
            }
            Event::Log(LogEvent::AppRejected { .. }) => (0, Effect::Rejected),
            Event::Log(LogEvent::RejectHandled { stale: true, .. }) => (0, Effect::StaleRejection),
            // `Next` stays if it is already right after `Match`.
            Event::Log(LogEvent::RejectHandled { next_before, next_after, .. })
                if next_after != next_before =>
            {
                (1, Effect::BackedOff(next_after))
            }
            Event::Log(LogEvent::ProgressChanged { ref before, ref after, follower, .. })
                if follower == sender && before.pending_snapshot < after.pending_snapshot =>
            {
                (0, Effect::NeedsSnapshot)
            }
            Event::Log(LogEvent::Appended { first, last, .. }) => {
                (1, Effect::Appended(first, last))
            }
            Event::Log(LogEvent::Committed { to, .. }) => (2, Effect::Committed(to)),
            Event::Log(LogEvent::ProgressChanged { ref before, ref after, .. })
                if before.matched < after.matched =>
            {
                (3, Effect::MatchRaised(after.matched))
            }
            Event::Node(NodeEvent::TermChanged { to, .. }) => (4, Effect::NewTerm(to)),
            _ => return None,
        })
    }
}

/// A message and, once it is delivered, what it has done.
#[derive(Clone, Debug, PartialEq)]
pub struct Delivery {
    pub message: MessageView,
    pub is_delivered: bool,
    /// Why the message was lost, if it was.
    pub loss: Option<LossReason>,
    /// `None` for a routine message, and in a trace, which does not record causes.
    pub effect: Option<Effect>,
}

/// Returns the messages that were delivered in the step that had `events` and has led to `lab`.
pub fn deliveries(lab: &Lab, events: &[Event]) -> Vec<Delivery> {
    let delivery = |(at, event): (usize, &Event)| {
        let message = delivered(event)?.clone();
        let effect = lab.recording().is_none().then(|| effect(lab, &message, &events[at + 1..]));
        Some(Delivery { message, is_delivered: true, loss: None, effect: effect.flatten() })
    };
    events.iter().enumerate().filter_map(delivery).collect()
}

fn delivered(event: &Event) -> Option<&MessageView> {
    match event {
        Event::Network(NetworkEvent::Delivered { message }) => Some(message),
        _ => None,
    }
}

/// `later` has the events of the step after the delivery.
fn effect(lab: &Lab, message: &MessageView, later: &[Event]) -> Option<Effect> {
    let own = later.iter().take_while(|event| delivered(event).is_none());
    let effects = own.filter_map(|event| Effect::of_event(event, message.from));
    if let Some((_, effect)) = effects.min_by_key(|(rank, _)| *rank) {
        return Some(effect);
    }
    let earlier_term = later.iter().find_map(|event| match *event {
        Event::Node(NodeEvent::TermChanged { node, from, .. }) if node == message.to => Some(from),
        _ => None,
    });
    let earlier_commit = later.iter().find_map(|event| match *event {
        Event::Log(LogEvent::Committed { node, from, .. }) if node == message.to => Some(from),
        _ => None,
    });
    let receiver = lab.node_summaries().into_iter().find(|it| it.id == message.to && it.up)?;
    // A forwarded request has no term.
    if (1..earlier_term.unwrap_or(receiver.term)).contains(&message.term) {
        return Some(Effect::OldTerm);
    }
    let committed = earlier_commit.unwrap_or(receiver.log.committed);
    let spans_commit =
        message.entries.is_some_and(|(first, last)| (first..last).contains(&committed));
    if message.kind == MessageType::MsgApp && spans_commit {
        return Some(Effect::BelowCommit(committed));
    }
    matches!(message.kind, MessageType::MsgApp | MessageType::MsgAppResp | MessageType::MsgSnap)
        .then_some(Effect::NothingNew)
}

/// Replays the steps after `since` up to `position`, where it leaves the run. Returns the last
/// message that was ignored, or else the last that has changed its receiver.
pub fn last_delivery(run: &mut Timeline, since: usize, position: usize) -> Option<Delivery> {
    let (mut ignored, mut effective) = (None, None);
    run.seek(since);
    while run.position() < position && run.step() {
        for delivery in deliveries(run.lab(), run.events()) {
            let MessageView { to, id, .. } = delivery.message;
            // Many appends add nothing. That is news only if a fault has repeated or delayed one.
            let is_disturbed = run.lab().cluster().is_some_and(|it| it.was_disturbed(to, id));
            match delivery.effect {
                Some(Effect::NothingNew | Effect::BelowCommit(_)) if is_disturbed => {
                    ignored = Some(delivery)
                }
                Some(Effect::NothingNew | Effect::BelowCommit(_)) | None => {}
                Some(effect) if effect.is_ignored() => ignored = Some(delivery),
                Some(_) => effective = Some(delivery),
            }
        }
    }
    ignored.or(effective)
}

/// Returns the message in flight that the recorded run delivers next, other than a heartbeat that
/// precedes it.
pub fn next_to_arrive(run: &Timeline) -> Option<Delivery> {
    let flights = run.chronicle().flights();
    let arrival = |message: &MessageView| {
        let flight = flights.iter().rfind(|it| it.id == message.id)?;
        let (position, outcome) = flight.end?;
        (outcome == MessageOutcome::Delivered).then_some(position)
    };
    let rank = |it: &MessageView| (it.kind.is_heartbeat(), arrival(it).unwrap_or(usize::MAX));
    let message = run.lab().messages().into_iter().min_by_key(rank)?;
    Some(Delivery { message, is_delivered: false, loss: None, effect: None })
}

/// Returns what has become of a message by the run's position, where it leaves the run.
pub fn delivery_of(run: &mut Timeline, flight: Flight) -> Option<Delivery> {
    let position = run.position();
    let (message, loss) = match flight.end.filter(|(end, _)| *end <= position) {
        Some((end, MessageOutcome::Delivered)) => {
            run.seek(end);
            let of_step = deliveries(run.lab(), run.events());
            run.seek(position);
            return of_step.into_iter().find(|it| it.message.id == flight.id);
        }
        Some((end, MessageOutcome::Lost(reason))) => {
            let loss = run.chronicle().losses_until(end).find(|it| it.message.id == flight.id)?;
            (loss.message.clone(), Some(reason))
        }
        None => (run.lab().messages().into_iter().find(|it| it.id == flight.id)?, None),
    };
    Some(Delivery { message, is_delivered: false, loss, effect: None })
}
