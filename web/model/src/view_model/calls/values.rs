//! Formats recorded values for the Calls tab.

use raft_core::calls::Value;

/// The dash of a range, with a word joiner that keeps the range on one line.
const RANGE_DASH: &str = "–\u{2060}";

/// Formats a value as `raftglass calls` does, except that ranges have the diagram's dash. Beside
/// Rust source, `3..7` would seem to exclude 7.
pub(super) fn value_text(value: &Value) -> String {
    let mut text = inspector::text::value(value);
    while let Some(at) = text.find("..") {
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
