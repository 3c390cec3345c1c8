//! The list of messages in flight, and the details of the selected one.
use super::labels::{self, Field, node, time};
use super::node::ActionVm;
use crate::action::Action;
use crate::i18n::{Key, keys};
use crate::store::Store;
use ::story::narration::message_fields;
use cluster::input::{Input, MessageInput};
use cluster::view::MessageView;

/// Maximum number of messages in the list.
const MAX_LISTED: usize = 40;

/// How long the delay action postpones a message, in virtual milliseconds.
const DELAY_MS: u64 = 100;

/// The list of messages in flight.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct MessagesVm {
    /// The messages in the order in which they were sent.
    pub list: Vec<MessageVm>,
    /// Number of messages beyond the listed ones.
    pub more: usize,
    /// The selected message, while it is in flight.
    pub selected: Option<InspectorVm>,
    /// Whether the selected message is no longer in flight.
    pub selected_is_gone: bool,
}

/// A message in the list.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct MessageVm {
    pub id: u64,
    /// The type, sender and receiver, such as `MsgApp n1 → n2`.
    pub label: String,
    pub selected: bool,
    pub held: bool,
}

/// The details of the selected message.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct InspectorVm {
    /// The type, sender and receiver, such as `MsgApp n1 → n2`.
    pub label: String,
    pub fields: Vec<Field>,
    pub sent: String,
    pub due: String,
    /// The message as etcd prints it.
    pub text: String,
    /// The secondary actions; empty if the run accepts no input.
    pub actions: Vec<ActionVm>,
}

/// Builds the list of messages in flight.
pub(crate) fn messages(store: &Store) -> MessagesVm {
    let mut in_flight = store.lab().messages();
    cluster::insertion_sort_by_key(&mut in_flight, |message| message.id);
    let is_selected = |message: &&MessageView| store.selection.message == Some(message.id.0);
    let selected = in_flight.iter().find(is_selected);
    let listed = in_flight.iter().take(MAX_LISTED).map(|message| MessageVm {
        id: message.id.0,
        label: label(store.depth(), message),
        selected: is_selected(&message),
        held: message.held,
    });
    MessagesVm {
        selected_is_gone: store.selection.message.is_some() && selected.is_none(),
        selected: selected.map(|message| inspector(store, message)),
        more: in_flight.len().saturating_sub(MAX_LISTED),
        list: listed.collect(),
    }
}

fn inspector(store: &Store, message: &MessageView) -> InspectorVm {
    InspectorVm {
        label: label(store.depth(), message),
        fields: message_fields(message),
        sent: time(message.sent_ms),
        due: time(message.due_ms),
        text: message.text.to_string(),
        actions: if store.accepts_input() {
            actions(store, message).secondary
        } else {
            Vec::new()
        },
    }
}

/// The actions that can be applied to a message.
pub(super) struct MessageActions {
    /// The common actions, which are shown next to the logs.
    pub primary: Vec<ActionVm>,
    /// The less common actions, which are shown with the message's details.
    pub secondary: Vec<ActionVm>,
}

/// Returns the actions that can be applied to a message.
pub(super) fn actions(store: &Store, view: &MessageView) -> MessageActions {
    use MessageInput::{Delay, Deliver, Drop, Duplicate, Hold, Release};
    let action = |name, label: Key, shortcut, input| ActionVm {
        name,
        label: store.text(label),
        title: None,
        shortcut,
        action: Action::from(Input::Message(view.id, input)),
    };
    let mut primary = vec![
        action("deliver", keys::MESSAGES_DELIVER, "D", Deliver),
        action("drop", keys::MESSAGES_DROP, "⌫", Drop),
    ];
    let mut secondary = Vec::new();
    if view.held {
        primary.push(action("release", keys::MESSAGES_RELEASE, "", Release));
    } else {
        primary.push(action("hold", keys::MESSAGES_HOLD, "", Hold));
        secondary.push(action(
            "delay",
            keys::MESSAGES_DELAY,
            "",
            Delay { ms: DELAY_MS },
        ));
    }
    secondary.push(action("duplicate", keys::MESSAGES_DUPLICATE, "", Duplicate));
    MessageActions { primary, secondary }
}

/// Returns a label such as `MsgApp n1 → n2`, with the message name of the current view.
pub(super) fn label(depth: labels::Depth, message: &MessageView) -> String {
    let kind = labels::message(depth, message.kind);
    format!("{kind} {} → {}", node(message.from), node(message.to))
}
