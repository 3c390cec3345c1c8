//! Patterns that select in-flight messages for commands and conditions.
use super::list::format_list;
use cluster::input::{MessageId, MessageInput};
use cluster::view::MessageView;
use raft_core::{MessageType, NodeId};
use std::fmt;
use timeline::Flight;
use timeline::lab::Lab;

/// The criteria that a message must meet. An empty list matches every message.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Pattern {
    pub(super) id: Option<MessageId>,
    pub(super) from: Vec<NodeId>,
    pub(super) to: Vec<NodeId>,
    pub(super) kinds: Vec<MessageType>,
    /// Where the selection starts among the matching messages. `None` starts at the oldest.
    pub(super) nth: Option<MatchPosition>,
    /// The maximum number of messages to select. It defaults to 1 with `nth`, and to all without
    /// it.
    pub(super) count: Option<u64>,
    /// Whether it is acceptable that no message matches.
    pub(super) if_any: bool,
}

/// A position among the matching messages, in order of sending.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum MatchPosition {
    /// A 1-based position.
    Nth(u64),
    Last,
}

impl Pattern {
    /// Returns whether a message meets the criteria, ignoring `nth` and `count`.
    pub(super) fn matches(&self, message: &MessageView) -> bool {
        self.allows(message.id, (message.from, message.to), message.kind)
    }

    /// Works like [`matches`](Self::matches), for a message that might have arrived.
    pub(super) fn matches_flight(&self, flight: &Flight) -> bool {
        self.allows(flight.id, (flight.from, flight.to), flight.kind)
    }

    fn allows(&self, id: MessageId, (from, to): (NodeId, NodeId), kind: MessageType) -> bool {
        self.id.is_none_or(|own| own == id)
            && allows(&self.from, &from)
            && allows(&self.to, &to)
            && allows(&self.kinds, &kind)
    }

    /// Returns the ids of the selected messages, in the order in which they were sent.
    pub(super) fn select(&self, messages: &[MessageView]) -> Vec<MessageId> {
        let matching = messages.iter().filter(|message| self.matches(message));
        let ids: Vec<MessageId> = matching.map(|message| message.id).collect();
        let all = ids.len() as u64;
        let (skip, default_count) = match self.nth {
            None => (0, all),
            Some(MatchPosition::Nth(nth)) => (nth.saturating_sub(1), 1),
            Some(MatchPosition::Last) => (all.saturating_sub(self.count.unwrap_or(1)), 1),
        };
        let take = self.count.unwrap_or(default_count);
        ids.into_iter()
            .skip(usize::try_from(skip).unwrap_or(usize::MAX))
            .take(usize::try_from(take).unwrap_or(usize::MAX))
            .collect()
    }

    /// Returns whether the pattern identifies a message by id or position. A command with such a
    /// pattern fails if the message does not exist.
    pub(super) fn identifies_one_message(&self) -> bool {
        self.id.is_some() || self.nth.is_some()
    }

    /// Returns whether the pattern selects every message.
    pub(super) fn selects_all(&self) -> bool {
        let all = Self { if_any: self.if_any, ..Self::default() };
        *self == all
    }
}

/// Returns the name of the command that performs `action`.
pub(super) fn command_name(action: MessageInput) -> &'static str {
    match action {
        MessageInput::Deliver => "deliver",
        MessageInput::Drop => "drop",
        MessageInput::Hold => "hold",
        MessageInput::Release => "release",
        MessageInput::Duplicate => "duplicate",
        MessageInput::Delay { .. } => "delay",
    }
}

/// Returns the messages that `action` can be applied to.
pub(super) fn candidates(action: MessageInput, lab: &Lab) -> Vec<MessageView> {
    let mut messages = lab.messages();
    messages.retain(|message| match action {
        MessageInput::Hold => !message.held,
        MessageInput::Release => message.held,
        _ => true,
    });
    messages
}

/// Formats a message input as a command that selects the message by sender, receiver and type, and
/// also by position if several match. Returns `None` for a delay, and if the message is not among
/// the [`candidates`].
pub(super) fn format_by_pattern(
    message: MessageId,
    action: MessageInput,
    lab: &Lab,
) -> Option<String> {
    if let MessageInput::Delay { .. } = action {
        return None;
    }
    let (name, messages) = (command_name(action), candidates(action, lab));
    let selected = messages.iter().find(|other| other.id == message)?;
    let (from, to, kind) = (selected.from, selected.to, selected.kind);
    let matching =
        messages.iter().filter(|other| (other.from, other.to, other.kind) == (from, to, kind));
    let ids: Vec<MessageId> = matching.map(|other| other.id).collect();
    let position = match ids.iter().position(|id| *id == message)? {
        _ if ids.len() == 1 => String::new(),
        0 => " first".to_string(),
        index if index + 1 == ids.len() => " last".to_string(),
        index => format!(" nth={}", index + 1),
    };
    Some(format!("{name} from={from} to={to} type={kind}{position}"))
}

/// Returns whether `found` is in `allowed`, or `allowed` is empty.
fn allows<T: PartialEq>(allowed: &[T], found: &T) -> bool {
    allowed.is_empty() || allowed.contains(found)
}

/// Formats the pattern as the arguments of a call such as `in-flight(type=MsgApp, to=3)`.
impl fmt::Display for Pattern {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let parts = [
            ("from", format_list(&self.from)),
            ("to", format_list(&self.to)),
            ("type", format_list(&self.kinds)),
        ];
        let written: Vec<_> = parts
            .iter()
            .filter(|(_, values)| !values.is_empty())
            .map(|(key, values)| format!("{key}={values}"))
            .collect();
        f.write_str(&written.join(", "))
    }
}
