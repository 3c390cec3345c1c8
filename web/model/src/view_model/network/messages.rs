//! The messages of the Network tab: the fields of one message, and the list of messages in flight.
mod beside_marker;
#[cfg(test)]
mod tests;

pub use beside_marker::{MarkerActionsVm, marker_actions};

use crate::store::run::playback::Playback;
use crate::store::run::selection::Selection;
use crate::view_model::Scene;
pub use diagram::message_fields::FieldVm;
use diagram::message_fields::fields;
use sorting::SortWithKey;

use super::route::{self, RouteVm};
use crate::action::Action;
use crate::i18n::{Key, args, keys};
use crate::view_model::labels;
use crate::view_model::labels::{Field, time};
use crate::view_model::toolbar::node::ActionVm;
use cluster::event::{Event, NetworkEvent};
use cluster::input::{Input, MessageInput};
use cluster::view::MessageView;
use narration::events::message_fields;
use narration::rich_text::RichText;
use raft_core::MessageType;

/// Maximum number of messages in the list.
const MAX_LISTED: usize = 40;

/// How long the delay action postpones a message, in virtual milliseconds.
const DELAY_MS: u64 = 100;

/// The list of messages, with the fields of one.
#[derive(Clone, Debug, PartialEq)]
pub struct MessagesVm {
    /// The selected message, or else a message that this step delivered or sent. Continuous
    /// playback shows only a selected message, because the tab's layout would otherwise change with
    /// every step.
    pub shown: Option<InspectorVm>,
    /// The messages in flight, in the order in which they were sent.
    pub list: Vec<MessageVm>,
    /// Number of messages beyond the listed ones.
    pub more: usize,
    /// Whether to say that no message is in flight. False between two stops of playback, where that
    /// note would flicker.
    pub is_empty: bool,
}

/// A message in the list.
#[derive(Clone, Debug, PartialEq)]
pub struct MessageVm {
    pub id: u64,
    /// For example `MsgApp n1 → n2 · entry 2`. No two in the list are equal.
    pub label: String,
    pub selected: bool,
    pub held: bool,
}

/// The details of one message.
#[derive(Clone, Debug, PartialEq)]
pub struct InspectorVm {
    /// The type, sender and receiver, such as `MsgApp n1 → n2`.
    pub label: String,
    /// Where the message is, such as `in flight`.
    pub status: String,
    /// The effect of a delivered message, unless the narration already reports it.
    pub outcome: Option<RichText>,
    pub fields: Vec<FieldVm>,
    /// The message's route from sender to receiver; `None` during playback, and in a trace.
    pub route: Option<RouteVm>,
    pub sent: String,
    /// The arrival time; `None` unless the message is on its way.
    pub due: Option<String>,
    /// The message as etcd prints it.
    pub text: String,
    /// Empty unless the message is in flight and the run accepts input.
    pub actions: Vec<ActionVm>,
}

/// Where a message is at the current position. If a step concerns several messages, the tab shows
/// the one whose status comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Status {
    Delivered,
    Lost,
    Queued,
    InFlight,
}

/// Builds the list of messages.
pub fn messages(scene: Scene, playback: &Playback, selection: &Selection) -> MessagesVm {
    let mut in_flight = scene.lab().messages();
    in_flight.sort_with_key(|message| message.id);
    let names = Vec::from_iter(in_flight.iter().take(MAX_LISTED).map(|it| list_name(scene, it)));
    let listed = in_flight.iter().zip(distinct(scene, &names)).map(|(message, label)| MessageVm {
        id: message.id.0,
        label,
        selected: selection.message == Some(message.id.0),
        held: message.held,
    });
    let is_at_rest = !playback.is_playing_on();
    let shown = find_selected(scene, selection, &in_flight)
        .or_else(|| step_messages(scene).min_by_key(|(_, status)| *status).filter(|_| is_at_rest));
    MessagesVm {
        shown: shown
            .map(|(message, status)| inspector(scene, playback, selection, message, status)),
        more: in_flight.len().saturating_sub(MAX_LISTED),
        list: listed.collect(),
        is_empty: in_flight.is_empty() && !playback.is_between_stops(),
    }
}

/// Names a message, with the entries that it carries or acknowledges.
fn list_name(scene: Scene, message: &MessageView) -> String {
    let label = labels::message_label(scene.locale, scene.depth, message);
    let details = match (message.kind, message.entries) {
        (MessageType::MsgApp, Some((first, last))) => labels::entries(scene.locale, first, last),
        (MessageType::MsgApp, None) => scene.text(keys::MESSAGES_NO_ENTRIES),
        (MessageType::MsgAppResp, _) if message.reject => scene.text(keys::PICTURE_FLIGHT_REJECTED),
        (MessageType::MsgAppResp, _) if message.index > 0 => {
            scene.fill(keys::WORD_ENTRY, args![index = message.index])
        }
        _ => return label,
    };
    format!("{label} · {details}")
}

/// Numbers the names that occur more than once, such as those of a message and its duplicate.
fn distinct(scene: Scene, names: &[String]) -> Vec<String> {
    let numbered = |(at, label): (usize, &String)| {
        let count_in = |names: &[String]| names.iter().filter(|name| *name == label).count();
        match count_in(names) {
            1 => label.clone(),
            _ => {
                scene.fill(keys::MESSAGES_NUMBERED, args![label, number = count_in(&names[..=at])])
            }
        }
    };
    names.iter().enumerate().map(numbered).collect()
}

