//! The disk of a node: the records of its WAL with the fsync boundary, and its snapshot files.
use crate::i18n::{args, keys};
use crate::store::Store;
use crate::view_model::labels;
use cluster::view::{NodeView, WalRecordView};

/// Maximum number of WAL records that are listed.
const MAX_RECORDS: usize = 5;
/// Maximum number of characters shown of an entry's value.
const MAX_VALUE_CHARS: usize = 12;

/// The content of a node's disk.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct DiskVm {
    /// The last records, oldest first.
    pub records: Vec<RecordVm>,
    /// The number of earlier records.
    pub earlier: usize,
    /// A warning if the last record is torn.
    pub torn: Option<String>,
    pub snapshots: Vec<String>,
}

/// A WAL record.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct RecordVm {
    /// The kind of record, such as `entry 4`.
    pub name: String,
    /// The term, such as `term 1`, and the vote of a `HardState`.
    pub term: String,
    /// The value of an entry, or the commit index of a HardState.
    pub value: String,
    /// Whether the record is fsynced and therefore survives a crash.
    pub synced: bool,
}

/// Builds the view of a node's disk.
pub(super) fn disk(store: &Store, view: &NodeView) -> DiskVm {
    let host = &view.host;
    let earlier = host.wal_records.len().saturating_sub(MAX_RECORDS);
    let records = host.wal_records.iter().skip(earlier);
    let snapshots = host.snapshots.iter().map(|file| {
        let args = args![index = file.index, term = file.term, bytes = file.bytes];
        store.fill(keys::NODE_SNAPSHOT, args)
    });
    DiskVm {
        records: records
            .map(|wal_record| record(store, view, wal_record))
            .collect(),
        earlier,
        torn: host.wal_torn.then(|| store.text(keys::NODE_WAL_TORN)),
        snapshots: snapshots.collect(),
    }
}

/// Describes a WAL record. The value of an entry is read from the node's current log, so it is
/// empty if the entry has been overwritten or compacted.
fn record(store: &Store, view: &NodeView, (record, synced): &(WalRecordView, bool)) -> RecordVm {
    let term_label = |term: u64| store.fill(keys::PICTURE_HEAD_TERM, args![term]);
    let (name, term, value) = match record {
        WalRecordView::Entry { index, term } => {
            let entries = store.lab().entries(view.id, *index..=*index);
            let entry = entries.into_iter().find(|entry| entry.term == *term);
            let value = entry.map_or_else(String::new, |entry| {
                match (&*entry.text, entry.conf_change) {
                    ("", true) => "conf".to_owned(),
                    ("", false) => "∅".to_owned(),
                    (text, _) => text.chars().take(MAX_VALUE_CHARS).collect(),
                }
            });
            (
                labels::entries(store.locale(), *index, *index),
                term_label(*term),
                value,
            )
        }
        WalRecordView::HardState { term, vote, commit } => (
            store.text(keys::NODE_RECORD_STATE),
            store.fill(
                keys::NODE_RECORD_VOTE,
                args![term, vote = labels::node_or_none(*vote)],
            ),
            store.fill(keys::NODE_RECORD_COMMIT, args![commit]),
        ),
        WalRecordView::Snapshot { index, term } => (
            store.text(keys::NODE_RECORD_SNAPSHOT),
            term_label(*term),
            format!("≤ {index}"),
        ),
    };
    RecordVm {
        name,
        term,
        value,
        synced: *synced,
    }
}
