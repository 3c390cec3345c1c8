//! Jobs, the units of work of a host's main loop and storage threads, and the stages that each job
//! needs.
use super::node::{Answer, HandledReady};
use crate::config::HostKind;
use crate::event::StageWork;
use crate::view::HostStage::{self, *};
use crate::view::{MessageFields, ReadyView, index_range};
use raft_core::{
    Entry, EntryType, HardState, Index, Message, MessageType, ReadState, Ready, Snapshot,
};

/// A Ready, or the part of a Ready that a storage thread handles.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Job {
    pub(super) source: Source,
    /// The stages that the job needs, in order.
    pub(super) stages: Vec<HostStage>,
    /// The index in `stages` of the next stage to run.
    pub(super) stage_position: usize,
    /// The snapshot that the job took, which a later stage records in the WAL.
    pub(super) taken_snapshot: Option<Box<Snapshot>>,
    /// Whether the job contains only heartbeats and heartbeat responses.
    heartbeats_only: bool,
    /// The messages that were moved out of the Ready, so that views can still show them.
    pub(super) sent: Vec<MessageFields>,
    /// The first and last index of the committed entries that were moved out of the Ready.
    pub(super) applied: Option<(Index, Index)>,
    /// Whether the messages of a Ready are sent before it is persisted.
    pub(super) sends_first: bool,
    /// The newest format among the membership changes that this Ready has sent on `applyc`.
    pub(super) conf_change: Option<EntryType>,
    /// The index in `stages` of a stage that waits for the apply thread.
    waits_for_apply_at: Option<usize>,
}

/// The data that a job works on.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) enum Source {
    /// The Ready is not taken yet, or is advanced.
    #[default]
    Empty,
    Ready(Box<Ready>),
    /// A `MsgStorageAppend` or `MsgStorageApply` for a storage thread.
    Message(Box<Message>),
    /// The part of a Ready that etcd's server has sent on `applyc`.
    ToApply(Box<ToApply>),
}

/// The options that determine which stages a Ready needs, and in which order.
#[derive(Clone, Copy, Debug)]
pub(super) struct ReadyOptions {
    /// Whether storage threads persist and apply the entries.
    pub(super) async_writes: bool,
    /// Whether messages are sent before the Ready is persisted, which breaks a safety rule.
    pub(super) send_first: bool,
    pub(super) host: HostKind,
    /// Whether the node is the leader when the Ready is taken.
    pub(super) is_leader: bool,
}

impl From<Answer> for Job {
    /// Creates the job for the Ready in an answer. It has no stages until they are planned.
    fn from(answer: Answer) -> Self {
        match answer {
            Answer::Ready(ready) => Self::new(Source::Ready(ready)),
            _ => Self::default(),
        }
    }
}

impl Job {
    /// Adds the stages of a Ready. With asynchronous writes the job only sends messages, and the
    /// storage threads do the rest.
    pub(super) fn plan_ready(&mut self, options: ReadyOptions) {
        let async_writes = options.async_writes;
        let is_server = options.host == HostKind::EtcdServer;
        self.sends_first = options.send_first || is_server && options.is_leader;
        let has_messages = !self.messages().is_empty();
        self.stages = Vec::with_capacity(HostStage::ALL.len());
        self.stages.push(TakeReady);
        self.push_stage_if(Send, has_messages && self.sends_first);
        if !async_writes {
            self.push_write_stages(self.must_sync());
        }
        if is_server && self.waits_for_apply(options.is_leader) {
            self.waits_for_apply_at = Some(self.stages.len());
        }
        self.push_stage_if(Send, has_messages && !self.sends_first);
        let applies = !async_writes && !is_server;
        self.push_stage_if(Apply, applies && !self.committed_entries().is_empty());
        self.push_stage_if(Advance, !async_writes);
    }

    /// Returns whether etcd's server waits for its apply thread after it has persisted this Ready.
    fn waits_for_apply(&self, is_leader: bool) -> bool {
        if is_leader {
            // etcd's server has no such changes. Without this wait, `Advance` would not see the
            // joint configuration that it has to leave.
            return self.conf_change == Some(EntryType::EntryConfChangeV2);
        }
        self.conf_change.is_some() || self.snapshot().is_some()
    }

    /// Returns whether the next stage depends on the progress of the apply thread.
    pub(super) fn is_at_wait_for_apply(&self) -> bool {
        self.waits_for_apply_at == Some(self.stage_position)
    }

