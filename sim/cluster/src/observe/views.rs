//! Builds views of a raft node, its entries and its messages, for the web app and for tests.
use super::Observer;
use crate::input::MessageId;
use crate::kv::Command;
use crate::view::{
    Durability, EntryView, HostView, InflightsView, LogView, MessageText, MessageView, NodeView,
    ProgressView, StorageView, TimersView,
};
use raft_core::describe::describe_message;
use raft_core::{
    Entry, EntryType, Index, Message, NO_LIMIT, NodeId, Payload, Progress, RaftLog, RawNode,
    StateType, Storage, conf_changes_to_string,
};
use std::ops::RangeInclusive;
use std::sync::Arc;

/// The Unicode symbol for NUL. The symbols for the other C0 controls follow it in order.
const CONTROL_PICTURES_START: u32 = 0x2400;
/// The Unicode symbol for DEL.
const DELETE_PICTURE: char = '\u{2421}';

/// The maximum number of stale entries in a [`StorageView`].
const MAX_STALE_ENTRIES: Index = 32;

/// Converts bytes to text. Invalid UTF-8 becomes replacement characters.
pub(crate) fn lossy_text(bytes: &[u8]) -> Arc<str> {
    match std::str::from_utf8(bytes) {
        Ok("") => Arc::default(),
        Ok(text) => Arc::from(text),
        Err(_) => Arc::from(&*String::from_utf8_lossy(bytes)),
    }
}

/// Returns a payload as printable text. A client command is shown without its tag.
pub fn payload_text(data: &Payload) -> Arc<str> {
    escape_control_chars(match Command::decode(data.as_slice()) {
        Some((_, command)) => Arc::from(command.to_string()),
        None => lossy_text(data.as_slice()),
    })
}

/// Replaces control characters other than newline and tab with their Unicode control pictures, such
/// as `␛`. A terminal would interpret the originals, and SVG does not allow them.
pub fn escape_control_chars(text: Arc<str>) -> Arc<str> {
    let is_invisible = |c: char| c.is_control() && c != '\n' && c != '\t';
    if !text.contains(is_invisible) {
        return text;
    }
    let picture = |c: char| match c {
        '\0'..='\x1f' if is_invisible(c) => {
            char::from_u32(CONTROL_PICTURES_START + u32::from(c)).unwrap_or(c)
        }
        '\x7f' => DELETE_PICTURE,
        _ if is_invisible(c) => char::REPLACEMENT_CHARACTER,
        _ => c,
    };
    text.chars().map(picture).collect::<String>().into()
}

/// Formats a message as etcd does, but shows client commands as text.
pub(crate) fn describe_readable(message: &Message) -> String {
    let is_tagged = |entry: &Entry| Command::is_tagged(entry.data.as_slice());
    if !message.entries.iter().any(is_tagged) {
        return describe_message(message);
    }
    let readable = message.entries.iter().map(|entry| {
        let mut entry = entry.clone();
        if entry.entry_type == EntryType::EntryNormal {
            entry.data = Payload::from(&*payload_text(&entry.data));
        }
        entry
    });
    describe_message(&Message {
        entries: readable.collect::<Vec<_>>().into(),
        ..message.clone()
    })
}

/// Names an entry in the evidence of a violation. A membership change is written as in a script.
pub fn entry_name(entry: &Entry) -> String {
    match entry.conf_change() {
        Ok(None) => format!("{:?}", payload_text(&entry.data)),
        Ok(Some(change)) if !change.changes.is_empty() => {
            let changes = conf_changes_to_string(&change.changes);
            format!("the membership change {changes:?}")
        }
        // A trace does not record the contents of a change.
        _ => "a membership change".to_owned(),
    }
}

/// Returns the view of an entry. A membership change has empty text.
pub fn entry_view(entry: &Entry, durability: Durability) -> EntryView {
    let conf_change = entry.entry_type != EntryType::EntryNormal;
    EntryView {
        index: entry.index,
        term: entry.term,
        durability,
        text: if conf_change {
            Arc::default()
        } else {
            payload_text(&entry.data)
        },
        conf_change,
    }
}

