//! Tests for matching, truncating and slicing the log, and for the limit on applying.

use super::*;
use crate::raftpb::entries_size;
use crate::storage::MemoryStorage;

/// Returns entries with these terms and consecutive indexes from `first`.
fn entries_from(first: Index, terms: &[Term]) -> Vec<Entry> {
    let entry = |(index, &term)| Entry {
        term,
        index,
        ..Entry::default()
    };
    (first..).zip(terms).map(entry).collect()
}

fn id(term: Term, index: Index) -> EntryId {
    EntryId { term, index }
}

/// Calls `maybe_append` with entries of these terms after `prev`.
fn maybe_append(
    log: &mut RaftLog<MemoryStorage>,
    prev: EntryId,
    terms: &[Term],
    commit: Index,
) -> Result<Option<Index>, Malformed> {
    let new = entries_from(prev.index + 1, terms);
    let mut events = EventLog::default();
    log.maybe_append(prev, &new, commit, Rules::default(), &mut events)
}

/// Returns a log with these terms whose first `stable` entries are persisted.
fn log_with_terms(terms: &[Term], stable: usize) -> RaftLog<MemoryStorage> {
    let mut storage = MemoryStorage::new();
    storage.append(&entries_from(1, &terms[..stable])).unwrap();
    let mut log = RaftLog::new(storage, u64::MAX).unwrap();
    let first = stable as u64 + 1;
    let rest = entries_from(first, &terms[stable..]);
    log.append(&rest, &mut EventLog::default());
    log
}

/// Returns a log with a snapshot at index 3 and term 1, persisted entries 4 and 5, and unstable
/// entries 6 and 7.
fn log_after_snapshot() -> RaftLog<MemoryStorage> {
    let mut storage = MemoryStorage::new();
    let mut snapshot = Snapshot::default();
    (snapshot.metadata.index, snapshot.metadata.term) = (3, 1);
    storage.apply_snapshot(snapshot).unwrap();
    storage.append(&entries_from(4, &[1, 1])).unwrap();
    let mut log = RaftLog::new(storage, u64::MAX).unwrap();
    log.append(&entries_from(6, &[1, 1]), &mut EventLog::default());
    log
}

fn terms(log: &RaftLog<MemoryStorage>) -> Vec<Term> {
    (log.first_index()..=log.last_index())
        .map(|index| log.term(index).unwrap())
        .collect()
}

#[test]
fn terms_are_known_from_before_the_first_entry_to_the_last() {
    let log = log_after_snapshot();
    assert_eq!(log.term(2), Err(StorageError::Compacted));
    assert!((3..=7).all(|index| log.term(index) == Ok(1)));
    assert_eq!(log.term(8), Err(StorageError::Unavailable));
    assert_eq!(
        (log.first_index(), log.last_index(), log.committed()),
        (4, 7, 3)
    );
}

#[test]
fn an_unstable_snapshot_supersedes_the_storage() {
    let mut log = log_after_snapshot();
    let mut snapshot = Snapshot::default();
    (snapshot.metadata.index, snapshot.metadata.term) = (9, 2);
    let mut events = EventLog::default();
    log.restore(snapshot, &mut events);
    assert_eq!(
        (log.first_index(), log.last_index(), log.committed()),
        (10, 9, 9)
    );
    assert_eq!(log.term(9), Ok(2));
    assert_eq!(log.term(7), Err(StorageError::Compacted));
    assert!(!log.has_next_committed_entries(true));
    assert_eq!(
        events.take()[0].to_string(),
        "log [committed=3, applied=3, applying=3, unstable.offset=6, \
         unstable.offsetInProgress=6, len(unstable.Entries)=2] starts to restore snapshot \
         [index: 9, term: 2]"
    );
}

