//! Formats recorded values compactly, in the notation of the diagram.

use crate::view_model::labels;
use raft_core::calls::Value;
use raft_core::{LOCAL_APPEND_THREAD, LOCAL_APPLY_THREAD, Message, NONE, NodeId};

/// The maximum number of items that are shown of a list.
const MAX_ITEMS: usize = 4;

/// Formats a value, for example `n3`, `[3–7]` or `{index 5, term 3}`.
pub(super) fn value_text(value: &Value) -> String {
    match value {
        Value::Bool(value) => value.to_string(),
        Value::Number(number) | Value::Index(number) | Value::Term(number) => number.to_string(),
        Value::Node(id) => node(*id),
        Value::EntryId(id) | Value::Snapshot(id) => {
            format!("{{index\u{a0}{}, term\u{a0}{}}}", id.index, id.term)
        }
        Value::Entries(range) if range.is_empty() => labels::index_list(None),
        // Proposed entries have no indexes yet.
        Value::Entries(range) if *range.start() == 0 => format!("len {}", range.end() + 1),
        Value::Entries(range) => labels::index_list(Some((*range.start(), *range.end()))),
        Value::Message(message) => message_text(message),
        Value::Tuple(values) => format!("({})", list(values)),
        Value::List(values) => format!("[{}]", list(values)),
        Value::Struct(fields) => {
            let field =
                |(name, value): &(&str, Value)| format!("{name}\u{a0}{}", value_text(value));
            format!(
                "{{{}}}",
                Vec::from_iter(fields.iter().map(field)).join(", ")
            )
        }
        Value::Text(text) | Value::Error(text) => text.clone(),
        _ => "None".to_owned(),
    }
}

fn list(values: &[Value]) -> String {
    let shown = values.iter().take(MAX_ITEMS).map(value_text);
    let rest = (values.len() > MAX_ITEMS).then(|| format!("+{}", values.len() - MAX_ITEMS));
    Vec::from_iter(shown.chain(rest)).join(", ")
}

fn node(id: NodeId) -> String {
    match id {
        NONE => "None".to_owned(),
        LOCAL_APPEND_THREAD => "AppendThread".to_owned(),
        LOCAL_APPLY_THREAD => "ApplyThread".to_owned(),
        id => labels::node(id),
    }
}

/// Formats a message's type, its ends and the fields that are set.
fn message_text(message: &Message) -> String {
    let mut text = message.msg_type.to_string();
    text += &match (message.from, message.to) {
        (NONE, NONE) => String::new(),
        (NONE, to) => format!(" to\u{a0}{}", node(to)),
        (from, NONE) => format!(" from\u{a0}{}", node(from)),
        (from, to) => format!(" {}→{}", node(from), node(to)),
    };
    if message.reject {
        text += " Reject";
    }
    let numbers = [
        ("Index", message.index),
        ("RejectHint", message.reject_hint),
        ("LogTerm", message.log_term),
        ("Commit", message.commit),
    ];
    for (name, number) in numbers.into_iter().filter(|(_, number)| *number != 0) {
        text += &format!(" {name}\u{a0}{number}");
    }
    if let (Some(first), Some(last)) = (message.entries.first(), message.entries.last())
        && first.index != 0
    {
        text += &format!(" {}", labels::index_list(Some((first.index, last.index))));
    }
    text
}
