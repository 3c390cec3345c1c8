//! Formats recorded values for the Calls tab.

use raft_core::calls::Value;

/// Formats a value as `raftglass calls` does, except that ranges have the diagram's dash. Beside
/// Rust source, `3..7` would seem to exclude 7.
pub(super) fn value_text(value: &Value) -> String {
    inspector::text::value(value).replace("..", "–")
}
