//! The set of event kinds that a step summary records.

bitflags::bitflags! {
    /// A set of event kinds, such as those of all events in one step.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
    pub struct EventKinds: u32 {
        /// The step is not worth stopping at: it has only idle ticks or heartbeat traffic.
        const QUIET = 1;
        /// A node's clock ticked.
        const TICK = 1 << 1;
        /// A heartbeat or a heartbeat response was sent, delivered or lost.
        const HEARTBEAT = 1 << 2;
        /// A message was sent or duplicated.
        const SENT = 1 << 3;
        /// A message was delivered.
        const DELIVERED = 1 << 4;
        /// A host finished a stage.
        const STAGE = 1 << 5;
        /// A node changed its role.
        const ROLE = 1 << 6;
        /// A node's commit index advanced.
        const COMMIT = 1 << 7;
        /// A state machine applied entries.
        const APPLY = 1 << 8;
        /// A follower rejected a `MsgApp`, or a leader processed the rejection.
        const REJECT = 1 << 9;
        /// Entries were removed from the end of a log.
        const TRUNCATE = 1 << 10;
        /// A leader's `Progress` for a follower changed.
        const PROGRESS = 1 << 11;
        /// A node's process crashed or panicked.
        const CRASH = 1 << 12;
        /// A node's process restarted.
        const RESTART = 1 << 13;
        /// A link, message, process or disk fault was added or removed, or a rule was toggled.
        const FAULT = 1 << 14;
        /// A client request or proposal was sent or ended, or an operator sent a command.
        const CLIENT = 1 << 15;
        /// An invariant was violated.
        const VIOLATION = 1 << 16;
        /// A script command started or ended.
        const SCRIPT = 1 << 17;
        /// A message was lost.
        const LOST = 1 << 18;
        /// A follower's `Progress` switched between Probe, Replicate and Snapshot.
        const STATE = 1 << 19;
        /// A node applied a membership change, or a node was added.
        const MEMBERS = 1 << 20;
        /// A snapshot was taken or installed, or the result of sending one was reported.
        const SNAPSHOT = 1 << 21;
        /// A node became leader.
        const ELECTION = 1 << 22;
        /// A `MsgSnap` was sent, delivered or lost, or a node restored its snapshot.
        const TRANSFER = 1 << 23;
        /// `raft-core` logged a switch to a new configuration.
        const CONFIG = 1 << 24;

        /// The kinds at which [`Stop::Interesting`](crate::Stop::Interesting) stops.
        const INTERESTING = Self::ROLE.bits()
            | Self::COMMIT.bits()
            | Self::REJECT.bits()
            | Self::TRUNCATE.bits()
            | Self::STATE.bits()
            | Self::CRASH.bits()
            | Self::RESTART.bits()
            | Self::FAULT.bits()
            | Self::MEMBERS.bits()
            | Self::SNAPSHOT.bits()
            | Self::CLIENT.bits()
            | Self::VIOLATION.bits();
    }
}
