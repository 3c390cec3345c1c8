//! Handles a Ready in the order of `raftNode.start` in etcd 3.6's server, one stage per step.
//!
//! The stages are those of [`ready_loop`](super::ready_loop), and the apply thread stands for the
//! goroutine that runs `applyAll`. docs/etcd-map.md lists the differences from etcd.
use super::job::{Job, Source, ToApply};
use super::node::Case::{Advancec, Readyc};
use super::raft_node::RaftNode;
use super::snapshots::SaveStage::{SaveFile, SaveRecord};
use super::snapshots::SnapshotStage::{Decide, Discard, Record, Take};
use super::{Actor, Host, Process};
use crate::config::HostKind;
use crate::view::HostStage::{
    self, Advance, Apply, Compact, Send, SnapInstall, SnapMark, SnapRecord, SnapSave, SnapTake,
    StorageAppend, TakeReady, WalSave, WalSync,
};
use crate::view::{ApplycView, HostThread};
use crate::wal::SnapshotOrigin::Received;
use raft_core::EntryType::{self, EntryConfChange, EntryConfChangeV2};
use raft_core::Index;
use std::collections::VecDeque;

const APPLIER: Actor = Actor::Thread(HostThread::Apply);

impl RaftNode<'_> {
    /// Runs one stage of a Ready.
    #[cfg_attr(
        feature = "calls",
        traced(etcd = raftNode::start, fold(report_installed, SnapMark))
    )]
    pub(super) fn start(&mut self, rd: &mut Job, stage: HostStage) {
        match stage {
            TakeReady => {
                *rd = self.node.run(Readyc).into();
                self.send_on_applyc(rd);
            }
            Send if rd.sends_first => {
                // A leader's followers persist while it does.
                let ms = self.process_messages(rd.take_messages());
                self.send(ms, rd.must_sync());
            }
            SnapSave => {
                if let Some(snap) = rd.snapshot() {
                    self.save_snap(snap, SaveFile);
                }
            }
            SnapMark => {
                if let Some(snap) = rd.snapshot() {
                    self.save_snap(snap, SaveRecord(Received));
                }
            }
            WalSave => {
                let st = self.state_to_save(rd);
                self.wal.save(st, rd.entries());
            }
            WalSync => {
                self.wal.sync();
            }
            SnapInstall => {
                if let Some(snap) = rd.snapshot() {
                    self.node.storage().apply_snapshot(snap.clone());
                    self.report_installed(snap);
                }
            }
            StorageAppend => {
                self.node.storage().append(rd.entries());
            }
            Send => {
                // Any other node sends only what it has persisted.
                let ms = self.process_messages(rd.take_messages());
                self.send(ms, rd.must_sync());
            }
            Advance => {
                self.node.run(Advancec(rd.take_ready()));
            }
            _ => {}
        }
    }

    /// Queues the committed entries or the snapshot of a Ready for the apply thread.
    fn send_on_applyc(&mut self, rd: &mut Job) {
        let (entries, snapshot) = (rd.take_committed(), rd.snapshot().cloned());
        if entries.is_empty() && snapshot.is_none() {
            return;
        }
        let has = |kind: &EntryType| entries.iter().any(|it| it.entry_type == *kind);
        rd.conf_change = [EntryConfChangeV2, EntryConfChange].into_iter().find(has);
        let mut job = Job::new(Source::ToApply(Box::new(ToApply { entries, snapshot })));
        job.stages.push(Apply);
        self.jobs[APPLIER.index()].push_back(job);
    }

    /// Runs one stage of a value from `applyc`.
    #[cfg_attr(feature = "calls", traced(etcd = applyAll, fold(report_applied)))]
    pub(super) fn apply_all(&mut self, ap: &mut Job, stage: HostStage) {
        match stage {
            Apply => {
                if let Some(snap) = ap.snapshot() {
                    self.publish_snapshot(snap);
                }
                let ents = self.entries_to_apply(ap.take_committed());
                self.publish_entries(&ents);
                self.report_applied(ents);
                self.maybe_trigger_snapshot(ap, Decide);
            }
            SnapTake => {
                self.maybe_trigger_snapshot(ap, Take);
            }
            SnapRecord => {
                self.maybe_trigger_snapshot(ap, Record);
            }
            Compact => {
                self.maybe_trigger_snapshot(ap, Discard);
            }
            _ => {}
        }
    }
}

impl Host {
    /// Returns whether the next stage of an actor waits for the other one, as etcd's two goroutines
    /// do on `notifyc`.
    pub(crate) fn waits_for_goroutine(&self, actor: Actor) -> bool {
        let Some((ready, queue)) = self.server_jobs() else {
            return false;
        };
        if actor == Actor::Main {
            // A snapshot only has to be the current job. A membership change has to be applied.
            let has_to_apply = |job: &Job| job.remaining_stages().contains(&Apply);
            let is_behind = match ready.snapshot() {
                Some(_) => queue.len() > 1,
                None => queue.iter().any(has_to_apply),
            };
            return ready.is_at_wait_for_apply() && is_behind;
        }
        // Only the newest job can belong to the Ready that is not persisted yet.
        let is_of_ready = ready.applied.is_some() || ready.snapshot().is_some();
        let (Some(job), 1, true) = (queue.front(), queue.len(), is_of_ready) else {
            return false;
        };
        let pending = ready.remaining_stages();
        match job.next_stage() {
            Some(Apply) => job.snapshot().is_some() && pending.iter().any(|it| it.uses_disk()),
            _ => pending.iter().any(|it| !matches!(it, Send | Advance)),
        }
    }

    /// Returns the current Ready and the queue of the apply thread, if the host is etcd's server.
    fn server_jobs(&self) -> Option<(&Job, &VecDeque<Job>)> {
        if self.config.kind != HostKind::EtcdServer {
            return None;
        }
        let jobs = &self.process.as_ref()?.jobs;
        Some((jobs[Actor::Main.index()].front()?, &jobs[APPLIER.index()]))
    }

    /// Returns the newest snapshot that waits on `applyc`, and the entries that wait after it.
    pub(super) fn applyc_view(process: &Process) -> ApplycView {
        let mut view = ApplycView::default();
        let jobs = process.jobs[APPLIER.index()].iter();
        for job in jobs.filter(|job| !process.async_writes && job.next_stage() == Some(Apply)) {
            if let Some(snapshot) = job.snapshot() {
                (view.snapshot, view.entries) = (Some(snapshot.metadata.index), None);
            } else if let Some((first, last)) = job.index_range() {
                view.entries.get_or_insert((first, last)).1 = last;
            }
        }
        view
    }

    /// Returns the last index before the entries that are applied but not yet in `Storage`, if
    /// there are any. A snapshot has to wait for those.
    pub(crate) fn applied_ahead_of_storage(&self) -> Option<Index> {
        let (ready, _) = self.server_jobs()?;
        let first_new = ready.entries().first()?.index;
        let is_pending = ready.remaining_stages().contains(&StorageAppend);
        (is_pending && first_new <= self.applied()).then_some(first_new - 1)
    }
}
