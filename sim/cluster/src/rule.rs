//! Safety rules that can be switched off individually. Some belong to raft, and the others to its
//! host. A run in which any rule was ever off is labelled as running a modified Raft.
//!
//! raft-core's `AppendCommitLimit` is not offered, because switching it off has no effect in a
//! cluster: a leader's probes never end below the last index at which the logs agree. The tests of
//! raft-core show what that rule prevents.
use crate::version::SimulatorVersion;
use raft_core::{Fix, Rule as RaftRule};
use std::fmt;
use std::str::FromStr;

/// A safety rule that can be switched off, to show what it prevents.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rule {
    /// A rule that raft itself enforces.
    Raft(RaftRule),
    /// A host sends a Ready's messages only after it has persisted the Ready (etcd's
    /// `Ready.Messages`; paper, section 5.1). If the rule is off, the host sends first.
    PersistBeforeSend,
    /// A host persists its vote in the HardState (paper, Figure 2). If the rule is off, the
    /// persisted HardState has no vote.
    PersistVote,
    /// raft-core's [`Fix::PersistBeforeCampaign`]. If the rule is off, raft has etcd's bug.
    PersistBeforeCampaign,
    /// raft-core's [`Fix::OneUnappliedChange`]. If the rule is off, raft has etcd's bug.
    OneUnappliedChange,
}

/// The names of all rules, in the order of [`Rule::ALL`].
pub const NAMES: [&str; 14] = [
    "own-term-commit",
    "log-matching-check",
    "up-to-date-vote",
    "one-vote-per-term",
    "quorum-size",
    "joint-quorum",
    "read-quorum-round",
    "read-after-own-commit",
    "heartbeat-commit-limit",
    "truncate-only-on-conflict",
    "persist-before-send",
    "persist-vote",
    "persist-before-campaign",
    "one-unapplied-change",
];

/// A one-line description of each rule, in the order of [`Rule::ALL`].
pub const MEANINGS: [&str; 14] = [
    "a leader commits by counting replicas only for entries of its own term (5.4.2)",
    "a follower accepts entries only if its log contains the previous entry (5.3)",
    "a node votes only for a candidate whose log is at least as up to date as its own (5.4.1)",
    "a node votes for at most one candidate per term (5.2)",
    "a quorum is more than half of the voters; when off, half is enough (5.2)",
    "joint consensus needs a majority of the old voters and a majority of the new voters; when \
     off, only the new voters count (6)",
    "a leader confirms its leadership with a quorum before it serves a ReadIndex read (8)",
    "a leader delays ReadIndex and lease reads until it commits an entry of its own term (8). Up \
     to simulator version 3, this rule does not apply if there is only one voter",
    "the commit index in a heartbeat never exceeds the leader's Match for that follower",
    "a follower truncates its log only at a conflict; when off, a delayed append can also \
     truncate it (5.3)",
    "a node persists its state before it sends messages that depend on that state (Figure 2)",
    "a node persists its vote (Figure 2)",
    "with asynchronous writes, a candidate requests votes only after it has persisted its term \
     and log. etcd and simulator versions 1 to 4 lack this rule",
    "a candidate with several uncommitted membership changes also needs a majority of the voters \
     after the last but one. etcd and simulator versions 1 to 4 lack this rule",
];

impl Rule {
    /// Every rule that the simulator can switch off.
    pub const ALL: [Self; 14] = [
        Self::Raft(RaftRule::OwnTermCommit),
        Self::Raft(RaftRule::LogMatchingCheck),
        Self::Raft(RaftRule::UpToDateVote),
        Self::Raft(RaftRule::OneVotePerTerm),
        Self::Raft(RaftRule::QuorumSize),
        Self::Raft(RaftRule::JointQuorum),
        Self::Raft(RaftRule::ReadQuorumRound),
        Self::Raft(RaftRule::ReadAfterOwnCommit),
        Self::Raft(RaftRule::HeartbeatCommitLimit),
        Self::Raft(RaftRule::TruncateOnlyOnConflict),
        Self::PersistBeforeSend,
        Self::PersistVote,
        Self::PersistBeforeCampaign,
        Self::OneUnappliedChange,
    ];

