//! How a message looks: the shape of its marker, and its colour.
use super::labels::message_label;
use super::palette::Palette;
use super::style::Hue;
use crate::context::Context;
use crate::context::traffic::MessageState;
use crate::context::traffic::Transit;
use cluster::event::LossReason;
use cluster::view::MessageView;
use i18n::{Key, keys};
use raft_core::MessageType;

#[derive(Clone, Debug, PartialEq)]
pub struct MessageLook {
    pub kind: MarkerKind,
    pub style: MessageStyle,
    pub hue: Option<Hue>,
    pub is_selected: bool,
    /// The tooltip.
    pub title: String,
}

impl MessageLook {
    pub(crate) fn new(context: &Context, transit: &Transit, palette: &Palette) -> Self {
        let Transit { message, state, .. } = *transit;
        let style = MessageStyle::of(message, state);
        MessageLook {
            kind: MarkerKind::of(message, state),
            style,
            hue: style.hue(message, palette),
            is_selected: context.selection.message == Some(message.id.0),
            title: title(context, transit),
        }
    }
}

/// Returns the tooltip of a message.
pub(crate) fn title(context: &Context, transit: &Transit) -> String {
    let label = message_label(context.locale, context.look.depth, transit.message);
    let rejected = transit.message.reject.then_some(keys::PICTURE_FLIGHT_REJECTED);
    match state_key(transit.state).or(rejected) {
        Some(key) => format!("{label}: {}", context.locale.get(key)),
        None => label,
    }
}

/// The shape of a marker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkerKind {
    /// An append, its response, and any message that has no shape of its own.
    Pointer,
    Heartbeat,
    /// A request for a vote or a pre-vote, or its response.
    Vote,
    Snapshot,
    /// A message that waits until the user releases it.
    Held,
}

impl MarkerKind {
    pub(crate) fn of(message: &MessageView, state: MessageState) -> Self {
        use MessageType as T;
        match message.kind {
            _ if state == MessageState::Held => MarkerKind::Held,
            T::MsgVote | T::MsgVoteResp | T::MsgPreVote | T::MsgPreVoteResp => MarkerKind::Vote,
            T::MsgSnap => MarkerKind::Snapshot,
            T::MsgHeartbeat | T::MsgHeartbeatResp => MarkerKind::Heartbeat,
            _ => MarkerKind::Pointer,
        }
    }
}

/// The colours of a message's marker, route and label.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageStyle {
    /// Filled.
    Request,
    /// Hollow.
    Response,
    /// Red.
    Rejected,
    /// Dashed.
    Lost,
}

impl MessageStyle {
    pub fn of(message: &MessageView, state: MessageState) -> Self {
        if matches!(state, MessageState::Lost(_)) {
            MessageStyle::Lost
        } else if message.reject {
            MessageStyle::Rejected
        } else if message.kind.is_response() {
            MessageStyle::Response
        } else {
            MessageStyle::Request
        }
    }

    /// Returns the colour of a message in this style. An append has that of its last entry's term,
    /// and a vote request that of its candidate's term. Other messages have none.
    pub(crate) fn hue(self, message: &MessageView, palette: &Palette) -> Option<Hue> {
        let term = match message.kind {
            _ if self != MessageStyle::Request => return None,
            MessageType::MsgApp => message.text.message().entries.last()?.term,
            MessageType::MsgVote => message.term,
            // A pre-vote names the next term, which its sender has not started.
            MessageType::MsgPreVote => message.term.saturating_sub(1),
            _ => return None,
        };
        Some(palette.hue(term))
    }

    /// Returns the CSS class.
    pub fn class(self) -> &'static str {
        match self {
            MessageStyle::Request => "is-request",
            MessageStyle::Response => "is-response",
            MessageStyle::Rejected => "is-rejected",
            MessageStyle::Lost => "is-lost",
        }
    }
}

/// Returns the text for the state of a message, or `None` if it is simply in flight.
pub(crate) fn state_key(state: MessageState) -> Option<Key> {
    Some(match state {
        MessageState::InFlight => return None,
        MessageState::Held => keys::PICTURE_FLIGHT_HELD,
        MessageState::Delivered => keys::PICTURE_FLIGHT_ARRIVED,
        MessageState::Lost(LossReason::Cut) => keys::PICTURE_LOST_CUT,
        MessageState::Lost(LossReason::Down) => keys::PICTURE_LOST_DOWN,
        MessageState::Lost(LossReason::QueueFull) => keys::PICTURE_LOST_QUEUE_FULL,
        MessageState::Lost(LossReason::Dropped) => keys::PICTURE_LOST_DROPPED,
        MessageState::Lost(LossReason::Chance) => keys::PICTURE_LOST_CHANCE,
        MessageState::Lost(LossReason::Unrecorded) => keys::PICTURE_LOST_UNTOLD,
    })
}
