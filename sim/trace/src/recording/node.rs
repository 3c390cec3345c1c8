//! The state of one node, reconstructed from a trace.
use crate::NodeAtStart;
use cluster::event::TruncateReason;
use cluster::kv::Kv;
use cluster::log_tail::LogTail;
use cluster::observe::entry_view;
use cluster::view::{Durability, EntryView, HostView, LogView, MessageView, NodeView, TimersView};
use raft_core::{ConfState, Entry, EntryId, Index, NodeId, Payload, StateType, Term};
use std::collections::BTreeMap;
use std::ops::RangeInclusive;

/// A node's state as far as the records reveal it.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Node {
    pub(super) up: bool,
    pub(super) role: StateType,
    pub(super) term: Term,
    pub(super) vote: NodeId,
    /// The leader as inferred from messages and role changes, or 0 if none is known.
    pub(super) lead: NodeId,
    pub(super) log: LogTail,
    /// The log on disk, while a snapshot has replaced the log in memory but is not installed yet.
    disk_log: Option<LogTail>,
    /// After a crash, the log that started with a snapshot that was not installed yet. The snapshot
    /// might have reached the disk.
    snapshot_log: Option<LogTail>,
    /// Whether the trace contains every entry that the node ever held.
    has_full_history: bool,
    pub(super) committed: Index,
    pub(super) applied: Index,
    /// The index that the state machine must apply next, if it is known.
    pub(super) next_apply: Option<Index>,
    /// The index and term of the node's newest snapshot. Both are 0 if there is none.
    pub(super) snapshot: (Index, Term),
    /// The state machine, as long as every entry that it applied is known.
    kv: Option<Kv>,
    /// The state machine as of the newest snapshot, if it is known.
    kv_in_snapshot: Option<Kv>,
    pub(super) config: ConfState,
    /// The vote responses that the node has received as a candidate, by voter. `true` is a granted
    /// vote.
    votes: BTreeMap<NodeId, bool>,
    /// The last `MsgApp` that the node received. It explains a later truncation.
    last_append: Option<ReceivedAppend>,
}

/// The sender and the entries of a `MsgApp` that a node received.
#[derive(Clone, Debug, PartialEq)]
struct ReceivedAppend {
    leader: NodeId,
    entries: Vec<EntryId>,
}

impl Node {
    /// Creates a node that is down and whose log holds unknown entries up to index `last`.
    pub(super) fn with_unknown_log(last: Index, config: ConfState) -> Self {
        Self { log: unknown_log_up_to(last), config, ..Self::default() }
    }

    /// Creates a node from the trace's header. The entries in its log are unknown.
    pub(super) fn at_start(start: &NodeAtStart, config: ConfState) -> Self {
        let mut node = Self::with_unknown_log(start.last, config);
        (node.up, node.role, node.term) = (start.up, start.role, start.term);
        node.vote = start.vote;
        (node.committed, node.applied) = (start.commit, start.commit);
        if start.role == StateType::Leader {
            node.lead = start.node;
        }
        node.has_full_history = (start.last, start.commit) == (0, 0);
        node.reset_state_machine();
        node
    }

    /// Starts the node as a follower from the contents of its disk, and resets its state machine to
    /// its snapshot. `last` and `commit` are the last index and the commit index on the disk.
    /// `entries` are the entries on the disk that differ from the records so far. Fails if the disk
    /// contradicts the known log.
    pub(super) fn start(
        &mut self,
        last: Index,
        commit: Index,
        entries: &[Entry],
    ) -> Result<(), String> {
        if let Some(snapshot_log) = self.snapshot_log.take()
            && last > self.log.last()
        {
            let before = snapshot_log.prev_id();
            self.snapshot = (before.index, before.term);
            self.kv_in_snapshot = None;
            self.log = snapshot_log;
        }
        if let Some(first) = entries.first() {
            self.truncate_after(first.index.saturating_sub(1));
            self.append(entries)?;
        }
        let log = &self.log;
        if last > log.last() {
            return Err(format!(
                "`last`: expected at most {}, the node's last log index, found {last}",
                log.last()
            ));
        }
        // If `last` is before the start of the log, the disk was replaced or the trace does not
        // describe its log.
        self.truncate_after(last);
        // A snapshot is valid only if its index is committed on the disk (etcd's
        // `ValidSnapshotEntries`). Otherwise an older snapshot might be used, but those are not
        // tracked.
        if self.snapshot.0 > last.min(commit) {
            self.snapshot = (0, 0);
            self.kv_in_snapshot = None;
            self.has_full_history = false;
        }
        self.has_full_history |= (last, commit) == (0, 0);
        self.up = true;
        self.role = StateType::Follower;
        self.lead = 0;
        self.committed = commit;
        self.votes.clear();
        self.last_append = None;
        let (index, _) = self.snapshot;
        self.applied = index;
        match index {
            0 => self.reset_state_machine(),
            _ => {
                self.next_apply = None;
                self.kv = self.kv_in_snapshot.clone();
            }
        }
        Ok(())
    }

