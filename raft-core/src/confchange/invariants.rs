//! The invariants that relate a configuration to the `Progress` of its members.

use crate::errors::ConfChangeError;
use crate::tracker::{ProgressMap, TrackerConfig};

/// Returns the first violated invariant as an error (etcd `checkInvariants`). Every member must
/// have a `Progress`, a learner must be marked as one and must not be a voter, `learners_next` may
/// contain only outgoing voters that are not yet marked as learners, and `auto_leave` requires a
/// joint configuration. The empty configuration is valid.
pub(super) fn check(config: &TrackerConfig, progress: &ProgressMap) -> Result<(), ConfChangeError> {
    let voters = config.voters.ids();
    let members = voters.iter().chain(config.learners.iter().copied());
    for id in members.chain(config.learners_next.iter().copied()) {
        ensure(progress.contains(id), id, "is a member without progress")?;
    }
    for &id in &config.learners_next {
        let is_outgoing = config.voters.outgoing.contains(id);
        ensure(is_outgoing, id, "is in LearnersNext, but not Voters[1]")?;
        let is_learner = progress.get(id).is_some_and(|progress| progress.is_learner);
        ensure(
            !is_learner,
            id,
            "is in LearnersNext, but is already marked as learner",
        )?;
    }
    for &id in &config.learners {
        ensure(
            !config.voters.outgoing.contains(id),
            id,
            "is in Learners and Voters[1]",
        )?;
        ensure(
            !config.voters.incoming.contains(id),
            id,
            "is in Learners and Voters[0]",
        )?;
        let is_learner = progress.get(id).is_some_and(|progress| progress.is_learner);
        ensure(
            is_learner,
            id,
            "is in Learners, but is not marked as learner",
        )?;
    }
    let invalid_auto_leave = config.auto_leave && !config.voters.is_joint();
    ensure(
        !invalid_auto_leave,
        0,
        "(no node): AutoLeave must be false when not joint",
    )
}

/// Fails with `problem` for node `id` unless `condition` is true.
fn ensure(condition: bool, id: u64, problem: &'static str) -> Result<(), ConfChangeError> {
    condition
        .then_some(())
        .ok_or(ConfChangeError::Invariant { id, problem })
}
