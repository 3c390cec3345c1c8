//! Handles a `Ready`: persists, applies, sends and advances it in one step or, with asynchronous
//! storage writes, passes it to the storage threads.
//!
//! Source: `rafttest/interaction_env_handler_process_ready.go`.
use super::env::{CommandError, Env};
use super::storage_threads::{append_to_storage, apply_entries, entry_range};
use cluster::event::StageWork;
use cluster::view::HostStage;
use raft_core::describe::describe_ready;
use raft_core::{Message, MessageType, Ready, is_local_msg_target};

/// Takes a node's `Ready` and handles it in etcd's order. After an error, it is not advanced.
pub(crate) fn process_ready(env: &mut Env, idx: usize) -> Result<(), CommandError> {
    if let Some(reason) = env.nodes[idx].ready_panic() {
        return Err(env.panic_error(reason));
    }
    let mut ready = env.with_node(idx, |node| node.raw.ready());
    env.out.print(&describe_ready(&ready));
    let work = StageWork {
        entries: entry_range(&ready.entries),
        hard_state: ready.hard_state.is_some(),
        messages: ready.messages.len(),
        snapshot: ready.snapshot.as_ref().map(|s| s.metadata.index),
        heartbeats_only: is_heartbeats_only(&ready),
    };
    env.record_stage_done(idx, HostStage::TakeReady, work);
    if env.nodes[idx].config.async_storage_writes {
        return send_all(env, idx, ready.messages);
    }
    env.nodes[idx].ready_failed = true;
    let snapshot = ready.snapshot.as_deref();
    append_to_storage(env, idx, ready.hard_state, &ready.entries, snapshot)?;
    apply_entries(env, idx, &ready.committed_entries)?;
    let messages = ready.messages.len();
    send_all(env, idx, std::mem::take(&mut ready.messages))?;
    if messages > 0 {
        let work = StageWork { messages, ..StageWork::default() };
        env.record_stage_done(idx, HostStage::Send, work);
    }
    env.with_node(idx, |node| node.raw.advance(ready));
    env.nodes[idx].ready_failed = false;
    env.record_stage_done(idx, HostStage::Advance, StageWork::default());
    Ok(())
}

/// Returns whether `ready` contains nothing except heartbeats and heartbeat responses.
fn is_heartbeats_only(ready: &Ready) -> bool {
    let is_heartbeat = |message: &Message| message.msg_type.is_heartbeat();
    ready.hard_state.is_none()
        && ready.entries.is_empty()
        && ready.snapshot.is_none()
        && ready.committed_entries.is_empty()
        && ready.soft_state.is_none()
        && ready.read_states.is_empty()
        && ready.messages.iter().all(is_heartbeat)
}

/// Passes storage messages to the node's threads and queues all others. Any other message addressed
/// to a storage thread is a fatal error, as in etcd. That happens if a member has a thread's id.
fn send_all(env: &mut Env, idx: usize, messages: Vec<Message>) -> Result<(), CommandError> {
    for message in messages {
        let node = &mut env.nodes[idx];
        match message.msg_type {
            _ if !is_local_msg_target(message.to) => env.send(message),
            MessageType::MsgStorageAppend => node.append_work.push_back(message),
            MessageType::MsgStorageApply => node.apply_work.push_back(message),
            kind => {
                let reason = format!("node {} sends a {kind} to a storage thread", idx + 1);
                return Err(env.fatal_error(reason));
            }
        }
    }
    Ok(())
}
