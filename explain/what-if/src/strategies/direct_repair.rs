//! Finds a repair that has needed no backoff.

use cluster::event::TruncateReason;
use raft_core::{Index, NodeId};
use timeline::Timeline;
use timeline::journal::{Fact, Topic};

/// A follower has discarded conflicting entries without rejecting an append of their leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DirectRepair {
    pub leader: NodeId,
    pub follower: NodeId,
    /// The first index that the follower has discarded.
    pub index: Index,
    pub position: usize,
}

impl DirectRepair {
    /// Returns the latest conflict of one of `followers`, unless that has followed a rejection.
    pub fn latest(run: &Timeline, followers: &[NodeId]) -> Option<Self> {
        let latest_conflict = |&follower: &NodeId| {
            run.journal().until(Topic::Removal(follower), run.position()).find_map(|note| {
                let Fact::Removed(removal) = &note.fact else { return None };
                let TruncateReason::Conflict { leader, index, .. } = removal.reason else {
                    return None;
                };
                let repair = DirectRepair { leader, follower, index, position: note.position };
                Some((repair, removal.follows_rejection))
            })
        };
        let conflicts = followers.iter().filter_map(latest_conflict);
        let (repair, follows_rejection) = conflicts.max_by_key(|(it, _)| it.position)?;
        (!follows_rejection).then_some(repair)
    }
}
