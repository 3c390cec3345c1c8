//! The fields of a node's WAL, of its replay after a crash, and of its state machine.
use super::builder::{MAX_ELEMENTS, Tree, entry_data, node_name, position, shorten, span};
use super::{Status, Target};
use cluster::view::{NodeView, ReplayView, WalRecordView};
use raft_core::{EntryId, HardState};
use timeline::lab::Lab;

/// The number of fsynced WAL records that are listed.
const MAX_SYNCED_RECORDS: usize = 8;

/// Adds the WAL with its latest records, and the snapshot files.
pub(super) fn wal(tree: &mut Tree, lab: &Lab, node: &NodeView) {
    let host = &node.host;
    let unsynced = host.wal_records.iter().filter(|(_, synced)| !synced).count();
    let synced = host.wal_records.len() - unsynced;
    let wal = tree.structure("WAL", "", &mut |tree| {
        let (term, vote, commit) = host.synced_hard_state;
        tree.hard_state("HardState", Some(HardState { term, vote, commit }));
        tree.field("records", &"").summary().expanded();
        tree.children("Record", &mut |tree| {
            let records = host.wal_records.iter();
            let recent = records.skip(synced.saturating_sub(MAX_SYNCED_RECORDS));
            for (view, is_synced) in recent.take(MAX_SYNCED_RECORDS + MAX_ELEMENTS) {
                let status = if *is_synced { Status::Fsynced } else { Status::Written };
                record(tree, lab, node, *view, status);
            }
            let listable = synced.min(MAX_SYNCED_RECORDS) + unsynced;
            tree.omitted(listable.saturating_sub(MAX_SYNCED_RECORDS + MAX_ELEMENTS));
            if host.wal_torn {
                tree.element(&"torn", "?", "").status(Status::Torn);
            }
        });
        let files = host.snapshots.len();
        tree.field("snapshots", &format_args!("len {files}"));
        tree.children("SnapshotFile", &mut |tree| {
            for file in &host.snapshots {
                let (index, term) = (file.index, file.term);
                let row = tree.element(&index, &position(EntryId { index, term }), "");
                row.described(&format!("{} B", file.bytes)).summary();
                if file.counts {
                    row.status(Status::LoadedAtRestart);
                }
            }
        });
    });
    let status = if host.wal_torn { Status::Torn } else { Status::Unsynced(unsynced) };
    wal.status(status).starts_expanded = !node.up;
}

/// Adds a WAL record. The data of an entry is read from the node's current log, so it is missing if
/// the entry has been overwritten or compacted.
fn record(tree: &mut Tree, lab: &Lab, node: &NodeView, view: WalRecordView, status: Status) {
    let (key, name, detail, index) = match view {
        WalRecordView::Entry { index, term } => {
            let mut detail = position(EntryId { index, term });
            let entry = lab.entries(node.id, index..=index).pop();
            let entry = entry.filter(|entry| entry.term == term);
            if let Some(entry) = &entry {
                detail = format!("{detail}, {}", entry_data(entry));
            }
            let shown = entry.map_or(0, |_| index);
            (format!("i{index}t{term}"), "Entry", detail, shown)
        }
        WalRecordView::HardState { term, vote, commit } => {
            let detail = format!("Term {term}, Vote {}, Commit {commit}", node_name(vote));
            (format!("t{term}v{vote}c{commit}"), "HardState", detail, commit)
        }
        WalRecordView::Snapshot { index, term } => {
            let detail = position(EntryId { index, term });
            (format!("s{index}"), "Snapshot", detail, 0)
        }
    };
    // The WAL can hold the same record twice, for example an entry that was truncated in between.
    let row = tree.element(&tree.unused_key(key), name, "");
    row.described(&detail).status(status).entry(index);
}

/// Adds the data that the last restart read or, while the node is down, that the next will read.
pub(super) fn replay(tree: &mut Tree, node: &NodeView, replay: &ReplayView) {
    let before = replay.committed_at_crash;
    let after = replay.hard_state.commit.max(replay.snapshot.index);
    let row = tree.structure("replayWAL", &format!("committed {after}"), &mut |tree| {
        tree.snapshot("snapshot", Some(replay.snapshot));
        tree.hard_state("HardState", Some(replay.hard_state));
        tree.range("ents", span(replay.snapshot.index + 1, replay.last_index));
        let committed = tree.field("committed", &after).entry(after);
        if after < before {
            let lost = committed.status(Status::CommitLost { before, after });
            lost.entries(span(after + 1, before));
        }
    });
    // It stays expanded until the restarted node has caught up with its state before the crash.
    row.starts_expanded = !node.up || node.log.applied < before;
}

/// Adds the key-value store of a simulated node or a trace.
pub(super) fn kv_store(tree: &mut Tree, node: &NodeView) {
    let summary = match &node.kv[..] {
        [] => "{}".to_owned(),
        [(key, value)] => shorten(&format!("{key}={value}")),
        pairs => format!("len {}", pairs.len()),
    };
    let store = tree.structure("kvStore", &summary, &mut |tree| {
        let applied = node.log.machine;
        tree.field("appliedIndex", &applied).entry(applied);
        for (key, value) in node.kv.iter().take(MAX_ELEMENTS) {
            tree.element(&key_segment(key), &shorten(key), &shorten(value));
        }
        tree.omitted(node.kv.len().saturating_sub(MAX_ELEMENTS));
    });
    store.shows(Target::Applied);
}

/// Returns the path segment of a key: `k`, then the key with anything but ASCII letters and digits
/// in hexadecimal between two `Z`s. `Z` is escaped too, so that different keys stay distinct.
fn key_segment(key: &str) -> String {
    let mut segment = "k".to_owned();
    for letter in key.chars() {
        if letter.is_ascii_alphanumeric() && letter != 'Z' {
            segment.push(letter);
        } else {
            segment += &format!("Z{:x}Z", u32::from(letter));
        }
    }
    segment
}

/// Adds the state machine of an etcd test script. Its data grows at the end, so the end is shown.
pub(super) fn applied_data(tree: &mut Tree, data: &str) {
    let reversed: String = data.chars().rev().collect();
    let end: String = shorten(&reversed).chars().rev().collect();
    tree.field("History", &format_args!("\"{end}\"")).shows(Target::Applied);
}
