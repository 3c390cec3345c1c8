//! The disk of a node: the records of its WAL with the fsync boundary, and its snapshot files.
use crate::i18n::args;
use crate::store::Store;
use crate::view_model::words;
use cluster::view::{NodeView, WalRecordView};

const MAX_RECORDS: usize = 5;

#[derive(Clone, Debug, PartialEq)]
pub struct DiskVm {
    /// The last records, oldest first.
    pub records: Vec<RecordVm>,
    /// The number of earlier records.
    pub earlier: usize,
    /// A remark if the last record is torn.
    pub torn: Option<String>,
    pub snapshots: Vec<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct RecordVm {
    /// `entry 4`.
    pub name: String,
    /// `term 1`.
    pub term: String,
    /// The value of an entry, or the commit index of a HardState.
    pub value: String,
    /// Whether a restart would use it.
    pub synced: bool,
}

pub(super) fn disk(store: &Store, view: &NodeView) -> DiskVm {
    let host = &view.host;
    let earlier = host.wal_records.len().saturating_sub(MAX_RECORDS);
    let records = host.wal_records.iter().skip(earlier);
    let snapshots = host.snapshots.iter().map(|file| {
        let args = args![index = file.index, term = file.term, bytes = file.bytes];
        store.fill("node.snapshot", args)
    });
    DiskVm {
        records: records.map(|each| record(store, view, each)).collect(),
        earlier,
        torn: host.wal_torn.then(|| store.text("node.wal_torn")),
        snapshots: snapshots.collect(),
    }
}

fn record(store: &Store, view: &NodeView, (record, synced): &(WalRecordView, bool)) -> RecordVm {
    let of_term = |term: u64| store.fill("picture.head.term", args![term]);
    let (name, term, value) = match record {
        WalRecordView::Entry { index, term } => {
            let cells = store.lab().cells(view.id, *index..=*index);
            let cell = cells.into_iter().find(|cell| cell.term == *term);
            let value = cell.map_or_else(String::new, |cell| match cell.text.is_empty() {
                true => "∅".to_owned(),
                false => cell.text.chars().take(12).collect(),
            });
            (
                words::entries(store.locale(), *index, *index),
                of_term(*term),
                value,
            )
        }
        WalRecordView::HardState { term, vote, commit } => (
            store.text("node.record_state"),
            store.fill(
                "node.record_vote",
                args![term, vote = words::node_or_none(*vote)],
            ),
            store.fill("node.record_commit", args![commit]),
        ),
        WalRecordView::Snapshot { index, term } => (
            store.text("node.record_snapshot"),
            of_term(*term),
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
