//! Formats recorded values for the trees, the source and the search.

use crate::view_model::labels;
use causes::calls::{FunctionText, NetChange};
use raft_core::calls::{Call, NoteKind, ToValue, Value};
use raft_core::{Message, NONE};

/// The dash of a range, with a word joiner that keeps the range on one line.
const RANGE_DASH: &str = "–\u{2060}";

/// Shorter argument names, such as `n` and `id`, say too little to be shown.
const MIN_NAME_CHARS: usize = 4;

/// Formats a value as `raftglass calls` does, except that ranges have the diagram's dash. Beside
/// Rust source, `3..7` would seem to exclude 7.
pub(crate) fn value_text(value: &Value) -> String {
    let mut text = etcd_map::text::value(value);
    // A text with quotes is left unchanged, because its `..` could be part of the user's value.
    while let Some(at) = text.find("..").filter(|_| !text.contains('"')) {
        let first = text[..at].rsplit('[').next().unwrap_or_default();
        let rest = text[at + 2..].strip_prefix(first);
        if rest.is_some_and(|rest| rest.starts_with(']')) {
            text.replace_range(at..at + 2 + first.len(), "");
        } else {
            text.replace_range(at..at + 2, RANGE_DASH);
        }
    }
    // Without a comma, the count in `from n2 1 entry` runs into the node's name.
    let has_count = text.ends_with(" entry") || text.ends_with(" entries");
    if has_count && matches!(value, Value::Message(_)) {
        let count = text.rmatch_indices(' ').nth(1);
        text.insert(count.map_or(0, |(at, _)| at), ',');
    }
    text
}

/// Works like [`value_text`], but reduces a message to its type, its peer and its entries.
pub(crate) fn brief_text(value: &Value) -> String {
    match value {
        Value::Message(message) => brief_message(message),
        Value::List(items) => value_text(&Value::List(items.iter().map(as_outgoing).collect())),
        value => value_text(value),
    }
}

/// Reduces a message in a list to its type and receiver, because all have the same sender.
fn as_outgoing(item: &Value) -> Value {
    match item {
        Value::Message(message) => {
            let to = value_text(&Value::Node(message.to));
            Value::Text(format!("{} to {to}", message.msg_type))
        }
        other => other.clone(),
    }
}

fn brief_message(message: &Message) -> String {
    let mut text = message.msg_type.to_string();
    // `send` fills in the sender later, so only a message that arrives has one.
    match (message.from, message.to) {
        (NONE, NONE) => {}
        (NONE, to) => text += &format!(" to {}", labels::node(to)),
        (from, _) => text += &format!(" from {}", value_text(&Value::Node(from))),
    }
    if message.entries.first().is_some_and(|entry| entry.index > 0) {
        text += &format!(" {}", value_text(&message.entries.to_value()));
    }
    text
}

/// Lists the arguments of a call. A number or a boolean is prefixed with its parameter name, as in
/// `index 4`.
pub(crate) fn arguments(call: &Call) -> String {
    let source = FunctionText::for_call(call);
    let notes = call.notes.iter();
    let arguments = notes.take_while(|note| note.kind == NoteKind::Argument);
    let texts = arguments.map(|note| {
        let is_bare = matches!(
            note.value,
            Value::Bool(_) | Value::Number(_) | Value::Index(_) | Value::Term(_)
        );
        let (name, value) = (source.map_or("", |it| it.place(note)), value_text(&note.value));
        if is_bare && name.len() >= MIN_NAME_CHARS && !value.starts_with(name) {
            format!("{name} {value}")
        } else {
            value
        }
    });
    Vec::from_iter(texts).join(", ")
}

/// Describes the main change that a call made to a field, such as `Next 6 → 3`.
pub(crate) fn change_text(call: &Call) -> Option<String> {
    let change = NetChange::of(call, |field| etcd_field_name(field, true))?;
    let (owner, field) = change.target.rsplit_once('.')?;
    let is_progress = owner == "pr" || call.function.file.ends_with("progress.rs");
    let name = etcd_field_name(field, is_progress);
    let [before, after] = [change.before, change.after].map(brief_text);
    (is_progress || owner.starts_with("self")).then(|| format!("{name} {before} → {after}"))
}

/// Spells a Rust field as etcd does. Go capitalizes the fields that it exports.
fn etcd_field_name(field: &str, is_progress: bool) -> String {
    let is_exported = is_progress && field != "sent_commit" || matches!(field, "term" | "vote");
    let words = if field == "matched" { "match" } else { field }.split('_').enumerate();
    let spell = |(at, word): (usize, &str)| match word.split_at_checked(1) {
        Some((first, rest)) if at > 0 || is_exported => first.to_ascii_uppercase() + rest,
        _ => word.to_owned(),
    };
    words.map(spell).collect()
}