    /// Returns the name of the rule in commands and files.
    pub fn name(self) -> &'static str {
        match self {
            Self::Raft(rule) => rule.name(),
            Self::PersistBeforeSend => "persist-before-send",
            Self::PersistVote => "persist-vote",
            Self::PersistBeforeCampaign => "persist-before-campaign",
            Self::OneUnappliedChange => "one-unapplied-change",
        }
    }

    /// Returns the fix for a bug of etcd that this rule stands for, if any.
    pub fn fix(self) -> Option<Fix> {
        match self {
            Self::PersistBeforeCampaign => Some(Fix::PersistBeforeCampaign),
            Self::OneUnappliedChange => Some(Fix::OneUnappliedChange),
            Self::Raft(_) | Self::PersistBeforeSend | Self::PersistVote => None,
        }
    }

    /// Returns whether a version of the simulator has the rule.
    pub fn exists_in(self, version: SimulatorVersion) -> bool {
        self.fix().is_none() || version.has_open_bug_fixes()
    }
}

impl fmt::Display for Rule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// The error for a string that is not the name of a rule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnknownRule {
    /// The string that could not be parsed.
    pub name: String,
}

impl fmt::Display for UnknownRule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "unknown rule `{}`: expected one of {}",
            self.name,
            NAMES.join(", ")
        )
    }
}

impl std::error::Error for UnknownRule {}

impl FromStr for Rule {
    type Err = UnknownRule;

    fn from_str(name: &str) -> Result<Self, UnknownRule> {
        let found = Self::ALL.into_iter().find(|rule| rule.name() == name);
        found.ok_or_else(|| UnknownRule {
            name: name.to_string(),
        })
    }
}

/// The set of rules in force. By default, all rules are in force.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub struct Rules {
    raft: raft_core::Rules,
    send_first: bool,
    forget_vote: bool,
    campaign_first: bool,
    trust_commit_index: bool,
}

impl Rules {
    /// Returns the set of all rules except `rule`.
    pub fn without(rule: Rule) -> Self {
        let mut rules = Self::default();
        rules.set(rule, false);
        rules
    }

    /// Switches a rule on or off.
    pub fn set(&mut self, rule: Rule, on: bool) {
        match rule {
            Rule::Raft(rule) => self.raft.set(rule, on),
            Rule::PersistBeforeSend => self.send_first = !on,
            Rule::PersistVote => self.forget_vote = !on,
            Rule::PersistBeforeCampaign => self.campaign_first = !on,
            Rule::OneUnappliedChange => self.trust_commit_index = !on,
        }
    }

    /// Returns whether a rule is in force.
    pub fn holds(self, rule: Rule) -> bool {
        match rule {
            Rule::Raft(rule) => self.raft.holds(rule),
            Rule::PersistBeforeSend => !self.send_first,
            Rule::PersistVote => !self.forget_vote,
            Rule::PersistBeforeCampaign => !self.campaign_first,
            Rule::OneUnappliedChange => !self.trust_commit_index,
        }
    }

    /// Returns the subset that raft itself enforces, for its configuration.
    pub fn raft(self) -> raft_core::Rules {
        self.raft
    }

    /// Returns whether every rule is in force.
    pub fn all_hold(self) -> bool {
        self == Self::default()
    }

    /// Returns the rules that are switched off, in the order of [`Rule::ALL`].
    pub fn off(self) -> impl Iterator<Item = Rule> {
        Rule::ALL.into_iter().filter(move |rule| !self.holds(*rule))
    }
}

impl fmt::Debug for Rules {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self.off().map(Rule::name)).finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rules_are_switched_individually_and_parsed_by_name() {
        for (rule, name) in Rule::ALL.into_iter().zip(NAMES) {
            assert_eq!((rule.name(), name.parse()), (name, Ok(rule)));
            let mut rules = Rules::without(rule);
            assert!(rules.off().eq([rule]) && !rules.all_hold());
            rules.set(rule, true);
            assert!(rules.all_hold());
        }
        let raft = Rule::ALL
            .iter()
            .filter(|rule| matches!(rule, Rule::Raft(_)));
        // `AppendCommitLimit` is left out, as the module documentation explains.
        assert_eq!(raft.count() + 1, RaftRule::ALL.len());
        assert!("no-such-rule".parse::<Rule>().is_err());
    }
}
