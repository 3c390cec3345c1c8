//! Persists and applies entries, either directly for a `Ready` or one message at a time for the
//! append and apply threads.
//!
//! Source:
//! `rafttest/interaction_env_handler_process_append_thread.go` and `…_process_apply_thread.go`.
use super::env::{CommandError, Env};
use super::storage::on_node;
use cluster::event::{Event, LogEvent, StageWork};
use cluster::view::{EntryText, HostStage};
use raft_core::describe::describe_message;
use raft_core::{Entry, EntryType, HardState, Index, Message, Responses, Snapshot};

/// Handles one message of the append thread.
pub(crate) fn process_append(env: &mut Env, idx: usize) -> Result<(), CommandError> {
    let Some(mut message) = env.nodes[idx].append_work.pop_front() else {
        env.out.print("no append work to perform");
        return Ok(());
    };
    let responses = take_responses_and_print(env, &mut message);
    let snapshot = message.snapshot.as_deref();
    append_to_storage(env, idx, message.hard_state(), &message.entries, snapshot)?;
    send_responses(env, responses);
    Ok(())
}

/// Handles one message of the apply thread.
pub(crate) fn process_apply(env: &mut Env, idx: usize) -> Result<(), CommandError> {
    let Some(mut message) = env.nodes[idx].apply_work.pop_front() else {
        env.out.print("no apply work to perform");
        return Ok(());
    };
    let responses = take_responses_and_print(env, &mut message);
    apply_entries(env, idx, &message.entries)?;
    send_responses(env, responses);
    Ok(())
}

/// Removes and returns the responses of a storage message, and prints the rest of the message.
fn take_responses_and_print(env: &mut Env, message: &mut Message) -> Responses {
    let responses = std::mem::take(&mut message.responses);
    env.out.print_line("Processing:");
    env.out.print_line(&describe_message(message));
    responses
}

/// Prints and queues the responses of a processed storage message.
fn send_responses(env: &mut Env, responses: Responses) {
    env.out.print_line("Responses:");
    for message in responses {
        env.out.print_line(&describe_message(&message));
        env.send(message);
    }
}

/// Persists the hard state, and either the snapshot or the entries. Records a `StorageAppend` stage
/// if there was anything to persist. Fails if there are both a snapshot and entries.
pub(crate) fn append_to_storage(
    env: &mut Env,
    idx: usize,
    hard_state: Option<HardState>,
    entries: &[Entry],
    snapshot: Option<&Snapshot>,
) -> Result<(), CommandError> {
    let hard_state = hard_state.unwrap_or_default();
    let id = idx as u64 + 1;
    let memory = &mut env.nodes[idx].raw.storage_mut().memory;
    if !hard_state.is_empty() {
        memory.set_hard_state(hard_state);
    }
    match snapshot.filter(|snapshot| !snapshot.is_empty()) {
        Some(_) if !entries.is_empty() => {
            return Err(CommandError::Printed(
                "can't apply snapshot and entries at the same time".to_string(),
            ));
        }
        Some(snapshot) => on_node(id, || memory.apply_snapshot(snapshot.clone()))
            .map_err(CommandError::printed)?,
        None => {
            let appended = on_node(id, || memory.append(entries));
            appended.map_err(|error| env.storage_error(error))?;
        }
    }
    if !hard_state.is_empty() || !entries.is_empty() || snapshot.is_some() {
        let work = StageWork {
            entries: entry_range(entries),
            hard_state: !hard_state.is_empty(),
            ..StageWork::default()
        };
        env.record_stage_done(idx, HostStage::StorageAppend, work);
    }
    Ok(())
}

/// Applies committed entries; membership changes take effect here.
pub(crate) fn apply_entries(
    env: &mut Env,
    idx: usize,
    entries: &[Entry],
) -> Result<(), CommandError> {
    for entry in entries {
        apply_entry(env, idx, entry)?;
        let text = match entry.entry_type {
            EntryType::EntryNormal => EntryText::new(entry.data.clone()),
            _ => EntryText::default(),
        };
        env.events.push(Event::Log(LogEvent::Applied {
            node: idx as u64 + 1,
            index: entry.index,
            text,
        }));
    }
    if let Some(range) = entry_range(entries) {
        let work = StageWork { entries: Some(range), ..StageWork::default() };
        env.record_stage_done(idx, HostStage::Apply, work);
    }
    Ok(())
}

/// Applies one entry to the state machine. A membership change also changes the node's
/// configuration, and the state machine receives the change's context as its data.
fn apply_entry(env: &mut Env, idx: usize, entry: &Entry) -> Result<(), CommandError> {
    let (mut update, mut conf_state) = (entry.data.clone(), None);
    if let Some(change) = entry.conf_change().map_err(CommandError::printed)? {
        update = change.context.clone();
        let applied = env.with_node(idx, |node| node.raw.try_apply_conf_change(change));
        // An invalid change would stop etcd's test.
        conf_state = Some(applied.map_err(|error| env.panic_error(error))?);
    }
    let storage = env.nodes[idx].raw.storage_mut();
    storage.apply(entry, update.as_slice(), conf_state);
    Ok(())
}

/// Returns the first and last index of `entries`, or `None` if there are none.
pub(super) fn entry_range(entries: &[Entry]) -> Option<(Index, Index)> {
    Some((entries.first()?.index, entries.last()?.index))
}
