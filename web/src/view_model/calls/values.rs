//! Formats recorded values for the Calls tab.

use raft_core::calls::Value;

/// Formats a value as `raftglass calls` does, except that ranges have the diagram's dash. Beside
/// Rust source, `3..7` would seem to exclude 7.
pub(super) fn value_text(value: &Value) -> String {
    match value {
        Value::Entries(range) if range.start() == range.end() && *range.end() != 0 => {
            format!("[{}]", range.end())
        }
        _ => inspector::text::value(value).replace("..", "–"),
    }
}
