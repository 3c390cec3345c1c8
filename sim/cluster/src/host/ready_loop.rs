//! Handles a Ready in the order of raftexample's `serveChannels`, one stage per step.
//!
//! Where raftexample differs from etcd's server, the host follows the server. It fsyncs the WAL
//! before it installs a received snapshot, even if only the commit index changed (etcd issue
//! 10219). If the membership has changed since the last snapshot, a `MsgSnap` carries the current
//! state and configuration.
use super::job::Job;
use super::node::Case::{Advancec, Readyc};
use super::raft_node::RaftNode;
use super::snapshots::SaveStage::{SaveFile, SaveRecord};
use super::snapshots::SnapshotStage::{Decide, Discard, Record, Take};
use super::{Actor, group_commit};
use crate::rule::Rule;
use crate::view::HostStage::{
    self, Advance, Apply, Compact, Respond, Send, SnapInstall, SnapMark, SnapRecord, SnapSave,
    SnapTake, StorageAppend, TakeReady, WalSave, WalSync,
};
use crate::view::HostThread;
use crate::wal::SnapshotOrigin::Received;
use raft_core::{HardState, LOCAL_APPEND_THREAD, Message, NONE, is_local_msg_target};

impl RaftNode<'_> {
    /// Runs one stage of a Ready or of a storage thread's job. `rd` is empty until its Ready is
    /// taken, and after it is advanced.
    #[cfg_attr(
        feature = "calls",
        traced(
            etcd = serveChannels,
            fold(report_applied, report_installed, SnapMark, SnapTake, SnapRecord, Compact, Respond)
        )
    )]
    pub(super) fn serve_channels(&mut self, rd: &mut Job, stage: HostStage) {
        match stage {
            TakeReady => {
                *rd = self.node.run(Readyc).into();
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
                    self.publish_snapshot(snap);
                    self.report_installed(snap);
                }
            }
            StorageAppend => {
                self.node.storage().append(rd.entries());
            }
            Send => {
                let ms = self.process_messages(rd.take_messages());
                self.send(ms, rd.must_sync());
            }
            Apply => {
                let ents = self.entries_to_apply(rd.take_committed());
                self.publish_entries(&ents);
                self.report_applied(ents);
                self.maybe_trigger_snapshot(rd, Decide);
            }
            SnapTake => {
                self.maybe_trigger_snapshot(rd, Take);
            }
            SnapRecord => {
                self.maybe_trigger_snapshot(rd, Record);
            }
            Compact => {
                self.maybe_trigger_snapshot(rd, Discard);
            }
            Respond => {
                self.respond(rd.take_messages());
            }
            Advance => {
                self.node.run(Advancec(rd.take_ready()));
            }
        }
    }

    /// Returns the HardState of a job, without the vote if `persist-vote` is off.
    pub(super) fn state_to_save(&self, rd: &Job) -> Option<HardState> {
        let mut state = rd.hard_state()?;
        if !self.config.rules.holds(Rule::PersistVote) {
            state.vote = NONE;
        }
        Some(state)
    }

    /// Passes messages to the network, or to the storage thread that they are addressed to.
    #[cfg_attr(feature = "calls", traced(etcd = transport::Send, fold(is_local_msg_target)))]
    pub(super) fn send(&mut self, ms: Vec<Message>, must_sync: bool) {
        for m in ms {
            if is_local_msg_target(m.to) {
                self.pass_to_thread(m, must_sync);
                continue;
            }
            self.outcome.sent.push(m);
        }
    }

    /// Queues a storage message as a job. If `persist-before-send` is off, the append thread's
    /// responses to other nodes are sent now.
    fn pass_to_thread(&mut self, mut message: Message, must_sync: bool) {
        let thread = match message.to {
            LOCAL_APPEND_THREAD => HostThread::Append,
            _ => HostThread::Apply,
        };
        if thread == HostThread::Append && !self.config.rules.holds(Rule::PersistBeforeSend) {
            self.outcome.sent.extend(take_peer_responses(&mut message));
        }
        let queue = &mut self.jobs[Actor::Thread(thread).index()];
        if thread == HostThread::Append && self.group_commit {
            group_commit::enqueue(queue, message, must_sync);
        } else {
            queue.push_back(Job::from_storage_message(message, must_sync));
        }
    }

    /// Sends the responses of a storage thread, now that the data they acknowledge is persisted.
    /// Local responses go straight to raft, and the others go to the network.
    fn respond(&mut self, responses: Vec<Message>) {
        for message in responses {
            if self.has_panicked() {
                break;
            }
            if message.to == self.id || is_local_msg_target(message.to) {
                self.node.step(message);
                self.observe(None);
            } else {
                self.outcome.sent.push(message);
            }
        }
    }
}

/// Removes and returns the responses in a `MsgStorageAppend` that are addressed to other nodes.
fn take_peer_responses(append: &mut Message) -> Vec<Message> {
    let node = append.from;
    let responses = std::mem::take(&mut append.responses);
    let own = |response: &Message| response.to == node || is_local_msg_target(response.to);
    let (own, others): (Vec<_>, Vec<_>) = responses.into_iter().partition(own);
    append.responses = own.into();
    others
}
