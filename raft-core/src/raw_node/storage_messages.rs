//! The messages that ask the storage threads to persist or apply entries, and their responses. With
//! synchronous writes, `advance` steps the same responses.

use super::RawNode;
use crate::raft::Raft;
use crate::raftpb::MessageType::{
    MsgStorageAppend, MsgStorageAppendResp, MsgStorageApply, MsgStorageApplyResp,
};
use crate::raftpb::{Entry, Message};
use crate::ready::Ready;
use crate::storage::Storage;
use crate::types::{LOCAL_APPEND_THREAD, LOCAL_APPLY_THREAD};
use std::mem;

impl<S: Storage> RawNode<S> {
    /// Builds the work for the append thread (etcd `newStorageAppendMsg`). The messages that wait
    /// for the write become its responses, and those to this node are awaited from now on.
    #[cfg_attr(feature = "calls", traced(etcd = newStorageAppendMsg))]
    pub(super) fn new_storage_append_msg(&mut self, rd: &Ready) -> Message {
        let r = &mut self.raft;
        let mut responses = mem::take(&mut r.msgs_after_append);
        if need_storage_append_resp_msg(r, rd) {
            responses.push(new_storage_append_resp_msg(r, rd));
        }
        let own = responses.iter().filter(|m| m.to == r.id);
        self.awaited_responses.extend(own.cloned());
        let hard_st = rd.hard_state.unwrap_or_default();
        Message {
            from: r.id,
            term: hard_st.term,
            vote: hard_st.vote.into(),
            commit: hard_st.commit,
            entries: rd.entries[..].into(),
            snapshot: rd.snapshot.clone(),
            responses: responses.into(),
            ..Message::new(MsgStorageAppend, LOCAL_APPEND_THREAD)
        }
    }

    /// Builds the work for the apply thread, and awaits its response (etcd `newStorageApplyMsg`).
    #[cfg_attr(feature = "calls", traced(etcd = newStorageApplyMsg))]
    pub(super) fn new_storage_apply_msg(&mut self, rd: &Ready) -> Message {
        let ents = &rd.committed_entries[..];
        let resp = new_storage_apply_resp_msg(&self.raft, ents);
        self.awaited_responses.push(resp.clone());
        Message {
            from: self.raft.id,
            entries: resp.entries.clone(),
            responses: vec![resp].into(),
            ..Message::new(MsgStorageApply, LOCAL_APPLY_THREAD)
        }
    }
}

/// Returns whether the append thread has something to write, or responses to deliver after the
/// earlier writes (etcd `needStorageAppendMsg`).
pub(super) fn need_storage_append_msg<S>(r: &Raft<S>, rd: &Ready) -> bool {
    !rd.entries.is_empty()
        || rd.hard_state.is_some()
        || rd.snapshot.is_some()
        || !r.msgs_after_append.is_empty()
}

/// Returns whether anything will leave `unstable` once `rd` is persisted (etcd
/// `needStorageAppendRespMsg`).
pub(super) fn need_storage_append_resp_msg<S>(r: &Raft<S>, rd: &Ready) -> bool {
    !r.log.unstable.entries.is_empty() || rd.snapshot.is_some()
}

/// Builds the report that `rd` is persisted (etcd `newStorageAppendRespMsg`).
///
/// The report names the last unstable entry even if an earlier `Ready` contained it. Reports from
/// an earlier term are ignored, because a write in progress might overwrite their entries, so a
/// later report has to cover the same entries again.
#[cfg_attr(not(target_arch = "wasm32"), inline(always))]
#[cfg_attr(feature = "calls", traced(etcd = newStorageAppendRespMsg))]
pub(super) fn new_storage_append_resp_msg<S>(r: &Raft<S>, rd: &Ready) -> Message {
    let ents = &r.log.unstable.entries[..];
    let last = ents.last().map(Entry::id).unwrap_or_default();
    Message {
        from: LOCAL_APPEND_THREAD,
        term: r.term,
        index: last.index,
        log_term: last.term,
        snapshot: rd.snapshot.clone(),
        ..Message::new(MsgStorageAppendResp, r.id)
    }
}

/// Builds the report that `ents` are applied (etcd `newStorageApplyRespMsg`).
#[cfg_attr(not(target_arch = "wasm32"), inline(always))]
#[cfg_attr(feature = "calls", traced(etcd = newStorageApplyRespMsg))]
pub(super) fn new_storage_apply_resp_msg<S>(r: &Raft<S>, ents: &[Entry]) -> Message {
    // Committed entries are valid in any term, so the
    // message has none.
    Message {
        from: LOCAL_APPLY_THREAD,
        entries: ents.into(),
        ..Message::new(MsgStorageApplyResp, r.id)
    }
}
