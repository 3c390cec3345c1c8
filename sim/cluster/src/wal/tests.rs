//! Tests which WAL records survive a crash, and when a snapshot record becomes valid.
use super::*;

fn entry(index: Index, term: Term) -> Entry {
    Entry {
        index,
        term,
        ..Entry::normal("x=1")
    }
}

fn state(term: Term, commit: Index) -> HardState {
    HardState {
        term,
        vote: 1,
        commit,
    }
}

fn id(index: Index, term: Term) -> EntryId {
    EntryId { term, index }
}

/// Returns the term of each fsynced entry.
fn terms(wal: &Wal) -> Vec<Term> {
    let entries = (wal.synced_log().first()..=wal.synced_log().last())
        .filter_map(|index| wal.synced_log().get(index));
    entries.map(|entry| entry.term).collect()
}

#[test]
fn records_become_durable_only_by_an_fsync() {
    let mut wal = Wal::default();
    wal.save(Some(state(1, 0)), &[entry(1, 1), entry(2, 1)]);
    assert_eq!((wal.last_index(), wal.synced_log().last()), (2, 0));
    assert_eq!(wal.durability(2, 1), Durability::Written);
    assert_eq!(wal.durability(3, 1), Durability::Unstable);
    assert!(wal.recent_records().iter().all(|(_, synced)| !synced));
    wal.sync();
    assert_eq!((wal.last_index(), wal.synced_log().last()), (2, 2));
    assert_eq!(wal.durability(2, 1), Durability::Stored);
    assert_eq!(wal.synced_hard_state(), state(1, 0));
    assert_eq!(
        wal.recent_records()
            .iter()
            .filter(|(_, synced)| *synced)
            .count(),
        3
    );
}

#[test]
fn a_crash_loses_exactly_the_unsynced_records() {
    let mut wal = Wal::default();
    wal.save(None, &[entry(1, 1), entry(2, 1)]);
    wal.sync();
    wal.save(Some(state(2, 1)), &[entry(2, 2), entry(3, 2)]);
    wal.crash(SurvivingTail {
        records: 0,
        torn: false,
    });
    assert_eq!(terms(&wal), [1, 1]);
    assert_eq!(wal.synced_hard_state(), HardState::default());
    assert!(!wal.truncate_torn_record());
}

#[test]
fn a_torn_record_is_found_once_and_earlier_ones_stay() {
    let mut wal = Wal::default();
    wal.save(None, &[entry(1, 1)]);
    wal.sync();
    wal.save(Some(state(2, 1)), &[entry(2, 2), entry(3, 2)]);
    wal.crash(SurvivingTail {
        records: 1,
        torn: true,
    });
    assert!(wal.is_torn());
    assert_eq!(terms(&wal), [1, 2]);
    assert_eq!(wal.synced_hard_state(), HardState::default());
    assert!(
        wal.truncate_torn_record(),
        "the torn record has a wrong checksum"
    );
    assert!(!wal.truncate_torn_record(), "the torn record was truncated");
}

#[test]
fn all_unsynced_records_may_survive_a_crash() {
    let mut wal = Wal::default();
    wal.save(Some(state(2, 1)), &[entry(1, 1), entry(2, 2)]);
    wal.crash(SurvivingTail {
        records: wal.unsynced_count(),
        torn: true,
    });
    assert!(!wal.is_torn(), "there is no record that could be torn");
    assert_eq!(terms(&wal), [1, 2]);
    assert_eq!(wal.synced_hard_state(), state(2, 1));
}

#[test]
fn an_entry_replaces_the_one_at_its_index_and_all_after_it() {
    let mut wal = Wal::default();
    wal.save(None, &[entry(1, 1), entry(2, 1), entry(3, 1)]);
    wal.sync();
    wal.save(None, &[entry(2, 2)]);
    assert_eq!(wal.last_index(), 2);
    wal.sync();
    assert_eq!(terms(&wal), [1, 2]);
}

#[test]
fn a_snapshot_record_is_valid_once_the_persisted_commit_index_reaches_it() {
    let mut wal = Wal::default();
    wal.save(Some(state(1, 1)), &[entry(1, 1), entry(2, 1), entry(3, 1)]);
    wal.record_snapshot(id(2, 1), SnapshotOrigin::Taken);
    assert_eq!(
        wal.snapshot(),
        id(0, 0),
        "the snapshot index is not committed yet"
    );
    wal.compact(2);
    assert_eq!(
        wal.synced_log().first(),
        1,
        "entries that a restart needs are kept"
    );
    wal.save(Some(state(1, 2)), &[]);
    wal.sync();
    assert_eq!(wal.snapshot(), id(2, 1));
    wal.compact(1);
    assert_eq!(
        (wal.synced_log().first(), wal.log_after_snapshot().first()),
        (2, 3)
    );
    assert!(wal.is_durable(1, 1), "the snapshot covers the entry");
}

#[test]
fn a_received_snapshot_restarts_the_log() {
    let mut wal = Wal::default();
    wal.save(Some(state(1, 1)), &[entry(1, 1), entry(2, 1), entry(3, 1)]);
    wal.sync();
    wal.record_snapshot(id(9, 4), SnapshotOrigin::Received);
    assert_eq!((wal.last_index(), wal.synced_log().last()), (9, 3));
    wal.save(Some(state(4, 9)), &[entry(10, 4)]);
    wal.sync();
    assert_eq!(wal.snapshot(), id(9, 4));
    assert_eq!(
        (wal.synced_log().first(), wal.synced_log().last()),
        (10, 10)
    );
    assert_eq!(terms(&wal), [4]);
}

#[test]
fn a_crash_discards_a_received_snapshot_whose_commit_index_is_not_persisted() {
    let mut wal = Wal::default();
    wal.save(Some(state(1, 1)), &[entry(1, 1), entry(2, 1)]);
    wal.sync();
    wal.record_snapshot(id(9, 4), SnapshotOrigin::Received);
    wal.save(Some(state(4, 9)), &[entry(10, 4)]);
    wal.crash(SurvivingTail {
        records: 1,
        torn: false,
    });
    assert_eq!((wal.snapshot(), wal.synced_log().last()), (id(0, 0), 2));
    assert_eq!(wal.last_index(), 2);
}

#[test]
fn an_older_snapshot_record_is_ignored() {
    let mut wal = Wal::default();
    wal.save(Some(state(1, 3)), &[entry(1, 1), entry(2, 1), entry(3, 1)]);
    wal.record_snapshot(id(3, 1), SnapshotOrigin::Taken);
    wal.record_snapshot(id(2, 1), SnapshotOrigin::Received);
    assert_eq!((wal.snapshot(), wal.last_index()), (id(3, 1), 3));
}

#[test]
#[should_panic(expected = "would leave a gap")]
fn a_gap_panics() {
    Wal::default().save(None, &[entry(2, 1)]);
}
