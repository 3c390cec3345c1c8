//! Computes the configuration that results from a membership change. The rules ensure that two
//! disjoint majorities can never both decide (thesis, chapter 4).

use crate::errors::ConfChangeError;
use crate::raftpb::{ConfChangeSingle, ConfChangeType, ConfChangeV2};
use crate::tracker::{Inflights, Progress, ProgressMap, ProgressTracker, TrackerConfig};
use crate::types::{Index, NodeId};

mod invariants;
mod restore;

pub use restore::restore;

/// The result of a change: the new configuration and the `Progress` of its members.
pub type Change = (TrackerConfig, ProgressMap);

/// Computes new configurations without modifying the tracker (etcd `confchange.Changer`).
#[derive(Clone, Copy, Debug)]
pub struct Changer<'a> {
    /// The tracker that holds the current configuration.
    pub tracker: &'a ProgressTracker,
    /// Last index of the leader's log. Probing of new members starts here.
    pub last_index: Index,
}

impl Changer<'_> {
    /// Dispatches `change` to [`leave_joint`](Self::leave_joint),
    /// [`enter_joint`](Self::enter_joint) or [`simple`](Self::simple), depending on its transition
    /// and its number of operations.
    pub fn change(&self, change: &ConfChangeV2) -> Result<Change, ConfChangeError> {
        if change.leave_joint() {
            return self.leave_joint();
        }
        match change.enter_joint() {
            Some(auto_leave) => self.enter_joint(auto_leave, &change.changes),
            None => self.simple(&change.changes),
        }
    }

    /// Enters a joint configuration: copies the voters to the outgoing half and applies `changes`
    /// to the incoming half (etcd `EnterJoint`).
    #[cfg_attr(feature = "calls", traced(etcd = EnterJoint))]
    pub fn enter_joint(
        &self,
        auto_leave: bool,
        changes: &[ConfChangeSingle],
    ) -> Result<Change, ConfChangeError> {
        let mut next = self.check_and_copy()?;
        if next.config.voters.is_joint() {
            return Err(ConfChangeError::AlreadyJoint);
        }
        if next.config.voters.incoming.is_empty() {
            return Err(ConfChangeError::ZeroVoterJoint);
        }
        next.config.voters.outgoing = next.config.voters.incoming.clone();
        next.apply(changes)?;
        next.config.auto_leave = auto_leave;
        next.check_and_return()
    }

    /// Leaves the joint configuration: drops the outgoing half and turns `learners_next` into
    /// learners (etcd `LeaveJoint`).
    #[cfg_attr(feature = "calls", traced(etcd = LeaveJoint))]
    pub fn leave_joint(&self) -> Result<Change, ConfChangeError> {
        let mut next = self.check_and_copy()?;
        if !next.config.voters.is_joint() {
            return Err(ConfChangeError::NotJoint);
        }
        for id in std::mem::take(&mut next.config.learners_next) {
            next.config.learners.insert(id);
            if let Some(progress) = next.progress.get_mut(id) {
                progress.is_learner = true;
            }
        }
        let outgoing = std::mem::take(&mut next.config.voters.outgoing);
        for id in outgoing.iter() {
            if !next.config.voters.incoming.contains(id) && !next.config.learners.contains(&id) {
                next.progress.remove(id);
            }
        }
        next.config.auto_leave = false;
        next.check_and_return()
    }

    /// Applies `changes` without a joint configuration. Fails if they add or remove more than one
    /// voter (etcd `Simple`).
    #[cfg_attr(feature = "calls", traced(etcd = Simple))]
    pub fn simple(&self, changes: &[ConfChangeSingle]) -> Result<Change, ConfChangeError> {
        let mut next = self.check_and_copy()?;
        if next.config.voters.is_joint() {
            return Err(ConfChangeError::SimpleInJoint);
        }
        next.apply(changes)?;
        let (before, after) = (
            &self.tracker.config.voters.incoming,
            &next.config.voters.incoming,
        );
        let removed = before.iter().filter(|&id| !after.contains(id)).count();
        let added = after.iter().filter(|&id| !before.contains(id)).count();
        if removed + added > 1 {
            return Err(ConfChangeError::MoreThanOneVoter);
        }
        next.check_and_return()
    }

    /// Copies the current configuration, with `auto_leave` cleared, and checks its invariants (etcd
    /// `checkAndCopy`).
    fn check_and_copy(&self) -> Result<Draft, ConfChangeError> {
        let draft = Draft {
            config: self.tracker.config.clone_without_auto_leave(),
            progress: self.tracker.progress.clone(),
            new_member: Progress {
                next: self.last_index.max(1),
                inflights: Inflights::new(
                    self.tracker.max_inflight,
                    self.tracker.max_inflight_bytes,
                ),
                // Otherwise the next CheckQuorum could make the leader step down before the new
                // member has had a chance to respond.
                recent_active: true,
                ..Progress::default()
            },
        };
        draft.check()?;
        Ok(draft)
    }
}

