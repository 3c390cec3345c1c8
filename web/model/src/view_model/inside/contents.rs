//! Reads what each box holds from the simulator.

use super::Part;
use analysis::origin::{completed_stage, sent_messages};
use cluster::event::Event;
use cluster::view::{
    EntryView, HostStage, Internals, MessageFields, NodeView, ReadyView, WalRecordView,
};
use raft_core::{HardState, Index, NodeId, Term};
use std::sync::Arc;
use timeline::lab::Lab;

/// The most entries that a box draws as cells.
const MAX_CELLS: u64 = 4;

/// A first and a last index.
type Span = (Index, Index);

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Content {
    Empty,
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
    HardState(HardState),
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
    },
    Jobs(usize),
}

impl Content {
    fn log(snapshot: Option<Index>, span: Option<Span>, known: &[EntryView]) -> Self {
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

    fn messages(messages: &[MessageFields]) -> Self {
        if messages.is_empty() { Content::Empty } else { Content::Messages(messages.to_vec()) }
    }

    fn jobs(queue: &[MessageFields]) -> Self {
        if queue.is_empty() { Content::Empty } else { Content::Jobs(queue.len()) }
    }

    pub(super) fn has_snapshot(&self) -> bool {
        matches!(self, Content::Log { snapshot: Some(_), .. })
    }
}

/// A simulated node after a step.
pub(super) struct Node<'a> {
    pub lab: &'a Lab,
    pub view: NodeView,
    /// `None` while the node is down.
    pub internals: Option<Internals>,
    /// The stage that the node has run in the step.
    pub completed: Option<HostStage>,
    /// The messages that it has passed to the network in the step.
    sent: Vec<MessageFields>,
}

impl<'a> Node<'a> {
    pub(super) fn read(lab: &'a Lab, id: NodeId, events: &[Event]) -> Option<Self> {
        let view = lab.cluster()?.nodes().into_iter().find(|node| node.id == id)?;
        let completed = completed_stage(events).filter(|(node, _)| *node == id);
        let sent = sent_messages(events).filter(|(node, _)| *node == id);
        Some(Node {
            lab,
            view,
            internals: lab.internals(id),
            completed: completed.map(|(_, stage)| stage),
            sent: sent.map(|(_, message)| message.into()).collect(),
        })
    }

    pub(super) fn is_async(&self) -> bool {
        !self.view.host.threads.is_empty()
    }

    pub(super) fn is_member(&self) -> bool {
        self.internals.as_ref().is_some_and(|it| it.tracker.progress().get(self.view.id).is_some())
    }

    pub(super) fn taken_ready(&self) -> Option<&ReadyView> {
        self.internals.as_ref()?.ready.as_ref().filter(|ready| ready.stages_done > 0)
    }

    /// Returns the stages of the taken Ready and of each thread's job, and how many have run.
    pub(super) fn jobs(&self) -> impl Iterator<Item = (&[HostStage], usize)> {
        let of_threads = self.view.host.threads.iter().filter_map(|thread| {
            let done = thread.stages.iter().position(|stage| Some(*stage) == thread.stage)?;
            Some((&thread.stages[..], done))
        });
        of_threads.chain(self.taken_ready().map(|ready| (&ready.stages[..], ready.stages_done)))
    }

    fn has_run(&self, stage: HostStage) -> bool {
        self.jobs().any(|(stages, done)| stages[..done].contains(&stage))
    }

    pub(super) fn content(&self, part: Part) -> Content {
        match part {
            Part::Wal => self.wal(),
            Part::SnapshotFile => {
                let file = self.view.host.snapshots.iter().find(|file| file.counts);
                Content::log(file.map(|file| file.index), None, &[])
            }
            _ => self.in_memory(part).unwrap_or(Content::Empty),
        }
    }

    fn in_memory(&self, part: Part) -> Option<Content> {
        let (log, internals, ready) =
            (&self.view.log, self.internals.as_ref()?, self.taken_ready());
        let unstable = &internals.unstable;
        Some(match part {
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
            Part::StepsOnAdvance => Content::messages(&internals.steps_on_advance),
            Part::HardState => Content::HardState(ready?.hard_state?),
            Part::Entries => {
                // A later append can have replaced the entries from this offset on.
                let intact = unstable
                    .last_entries
                    .partition_point(|it| it.index < unstable.offset_in_progress);
                let snapshot = ready?.snapshot.map(|it| it.index);
                Content::log(snapshot, ready?.entries, &unstable.last_entries[..intact])
            }
            Part::Messages => Content::messages(&ready?.messages),
            Part::CommittedEntries => self.committed(ready?.committed_entries?),
            Part::Storage => {
                let storage = self.lab.storage(self.view.id)?;
                let snapshot = Some(internals.storage.snapshot.index).filter(|index| *index > 0);
                Content::log(
                    snapshot,
                    Some((storage.first, storage.last)),
                    &internals.storage.last_entries,
                )
            }
            Part::Transport if self.has_run(HostStage::Send) => Content::messages(&ready?.messages),
            Part::Transport if self.completed.is_some() => Content::messages(&self.sent),
            Part::StateMachine if log.machine > 0 => Content::Applied { last: log.machine },
            Part::AppendThread => Content::jobs(&internals.append_queue),
            Part::ApplyThread => Content::jobs(&internals.apply_queue),
            _ => return None,
        })
    }

    fn committed(&self, (first, last): Span) -> Content {
        let known = self.lab.entries(self.view.id, first..=last.min(first + MAX_CELLS));
        Content::log(None, Some((first, last)), &known)
    }

    /// Returns what the current work has written without an fsync, or else what is fsynced.
    fn wal(&self) -> Content {
        let host = &self.view.host;
        if self.has_run(HostStage::SnapSave) && !self.has_run(HostStage::WalSave) {
            return Content::log(host.snapshots.last().map(|file| file.index), None, &[]);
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
