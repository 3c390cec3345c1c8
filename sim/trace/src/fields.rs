//! Parses one trace record: its kind and the fields that belong to that kind.
use super::What;
use super::json::Object;
use cluster::MAX_NODES;
use cluster::event::LossReason;
use cluster::input::MessageId;
use cluster::invariants;
use cluster::observe::message_view;
use cluster::view::{CellView, Durability, MessageView};
use raft_core::{ConfState, Entry, EntryType, Message, MessageType, NodeId, Payload, StateType};

/// The values of the `role` field.
pub(super) const ROLES: [StateType; 4] = [
    StateType::Follower,
    StateType::PreCandidate,
    StateType::Candidate,
    StateType::Leader,
];

/// Parses a node id, which must be within the number of nodes that the diagram can show.
pub(super) fn node_id(object: &Object<'_>, field: &'static str) -> Result<NodeId, String> {
    let id = object.number(field)?;
    if (1..=MAX_NODES as u64).contains(&id) {
        return Ok(id);
    }
    Err(format!(
        "`{}`: expected the id of a node, from 1 to {MAX_NODES}, found {id}",
        object.name(field)
    ))
}

/// The values of `what` that are suggested for a misspelled record kind.
pub(super) const KINDS: [&str; 18] = [
    "start",
    "crash",
    "term",
    "role",
    "vote",
    "append",
    "truncate",
    "commit",
    "apply",
    "send",
    "receive",
    "lose",
    "duplicate",
    "snapshot",
    "restore",
    "install",
    "compact",
    "config",
];

/// Parses the fields of a record whose `what` is `kind`. Returns `None` if the kind, or the
/// invariant of a violation, is unknown.
pub(super) fn parse_event(kind: &str, line: &Object<'_>) -> Result<Option<What>, String> {
    Ok(Some(match kind {
        "start" => What::Start {
            commit: line.number("commit")?,
            last: line.number("last")?,
            vote: line.number_or("vote", 0)?,
            entries: entries(line)?,
        },
        "crash" => What::Crash,
        "term" => What::Term,
        "role" => What::Role {
            role: line.word("role", &ROLES)?,
        },
        "vote" => What::Vote {
            candidate: node_id(line, "candidate")?,
        },
        "append" => What::Append {
            entries: entries(line)?,
        },
        "truncate" => What::Truncate {
            first: line.number("first")?,
            last: line.number("last")?,
        },
        "commit" => What::Commit {
            index: line.number("index")?,
        },
        "apply" => What::Apply {
            index: line.number("index")?,
            data: line.text_or_empty("data")?.into(),
        },
        "send" => What::Send {
            message: message(line)?,
        },
        "receive" => What::Receive {
            message: message(line)?,
        },
        "lose" => What::Lose {
            message: message(line)?,
            reason: loss(line)?,
        },
        "duplicate" => What::Duplicate {
            message: message(line)?,
            of: MessageId(line.number("of")?),
        },
        "snapshot" => What::Snapshot {
            index: line.number("index")?,
            log_term: line.number("logTerm")?,
        },
        "restore" => What::Restore {
            index: line.number("index")?,
            log_term: line.number("logTerm")?,
        },
        "install" => What::Install {
            index: line.number("index")?,
            log_term: line.number("logTerm")?,
        },
        "compact" => What::Compact {
            first: line.number("first")?,
            last: line.number("last")?,
        },
        "config" => What::Config {
            index: line.number("index")?,
            config: config(line)?,
        },
        "violated" => {
            let name = line.text("invariant")?;
            let known = invariants::TABLE.iter().find(|known| known.name == name);
            let Some(known) = known else { return Ok(None) };
            What::Violated {
                invariant: known.name,
                evidence: line.text_or_empty("evidence")?.to_string(),
            }
        }
        _ => return Ok(None),
    }))
}

/// Parses the reason why a message was lost. A record without a reason means that the message was
/// dropped manually.
fn loss(line: &Object<'_>) -> Result<LossReason, String> {
    const REASONS: [(&str, LossReason); 6] = [
        ("cut", LossReason::Cut),
        ("down", LossReason::Down),
        ("dropped", LossReason::Dropped),
        ("queue-full", LossReason::QueueFull),
        ("chance", LossReason::Chance),
        ("untold", LossReason::Unrecorded),
    ];
    if line.get("reason").is_none() {
        return Ok(LossReason::Dropped);
    }
    let word = line.word("reason", &REASONS.map(|(word, _)| word))?;
    let known = REASONS.iter().find(|(known, _)| *known == word);
    Ok(known.map_or(LossReason::Dropped, |(_, reason)| *reason))
}

/// Parses the `config` field of a record.
fn config(line: &Object<'_>) -> Result<ConfState, String> {
    let config = line.required("config", "a configuration")?;
    line.part(config, "config.", |config| {
        Ok(ConfState {
            voters: config.numbers("voters")?,
            learners: config.numbers("learners")?,
            voters_outgoing: config.numbers("votersOutgoing")?,
            learners_next: config.numbers("learnersNext")?,
            auto_leave: config.flag_or("autoLeave", false)?,
        })
    })
}

/// Parses the `entries` field of a record or message.
fn entries(object: &Object<'_>) -> Result<Vec<CellView>, String> {
    let values = object.list("entries")?;
    let mut entries = Vec::with_capacity(values.len());
    for (at, value) in values.iter().enumerate() {
        let path = object.name(&format!("entries[{at}]."));
        entries.push(object.part(value, &path, entry)?);
    }
    Ok(entries)
}

/// Parses a log entry. A trace does not say where an entry is stored, so it counts as durable.
fn entry(object: &Object<'_>) -> Result<CellView, String> {
    Ok(CellView {
        index: object.number_or("index", 0)?,
        term: object.number_or("term", 0)?,
        durability: Durability::Stored,
        text: object.text_or_empty("data")?.into(),
        conf_change: object.flag_or("confChange", false)?,
    })
}

/// Parses the `message` field of a record.
fn message(line: &Object<'_>) -> Result<MessageView, String> {
    line.part(line.required("message", "a message")?, "message.", view)
}

fn view(object: &Object<'_>) -> Result<MessageView, String> {
    let number = |field: &'static str| object.number_or(field, 0);
    let id = MessageId(number("id")?);
    let message = Message {
        msg_type: object.word("type", &MessageType::ALL)?,
        from: node_id(object, "from")?,
        to: node_id(object, "to")?,
        term: object.number("term")?,
        index: number("index")?,
        log_term: number("logTerm")?,
        commit: number("commit")?,
        entries: raft_entries(&entries(object)?).into(),
        reject: object.flag_or("reject", false)?,
        reject_hint: number("rejectHint")?,
        ..Message::default()
    };
    Ok(message_view(id, &message, 0, 0))
}

/// Converts entry views to `raft-core` entries. Fields that a trace does not record get their
/// defaults.
pub(crate) fn raft_entries(cells: &[CellView]) -> Vec<Entry> {
    let entry = |cell: &CellView| Entry {
        term: cell.term,
        index: cell.index,
        entry_type: match cell.conf_change {
            true => EntryType::EntryConfChangeV2,
            false => EntryType::EntryNormal,
        },
        data: payload(&cell.text),
        ..Entry::default()
    };
    cells.iter().map(entry).collect()
}

/// Converts an entry's text to its payload. Empty text becomes a nil payload, as in a no-op entry.
pub(crate) fn payload(text: &str) -> Payload {
    match text {
        "" => Payload::nil(),
        text => Payload::from(text),
    }
}
