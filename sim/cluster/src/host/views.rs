//! Builds the views of a host.
use super::faults::INBOX_CAPACITY;
use super::job::Job;
use super::{Actor, Host};
use crate::config::HostKind;
use crate::observe::{entry_view, entry_views, node_view, queued_message_view};
use crate::view::HostThread::{Append, Apply};
use crate::view::{
    Durability, EntryView, HostStage, HostThread, HostView, LogView, NodeView, SnapshotView,
    ThreadView, TimersView,
};
use raft_core::{Index, StateType};
use std::ops::RangeInclusive;

/// How much of a host a view includes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Detail {
    /// Everything but the lists that can grow with the run.
    Summary,
    /// The summary, with the outbox and the inbox.
    Messages,
    Full,
}

impl Host {
    /// Returns the view of this node. The caller sets `isolated`.
    pub(crate) fn view(&self, clock: bool, detail: Detail) -> NodeView {
        let Some(process) = &self.process else {
            return self.crashed_view(detail);
        };
        let mut view = node_view(&process.raw, &process.observer);
        view.timers.tick_ms = self.config.tick_ms;
        view.timers.last_tick_ms = clock.then_some(self.last_tick_ms);
        view.paused = self.paused;
        view.host = self.host_view(detail);
        if detail == Detail::Full {
            view.kv = process.kv.pairs();
        }
        view.log.machine = process.kv.applied();
        let raft = process.raw.raft();
        view.took_over = raft.state() == StateType::Leader && process.transfer_term == raft.term();
        view
    }

    /// Returns the number of waiting messages, entries and records that a clone has to copy.
    pub(crate) fn backlog(&self) -> usize {
        let in_process = self.process.as_ref().map_or(0, |process| {
            let raft = process.raw.raft();
            let in_jobs: usize = process.jobs.iter().flatten().map(Job::backlog).sum();
            let messages = raft.outgoing().len() + raft.msgs_after_append().len();
            let reads = raft.read_states().len() + raft.pending_read_index_messages().len();
            let unconfirmed = raft.unconfirmed_reads().count();
            in_jobs + messages + reads + unconfirmed + raft.log().unstable().entries().len()
        });
        // A full inbox does not change, so it stays shared.
        let inbox = self.inbox.len() % INBOX_CAPACITY;
        in_process + inbox + self.reports.len() + self.wal.unsynced_count()
    }

    /// Returns the log entries within `range`, read from the disk while the node is down.
    pub(crate) fn entry_views(&self, range: RangeInclusive<Index>) -> Vec<EntryView> {
        if let Some(process) = &self.process {
            return entry_views(&process.raw, range, |e| {
                self.wal.durability(e.index, e.term)
            });
        }
        let first = (*range.start()).max(self.wal.synced_log().first());
        let last = (*range.end()).min(self.wal.synced_log().last());
        let stored = (first..=last).filter_map(|index| self.wal.synced_log().get(index));
        stored
            .map(|entry| entry_view(entry, Durability::Stored))
            .collect()
    }

    /// Returns the view of a crashed node, which shows the contents of its disk.
    fn crashed_view(&self, detail: Detail) -> NodeView {
        let hard_state = self.wal.synced_hard_state();
        let (before, last) = (
            self.wal.synced_log().prev_id(),
            self.wal.synced_log().last_id(),
        );
        let config = self.stored_membership();
        NodeView {
            id: self.id,
            up: false,
            isolated: false,
            paused: false,
            role: StateType::Follower,
            term: hard_state.term,
            vote: hard_state.vote,
            lead: 0,
            log: LogView {
                snapshot: (before.index, before.term),
                first: before.index + 1,
                last: last.index,
                last_term: last.term,
                committed: hard_state.commit,
                applying: 0,
                applied: 0,
                machine: 0,
                unstable_offset: last.index + 1,
            },
            timers: TimersView::default(),
            progress: Vec::new(),
            votes: Vec::new(),
            host: self.host_view(detail),
            kv: Vec::new(),
            is_learner: config.learners.contains(&self.id),
            config,
            pending_conf_index: 0,
            lead_transferee: 0,
            took_over: false,
            uncommitted_size: 0,
        }
    }

    fn host_view(&self, detail: Detail) -> HostView {
        let hard_state = self.wal.synced_hard_state();
        let stage = self.next_stage(Actor::Main);
        let process = self.process.as_ref();
        let mut view = HostView {
            stage,
            stages: match process.and_then(|process| process.jobs[Actor::Main.index()].front()) {
                Some(job) => job.stages.clone(),
                None => stage.map(|_| HostStage::TakeReady).into_iter().collect(),
            },
            threads: self.thread_views(detail),
            outbox: Vec::new(),
            inbox: Vec::new(),
            nil_propc: process.and_then(|process| process.propc.nil_reason()),
            blocked_proposals: process.map_or(0, |process| process.propc.len()),
            wal_last: self.wal.last_index(),
            wal_synced: self.wal.synced_log().last(),
            synced_hard_state: (hard_state.term, hard_state.vote, hard_state.commit),
            wal_records: Vec::new(),
            wal_torn: self.wal.is_torn(),
            snapshots: self.snapshot_views(),
            disk_stalled: self.disk_stalled,
            crash_after: self.crash_after,
            panic: self.panic.clone().filter(|_| !self.is_up()),
        };
        if detail != Detail::Summary {
            let waiting = process.into_iter().flat_map(|process| process.outbox());
            view.outbox = waiting.map(|m| queued_message_view(self.id, m)).collect();
            view.inbox = self.inbox.iter().map(|(_, view)| view.clone()).collect();
        }
        if detail == Detail::Full {
            view.wal_records = self.wal.recent_records();
        }
        view
    }

    /// Returns the views of the storage threads that the process has.
    fn thread_views(&self, detail: Detail) -> Vec<ThreadView> {
        let (process, threads): (_, &[_]) = match &self.process {
            Some(process) if process.async_writes => (process, &[Append, Apply]),
            Some(process) if self.config.kind == HostKind::EtcdServer => (process, &[Apply]),
            _ => return Vec::new(),
        };
        let view = |thread: HostThread| {
            let actor = Actor::Thread(thread);
            let queue = &process.jobs[actor.index()];
            ThreadView {
                thread,
                stage: self.next_stage(actor),
                stages: queue.front().map_or(Vec::new(), |job| job.stages.clone()),
                queue: match detail {
                    Detail::Summary | Detail::Messages => Vec::new(),
                    Detail::Full => queue.iter().map(Job::index_range).collect(),
                },
            }
        };
        threads.iter().copied().map(view).collect()
    }

    fn snapshot_views(&self) -> Vec<SnapshotView> {
        let newest = self.wal.snapshot();
        let view = |file: &raft_core::Snapshot| SnapshotView {
            index: file.metadata.index,
            term: file.metadata.term,
            bytes: file.data.len(),
            counts: file.id() == newest,
        };
        self.snapshots.files().map(view).collect()
    }
}
