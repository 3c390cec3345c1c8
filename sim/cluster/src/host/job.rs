//! Jobs of a host and its threads, and the stages that they take.
use crate::event::StageWork;
use crate::view::HostStage::{self, *};
use raft_core::{Entry, HardState, Index, Message, MessageType, ReadState, Ready, Snapshot};

/// A Ready, or the part of one that a thread handles.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Job {
    pub(super) source: Source,
    /// The stages that it needs, in order.
    pub(super) stages: Vec<HostStage>,
    /// Index in `stages` of the next stage.
    pub(super) at: usize,
    /// A snapshot that was taken but is not yet marked in the WAL.
    pub(super) taken: Option<Box<Snapshot>>,
    /// Whether it holds nothing but heartbeats and their answers.
    heartbeats_only: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Source {
    Ready(Box<Ready>),
    /// A `MsgStorageAppend` or a `MsgStorageApply` for a thread.
    Message(Box<Message>),
}

impl Job {
    /// The job of a Ready; with asynchronous writes the threads do most of it. `send_first` breaks the rule that
    /// messages wait for the disk.
    pub(super) fn of_ready(ready: Box<Ready>, async_writes: bool, send_first: bool) -> Self {
        let (must_sync, sends) = (ready.must_sync, !ready.messages.is_empty());
        let heartbeats_only = ready.soft_state.is_none()
            && ready.read_states.is_empty()
            && ready.messages.iter().all(|m| m.msg_type.is_heartbeat());
        let mut job = Self::new(Source::Ready(ready), heartbeats_only);
        job.needs(TakeReady, true);
        job.needs(Send, sends && send_first);
        if !async_writes {
            job.add_writing(must_sync);
        }
        job.needs(Send, sends && !send_first);
        job.needs(Apply, !async_writes && !job.committed().is_empty());
        job.needs(Advance, !async_writes);
        job
    }

    /// The job of a thread. `must_sync` is that of the Ready that the message came from.
    pub(super) fn of_thread(message: Message, must_sync: bool) -> Self {
        let mut job = Self::new(Source::Message(Box::new(message)), true);
        job.add_writing(must_sync);
        job.needs(Apply, !job.committed().is_empty());
        job.needs(Respond, true);
        job
    }

    /// A job without stages. It is more than `heartbeats_only` if there is something to write or to apply.
    fn new(source: Source, heartbeats_only: bool) -> Self {
        let mut job = Self {
            source,
            stages: Vec::new(),
            at: 0,
            taken: None,
            heartbeats_only,
        };
        job.heartbeats_only &=
            !job.saves() && job.snapshot().is_none() && job.committed().is_empty();
        job
    }

    fn needs(&mut self, stage: HostStage, needed: bool) {
        self.stages.extend(needed.then_some(stage));
    }

    fn add_writing(&mut self, must_sync: bool) {
        let (saves, received) = (self.saves(), self.snapshot().is_some());
        self.needs(SnapSave, received);
        self.needs(SnapMark, received);
        self.needs(WalSave, saves);
        self.needs(WalSync, saves && must_sync || received);
        self.needs(SnapInstall, received);
        self.needs(StorageAppend, !self.entries().is_empty());
    }

    fn saves(&self) -> bool {
        self.hard_state().is_some() || !self.entries().is_empty()
    }

    /// The next stage; `None` when all are done.
    pub(super) fn next(&self) -> Option<HostStage> {
        self.stages.get(self.at).copied()
    }

    /// After Apply: adds the stages of a snapshot.
    pub(super) fn add_snapshot(&mut self) {
        let position = self.at;
        self.stages
            .splice(position..position, [SnapTake, SnapRecord, Compact]);
    }

    /// Entries to write.
    pub(super) fn entries(&self) -> &[Entry] {
        match &self.source {
            Source::Ready(ready) => &ready.entries,
            Source::Message(m) if m.msg_type == MessageType::MsgStorageAppend => &m.entries,
            Source::Message(_) => &[],
        }
    }

    /// HardState to write.
    pub(super) fn hard_state(&self) -> Option<HardState> {
        match &self.source {
            Source::Ready(ready) => ready.hard_state,
            Source::Message(m) => m.hard_state(),
        }
    }

    /// A received snapshot.
    pub(super) fn snapshot(&self) -> Option<&Snapshot> {
        match &self.source {
            Source::Ready(ready) => ready.snapshot.as_deref(),
            Source::Message(m) => m.snapshot.as_deref(),
        }
    }

    /// Entries to apply.
    pub(super) fn committed(&self) -> &[Entry] {
        match &self.source {
            Source::Ready(ready) => &ready.committed_entries,
            Source::Message(m) if m.msg_type == MessageType::MsgStorageApply => &m.entries,
            Source::Message(_) => &[],
        }
    }

    /// Takes the entries to apply. A Ready does not keep them: after a restart they are the whole log, and a checkpoint
    /// may be taken before Advance. A thread does, because its response names them.
    pub(super) fn take_committed(&mut self) -> Vec<Entry> {
        match &mut self.source {
            Source::Ready(ready) => std::mem::take(&mut ready.committed_entries),
            Source::Message(_) => self.committed().to_vec(),
        }
    }

    /// Messages to send: those of a Ready, or the responses of a thread.
    pub(super) fn messages(&self) -> &[Message] {
        match &self.source {
            Source::Ready(ready) => &ready.messages,
            Source::Message(m) => &m.responses,
        }
    }

    pub(super) fn take_messages(&mut self) -> Vec<Message> {
        match &mut self.source {
            Source::Ready(ready) => std::mem::take(&mut ready.messages),
            Source::Message(m) => std::mem::take(&mut m.responses).into_iter().collect(),
        }
    }

    /// Reads that may be served once their index is applied.
    pub(super) fn take_reads(&mut self) -> Vec<ReadState> {
        match &mut self.source {
            Source::Ready(ready) => std::mem::take(&mut ready.read_states),
            Source::Message(_) => Vec::new(),
        }
    }

    /// Range of its entries, for views.
    pub(super) fn range(&self) -> Option<(Index, Index)> {
        range(self.entries()).or_else(|| range(self.committed()))
    }

    /// What a stage is about to handle.
    pub(super) fn work(&self, stage: HostStage) -> StageWork {
        let new = range(self.entries());
        let snapshot = match stage {
            SnapRecord => self.taken.as_deref(),
            TakeReady | SnapSave | SnapMark | SnapInstall => self.snapshot(),
            _ => None,
        };
        StageWork {
            entries: match stage {
                TakeReady | WalSave | WalSync | StorageAppend | Advance => new,
                Apply => range(self.committed()),
                Respond => self.range(),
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

pub(super) fn range(entries: &[Entry]) -> Option<(Index, Index)> {
    Some((entries.first()?.index, entries.last()?.index))
}
