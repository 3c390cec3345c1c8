//! Membership changes (paper, section 6; thesis, chapter 4).

use super::Raft;
use crate::confchange::Changer;
use crate::errors::ConfChangeError;
use crate::event::RaftEvent;
use crate::raftpb::{ConfChangeV2, ConfState, Entry, EntryType, Message, MessageType, Payload};
use crate::ready::StateType;
use crate::storage::Storage;
use crate::tracker::{ProgressMap, TrackerConfig};
use crate::types::NONE;

impl<S: Storage> Raft<S> {
    /// Applies a committed membership change (etcd `applyConfChange`). Returns an error for an
    /// invalid change, where etcd panics.
    #[cfg_attr(feature = "calls", traced(etcd = applyConfChange))]
    pub(crate) fn apply_conf_change(
        &mut self,
        cc: &ConfChangeV2,
    ) -> Result<ConfState, ConfChangeError> {
        let changer = Changer {
            tracker: &self.trk,
            last_index: self.log.last_index(),
        };
        // Leave a joint configuration, enter one, or make a
        // simple change of at most one voter.
        match changer.change(cc) {
            Ok((cfg, trk)) => Ok(self.switch_to_config(cfg, trk)),
            Err(error) => {
                self.events.push(RaftEvent::InvalidConfChange {
                    id: self.id,
                    error: error.clone(),
                });
                Err(error)
            }
        }
    }

    /// Makes a configuration the active one and returns it as a `ConfState` (etcd
    /// `switchToConfig`). A leader then commits any entries that the new quorum allows, starts
    /// replicating to new members, and aborts a leadership transfer to a node that is no longer a
    /// voter. A leader that is itself no longer a voter does none of this, and steps down if
    /// `step_down_on_removal` is set.
    #[cfg_attr(feature = "calls", traced(etcd = switchToConfig))]
    pub(super) fn switch_to_config(&mut self, cfg: TrackerConfig, trk: ProgressMap) -> ConfState {
        self.trk.set_config(cfg, trk);
        self.events.push(RaftEvent::SwitchedConfig {
            id: self.id,
            config: Box::new(self.trk.config.clone()),
        });
        let cs = self.trk.conf_state();
        let pr = self.trk.progress.get(self.id);
        self.is_learner = pr.is_some_and(|pr| pr.is_learner);
        if self.state != StateType::Leader {
            return cs;
        }
        // The leader was removed or demoted.
        if pr.is_none() || self.is_learner {
            // Below the commit limit, the followers might
            // still need this leader to learn of the change.
            if self.step_down_on_removal && self.commit_limit.is_none() {
                self.become_follower(self.term, NONE);
            }
            return cs;
        }
        if cs.voters.is_empty() {
            return cs;
        }
        // The new quorum might already have more entries.
        if self.maybe_commit() {
            self.bcast_append();
        } else {
            // Probe new members without waiting for a heartbeat.
            for slot in 0..self.trk.progress.len() {
                let id = self.trk.progress.id_at(slot);
                if id != self.id {
                    self.maybe_send_append(id, false);
                }
            }
        }
        let transferee = self.lead_transferee;
        let is_voter = self.trk.config.voters.contains(transferee);
        if transferee != NONE && !is_voter {
            self.abort_leader_transfer();
        }
        cs
    }

    /// Proposes to leave the joint configuration, and logs whether the proposal was accepted. It is
    /// dropped during a leadership transfer.
    #[inline(never)]
    pub(super) fn auto_leave(&mut self) {
        let entry = Entry::with_type(EntryType::EntryConfChangeV2, Payload::nil());
        let mut m = Message {
            entries: entry.into(),
            ..Message::local(MessageType::MsgProp, NONE)
        };
        let proposed = self.step(&mut m);
        let config = Box::new(self.trk.config.clone());
        let event = match proposed {
            Ok(()) => RaftEvent::AutoLeave { config },
            Err(error) => RaftEvent::AutoLeaveFailed {
                config,
                error: self.report_error(&m, error),
            },
        };
        self.events.push(event);
    }
}
