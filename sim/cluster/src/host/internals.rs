//! Builds the views of the state inside a host's process, and of its recovery from the disk.
use super::job::{Job, Source};
use super::{Actor, Host, Process};
use crate::observe;
use crate::view::{HostThread, Internals, MessageFields, ReadyView, ReplayView};

impl Host {
    pub(crate) fn taken_messages(&self) -> impl Iterator<Item = &raft_core::Message> {
        let jobs = self
            .process
            .iter()
            .flat_map(|process| process.jobs.iter().flatten());
        let messages = jobs.flat_map(|job| job.messages());
        messages.flat_map(|message| std::iter::once(message).chain(&message.responses[..]))
    }

    /// Iterates over the messages in the inbox, in the current Ready and in raft's `msgs`.
    pub(crate) fn messages_outside_threads(&self) -> impl Iterator<Item = &raft_core::Message> {
        let queued = self.process.iter().flat_map(|process| {
            let in_ready = process.jobs[Actor::Main.index()]
                .iter()
                .flat_map(Job::messages);
            in_ready.chain(process.raw.raft().outgoing())
        });
        self.inbox.iter().map(|(message, _)| message).chain(queued)
    }

    pub(crate) fn append_responses(&self) -> impl Iterator<Item = &[raft_core::Message]> {
        let thread = Actor::Thread(HostThread::Append).index();
        let jobs = self.process.iter().flat_map(move |it| &it.jobs[thread]);
        jobs.map(Job::messages)
    }

    /// Returns the state inside the process, or `None` while the node is down.
    pub(crate) fn internals(&self) -> Option<Internals> {
        let process = self.process.as_ref()?;
        let storage = process.raw.storage();
        let queue = |thread| {
            let jobs = process.jobs[Actor::Thread(thread).index()].iter();
            let messages = jobs.filter_map(|job| match &job.source {
                Source::Message(message) => Some(MessageFields::from(&**message)),
                Source::Ready(_) | Source::ToApply(_) | Source::Empty => None,
            });
            messages.collect()
        };
        Some(Internals {
            ready: self.ready_view(process),
            append_queue: queue(HostThread::Append),
            apply_queue: queue(HostThread::Apply),
            applyc: Self::applyc_view(process),
            ..observe::internals(&process.raw, storage.hard_state, storage.snapshot.id())
        })
    }

    /// Returns the Ready that the main loop is handling, or else the one that it would take now.
    fn ready_view(&self, process: &Process) -> Option<ReadyView> {
        match process.jobs[Actor::Main.index()].front() {
            Some(job) => job.ready_view(),
            // Taking a Ready changes the node, so it is taken from a copy.
            None if process.raw.has_ready() => {
                let mut job = Job::new(Source::Ready(process.raw.clone().ready()));
                job.plan_ready(self.ready_options());
                job.ready_view()
            }
            None => None,
        }
    }

    /// Returns the data that the last restart read or, while the node is down, that the next one
    /// will read. Returns `None` if the node has never crashed.
    pub(crate) fn replay_view(&self) -> Option<ReplayView> {
        match &self.process {
            Some(process) => process.replayed,
            None => self.next_replay(),
        }
    }

    /// Returns the data that a restart would read now, or `None` if the node has never crashed.
    pub(super) fn next_replay(&self) -> Option<ReplayView> {
        let snapshot = self.wal.snapshot();
        Some(ReplayView {
            committed_at_crash: self.committed_at_crash?,
            snapshot,
            hard_state: self.wal.synced_hard_state(),
            last_index: self.wal.synced_log().last().max(snapshot.index),
        })
    }
}
