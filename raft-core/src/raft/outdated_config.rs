//! [`Fix::OneUnappliedChange`]: a node whose log has several uncommitted membership changes.
//!
//! The log alone does not tell which voters are current. If the leaders validated the changes, all
//! but the last are committed, and a crash has lost the commit index. If they did not, perhaps none
//! is. The node therefore needs the votes of both configurations. As the leader, it commits and
//! applies all but the last change before it commits any later entry.

use super::Raft;
use crate::confchange::Changer;
use crate::event::RaftEvent;
use crate::fixes::Fix;
use crate::quorum::JointConfig;
use crate::raftpb::Message;
use crate::raftpb::MessageType::MsgAppResp;
use crate::storage::Storage;
use crate::types::{EntryId, Index};
use crate::unrecorded;

impl<S: Storage> Raft<S> {
    /// Returns the index of the last but one uncommitted membership change and the voters after it,
    /// if these differ from the node's own.
    fn implied_config(&self) -> Option<(Index, JointConfig)> {
        if self.commits_implied_changes || !self.fixes.has(Fix::OneUnappliedChange) {
            return None;
        }
        // The recorded calls of an ordinary election are etcd's.
        unrecorded(|| {
            let mut changes = self.log.uncommitted_conf_changes();
            changes.pop();
            let last_index = changes.last()?.index;
            let mut tracker = self.trk.clone();
            for change in changes
                .iter()
                .flat_map(|entry| entry.conf_change())
                .flatten()
            {
                let changer = Changer {
                    tracker: &tracker,
                    last_index,
                };
                // An invalid change has no effect when it is applied either.
                if let Ok((config, progress)) = changer.change(&change) {
                    tracker.set_config(config, progress);
                }
            }
            let voters = tracker.config.voters;
            (voters != self.trk.config.voters).then_some((last_index, voters))
        })
    }

    /// Returns whether the node is one of the implied voters. If it has the longest log, it denies
    /// its vote to every candidate that needs it, so it must be able to campaign itself.
    pub(super) fn is_implied_voter(&self) -> bool {
        // A node that is joining has no voters yet, so as the leader it could commit nothing.
        !self.trk.config.voters.incoming.is_empty()
            && self
                .implied_config()
                .is_some_and(|(_, voters)| voters.contains(self.id))
    }

    /// Makes the campaign that is starting also need a quorum of the implied voters.
    pub(super) fn require_implied_voters(&mut self) {
        self.trk.implied_voters = self.implied_config().map(|(_, voters)| voters);
    }

    /// Sets the [commit limit](Self::commit_limit) of a new leader.
    pub(super) fn set_commit_limit(&mut self) {
        self.commit_limit = self.implied_config().map(|(index, _)| index);
    }

    /// Commits up to `limit` if the entry `on_quorum`, which is after it, could be committed.
    /// Returns whether the commit index advanced.
    pub(super) fn commit_up_to(&mut self, limit: Index, on_quorum: EntryId) -> bool {
        self.log.committed < limit
            && unrecorded(|| self.log.match_term(on_quorum))
            && self.log.commit_to(limit).is_ok()
    }

    /// Removes the commit limit, and commits what the new voters already have.
    #[inline(never)]
    pub(super) fn lift_commit_limit(&mut self) {
        self.commit_limit = None;
        // A leader that the changes have added had no `Progress` to record its acknowledgement.
        let own = self.trk.progress.get(self.id);
        if own.is_some_and(|progress| progress.matched == 0) {
            self.send(Message {
                index: self.log.last_index(),
                ..Message::new(MsgAppResp, self.id)
            });
        }
        if self.maybe_commit() {
            self.release_pending_read_index_messages();
            self.bcast_append();
        }
    }

    /// Returns the index of the last but one uncommitted membership change, if the node
    /// takes it for committed, as in simulator version 5.
    pub(super) fn implied_commit(&self) -> Option<Index> {
        let applies = self.commits_implied_changes
            && self.fixes.has(Fix::OneUnappliedChange)
            && !self.disable_conf_change_validation;
        if !applies {
            return None;
        }
        let changes = unrecorded(|| self.log.uncommitted_conf_changes());
        changes.iter().nth_back(1).map(|entry| entry.index)
    }

    /// Advances the commit index to the result of [`implied_commit`](Self::implied_commit).
    pub(super) fn commit_implied(&mut self, index: Index) {
        let committed = self.log.commit_to(index);
        debug_assert!(committed.is_ok(), "the log has entry {index}");
        let id = self.id;
        self.events.push(RaftEvent::ImpliedCommit { id, index });
    }
}
