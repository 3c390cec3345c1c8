//! Builds the view of the state inside a raft node.
use super::entry_view;
use crate::view::{
    Durability, EntryView, Internals, MemoryStorageView, MessageFields, ReadOnlyView, UnstableView,
};
use raft_core::{Entry, EntryId, HardState, Index, Message, NO_LIMIT, RawNode, Storage};

/// The maximum number of entries that [`Internals`] lists of `unstable` and of `Storage`.
pub const MAX_LISTED_ENTRIES: usize = 16;

/// Returns the view of the state inside a node. `hard_state` and `snapshot` are the ones in its
/// `Storage`. The caller fills in the Ready and the state of the host.
pub fn internals<S: Storage>(
    raw: &RawNode<S>,
    hard_state: HardState,
    snapshot: EntryId,
) -> Internals {
    let (raft, storage) = (raw.raft(), raw.storage());
    let unstable = raft.log().unstable();
    let first = storage.first_index().unwrap_or(1);
    let end = storage.last_index().unwrap_or(0) + 1;
    let start = first.max(end.saturating_sub(MAX_LISTED_ENTRIES as Index));
    let stored = storage.entries(start, end, NO_LIMIT).unwrap_or_default();
    let unconfirmed = raft.unconfirmed_reads();
    Internals {
        msgs: message_fields(raft.outgoing()),
        msgs_after_append: message_fields(raft.msgs_after_append()),
        has_ready: raw.has_ready(),
        steps_on_advance: message_fields(raw.steps_on_advance()),
        read_states: raft.read_states().to_vec(),
        pending_read_index_messages: message_fields(raft.pending_read_index_messages()),
        election_timeout: raft.election_timeout(),
        check_quorum: raft.has_check_quorum(),
        pre_vote: raft.has_pre_vote(),
        tracker: raft.trk().clone(),
        read_only: ReadOnlyView {
            option: raft.read_only_option(),
            acks: raft.read_acks().collect(),
            unconfirmed: unconfirmed.map(|(m, index)| (m.from, index)).collect(),
            confirmed: raft.confirmed_reads(),
        },
        unstable: UnstableView {
            offset_in_progress: unstable.offset_in_progress(),
            last_entries: last_entries(unstable.entries(), Durability::Unstable),
            snapshot: unstable.snapshot().map(|snapshot| snapshot.id()),
            snapshot_in_progress: unstable.snapshot_in_progress(),
        },
        storage: MemoryStorageView {
            hard_state,
            snapshot,
            dummy: EntryId {
                index: first - 1,
                term: storage.term(first - 1).unwrap_or(0),
            },
            last_entries: last_entries(&stored, Durability::Stored),
        },
        ready: None,
        applyc: Default::default(),
        append_queue: Vec::new(),
        apply_queue: Vec::new(),
        applied_data: None,
    }
}

fn message_fields(messages: &[Message]) -> Vec<MessageFields> {
    messages.iter().map(MessageFields::from).collect()
}

fn last_entries(entries: &[Entry], durability: Durability) -> Vec<EntryView> {
    let last = &entries[entries.len().saturating_sub(MAX_LISTED_ENTRIES)..];
    let views = last.iter().map(|entry| entry_view(entry, durability));
    views.collect()
}
