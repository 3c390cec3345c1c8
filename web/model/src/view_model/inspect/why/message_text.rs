//! The label of a message in a row of Why: its type and the fields that matter, at several lengths.

use crate::i18n::Locale;
use crate::store::base::prefs::Depth;
use crate::view_model::labels::{self, range};
use cluster::view::MessageView;
use diagram::change_label;
use raft_core::MessageType;

/// The maximum length of an entry's value that a label includes.
const MAX_QUOTED_CHARS: usize = 12;

/// Returns the possible labels of a message, longest first.
pub(super) fn texts(locale: Locale, depth: Depth, message: &MessageView) -> Vec<String> {
    let (name, value) =
        (labels::message_name(locale, depth, message.kind), only_value(locale, message));
    let fields = match depth {
        Depth::Etcd => etcd_fields(message, value),
        Depth::Paper => paper_fields(message, value),
    };
    let mut texts: Vec<String> = fields.iter().map(|fields| format!("{name} {fields}")).collect();
    texts.push(match (depth, message.kind) {
        (Depth::Etcd, MessageType::MsgAppResp) if message.reject => {
            format!("RejectHint {}", message.reject_hint)
        }
        // The Paper view's names for responses are long, so the shortest label is only ✓ or ✗.
        (
            Depth::Paper,
            MessageType::MsgAppResp | MessageType::MsgVoteResp | MessageType::MsgPreVoteResp,
        ) => result(message).to_owned(),
        _ => name,
    });
    texts
}

fn result(message: &MessageView) -> &'static str {
    if message.reject { "✗" } else { "✓" }
}

/// Returns the value of a message's only entry, if it is short enough to quote.
fn only_value(locale: Locale, message: &MessageView) -> Option<String> {
    message.entries.filter(|(first, last)| first == last)?;
    let entries = message.text.entries();
    let [entry] = &entries[..] else { return None };
    let change = message.text.message().entries.first()?.conf_change();
    let value = match change {
        Ok(Some(change)) => change_label(locale, &change),
        _ => etcd_map::fields::entry_label(entry).to_owned(),
    };
    (value.chars().count() <= MAX_QUOTED_CHARS && !value.contains('\n')).then_some(value)
}

/// Returns the possible lists of fields with etcd's names, longest first.
fn etcd_fields(message: &MessageView, value: Option<String>) -> Vec<String> {
    let MessageView { term, index, log_term, commit, reject_hint, .. } = message;
    let previous = format!("Index {index} LogTerm {log_term}");
    match (message.kind, message.entries) {
        (MessageType::MsgApp, Some(entries)) => {
            let entries = range(entries);
            let quoted = value.map(|value| format!("{previous} Entries [{entries}: {value}]"));
            let rest = [
                format!("{previous} Entries [{entries}]"),
                previous.clone(),
                format!("[{entries}]"),
            ];
            quoted.into_iter().chain(rest).collect()
        }
        (MessageType::MsgApp, None) => {
            vec![format!("{previous} Commit {commit}"), format!("Commit {commit}")]
        }
        (MessageType::MsgAppResp, _) if message.reject => vec![
            format!("Reject Index {index} RejectHint {reject_hint} LogTerm {log_term}"),
            format!("Reject RejectHint {reject_hint} LogTerm {log_term}"),
            format!("RejectHint {reject_hint}"),
        ],
        (MessageType::MsgAppResp, _) => vec![format!("Index {index}"), index.to_string()],
        (MessageType::MsgVote | MessageType::MsgPreVote, _) => {
            vec![format!("Term {term} {previous}"), format!("Term {term}")]
        }
        (MessageType::MsgVoteResp | MessageType::MsgPreVoteResp, _) => {
            vec![format!("Term {term} Reject {}", message.reject), result(message).to_owned()]
        }
        (MessageType::MsgSnap, _) => {
            let snapshot = message.text.message().snapshot.iter();
            snapshot.map(|it| format!("Index {}", it.id().index)).collect()
        }
        (MessageType::MsgReadIndexResp, _) => vec![format!("Index {index}")],
        (MessageType::MsgProp, _) => Vec::from_iter(value),
        _ => Vec::new(),
    }
}

/// Returns the possible lists of fields with the names of the paper's Figure 2, longest first.
fn paper_fields(message: &MessageView, value: Option<String>) -> Vec<String> {
    let MessageView { term, commit, .. } = message;
    match (message.kind, message.entries) {
        (MessageType::MsgApp, Some(entries)) => {
            vec![value.unwrap_or_else(|| format!("[{}]", range(entries)))]
        }
        (MessageType::MsgApp, None) => vec![format!("leaderCommit {commit}")],
        (MessageType::MsgAppResp | MessageType::MsgVoteResp | MessageType::MsgPreVoteResp, _) => {
            vec![result(message).to_owned()]
        }
        (MessageType::MsgVote | MessageType::MsgPreVote, _) => vec![format!("term {term}")],
        (MessageType::MsgProp, _) => Vec::from_iter(value),
        _ => Vec::new(),
    }
}
