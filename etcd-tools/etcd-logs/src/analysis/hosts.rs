//! Decides which member ids belong to one host. A replacement or a restore gives a host a new id.
use super::model::Member;
use super::restores::is_restored_start;
use crate::collector::{Author, Collector};
use std::collections::{BTreeMap, BTreeSet};

/// The facts that can connect a group of member ids to another group.
#[derive(PartialEq)]
struct Cluster<'a> {
    peer_urls: BTreeSet<&'a [u8]>,
    /// The files in which its members name themselves.
    files: BTreeSet<u32>,
    has_cluster_id: bool,
    is_restored: bool,
}

impl Cluster<'_> {
    /// Returns whether two clusters run on different machines, and neither came from a backup of
    /// the other. Names such as `etcd-0` are too common to connect them. If the peer URLs of one
    /// are unknown, only a common file shows that two cluster ids were used on the same machine.
    fn is_unrelated_to(&self, other: &Self) -> bool {
        if self == other || self.is_restored || other.is_restored {
            false
        } else if self.peer_urls.is_empty() || other.peer_urls.is_empty() {
            self.has_cluster_id && other.has_cluster_id && self.files.is_disjoint(&other.files)
        } else {
            self.peer_urls.is_disjoint(&other.peer_urls)
        }
    }
}

/// Returns the host of each member, as the index of the first member with the same name in the same
/// or a related cluster. `groups` holds the member ids of each cluster.
pub(super) fn find_hosts(
    collector: &Collector,
    members: &[Member],
    groups: &[BTreeSet<u64>],
) -> Vec<usize> {
    let records = collector.records.iter();
    let restored: BTreeSet<u64> = records
        .filter_map(|record| match record.author {
            Author::Id(id) if is_restored_start(&record.kind) => Some(id),
            _ => None,
        })
        .collect();
    let mut files: BTreeMap<u64, BTreeSet<u32>> = BTreeMap::new();
    for record in &collector.records {
        if let Author::Id(id) = record.author {
            files.entry(id).or_default().insert(record.location.file);
        }
    }
    let cluster_of = |member: &Member| {
        let ids = groups.iter().find(|ids| ids.contains(&member.id))?;
        let urls = ids.iter().filter_map(|id| collector.addresses.get(id));
        Some(Cluster {
            peer_urls: urls.map(|url| &**url).collect(),
            files: ids.iter().filter_map(|id| files.get(id)).flatten().copied().collect(),
            has_cluster_id: ids.iter().any(|id| collector.clusters.contains_key(id)),
            is_restored: !ids.is_disjoint(&restored),
        })
    };
    let clusters: Vec<_> = members.iter().map(cluster_of).collect();
    let is_same_host = |first: usize, second: usize| {
        let pair = clusters[first].as_ref().zip(clusters[second].as_ref());
        members[first].name.is_some()
            && members[first].name == members[second].name
            && !pair.is_some_and(|(first, second)| first.is_unrelated_to(second))
    };
    let host = |member| (0..member).find(|other| is_same_host(*other, member)).unwrap_or(member);
    (0..members.len()).map(host).collect()
}
