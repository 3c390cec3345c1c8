//! Short texts that the diagram shares with the panels beside it.
use cluster::view::{MessageView, NodeView};
use i18n::{Locale, args, keys};
use raft_core::MessageType;
pub use story::format::{Depth, entries, node, nodes, progress_state, range};

/// Describes the votes that a candidate has, such as `1 of 5 votes`. A joint configuration counts
/// the voters of both halves.
pub fn votes(locale: Locale, view: &NodeView) -> String {
    let mut voters = view.config.voters.clone();
    voters.extend(view.config.voters_outgoing.iter().filter(|it| !view.config.voters.contains(it)));
    let have = voters.iter().filter(|voter| view.votes.contains(&(**voter, true))).count();
    locale.format(keys::FOLD_VOTES, args![have, all = voters.len()])
}

/// Formats a range of log indexes as a list, so that it is not mistaken for a count: `[5–7]`.
pub fn index_list(indexes: Option<(u64, u64)>) -> String {
    format!("[{}]", indexes.map(range).unwrap_or_default())
}

/// Returns the name of a message type in a view. The paper has one name for a request and its
/// response, so the Paper view adds the word "response".
pub fn message_name(locale: Locale, depth: Depth, kind: MessageType) -> String {
    let name = story::format::message(depth, kind);
    if depth == Depth::Etcd {
        return name;
    }
    // A type that the paper lacks keeps the part of etcd's name that the dissertation uses.
    let name = name.trim_start_matches("Msg").trim_end_matches("Resp");
    match kind {
        MessageType::MsgProp => locale.get(keys::MESSAGES_FORWARDED).into_owned(),
        _ if kind.is_response() => locale.format(keys::MESSAGES_RESPONSE, args![name]),
        _ => name.to_owned(),
    }
}

/// Returns a label such as `MsgApp from n1 to n2`, which a screen reader can pronounce.
pub fn spoken_message_label(locale: Locale, depth: Depth, message: &MessageView) -> String {
    let kind = message_name(locale, depth, message.kind);
    locale
        .format(keys::SPOKEN_MESSAGE, args![kind, from = node(message.from), to = node(message.to)])
}

/// Returns a label such as `MsgApp n1 → n2`, with the message name of the current view.
pub fn message_label(locale: Locale, depth: Depth, message: &MessageView) -> String {
    let kind = message_name(locale, depth, message.kind);
    format!("{kind} {} → {}", node(message.from), node(message.to))
}
