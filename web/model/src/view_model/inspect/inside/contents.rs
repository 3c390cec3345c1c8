//! Reads what each box holds from the simulator.

use super::Part;
use super::node::Node;
use cluster::view::{EntryView, HostStage, MessageFields, WalRecordView};
use raft_core::{
    HardState, Index, MessageType, NodeId, ReadState, StateType, Term, is_local_msg_target,
};
use std::sync::Arc;

/// The most entries that a box draws as cells.
const MAX_CELLS: u64 = 4;

/// A first and a last index.
type Span = (Index, Index);

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Content {
    Empty,
    Vote {
        term: Term,
        vote: NodeId,
    },
    /// A leader's `Match` for each member.
    Matches(Vec<(NodeId, Index)>),
    /// The voters whose grants a candidate has counted.
    Granted(Vec<NodeId>),
    Indexes {
        committed: Index,
        applied: Index,
    },
    Log {
        snapshot: Option<Index>,
        span: Option<Span>,
        /// The term and the command of each entry, unless there are many or some are unknown.
        entries: Vec<(Term, Arc<str>)>,
    },
    Messages(Vec<MessageFields>),
    SoftState(StateType),
    HardState {
        state: HardState,
        /// Whether its term or its vote is the news, and not its commit index.
        is_of_election: bool,
    },
    /// The index of each confirmed read.
    Reads(Vec<Index>),
    /// The WAL's record of the snapshot file with this index.
    SnapshotRecord(Index),
    WrittenEntries {
        last: Index,
    },
    WrittenCommit(Index),
    WrittenHardState,
    Fsynced {
        last: Index,
    },
    FsyncedHardState,
    Applied {
        last: Index,
        values: String,
    },
    /// The entries of a `MsgStorageAppend`, and the responses that wait for them.
    Append(Span, Box<Content>),
    /// The jobs of a storage thread, and what they carry.
    Jobs(usize, Box<Content>),
}

impl Content {
    pub(super) fn log(snapshot: Option<Index>, span: Option<Span>, known: &[EntryView]) -> Self {
        let span = span.filter(|(first, last)| first <= last);
        if snapshot.is_none() && span.is_none() {
            return Content::Empty;
        }
        let entry = |index| {
            let entry = known.iter().find(|it| it.index == index)?;
            Some((entry.term, entry.text.clone()))
        };
        let short = span.filter(|(first, last)| last - first < MAX_CELLS);
        let entries = short.and_then(|(first, last)| (first..=last).map(entry).collect());
        Content::Log { snapshot, span, entries: entries.unwrap_or_default() }
    }

    pub(super) fn messages(messages: &[MessageFields]) -> Self {
        if messages.is_empty() { Content::Empty } else { Content::Messages(messages.to_vec()) }
    }

    /// Leaves out the report to raft if other responses wait with it, because they matter more.
    fn append(entries: Option<Span>, responses: &[MessageFields]) -> Self {
        let mut waiting = responses.to_vec();
        waiting.retain(|it| it.kind != MessageType::MsgStorageAppendResp);
        let responses = Content::messages(if waiting.is_empty() { responses } else { &waiting });
        match entries {
            Some(span) => Content::Append(span, Box::new(responses)),
            None => responses,
        }
    }

    fn reads(states: &[ReadState]) -> Option<Self> {
        let indexes = Vec::from_iter(states.iter().map(|read| read.index));
        (!indexes.is_empty()).then_some(Content::Reads(indexes))
    }

    fn jobs(count: usize, carried: Content) -> Self {
        if count == 0 { Content::Empty } else { Content::Jobs(count, Box::new(carried)) }
    }
}

