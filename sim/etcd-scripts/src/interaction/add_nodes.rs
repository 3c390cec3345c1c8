//! The `add-nodes` and `restart` commands.
//!
//! Source: `rafttest/interaction_env_handler_add_nodes.go`. `restart` is an extension that etcd
//! does not have.
use super::command::AddNodes;
use super::env::{CommandError, Env, Node};
use super::storage::{HistoryStorage, on_node};
use cluster::event::{Event, LossReason, MachineEvent, NetworkEvent, StateAtCrash};
use cluster::observe::Observer;
use raft_core::{Config, Index, NO_LIMIT, NodeId, Snapshot, Storage};
use std::collections::VecDeque;

/// Maximum number of nodes in a script.
pub(crate) const MAX_NODES: u64 = 200;

/// Maximum index that a node may start from. It is far beyond any real script and leaves room for
/// the log to grow without overflow.
pub(crate) const MAX_START_INDEX: Index = 1 << 62;

/// Runs `add-nodes`, giving the new nodes the next free ids.
pub(crate) fn add_nodes(env: &mut Env, options: &AddNodes) -> Result<(), CommandError> {
    for _ in 0..options.count {
        let id = env.nodes.len() as u64 + 1;
        if id > MAX_NODES {
            return Err(env.fatal_error(format!("a script can have at most {MAX_NODES} nodes")));
        }
        let mut snapshot = options.snapshot.clone();
        if snapshot != Snapshot::default() {
            if snapshot.metadata.index <= 1 {
                return Err(CommandError::printed(
                    "index must be specified as > 1 due to bootstrap",
                ));
            }
            snapshot.metadata.term = 1;
        }
        let storage = on_node(id, || HistoryStorage::starting_from(snapshot))
            .map_err(CommandError::printed)?;
        let config = node_config(env, id, options);
        let node = start_node(env, config, storage)?;
        env.nodes.push(node);
        let idx = env.nodes.len() - 1;
        env.with_node(idx, |_| ());
    }
    Ok(())
}

/// Builds a node's config from etcd's `raftConfigStub`, the `ext-config` overrides and the
/// command's options.
fn node_config(env: &Env, id: NodeId, options: &AddNodes) -> Config {
    let overrides = &env.overrides;
    Config {
        id,
        election_tick: 3,
        heartbeat_tick: 1,
        max_size_per_msg: overrides.max_size_per_msg.unwrap_or(NO_LIMIT),
        max_uncommitted_entries_size: overrides.max_uncommitted_size.unwrap_or(0),
        max_inflight_bytes: overrides.max_inflight_bytes.unwrap_or(0),
        disable_proposal_forwarding: overrides.disable_proposal_forwarding.unwrap_or(false),
        probe_strategy: env.probe,
        record_events: true,
        election_seed: id,
        ..options.config.clone()
    }
}

/// Creates a node on `storage`, with empty work queues. If both of its size limits are 0, the node
/// never applies entries.
fn start_node(env: &Env, config: Config, storage: HistoryStorage) -> Result<Node, CommandError> {
    let mut raw = raft_core::RawNode::new(config.clone(), storage)
        .map_err(|error| env.fatal_error(format!("node {} cannot start: {error}", config.id)))?;
    // The scripts record the output of cdfbeed.
    raw.raft_mut().set_read_fixes(false);
    for fix in raft_core::Fix::ALL {
        raw.raft_mut().set_fix(*fix, false);
    }
    if config.max_size_per_msg == 0 && config.max_committed_size_per_ready == 0 {
        raw.raft_mut().stop_applying();
    }
    let observer = Observer::new(&raw);
    let (append_work, apply_work) = (VecDeque::new(), VecDeque::new());
    Ok(Node { raw, config, append_work, apply_work, observer, ready_failed: false })
}

/// Runs `restart`: crashes a node and starts it again from its persisted state. Messages in flight
/// to it and the pending work of its threads are lost.
pub(crate) fn restart(env: &mut Env, idx: usize) -> Result<(), CommandError> {
    let node = idx as u64 + 1;
    drop_messages_to(env, node);
    let old = &env.nodes[idx];
    let storage = recover_storage(old.raw.storage().clone()).map_err(CommandError::printed)?;
    let config = Config {
        election_seed: old.config.election_seed + MAX_NODES,
        probe_strategy: env.probe,
        ..old.config.clone()
    };
    let raft = old.raw.raft();
    let was = StateAtCrash {
        role: raft.state(),
        term: raft.term(),
        vote: raft.vote(),
        commit: raft.log().committed(),
    };
    env.events.push(Event::Machine(MachineEvent::Crashed {
        was,
        node,
        outbox_lost: old.append_work.len(),
    }));
    env.nodes[idx] = start_node(env, config, storage)?;
    env.with_node(idx, |_| ());
    let raft = env.nodes[idx].raw.raft();
    let (commit, last) = (raft.log().committed(), raft.log().last_index());
    env.events.push(Event::Machine(MachineEvent::Restarted {
        node,
        term: raft.term(),
        commit,
        last,
    }));
    Ok(())
}

/// Removes the queued messages to `node` and records a loss for each one that is not local.
fn drop_messages_to(env: &mut Env, node: NodeId) {
    let lost = env.queue.extract_if(.., |queued| queued.message.to == node);
    for queued in lost.filter(|queued| !queued.is_local()) {
        env.events.push(Event::Network(NetworkEvent::Lost {
            message: queued.view(),
            reason: LossReason::Down,
        }));
    }
}

/// Prepares a storage for a restart. Loads a received snapshot that is ahead of the state machine,
/// and raises the commit index to the state machine's index.
fn recover_storage(mut storage: HistoryStorage) -> Result<HistoryStorage, raft_core::StorageError> {
    let received = storage.memory.snapshot()?;
    if received.metadata.index > storage.latest.metadata.index {
        storage.latest = received;
    }
    let mut hard_state = storage.memory.hard_state();
    if !hard_state.is_empty() && hard_state.commit < storage.latest.metadata.index {
        hard_state.commit = storage.latest.metadata.index;
        storage.memory.set_hard_state(hard_state);
    }
    Ok(storage)
}
