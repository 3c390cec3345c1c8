//! The list of messages in flight, and the details of the selected one.
use super::narration::message_fields;
use super::node::ActionVm;
use super::words::{self, Field, node, time};
use crate::action::Action;
use crate::store::Store;
use cluster::input::{Input, MessageInput};
use cluster::view::MessageView;

const MAX_LISTED: usize = 40;

/// By how much a message is delayed.
const LATER_MS: u64 = 100;

#[derive(Clone, Debug, PartialEq)]
pub struct MessagesVm {
    /// In order of sending.
    pub list: Vec<MessageVm>,
    /// Number of messages beyond the listed ones.
    pub more: usize,
    /// The selected message, while it is in flight.
    pub selected: Option<InspectorVm>,
    /// Whether the selected message is no longer in flight.
    pub gone: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct MessageVm {
    pub id: u64,
    /// `MsgApp n1 → n2`.
    pub label: String,
    pub selected: bool,
    pub held: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct InspectorVm {
    /// `MsgApp n1 → n2`.
    pub label: String,
    pub fields: Vec<Field>,
    pub sent: String,
    pub due: String,
    /// As etcd prints it.
    pub text: String,
    /// The rare actions; empty while a script decides.
    pub actions: Vec<ActionVm>,
}

pub fn messages(store: &Store) -> MessagesVm {
    let mut in_flight = store.lab().messages();
    cluster::arrange(&mut in_flight, |message| message.id);
    let is_selected = |message: &&MessageView| store.selection.message == Some(message.id.0);
    let selected = in_flight.iter().find(is_selected);
    let listed = in_flight.iter().take(MAX_LISTED).map(|message| MessageVm {
        id: message.id.0,
        label: label(store.depth(), message),
        selected: is_selected(&message),
        held: message.held,
    });
    MessagesVm {
        gone: store.selection.message.is_some() && selected.is_none(),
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
        actions: match store.may_act() {
            true => actions(store, message)[1].clone(),
            false => Vec::new(),
        },
    }
}

/// What can be done to a message: the usual and the rare.
pub(super) fn actions(store: &Store, view: &MessageView) -> [Vec<ActionVm>; 2] {
    use MessageInput::{Delay, Deliver, Drop, Duplicate, Hold, Release};
    let action = |name, label: &str, key, input| ActionVm {
        name,
        label: store.text(label),
        title: None,
        key,
        action: Action::from(Input::Message(view.id, input)),
    };
    let mut usual = vec![
        action("deliver", "messages.deliver", "D", Deliver),
        action("drop", "messages.drop", "⌫", Drop),
    ];
    let mut rare = Vec::new();
    if view.held {
        usual.push(action("release", "messages.release", "", Release));
    } else {
        usual.push(action("hold", "messages.hold", "", Hold));
        rare.push(action(
            "delay",
            "messages.delay",
            "",
            Delay { ms: LATER_MS },
        ));
    }
    rare.push(action("duplicate", "messages.duplicate", "", Duplicate));
    [usual, rare]
}

pub(super) fn label(depth: words::Depth, message: &MessageView) -> String {
    let kind = words::message(depth, message.kind);
    format!("{kind} {} → {}", node(message.from), node(message.to))
}