/// Returns the entries of a node's log within `range`, in order. Indexes without an entry are
/// skipped.
pub fn entry_views<S: Storage>(
    raw: &RawNode<S>,
    range: RangeInclusive<Index>,
    durability: impl Fn(&Entry) -> Durability,
) -> Vec<EntryView> {
    readable_entries(raw.raft().log(), range)
        .iter()
        .map(|entry| entry_view(entry, durability(entry)))
        .collect()
}

/// Returns the view of a node's `Storage`.
pub fn storage_view<S: Storage>(raw: &RawNode<S>) -> StorageView {
    let log = raw.raft().log();
    let storage = log.storage();
    let first = storage.first_index().unwrap_or(1);
    let last = storage.last_index().unwrap_or(0);
    let start = log.unstable().offset().max(first);
    let end = (last + 1).min(start + MAX_STALE_ENTRIES);
    let mut stale = Vec::new();
    if start < end {
        let overlap = storage.entries(start, end, NO_LIMIT).unwrap_or_default();
        let is_stale = |entry: &&Entry| log.term(entry.index).ok() != Some(entry.term);
        let entries = overlap.iter().filter(is_stale);
        stale.extend(entries.map(|entry| entry_view(entry, Durability::Stored)));
    }
    StorageView { first, last, stale }
}

/// Returns the index after the last readable entry.
///
/// In an etcd test script with asynchronous writes, storage can end before or after the start of
/// the unstable entries. etcd panics if it is asked for entries past this index, so views omit
/// them.
fn readable_end<S: Storage>(log: &RaftLog<S>) -> Index {
    let unstable = log.unstable();
    let end = unstable.offset() + unstable.entries().len() as u64;
    end.min(log.last_index() + 1).max(1)
}

/// Returns the readable entries of a log within `range`.
fn readable_entries<S: Storage>(log: &RaftLog<S>, range: RangeInclusive<Index>) -> Vec<Entry> {
    let first = (*range.start()).max(log.first_index());
    let end = readable_end(log).min(range.end().saturating_add(1));
    let part = |first, end| {
        if first < end {
            log.slice(first, end, NO_LIMIT).unwrap_or_default()
        } else {
            Vec::new()
        }
    };
    // With `truncate-only-on-conflict` off, a late asynchronous write can leave a gap between the
    // stored and the unstable entries.
    let offset = log.unstable().offset();
    let stored_end = log.storage().last_index().map_or(0, |last| last + 1);
    let mut entries = part(first, end.min(offset).min(stored_end));
    entries.extend(part(first.max(offset), end));
    entries
}

/// Returns the view of a running node, with the fields that its raft determines. The caller fills
/// in the rest.
pub fn node_view<S: Storage>(raw: &RawNode<S>, observer: &Observer) -> NodeView {
    let raft = raw.raft();
    let trk = raft.trk();
    let votes = match raft.state() {
        // The votes of implied voters are not part of the count that a view shows.
        StateType::Candidate | StateType::PreCandidate => trk
            .votes()
            .iter()
            .filter(|(id, _)| trk.implied_voters().is_none() || trk.config().voters.contains(**id))
            .map(|(voter, granted)| (*voter, *granted))
            .collect(),
        _ => Vec::new(),
    };
    NodeView {
        id: raft.id(),
        up: true,
        isolated: false,
        paused: false,
        role: raft.state(),
        term: raft.term(),
        vote: raft.vote(),
        lead: raft.lead(),
        log: log_view(raw),
        timers: TimersView {
            election_elapsed: raft.election_elapsed(),
            randomized_election_timeout: raft.randomized_election_timeout(),
            heartbeat_elapsed: raft.heartbeat_elapsed(),
            heartbeat_timeout: raft.heartbeat_timeout(),
            last_tick_ms: None,
            tick_ms: 0,
        },
        progress: observer.progress().to_vec(),
        votes,
        host: HostView::default(),
        kv: Vec::new(),
        config: raft.trk().conf_state(),
        is_learner: raft.is_learner(),
        pending_conf_index: raft.pending_conf_index(),
        lead_transferee: raft.lead_transferee(),
        took_over: false,
        uncommitted_size: raft.uncommitted_size(),
    }
}

