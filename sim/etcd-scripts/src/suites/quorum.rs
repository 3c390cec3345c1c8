//! The quorum suite: `committed` computes the commit index of a configuration, and `vote` computes
//! the outcome of a vote.
//!
//! Source: `quorum/datadriven_test.go`.
mod checks;
mod parse;

use crate::{CommandOutput, Directive, ScriptError};
use checks::QuorumFns;
use raft_core::quorum::{JointConfig, MajorityConfig};
use raft_core::{Index, NodeId};
use std::collections::{BTreeMap, BTreeSet};

/// The highest index that each voter has acknowledged.
type Acked = BTreeMap<NodeId, Index>;

/// The votes received so far; true means granted.
type Votes = BTreeMap<NodeId, bool>;

/// The commands of the suite.
const COMMAND_NAMES: [&str; 2] = ["committed", "vote"];

pub(super) fn run_all(directives: &[Directive]) -> Result<Vec<CommandOutput>, ScriptError> {
    directives.iter().map(run).collect()
}

/// Runs one `committed` or `vote` command.
fn run(directive: &Directive) -> Result<CommandOutput, ScriptError> {
    let query = parse::query(directive)?;
    let config = JointConfig {
        incoming: query.incoming.iter().copied().collect(),
        outgoing: query.outgoing.iter().copied().collect(),
    };
    // etcd reports missing values before it reports an unknown command.
    if let Some(text) = mismatch_error(&directive.command, &query, &config) {
        return Ok(CommandOutput::error(directive, &text, &COMMAND_NAMES));
    }
    let ids = [query.incoming, query.outgoing].concat();
    let (acked, votes) = (by_voter(&ids, query.indexes), by_voter(&ids, query.votes));
    Ok(CommandOutput::ok(match (directive.command.as_str(), query.joint) {
        ("committed", false) => {
            describe_majority_committed(&QuorumFns::RAFT, &config.incoming, &acked)
        }
        ("committed", true) => describe_joint_committed(&QuorumFns::RAFT, &config, &acked),
        ("vote", false) => config.incoming.vote_result(&votes).to_string(),
        ("vote", true) => describe_joint_vote(&QuorumFns::RAFT, &config, &votes),
        _ => return Err(ScriptError::unknown_command(directive, &COMMAND_NAMES)),
    }))
}

/// Returns etcd's error text if the number of values differs from the number of voters. A vote is
/// printed as 2 (yes), 1 (no) or 0 (unknown).
fn mismatch_error(command: &str, query: &parse::Query, config: &JointConfig) -> Option<String> {
    let vote = |vote: &Option<bool>| format_index(vote.map_or(0, |yes| 1 + Index::from(yes)));
    let index = |index: &Option<Index>| format_index(index.unwrap_or(0));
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
    known.filter_map(|(id, value)| Some((*id, value?))).collect()
}

/// Formats the output of `committed` for a simple configuration: the table, any failed cross-checks
/// and the index.
fn describe_majority_committed(fns: &QuorumFns, config: &MajorityConfig, acked: &Acked) -> String {
    let index = (fns.majority)(config, acked);
    config.describe(acked)
        + &checks::check_majority(fns, config, acked, index)
        + &format_index(index)
}

/// Formats the output of `committed` for a joint configuration.
fn describe_joint_committed(fns: &QuorumFns, config: &JointConfig, acked: &Acked) -> String {
    let index = checks::format_with_symmetry_check(config, &|config| {
        format_index((fns.joint)(config, acked))
    });
    config.describe(acked) + &index
}

/// Formats the output of `vote` for a joint configuration.
fn describe_joint_vote(fns: &QuorumFns, config: &JointConfig, votes: &Votes) -> String {
    checks::format_with_symmetry_check(config, &|config| (fns.vote)(config, votes).to_string())
}

/// Formats an index as etcd does. `Index::MAX`, the result for an empty configuration, is `∞`.
fn format_index(index: Index) -> String {
    match index {
        Index::MAX => "∞".to_string(),
        index => index.to_string(),
    }
}

#[cfg(test)]
mod tests;
