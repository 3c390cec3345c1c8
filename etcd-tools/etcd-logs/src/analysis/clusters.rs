//! Finds the logs of clusters that have nothing to do with the main one.
//!
//! Their lines are no evidence about the main cluster. A single such log is ignored. With more, the
//! input does not say which cluster is meant, so there is no diagnosis.
use super::model::ClusterFiles;
use super::roster::{Roster, leader_ids};
use crate::collector::Collector;
use crate::event::EventKind;
use std::collections::BTreeSet;

/// What the logs say about one group of connected members.
#[derive(Default)]
struct Cluster {
    /// The members that have a log, as indexes into the roster.
    authors: BTreeSet<usize>,
    /// The files with their lines.
    files: BTreeSet<u32>,
    /// The cluster ids that the members logged as their own.
    ids: BTreeSet<u64>,
    /// The cluster ids that they logged for a peer, in a mismatch.
    peer_ids: BTreeSet<u64>,
    /// Whether the group has a leader and other members. A lone member might only lack the lines
    /// that connect it to another group.
    has_leader: bool,
}

impl Cluster {
    fn new(collector: &Collector, roster: &Roster, members: &BTreeSet<u64>) -> Self {
        let joins = collector.cluster_joins.iter().filter(|it| members.contains(&it.member_id));
        let mut cluster = Self {
            ids: joins.map(|join| join.cluster).collect(),
            has_leader: members.len() > 1 && !members.is_disjoint(&leader_ids(collector)),
            ..Self::default()
        };
        for record in &collector.records {
            let author = roster.author(collector, record.author);
            if let Some(author) = author.filter(|it| members.contains(&roster.members[*it].id)) {
                cluster.authors.insert(author);
                cluster.files.insert(record.location.file);
                if let EventKind::ClusterMismatch { cluster: id, .. } = record.kind {
                    cluster.peer_ids.insert(id);
                }
            }
        }
        cluster
    }

    /// Whether these are certainly two clusters, and neither has tried to talk to the other.
    fn is_unrelated_to(&self, other: &Self) -> bool {
        let is_distinct = |it: &Self| !it.ids.is_empty() || it.has_leader;
        is_distinct(self)
            && is_distinct(other)
            && self.ids.is_disjoint(&other.ids)
            && self.ids.is_disjoint(&other.peer_ids)
            && other.ids.is_disjoint(&self.peer_ids)
    }
}

/// The main cluster, and the clusters that are unrelated to it.
#[derive(Default)]
pub(super) struct Clusters {
    main: Cluster,
    unrelated: Vec<Cluster>,
}

impl Clusters {
    pub(super) fn find(collector: &Collector, roster: &Roster) -> Self {
        let Some((main, others @ [_, ..])) = roster.groups.split_first() else {
            return Self::default();
        };
        let main = Cluster::new(collector, roster, main);
        let others = others.iter().map(|members| Cluster::new(collector, roster, members));
        Self { unrelated: others.filter(|it| it.is_unrelated_to(&main)).collect(), main }
    }

    /// Whether a member belongs to a cluster that is unrelated to the main one.
    pub(super) fn is_unrelated(&self, member: usize) -> bool {
        self.unrelated.iter().any(|cluster| cluster.authors.contains(&member))
    }

    /// Returns the files of each cluster if the user has to choose one, or else nothing. Clusters
    /// that share a file are no choice.
    pub(super) fn choices(&self, names: &[String]) -> Vec<ClusterFiles> {
        let others = self.unrelated.iter().filter(|it| it.files.is_disjoint(&self.main.files));
        let logs: usize = others.clone().map(|cluster| cluster.authors.len()).sum();
        if logs == 0 || (logs == 1 && self.main.authors.len() > 1) {
            return Vec::new();
        }
        let describe = |cluster: &Cluster| ClusterFiles {
            id: cluster.ids.first().copied(),
            files: cluster.files.iter().map(|file| names[*file as usize].clone()).collect(),
        };
        [&self.main].into_iter().chain(others).map(describe).collect()
    }
}
