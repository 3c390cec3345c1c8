//! Builds each `Ready`, and updates the node when the application has handled it.

use super::RawNode;
use super::storage_messages::{
    need_storage_append_msg, need_storage_append_resp_msg, new_storage_append_resp_msg,
    new_storage_apply_resp_msg,
};
use crate::log::RaftLog;
use crate::raft::Raft;
use crate::raftpb::MessageType::{MsgStorageAppendResp, MsgStorageApplyResp};
use crate::raftpb::{HardState, Message, entries_size, extend_cloned};
use crate::ready::Ready;
use crate::storage::Storage;
use std::mem;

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
    #[inline(never)]
    #[must_use = "dropping a Ready loses votes and entries that the node will not return again"]
    #[cfg_attr(feature = "calls", traced(etcd = Ready))]
    pub fn ready(&mut self) -> Box<Ready> {
        assert!(
            self.steps_on_advance.is_empty(),
            "two accepted Ready structs without call to Advance"
        );
        let rd = self.ready_without_accept();
        self.accept_ready(&rd);
        rd
    }

    /// Collects the pending work (etcd `readyWithoutAccept`). The soft and hard state are included
    /// only if they changed since the last `Ready`. Unlike in etcd, the messages and read states
    /// are moved out of the node, so the result must always be accepted.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    #[cfg_attr(
        feature = "calls",
        traced(etcd = readyWithoutAccept, fold(empty_ready))
    )]
    fn ready_without_accept(&mut self) -> Box<Ready> {
        let mut rd = self.empty_ready();
        let allow_unstable = self.apply_unstable_entries();
        let r = &mut self.raft;
        if r.log.unstable.has_next_entries() {
            let ents = r.log.unstable.next_entries();
            extend_cloned(&mut rd.entries, ents);
        }
        let committed = &mut rd.committed_entries;
        r.log.next_committed_ents(allow_unstable, committed);
        move_all(&mut r.msgs, &mut rd.messages);
        let soft_st = r.soft_state();
        if soft_st != self.prev_soft_state {
            rd.soft_state = Some(soft_st);
        }
        let hard_st = r.hard_state();
        let prev = self.prev_hard_state;
        if hard_st != prev && !hard_st.is_empty() {
            rd.hard_state = Some(hard_st);
        }
        if let Some(snapshot) = r.log.next_unstable_snapshot() {
            rd.snapshot = Some(Box::new(snapshot.clone()));
        }
        move_all(&mut r.read_states, &mut rd.read_states);
        rd.must_sync = must_sync(hard_st, prev, rd.entries.len());
        if r.async_storage_writes {
            // The storage threads get their work as messages.
            if need_storage_append_msg(r, &rd) {
                let m = self.new_storage_append_msg(&rd);
                rd.messages.push(m);
            }
            if !rd.committed_entries.is_empty() {
                let m = self.new_storage_apply_msg(&rd);
                rd.messages.push(m);
            }
        } else {
            // The host persists the Ready before it sends these.
            move_responses_to_peers(r, &mut rd.messages);
        }
        rd
    }

    /// Records the work of `rd` as in progress and, with synchronous writes, prepares the messages
    /// that `advance` will step (etcd `acceptReady`).
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    #[cfg_attr(feature = "calls", traced(etcd = acceptReady))]
    fn accept_ready(&mut self, rd: &Ready) {
        if let Some(soft_st) = rd.soft_state {
            self.prev_soft_state = soft_st;
        }
        if let Some(hard_st) = rd.hard_state {
            self.prev_hard_state = hard_st;
        }
        let allow_unstable = self.apply_unstable_entries();
        let r = &mut self.raft;
        let ents = &rd.committed_entries[..];
        if !r.async_storage_writes {
            let steps = &mut self.steps_on_advance;
            // Only the node's responses to itself are left.
            move_all(&mut r.msgs_after_append, steps);
            if need_storage_append_resp_msg(r, rd) {
                steps.push(new_storage_append_resp_msg(r, rd));
            }
            if !ents.is_empty() {
                steps.push(new_storage_apply_resp_msg(r, ents));
            }
        }
        r.log.unstable.accept_in_progress();
        if let Some(index) = ents.last().map(|e| e.index) {
            let size = entries_size(ents);
            r.log.accept_applying(index, size, allow_unstable);
        }
        self.maybe_has_ready = false;
    }

    /// Reports that the last [`Ready`] has been handled (etcd `RawNode.Advance`). Its entries and
    /// snapshot count as persisted from now on, so never call this after a failed write. The node
    /// reuses the allocations of `ready`.
    ///
    /// # Panics
    ///
    /// Panics if the storage lacks the entries or the snapshot of that `Ready`. Also panics with
    /// asynchronous storage writes, where the responses of the storage threads replace this call.
    #[cfg_attr(
        feature = "calls",
        traced(etcd = Advance, fold(recycle, release_each, may_cause_work))
    )]
    pub fn advance(&mut self, ready: Box<Ready>) {
        assert!(
            !self.raft.async_storage_writes,
            "Advance must not be called when using AsyncStorageWrites"
        );
        self.recycle(ready);
        for m in &mut self.steps_on_advance {
            assert_persisted(&self.raft.log, m);
            if may_cause_work(&self.raft, m) {
                self.maybe_has_ready = true;
            }
            let _ = self.raft.step(m);
        }
        Message::release_each(&mut self.steps_on_advance);
    }

    /// Returns an empty `Ready`, with the allocations of the last one if possible.
    fn empty_ready(&mut self) -> Box<Ready> {
        let recycled = self.recycled_ready.take();
        recycled.unwrap_or_else(|| Box::new(Ready::empty()))
    }

    /// Clears a handled `Ready` and keeps it for [`empty_ready`](Self::empty_ready).
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    fn recycle(&mut self, mut ready: Box<Ready>) {
        ready.clear();
        if self.recycled_ready.is_none() {
            self.recycled_ready = Some(ready);
        }
    }
}

