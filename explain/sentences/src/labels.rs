//! Maps invariants, rules, probe strategies and rejections to the keys of their texts.

use cluster::rule::Rule;
use i18n::keys::{self, Key};
use raft_core::{ProbeStrategy, Rule as RaftRule};
use timeline::journal::Rejection;

/// Returns the key of an invariant's display name, or `None` if no invariant is called `name`.
pub fn invariant_key(name: &str) -> Option<Key> {
    invariant_keys(name).map(|[label, _]| label)
}

/// Returns the key of the sentence that says what a violation of an invariant means.
pub fn violation_key(name: &str) -> Option<Key> {
    invariant_keys(name).map(|[_, sentence]| sentence)
}

fn invariant_keys(name: &str) -> Option<[Key; 2]> {
    Some(match name {
        "election-safety" => [keys::CHECK_ELECTION_SAFETY, keys::VIOLATED_ELECTION_SAFETY],
        "leader-append-only" => [keys::CHECK_LEADER_APPEND_ONLY, keys::VIOLATED_LEADER_APPEND_ONLY],
        "log-matching" => [keys::CHECK_LOG_MATCHING, keys::VIOLATED_LOG_MATCHING],
        "leader-completeness" => {
            [keys::CHECK_LEADER_COMPLETENESS, keys::VIOLATED_LEADER_COMPLETENESS]
        }
        "state-machine-safety" => {
            [keys::CHECK_STATE_MACHINE_SAFETY, keys::VIOLATED_STATE_MACHINE_SAFETY]
        }
        "applied-committed-last" => {
            [keys::CHECK_APPLIED_COMMITTED_LAST, keys::VIOLATED_APPLIED_COMMITTED_LAST]
        }
        "commit-never-falls" => [keys::CHECK_COMMIT_NEVER_FALLS, keys::VIOLATED_COMMIT_NEVER_FALLS],
        "match-is-held" => [keys::CHECK_MATCH_IS_HELD, keys::VIOLATED_MATCH_IS_HELD],
        "match-below-next" => [keys::CHECK_MATCH_BELOW_NEXT, keys::VIOLATED_MATCH_BELOW_NEXT],
        "committed-is-durable" => {
            [keys::CHECK_COMMITTED_IS_DURABLE, keys::VIOLATED_COMMITTED_IS_DURABLE]
        }
        "linearizable-history" => {
            [keys::CHECK_LINEARIZABLE_HISTORY, keys::VIOLATED_LINEARIZABLE_HISTORY]
        }
        "vote-once" => [keys::CHECK_VOTE_ONCE, keys::VIOLATED_VOTE_ONCE],
        "term-never-falls" => [keys::CHECK_TERM_NEVER_FALLS, keys::VIOLATED_TERM_NEVER_FALLS],
        "applied-in-order" => [keys::CHECK_APPLIED_IN_ORDER, keys::VIOLATED_APPLIED_IN_ORDER],
        "own-term-commit" => [keys::CHECK_OWN_TERM_COMMIT, keys::VIOLATED_OWN_TERM_COMMIT],
        "leader-has-majority" => {
            [keys::CHECK_LEADER_HAS_MAJORITY, keys::VIOLATED_LEADER_HAS_MAJORITY]
        }
        "commit-has-majority" => {
            [keys::CHECK_COMMIT_HAS_MAJORITY, keys::VIOLATED_COMMIT_HAS_MAJORITY]
        }
        _ => return None,
    })
}

/// Returns the key of the sentence that states a rule, or `None` for a rule that is not in
/// [`Rule::ALL`].
pub fn rule_key(rule: Rule) -> Option<Key> {
    Some(match rule {
        Rule::Raft(RaftRule::OwnTermCommit) => keys::RULE_OWN_TERM_COMMIT,
        Rule::Raft(RaftRule::LogMatchingCheck) => keys::RULE_LOG_MATCHING_CHECK,
        Rule::Raft(RaftRule::UpToDateVote) => keys::RULE_UP_TO_DATE_VOTE,
        Rule::Raft(RaftRule::OneVotePerTerm) => keys::RULE_ONE_VOTE_PER_TERM,
        Rule::Raft(RaftRule::QuorumSize) => keys::RULE_QUORUM_SIZE,
        Rule::Raft(RaftRule::JointQuorum) => keys::RULE_JOINT_QUORUM,
        Rule::Raft(RaftRule::ReadQuorumRound) => keys::RULE_READ_QUORUM_ROUND,
        Rule::Raft(RaftRule::ReadAfterOwnCommit) => keys::RULE_READ_AFTER_OWN_COMMIT,
        Rule::Raft(RaftRule::HeartbeatCommitLimit) => keys::RULE_HEARTBEAT_COMMIT_LIMIT,
        Rule::Raft(RaftRule::TruncateOnlyOnConflict) => keys::RULE_TRUNCATE_ONLY_ON_CONFLICT,
        Rule::PersistBeforeSend => keys::RULE_PERSIST_BEFORE_SEND,
        Rule::PersistVote => keys::RULE_PERSIST_VOTE,
        Rule::PersistBeforeCampaign => keys::RULE_PERSIST_BEFORE_CAMPAIGN,
        Rule::OneUnappliedChange => keys::RULE_ONE_UNAPPLIED_CHANGE,
        Rule::Raft(RaftRule::AppendCommitLimit) => return None,
    })
}

/// Returns the key of a probe strategy's display name.
pub fn probe_strategy_key(strategy: ProbeStrategy) -> Key {
    match strategy {
        ProbeStrategy::Decrement => keys::PROBE_DECREMENT,
        ProbeStrategy::LastIndex => keys::PROBE_LAST_INDEX,
        ProbeStrategy::TermHint => keys::PROBE_TERM_HINT,
    }
}

/// Returns the sentence that says why a follower has rejected an append.
pub fn rejection_key(rejection: &Rejection) -> Key {
    if rejection.terms.is_some() { keys::BACKOFF_OTHER_TERM } else { keys::BACKOFF_NO_ENTRY }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the part of a key after its group.
    fn name_in_group(key: Key) -> &'static str {
        key.as_str().split_once('.').map_or("", |(_, name)| name)
    }

    #[test]
    fn the_key_of_every_invariant_matches_its_name() {
        let in_clusters = cluster::invariants::TABLE.iter().map(|invariant| invariant.name);
        let in_traces = trace::recording::CHECKED_INVARIANTS.into_iter();
        let in_traces = in_traces.chain(trace::recording::MAJORITY_INVARIANTS);
        for name in in_clusters.chain(in_traces) {
            assert_eq!(invariant_key(name).map(name_in_group), Some(name));
            assert_eq!(violation_key(name).map(name_in_group), Some(name));
        }
    }

    #[test]
    fn the_key_of_every_rule_matches_its_name() {
        for rule in Rule::ALL {
            assert_eq!(rule_key(rule).map(name_in_group), Some(rule.name()));
        }
    }
}
