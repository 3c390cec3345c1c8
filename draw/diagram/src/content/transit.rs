//! Chooses the messages that a picture shows.
use crate::context::Context;
use crate::context::traffic::{MAX_MESSAGES, MessageState, Transit, in_flight, lost};
use crate::request::layers::Layer;
use causes::evidence::{Delivery, Effect};
use cluster::event::{Event, NetworkEvent};
use cluster::view::MessageView;
use raft_core::MessageType;
use sorting::SortWithKey;

/// On a card, a marker is at least this far along its route, because a marker that rests at its
/// sender would look like an arrowhead.
const MIN_PROGRESS_ON_CARD: f64 = 0.2;

/// Returns the messages to draw in the gutter, most important first.
pub fn transits<'m>(context: &'m Context) -> Vec<Transit<'m>> {
    most_important(context, MAX_MESSAGES)
}

/// Returns at most `limit` messages to draw, most important first.
pub(crate) fn most_important<'m>(context: &'m Context, limit: usize) -> Vec<Transit<'m>> {
    if context.hides(Layer::Traffic) {
        return Vec::new();
    }
    let mut transits = Vec::from_iter(context.run.events.iter().filter_map(|event| match event {
        Event::Network(NetworkEvent::Delivered { message } | NetworkEvent::Queued { message }) => {
            Some(Transit::still(message, MessageState::Delivered, 0.5))
        }
        _ => None,
    }));
    let mut narrated = narrated_message(context);
    if context.run.is_about_evidence() {
        transits.retain(|it| Some(it.message.id.0) == narrated);
    }
    let earlier =
        context.run.evidence.message.iter().filter(|it| it.is_delivered && transits.is_empty());
    let earlier =
        Vec::from_iter(earlier.map(|it| Transit::still(&it.message, MessageState::Delivered, 0.5)));
    transits.extend(earlier);
    transits.extend(context.run.traffic.losses.iter().map(|loss| lost(loss, &context.run.traffic)));
    if let Some(Delivery { message, loss: Some(reason), .. }) = &context.run.evidence.message {
        transits.retain(|it| it.message.id != message.id);
        transits.push(Transit::still(message, MessageState::Lost(*reason), 1.0));
    }
    // While a question's outcome is shown, its message is listed both as in flight and as
    // delivered. Draw it only once.
    let ended = Vec::from_iter(transits.iter().map(|it| it.message.id));
    let mut waiting =
        Vec::from_iter(context.run.messages.iter().filter(|it| !ended.contains(&it.id)));
    let rank =
        |message: &MessageView| (Some(message.id.0) != narrated, message.kind.is_heartbeat());
    waiting.sort_with_key(|message| rank(message));
    waiting.truncate(limit);
    transits
        .extend(waiting.iter().map(|message| in_flight(message, &waiting, &context.run.traffic)));
    transits.sort_with_key(|transit| rank(transit.message));
    transits.truncate(limit);
    if !context.shows(Layer::Traffic) {
        let of_card = context.run.evidence.message.as_ref().map(|it| it.message.id.0);
        let labelled = if context.narrated.is_step { narrated } else { of_card };
        transits
            .retain(|it| [labelled, context.selection.message].contains(&Some(it.message.id.0)));
    }
    if context.is_at_subject() {
        narrated = keep_for_card(context, &mut transits, narrated);
    } else if hides_heartbeats(context) {
        transits.retain(|it| {
            let is_routine = it.message.kind.is_heartbeat() && !it.message.held;
            !is_routine || Some(it.message.id.0) == narrated
        });
    }
    if let Some(first) = transits.first_mut() {
        first.is_narrated = Some(first.message.id.0) == narrated;
    }
    transits
}

/// Returns whether to leave out the heartbeats, which are meaningless dots while they do not move.
fn hides_heartbeats(context: &Context) -> bool {
    let traffic = &context.run.traffic;
    let has_stopped = traffic.now_ms.is_some() && !traffic.is_moving;
    context.details.hides_still_heartbeats && context.run.evidence.is_summary && has_stopped
}

/// Keeps only the messages that a card shows: one main message, the rest of its broadcast, and any
/// held messages. Returns the ID of the main message, which gets the label because a marker alone
/// would be cryptic.
fn keep_for_card(
    context: &Context,
    transits: &mut Vec<Transit>,
    narrated: Option<u64>,
) -> Option<u64> {
    let is_narrated = |it: &Transit| Some(it.message.id.0) == narrated;
    // A delivered message has no marker, so without the label only its route would be left.
    transits.retain(|it| is_narrated(it) || it.state != MessageState::Delivered);
    let shows_all = context.subject.layers.has(Layer::Traffic);
    let is_notable = |it: &Transit| {
        let is_in_step =
            affected_messages(context.run.events).any(|other| other.id == it.message.id);
        !it.message.kind.is_heartbeat() && (shows_all || is_in_step || it.message.held)
    };
    let chosen = transits.iter().position(is_narrated).or(transits.iter().position(is_notable));
    if let Some(at) = chosen {
        transits[..=at].rotate_right(1);
    }
    let told = chosen.map(|_| transits[0].message);
    if !shows_all {
        let is_told = |it: &MessageView| {
            it.held || told.is_some_and(|told| (told.from, told.kind) == (it.from, it.kind))
        };
        transits.retain(|it| is_told(it.message));
    }
    for transit in transits.iter_mut().filter(|it| it.state == MessageState::InFlight) {
        transit.progress = transit.progress.max(MIN_PROGRESS_ON_CARD);
    }
    told.map(|message| message.id.0)
}

/// Iterates over the messages to which something has happened in a step.
pub(crate) fn affected_messages(events: &[Event]) -> impl Iterator<Item = &MessageView> {
    events.iter().filter_map(narration::message_of)
}

/// Returns the selected message while it is in flight or part of the step.
pub(crate) fn selected_message<'m>(context: &'m Context) -> Option<&'m MessageView> {
    let mut messages = context.run.messages.iter().chain(affected_messages(context.run.events));
    messages.find(|message| Some(message.id.0) == context.selection.message)
}

/// Returns the ID of the selected message, or else of the one that the question, the headline or
/// the card is about.
fn narrated_message(context: &Context) -> Option<u64> {
    let run = &context.run;
    let asked = run.messages.iter().find(|it| Some(it.id.0) == context.deciding_message);
    let chosen = selected_message(context).or(asked);
    if chosen.is_none() && context.narrated.is_leading {
        return context.narrated.message.map(|id| id.0);
    }
    let message = chosen.or_else(|| {
        if run.is_about_evidence() && !context.narrated.is_step {
            return run.evidence.message.as_ref().map(|it| &it.message);
        }
        let notable = affected_messages(run.events).filter(|it| is_notable(context, it));
        notable
            .min_by_key(|it| (it.kind.is_heartbeat(), !it.reject, it.kind != MessageType::MsgApp))
    });
    Some(message?.id.0)
}

/// Returns whether a message deserves the label. Any message does if the headline is about this
/// step. Otherwise a heartbeat does not, nor does a message that was delivered without effect just
/// before a card or a script's mark.
fn is_notable(context: &Context, message: &MessageView) -> bool {
    let mut deliveries = context.run.deliveries.iter().filter(|it| it.message.id == message.id);
    let is_leftover = context.run.evidence.is_summary
        && deliveries.any(|it| matches!(it.effect, None | Some(Effect::NothingNew)));
    context.narrated.is_step || !(message.kind.is_heartbeat() || is_leftover)
}
