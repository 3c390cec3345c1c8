//! The group commit: the append thread persists all waiting messages with one fsync.
//!
//! The messages that wait are merged into one, which then runs the usual stages. It has the same
//! data as if raft had been asked for a single, later Ready.
use super::Host;
use super::job::{Job, Source};
use crate::view::HostStage;
use raft_core::Message;
use std::collections::VecDeque;

impl Host {
    /// Sets whether future processes have a group commit.
    pub(crate) fn set_group_commit(&mut self, on: bool) {
        self.config.group_commit = on;
    }

    pub(crate) fn has_group_commit(&self) -> bool {
        self.process.as_ref().is_some_and(|it| it.group_commit)
    }
}

/// Adds a `MsgStorageAppend` to the last job of the append thread, unless that job has started. A
/// snapshot begins a new job, because it must reach the disk after the earlier entries.
pub(super) fn enqueue(queue: &mut VecDeque<Job>, mut message: Message, mut must_sync: bool) {
    let can_join = |job: &mut Job| job.stage_position == 0 && message.snapshot.is_none();
    if let Some(job) = queue.pop_back_if(can_join)
        && let Source::Message(earlier) = job.source
    {
        must_sync |= job.stages.contains(&HostStage::WalSync);
        message = merge(*earlier, message);
    }
    queue.push_back(Job::from_storage_message(message, must_sync));
}

/// Returns a message that leaves the same state on the disk as both messages in turn, and has the
/// responses of both.
fn merge(mut earlier: Message, later: Message) -> Message {
    if later.hard_state().is_some() {
        (earlier.term, earlier.vote, earlier.commit) = (later.term, later.vote, later.commit);
    }
    if let Some(first) = later.entries.first() {
        let mut entries = earlier.entries.to_vec();
        entries.truncate(entries.partition_point(|entry| entry.index < first.index));
        entries.extend_from_slice(&later.entries);
        earlier.entries = entries.into();
    }
    let mut responses = Vec::from_iter(earlier.responses);
    responses.extend(later.responses);
    earlier.responses = responses.into();
    earlier
}
