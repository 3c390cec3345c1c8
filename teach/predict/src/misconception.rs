//! The list of misconceptions. The answer that each one predicts is in `decisions/`.
use crate::Kind;
use raft_core::Rule;

macro_rules! misconceptions {
    ($($(#[$doc:meta])* $variant:ident = $kind:ident $name:literal,)*) => {
        /// A wrong belief about Raft that predicts an answer. If several predict the same answer,
        /// the first one is diagnosed.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Misconception {
            $($(#[$doc])* $variant,)*
        }

        impl Misconception {
            /// All misconceptions, in order.
            pub const ALL: [Self; 25] = [$(Self::$variant),*];

            /// Returns the name of the misconception in JSON and in grades.
            pub fn name(self) -> &'static str {
                match self {
                    $(Self::$variant => $name,)*
                }
            }

            /// Returns the kind of question that can reveal the misconception.
            pub fn kind(self) -> Kind {
                match self {
                    $(Self::$variant => Kind::$kind,)*
                }
            }
        }
    };
}

misconceptions! {
    /// Votes without comparing the logs.
    IgnoresLog = Vote "ignores-log",
    /// Compares the logs by length only.
    LongerLog = Vote "longer-log",
    /// Votes again in the same term.
    VotesTwice = Vote "votes-twice",
    /// Checks the previous entry's index but not its term.
    IndexOnly = Append "index-only",
    /// Truncates after the message's entries, even without a conflict.
    AlwaysTruncates = Append "always-truncates",
    /// Keeps the entries after a conflict.
    KeepsTail = Append "keeps-tail",
    /// Rejects entries that conflict with the log.
    RejectsConflict = Append "rejects-conflict",
    /// Sends the last index, as etcd did before 3.5.
    LastIndex = Hint "last-index",
    /// Sends the index before the rejected one.
    OneBack = Hint "one-back",
    /// Uses the leader's log, which a follower cannot see.
    SeesLeaderLog = Hint "sees-leader-log",
    /// Lowers `Next` by one, as the paper does.
    Decrements = Next "decrements",
    /// Moves `Next` to just after the hint.
    TrustsHint = Next "trusts-hint",
    /// Advances `Next` only on an acknowledgement.
    WaitsForAck = Next "waits-for-ack",
    /// Keeps probing after an acceptance.
    StaysInProbe = Next "stays-in-probe",
    /// Commits an older term's entry by counting replicas.
    CountsOldTerms = Commit "counts-old-terms",
    /// Commits only what every voter has acknowledged.
    WaitsForAll = Commit "waits-for-all",
    /// Commits on one acknowledgement.
    OneAck = Commit "one-ack",
    /// Copies the leader's commit index.
    CopiesCommit = Commit "copies-commit",
    /// Keeps entries that are only in memory.
    MemorySurvives = Crash "memory-survives",
    /// Keeps entries that are written but not fsynced.
    WrittenIsDurable = Crash "written-is-durable",
    /// Keeps the entries in `Storage`.
    StorageIsDisk = Crash "storage-is-disk",
    /// Keeps the committed entries.
    OnlyCommitted = Crash "only-committed",
    /// Sends while the follower's `Progress` is paused.
    IgnoresPause = Send "ignores-pause",
    /// Sends the entries in flight again.
    Resends = Send "resends",
    /// Sends nothing while a message is in flight.
    StopAndWait = Send "stop-and-wait",
}

impl Misconception {
    /// Returns the rule without which a node acts on the misconception. `up-to-date-vote` and
    /// `own-term-commit` are left out, because their harm needs further faults.
    pub(crate) fn switch(self) -> Option<Rule> {
        match self {
            Self::VotesTwice => Some(Rule::OneVotePerTerm),
            Self::IndexOnly => Some(Rule::LogMatchingCheck),
            Self::AlwaysTruncates => Some(Rule::TruncateOnlyOnConflict),
            _ => None,
        }
    }
}
