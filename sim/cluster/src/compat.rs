//! Deprecated aliases that keep the former names of public items compiling.
use crate::Cluster;
use crate::event::{Event, StateAtCrash, Violation};
use crate::invariants::{Checker, ClusterState, CommittedEntry, Ledger, add_new_violations};
use crate::kv::{Kv, Reply, Tag};
use crate::log_tail::LogTail;
use crate::observe::{
    Observer, entry_view, entry_views, escape_control_chars, heartbeat_responder, lossy_text,
    payload_text,
};
use crate::units::percent;
use crate::view::{Durability, EntryView};
use raft_core::{Entry, EntryId, Index, Message, NodeId, Payload, RaftEvent, RawNode, Storage};
use std::ops::RangeInclusive;
use std::sync::Arc;

#[deprecated(note = "renamed to `InputError`")]
pub use crate::input::InputError as Refusal;
#[deprecated(note = "renamed to `ClusterState`")]
pub use crate::invariants::ClusterState as Scene;

/// The former name of [`StateAtCrash`].
#[deprecated(note = "renamed to `StateAtCrash`")]
pub type Was = StateAtCrash;

/// The former name of [`EntryView`].
#[deprecated(note = "renamed to `EntryView`")]
pub type CellView = EntryView;

/// Extends an empty collection with the items.
#[deprecated(note = "use `Iterator::collect`")]
pub fn collect_by_insert<All: Default + Extend<Item>, Item>(
    items: impl IntoIterator<Item = Item>,
) -> All {
    let mut all = All::default();
    all.extend(items);
    all
}

/// Sorts a slice, and keeps the order of equal items.
#[deprecated(note = "use `slice::sort_by_key`")]
pub fn insertion_sort_by_key<Item, Key: Ord>(items: &mut [Item], key: impl Fn(&Item) -> Key) {
    items.sort_by_key(key);
}

/// Shortens a vector to `len` items.
#[deprecated(note = "use `Vector::truncate`")]
pub fn truncate<T: Clone>(vector: &mut imbl::Vector<T>, len: usize) {
    vector.truncate(len);
}

/// The former name of [`add_new_violations`].
#[deprecated(note = "renamed to `add_new_violations`")]
pub fn keep_new(known: &mut Vec<Violation>, found: Vec<Violation>) -> Vec<Violation> {
    add_new_violations(known, found)
}

/// The former name of [`entry_view`].
#[deprecated(note = "renamed to `entry_view`")]
pub fn cell_view(entry: &Entry, durability: Durability) -> EntryView {
    entry_view(entry, durability)
}

/// The former name of [`entry_views`].
#[deprecated(note = "renamed to `entry_views`")]
pub fn cells<S: Storage>(
    raw: &RawNode<S>,
    range: RangeInclusive<Index>,
    durability: impl Fn(&Entry) -> Durability,
) -> Vec<EntryView> {
    entry_views(raw, range, durability)
}

/// The former name of [`heartbeat_responder`].
#[deprecated(note = "renamed to `heartbeat_responder`")]
pub fn heartbeat_answer(message: &Message) -> Option<NodeId> {
    heartbeat_responder(message)
}

/// The former name of [`payload_text`].
#[deprecated(note = "renamed to `payload_text`")]
pub fn text_of(data: &Payload) -> Arc<str> {
    payload_text(data)
}

/// The former name of [`lossy_text`].
#[deprecated(note = "renamed to `lossy_text`")]
pub fn text_of_bytes(bytes: &[u8]) -> Arc<str> {
    lossy_text(bytes)
}

/// The former name of [`escape_control_chars`].
#[deprecated(note = "renamed to `escape_control_chars`")]
pub fn visible(text: Arc<str>) -> Arc<str> {
    escape_control_chars(text)
}

/// The former name of [`percent`].
#[deprecated(note = "renamed to `percent`")]
pub fn share(per_thousand: u16) -> String {
    percent(per_thousand)
}

impl Cluster {
    /// The former name of [`Cluster::entries`].
    #[deprecated(note = "renamed to `Cluster::entries`")]
    pub fn cells(&self, node: NodeId, range: RangeInclusive<Index>) -> Vec<EntryView> {
        self.entries(node, range)
    }
}

impl Checker {
    /// The former name of [`Checker::record_lost_disk`].
    #[deprecated(note = "renamed to `Checker::record_lost_disk`")]
    pub fn lost_disk(&mut self, node: NodeId) {
        self.record_lost_disk(node);
    }

    /// The former name of [`Checker::record_state`].
    #[deprecated(note = "renamed to `Checker::record_state`")]
    pub fn follow(&mut self, cluster: &dyn ClusterState, node: NodeId) {
        self.record_state(cluster, node);
    }
}

impl Ledger {
    /// The former name of [`Ledger::committed_entry`].
    #[deprecated(note = "renamed to `Ledger::committed_entry`")]
    pub fn chosen(&self, index: Index) -> Option<&CommittedEntry> {
        self.committed_entry(index)
    }
}

impl Kv {
    /// The former name of [`Kv::starting_after`].
    #[deprecated(note = "renamed to `Kv::starting_after`")]
    pub fn after(applied: Index) -> Self {
        Self::starting_after(applied)
    }

    /// The former name of [`Kv::reply`].
    #[deprecated(note = "renamed to `Kv::reply`")]
    pub fn answer(&self, tag: Tag) -> Option<&(Index, Reply)> {
        self.reply(tag)
    }

    /// The former name of [`Kv::encode`].
    #[deprecated(note = "renamed to `Kv::encode`")]
    pub fn image(&self) -> Vec<u8> {
        self.encode()
    }

    /// The former name of [`Kv::decode`].
    #[deprecated(note = "renamed to `Kv::decode`")]
    pub fn from_image(bytes: &[u8]) -> Option<Self> {
        Self::decode(bytes)
    }
}

impl LogTail {
    /// The former name of [`LogTail::starting_after`].
    #[deprecated(note = "renamed to `LogTail::starting_after`")]
    pub fn after(prev_id: EntryId) -> Self {
        Self::starting_after(prev_id)
    }

    /// The former name of [`LogTail::prev_id`].
    #[deprecated(note = "renamed to `LogTail::prev_id`")]
    pub fn before(&self) -> EntryId {
        self.prev_id()
    }

    /// The former name of [`LogTail::truncate_after`].
    #[deprecated(note = "renamed to `LogTail::truncate_after`")]
    pub fn cut(&mut self, last: Index) {
        self.truncate_after(last);
    }

    /// The former name of [`LogTail::suffix_after`].
    #[deprecated(note = "renamed to `LogTail::suffix_after`")]
    pub fn behind(&self, id: EntryId) -> Self {
        self.suffix_after(id)
    }
}

impl Observer {
    /// The former name of [`Observer::observe`].
    #[deprecated(note = "renamed to `Observer::observe`")]
    pub fn after<S: Storage>(
        &mut self,
        raw: &RawNode<S>,
        lines: Vec<RaftEvent>,
        heartbeat_from: Option<NodeId>,
        durability: impl Fn(&Entry) -> Durability,
        events: &mut Vec<Event>,
    ) {
        self.observe(raw, lines, heartbeat_from, durability, events);
    }
}
