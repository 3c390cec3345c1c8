//! What *Cause a rejection* did to the run.

use crate::i18n::{Locale, args, keys};
use crate::store::base::lines::{LineWriter, Lines};
use raft_core::NodeId;
use std::ops::RangeInclusive;

#[derive(Clone, Debug, PartialEq)]
pub(in crate::store) struct CausedRejection {
    pub(super) set_up: SetUp,
    /// Whether the command has also ended the user's faults.
    pub(super) has_ended_faults: bool,
    /// The node that the set-up has acted on.
    pub(super) node: NodeId,
    pub(in crate::store::run) follower: NodeId,
    pub(super) leader: NodeId,
    /// The positions from the first rejected `MsgApp` to the return to Replicate.
    pub(in crate::store::run) positions: RangeInclusive<usize>,
    /// The position at which the leader first moves `Next` back.
    pub(super) backoff: usize,
}

/// How the follower's log has come to differ from the leader's.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum SetUp {
    Repair,
    RepairAfterElection,
    StaleTail,
    Lag,
}

impl CausedRejection {
    /// Returns the sentences that tell the user how the rejection was prepared.
    pub(super) fn sentences(&self, locale: Locale) -> Vec<String> {
        let CausedRejection { node, follower, leader, .. } = *self;
        let set_up = match self.set_up {
            SetUp::Repair => keys::REJECTION_REPAIRED,
            SetUp::RepairAfterElection => keys::REJECTION_REPAIRED_ELECTED,
            SetUp::StaleTail => keys::REJECTION_STALE_TAIL,
            SetUp::Lag => keys::REJECTION_LAGGING,
        };
        let faults = self.has_ended_faults.then_some(keys::REJECTION_FAULTS_ENDED);
        let sentence = |key| locale.format(key, args![node, follower, leader]);
        [set_up].into_iter().chain(faults).map(sentence).collect()
    }

    pub(in crate::store) fn write(&self, lines: &mut LineWriter) {
        let steps = [*self.positions.start(), self.backoff, *self.positions.end()];
        lines.variant("rejection", Some(self.set_up));
        lines.flag("rejection-ends-faults", self.has_ended_faults);
        lines.numbers("rejection-nodes", &[self.node, self.follower, self.leader]);
        lines.numbers("rejection-steps", &steps.map(|it| it as u64));
    }

    pub(in crate::store) fn read(lines: Lines) -> Option<Self> {
        let set_ups = [SetUp::Repair, SetUp::RepairAfterElection, SetUp::StaleTail, SetUp::Lag];
        let [node, follower, leader] = lines.numbers("rejection-nodes").try_into().ok()?;
        let steps: [u64; 3] = lines.numbers("rejection-steps").try_into().ok()?;
        let [start, backoff, end] = steps.map(|it| it as usize);
        (start..=end).contains(&backoff).then_some(CausedRejection {
            set_up: lines.variant("rejection", set_ups)?,
            has_ended_faults: lines.flag("rejection-ends-faults"),
            node,
            follower,
            leader,
            positions: start..=end,
            backoff,
        })
    }
}