    /// Creates the job for a storage thread. `must_sync` comes from the Ready that contained the
    /// message.
    pub(super) fn from_storage_message(message: Message, must_sync: bool) -> Self {
        let mut job = Self::new(Source::Message(Box::new(message)));
        job.push_write_stages(must_sync);
        job.push_stage_if(Apply, !job.committed_entries().is_empty());
        job.stages.push(Respond);
        job
    }

    /// Creates a job without stages.
    pub(super) fn new(source: Source) -> Self {
        let heartbeats_only = match &source {
            Source::Ready(ready) => {
                ready.soft_state.is_none()
                    && ready.read_states.is_empty()
                    && ready.messages.iter().all(|m| m.msg_type.is_heartbeat())
            }
            Source::Message(_) | Source::ToApply(_) | Source::Empty => true,
        };
        let mut job = Self {
            source,
            heartbeats_only,
            ..Self::default()
        };
        job.heartbeats_only &= !job.has_wal_records()
            && job.snapshot().is_none()
            && job.committed_entries().is_empty();
        job
    }

    fn push_stage_if(&mut self, stage: HostStage, needed: bool) {
        self.stages.extend(needed.then_some(stage));
    }

    /// Adds the stages that persist the received snapshot, the HardState and the entries.
    fn push_write_stages(&mut self, must_sync: bool) {
        let (has_wal_records, has_snapshot) = (self.has_wal_records(), self.snapshot().is_some());
        self.push_stage_if(SnapSave, has_snapshot);
        self.push_stage_if(SnapMark, has_snapshot);
        self.push_stage_if(WalSave, has_wal_records);
        self.push_stage_if(WalSync, has_wal_records && must_sync || has_snapshot);
        self.push_stage_if(SnapInstall, has_snapshot);
        self.push_stage_if(StorageAppend, !self.entries().is_empty());
    }

    /// Returns whether the job has a HardState or entries to write to the WAL.
    fn has_wal_records(&self) -> bool {
        self.hard_state().is_some() || !self.entries().is_empty()
    }

    /// Returns the stages that have yet to run.
    pub(super) fn remaining_stages(&self) -> &[HostStage] {
        &self.stages[self.stage_position..]
    }

    /// Returns the next stage, or `None` if all stages are done.
    pub(super) fn next_stage(&self) -> Option<HostStage> {
        self.stages.get(self.stage_position).copied()
    }

    /// Inserts the stages that take a snapshot, so that they run next.
    pub(super) fn insert_snapshot_stages(&mut self) {
        let position = self.stage_position;
        self.stages
            .splice(position..position, [SnapTake, SnapRecord, Compact]);
    }

    /// Keeps a new snapshot for the stage that records it.
    pub(super) fn keep_snapshot(&mut self, snapshot: Snapshot) {
        self.taken_snapshot = Some(Box::new(snapshot));
    }

    /// Returns the entries to persist.
    pub(super) fn entries(&self) -> &[Entry] {
        match &self.source {
            Source::Ready(ready) => &ready.entries,
            Source::Message(m) if m.msg_type == MessageType::MsgStorageAppend => &m.entries,
            _ => &[],
        }
    }

    /// Returns whether the job is a Ready whose writes must be fsynced.
    pub(super) fn must_sync(&self) -> bool {
        matches!(&self.source, Source::Ready(ready) if ready.must_sync)
    }

    /// Returns the HardState to persist, if it changed.
    pub(super) fn hard_state(&self) -> Option<HardState> {
        match &self.source {
            Source::Ready(ready) => ready.hard_state,
            Source::Message(m) => m.hard_state(),
            Source::ToApply(_) | Source::Empty => None,
        }
    }

    /// Returns the snapshot received from the leader, if any.
    pub(super) fn snapshot(&self) -> Option<&Snapshot> {
        match &self.source {
            Source::Ready(ready) => ready.snapshot.as_deref(),
            Source::Message(m) => m.snapshot.as_deref(),
            Source::ToApply(ap) => ap.snapshot.as_ref(),
            Source::Empty => None,
        }
    }

    /// Returns the committed entries to apply.
    pub(super) fn committed_entries(&self) -> &[Entry] {
        match &self.source {
            Source::Ready(ready) => &ready.committed_entries,
            Source::Message(m) if m.msg_type == MessageType::MsgStorageApply => &m.entries,
            Source::ToApply(ap) => &ap.entries,
            _ => &[],
        }
    }

