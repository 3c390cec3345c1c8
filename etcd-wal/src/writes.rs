//! Collects the client writes in a range of entries, for warnings that name the keys at risk.
use crate::cluster::Cluster;
use crate::member::Member;
use raft_core::Index;
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

/// The start of the description of each request that etcd makes for its own purposes. Any other
/// request counts as a write, so that an unknown one is never left out of a warning.
const HOUSEKEEPING: [&str; 6] = [
    "name ",
    "version ",
    "compact ",
    "sync",
    "lease checkpoint",
    "ask for alarms",
];

/// The description of a transaction that only reads.
const READ_ONLY_TXN: &str = "txn";

/// The distinct writes in some entries.
#[derive(Default)]
pub(crate) struct Writes {
    /// The description of each write, in log order and without repetitions.
    pub descriptions: Vec<String>,
    /// The index of the first write.
    pub first_index: Option<Index>,
    /// The entries that only a snapshot covers, so that their keys are unknown.
    pub compacted: Option<RangeInclusive<Index>>,
    seen: BTreeSet<String>,
}

impl Writes {
    /// Returns whether the entries are known to contain no write.
    pub(crate) fn is_empty(&self) -> bool {
        self.descriptions.is_empty() && self.compacted.is_none()
    }

    /// Adds the writes at `indexes` in the log of `member`.
    pub(crate) fn add(
        &mut self,
        cluster: &Cluster,
        member: &Member,
        indexes: RangeInclusive<Index>,
    ) {
        let (first, last) = indexes.into_inner();
        let available = first.max(member.first());
        if first < available && first <= last {
            self.compacted = Some(first..=last.min(available - 1));
        }
        for index in available..=last.min(member.last().index) {
            let Some((_, description)) = cluster.entry(member, index) else {
                continue;
            };
            let is_write = member.conf_change(index).is_none() && is_write(&description);
            if is_write && self.seen.insert(description.clone()) {
                self.first_index = Some(self.first_index.unwrap_or(index).min(index));
                self.descriptions.push(description);
            }
        }
    }
}

fn is_write(description: &str) -> bool {
    let mut housekeeping = HOUSEKEEPING.iter();
    !description.is_empty()
        && description != READ_ONLY_TXN
        && !housekeeping.any(|start| description.starts_with(start))
}

impl Cluster {
    /// Returns the writes at `indexes` in the log of `member`.
    pub(crate) fn writes(&self, member: &Member, indexes: RangeInclusive<Index>) -> Writes {
        let mut writes = Writes::default();
        writes.add(self, member, indexes);
        writes
    }
}