    /// Resets the state machine to empty, or to unknown if the trace lacks some of the node's
    /// entries.
    fn reset_state_machine(&mut self) {
        self.kv = self.has_full_history.then(Kv::default);
        self.next_apply = self.has_full_history.then_some(1);
    }

    /// Stops the node's process, makes it a follower without a leader, and forgets the messages
    /// that it received. Reverts the log to the one on disk if a snapshot was not installed yet,
    /// and limits the commit and applied indexes to the last index.
    pub(super) fn crash(&mut self) {
        self.up = false;
        self.role = StateType::Follower;
        self.lead = 0;
        self.votes.clear();
        self.last_append = None;
        if let Some(disk_log) = self.disk_log.take() {
            self.snapshot_log = Some(std::mem::replace(&mut self.log, disk_log));
        }
        self.clamp_indexes_to_log();
    }

    /// Sets the node's term and clears its vote, its leader and the votes it received.
    pub(super) fn set_term(&mut self, term: Term) {
        self.term = term;
        self.vote = 0;
        self.lead = 0;
        self.votes.clear();
    }

    /// Sets the role of this node, whose id is `id`, and updates the leader that it knows. A
    /// change of role clears the votes that it received.
    pub(super) fn set_role(&mut self, id: NodeId, role: StateType) {
        if role != self.role {
            self.votes.clear();
        }
        self.role = role;
        match role {
            StateType::Leader => self.lead = id,
            StateType::Follower if self.lead != id => {}
            _ => self.lead = 0,
        }
    }

    /// Appends entries. Fails unless they directly follow the end of the log.
    pub(super) fn append(&mut self, entries: &[Entry]) -> Result<(), String> {
        for (at, entry) in entries.iter().enumerate() {
            let next = self.log.last() + 1;
            if entry.index != next {
                return Err(format!(
                    "`entries[{at}].index`: expected {next}, the next index in the node's log, \
                     found {}",
                    entry.index
                ));
            }
            self.log.put(entry);
        }
        Ok(())
    }

    /// Removes the entries `first..=last` from the end of the log. Returns them with the reason, as
    /// far as the trace reveals it. If the node is down, also limits its commit and applied indexes
    /// to the remaining log. Fails if the node is running and the range is not the end of its log.
    pub(super) fn truncate(
        &mut self,
        first: Index,
        last: Index,
    ) -> Result<(Vec<EntryView>, TruncateReason), String> {
        let end = self.log.last();
        // The range is not checked for a node that is down, because a crash can lose less than what
        // was in memory.
        let before = self.log.prev_id();
        let exists = first > before.index || (first > 0 && before.term == 0);
        // `log = log[:prev+1]` removes nothing if the log already ends at `prev`.
        if self.up && (first > last + 1 || last != end || !exists) {
            return Err(format!(
                "`first`, `last`: expected a range that ends at {end}, the node's last log index, \
                 found {first} to {last}"
            ));
        }
        let removed = self.entries(first..=last);
        let reason = if !self.up {
            TruncateReason::Crash
        } else {
            self.conflict_at(first).unwrap_or(TruncateReason::Unrecorded)
        };
        self.truncate_after(first.saturating_sub(1));
        self.clamp_indexes_to_log();
        Ok((removed, reason))
    }

    /// Limits the commit and applied indexes of a crashed node to its last index. Its next `start`
    /// record gives the exact values.
    fn clamp_indexes_to_log(&mut self) {
        if !self.up {
            self.committed = self.committed.min(self.log.last());
            self.applied = self.applied.min(self.log.last());
        }
    }

    /// Returns a conflict as the reason for a truncation, if the last `MsgApp` had an entry at
    /// `index` with a different term from the log's.
    fn conflict_at(&self, index: Index) -> Option<TruncateReason> {
        let ReceivedAppend { leader, entries } = self.last_append.as_ref()?;
        let new_term = entries.iter().find(|id| id.index == index)?.term;
        let old_term = self.log.term(index)?;
        (old_term != new_term).then_some(TruncateReason::Conflict {
            leader: *leader,
            index,
            old_term,
            new_term,
        })
    }

    /// Removes the entries after index `last`. If `last` is before the known entries, the remaining
    /// log is unknown.
    fn truncate_after(&mut self, last: Index) {
        if last < self.log.prev_id().index {
            self.log = unknown_log_up_to(last);
        } else if last < self.log.last() {
            self.log.truncate_after(last);
        }
    }

    /// Applies `data` at `index` to the state machine, whose contents become unknown if `index` is
    /// not the next index. Returns the applied entry if the log contains that index.
    pub(super) fn apply(&mut self, index: Index, data: Payload) -> Option<Entry> {
        let known = self.log.get(index).cloned();
        let entry = Entry { index, data, ..known.clone().unwrap_or_default() };
        match &mut self.kv {
            Some(kv) if kv.applied() + 1 == index => kv.apply(&entry),
            _ => self.kv = None,
        }
        self.applied = index;
        self.next_apply = Some(index + 1);
        known.map(|_| entry)
    }

