//! Builds a tree of fields, and formats the values that several of its parts share.
use super::{Change, Field, Kind, Status, Target, Value};
use cluster::view::{EntryView, MessageFields};
use raft_core::{
    EntryId, HardState, Index, LOCAL_APPEND_THREAD, LOCAL_APPLY_THREAD, MessageType, NONE, NodeId,
    ReadState,
};
use std::fmt::Display;

/// The maximum number of messages, reads or keys that a list shows.
pub(super) const MAX_ELEMENTS: usize = 32;
/// The maximum number of characters that are shown of an entry's data, a key or a value.
const MAX_TEXT_CHARS: usize = 24;

/// A tree under construction. New fields become children of the innermost open struct or list.
#[derive(Default)]
pub(super) struct Tree {
    fields: Vec<Field>,
    /// The position in `fields` and the type name of each open ancestor, outermost first.
    ancestors: Vec<(usize, &'static str)>,
}

impl Tree {
    pub(super) fn finish(self) -> Vec<Field> {
        self.fields
    }

    /// Adds a variable. The parentheses of a method such as `firstIndex()` are not part of its
    /// path.
    pub(super) fn field(&mut self, name: &str, value: &dyn Display) -> &mut Field {
        let segment = name.trim_end_matches(['(', ')', '[', ']']);
        let (path, explanation) = match self.ancestors.last() {
            Some((at, type_name)) => {
                (format!("{}.{segment}", self.fields[*at].path), format!("{type_name}.{segment}"))
            }
            None => (segment.to_owned(), segment.to_owned()),
        };
        let at = self.fields.len();
        self.fields.push(Field {
            path,
            explanation,
            depth: self.ancestors.len(),
            name: name.to_owned(),
            detail: String::new(),
            value: Value::Code(value.to_string()),
            kind: Kind::Variable,
            starts_expanded: false,
            target: None,
            change: Change::None,
        });
        &mut self.fields[at]
    }

    /// Adds an element of a list or a map. `key` is the last segment of its path. All elements of
    /// one type share an explanation.
    pub(super) fn element(&mut self, key: &dyn Display, name: &str, value: &str) -> &mut Field {
        let type_name = self.ancestors.last().map_or("", |(_, name)| name);
        let field = self.field(&key.to_string(), &value);
        (field.name, field.explanation) = (name.to_owned(), type_name.to_owned());
        field
    }

    /// Returns `key`, extended until no child of the open list has it as its last segment.
    pub(super) fn unused_key(&self, mut key: String) -> String {
        let start = self.ancestors.last().map_or(0, |(at, _)| at + 1);
        let siblings = &self.fields[start..];
        while siblings.iter().any(|row| row.path.rsplit('.').next() == Some(&key)) {
            key.push('x');
        }
        key
    }

    /// Makes the fields that `children` adds the children of the last field, and returns that
    /// field. `type_name` starts the keys of their explanations.
    pub(super) fn children(
        &mut self,
        type_name: &'static str,
        children: &mut dyn FnMut(&mut Self),
    ) -> &mut Field {
        let at = self.fields.len() - 1;
        self.ancestors.push((at, type_name));
        children(self);
        self.ancestors.pop();
        &mut self.fields[at]
    }

    /// Adds a struct with a summary of its fields.
    pub(super) fn structure(
        &mut self,
        name: &'static str,
        summary: &str,
        children: &mut dyn FnMut(&mut Self),
    ) -> &mut Field {
        self.field(name, &summary).summary();
        self.children(name, children)
    }

    /// Adds the row that stands for `count` elements that are left out, unless there are none.
    pub(super) fn omitted(&mut self, count: usize) {
        if count > 0 {
            let row = self.element(&"more", "…", "");
            row.status(Status::Omitted(count)).summary().explanation = "more".to_owned();
        }
    }

    /// Adds a variable that holds a range of entries.
    pub(super) fn range(&mut self, name: &str, range: Option<(Index, Index)>) -> &mut Field {
        self.field(name, &range_text(range)).entries(range)
    }

    /// Adds a `HardState`, or `nil`.
    pub(super) fn hard_state(&mut self, name: &str, state: Option<HardState>) {
        let Some(HardState { term, vote, commit }) = state else {
            self.field(name, &"nil");
            return;
        };
        let summary = format!("Term {term}, Vote {}, Commit {commit}", node_name(vote));
        self.field(name, &summary).summary();
        self.children("HardState", &mut |tree| {
            tree.field("Term", &term);
            tree.field("Vote", &node_name(vote));
            tree.field("Commit", &commit).entry(commit);
        });
    }

    /// Adds the position of a snapshot, or `nil` if there is none or it is empty.
    pub(super) fn snapshot(&mut self, name: &str, id: Option<EntryId>) {
        let id = id.filter(|id| id.index > 0);
        self.field(name, &id.map_or_else(|| "nil".to_owned(), position));
    }

    /// Adds a list of messages. Its value names the first message's type and counts the others.
    pub(super) fn messages(&mut self, name: &str, messages: &[MessageFields]) -> &mut Field {
        let summary = match messages {
            [] => "[]".to_owned(),
            [only] => format!("[{}]", only.kind),
            [first, rest @ ..] if rest.iter().all(|other| other.kind == first.kind) => {
                format!("[{} ×{}]", first.kind, messages.len())
            }
            [first, rest @ ..] => format!("[{}, +{}]", first.kind, rest.len()),
        };
        self.field(name, &summary);
        self.children("Message", &mut |tree| {
            for (at, message) in messages.iter().take(MAX_ELEMENTS).enumerate() {
                let row = tree.element(&at, &message.kind.to_string(), &message_text(message));
                row.detail = format!("{} → {}", node_name(message.from), node_name(message.to));
                row.summary().entries(message.entries);
            }
            tree.omitted(messages.len().saturating_sub(MAX_ELEMENTS));
        })
    }

