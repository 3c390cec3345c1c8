//! The text form of recorded calls and values, for people to read.

use raft_core::calls::{Call, ToValue, Value};
use raft_core::{Index, LOCAL_APPEND_THREAD, LOCAL_APPLY_THREAD, Message, NONE, NodeId};
use std::fmt::Write;
use std::ops::RangeInclusive;

/// The number of items of a list that are shown. The others are only counted.
const LIST_LIMIT: usize = 4;

/// Returns the function's etcd name, or its Rust name if it is a part of a longer etcd function.
pub fn name(call: &Call) -> &'static str {
    call.name().as_str()
}

/// Returns the arguments, separated by commas.
pub fn arguments(call: &Call) -> String {
    join(call.arguments())
}

/// Returns the result, or `None` if the call has none to show.
pub fn result(call: &Call) -> Option<String> {
    call.result().map(value)
}

/// Returns the whole call, such as `MaybeDecrTo(5, 2) = true`.
pub fn signature(call: &Call) -> String {
    format_call(name(call), &arguments(call), result(call).as_deref())
}

/// Formats `name(arguments) = result`, without the parts that are empty.
pub fn format_call(name: &str, arguments: &str, result: Option<&str>) -> String {
    let mut text = name.to_owned();
    if !arguments.is_empty() {
        let _ = write!(text, "({arguments})");
    }
    if let Some(result) = result {
        let _ = write!(text, " = {result}");
    }
    text
}

/// Formats a value, with etcd's names for fields.
pub fn value(recorded: &Value) -> String {
    match recorded {
        Value::Bool(holds) => holds.to_string(),
        Value::Node(id) => node(*id),
        // etcd's `noLimit`.
        Value::Number(u64::MAX) => "MaxUint64".to_owned(),
        Value::Number(number) | Value::Index(number) | Value::Term(number) => number.to_string(),
        Value::EntryId(id) => format!("{{index {}, term {}}}", id.index, id.term),
        Value::Snapshot(id) => format!("Snapshot{{index {}, term {}}}", id.index, id.term),
        Value::Entries(indexes) => entries(indexes),
        Value::Message(recorded) => message(recorded),
        Value::Tuple(items) => join(items.iter()),
        Value::List(items) => {
            let shown = join(items.iter().take(LIST_LIMIT));
            match items.len().saturating_sub(LIST_LIMIT) {
                0 => format!("[{shown}]"),
                more => format!("[{shown}, and {more} more]"),
            }
        }
        Value::Struct(fields) => {
            let field = |(name, field): &(&str, Value)| format!("{name} {}", value(field));
            let fields: Vec<_> = fields.iter().map(field).collect();
            format!("{{{}}}", fields.join(", "))
        }
        Value::Text(text) | Value::Error(text) => text.clone(),
        _ => "None".to_owned(),
    }
}

/// Formats values, separated by commas.
pub fn join<'a>(values: impl Iterator<Item = &'a Value>) -> String {
    values.map(value).collect::<Vec<_>>().join(", ")
}

/// Returns etcd's name for a storage thread, or `None` if `id` is not one.
pub(crate) fn thread_name(id: NodeId) -> Option<&'static str> {
    match id {
        LOCAL_APPEND_THREAD => Some("AppendThread"),
        LOCAL_APPLY_THREAD => Some("ApplyThread"),
        _ => None,
    }
}

fn node(id: NodeId) -> String {
    match thread_name(id) {
        Some(name) => name.to_owned(),
        None if id == NONE => "None".to_owned(),
        None => format!("n{id}"),
    }
}

/// Formats entries as `[first..last]`, or counts them if they have no indexes yet.
fn entries(indexes: &RangeInclusive<Index>) -> String {
    match (*indexes.start(), *indexes.end()) {
        _ if indexes.is_empty() => "[]".to_owned(),
        (0, 0) => "1 entry".to_owned(),
        (0, last) => format!("{} entries", last + 1),
        (first, last) => format!("[{first}..{last}]"),
    }
}

/// Formats a message's type, its ends and the log positions in it. Fields that are 0 are left out.
fn message(message: &Message) -> String {
    let mut text = message.msg_type.to_string();
    for (word, id) in [("from", message.from), ("to", message.to)] {
        if id != NONE {
            let _ = write!(text, " {word} {}", node(id));
        }
    }
    if message.reject {
        text.push_str(" Reject");
    }
    for (name, number) in [
        ("Index", message.index),
        ("RejectHint", message.reject_hint),
        ("LogTerm", message.log_term),
        ("Commit", message.commit),
    ] {
        if number != 0 {
            let _ = write!(text, " {name} {number}");
        }
    }
    if !message.entries.is_empty() {
        let _ = write!(text, " {}", value(&message.entries.to_value()));
    }
    if let Some(snapshot) = &message.snapshot {
        let _ = write!(text, " {}", value(&snapshot.to_value()));
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;
    use raft_core::{Entry, HardState, MessageType};

    #[test]
    fn values_use_the_names_of_etcd() {
        let rejection = Message {
            msg_type: MessageType::MsgAppResp,
            to: 1,
            index: 5,
            log_term: 2,
            reject: true,
            reject_hint: 4,
            ..Message::default()
        };
        let state = HardState::default();
        for (recorded, text) in [
            (rejection.to_value(), "MsgAppResp to n1 Reject Index 5 RejectHint 4 LogTerm 2"),
            (state.to_value(), "{Term 0, Vote None, Commit 0}"),
            (Value::Node(LOCAL_APPLY_THREAD), "ApplyThread"),
            (Value::Entries(3..=7), "[3..7]"),
            (Vec::<Entry>::new().to_value(), "[]"),
            (vec![Entry::normal("x"); 2].to_value(), "2 entries"),
            (Value::List(vec![Value::Index(1); 6]), "[1, 1, 1, 1, and 2 more]"),
        ] {
            assert_eq!(value(&recorded), text);
        }
    }
}
