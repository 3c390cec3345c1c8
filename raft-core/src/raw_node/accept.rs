//! Builds each `Ready`, and updates the node when the application has handled it.

use super::RawNode;
use crate::raft::AppendReport;
use crate::raftpb::{
    Entry, HardState, Message, MessageType, entries_size, entries_size_upper_bound, extend_cloned,
    payloads_size,
};
use crate::ready::Ready;
use crate::storage::Storage;
use crate::types::{EntryId, Index, LOCAL_APPEND_THREAD, LOCAL_APPLY_THREAD};
use std::mem;

/// The reports that [`RawNode::advance`] delivers to the node, in field order (etcd
/// `stepsOnAdvance`).
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct StepsOnAdvance {
    /// The node's vote responses and `MsgAppResp` messages to itself.
    messages: Vec<Message>,
    /// The report that the `Ready`'s entries and snapshot are persisted.
    stored: Option<AppendReport>,
    /// The report that the `Ready`'s committed entries are applied.
    applied: Option<ApplyReport>,
}

impl StepsOnAdvance {
    fn is_empty(&self) -> bool {
        self.messages.is_empty() && self.stored.is_none() && self.applied.is_none()
    }
}

/// A report that entries are applied: the last index and sizes of a `MsgStorageApplyResp`.
#[derive(Clone, Copy, Debug, PartialEq)]
struct ApplyReport {
    index: Index,
    encoded_size: u64,
    payload_size: u64,
}

impl ApplyReport {
    /// Summarizes `entries`, or returns `None` if there are none. With synchronous writes, each
    /// batch is applied before the next one starts, so the encoded size matters only if it reaches
    /// `budget`. When it certainly does not, it is recorded as 0 instead of being computed.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    fn from_entries(entries: &[Entry], budget: u64) -> Option<Self> {
        let index = entries.last()?.index;
        let payload_size = payloads_size(entries);
        let encoded_size = if entries_size_upper_bound(entries, payload_size) < budget {
            0
        } else {
            entries_size(entries)
        };
        Some(Self {
            index,
            encoded_size,
            payload_size,
        })
    }
}

impl<S: Storage> RawNode<S> {
    /// Returns all pending work and treats it as in progress (etcd `RawNode.Ready`). The
    /// application must do the work and then call [`advance`](Self::advance), unless it uses
    /// asynchronous storage writes.
    ///
    /// # Panics
    ///
    /// Panics if `advance` was not called for the previous `Ready`, for example after a failed
    /// write, or if the storage cannot be read. In both cases, drop the node; see [when the disk
    /// fails](Self#when-the-disk-fails).
    #[must_use = "dropping a Ready loses votes and entries that the node will not return again"]
    pub fn ready(&mut self) -> Box<Ready> {
        assert!(
            self.steps_on_advance.is_empty(),
            "two accepted Ready structs without call to Advance"
        );
        let mut ready = self
            .recycled_ready
            .take()
            .unwrap_or_else(|| Box::new(Ready::empty()));
        if self.async_storage_writes {
            self.fill_for_threads(&mut ready);
        } else {
            self.fill_ready(&mut ready, true);
            self.route_msgs_after_append(&mut ready);
            self.raft.log.unstable.accept_in_progress();
            if let Some(applied) = self.accept_applying(&ready) {
                self.steps_on_advance.applied = Some(applied);
            }
        }
        self.maybe_has_ready = false;
        ready
    }

    /// Fills an empty `Ready` for asynchronous storage writes, including the messages to the
    /// storage threads, and records its work as in progress.
    #[inline(never)]
    fn fill_for_threads(&mut self, ready: &mut Ready) {
        self.fill_ready(ready, false);
        self.add_storage_messages(ready);
        let log = &mut self.raft.log;
        log.unstable.accept_in_progress();
        if let Some(last) = ready.committed_entries.last() {
            let size = entries_size(&ready.committed_entries);
            log.accept_applying(last.index, size, false);
        }
    }