    /// Adds a list of confirmed reads.
    pub(super) fn read_states(&mut self, name: &str, reads: &[ReadState]) {
        let summary = match reads {
            [] => "[]".to_owned(),
            [only] => format!("[Index {}]", only.index),
            [first, rest @ ..] => format!("[Index {}, +{}]", first.index, rest.len()),
        };
        self.field(name, &summary);
        self.children("ReadState", &mut |tree| {
            for (at, read) in reads.iter().take(MAX_ELEMENTS).enumerate() {
                let context = shorten(&cluster::observe::payload_text(&read.request_ctx));
                let value = format!("Index {}, RequestCtx {context}", read.index);
                let row = tree.element(&at, &format!("[{at}]"), &value);
                row.summary().entry(read.index);
            }
            tree.omitted(reads.len().saturating_sub(MAX_ELEMENTS));
        });
    }

    /// Adds `entries`, which end a slice whose element 0 has the index `base`. `first` is the index
    /// of the first entry that the list would show if it were not cut off.
    pub(super) fn entry_list(&mut self, entries: &[EntryView], first: Index, base: Index) {
        let shown = entries.first().map_or(first, |entry| entry.index);
        self.omitted(shown.saturating_sub(first) as usize);
        for entry in entries {
            let EntryView { index, term, .. } = *entry;
            let value = format!("Index {index}, Term {term}, {}", entry_data(entry));
            let row = self.element(&index, &format!("[{}]", index - base), &value);
            row.summary().entry(index);
        }
    }
}

impl Field {
    pub(super) fn summary(&mut self) -> &mut Self {
        self.kind = Kind::Summary;
        self
    }

    pub(super) fn expanded(&mut self) -> &mut Self {
        self.starts_expanded = true;
        self
    }

    pub(super) fn status(&mut self, status: Status) -> &mut Self {
        self.value = Value::Status(status);
        self
    }

    pub(super) fn described(&mut self, detail: &str) -> &mut Self {
        detail.clone_into(&mut self.detail);
        self
    }

    pub(super) fn shows(&mut self, target: Target) -> &mut Self {
        self.target = Some(target);
        self
    }

    /// Points the field at a range of entries, if there is one.
    pub(super) fn entries(&mut self, range: Option<(Index, Index)>) -> &mut Self {
        self.target = range.map(|(first, last)| Target::Entries(first, last));
        self
    }

    /// Points the field at the entry with this index, unless the index is 0.
    pub(super) fn entry(&mut self, index: Index) -> &mut Self {
        self.entries(span(index.max(1), index))
    }
}

/// Returns the range from `first` to `last`, or `None` if it is empty.
pub(super) fn span(first: Index, last: Index) -> Option<(Index, Index)> {
    (first <= last).then_some((first, last))
}

/// Formats a range of indexes as a list, so that it is not mistaken for a count: `[5–7]`.
pub(super) fn range_text(range: Option<(Index, Index)>) -> String {
    match range {
        None => "[]".to_owned(),
        Some((first, last)) if first == last => format!("[{first}]"),
        Some((first, last)) => format!("[{first}–{last}]"),
    }
}

pub(super) fn position(id: EntryId) -> String {
    format!("Index {}, Term {}", id.index, id.term)
}

pub(super) fn node_name(id: NodeId) -> String {
    match id {
        NONE => "None".to_owned(),
        LOCAL_APPEND_THREAD => "LocalAppendThread".to_owned(),
        LOCAL_APPLY_THREAD => "LocalApplyThread".to_owned(),
        _ => format!("n{id}"),
    }
}

/// Formats a set of nodes: `{n1 n2}`.
pub(super) fn node_set(ids: &[NodeId]) -> String {
    let names: Vec<String> = ids.iter().copied().map(node_name).collect();
    format!("{{{}}}", names.join(" "))
}

/// Returns an entry's data as the tree shows it: `∅` for a no-op entry and `conf`
/// for a membership change.
pub fn entry_label(entry: &EntryView) -> &str {
    match (&*entry.text, entry.conf_change) {
        ("", true) => "conf",
        ("", false) => "∅",
        (text, _) => text,
    }
}

/// Returns the label of an entry, cut off if it is long.
pub(super) fn entry_data(entry: &EntryView) -> String {
    shorten(entry_label(entry))
}

/// Cuts a text off after [`MAX_TEXT_CHARS`] characters.
pub(super) fn shorten(text: &str) -> String {
    match text.char_indices().nth(MAX_TEXT_CHARS) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

/// Lists the fields of a message that its type uses or that are set.
fn message_text(message: &MessageFields) -> String {
    use MessageType::{MsgApp, MsgAppResp, MsgHeartbeat, MsgPreVote, MsgVote};
    let kind = message.kind;
    let names_entry = matches!(kind, MsgApp | MsgVote | MsgPreVote);
    let is_response = kind == MsgAppResp;
    let has_hint = is_response && message.reject;
    let mut parts = Vec::from_iter(message.reject.then(|| "Reject".to_owned()));
    for (name, value, is_used) in [
        ("Index", message.index, names_entry || is_response),
        ("RejectHint", message.reject_hint, has_hint),
        ("LogTerm", message.log_term, names_entry || has_hint),
        ("Commit", message.commit, matches!(kind, MsgApp | MsgHeartbeat)),
    ] {
        if is_used || value > 0 {
            parts.push(format!("{name}\u{a0}{value}"));
        }
    }
    if message.entries.is_some() || kind == MsgApp {
        parts.push(format!("Entries\u{a0}{}", range_text(message.entries)));
    }
    parts.join(", ")
}
