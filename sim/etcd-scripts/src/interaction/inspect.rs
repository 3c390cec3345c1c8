//! Commands that print state, and `compact`, which ends by printing the log.
//!
//! Source: `rafttest/interaction_env_handler_{raft_log,raftstate,status,compact}.go`.
use super::env::{CommandError, Env};
use super::storage::on_node;
use raft_core::describe::describe_entries;
use raft_core::{Index, NO_LIMIT, Storage};

/// Runs `raft-log`: prints the node's persisted entries.
pub(super) fn raft_log(env: &mut Env, idx: usize) -> Result<(), CommandError> {
    let memory = &env.nodes[idx].raw.storage().memory;
    let first = memory.first_index().map_err(CommandError::printed)?;
    let last = memory.last_index().map_err(CommandError::printed)?;
    let text = if last < first {
        format!("log is empty: first index={first}, last index={last}")
    } else {
        describe_entries(&memory.entries(first, last + 1, NO_LIMIT).map_err(CommandError::printed)?)
    };
    env.out.print(&text);
    Ok(())
}

/// Runs `raft-state`: prints each node's role, term and known leader.
pub(super) fn raft_state(env: &mut Env) {
    for node in &env.nodes {
        let raft = node.raw.raft();
        let is_voter = raft.trk().config().voters.contains(raft.id());
        let voter = if is_voter { "(Voter)" } else { "(Non-Voter)" };
        let (id, state, term, lead) = (raft.id(), raft.state(), raft.term(), raft.lead());
        env.out.print_line(&format!("{id}: {state} {voter} Term:{term} Lead:{lead}"));
    }
}

/// Runs `status`: prints a leader's `Progress` for each member.
pub(super) fn status(env: &mut Env, idx: usize) {
    let progress = env.nodes[idx].raw.status().progress;
    env.out.print(&progress.to_string());
}

/// Runs `compact`: removes the persisted entries up to and including `index`, then prints the log.
pub(super) fn compact(env: &mut Env, idx: usize, index: Index) -> Result<(), CommandError> {
    let memory = &mut env.nodes[idx].raw.storage_mut().memory;
    let compacted = on_node(idx as u64 + 1, || memory.compact_unchecked(index));
    compacted.map_err(|error| env.storage_error(error))?;
    raft_log(env, idx)
}