    /// Takes a snapshot of the state machine.
    pub(super) fn take_snapshot(&mut self, index: Index, term: Term) {
        self.snapshot = (index, term);
        self.kv_in_snapshot = self.kv.clone().filter(|kv| kv.applied() == index);
    }

    /// Replaces the log in memory with a leader's snapshot, and keeps the old log in `disk_log`
    /// until the snapshot is installed. Returns the removed entries.
    pub(super) fn restore(&mut self, index: Index, term: Term) -> Vec<EntryView> {
        let removed = self.entries(self.log.first()..=self.log.last());
        let old =
            std::mem::replace(&mut self.log, LogTail::starting_after(EntryId { index, term }));
        self.disk_log.get_or_insert(old);
        removed
    }

    /// Replaces the state machine and the contents of the disk with a leader's snapshot, and raises
    /// the commit index to `index`. The contents of the state machine are unknown from then on.
    pub(super) fn install(&mut self, index: Index, term: Term) {
        self.disk_log = None;
        self.snapshot = (index, term);
        self.applied = index;
        self.next_apply = Some(index + 1);
        self.committed = self.committed.max(index);
        (self.kv, self.kv_in_snapshot) = (None, None);
    }

    /// Discards the entries up to index `last`. Fails if `last` is past the end of the log.
    pub(super) fn compact(&mut self, last: Index) -> Result<(), String> {
        let end = self.log.last();
        if last > end {
            return Err(format!(
                "`last`: expected at most {end}, the node's last log index, found {last}"
            ));
        }
        self.log.compact(last);
        Ok(())
    }

    /// Updates the node's leader, received votes and last `MsgApp` from a delivered message.
    pub(super) fn receive(&mut self, message: &MessageView) {
        use raft_core::MessageType::{MsgApp, MsgHeartbeat, MsgPreVoteResp, MsgSnap, MsgVoteResp};
        match message.kind {
            MsgApp | MsgHeartbeat | MsgSnap if message.term >= self.term => {
                self.lead = message.from;
            }
            MsgVoteResp if self.role == StateType::Candidate && message.term == self.term => {
                self.votes.insert(message.from, !message.reject);
            }
            MsgPreVoteResp if self.role == StateType::PreCandidate => {
                self.votes.insert(message.from, !message.reject);
            }
            _ => {}
        }
        if message.kind == MsgApp {
            let entries = message.text.entries();
            let ids = entries.iter().map(|entry| EntryId { index: entry.index, term: entry.term });
            self.last_append =
                Some(ReceivedAppend { leader: message.from, entries: ids.collect() });
        }
    }

    /// Returns the known entries within `range`. A trace does not say where they are stored, so
    /// they count as durable.
    pub(super) fn entries(&self, range: RangeInclusive<Index>) -> Vec<EntryView> {
        let first = (*range.start()).max(self.log.first());
        let last = (*range.end()).min(self.log.last());
        let entries = (first..=last).filter_map(|index| self.log.get(index));
        entries.map(|entry| entry_view(entry, Durability::Stored)).collect()
    }

    /// Returns the view of this node, whose id is `id`.
    pub(super) fn view(&self, id: NodeId) -> NodeView {
        NodeView { kv: self.kv.as_ref().map(Kv::pairs).unwrap_or_default(), ..self.summary(id) }
    }

    /// Returns the view of this node without its keys and values. Fields that a trace does not
    /// record get neutral values.
    pub(super) fn summary(&self, id: NodeId) -> NodeView {
        let last = self.log.last_id();
        let before = self.log.prev_id();
        // Only candidates have votes, because every role change clears them.
        let mut votes = self.votes.clone();
        if self.role == StateType::Candidate && self.vote == id {
            votes.insert(id, true);
        }
        NodeView {
            id,
            up: self.up,
            isolated: false,
            paused: false,
            role: self.role,
            term: self.term,
            vote: self.vote,
            lead: self.lead,
            log: LogView {
                snapshot: (before.index, before.term),
                first: self.log.first(),
                last: last.index,
                last_term: last.term,
                committed: self.committed,
                applying: self.applied,
                applied: self.applied,
                machine: self.applied,
                unstable_offset: last.index + 1,
            },
            timers: TimersView::default(),
            progress: Vec::new(),
            votes: votes.into_iter().collect(),
            host: HostView {
                wal_last: last.index,
                wal_synced: last.index,
                synced_hard_state: (self.term, self.vote, self.committed),
                ..HostView::default()
            },
            kv: Vec::new(),
            config: self.config.clone(),
            is_learner: self.config.learners.contains(&id),
            pending_conf_index: 0,
            lead_transferee: 0,
            took_over: false,
            uncommitted_size: 0,
        }
    }
}

/// Returns a log that ends at index `last` and whose entries are unknown.
fn unknown_log_up_to(last: Index) -> LogTail {
    LogTail::starting_after(EntryId { index: last, term: 0 })
}