impl Node<'_> {
    pub(super) fn content(&self, part: Part) -> Content {
        match part {
            Part::Wal => self.wal(),
            Part::SnapshotFile => Content::log(self.snapshot_file(), None, &[]),
            _ => self.in_memory(part).unwrap_or(Content::Empty),
        }
    }

    fn in_memory(&self, part: Part) -> Option<Content> {
        let (log, internals, ready) =
            (&self.view.log, self.internals.as_ref()?, self.ready.as_ref());
        let unstable = &internals.unstable;
        Some(match part {
            Part::Vote => Content::Vote { term: self.view.term, vote: self.view.vote },
            Part::Tracker => match self.view.role {
                StateType::Follower => return None,
                StateType::Leader => Content::Matches(
                    self.view.progress.iter().map(|it| (it.follower, it.matched)).collect(),
                ),
                StateType::PreCandidate | StateType::Candidate => {
                    let granted =
                        internals.tracker.votes().iter().filter(|(_, is_granted)| **is_granted);
                    Content::Granted(granted.map(|(voter, _)| *voter).collect())
                }
            },
            Part::Indexes => Content::Indexes { committed: log.committed, applied: log.applied },
            Part::Unstable => {
                let span = (log.unstable_offset, log.last);
                Content::log(
                    unstable.snapshot.map(|it| it.index),
                    Some(span),
                    &unstable.last_entries,
                )
            }
            Part::Msgs => Content::messages(&internals.msgs),
            Part::MsgsAfterAppend => Content::messages(&internals.msgs_after_append),
            Part::ToApply => self.committed((log.first.max(log.applying + 1), log.committed)),
            Part::ConfirmedReads => Content::reads(&internals.read_states)?,
            Part::StepsOnAdvance => Content::messages(&internals.steps_on_advance),
            Part::Storage => {
                let storage = self.lab.storage(self.view.id)?;
                let snapshot = Some(internals.storage.snapshot.index).filter(|index| *index > 0);
                Content::log(
                    snapshot,
                    Some((storage.first, storage.last)),
                    &internals.storage.last_entries,
                )
            }
            Part::Transport if self.has_run(HostStage::Send) && !self.is_async() => {
                Content::messages(&ready?.messages)
            }
            Part::Transport if !self.completed.is_empty() => Content::messages(&self.sent),
            Part::StateMachine if log.machine > 0 => {
                let pairs = self.view.kv.iter().map(|(key, value)| format!("{key}={value}"));
                Content::Applied { last: log.machine, values: Vec::from_iter(pairs).join(" ") }
            }
            Part::AppendThread => {
                let responses = &self.thread_responses;
                let spans = || internals.append_queue.iter().filter_map(|it| it.entries);
                let entries = spans().map(|it| it.0).min().zip(spans().next_back().map(|it| it.1));
                Content::jobs(responses.len(), Content::append(entries, &responses.concat()))
            }
            Part::ApplyThread => {
                let queue = &internals.apply_queue;
                let span = (queue.first()?.entries?.0, queue.last()?.entries?.1);
                Content::jobs(queue.len(), self.committed(span))
            }
            Part::Applyc => match (internals.applyc.snapshot, internals.applyc.entries) {
                (None, Some(span)) => self.committed(span),
                (snapshot, span) => Content::log(snapshot, span, &[]),
            },
            _ => return self.in_ready(part),
        })
    }

    fn in_ready(&self, part: Part) -> Option<Content> {
        let (ready, unstable) = (self.ready.as_ref()?, &self.internals.as_ref()?.unstable);
        Some(match part {
            Part::SoftState => Content::SoftState(ready.soft_state?.state),
            // Without entries, only a new term or vote needs an fsync.
            Part::HardState => Content::HardState {
                state: ready.hard_state?,
                is_of_election: ready.must_sync && ready.entries.is_none(),
            },
            Part::Snapshot => Content::log(Some(ready.snapshot?.index), None, &[]),
            Part::Entries => {
                // A later append can have replaced the entries from this offset on.
                let intact = unstable
                    .last_entries
                    .partition_point(|it| it.index < unstable.offset_in_progress);
                Content::log(None, ready.entries, &unstable.last_entries[..intact])
            }
            Part::Messages => {
                let mut messages = ready.messages.clone();
                messages.retain(|it| !is_local_msg_target(it.to));
                Content::messages(&messages)
            }
            Part::StorageAppend => {
                Content::jobs(1, Content::append(ready.entries, self.ready_responses.as_ref()?))
            }
            Part::ReadStates => Content::reads(&ready.read_states)?,
            Part::CommittedEntries => self.committed(ready.committed_entries?),
            _ => return None,
        })
    }

    pub(super) fn committed(&self, (first, last): Span) -> Content {
        let known = self.lab.entries(self.view.id, first..=last.min(first + MAX_CELLS));
        Content::log(None, Some((first, last)), &known)
    }

    /// Returns the index of the newest snapshot file, other than one that a restart ignores or has
    /// ignored, because the WAL does not record it as committed.
    fn snapshot_file(&self) -> Option<Index> {
        let is_writing = self.has_run(HostStage::SnapSave) || self.has_run(HostStage::SnapTake);
        let in_storage = self.internals.as_ref().map_or(0, |it| it.storage.snapshot.index);
        let applied = self.view.log.machine.max(in_storage);
        let mut files = self.view.host.snapshots.iter();
        Some(files.rfind(|file| file.counts || file.index <= applied || is_writing)?.index)
    }

    /// Returns what the current work has written without an fsync, or else what is fsynced.
    fn wal(&self) -> Content {
        let host = &self.view.host;
        let is_record =
            |stage: &HostStage| matches!(stage, HostStage::SnapMark | HostStage::SnapRecord);
        if self.completed.iter().any(is_record)
            && let Some((WalRecordView::Snapshot { index, .. }, _)) = host.wal_records.last()
        {
            return Content::SnapshotRecord(*index);
        }
        let unsynced = host.wal_records.iter().filter(|(_, is_synced)| !is_synced);
        let mut unsynced = unsynced.map(|(record, _)| *record);
        if unsynced.clone().any(|record| matches!(record, WalRecordView::Entry { .. })) {
            return Content::WrittenEntries { last: host.wal_last };
        }
        let (synced_term, synced_vote, _) = host.synced_hard_state;
        match unsynced.next_back() {
            Some(WalRecordView::HardState { term, vote, commit })
                if self.has_run(HostStage::WalSave) =>
            {
                if (term, vote) == (synced_term, synced_vote) {
                    Content::WrittenCommit(commit)
                } else {
                    Content::WrittenHardState
                }
            }
            _ if host.wal_synced > 0 => Content::Fsynced { last: host.wal_synced },
            _ if synced_term > 0 => Content::FsyncedHardState,
            _ => Content::Empty,
        }
    }
}
