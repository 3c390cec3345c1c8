//! Message handling for leaders. The timer that triggers CheckQuorum is in `raft.rs`.

use super::{Raft, StepError};
use crate::event::RaftEvent;
use crate::raftpb::Message;
use crate::raftpb::MessageType::{
    MsgAppResp, MsgBeat, MsgCheckQuorum, MsgForgetLeader, MsgHeartbeatResp, MsgProp, MsgReadIndex,
    MsgSnapStatus, MsgTransferLeader, MsgUnreachable,
};
use crate::storage::Storage;
use crate::tracker::ProgressState;
use crate::types::{NONE, NodeId};

impl<S: Storage> Raft<S> {
    /// Handles a message as the leader (etcd `stepLeader`).
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    #[cfg_attr(feature = "calls", traced(etcd = stepLeader))]
    pub(super) fn step_leader(&mut self, m: &mut Message) -> Result<(), StepError> {
        match m.msg_type {
            MsgBeat => self.bcast_heartbeat(),
            MsgCheckQuorum => self.check_quorum(),
            MsgProp => self.step_proposal(m)?,
            MsgReadIndex => self.step_read_index(m)?,
            MsgForgetLeader => {}
            // All other messages need the sender's Progress.
            _ if !self.trk.progress.contains(m.from) => {
                self.events.push(RaftEvent::NoProgress {
                    id: self.id,
                    from: m.from,
                });
            }
            MsgAppResp if m.reject => self.handle_append_rejection(m),
            MsgAppResp => self.handle_append_acceptance(m),
            MsgHeartbeatResp => self.handle_heartbeat_response(m),
            MsgSnapStatus => self.handle_snap_status(m),
            MsgUnreachable => self.handle_unreachable(m.from),
            MsgTransferLeader => self.step_transfer_leader(m.from),
            _ => {}
        }
        Ok(())
    }

    /// Handles `MsgCheckQuorum`: steps down unless a quorum was active since the last check, and
    /// clears every peer's `recent_active` flag.
    #[cfg_attr(feature = "calls", traced(part))]
    fn check_quorum(&mut self) {
        if !self.trk.quorum_active() {
            self.events.push(RaftEvent::SteppedDown { id: self.id });
            self.become_follower(self.term, NONE);
        }
        // Every peer must respond again before the next check.
        for (id, pr) in self.trk.progress.iter_mut() {
            if id != self.id {
                pr.recent_active = false;
            }
        }
    }

    /// Handles `MsgUnreachable`: moves the follower from Replicate to Probe, because the messages
    /// in flight are probably lost.
    #[cfg_attr(feature = "calls", traced(part))]
    fn handle_unreachable(&mut self, to: NodeId) {
        let pr = self.trk.progress_mut(to);
        if pr.state == ProgressState::Replicate {
            pr.become_probe();
        }
        self.events.push(RaftEvent::Unreachable {
            id: self.id,
            to,
            progress: pr.summary(),
        });
    }
}
