//! The snapshot files on a node's disk. A file is written and fsynced atomically, but a restart
//! uses it only if the WAL has a valid record of it (etcd's snapshotter and `wal.SaveSnapshot`).
use raft_core::{EntryId, Index, Snapshot};
use std::sync::Arc;

/// The snapshot files, oldest first. Clones share the files.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct SnapStore {
    files: Vec<Arc<Snapshot>>,
}

impl SnapStore {
    /// Saves a snapshot, replacing any file with the same index.
    #[cfg_attr(feature = "calls", traced(etcd = snapshotter::SaveSnap))]
    pub(crate) fn save(&mut self, snapshot: Snapshot) {
        let index = snapshot.metadata.index;
        let files = &mut self.files;
        files.retain(|file| file.metadata.index != index);
        let position = files.partition_point(|file| file.metadata.index < index);
        files.insert(position, Arc::new(snapshot));
    }

    pub(crate) fn get(&self, id: EntryId) -> Option<&Arc<Snapshot>> {
        self.files.iter().find(|file| file.id() == id)
    }

    /// Removes the files of snapshots before `index`.
    pub(crate) fn purge(&mut self, index: Index) {
        self.files.retain(|file| file.metadata.index >= index);
    }

    /// Returns all files, oldest first.
    pub(crate) fn files(&self) -> impl Iterator<Item = &Snapshot> {
        self.files.iter().map(|file| &**file)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_are_kept_in_order_until_they_are_purged() {
        let mut store = SnapStore::default();
        for index in [5, 9, 7, 9] {
            let mut snapshot = Snapshot::default();
            (snapshot.metadata.index, snapshot.metadata.term) = (index, 2);
            store.save(snapshot);
        }
        let indexes = |store: &SnapStore| -> Vec<Index> {
            store.files().map(|file| file.metadata.index).collect()
        };
        assert_eq!(indexes(&store), [5, 7, 9]);
        assert!(store.get(EntryId { term: 2, index: 7 }).is_some());
        assert!(store.get(EntryId { term: 1, index: 7 }).is_none());
        store.purge(7);
        assert_eq!(indexes(&store), [7, 9]);
    }
}
