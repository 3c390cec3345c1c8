//! One member of the cluster: its Raft node, the replicated counter, and the `Ready` loop.

use super::Result;
use super::disk::{Disk, apply_record};
use super::writer::Writer;
use raft_core::{
    Config, Entry, Index, Message, MessageType, NodeId, RawNode, ReadState, Ready, Snapshot,
    Storage,
};
use std::collections::BTreeMap;
use std::hash::{BuildHasher, RandomState};
use std::mem;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;

/// Number of applied entries between snapshots.
const SNAPSHOT_EVERY: u64 = 20;

/// The replicated state machine. A client that gets no response retries its request. Request
/// numbers ensure that each request counts once, provided that a client waits for one request
/// before it sends the next.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Counter {
    pub value: u64,
    /// The number of each client's last request.
    pub last_requests: BTreeMap<u64, u64>,
}

impl Counter {
    /// Adds `amount`, unless this request from `client` was already applied.
    fn add(&mut self, client: u64, request: u64, amount: u64) {
        let last = self.last_requests.entry(client).or_default();
        if request > *last {
            *last = request;
            self.value = self.value.wrapping_add(amount);
        }
    }

    /// Serializes the counter for a snapshot: the value, then each client and its last request.
    fn to_text(&self) -> String {
        let requests = self.last_requests.iter();
        let requests = requests.map(|(client, request)| format!(" {client} {request}"));
        self.value.to_string() + &requests.collect::<String>()
    }

    /// Parses the output of `to_text`. Empty data gives a counter at 0.
    fn from_data(data: &[u8]) -> Self {
        let numbers = parse_numbers(data);
        let (value, requests) = numbers.split_first().unwrap_or((&0, &[]));
        let (requests, _) = requests.as_chunks();
        Self {
            value: *value,
            last_requests: requests
                .iter()
                .map(|&[client, request]| (client, request))
                .collect(),
        }
    }
}

/// Parses the space-separated numbers in an entry or a snapshot, up to the first word that is not a
/// number. Invalid data is not an error, because a failure to apply would repeat after every
/// restart. A no-op entry gives no numbers.
fn parse_numbers(data: &[u8]) -> Vec<u64> {
    let text = std::str::from_utf8(data).unwrap_or_default();
    text.split(' ')
        .map_while(|word| word.parse().ok())
        .collect()
}

/// A running member. After any error, drop it and restart it from its disk.
pub(crate) struct Server {
    pub raft: RawNode<raft_core::MemoryStorage>,
    pub counter: Counter,
    /// Index of the last entry applied to the counter.
    applied: Index,
    /// Confirmed reads, which can be served once their index is applied.
    pub(crate) reads: Vec<ReadState>,
    /// Context of the last read.
    last_read: u64,
    pub(crate) writer: Writer,
    /// Set this to simulate a full disk.
    pub disk_is_full: Arc<AtomicBool>,
}

impl Server {
    /// Starts a server from its disk. Only the snapshot has to be loaded, because the node delivers
    /// the committed entries after it again.
    pub(crate) fn start(id: NodeId, disk: Disk, async_writes: bool) -> Result<Self> {
        let storage = disk.stored().clone();
        let config = Config {
            id,
            async_storage_writes: async_writes,
            check_quorum: true,
            pre_vote: true,
            step_down_on_removal: true,
            ..Config::default()
        };
        let snapshot = storage.snapshot()?;
        let mut server = Self {
            raft: RawNode::new(config, storage)?,
            counter: Counter::default(),
            applied: 0,
            reads: Vec::new(),
            // Start at a random number, so that a response to a read from before a restart cannot
            // match a new read.
            last_read: RandomState::new().hash_one(id),
            disk_is_full: disk.is_full.clone(),
            writer: Writer::new(disk, async_writes),
        };
        server.load_snapshot(&snapshot);
        Ok(server)
    }

    /// Proposes to add `amount`. The proposal can still be lost after `Ok`, so check
    /// [`Counter::last_requests`] to see whether it was applied.
    pub(crate) fn propose(&mut self, client: u64, request: u64, amount: u64) -> Result<()> {
        Ok(self.raft.propose(format!("{client} {request} {amount}"))?)
    }

