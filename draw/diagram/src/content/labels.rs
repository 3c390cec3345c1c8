//! Short texts that the diagram shares with the panels beside it.
use cluster::view::{MessageView, NodeView};
use i18n::{Locale, args, keys};
pub use narration::format::{Depth, entries, node, nodes, progress_state, range};
use raft_core::{MessageType, NodeId, StateType};

/// Returns each voter whose response a candidate counts in a view, and whether it has granted its
/// vote. In the Paper view, a candidate has its own vote at once.
pub fn ballots(depth: Depth, candidate: &NodeView) -> Vec<(NodeId, bool)> {
    let mut ballots = candidate.votes.clone();
    if depth == Depth::Paper && status::awaits_own_vote(candidate) {
        ballots.push((candidate.id, true));
    }
    let voters = status::voters(candidate);
    ballots.retain(|(voter, _)| voters.contains(voter));
    ballots
}

/// Describes the votes that a candidate has, such as `1 of 5 votes`. A joint configuration counts
/// the voters of both halves.
pub fn votes(locale: Locale, depth: Depth, candidate: &NodeView) -> String {
    let have = ballots(depth, candidate).iter().filter(|(_, is_granted)| *is_granted).count();
    let is_pre_vote = candidate.role == StateType::PreCandidate;
    let key = if is_pre_vote { keys::PICTURE_PRE_VOTES } else { keys::FOLD_VOTES };
    locale.format(key, args![have, all = status::voters(candidate).len()])
}

/// Formats a range of log indexes as a list, so that it is not mistaken for a count: `[5–7]`.
pub fn index_list(indexes: Option<(u64, u64)>) -> String {
    format!("[{}]", indexes.map(range).unwrap_or_default())
}

/// Returns the name of a message type in a view. The paper has one name for a request and its
/// response, so the Paper view adds the word "response".
pub fn message_name(locale: Locale, depth: Depth, kind: MessageType) -> String {
    let name = narration::format::message(depth, kind);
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

/// Returns the names of `Match` and `Next` in a view.
pub(crate) fn caret_names(depth: Depth) -> [&'static str; 2] {
    match depth {
        Depth::Etcd => ["Match", "Next"],
        Depth::Paper => ["matchIndex", "nextIndex"],
    }
}

/// Returns the names of the commit index and of the applied index in a view.
pub(crate) fn index_names(depth: Depth) -> [&'static str; 2] {
    match depth {
        Depth::Etcd => ["committed", "applied"],
        Depth::Paper => ["commitIndex", "lastApplied"],
    }
}