fn log_view<S: Storage>(raw: &RawNode<S>) -> LogView {
    let log = raw.raft().log();
    let first = log.first_index();
    let before = first.saturating_sub(1);
    let last = (readable_end(log) - 1).max(before);
    LogView {
        snapshot: (before, log.term(before).unwrap_or(0)),
        first,
        last,
        last_term: log.term(last).unwrap_or(0),
        committed: log.committed(),
        applying: log.applying(),
        applied: log.applied(),
        machine: log.applied(),
        unstable_offset: log.unstable().offset(),
    }
}

/// Returns the view of a message. Use the id 0 for a message that is still in an outbox.
pub fn message_view(id: MessageId, message: &Message, sent_ms: u64, due_ms: u64) -> MessageView {
    shared_message_view(id, &Arc::new(message.clone()), sent_ms, due_ms)
}

/// Returns the view of a message that `sender` has queued and not sent yet.
pub fn queued_message_view(sender: NodeId, message: &Message) -> MessageView {
    MessageView {
        from: sender,
        ..message_view(MessageId(0), message, 0, 0)
    }
}

/// Returns the view of a message like [`message_view`], but shares the message instead of cloning
/// it.
pub(crate) fn shared_message_view(
    id: MessageId,
    message: &Arc<Message>,
    sent_ms: u64,
    due_ms: u64,
) -> MessageView {
    let ends = message.entries.first().zip(message.entries.last());
    MessageView {
        id,
        kind: message.msg_type,
        from: message.from,
        to: message.to,
        term: message.term,
        index: message.index,
        log_term: message.log_term,
        commit: message.commit,
        entries: ends.map(|(first, last)| (first.index, last.index)),
        reject: message.reject,
        reject_hint: message.reject_hint,
        sent_ms,
        due_ms,
        held: false,
        text: MessageText::from(message.clone()),
    }
}

/// Returns the view of a `Progress`.
pub(super) fn progress_view(
    follower: NodeId,
    progress: &Progress,
    rejections: u64,
) -> ProgressView {
    ProgressView {
        follower,
        state: progress.state,
        matched: progress.matched,
        next: progress.next,
        sent_commit: progress.sent_commit,
        pending_snapshot: progress.pending_snapshot,
        recent_active: progress.recent_active,
        paused: progress.is_paused(),
        inflights: InflightsView {
            slots: progress.inflights.iter().map(|slot| slot.index).collect(),
            limit: progress.inflights.size() as u64,
            bytes: progress.inflights.iter().map(|slot| slot.bytes).sum(),
            full: progress.inflights.full(),
        },
        rejections,
        is_learner: progress.is_learner,
    }
}

/// Returns whether `view` equals what [`progress_view`] would return, without allocating a new
/// view. Ignores `sent_commit`, and the bytes in flight, which change only with the slots.
pub(super) fn is_current(view: &ProgressView, progress: &Progress, rejections: u64) -> bool {
    view.state == progress.state
        && view.matched == progress.matched
        && view.next == progress.next
        && view.pending_snapshot == progress.pending_snapshot
        && view.recent_active == progress.recent_active
        && view.paused == progress.is_paused()
        && view.rejections == rejections
        && view.is_learner == progress.is_learner
        && view.inflights.full == progress.inflights.full()
        && view
            .inflights
            .slots
            .iter()
            .copied()
            .eq(progress.inflights.iter().map(|slot| slot.index))
}
