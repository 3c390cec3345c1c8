//! The state of a node, according to a trace.
use crate::NodeAtStart;
use cluster::event::TruncateReason;
use cluster::kv::Kv;
use cluster::log_tail::LogTail;
use cluster::observe::cell_view;
use cluster::view::{CellView, Durability, HostView, LogView, MessageView, NodeView, TimersView};
use raft_core::{ConfState, Entry, EntryId, Index, NodeId, Payload, StateType, Term};
use std::collections::BTreeMap;
use std::ops::RangeInclusive;

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Node {
    pub(super) up: bool,
    pub(super) role: StateType,
    pub(super) term: Term,
    pub(super) vote: NodeId,
    /// The leader, as far as messages show it; 0 = none.
    pub(super) lead: NodeId,
    pub(super) log: LogTail,
    /// The log on disk, while a snapshot that replaced it in memory is not installed yet.
    disk_log: Option<LogTail>,
    /// After a crash: the log that started with such a snapshot. It may have reached the disk.
    snapshot_log: Option<LogTail>,
    /// Whether the trace contains everything that it ever held.
    whole: bool,
    pub(super) committed: Index,
    pub(super) applied: Index,
    /// The index that the state machine must apply next, where it is known.
    pub(super) next_apply: Option<Index>,
    /// Index and term of its newest snapshot; (0, 0) when there is none.
    pub(super) snapshot: (Index, Term),
    /// The key-value machine, as long as everything that it applied is known, and its state in the snapshot.
    kv: Option<Kv>,
    kv_in_snapshot: Option<Kv>,
    pub(super) config: ConfState,
    /// Votes that it has received as a candidate.
    votes: BTreeMap<NodeId, bool>,
    /// The last append that arrived: its sender, and index and term of its entries.
    append: Option<(NodeId, Vec<(Index, Term)>)>,
}

impl Node {
    /// A node that is down, with a log up to `last` that the trace does not describe.
    pub(super) fn unseen(last: Index, config: ConfState) -> Self {
        Self {
            log: unknown_up_to(last),
            config,
            ..Self::default()
        }
    }

    /// A node at the start of the trace. The entries in its log are unknown.
    pub(super) fn at_start(start: &NodeAtStart, config: ConfState) -> Self {
        let mut node = Self::unseen(start.last, config);
        (node.up, node.role, node.term) = (start.up, start.role, start.term);
        node.vote = start.vote;
        (node.committed, node.applied) = (start.commit, start.commit);
        if start.role == StateType::Leader {
            node.lead = start.node;
        }
        node.whole = (start.last, start.commit) == (0, 0);
        node.begin_machine();
        node
    }

