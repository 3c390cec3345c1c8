//! The variables of a call. An argument or a local that is a log index is a caret at its column,
//! and a slice of entries is a strip above the log.
use crate::demand::VariableRows;
use crate::demand::index_set::Span;
use causes::calls::{AtCall, Calls, FunctionText, Reach, is_method_of_progress};
use cluster::view::{EntryView, MessageText};
use raft_core::calls::{Call, Note, NoteKind, Value};
use raft_core::{Index, MessageType, NodeId};

/// A greater index stands for "no limit", and has no column.
const MAX_INDEX: Index = u32::MAX as Index;
/// This many entries are read at each end of a slice. No pane has more columns.
const MAX_READ: Index = 32;
/// Two names fit on a line of the narrowest lane.
const CARETS_PER_LINE: usize = 2;

/// The variables that have a value so far, in the order of their declarations.
#[derive(Clone)]
pub(crate) struct Variables {
    /// The node whose log they refer to.
    pub(crate) node: NodeId,
    pub(crate) carets: Vec<Caret>,
    pub(crate) slices: Vec<Slice>,
    /// The rows that the whole call needs, so that nothing moves from line to line.
    pub(crate) room: VariableRows,
    /// The indexes that the whole call needs.
    pub(crate) spans: Vec<Span>,
}

#[derive(Clone)]
pub(crate) struct Caret {
    pub index: Index,
    /// Such as `ci 3` or `prev 2, term 1`.
    pub label: String,
    /// Whether the line that has run last has set it.
    pub is_new: bool,
}

#[derive(Clone)]
pub(crate) struct Slice {
    pub name: &'static str,
    pub span: Span,
    pub entries: Vec<EntryView>,
}

impl Variables {
    /// Returns `None` until the source has been fetched, because that has the names.
    pub(crate) fn new(calls: &Calls, reach: Reach, at_call: &AtCall) -> Option<Self> {
        let call = &calls[reach.call];
        let text = FunctionText::for_call(call)?;
        // The indexes that a `Progress` works with refer to the follower's log.
        let peer = calls.peer(reach.call).filter(|_| is_method_of_progress(call));
        let mut variables = Variables {
            node: peer.unwrap_or(call.node),
            carets: Vec::new(),
            slices: Vec::new(),
            room: VariableRows::default(),
            spans: call.notes.iter().filter_map(|note| drawn_span(call, text, note)).collect(),
        };
        let all = latest_values(call, text, call.notes.len());
        variables.room.slices = all.iter().filter(|(_, note, _)| is_slice(note)).count();
        variables.room.caret_lines = (all.len() - variables.room.slices).div_ceil(CARETS_PER_LINE);
        for (name, note, span) in latest_values(call, text, reach.notes) {
            if is_slice(note) {
                let entries = entries_of(note, span, calls, reach.call, at_call);
                variables.slices.push(Slice { name, span, entries });
                continue;
            }
            let label = match note.value {
                Value::EntryId(id) => format!("{name} {}, term {}", id.index, id.term),
                _ => format!("{name} {}", span.0),
            };
            let is_new = note.kind != NoteKind::Argument && note.line == reach.line;
            variables.carets.push(Caret { index: span.0, label, is_new });
        }
        Some(variables)
    }
}

fn is_slice(note: &Note) -> bool {
    matches!(note.value, Value::Entries(_))
}

/// Returns the name of each drawn variable, with its last note among the first `count`.
fn latest_values(
    call: &Call,
    text: FunctionText,
    count: usize,
) -> Vec<(&'static str, &Note, Span)> {
    let mut values: Vec<(&str, &Note, Span)> = Vec::new();
    for note in &call.notes[..count] {
        let Some(span) = drawn_span(call, text, note) else { continue };
        let name = text.place(note);
        match values.iter_mut().find(|(known, ..)| *known == name) {
            Some(value) => *value = (name, note, span),
            None => values.push((name, note, span)),
        }
    }
    values
}

/// Returns the indexes that a note gives to an argument or a local. An empty slice has none, and
/// neither do proposed entries.
fn drawn_span(call: &Call, text: FunctionText, note: &Note) -> Option<Span> {
    let is_variable = match note.kind {
        NoteKind::Argument | NoteKind::Binding => true,
        NoteKind::After => !text.place(note).contains(['.', '*']),
        NoteKind::Condition | NoteKind::Before | NoteKind::Result => false,
    };
    let span = match &note.value {
        Value::Index(index) => (*index, *index),
        Value::EntryId(id) => (id.index, id.index),
        Value::Entries(range) if *range.start() > 0 && !range.is_empty() => {
            (*range.start(), *range.end())
        }
        _ => return None,
    };
    (is_variable && !call.is_folded(note.line) && span.1 <= MAX_INDEX).then_some(span)
}

/// An argument has the entries that the node is given, and a local those that the call finds in the
/// log. Entries beyond that log are those that the call leaves.
fn entries_of(
    note: &Note,
    (first, last): Span,
    calls: &Calls,
    call: usize,
    at_call: &AtCall,
) -> Vec<EntryView> {
    let append = calls.handled_message(call).filter(|it| it.msg_type == MessageType::MsgApp);
    let found = at_call.node(calls[call].node).filter(|_| note.kind != NoteKind::Argument);
    if let Some(message) = append.filter(|_| found.is_none()) {
        return MessageText::new(message.clone()).entries();
    }
    let head_end = last.min(first + MAX_READ);
    let ends = [first..=head_end, last.saturating_sub(MAX_READ).max(head_end + 1)..=last];
    let logs = found.into_iter().chain([&at_call.left]);
    logs.flat_map(|log| ends.clone().map(|end| log.entries(end))).flatten().collect()
}
