//! Safety rules that can be disabled individually, to show what each one prevents and to test that
//! a checker notices its absence. Disabling a rule requires the `laboratory` feature. etcd has no
//! such switches.

use crate::errors::ParseOptionError;
use std::fmt;
use std::str::FromStr;

/// A safety rule of the protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Rule {
    /// A leader counts replicas only for entries of its own term (paper, section 5.4.2). If
    /// disabled, it commits any entry that a majority holds.
    OwnTermCommit,
    /// A follower accepts entries only if it has the previous entry (paper, section 5.3). If
    /// disabled, it accepts any entries that leave no gap.
    LogMatchingCheck,
    /// A node votes only for a candidate whose log is at least as up to date as its own (paper,
    /// section 5.4.1). If disabled, it ignores the candidate's log.
    UpToDateVote,
    /// A node votes for at most one candidate per term (paper, section 5.2). If disabled, it can
    /// vote for several.
    OneVotePerTerm,
    /// A quorum is more than half of the voters (paper, section 5.2). If disabled, it is half of
    /// them, rounded down, but at least one.
    QuorumSize,
    /// A joint configuration needs a majority of both the old and the new voters (paper, section
    /// 6). If disabled, a majority of the new voters suffices.
    JointQuorum,
    /// A leader confirms its leadership with a majority before it serves a read (paper, section 8).
    /// If disabled, it serves the read at once.
    ReadQuorumRound,
    /// A leader serves reads only after it has committed an entry of its own term (paper, section
    /// 8). If disabled, it may use the commit index that it had as a follower.
    ReadAfterOwnCommit,
    /// A heartbeat's commit index is capped at the follower's `Match`. If disabled, it is the
    /// leader's own commit index.
    HeartbeatCommitLimit,
    /// A follower commits no further than the last entry that a `MsgApp` showed to match (paper,
    /// Figure 2). If disabled, it commits up to the leader's commit index or the end of its own
    /// log.
    AppendCommitLimit,
    /// A follower truncates its log only at a conflicting entry (paper, Figure 2). If disabled, it
    /// truncates after the last entry of every non-empty `MsgApp`.
    TruncateOnlyOnConflict,
}

impl Rule {
    /// All rules, in declaration order.
    pub const ALL: [Self; 11] = [
        Self::OwnTermCommit,
        Self::LogMatchingCheck,
        Self::UpToDateVote,
        Self::OneVotePerTerm,
        Self::QuorumSize,
        Self::JointQuorum,
        Self::ReadQuorumRound,
        Self::ReadAfterOwnCommit,
        Self::HeartbeatCommitLimit,
        Self::AppendCommitLimit,
        Self::TruncateOnlyOnConflict,
    ];

    /// The names of the rules, in the order of [`ALL`](Self::ALL).
    const NAMES: [&'static str; 11] = [
        "own-term-commit",
        "log-matching-check",
        "up-to-date-vote",
        "one-vote-per-term",
        "quorum-size",
        "joint-quorum",
        "read-quorum-round",
        "read-after-own-commit",
        "heartbeat-commit-limit",
        "append-commit-limit",
        "truncate-only-on-conflict",
    ];

    /// Returns the name that commands and files use for the rule.
    pub fn name(self) -> &'static str {
        Self::NAMES[self as usize]
    }
}

impl fmt::Display for Rule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl FromStr for Rule {
    type Err = ParseOptionError;

    fn from_str(name: &str) -> Result<Self, Self::Err> {
        let found = Self::ALL.into_iter().find(|rule| rule.name() == name);
        found.ok_or_else(|| ParseOptionError {
            found: name.into(),
            expected: &Self::NAMES,
        })
    }
}

/// The set of enabled rules. The default is all of them.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Rules {
    /// One bit for each disabled rule.
    off: u16,
}

impl Rules {
    /// Returns the set of all rules except `rule`.
    pub fn without(rule: Rule) -> Self {
        let mut rules = Self::default();
        rules.set(rule, false);
        rules
    }

    /// Enables or disables a rule.
    pub fn set(&mut self, rule: Rule, on: bool) {
        if on {
            self.off &= !(1 << rule as u16);
        } else {
            self.off |= 1 << rule as u16;
        }
    }

    /// Returns whether `rule` is enabled.
    pub fn holds(self, rule: Rule) -> bool {
        cfg!(not(feature = "laboratory")) || self.off & (1 << rule as u16) == 0
    }

    /// Returns whether all rules are enabled.
    pub fn all_hold(self) -> bool {
        self.off == 0
    }

    /// Iterates over the disabled rules.
    pub fn off(self) -> impl Iterator<Item = Rule> {
        Rule::ALL.into_iter().filter(move |rule| !self.holds(*rule))
    }
}

impl fmt::Debug for Rules {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.all_hold() {
            f.write_str("all rules")
        } else {
            f.debug_list().entries(self.off()).finish()
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rules_are_disabled_independently() {
        let mut rules = Rules::default();
        assert!(rules.all_hold());
        for rule in Rule::ALL {
            assert!(!Rules::without(rule).holds(rule));
            assert!(Rules::without(rule).off().eq([rule]));
            rules.set(rule, false);
        }
        assert!(rules.off().eq(Rule::ALL));
        Rule::ALL.iter().for_each(|rule| rules.set(*rule, true));
        assert_eq!(rules, Rules::default());
    }

    #[test]
    fn rule_names_round_trip() {
        for rule in Rule::ALL {
            assert_eq!(rule.name().parse(), Ok(rule));
        }
        assert!("no-such-rule".parse::<Rule>().is_err());
    }
}
