//! Decides which members to start, which one to recover from, and which entries are at risk.
use crate::cluster::Cluster;
use crate::member::Member;
use raft_core::{Index, NodeId};

/// The recommended way to bring the cluster back.
pub(crate) enum Advice<'a> {
    /// The logs have forked, so the user must choose one of them.
    ChooseOneLog,
    /// The member with this ID is the only voter, so it can start alone.
    StartOnlyVoter(NodeId),
    /// Start all members, or else recover from one of `candidates`.
    Restart {
        /// The members that lose the fewest entries with `--force-new-cluster`.
        candidates: Vec<&'a Member>,
        /// Whether some members were removed from the cluster, and must not be started.
        has_removed_members: bool,
        /// The writes that recovering from a candidate might lose, if any.
        loss: Option<PossibleLoss>,
    },
}

/// Entries that might be committed, but that `--force-new-cluster` would discard.
pub(crate) struct PossibleLoss {
    pub first_index: Index,
    /// The description of the first of these entries that is not a no-op.
    pub first_request: Option<String>,
}

/// The last entries of the newest log, which no majority has.
pub(crate) struct UncommittedTail<'a> {
    /// The members that have these entries. The entries survive only if one of them is elected.
    pub members: Vec<&'a Member>,
    pub entries: u64,
}

impl Cluster {
    /// Returns the advice. Returns `None` if no intact voter was read, or if the cluster has a
    /// single voter and only one member was read.
    pub(crate) fn advice(&self) -> Option<Advice<'_>> {
        if self.has_fork() {
            return Some(Advice::ChooseOneLog);
        }
        let voters = self.config().map(|config| config.voters);
        if let Some([only]) = voters.as_deref() {
            return (self.members.len() > 1).then_some(Advice::StartOnlyVoter(*only));
        }
        // `--force-new-cluster` does not work on a learner, and it discards the entries that the
        // member does not know to be committed.
        let can_recover = |member: &&Member| {
            let is_voter = voters
                .as_ref()
                .is_none_or(|voters| voters.contains(&member.id));
            is_voter && member.damage.is_none()
        };
        let rank = |member: &Member| (member.last_committed_index(), member.last());
        let mut candidates: Vec<&Member> = self.members.iter().filter(can_recover).collect();
        let best = *candidates.iter().max_by_key(|member| rank(member))?;
        candidates.retain(|member| rank(member) == rank(best));
        Some(Advice::Restart {
            candidates,
            has_removed_members: !self.removed_members().is_empty(),
            loss: self.possible_loss(best.last_committed_index()),
        })
    }

    /// Returns the possibly committed entries after `last_kept`, if there are any.
    fn possible_loss(&self, last_kept: Index) -> Option<PossibleLoss> {
        self.possible_commit_index()
            .filter(|index| *index > last_kept)?;
        let newest = *self.newest().first()?;
        let first_index = last_kept + 1;
        let entries = (first_index..).map_while(|index| self.entry(newest, index));
        let first_request = entries.map(|(_, text)| text).find(|text| !text.is_empty());
        Some(PossibleLoss {
            first_index,
            first_request,
        })
    }

    /// Returns the entries at the end of the newest log that cannot have been committed, if any.
    pub(crate) fn uncommitted_tail(&self) -> Option<UncommittedTail<'_>> {
        let members = self.newest();
        let last_index = members.first()?.last().index;
        let entries = last_index.checked_sub(self.possible_commit_index()?)?;
        (entries > 0).then_some(UncommittedTail { members, entries })
    }
}