    /// Reports that the last [`Ready`] has been handled (etcd `RawNode.Advance`). Its entries and
    /// snapshot count as persisted from now on, so never call this after a failed write. The node
    /// reuses the allocations of `ready`.
    ///
    /// # Panics
    ///
    /// Panics if the storage lacks the entries or the snapshot of that `Ready`. Also panics with
    /// asynchronous storage writes, where the responses of the storage threads replace this call.
    pub fn advance(&mut self, mut ready: Box<Ready>) {
        assert!(
            !self.async_storage_writes,
            "Advance must not be called when using AsyncStorageWrites"
        );
        ready.clear();
        match self.recycled_ready {
            None => self.recycled_ready = Some(ready),
            Some(_) => drop(ready),
        }
        if !self.steps_on_advance.messages.is_empty() {
            self.step_own_messages();
        }
        if let Some(report) = self.steps_on_advance.stored {
            self.steps_on_advance.stored = None;
            self.assert_persisted(report);
            // Committed entries that were waiting for the snapshot can now be applied.
            if report.snapshot != 0 {
                self.maybe_has_ready = true;
            }
            self.raft.stored(report);
        }
        if let Some(applied) = self.steps_on_advance.applied {
            self.steps_on_advance.applied = None;
            // Withheld entries can now be applied, or the leader may leave a joint configuration.
            if self.raft.log.is_applying_paused() || self.raft.trk.config.auto_leave {
                self.maybe_has_ready = true;
            }
            self.raft
                .record_applied(applied.index, applied.encoded_size, applied.payload_size);
        }
    }

    /// Panics if the application did not persist the reported entries or snapshot. This exposes the
    /// bug now instead of when the entries are next read.
    fn assert_persisted(&self, report: AppendReport) {
        let log = &self.raft.log;
        let last = match (report.last.index, log.unstable.snapshot()) {
            (0, Some(snapshot)) if snapshot.metadata.index == report.snapshot => snapshot.id(),
            (0, _) => return,
            _ => report.last,
        };
        let found = log.storage.term(last.index);
        assert!(
            found == Ok(last.term),
            "advance before storing: the last Ready ends with index {} of term {}, and the storage has {found:?} there",
            last.index,
            last.term
        );
    }

    /// Steps the node's own vote responses and `MsgAppResp` messages. Errors are ignored, because
    /// the configuration may have changed since the messages were created.
    #[inline(never)]
    fn step_own_messages(&mut self) {
        self.maybe_has_ready = true;
        for message in &mut self.steps_on_advance.messages {
            let _ = match self.raft.step_fast_path(message) {
                Some(stepped) => stepped,
                None => self.raft.step(message),
            };
        }
        self.steps_on_advance.messages.clear();
    }

