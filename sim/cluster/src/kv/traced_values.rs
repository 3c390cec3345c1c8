//! How the state machine's types appear in recorded calls.
use super::{Command, Commit, Kv, Pair, Reply, SnapshotData, Tag};
use crate::observe::{escape_control_chars, lossy_text, payload_text};
use raft_core::calls::{ToValue, Value};

fn text(bytes: &[u8]) -> Value {
    escape_control_chars(lossy_text(bytes)).to_value()
}

/// Uses the field names of raftexample's `kv`.
fn pair(key: &[u8], value: &[u8]) -> Value {
    Value::Struct(vec![("Key", text(key)), ("Val", text(value))])
}

impl ToValue for Pair {
    fn to_value(&self) -> Value {
        pair(&self.key, self.value.bytes())
    }
}

impl ToValue for super::Value {
    fn to_value(&self) -> Value {
        text(self.bytes())
    }
}

impl ToValue for Command {
    fn to_value(&self) -> Value {
        match self {
            Self::Put { key, value } => pair(key.as_bytes(), value.as_bytes()),
            other => Value::Text(other.to_string()),
        }
    }
}

impl ToValue for Tag {
    fn to_value(&self) -> Value {
        Value::Struct(vec![("Sequence", self.sequence.to_value())])
    }
}

impl ToValue for Reply {
    fn to_value(&self) -> Value {
        Value::Text(self.to_string())
    }
}

impl ToValue for Commit<'_> {
    fn to_value(&self) -> Value {
        let commands = self.0.iter().map(|entry| payload_text(&entry.data));
        Value::List(commands.map(|it| it.to_value()).collect())
    }
}

impl ToValue for SnapshotData {
    fn to_value(&self) -> Value {
        Value::Struct(vec![("Bytes", self.0.len().to_value())])
    }
}

impl ToValue for Kv {
    fn to_value(&self) -> Value {
        Value::Struct(vec![
            ("Keys", self.map.len().to_value()),
            ("Applied", Value::Index(self.applied)),
        ])
    }
}
