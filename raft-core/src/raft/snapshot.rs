//! Sending and restoring snapshots, which replace compacted entries (paper, section 7).

use super::{Raft, StepError};
use crate::confchange;
use crate::errors::Malformed;
use crate::event::RaftEvent;
use crate::log::none_if_missing;
use crate::raftpb::MessageType::{MsgAppResp, MsgSnap};
use crate::raftpb::{Message, Snapshot};
use crate::storage::Storage;
use crate::tracker::ProgressState;
use crate::types::NodeId;

impl<S: Storage> Raft<S> {
    /// Sends the latest snapshot, moves the peer's `Progress` to the Snapshot state and returns
    /// true (etcd `maybeSendSnapshot`). Returns false instead if the peer is not recently active or
    /// no snapshot is available.
    #[inline(never)]
    #[cfg_attr(feature = "calls", traced(etcd = maybeSendSnapshot))]
    pub(super) fn maybe_send_snapshot(&mut self, to: NodeId) -> bool {
        let id = self.id;
        let pr = self.trk.progress_mut(to);
        if !pr.recent_active {
            self.events.push(RaftEvent::SnapshotToInactive { to });
            return false;
        }
        let snapshot = none_if_missing(self.log.snapshot());
        let Some(snapshot) = snapshot.filter(|s| !s.is_empty()) else {
            self.events.push(RaftEvent::SnapshotUnavailable { id, to });
            return false;
        };
        self.events.push(RaftEvent::SentSnapshot {
            id,
            first_index: self.log.first_index(),
            commit: self.log.committed,
            snapshot: snapshot.id(),
            to,
            progress: pr.summary(),
        });
        pr.become_snapshot(snapshot.metadata.index);
        self.events.push(RaftEvent::PausedReplication {
            id,
            to,
            progress: pr.summary(),
        });
        self.send(Message {
            snapshot: Some(Box::new(snapshot)),
            ..Message::new(MsgSnap, to)
        });
        true
    }

    /// Handles `MsgSnapStatus`, the application's report on sending a snapshot. After success or
    /// failure, the follower returns to Probe and stays paused until its next response.
    #[cfg_attr(feature = "calls", traced(part))]
    pub(super) fn handle_snap_status(&mut self, m: &Message) {
        let pr = self.trk.progress_mut(m.from);
        if pr.state != ProgressState::Snapshot {
            return;
        }
        if m.reject {
            // Otherwise probing would start after a snapshot
            // that never arrived.
            pr.pending_snapshot = 0;
        }
        pr.become_probe();
        self.events.push(RaftEvent::SnapshotReported {
            id: self.id,
            succeeded: !m.reject,
            to: m.from,
            progress: pr.summary(),
        });
        // Wait for the follower's next response.
        pr.msg_app_flow_paused = true;
    }

    /// Handles `MsgSnap` on a follower: restores the snapshot if it is needed, and responds with
    /// `MsgAppResp` either way (etcd `handleSnapshot`).
    #[inline(never)]
    #[cfg_attr(feature = "calls", traced(etcd = handleSnapshot))]
    pub(super) fn handle_snapshot(&mut self, m: &mut Message) -> Result<(), StepError> {
        let s = *m.snapshot.take().unwrap_or_default();
        let snapshot = s.id();
        let index = if self.restore(s)? {
            self.events.push(RaftEvent::RestoredSnapshot {
                id: self.id,
                commit: self.log.committed,
                snapshot,
            });
            self.log.last_index()
        } else {
            self.events.push(RaftEvent::IgnoredSnapshot {
                id: self.id,
                commit: self.log.committed,
                snapshot,
            });
            self.log.committed
        };
        self.send(Message {
            index,
            ..Message::new(MsgAppResp, m.from)
        });
        Ok(())
    }

    /// Replaces the log and the configuration with the snapshot's (etcd `restore`). Returns false
    /// instead if the snapshot is obsolete, does not include this node, or ends with an entry that
    /// the log already has. In the last case, the commit index advances to that entry.
    #[cfg_attr(feature = "calls", traced(etcd = restore))]
    fn restore(&mut self, s: Snapshot) -> Result<bool, Malformed> {
        let id = s.id();
        if id.index <= self.log.committed {
            return Ok(false);
        }
        let cs = &s.metadata.conf_state;
        let sets = [&cs.voters, &cs.learners, &cs.voters_outgoing];
        let found = sets.iter().any(|set| set.contains(&self.id));
        if !found {
            self.events.push(RaftEvent::NotInConfState {
                id: self.id,
                conf_state: Box::new(cs.clone()),
            });
            return Ok(false);
        }
        // The log has the snapshot's last entry, so it is kept.
        if self.log.match_term(id) {
            self.events.push(RaftEvent::FastForwarded {
                id: self.id,
                commit: self.log.committed,
                last: self.log.last_entry_id(),
                snapshot: id,
            });
            self.log.commit_to(id.index)?;
            return Ok(false);
        }
        // Do this first, so that a failure changes nothing.
        let change = confchange::restore(&self.trk, id.index, cs);
        let (cfg, trk) = change.map_err(Malformed::InvalidConfState)?;
        self.log.restore(s, &mut self.events);
        self.trk.reset_votes();
        self.switch_to_config(cfg, trk);
        self.events.push(RaftEvent::Restored {
            id: self.id,
            commit: self.log.committed,
            last: self.log.last_entry_id(),
            snapshot: id,
        });
        Ok(true)
    }
}