    /// Starts a linearizable read. Only one read is tracked, so this replaces the previous one.
    pub(crate) fn start_read(&mut self) {
        self.reads.clear();
        self.last_read = self.last_read.wrapping_add(1);
        self.raft.read_index(self.last_read.to_le_bytes());
    }

    /// Returns the value for the latest read, or `None` until it is confirmed and its index is
    /// applied.
    pub(crate) fn read_result(&self) -> Option<u64> {
        let context = self.last_read.to_le_bytes();
        let mut reads = self.reads.iter();
        let read = reads.find(|read| read.request_ctx.as_slice() == context)?;
        (read.index <= self.applied).then_some(self.counter.value)
    }

    /// Handles every pending `Ready`, taking a snapshot whenever one is due, and returns the
    /// messages to send.
    pub(crate) fn handle_pending_work(&mut self) -> Result<Vec<Message>> {
        let mut messages = Vec::new();
        while self.raft.has_ready() {
            let ready = self.raft.ready();
            messages.extend(match self.writer {
                Writer::Direct(_) => self.handle_ready(ready)?,
                Writer::Thread { .. } => self.handle_async_ready(*ready)?,
            });
            self.snapshot_if_due()?;
        }
        Ok(messages)
    }

    /// Handles a `Ready` with synchronous writes: persists it, records its confirmed reads, applies
    /// its committed entries and advances. Returns its messages, which may be sent at any time
    /// after the write.
    fn handle_ready(&mut self, mut ready: Box<Ready>) -> Result<Vec<Message>> {
        let state = ready.hard_state.unwrap_or_default();
        let record = Message {
            msg_type: MessageType::MsgStorageAppend,
            term: state.term,
            vote: state.vote.into(),
            commit: state.commit,
            entries: ready.entries[..].into(),
            snapshot: ready.snapshot.take(),
            ..Message::default()
        };
        self.writer.save(&record)?;
        self.on_saved(&record)?;
        self.reads.append(&mut ready.read_states);
        self.apply(&ready.committed_entries)?;
        let messages = mem::take(&mut ready.messages);
        self.raft.advance(ready);
        Ok(messages)
    }

    /// Makes a persisted record visible to the Raft node, and loads its snapshot if it has one.
    pub(crate) fn on_saved(&mut self, record: &Message) -> Result<()> {
        apply_record(self.raft.storage_mut(), record)?;
        if let Some(snapshot) = &record.snapshot {
            self.load_snapshot(snapshot);
        }
        Ok(())
    }

    /// Replaces the counter and the applied index with those of `snapshot`.
    fn load_snapshot(&mut self, snapshot: &Snapshot) {
        self.applied = snapshot.metadata.index;
        self.counter = Counter::from_data(snapshot.data.as_slice());
    }

    /// Applies committed entries to the counter and membership changes to the Raft node, and
    /// advances the applied index.
    pub(crate) fn apply(&mut self, entries: &[Entry]) -> Result<()> {
        for entry in entries {
            if let Some(change) = entry.conf_change()? {
                // Every member rejects an invalid change alike, so the error can be ignored.
                let _ = self.raft.try_apply_conf_change(change);
            } else if let [client, request, amount] = parse_numbers(entry.data.as_slice())[..] {
                self.counter.add(client, request, amount);
            }
            self.applied = entry.index;
        }
        Ok(())
    }

    /// Takes a snapshot and compacts the log if enough entries were applied or the membership
    /// changed. A new member needs a snapshot that includes it.
    fn snapshot_if_due(&mut self) -> Result<()> {
        let Ok(metadata) = self.raft.snapshot_metadata(self.applied) else {
            return Ok(()); // A received snapshot is on its way to the disk.
        };
        let (index, last) = (self.applied, self.raft.storage().snapshot()?.metadata);
        let is_due = index >= last.index + SNAPSHOT_EVERY || metadata.conf_state != last.conf_state;
        if !is_due || index == last.index {
            return Ok(());
        }
        let storage = self.raft.storage_mut();
        let snapshot = storage.create_snapshot(metadata, self.counter.to_text())?;
        self.writer.save(&Message {
            msg_type: MessageType::MsgStorageAppend,
            snapshot: Some(Box::new(snapshot.clone())),
            ..Message::default()
        })?;
        Ok(storage.compact(index)?)
    }
}