/// Moves all items of `from` to the end of `to`. If `to` is empty, the vectors swap their buffers.
#[cfg_attr(not(target_arch = "wasm32"), inline(always))]
fn move_all<T>(from: &mut Vec<T>, to: &mut Vec<T>) {
    if from.is_empty() {
        return;
    }
    if to.is_empty() {
        mem::swap(from, to);
    } else {
        to.append(from);
    }
}

/// Moves the messages for other nodes from `msgs_after_append` to `messages`.
#[cfg_attr(not(target_arch = "wasm32"), inline(always))]
fn move_responses_to_peers<S>(r: &mut Raft<S>, messages: &mut Vec<Message>) {
    let is_own = |m: &Message| m.to == r.id;
    let waiting = &mut r.msgs_after_append;
    let Some((first, rest)) = waiting.split_first() else {
        return;
    };
    // Usually all of the messages take the same route.
    if rest.iter().any(|m| is_own(m) != is_own(first)) {
        let (own, to_peers): (Vec<_>, Vec<_>) = waiting.drain(..).partition(is_own);
        *waiting = own;
        messages.extend(to_peers);
    } else if !is_own(first) {
        move_all(waiting, messages);
    }
}

/// Returns whether stepping `m` in `advance` might produce work for another `Ready`.
#[cfg_attr(not(target_arch = "wasm32"), inline(always))]
fn may_cause_work<S: Storage>(r: &Raft<S>, m: &Message) -> bool {
    match m.msg_type {
        // Committed entries might be waiting for the snapshot.
        MsgStorageAppendResp => m.snapshot.is_some() || m.term > r.term,
        // Withheld entries can now be applied, or the leader may leave a joint configuration.
        MsgStorageApplyResp => r.log.is_applying_paused() || r.trk.config.auto_leave,
        _ => true,
    }
}

/// Panics if `m` is a `MsgStorageAppendResp` for entries or a snapshot that the application did not
/// persist. This exposes the bug now instead of when the entries are next read.
#[cfg_attr(not(target_arch = "wasm32"), inline(always))]
fn assert_persisted<S: Storage>(log: &RaftLog<S>, m: &Message) {
    if m.msg_type != MsgStorageAppendResp {
        return;
    }
    let last = match (m.index, &m.snapshot, log.unstable.snapshot()) {
        (0, Some(stored), Some(unstable)) if stored.id() == unstable.id() => stored.id(),
        (0, ..) => return,
        _ => m.entry_id(),
    };
    let found = log.storage.term(last.index);
    assert!(
        found == Ok(last.term),
        "advance before storing: the last Ready ends with index {} of term {}, and the storage has {found:?} there",
        last.index,
        last.term
    );
}

/// Returns whether the term, the vote or the log changed. These must be synced before other nodes
/// learn of them (paper, Figure 2; etcd `MustSync`).
#[cfg_attr(not(target_arch = "wasm32"), inline(always))]
#[cfg_attr(feature = "calls", traced(etcd = MustSync))]
fn must_sync(st: HardState, prevst: HardState, entsnum: usize) -> bool {
    // A lost commit index is learned again from the leader.
    entsnum != 0 || st.vote != prevst.vote || st.term != prevst.term
}
