//! Fixes for bugs that are open in etcd. They all apply, unless a node turns one off with the
//! `laboratory` feature to show the bug or to replay a recording of etcd.

/// A fix that etcd does not have.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Fix {
    /// With asynchronous storage writes, a `MsgVote` waits until the candidate's term and log are
    /// persisted. Otherwise a candidate that crashes can campaign again in the same term with a
    /// shorter log, and count a vote that was granted to the longer one (etcd-io/raft#551).
    PersistBeforeCampaign,
    /// A candidate whose log has several uncommitted membership changes also needs a quorum of the
    /// voters after the last but one. As the leader, it applies that change before it commits any
    /// later entry. Otherwise it can be elected by a configuration that is two changes old, whose
    /// majority need not overlap with the current one (etcd-io/raft#558).
    OneUnappliedChange,
    /// In a joint configuration, a leader refuses an empty change that has a transition. Such a
    /// change does not leave the configuration, and etcd panics on every node that applies it.
    RefuseEmptyTransition,
}

impl Fix {
    /// All fixes, in declaration order.
    pub const ALL: &[Self] = &[
        Self::PersistBeforeCampaign,
        Self::OneUnappliedChange,
        Self::RefuseEmptyTransition,
    ];
}

/// The set of fixes that apply. The default is all of them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Fixes {
    /// One bit for each fix that is off.
    off: u8,
}

impl Fixes {
    /// Turns a fix on or off.
    pub(crate) fn set(&mut self, fix: Fix, on: bool) {
        if on {
            self.off &= !(1 << fix as u8);
        } else {
            self.off |= 1 << fix as u8;
        }
    }

    /// Returns whether `fix` applies.
    pub(crate) fn has(self, fix: Fix) -> bool {
        self.off & (1 << fix as u8) == 0
    }
}
