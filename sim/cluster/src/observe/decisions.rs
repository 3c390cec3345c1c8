//! Derives events from the decisions that raft logged during an action. An action handles at most
//! one message, so it logs at most one decision of each kind.
use super::Observer;
use crate::event::{Event, LogEvent, TruncateReason};
use raft_core::{Entry, EntryId, Index, NO_LIMIT, ProgressState, Raft, RaftEvent, Storage};
use std::ops::Range;

impl Observer {
    /// Returns the `RejectHandled` event if `line` shows that a leader processed a rejection, and
    /// counts that rejection.
    pub(super) fn reject_handled_event<S: Storage>(
        &mut self,
        raft: &Raft<S>,
        line: &RaftEvent,
    ) -> Option<Event> {
        let RaftEvent::AppendRejected {
            id,
            hint,
            from,
            index,
            search,
            next_before,
            next_after,
            stale,
        } = line
        else {
            return None;
        };
        let before = self.progress.iter().find(|view| view.follower == *from);
        let rejections = self.rejections.entry(*from).or_default();
        *rejections += u64::from(!*stale);
        Some(Event::Log(LogEvent::RejectHandled {
            leader: *id,
            follower: *from,
            rejected: *index,
            hint: hint.index,
            hint_term: hint.term,
            search: *search,
            state: before.map_or(ProgressState::Probe, |view| view.state),
            next_before: *next_before,
            next_after: *next_after,
            strategy: raft.probe_strategy(),
            rejections: *rejections,
            stale: *stale,
        }))
    }
}

/// Returns the `AppRejected` event if `line` shows that a follower rejected an append.
pub(super) fn app_rejected_event(line: &RaftEvent) -> Option<Event> {
    let RaftEvent::RejectedAppend {
        id,
        local_term,
        prev,
        from,
        hint,
    } = line
    else {
        return None;
    };
    Some(Event::Log(LogEvent::AppRejected {
        follower: *id,
        leader: *from,
        index: prev.index,
        leader_term: prev.term,
        follower_term: *local_term,
        hint: hint.index,
        hint_term: hint.term,
    }))
}

/// Returns the entries that a leader's append or snapshot removed from the log, and the reason.
/// Returns `None` if `lines` shows neither a conflict nor a snapshot restore.
pub(super) fn truncated_entries<S: Storage>(
    raft: &Raft<S>,
    lines: &[RaftEvent],
) -> Option<(Vec<Entry>, TruncateReason)> {
    let mut conflict = None;
    for line in lines {
        match line {
            RaftEvent::FoundConflict {
                index,
                existing_term,
                conflicting_term,
            } => {
                conflict = Some(TruncateReason::Conflict {
                    leader: raft.lead(),
                    index: *index,
                    old_term: *existing_term,
                    new_term: *conflicting_term,
                });
            }
            RaftEvent::TruncatedUnstable { removed, .. } => {
                return Some((removed.clone(), conflict?));
            }
            RaftEvent::ReplacedUnstable {
                from,
                offset,
                removed,
            } => {
                return Some((
                    stored_then_unstable(raft, *from..*offset, removed),
                    conflict?,
                ));
            }
            RaftEvent::StartsRestore {
                log,
                snapshot: EntryId { term, index },
                first_index,
                removed,
            } => {
                let entries =
                    stored_then_unstable(raft, *first_index..log.unstable_offset, removed);
                let (index, term) = (*index, *term);
                return Some((entries, TruncateReason::Snapshot { index, term }));
            }
            _ => {}
        }
    }
    None
}

/// Returns the stored entries within `range`, followed by `unstable`. In an etcd test script with
/// asynchronous writes, storage can end before or after the start of the unstable entries.
fn stored_then_unstable<S: Storage>(
    raft: &Raft<S>,
    range: Range<Index>,
    unstable: &[Entry],
) -> Vec<Entry> {
    let storage = raft.log().storage();
    let first = storage.first_index().unwrap_or(1).max(range.start);
    let end = storage
        .last_index()
        .map_or(0, |last| last + 1)
        .min(range.end);
    let stored = if first < end {
        storage.entries(first, end, NO_LIMIT).unwrap_or_default()
    } else {
        Default::default()
    };
    let mut entries = stored.into_owned();
    entries.extend_from_slice(unstable);
    entries
}
