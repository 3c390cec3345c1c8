//! Formats messages, entries and states exactly as etcd's `util.go` does.

use crate::raftpb::{
    ConfChange, ConfChangeV2, ConfState, Entry, EntryType, HardState, Message, Snapshot,
    conf_changes_to_string,
};
use crate::read_only::ReadState;
use crate::ready::{Ready, SoftState};
use crate::types::{LOCAL_APPEND_THREAD, LOCAL_APPLY_THREAD, NONE, NodeId};
use std::fmt::Write as _;

mod quote;

pub use quote::quote;

/// Formats a hard state as `Term:1 Vote:2 Commit:3`. The vote is omitted if there is none.
pub fn describe_hard_state(state: &HardState) -> String {
    let vote = match state.vote {
        NONE => String::new(),
        vote => format!(" Vote:{vote}"),
    };
    format!("Term:{}{vote} Commit:{}", state.term, state.commit)
}

/// Formats a soft state as `Lead:1 State:StateLeader`.
pub fn describe_soft_state(state: &SoftState) -> String {
    format!("Lead:{} State:{}", state.lead, state.state)
}

/// Formats a configuration as `Voters:[1 2] VotersOutgoing:[] Learners:[] LearnersNext:[]
/// AutoLeave:false`.
pub fn describe_conf_state(state: &ConfState) -> String {
    format!(
        "Voters:{} VotersOutgoing:{} Learners:{} LearnersNext:{} AutoLeave:{}",
        format_slice(&state.voters),
        format_slice(&state.voters_outgoing),
        format_slice(&state.learners),
        format_slice(&state.learners_next),
        state.auto_leave
    )
}

/// Formats a snapshot's metadata as `Index:5 Term:1 ConfState:..`.
pub fn describe_snapshot(snapshot: &Snapshot) -> String {
    let metadata = &snapshot.metadata;
    let conf_state = describe_conf_state(&metadata.conf_state);
    format!(
        "Index:{} Term:{} ConfState:{conf_state}",
        metadata.index, metadata.term
    )
}

/// Formats a membership change as `transition:.. changes:{type:.. node_id:1}`, the form in which
/// log lines show an ignored change.
pub fn describe_conf_change(change: &ConfChangeV2) -> String {
    let mut text = format!("transition:{}", change.transition);
    for single in &change.changes {
        let _ = write!(
            text,
            " changes:{{type:{} node_id:{}}}",
            single.change_type, single.node_id
        );
    }
    if !change.context.is_empty() {
        let _ = write!(text, " context:{}", quote(change.context.as_slice()));
    }
    text
}

/// Formats a message as `1->2 MsgApp Term:1 Log:1/4 ..`, without its context and without a final
/// newline. A message with several entries, a snapshot or responses takes several lines.
pub fn describe_message(message: &Message) -> String {
    let mut text = String::new();
    write_message(&mut text, "", message);
    text
}

/// Appends the description of `m` to `text`, with each line prefixed by `indent`.
fn write_message(text: &mut String, indent: &str, m: &Message) {
    let (from, to) = (describe_target(m.from), describe_target(m.to));
    let _ = write!(
        text,
        "{indent}{from}->{to} {} Term:{} Log:{}/{}",
        m.msg_type, m.term, m.log_term, m.index
    );
    if m.reject {
        let _ = write!(text, " Rejected (Hint: {})", m.reject_hint);
    }
    if m.commit != 0 {
        let _ = write!(text, " Commit:{}", m.commit);
    }
    if m.vote.0 != 0 {
        let _ = write!(text, " Vote:{}", m.vote.0);
    }
    match m.entries.as_slice() {
        [] => {}
        [entry] => drop(write!(text, " Entries:[{}]", describe_entry(entry))),
        entries => {
            text.push_str(" Entries:[");
            for entry in entries {
                let _ = write!(text, "\n{indent}  {}", describe_entry(entry));
            }
            let _ = write!(text, "\n{indent}]");
        }
    }
    if let Some(snapshot) = m
        .snapshot
        .as_deref()
        .filter(|snapshot| !snapshot.is_empty())
    {
        let _ = write!(
            text,
            "\n{indent}  Snapshot: {}",
            describe_snapshot(snapshot)
        );
    }
    if !m.responses.is_empty() {
        text.push_str(" Responses:[");
        let deeper = format!("{indent}  ");
        for response in &m.responses {
            text.push('\n');
            write_message(text, &deeper, response);
        }
        let _ = write!(text, "\n{indent}]");
    }
}