    /// Fills an empty `Ready` with the pending work, moving the queued messages and read states out
    /// of the node. The soft and hard state are included only if they changed since the last
    /// `Ready`, and are remembered for the next comparison. Unless `allow_unstable` is true, only
    /// persisted entries are returned as committed.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    fn fill_ready(&mut self, ready: &mut Ready, allow_unstable: bool) {
        let raft = &mut self.raft;
        let (soft_state, hard_state) = (raft.soft_state(), raft.hard_state());
        let prev = self.prev_hard_state;
        if soft_state != self.prev_soft_state {
            ready.soft_state = Some(soft_state);
            self.prev_soft_state = soft_state;
        }
        if hard_state != prev && !hard_state.is_empty() {
            ready.hard_state = Some(hard_state);
            self.prev_hard_state = hard_state;
        }
        if !raft.read_states.is_empty() {
            mem::swap(&mut ready.read_states, &mut raft.read_states);
        }
        if !raft.msgs.is_empty() {
            mem::swap(&mut ready.messages, &mut raft.msgs);
        }
        let unstable = &raft.log.unstable;
        if unstable.has_next_entries() {
            extend_cloned(&mut ready.entries, unstable.next_entries());
        }
        ready.must_sync = must_sync(hard_state, prev, ready.entries.len());
        if let Some(snapshot) = unstable.next_snapshot() {
            ready.snapshot = Some(Box::new(snapshot.clone()));
        }
        raft.log
            .next_committed_entries(allow_unstable, &mut ready.committed_entries);
    }

    /// Records the `Ready`'s committed entries as being applied, and returns the report that
    /// `advance` will deliver for them.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    fn accept_applying(&mut self, ready: &Ready) -> Option<ApplyReport> {
        let log = &mut self.raft.log;
        let applied = ApplyReport::from_entries(&ready.committed_entries, log.max_applying_size)?;
        log.accept_applying(applied.index, applied.encoded_size, true);
        Some(applied)
    }

    /// Routes the messages that wait for a write, when writes are synchronous. Those to other nodes
    /// go into `ready`, because the application persists before it sends. Those to this node wait
    /// for `advance`, together with the report that the write is done.
    fn route_msgs_after_append(&mut self, ready: &mut Ready) {
        let id = self.raft.id;
        let waiting = &mut self.raft.msgs_after_append;
        let is_own = |message: &Message| message.to == id;
        if let Some(first) = waiting.first() {
            // Usually all messages take the same route, so the whole vector can be moved.
            let own = is_own(first);
            let same_route = waiting[1..].iter().all(|message| is_own(message) == own);
            if !same_route {
                for message in waiting.drain(..) {
                    if is_own(&message) {
                        self.steps_on_advance.messages.push(message);
                    } else {
                        ready.messages.push(message);
                    }
                }
            } else if own {
                mem::swap(&mut self.steps_on_advance.messages, waiting);
            } else if ready.messages.is_empty() {
                mem::swap(&mut ready.messages, waiting);
            } else {
                ready.messages.append(waiting);
            }
        }
        if let Some(report) = self.append_report(ready) {
            self.steps_on_advance.stored = Some(report);
        }
    }

    /// Adds `MsgStorageAppend` and `MsgStorageApply` to `ready` as needed. Messages that must wait
    /// for the write become the responses of `MsgStorageAppend`. Responses to this node are also
    /// added to `awaited_responses`.
    fn add_storage_messages(&mut self, ready: &mut Ready) {
        let id = self.raft.id;
        let mut responses = mem::take(&mut self.raft.msgs_after_append);
        let nothing_to_store =
            ready.entries.is_empty() && ready.hard_state.is_none() && ready.snapshot.is_none();
        if !nothing_to_store || !responses.is_empty() {
            responses.extend(
                self.append_report(ready)
                    .map(|report| self.storage_append_resp(ready, report)),
            );
            let own = responses.iter().filter(|response| response.to == id);
            self.awaited_responses.extend(own.cloned());
            let hard_state = ready.hard_state.unwrap_or_default();
            ready.messages.push(Message {
                msg_type: MessageType::MsgStorageAppend,
                to: LOCAL_APPEND_THREAD,
                from: id,
                term: hard_state.term,
                vote: hard_state.vote.into(),
                commit: hard_state.commit,
                entries: ready.entries[..].into(),
                snapshot: ready.snapshot.clone(),
                responses: responses.into(),
                ..Message::default()
            });
        }
        if !ready.committed_entries.is_empty() {
            let response = Message {
                msg_type: MessageType::MsgStorageApplyResp,
                to: id,
                from: LOCAL_APPLY_THREAD,
                entries: ready.committed_entries[..].into(),
                ..Message::default()
            };
            self.awaited_responses.push(response.clone());
            ready.messages.push(Message {
                msg_type: MessageType::MsgStorageApply,
                to: LOCAL_APPLY_THREAD,
                from: id,
                entries: ready.committed_entries[..].into(),
                responses: vec![response].into(),
                ..Message::default()
            });
        }
    }

    /// Returns the report to deliver once `ready` is persisted, or `None` if nothing is unstable.
    ///
    /// The report names the last unstable entry even if an earlier `Ready` contained it. Reports
    /// from an earlier term are ignored, because a write in progress might overwrite their entries,
    /// so a later report has to cover the same entries again.
    fn append_report(&self, ready: &Ready) -> Option<AppendReport> {
        let log = &self.raft.log;
        let last = log.unstable.entries.last();
        let snapshot = ready.snapshot.as_ref();
        if last.is_none() && snapshot.is_none() {
            return None;
        }
        Some(AppendReport {
            term: self.raft.term,
            last: last.map_or_else(EntryId::default, Entry::id),
            snapshot: snapshot.map_or(0, |snapshot| snapshot.metadata.index),
        })
    }

    /// Wraps `report` in a `MsgStorageAppendResp` (etcd `newStorageAppendRespMsg`).
    fn storage_append_resp(&self, ready: &Ready, report: AppendReport) -> Message {
        Message {
            msg_type: MessageType::MsgStorageAppendResp,
            to: self.raft.id,
            from: LOCAL_APPEND_THREAD,
            term: report.term,
            log_term: report.last.term,
            index: report.last.index,
            snapshot: ready.snapshot.clone(),
            ..Message::default()
        }
    }
}

/// Returns whether the term, the vote or the log changed. These must be synced before other nodes
/// learn of them (paper, Figure 2; etcd `MustSync`).
fn must_sync(state: HardState, prev: HardState, entries: usize) -> bool {
    entries != 0 || state.vote != prev.vote || state.term != prev.term
}