    /// Takes the committed entries to apply.
    ///
    /// They are moved out of a Ready, because after a restart they are the whole log and a
    /// checkpoint may clone the job before Advance. A storage thread keeps its copy, because its
    /// response refers to them.
    pub(super) fn take_committed(&mut self) -> Vec<Entry> {
        match &mut self.source {
            Source::Ready(ready) => {
                self.applied = index_range(&ready.committed_entries);
                std::mem::take(&mut ready.committed_entries)
            }
            _ => self.committed_entries().to_vec(),
        }
    }

    /// Returns the messages to send: those of a Ready, or the responses of a storage thread.
    pub(super) fn messages(&self) -> &[Message] {
        match &self.source {
            Source::Ready(ready) => &ready.messages,
            Source::Message(m) => &m.responses,
            Source::ToApply(_) | Source::Empty => &[],
        }
    }

    pub(super) fn take_messages(&mut self) -> Vec<Message> {
        match &mut self.source {
            Source::Ready(ready) => {
                self.sent = ready.messages.iter().map(MessageFields::from).collect();
                std::mem::take(&mut ready.messages)
            }
            Source::Message(m) => std::mem::take(&mut m.responses).into_iter().collect(),
            Source::ToApply(_) | Source::Empty => Vec::new(),
        }
    }

    /// Takes the Ready out of the job, for `Advance`. Panics in the job of a storage thread.
    pub(super) fn take_ready(&mut self) -> HandledReady {
        match std::mem::take(&mut self.source) {
            Source::Ready(ready) => HandledReady(ready),
            _ => panic!("only a Ready is advanced"),
        }
    }

    /// Returns the reads that can be served once their index is applied.
    pub(super) fn reads(&self) -> Vec<ReadState> {
        match &self.source {
            Source::Ready(ready) => ready.read_states.clone(),
            _ => Vec::new(),
        }
    }

    /// Returns whether the job's Ready names a different leader from the previous Ready.
    pub(super) fn has_new_leader(&self) -> bool {
        // A node's role never changes while it knows the same leader.
        matches!(&self.source, Source::Ready(ready)
            if ready.soft_state.is_some_and(|state| state.lead != raft_core::NONE))
    }

    /// Returns the job's Ready as it was taken, or `None` if the job belongs to a storage thread.
    pub(super) fn ready_view(&self) -> Option<ReadyView> {
        let Source::Ready(ready) = &self.source else {
            return None;
        };
        let mut view = ReadyView::from(&**ready);
        view.messages.extend(&self.sent);
        view.committed_entries = view.committed_entries.or(self.applied);
        view.stages.clone_from(&self.stages);
        view.stages_done = self.stage_position;
        Some(view)
    }

    /// Returns the number of items that a clone of the job copies, including the job itself.
    pub(super) fn backlog(&self) -> usize {
        let entries = self.entries().len() + self.committed_entries().len();
        1 + entries + self.messages().len() + self.sent.len()
    }

    /// Returns the first and last index of the entries to persist, or else of those to apply.
    pub(super) fn index_range(&self) -> Option<(Index, Index)> {
        index_range(self.entries()).or_else(|| index_range(self.committed_entries()))
    }

    /// Summarizes the data that `stage` is about to handle.
    pub(super) fn work(&self, stage: HostStage) -> StageWork {
        let new = index_range(self.entries());
        let snapshot = match stage {
            SnapRecord => self.taken_snapshot.as_deref(),
            TakeReady | SnapSave | SnapMark | SnapInstall => self.snapshot(),
            Apply if matches!(self.source, Source::ToApply(_)) => self.snapshot(),
            _ => None,
        };
        StageWork {
            entries: match stage {
                TakeReady | WalSave | WalSync | StorageAppend | Advance => new,
                Apply => index_range(self.committed_entries()),
                Respond => self.index_range(),
                _ => None,
            },
            hard_state: match stage {
                TakeReady | WalSave | WalSync => self.hard_state().is_some(),
                _ => false,
            },
            messages: match stage {
                TakeReady | Send | Respond => self.messages().len(),
                _ => 0,
            },
            snapshot: snapshot.map(|snapshot| snapshot.metadata.index),
            heartbeats_only: self.heartbeats_only,
        }
    }
}

/// The value that `applyc` carries. It has either entries or a snapshot.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct ToApply {
    pub(super) entries: Vec<Entry>,
    pub(super) snapshot: Option<Snapshot>,
}