/// Returns the details of the selected message, while it is in flight or part of this step.
pub fn selected(scene: Scene, playback: &Playback, selection: &Selection) -> Option<InspectorVm> {
    selection.message?;
    let in_flight = scene.lab().messages();
    find_selected(scene, selection, &in_flight)
        .map(|(message, status)| inspector(scene, playback, selection, message, status))
}

pub(super) fn has_selected(scene: Scene, selection: &Selection) -> bool {
    selection.message.is_some()
        && find_selected(scene, selection, &scene.lab().messages()).is_some()
}

/// If `event_fields` describe a message of this step, returns that message's fields with the names
/// of the current view.
pub(crate) fn renamed_fields(scene: Scene, event_fields: &[Field]) -> Option<Vec<Field>> {
    let (message, _) =
        step_messages(scene).find(|(message, _)| message_fields(message) == event_fields)?;
    let fields = fields(scene.locale, scene.depth, message).into_iter();
    Some(fields.map(|field| Field::new(field.name, field.value)).collect())
}

fn find_selected<'a>(
    scene: Scene<'a>,
    selection: &'a Selection,
    in_flight: &'a [MessageView],
) -> Option<(&'a MessageView, Status)> {
    let id = selection.message?;
    let in_flight = in_flight.iter().map(|message| (message, Status::InFlight));
    let all = in_flight.chain(step_messages(scene));
    all.filter(|(message, _)| message.id.0 == id).min_by_key(|(_, status)| *status)
}

/// Returns the messages that the current step sent, delivered or otherwise affected.
fn step_messages(scene: Scene<'_>) -> impl Iterator<Item = (&MessageView, Status)> {
    scene.run.timeline.events().iter().filter_map(|event| {
        let Event::Network(event) = event else {
            return None;
        };
        match event {
            NetworkEvent::Delivered { message } => Some((message, Status::Delivered)),
            NetworkEvent::Lost { message, .. } => Some((message, Status::Lost)),
            NetworkEvent::Queued { message } => Some((message, Status::Queued)),
            NetworkEvent::Sent { message }
            | NetworkEvent::Held { message }
            | NetworkEvent::Released { message }
            | NetworkEvent::Delayed { message, .. }
            | NetworkEvent::Duplicated { message, .. } => Some((message, Status::InFlight)),
            _ => None,
        }
    })
}

fn inspector(
    scene: Scene,
    playback: &Playback,
    selection: &Selection,
    message: &MessageView,
    status: Status,
) -> InspectorVm {
    let is_in_flight = status == Status::InFlight;
    // Finding the message's queues and calls replays steps, which is too slow during playback.
    let found = (!playback.is_playing()).then(|| scene.run.route(message.id)).flatten();
    let is_untold = status == Status::Delivered
        && !playback.is_playing()
        && selection.message != Some(message.id.0);
    InspectorVm {
        route: found.map(|found| route::route(scene, &found)),
        label: labels::message_label(scene.locale, scene.depth, message),
        status: scene.text(match status {
            Status::Delivered => keys::MESSAGES_DELIVERED,
            Status::Lost => keys::MESSAGES_LOST,
            Status::Queued => keys::MESSAGES_QUEUED,
            Status::InFlight if message.held => keys::MESSAGES_HELD,
            Status::InFlight => keys::MESSAGES_IN_FLIGHT,
        }),
        outcome: is_untold.then(|| outcome(scene)).flatten(),
        fields: fields(scene.locale, scene.depth, message),
        sent: time(message.sent_ms),
        due: (is_in_flight && !message.held).then(|| time(message.due_ms)),
        text: message.text.to_string(),
        actions: if is_in_flight && scene.accepts_input {
            actions(scene, selection, message)
        } else {
            Vec::new()
        },
    }
}

/// Returns the outcome of the step's delivery, if it is too routine for the narration.
fn outcome(scene: Scene) -> Option<RichText> {
    let is_told = scene.run.explain_step(scene.shown).notable_headline().is_some();
    let detail =
        (!is_told).then(|| narration::explain_in_detail(&scene.run.timeline, scene.depth))?;
    detail.is_event.then(|| detail.render_report(scene.locale))
}

/// Returns the actions that can be applied to a message in flight. The faults come first.
fn actions(scene: Scene, selection: &Selection, view: &MessageView) -> Vec<ActionVm> {
    use MessageInput::{Delay, Deliver, Drop, Duplicate, Hold, Release};
    // The keyboard shortcuts only act on the selected message.
    let is_selected = selection.message == Some(view.id.0);
    let action = |name, label: Key, shortcut, input| ActionVm {
        name,
        label: scene.text(label),
        title: None,
        shortcut: if is_selected { shortcut } else { "" },
        action: Action::from(Input::Message(view.id, input)),
    };
    let mut actions = vec![action("drop", keys::MESSAGES_DROP, "⌫", Drop)];
    if !view.held {
        actions.push(action("delay", keys::MESSAGES_DELAY, "", Delay { ms: DELAY_MS }));
    }
    actions.extend([
        action("duplicate", keys::MESSAGES_DUPLICATE, "", Duplicate),
        if view.held {
            action("release", keys::MESSAGES_RELEASE, "", Release)
        } else {
            action("hold", keys::MESSAGES_HOLD, "", Hold)
        },
        action("deliver", keys::MESSAGES_DELIVER, "D", Deliver),
    ]);
    actions
}
