//! Message handling for leaders. The timer that triggers CheckQuorum is in `raft.rs`.

use super::{Raft, StepError};
use crate::event::RaftEvent;
use crate::raftpb::{Message, MessageType};
use crate::storage::Storage;
use crate::tracker::ProgressState;
use crate::types::{NONE, NodeId};

impl<S: Storage> Raft<S> {
    /// Handles a message as the leader (etcd `stepLeader`).
    pub(super) fn step_leader(&mut self, m: &mut Message) -> Result<(), StepError> {
        match m.msg_type {
            MessageType::MsgBeat => self.bcast_heartbeat(),
            MessageType::MsgCheckQuorum => self.check_quorum(),
            MessageType::MsgProp => return self.step_proposal(m),
            MessageType::MsgReadIndex => return self.step_read_index(m),
            MessageType::MsgForgetLeader => {}
            _ => match self.trk.progress.slot(m.from) {
                Some(slot) => self.step_leader_from_peer(slot, m),
                None => self.events.push(RaftEvent::NoProgress {
                    id: self.id,
                    from: m.from,
                }),
            },
        }
        Ok(())
    }

    /// Handles a message from the member in `slot`, or a local report about that member.
    fn step_leader_from_peer(&mut self, slot: usize, m: &Message) {
        match m.msg_type {
            MessageType::MsgAppResp if !m.reject => self.handle_append_acceptance(slot, m),
            MessageType::MsgAppResp => self.handle_append_rejection(m),
            MessageType::MsgHeartbeatResp => self.handle_heartbeat_response(m),
            MessageType::MsgSnapStatus => self.handle_snap_status(m),
            MessageType::MsgUnreachable => self.handle_unreachable(m.from),
            MessageType::MsgTransferLeader => self.step_transfer_leader(m.from),
            _ => {}
        }
    }

    /// Handles `MsgCheckQuorum`: steps down unless a quorum was active since the last check, and
    /// clears every peer's `recent_active` flag.
    fn check_quorum(&mut self) {
        if !self.trk.quorum_active() {
            self.events.push(RaftEvent::SteppedDown { id: self.id });
            self.become_follower(self.term, NONE);
        }
        for (id, progress) in self.trk.progress.iter_mut() {
            if id != self.id {
                progress.recent_active = false;
            }
        }
    }

    /// Handles `MsgUnreachable`: moves the follower from Replicate to Probe, because the messages
    /// in flight are probably lost.
    fn handle_unreachable(&mut self, to: NodeId) {
        let Some(progress) = self.trk.progress.get_mut(to) else {
            return;
        };
        if progress.state == ProgressState::Replicate {
            progress.become_probe();
        }
        let progress = progress.summary();
        self.events.push(RaftEvent::Unreachable {
            id: self.id,
            to,
            progress,
        });
    }
}