/// A working copy of the configuration to which changes are applied.
struct Draft {
    config: TrackerConfig,
    progress: ProgressMap,
    /// The initial `Progress` of a node that is added.
    new_member: Progress,
}

impl Draft {
    /// Applies each operation in order, skipping those on node 0. Fails if no voter is left.
    fn apply(&mut self, changes: &[ConfChangeSingle]) -> Result<(), ConfChangeError> {
        for change in changes.iter().filter(|change| change.node_id != 0) {
            match change.change_type {
                ConfChangeType::ConfChangeAddNode => self.make_voter(change.node_id),
                ConfChangeType::ConfChangeAddLearnerNode => self.make_learner(change.node_id),
                ConfChangeType::ConfChangeRemoveNode => self.remove(change.node_id),
                ConfChangeType::ConfChangeUpdateNode => {}
            }
        }
        if self.config.voters.incoming.is_empty() {
            return Err(ConfChangeError::RemovedAllVoters);
        }
        Ok(())
    }

    /// Adds the node as a voter, or promotes it if it is a learner (etcd `makeVoter`).
    fn make_voter(&mut self, id: NodeId) {
        match self.progress.get_mut(id) {
            Some(progress) => progress.is_learner = false,
            None => self.progress.insert(id, self.new_member.clone()),
        }
        self.config.learners.remove(&id);
        self.config.learners_next.remove(&id);
        self.config.voters.incoming.insert(id);
    }

    /// Adds the node as a learner, or demotes it if it is a voter (etcd `makeLearner`). An outgoing
    /// voter cannot also be a learner, so it goes to `learners_next` until the joint configuration
    /// is left.
    fn make_learner(&mut self, id: NodeId) {
        let Some(progress) = self.progress.get(id) else {
            let learner = Progress {
                is_learner: true,
                ..self.new_member.clone()
            };
            self.progress.insert(id, learner);
            self.config.learners.insert(id);
            return;
        };
        if progress.is_learner {
            return;
        }
        let progress = progress.clone();
        self.remove(id);
        let is_learner = !self.config.voters.outgoing.contains(id);
        self.progress.insert(
            id,
            Progress {
                is_learner,
                ..progress
            },
        );
        if is_learner {
            self.config.learners.insert(id);
        } else {
            self.config.learners_next.insert(id);
        }
    }

    /// Removes the node from the incoming voters, the learners and `learners_next` (etcd `remove`).
    /// Its `Progress` is removed too, unless it is an outgoing voter.
    fn remove(&mut self, id: NodeId) {
        if !self.progress.contains(id) {
            return;
        }
        self.config.voters.incoming.remove(id);
        self.config.learners.remove(&id);
        self.config.learners_next.remove(&id);
        if !self.config.voters.outgoing.contains(id) {
            self.progress.remove(id);
        }
    }

    /// Fails if the draft violates an invariant of configurations.
    fn check(&self) -> Result<(), ConfChangeError> {
        invariants::check(&self.config, &self.progress)
    }

    /// Checks the invariants and returns the finished configuration (etcd `checkAndReturn`).
    fn check_and_return(self) -> Result<Change, ConfChangeError> {
        self.check()?;
        Ok((self.config, self.progress))
    }
}

/// Formats operations as `ConfChangeAddNode(1) ConfChangeRemoveNode(2)` (etcd `Describe`).
pub fn describe(changes: &[ConfChangeSingle]) -> String {
    let describe_one =
        |change: &ConfChangeSingle| format!("{}({})", change.change_type, change.node_id);
    changes
        .iter()
        .map(describe_one)
        .collect::<Vec<_>>()
        .join(" ")
}

#[cfg(test)]
mod tests;