#[test]
fn appending_truncates_at_the_first_conflict() {
    // Columns: previous entry, new terms, leader's commit index, then the expected last new index,
    // log terms and commit index.
    let cases: [(_, &[Term], _, _, &[Term], _); 8] = [
        (id(3, 3), &[4], 1, Some(4), &[1, 2, 3, 4], 1),
        (id(2, 3), &[4], 1, None, &[1, 2, 3], 0),
        (id(3, 4), &[4], 1, None, &[1, 2, 3], 0),
        (id(3, 3), &[], 3, Some(3), &[1, 2, 3], 3),
        (id(1, 1), &[2], 3, Some(2), &[1, 2, 3], 2),
        (id(1, 1), &[4, 4], 9, Some(3), &[1, 4, 4], 3),
        (id(0, 0), &[1, 2, 3, 4], 2, Some(4), &[1, 2, 3, 4], 2),
        (id(2, 2), &[4], 2, Some(3), &[1, 2, 4], 2),
    ];
    for (prev, new, commit, last, expected, committed) in cases {
        for stable in 0..=3 {
            let mut log = log_with_terms(&[1, 2, 3], stable);
            let appended = maybe_append(&mut log, prev, new, commit).unwrap();
            let outcome = (appended, &terms(&log)[..], log.committed);
            assert_eq!(outcome, (last, expected, committed), "{prev:?} {new:?}");
        }
    }
}

#[test]
fn a_conflict_with_committed_entries_is_rejected() {
    let mut log = log_with_terms(&[1, 1, 1], 3);
    log.commit_to(2).unwrap();
    let conflict = Malformed::ConflictsWithCommitted {
        index: 2,
        committed: 2,
    };
    assert_eq!(maybe_append(&mut log, id(1, 1), &[2], 3), Err(conflict));
    assert_eq!(terms(&log), [1, 1, 1]);
}

#[test]
fn only_a_conflict_with_an_existing_entry_is_reported() {
    for (new, reported) in [(&[1, 1][..], 0), (&[1, 2], 1), (&[1, 1, 1, 1], 0)] {
        let mut log = log_with_terms(&[1, 1, 1], 3);
        let (prev, slice) = (EntryId::default(), entries_from(1, new));
        let mut events = EventLog::default();
        log.maybe_append(prev, &slice, 0, Rules::default(), &mut events)
            .unwrap();
        let conflicts = events.take();
        let conflicts = conflicts
            .iter()
            .filter(|event| matches!(event, RaftEvent::FoundConflict { .. }));
        assert_eq!(conflicts.count(), reported, "{new:?}");
    }
}

#[test]
fn find_conflict_by_term_skips_higher_terms_and_stops_at_unknown_terms() {
    let cases = [
        (&[1, 3, 3, 5, 5][..], 5, 4, (3, 3)),
        (&[1, 3, 3, 5, 5], 5, 5, (5, 5)),
        (&[1, 3, 3, 5, 5], 5, 2, (1, 1)),
        (&[2, 2], 2, 1, (0, 0)),
        (&[1, 1], 9, 1, (0, 9)),
        // The examples at the top of replication.rs.
        (&[1, 1, 1, 4, 4, 4, 4], 7, 2, (1, 3)),
        (&[1, 1, 1, 1, 2, 2], 6, 5, (2, 6)),
        (&[1, 3, 3, 3, 5, 5, 5, 5, 5], 6, 2, (1, 1)),
    ];
    for (log, index, term, (expected_term, expected_index)) in cases {
        let guess = log_with_terms(log, log.len() / 2).find_conflict_by_term(index, term);
        let expected = id(expected_term, expected_index);
        assert_eq!(guess, expected, "{log:?} at {index} for {term}");
    }
    let compacted = log_after_snapshot().find_conflict_by_term(5, 0);
    assert_eq!(compacted, id(0, 2));
}

#[test]
fn committing_needs_an_entry_of_the_given_term() {
    let mut log = log_with_terms(&[1, 1, 2], 1);
    assert!(
        !log.maybe_commit(id(2, 2)),
        "the entry is from an earlier term"
    );
    assert!(!log.maybe_commit(id(2, 4)), "there is no such entry");
    assert!(log.maybe_commit(id(2, 3)));
    assert!(
        !log.maybe_commit(id(2, 3)),
        "the entry is already committed"
    );
}

