//! The quorum suite: `committed` computes the commit index of a configuration, and `vote` computes
//! the outcome of a vote.
//!
//! Source: `quorum/datadriven_test.go`.
mod checks;
mod read;

use checks::Rules;
use datadriven::{Answer, Directive, ScriptError};
use raft_core::quorum::{JointConfig, MajorityConfig};
use raft_core::{Index, NodeId};
use std::collections::{BTreeMap, BTreeSet};

/// The highest index that each voter has acknowledged.
type Acked = BTreeMap<NodeId, Index>;

/// The votes received so far; true means granted.
type Votes = BTreeMap<NodeId, bool>;

/// The commands of the suite.
const NAMES: [&str; 2] = ["committed", "vote"];

pub(super) fn answers(directives: &[Directive]) -> Result<Vec<Answer>, ScriptError> {
    directives.iter().map(answer).collect()
}

fn answer(directive: &Directive) -> Result<Answer, ScriptError> {
    let query = read::query(directive)?;
    let config = JointConfig {
        incoming: query.incoming.iter().copied().collect(),
        outgoing: query.outgoing.iter().copied().collect(),
    };
    // etcd reports missing values before it reports an unknown command.
    if let Some(text) = mismatch(&directive.command, &query, &config) {
        return Ok(Answer::to_mistake(directive, &text, &NAMES));
    }
    let ids = [query.incoming, query.outgoing].concat();
    let (acked, votes) = (by_voter(&ids, query.indexes), by_voter(&ids, query.votes));
    Ok(Answer::right(
        match (directive.command.as_str(), query.joint) {
            ("committed", false) => committed_by_majority(&Rules::RAFT, &config.incoming, &acked),
            ("committed", true) => committed_jointly(&Rules::RAFT, &config, &acked),
            ("vote", false) => config.incoming.vote_result(&votes).to_string(),
            ("vote", true) => vote_jointly(&Rules::RAFT, &config, &votes),
            _ => return Err(ScriptError::unknown_command(directive, &NAMES)),
        },
    ))
}

/// Returns etcd's error text if the number of values differs from the number of voters. A vote is
/// printed as 2 (yes), 1 (no) or 0 (unknown).
fn mismatch(command: &str, query: &read::Query, config: &JointConfig) -> Option<String> {
    let vote = |vote: &Option<bool>| index_text(vote.map_or(0, |yes| 1 + Index::from(yes)));
    let index = |index: &Option<Index>| index_text(index.unwrap_or(0));
    let values: Vec<_> = match command {
        "vote" => query.votes.iter().map(vote).collect(),
        _ => query.indexes.iter().map(index).collect(),
    };
    let voters: Vec<_> = config.ids().iter().map(|id| format!("{id}:{{}}")).collect();
    (voters.len() != values.len()).then(|| {
        let (voters, values) = (voters.join(" "), values.join(" "));
        format!("error: mismatched input (explicit or _) for voters map[{voters}]: [{values}]")
    })
}

/// Pairs the values with the voters in order of first appearance, leaving out unknown values.
fn by_voter<T>(ids: &[NodeId], values: Vec<Option<T>>) -> BTreeMap<NodeId, T> {
    let mut seen = BTreeSet::new();
    let voters = ids.iter().filter(|id| seen.insert(**id));
    let known = voters.zip(values);
    cluster::gather(known.filter_map(|(id, value)| Some((*id, value?))))
}

/// Formats the output of `committed` for a simple configuration: the table, any failed cross-checks
/// and the index.
fn committed_by_majority(rules: &Rules, config: &MajorityConfig, acked: &Acked) -> String {
    let index = (rules.majority)(config, acked);
    config.describe(acked) + &checks::majority(rules, config, acked, index) + &index_text(index)
}

/// Formats the output of `committed` for a joint configuration.
fn committed_jointly(rules: &Rules, config: &JointConfig, acked: &Acked) -> String {
    let index = checks::with_symmetry(config, &|config| index_text((rules.joint)(config, acked)));
    config.describe(acked) + &index
}

/// Formats the output of `vote` for a joint configuration.
fn vote_jointly(rules: &Rules, config: &JointConfig, votes: &Votes) -> String {
    checks::with_symmetry(config, &|config| (rules.vote)(config, votes).to_string())
}

/// Formats an index as etcd does. `Index::MAX`, the result for an empty configuration, is `∞`.
fn index_text(index: Index) -> String {
    match index {
        Index::MAX => "∞".to_string(),
        index => index.to_string(),
    }
}

#[cfg(test)]
mod tests;
