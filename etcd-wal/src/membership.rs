//! Determines the current membership and the commit index of the cluster from the newest log.
use crate::cluster::Cluster;
use crate::member::Member;
use raft_core::{ConfState, Index, NodeId};

impl Cluster {
    /// Returns the highest index of the newest log that some member knows to be committed.
    fn known_commit_index(&self) -> Index {
        let Some(&newest) = self.newest().first() else {
            return 0;
        };
        let known = |member: &Member| {
            member
                .state
                .commit
                .min(self.common_prefix_end(member, newest))
        };
        self.members.iter().map(known).max().unwrap_or(0)
    }

    /// Returns the highest index of the newest log that might be committed, because a majority
    /// might have it. Returns `None` if the voters are unknown.
    pub(crate) fn possible_commit_index(&self) -> Option<Index> {
        let newest = *self.newest().first()?;
        let match_index = |id: &NodeId| {
            let is_intact = |member: &&Member| member.damage.is_none() && member.torn.is_none();
            let member = self
                .members
                .iter()
                .filter(is_intact)
                .find(|member| member.id == *id);
            // A member whose log is missing or truncated might have had every entry.
            member.map_or(newest.last().index, |member| {
                self.common_prefix_end(member, newest)
            })
        };
        let mut match_indexes: Vec<Index> = self.config()?.voters.iter().map(match_index).collect();
        match_indexes.sort_unstable();
        let majority_index = *match_indexes.get(match_indexes.len().checked_sub(1)? / 2)?;
        Some(majority_index.max(self.known_commit_index()))
    }

    /// Returns the membership after the committed changes in the newest log, or after all its
    /// changes if that has no voters. Returns `None` if the log does not determine it.
    pub(crate) fn config(&self) -> Option<ConfState> {
        let newest = *self.newest().first()?;
        let config = newest.config(self.known_commit_index());
        let config = config.filter(|config| !config.voters.is_empty());
        config.or_else(|| newest.config(newest.last().index))
    }

    /// Returns the IDs of the current voters and learners, or none if they are unknown.
    fn member_ids(&self) -> Vec<NodeId> {
        let config = self.config().unwrap_or_default();
        [config.voters, config.learners].concat()
    }

    /// Returns the members that were read but no longer belong to the cluster. If the logs have
    /// forked, there is no single membership, so no member counts as removed.
    pub(crate) fn removed_members(&self) -> Vec<&Member> {
        let ids = self.member_ids();
        let is_removed =
            |member: &&Member| !ids.is_empty() && !ids.contains(&member.id) && !self.has_fork();
        self.members.iter().filter(is_removed).collect()
    }

    /// Returns the IDs of the voters and learners whose data directories were not read.
    pub fn absent(&self) -> Vec<NodeId> {
        let mut absent = self.member_ids();
        absent.retain(|id| self.members.iter().all(|member| member.id != *id));
        absent
    }
}