    /// Starts the process with the contents of its disk; `entries` are those that no record has contained so far.
    pub(super) fn start(
        &mut self,
        last: Index,
        commit: Index,
        entries: &[Entry],
    ) -> Result<(), String> {
        if let Some(snapshot_log) = self.snapshot_log.take()
            && last > self.log.last()
        {
            let before = snapshot_log.before();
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
                "`last`: expected at most {}, the last index of its log so far, found {last}",
                log.last()
            ));
        }
        // Before the start of the log, this is another disk, or a log that the trace does not describe.
        self.truncate_after(last);
        // A snapshot counts only if its index is committed on the disk (etcd's `ValidSnapshotEntries`). Otherwise an
        // older one may count, which we do not remember.
        if self.snapshot.0 > last.min(commit) {
            self.snapshot = (0, 0);
            self.kv_in_snapshot = None;
            self.whole = false;
        }
        self.whole |= (last, commit) == (0, 0);
        self.up = true;
        self.role = StateType::Follower;
        self.lead = 0;
        self.committed = commit;
        self.votes.clear();
        self.append = None;
        let (index, _) = self.snapshot;
        self.applied = index;
        match index {
            0 => self.begin_machine(),
            _ => {
                self.next_apply = None;
                self.kv = self.kv_in_snapshot.clone();
            }
        }
        Ok(())
    }

    /// Starts with an empty state machine.
    fn begin_machine(&mut self) {
        self.kv = self.whole.then(Kv::default);
        self.next_apply = self.whole.then_some(1);
    }

    pub(super) fn crash(&mut self) {
        self.up = false;
        self.role = StateType::Follower;
        self.lead = 0;
        self.votes.clear();
        self.append = None;
        if let Some(disk_log) = self.disk_log.take() {
            self.snapshot_log = Some(std::mem::replace(&mut self.log, disk_log));
        }
        self.limit_to_log();
    }

    /// Enters a later term, or any term after a start.
    pub(super) fn enter(&mut self, term: Term) {
        self.term = term;
        self.vote = 0;
        self.lead = 0;
        self.votes.clear();
    }

    pub(super) fn set_role(&mut self, id: NodeId, role: StateType) {
        if role != self.role {
            self.votes.clear();
        }
        self.role = role;
        match role {
            StateType::Leader => self.lead = id,
            _ if self.lead == id => self.lead = 0,
            _ => {}
        }
    }

    /// Appends entries; they must continue the log.
    pub(super) fn append(&mut self, entries: &[Entry]) -> Result<(), String> {
        for (at, entry) in entries.iter().enumerate() {
            let next = self.log.last() + 1;
            if entry.index != next {
                return Err(format!(
                    "`entries[{at}].index`: expected {next}, where its log ends, found {}",
                    entry.index
                ));
            }
            self.log.put(entry);
        }
        Ok(())
    }

    /// Removes the end of the log. Returns the removed cells, and the reason as far as the trace shows it.
    pub(super) fn truncate(
        &mut self,
        first: Index,
        last: Index,
    ) -> Result<(Vec<CellView>, TruncateReason), String> {
        let end = self.log.last();
        // A crash may lose less than what was in memory.
        let before = self.log.before();
        let exists = first > before.index || (first > 0 && before.term == 0);
        if self.up && (first > last || last != end || !exists) {
            return Err(format!(
                "`first`, `last`: expected a range that ends with {end}, as its log does, found {first} to {last}"
            ));
        }
        let removed = self.cells(first..=last);
        let reason = match self.up {
            false => TruncateReason::Crash,
            true => self.conflict(first).unwrap_or(TruncateReason::Unrecorded),
        };
        self.truncate_after(first.saturating_sub(1));
        self.limit_to_log();
        Ok((removed, reason))
    }

    /// Limits a crashed node to its log; its next start contains the exact indexes.
    fn limit_to_log(&mut self) {
        if !self.up {
            self.committed = self.committed.min(self.log.last());
            self.applied = self.applied.min(self.log.last());
        }
    }

    /// The entry of the last append that conflicts with the log at an index.
    fn conflict(&self, index: Index) -> Option<TruncateReason> {
        let (leader, entries) = self.append.as_ref()?;
        let (_, new_term) = *entries.iter().find(|(at, _)| *at == index)?;
        let old_term = self.log.term(index)?;
        (old_term != new_term).then_some(TruncateReason::Conflict {
            leader: *leader,
            index,
            old_term,
            new_term,
        })
    }

    fn truncate_after(&mut self, last: Index) {
        if last < self.log.before().index {
            self.log = unknown_up_to(last);
        } else if last < self.log.last() {
            self.log.cut(last);
        }
    }

    /// Applies an entry with the data in the trace. Returns it if the log contains its index.
    pub(super) fn apply(&mut self, index: Index, data: Payload) -> Option<Entry> {
        let known = self.log.get(index).cloned();
        let entry = Entry {
            index,
            data,
            ..known.clone().unwrap_or_default()
        };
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

    /// Replaces the log by a leader's snapshot, in memory. Returns the removed cells.
    pub(super) fn restore(&mut self, index: Index, term: Term) -> Vec<CellView> {
        let removed = self.cells(self.log.first()..=self.log.last());
        let old = std::mem::replace(&mut self.log, LogTail::after(EntryId { index, term }));
        self.disk_log.get_or_insert(old);
        removed
    }

    /// Replaces the state machine and the contents of the disk by the snapshot.
    pub(super) fn install(&mut self, index: Index, term: Term) {
        self.disk_log = None;
        self.snapshot = (index, term);
        self.applied = index;
        self.next_apply = Some(index + 1);
        self.committed = self.committed.max(index);
        (self.kv, self.kv_in_snapshot) = (None, None);
    }

    /// Removes entries from the start of the log.
    pub(super) fn compact(&mut self, last: Index) -> Result<(), String> {
        let end = self.log.last();
        if last > end {
            return Err(format!(
                "`last`: expected at most {end}, where its log ends, found {last}"
            ));
        }
        self.log.compact(last);
        Ok(())
    }

    /// Updates what an arriving message reveals about this node.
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
            let entries = entries.iter().map(|entry| (entry.index, entry.term));
            self.append = Some((message.from, entries.collect()));
        }
    }

    /// Its entries within a range. A trace does not record where they are stored, so they count as fsynced.
    pub(super) fn cells(&self, range: RangeInclusive<Index>) -> Vec<CellView> {
        let first = (*range.start()).max(self.log.first());
        let last = (*range.end()).min(self.log.last());
        let entries = (first..=last).filter_map(|index| self.log.get(index));
        entries
            .map(|entry| cell_view(entry, Durability::Stored))
            .collect()
    }

    pub(super) fn view(&self, id: NodeId) -> NodeView {
        let last = self.log.last_id();
        let before = self.log.before();
        // Only candidates have any: every change of the role clears them.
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
            kv: self.kv.as_ref().map(Kv::pairs).unwrap_or_default(),
            config: self.config.clone(),
            is_learner: self.config.learners.contains(&id),
            pending_conf_index: 0,
            lead_transferee: 0,
            took_over: false,
            uncommitted_size: 0,
        }
    }
}

/// A log that ends with `last` and whose entries are unknown.
fn unknown_up_to(last: Index) -> LogTail {
    LogTail::after(EntryId {
        index: last,
        term: 0,
    })
}