#[test]
fn slices_join_storage_and_the_unstable_tail() {
    let log = log_after_snapshot();
    let indexes = |lo, hi, max| {
        let entries = log.slice(lo, hi, max)?;
        Ok(entries.iter().map(|entry| entry.index).collect::<Vec<_>>())
    };
    assert_eq!(indexes(3, 5, u64::MAX), Err(StorageError::Compacted));
    assert_eq!(indexes(4, 8, u64::MAX), Ok(vec![4, 5, 6, 7]));
    assert_eq!(indexes(5, 7, u64::MAX), Ok(vec![5, 6]));
    assert_eq!(indexes(6, 8, u64::MAX), Ok(vec![6, 7]));
    assert_eq!(indexes(5, 5, 0), Ok(vec![]));
}

#[test]
fn the_slice_size_limit_spans_storage_and_unstable() {
    let log = log_after_snapshot();
    let count = |lo, max| log.slice(lo, 8, max).unwrap().len();
    // Every entry takes 4 bytes.
    let counts = [0, 4, 7, 8, 11, 12, 16].map(|max| count(4, max));
    assert_eq!(counts, [1, 1, 1, 2, 2, 3, 4]);
    assert_eq!((count(6, 0), count(6, 7), count(6, 8)), (1, 1, 2));
}

fn next_committed(log: &RaftLog<MemoryStorage>, allow_unstable: bool) -> Vec<Entry> {
    let mut entries = Vec::new();
    log.next_committed_ents(allow_unstable, &mut entries);
    entries
}

/// Returns a fully committed log of four 4-byte entries that applies at most `max` bytes at once.
fn log_with_apply_limit(max: u64) -> RaftLog<MemoryStorage> {
    let mut log = log_with_terms(&[1, 1, 1, 1], 2);
    log.max_applying_size = max;
    log.commit_to(4).unwrap();
    log
}

#[test]
fn committed_entries_are_returned_only_once() {
    let mut log = log_with_apply_limit(u64::MAX);
    assert_eq!(next_committed(&log, true).len(), 4);
    log.accept_applying(4, 16, true);
    assert!(!log.has_next_committed_entries(true));
    assert_eq!((log.applying(), log.applied()), (4, 0));
    log.applied_to(4, 16);
    assert_eq!(log.applied(), 4);
}

#[test]
fn unstable_entries_are_applied_only_if_allowed() {
    let mut log = log_with_apply_limit(u64::MAX);
    assert_eq!(next_committed(&log, false).len(), 2);
    log.accept_applying(2, 8, false);
    assert!(!log.has_next_committed_entries(false));
    assert!(log.has_next_committed_entries(true));
}

#[test]
fn applying_pauses_at_the_size_limit_or_when_entries_did_not_fit() {
    for (max, first) in [(8, 2), (9, 2), (4, 1)] {
        let mut log = log_with_apply_limit(max);
        let entries = next_committed(&log, true);
        assert_eq!(entries.len(), first);
        log.accept_applying(first as u64, entries_size(&entries), true);
        assert!(!log.has_next_committed_entries(true), "{max} bytes");
        log.applied_to(first as u64, entries_size(&entries));
        assert!(log.has_next_committed_entries(true), "{max} bytes");
    }
}

#[test]
fn applying_part_of_a_batch_frees_part_of_the_size_limit() {
    let mut log = log_with_apply_limit(8);
    log.accept_applying(2, 8, true);
    log.applied_to(1, 4);
    assert_eq!(next_committed(&log, true).len(), 1);
}

#[test]
fn an_unapplied_configuration_change_is_found_page_by_page() {
    let mut log = log_with_apply_limit(1);
    assert!(!log.has_unapplied_conf_changes());
    log.unstable.entries[1].entry_type = EntryType::EntryConfChange;
    assert!(log.has_unapplied_conf_changes());
    log.applied_to(4, 0);
    assert!(!log.has_unapplied_conf_changes());
}
