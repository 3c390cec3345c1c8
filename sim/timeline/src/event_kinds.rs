//! The set of event kinds that a step summary records.
use std::ops::{BitOr, BitOrAssign};

/// A set of event kinds, such as those of all events in one step.
// `bitflags` would change the public `contains` and `intersects` to take `&self`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct EventKinds(
    /// One bit per kind, as defined by the associated constants.
    pub u32,
);

impl EventKinds {
    /// The step is not worth stopping at: it has only idle ticks or heartbeat traffic.
    pub const QUIET: Self = Self(1);
    /// A node's clock ticked.
    pub const TICK: Self = Self(1 << 1);
    /// A heartbeat or a heartbeat response was sent, delivered or lost.
    pub const HEARTBEAT: Self = Self(1 << 2);
    /// A message was sent or duplicated.
    pub const SENT: Self = Self(1 << 3);
    /// A message was delivered.
    pub const DELIVERED: Self = Self(1 << 4);
    /// A host finished a stage.
    pub const STAGE: Self = Self(1 << 5);
    /// A node changed its role.
    pub const ROLE: Self = Self(1 << 6);
    /// A node's commit index advanced.
    pub const COMMIT: Self = Self(1 << 7);
    /// A state machine applied entries.
    pub const APPLY: Self = Self(1 << 8);
    /// A follower rejected a `MsgApp`, or a leader processed the rejection.
    pub const REJECT: Self = Self(1 << 9);
    /// Entries were removed from the end of a log.
    pub const TRUNCATE: Self = Self(1 << 10);
    /// A leader's `Progress` for a follower changed.
    pub const PROGRESS: Self = Self(1 << 11);
    /// A node's process crashed or panicked.
    pub const CRASH: Self = Self(1 << 12);
    /// A node's process restarted.
    pub const RESTART: Self = Self(1 << 13);
    /// A link, message, process or disk fault was injected or removed, or a rule was toggled.
    pub const FAULT: Self = Self(1 << 14);
    /// A client request or proposal was sent or ended, or an operator sent a command.
    pub const CLIENT: Self = Self(1 << 15);
    /// An invariant was violated.
    pub const VIOLATION: Self = Self(1 << 16);
    /// A script command started or ended.
    pub const SCRIPT: Self = Self(1 << 17);
    /// A message was lost.
    pub const LOST: Self = Self(1 << 18);
    /// A follower's `Progress` switched between Probe, Replicate and Snapshot.
    pub const STATE: Self = Self(1 << 19);
    /// A node applied a membership change, or a node was added.
    pub const MEMBERS: Self = Self(1 << 20);
    /// A snapshot was taken or installed, or the result of sending one was reported.
    pub const SNAPSHOT: Self = Self(1 << 21);
    /// A node became leader.
    pub const ELECTION: Self = Self(1 << 22);
    /// A `MsgSnap` was sent, delivered or lost, or a node restored its snapshot.
    pub const TRANSFER: Self = Self(1 << 23);
    /// `raft-core` logged a switch to a new configuration.
    pub const CONFIG: Self = Self(1 << 24);

    /// The kinds at which [`Stop::Interesting`](crate::Stop::Interesting) stops.
    pub const INTERESTING: Self = Self(
        Self::ROLE.0
            | Self::COMMIT.0
            | Self::REJECT.0
            | Self::TRUNCATE.0
            | Self::STATE.0
            | Self::CRASH.0
            | Self::RESTART.0
            | Self::FAULT.0
            | Self::MEMBERS.0
            | Self::SNAPSHOT.0
            | Self::CLIENT.0
            | Self::VIOLATION.0,
    );

    /// Returns the empty set.
    pub const fn empty() -> Self {
        Self(0)
    }

    /// Whether all of `kinds` are in the set.
    pub fn contains(self, kinds: Self) -> bool {
        self.0 & kinds.0 == kinds.0
    }

    /// Whether any of `kinds` is in the set.
    pub fn intersects(self, kinds: Self) -> bool {
        self.0 & kinds.0 != 0
    }

    pub(crate) fn remove(&mut self, kinds: Self) {
        self.0 &= !kinds.0;
    }
}

impl BitOr for EventKinds {
    type Output = Self;

    fn bitor(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }
}

impl BitOrAssign for EventKinds {
    fn bitor_assign(&mut self, other: Self) {
        self.0 |= other.0;
    }
}
