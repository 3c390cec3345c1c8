//! Writes a trace as JSON Lines. `docs/trace-format.md` defines the format.
use super::{NodeAtStart, Trace, VERSION};
use cluster::input::MessageId;
use cluster::serialize::text;
use cluster::view::{CellView, MessageView};
use raft_core::{Index, MessageType, NodeId, Term};
use serde::{Serialize, Serializer};
use std::ops::Not;
use std::sync::Arc;

/// The first line of a trace.
#[derive(Serialize)]
struct Header<'a> {
    trace: &'static str,
    version: u32,
    nodes: &'a [NodeAtStart],
}

/// Formats a trace as JSON Lines: the header, then one line per record. Every line ends with a line
/// feed.
pub fn jsonl(trace: &Trace) -> String {
    let header = Header {
        trace: "raftglass",
        version: VERSION,
        nodes: &trace.nodes,
    };
    let lines = [line(&header)];
    lines
        .into_iter()
        .chain(trace.records.iter().map(line))
        .collect()
}

fn line(value: &impl Serialize) -> String {
    let text = serde_json::to_string(value);
    text.expect("plain values have a form in JSON") + "\n"
}

/// A log entry as it appears in JSON.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Entry {
    index: Index,
    term: Term,
    data: Arc<str>,
    #[serde(skip_serializing_if = "Not::not")]
    conf_change: bool,
}

fn entry(cell: &CellView) -> Entry {
    Entry {
        index: cell.index,
        term: cell.term,
        data: cell.text.clone(),
        conf_change: cell.conf_change,
    }
}

/// Serializes the `entries` field of a record.
pub(super) fn entries<S: Serializer>(cells: &[CellView], to: S) -> Result<S::Ok, S::Error> {
    to.collect_seq(cells.iter().map(entry))
}

/// A message as it appears in JSON.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Message {
    id: MessageId,
    #[serde(rename = "type", serialize_with = "text")]
    kind: MessageType,
    from: NodeId,
    to: NodeId,
    term: Term,
    index: Index,
    log_term: Term,
    commit: Index,
    entries: Vec<Entry>,
    reject: bool,
    reject_hint: Index,
}

/// Serializes the `message` field of a record.
pub(super) fn message<S: Serializer>(view: &MessageView, to: S) -> Result<S::Ok, S::Error> {
    let message = Message {
        id: view.id,
        kind: view.kind,
        from: view.from,
        to: view.to,
        term: view.term,
        index: view.index,
        log_term: view.log_term,
        commit: view.commit,
        entries: view.text.entries().iter().map(entry).collect(),
        reject: view.reject,
        reject_hint: view.reject_hint,
    };
    message.serialize(to)
}
