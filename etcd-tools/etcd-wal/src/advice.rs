//! Decides which members to start, which one to recover from, and which writes are at risk.
//!
//! The steps follow etcd's guides to disaster recovery and data corruption. Data directories never
//! show whether a member is running, so each destructive step leaves a precondition to the user.
use crate::cluster::Cluster;
use crate::member::Member;
use crate::verdict::{Difference, Verdict};
use crate::writes::Writes;
use raft_core::NodeId;
use raft_core::raftpb::ConfChangeType;

/// One step of the recommended way to bring the cluster back.
pub(crate) enum Advice<'a> {
    /// The logs have forked, so the user must keep one history and discard the others.
    ChooseOneHistory,
    /// The writes that are at risk if the history of `members` is discarded.
    HistoryAtRisk { members: Vec<&'a Member>, writes: Writes },
    /// These writes might have been acknowledged, but conflict with the newest log.
    ConflictingWrites { members: Vec<&'a Member>, writes: Writes },
    /// This member is the only voter, so it can start alone.
    StartOnlyVoter {
        member: &'a Member,
        /// Whether other members were removed, and can only return as new members.
        has_removed_members: bool,
    },
    /// Start the members with their existing data directories.
    Restart {
        voters: usize,
        /// The members that must not be started, because they were removed or are damaged.
        except: Vec<&'a Member>,
        /// The members that might not be safe to start, because their copies might be incomplete.
        incomplete: Vec<&'a Member>,
    },
    /// Start these voters, which were added but never joined, and which the quorum needs.
    StartAddedVoters(Vec<NodeId>),
    /// Replace these damaged members. A quorum is intact without them.
    Replace(Vec<&'a Member>),
    /// Leave these damaged members alone, because no quorum is known to be intact without them.
    KeepDamaged(Vec<&'a Member>),
    /// Recover from one of `candidates` with `--force-new-cluster`.
    Force {
        /// The members that lose the fewest entries.
        candidates: Vec<&'a Member>,
        quorum: Quorum,
        /// The voters whose logs are missing, damaged or possibly incomplete.
        unknown: Vec<NodeId>,
        /// The writes that might have been acknowledged, but that a candidate can discard.
        loss: Writes,
    },
    /// No voter has an intact WAL, so restore the cluster from a member's database.
    RestoreDatabase {
        /// The voters whose data directories were not read.
        absent: Vec<NodeId>,
        /// The writes that the database is most likely to lack.
        latest: Writes,
    },
}

/// Whether a quorum of the voters can start with their existing data directories.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Quorum {
    Intact,
    /// That depends on data directories that were not read completely.
    Unknown,
    /// Too many WALs are damaged.
    Lost,
}

/// The last entries of the newest log, which no majority has.
pub(crate) struct UncommittedTail<'a> {
    /// The members that have these entries. The entries survive if one of them is elected.
    pub members: Vec<&'a Member>,
    pub entries: u64,
}

/// Returns the number of voters that form a quorum.
pub(crate) fn quorum_size(voters: usize) -> usize {
    voters / 2 + 1
}

/// Returns whether the member's WAL is damaged, rather than only the copy that was read.
fn is_damaged(member: &Member) -> bool {
    member.damage.is_some() && !member.is_incomplete_copy
}

/// Returns whether the only sign of an incomplete copy is one that etcd's own repair of a torn
/// write leaves too. Ruling out such a member could rule out the only survivor.
fn may_be_repaired(member: &Member) -> bool {
    member.lacks_preallocation
        && member.damage.is_none()
        && !member.ends_early
        && !member.lacks_quorum_entries
}

impl Cluster {
    /// Returns the recommended steps, the least destructive one first.
    pub(crate) fn advice(&self) -> Vec<Advice<'_>> {
        if self.has_fork() {
            let mut steps = vec![Advice::ChooseOneHistory];
            steps.extend(self.histories_at_risk());
            return steps;
        }
        let mut steps = self.conflicting_writes();
        // Without the membership, nothing shows whether a quorum is left.
        let Some(voters) = self.config().map(|config| config.voters) else {
            let damaged = self.members_where(is_damaged);
            steps.extend((!damaged.is_empty()).then_some(Advice::KeepDamaged(damaged)));
            return steps;
        };
        let removed = self.removed_members();
        let is_removed = |member: &Member| removed.iter().any(|other| other.id == member.id);
        let damaged = self.members_where(|member| is_damaged(member) && !is_removed(member));
        // A torn last record was never synced, so the member did not acknowledge it.
        let intact = self.members_where(|member| {
            voters.contains(&member.id) && member.damage.is_none() && !member.may_be_incomplete()
        });
        let damaged_voters = damaged.iter().filter(|m| voters.contains(&m.id)).count();
        let quorum = if intact.len() >= quorum_size(voters.len()) {
            Quorum::Intact
        } else if voters.len() - damaged_voters >= quorum_size(voters.len()) {
            Quorum::Unknown
        } else {
            Quorum::Lost
        };

        match (&voters[..], &intact[..]) {
            ([_], [only]) if self.members.len() > 1 => steps.push(Advice::StartOnlyVoter {
                member: only,
                has_removed_members: !removed.is_empty(),
            }),
            ([_, _, ..], _) if quorum != Quorum::Lost => steps.push(Advice::Restart {
                voters: voters.len(),
                except: self.members_where(|member| is_damaged(member) || is_removed(member)),
                incomplete: self
                    .members_where(|m| m.may_be_incomplete() && !is_damaged(m) && !is_removed(m)),
            }),
            _ => {}
        }
        let mut added = self.absent();
        added.retain(|id| voters.contains(id) && self.has_never_joined(*id));
        if quorum == Quorum::Unknown && !added.is_empty() {
            steps.push(Advice::StartAddedVoters(added));
        }
        if !damaged.is_empty() {
            steps.push(match quorum {
                Quorum::Intact => Advice::Replace(damaged),
                Quorum::Unknown | Quorum::Lost => Advice::KeepDamaged(damaged),
            });
        }
        let mut unknown = voters.clone();
        unknown.retain(|id| intact.iter().all(|member| member.id != *id));
        let mut usable = intact;
        if quorum != Quorum::Intact {
            usable.extend(self.members_where(|m| voters.contains(&m.id) && may_be_repaired(m)));
        }
        if usable.is_empty() && quorum == Quorum::Lost {
            let mut absent = self.absent();
            absent.retain(|id| voters.contains(id));
            steps.push(Advice::RestoreDatabase { absent, latest: self.latest_writes() });
        } else if voters.len() > 1 {
            steps.extend(self.force(usable, unknown, quorum));
        }
        steps
    }

    /// Returns whether a log adds this voter, but none has the name that a member publishes when
    /// it joins.
    fn has_never_joined(&self, id: NodeId) -> bool {
        let adds_voter = |member: &Member| {
            let indexes = member.first()..=member.last().index;
            let mut changes = indexes.filter_map(|index| member.conf_change(index));
            changes.any(|change| {
                (change.change_type, change.member_id) == (ConfChangeType::ConfChangeAddNode, id)
            })
        };
        !self.member_names.contains_key(&id) && self.members.iter().any(adds_voter)
    }

    /// Chooses the `usable` voters that lose the least with `--force-new-cluster`, which discards
    /// the entries after the member's own commit index. It does not work on a learner.
    fn force<'a>(
        &'a self,
        mut usable: Vec<&'a Member>,
        unknown: Vec<NodeId>,
        quorum: Quorum,
    ) -> Option<Advice<'a>> {
        let rank = |m: &Member| (m.last_committed_index(), m.last(), !m.may_be_incomplete());
        let best = *usable.iter().max_by_key(|member| rank(member))?;
        usable.retain(|member| rank(member) == rank(best));

        let newest = *self.newest().first()?;
        let last_at_risk = self.possible_commit_index().unwrap_or(newest.last().index);
        let mut loss = self.writes(newest, best.last_committed_index() + 1..=last_at_risk);
        if !unknown.is_empty() {
            // A voter that was not read might have committed entries that conflict with the newest
            // log here, unless that log is known to be committed at their index.
            let commits = self.members.iter().map(Member::last_committed_index);
            let committed = commits.max().unwrap_or(0);
            for member in &self.members {
                let prefix_end = self.common_prefix_end(member, newest);
                if prefix_end >= committed {
                    loss.add(self, member, prefix_end + 1..=member.last().index);
                }
            }
        }
        for (index, description) in self.members.iter().flat_map(|member| &member.after_damage) {
            if *index > best.last_committed_index() {
                loss.push(*index, description);
            }
        }
        Some(Advice::Force { candidates: usable, quorum, unknown, loss })
    }

    /// Returns the writes that conflict with the newest log but are not proved to be uncommitted.
    fn conflicting_writes(&self) -> Vec<Advice<'_>> {
        let Some(Verdict::Different { others, .. }) = self.verdict() else {
            return Vec::new();
        };
        let steps = others.into_iter().filter_map(|group| {
            let (Difference::Overwritten { entries, .. } | Difference::Conflicting { entries }) =
                group.difference
            else {
                return None;
            };
            let members = group.members;
            let last = members.first()?.last().index;
            let writes = self.writes(members[0], last + 1 - entries..=last);
            (!writes.is_empty()).then_some(Advice::ConflictingWrites { members, writes })
        });
        steps.collect()
    }

    /// Returns the writes that each history loses if the operator keeps a different history. A
    /// *history* is a member's log that is not a prefix of another member's longer log.
    fn histories_at_risk(&self) -> Vec<Advice<'_>> {
        let is_continued = |member: &Member, other: &Member| {
            !member.has_different_origin(other)
                && other.last().index > member.last().index
                && self.common_prefix_end(member, other) == member.last().index
        };
        let ends = self.members_where(|m| !self.members.iter().any(|other| is_continued(m, other)));
        let at_risk = ends.iter().filter_map(|&member| {
            let mut members = self.members_with_same_log(member);
            members.retain(|other| !member.has_different_origin(other));
            if members.first()?.id != member.id {
                return None;
            }
            let shared = ends.iter().map(|other| {
                // A restore starts the indexes again, so equal indexes say nothing.
                if member.has_different_origin(other) {
                    0
                } else {
                    self.common_prefix_end(member, other)
                }
            });
            // Keeping a history can take a forced start, which discards its uncommitted entries.
            let last_safe = shared.min()?.min(member.last_committed_index());
            let writes = self.writes(member, last_safe + 1..=member.last().index);
            (!writes.is_empty()).then_some(Advice::HistoryAtRisk { members, writes })
        });
        at_risk.collect()
    }

    /// Returns the entries at the end of the newest log that cannot have been committed, if any.
    pub(crate) fn uncommitted_tail(&self) -> Option<UncommittedTail<'_>> {
        let members = self.newest();
        let last_index = members.first()?.last().index;
        let entries = last_index.checked_sub(self.possible_commit_index()?)?;
        (entries > 0).then_some(UncommittedTail { members, entries })
    }
}