/// Formats a node id in hexadecimal, or returns the name of a storage thread.
pub fn describe_target(id: NodeId) -> String {
    match id {
        NONE => "None".into(),
        LOCAL_APPEND_THREAD => "AppendThread".into(),
        LOCAL_APPLY_THREAD => "ApplyThread".into(),
        id => format!("{id:x}"),
    }
}

/// Formats an entry as `term/index EntryNormal "data"`, without a newline. For a membership change,
/// the operations are shown instead of the data.
pub fn describe_entry(entry: &Entry) -> String {
    let data = entry.data.as_slice();
    let changes = |change: ConfChangeV2| conf_changes_to_string(&change.changes);
    let content = match entry.entry_type {
        EntryType::EntryNormal => quote(data),
        EntryType::EntryConfChange => ConfChange::decode(data)
            .map_or_else(|error| error.to_string(), |change| changes(change.to_v2())),
        EntryType::EntryConfChangeV2 => {
            ConfChangeV2::decode(data).map_or_else(|error| error.to_string(), changes)
        }
    };
    let space = if content.is_empty() { "" } else { " " };
    format!(
        "{}/{} {}{space}{content}",
        entry.term, entry.index, entry.entry_type
    )
}

/// Formats entries one per line, each followed by a newline.
pub fn describe_entries(entries: &[Entry]) -> String {
    entries
        .iter()
        .map(|entry| describe_entry(entry) + "\n")
        .collect()
}

/// Formats a `Ready` as `Ready MustSync=..:` followed by its non-empty parts, each line ending in a
/// newline. An empty `Ready` is `<empty Ready>`, without a newline.
pub fn describe_ready(ready: &Ready) -> String {
    let mut text = String::new();
    if let Some(state) = &ready.soft_state {
        let _ = writeln!(text, "{}", describe_soft_state(state));
    }
    if let Some(state) = &ready.hard_state {
        let _ = writeln!(text, "HardState {}", describe_hard_state(state));
    }
    if !ready.read_states.is_empty() {
        let _ = writeln!(
            text,
            "ReadStates {}",
            describe_read_states(&ready.read_states)
        );
    }
    if !ready.entries.is_empty() {
        let _ = write!(text, "Entries:\n{}", describe_entries(&ready.entries));
    }
    if let Some(snapshot) = &ready.snapshot {
        let _ = writeln!(text, "Snapshot {}", describe_snapshot(snapshot));
    }
    if !ready.committed_entries.is_empty() {
        let _ = write!(
            text,
            "CommittedEntries:\n{}",
            describe_entries(&ready.committed_entries)
        );
    }
    if !ready.messages.is_empty() {
        text.push_str("Messages:\n");
        for message in &ready.messages {
            write_message(&mut text, "", message);
            text.push('\n');
        }
    }
    if text.is_empty() {
        return "<empty Ready>".into();
    }
    format!("Ready MustSync={}:\n{text}", ready.must_sync)
}

/// Formats read states as `[{5 [97 98]} {6 []}]`: the index and the context bytes, in decimal.
pub fn describe_read_states(states: &[ReadState]) -> String {
    let describe_one = |state: &ReadState| {
        format!(
            "{{{} {}}}",
            state.index,
            format_slice(state.request_ctx.as_slice())
        )
    };
    format!(
        "[{}]",
        states
            .iter()
            .map(describe_one)
            .collect::<Vec<_>>()
            .join(" ")
    )
}

/// Formats items as Go's `%v` formats a slice: `[1 2 3]`.
fn format_slice<T: ToString>(items: &[T]) -> String {
    let items: Vec<_> = items.iter().map(ToString::to_string).collect();
    format!("[{}]", items.join(" "))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raftpb::MessageType;

    #[test]
    fn ids_in_messages_are_hexadecimal_and_in_states_decimal() {
        let message = Message {
            msg_type: MessageType::MsgVote,
            from: 10,
            to: 31,
            ..Message::default()
        };
        assert_eq!(describe_message(&message), "a->1f MsgVote Term:0 Log:0/0");
        let state = HardState {
            term: 1,
            vote: 10,
            commit: 2,
        };
        assert_eq!(describe_hard_state(&state), "Term:1 Vote:10 Commit:2");
        let state = ConfState::from_voters([10, 2]);
        assert_eq!(
            describe_conf_state(&state),
            "Voters:[10 2] VotersOutgoing:[] Learners:[] LearnersNext:[] AutoLeave:false"
        );
    }

    #[test]
    fn read_states_show_the_bytes_of_their_contexts() {
        let states = [ReadState {
            index: 5,
            request_ctx: "ab".into(),
        }];
        assert_eq!(describe_read_states(&states), "[{5 [97 98]}]");
    }
}
