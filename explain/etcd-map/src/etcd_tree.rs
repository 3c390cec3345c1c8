//! The format in which call trees are compared with recordings of the Go library. It is specified
//! in docs/command-line.md and must not change.

use crate::text::{format_call, thread_name};
use raft_core::calls::{Call, Value};
use raft_core::{EntryId, Index, Message, MessageType, NONE};
use std::ops::RangeInclusive;

/// The arguments that are printed for a function.
#[derive(Clone, Copy)]
enum Arguments {
    /// This many of the recorded arguments, from the first.
    First(usize),
    /// The type and sender of the message.
    Incoming,
    /// The type and receiver of the message, with the log positions in an append or its response.
    Outgoing,
    /// The number of entries.
    EntryCount,
}

/// The results that are printed for a function.
#[derive(Clone, Copy)]
enum Results {
    None,
    /// The result as it was recorded.
    Plain,
    /// Only `ErrProposalDropped`.
    Dropped,
    /// An optional index, as Go's pair of a value and `ok`.
    IndexAndOk,
    /// An entry id, as its index and then its term.
    IndexAndTerm,
}

/// Returns how a function is printed, or `None` if it is left out. `caller` is the nearest
/// enclosing function that is printed.
fn layout(name: &str, caller: Option<&str>) -> Option<(Arguments, Results)> {
    use Arguments::{EntryCount, First, Incoming, Outgoing};
    Some(match name {
        "newRaft"
        | "Ready"
        | "Advance"
        | "tickElection"
        | "tickHeartbeat"
        | "becomePreCandidate"
        | "becomeCandidate"
        | "becomeLeader"
        | "bcastAppend"
        | "bcastHeartbeat"
        | "handleAppendEntries"
        | "handleHeartbeat"
        | "handleSnapshot"
        | "BecomeProbe"
        | "BecomeReplicate" => (First(0), Results::None),
        "hup" | "campaign" | "appliedTo" | "applyConfChange" | "switchToConfig" | "commitTo"
        | "truncateAndAppend" | "stableTo" | "BecomeSnapshot" | "SentEntries" => {
            (First(1), Results::None)
        }
        "becomeFollower" => (First(2), Results::None),
        "raft.maybeCommit" => (First(0), Results::Plain),
        "maybeSendSnapshot"
        | "restore"
        | "findConflict"
        | "append"
        | "isUpToDate"
        | "raftLog.maybeCommit"
        | "MaybeUpdate" => (First(1), Results::Plain),
        "matchTerm" if caller == Some("maybeAppend") => (First(1), Results::Plain),
        "maybeSendAppend" | "MaybeDecrTo" => (First(2), Results::Plain),
        "poll" => (First(3), Results::Plain),
        "Step" => (Incoming, Results::Dropped),
        "stepLeader" | "stepFollower" | "stepCandidate" => (First(0), Results::Dropped),
        "send" => (Outgoing, Results::None),
        "appendEntry" => (EntryCount, Results::Plain),
        "maybeAppend" => (First(3), Results::IndexAndOk),
        "findConflictByTerm" => (First(2), Results::IndexAndTerm),
        _ => return None,
    })
}

/// Returns one line, without a line feed, for each call that the format includes. `calls` must be
/// whole trees in order of entry.
pub fn lines(calls: &[Call]) -> Vec<String> {
    let mut callers: Vec<&Call> = Vec::new();
    let mut lines = Vec::new();
    for call in calls {
        callers.retain(|caller| caller.depth < call.depth);
        let name = call.function.etcd;
        let caller = callers.last().map(|caller| caller.function.etcd);
        let Some((arguments, results)) = layout(name, caller) else {
            continue;
        };
        let (arguments, results) = (arguments.format(call), results.format(call));
        let text = format_call(name, &arguments, results.as_deref());
        let indent = "  ".repeat(callers.len());
        lines.push(format!("n{} {indent}{text}", call.node));
        callers.push(call);
    }
    lines
}

impl Arguments {
    fn format(self, call: &Call) -> String {
        match (self, call.arguments().next()) {
            (Self::First(count), _) => join(call.arguments().take(count)),
            (Self::Incoming, Some(Value::Message(message))) => incoming(message),
            (Self::Outgoing, Some(Value::Message(message))) => outgoing(message),
            (Self::EntryCount, Some(Value::Entries(indexes))) => {
                indexes.clone().count().to_string()
            }
            _ => join(call.arguments()),
        }
    }
}

impl Results {
    /// Formats the result. Any error other than a dropped proposal is a panic in Go, where the
    /// call has no result.
    fn format(self, call: &Call) -> Option<String> {
        match (self, call.result()?) {
            (Self::Dropped, Value::Error(text)) if text == Value::PROPOSAL_DROPPED => {
                Some(text.clone())
            }
            (Self::None | Self::Dropped, _) | (_, Value::Error(_)) => None,
            (Self::IndexAndOk, Value::None) => Some("0, false".to_owned()),
            (Self::IndexAndOk, index) => Some(format!("{}, true", value(index))),
            (Self::IndexAndTerm, Value::EntryId(id)) => Some(format!("{}, {}", id.index, id.term)),
            (_, result) => Some(value(result)),
        }
    }
}

fn value(recorded: &Value) -> String {
    match recorded {
        Value::Node(number) | Value::Number(number) => number.to_string(),
        Value::EntryId(id) | Value::Snapshot(id) => entry_id(*id),
        Value::Entries(indexes) => entries(indexes),
        Value::Tuple(items) => join(items.iter()),
        _ => crate::text::value(recorded),
    }
}

fn join<'a>(values: impl Iterator<Item = &'a Value>) -> String {
    values.map(value).collect::<Vec<_>>().join(", ")
}

fn entry_id(id: EntryId) -> String {
    format!("{}/{}", id.term, id.index)
}

fn entries(indexes: &RangeInclusive<Index>) -> String {
    if indexes.is_empty() {
        "[]".to_owned()
    } else {
        format!("[{}..{}]", indexes.start(), indexes.end())
    }
}

fn incoming(message: &Message) -> String {
    let (kind, from) = (message.msg_type, message.from);
    match thread_name(from) {
        Some(thread) => format!("{kind} from {thread}"),
        None if from == NONE => kind.to_string(),
        None => format!("{kind} from {from}"),
    }
}

fn outgoing(message: &Message) -> String {
    let (term, index) = (message.log_term, message.index);
    let mut parts = vec![format!("{} to {}", message.msg_type, message.to)];
    match message.msg_type {
        MessageType::MsgApp => {
            let indexes = index + 1..=index + message.entries.len() as Index;
            parts.extend([entry_id(EntryId { term, index }), entries(&indexes)]);
        }
        MessageType::MsgAppResp => parts.push(index.to_string()),
        _ => {}
    }
    parts.extend(message.reject.then(|| "reject".to_owned()));
    parts.join(", ")
}
