//! The entry point for messages: validates them, compares terms, checks the leader lease, and
//! dispatches to the handler for the node's role.

use super::{AppendReport, Raft, election};
use crate::errors::{DropReason, Error, Malformed};
use crate::event::{RaftEvent, VoteRequest};
use crate::raftpb::{Message, MessageType};
use crate::ready::StateType;
use crate::storage::Storage;
use crate::types::{EntryId, MAX_INDEX, MAX_TERM, NONE};

impl<S: Storage> Raft<S> {
    /// Handles one message (etcd `Step`). Entries and other parts that the node keeps are moved out
    /// of `m`. Even if this fails, the node may have adopted the message's higher term, or recorded
    /// the sender as the leader and reset its election timer.
    pub(crate) fn step(&mut self, m: &mut Message) -> Result<(), Error> {
        match self.try_step(m) {
            Ok(()) => Ok(()),
            Err(error) => Err(self.report_error(m, error)),
        }
    }

    /// Fast path for `MsgApp` and an accepting `MsgAppResp` of the current term, which make up most
    /// of the traffic and need few checks. Returns `None` for any other message; the caller then
    /// uses [`step`](Self::step).
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(crate) fn step_fast_path(&mut self, m: &mut Message) -> Option<Result<(), Error>> {
        use MessageType::{MsgApp, MsgAppResp};
        // `MAX_INDEX` has every bit set except the highest, so one comparison checks both indexes.
        if m.term != self.term || (m.index | m.reject_hint) > MAX_INDEX || m.snapshot.is_some() {
            return None;
        }
        match (m.msg_type, self.state) {
            (MsgApp, StateType::Follower) if m.from != self.id => {
                let stepped = self.step_append(m);
                Some(stepped.map_err(|error| self.report_error(m, error)))
            }
            (MsgAppResp, StateType::Leader) if !m.reject => {
                let slot = self.trk.progress.slot(m.from)?;
                self.handle_append_acceptance(slot, m);
                Some(Ok(()))
            }
            _ => None,
        }
    }

    /// Converts a [`StepError`] into a public [`Error`]. For a malformed message, adds its type and
    /// sender and logs an event.
    fn report_error(&mut self, m: &Message, error: StepError) -> Error {
        let reason = match *error.0 {
            StepErrorKind::Error(error) => return error,
            StepErrorKind::Malformed(reason) => reason,
        };
        let error = Error::MalformedMessage {
            msg_type: m.msg_type,
            from: m.from,
            reason,
        };
        self.events
            .push(RaftEvent::MalformedMessage(Box::new(error.clone())));
        error
    }

    /// Fails if `m` is a vote response or a `MsgAppResp`. Call this for a message that names this
    /// node as its sender but is not an awaited storage response, because the node's own vote and
    /// acknowledgement count only after a write.
    pub(crate) fn check_self_addressed(&mut self, m: &Message) -> Result<(), Error> {
        use MessageType::{MsgAppResp, MsgPreVoteResp, MsgVoteResp};
        match m.msg_type {
            MsgAppResp | MsgVoteResp | MsgPreVoteResp => {
                Err(self.report_error(m, Malformed::FromSelf.into()))
            }
            _ => Ok(()),
        }
    }

    /// Validates a message, compares its term, and handles it if it is still relevant.
    fn try_step(&mut self, m: &mut Message) -> Result<(), StepError> {
        self.check_well_formed(m)?;
        if self.check_term(m) {
            self.step_current_term(m)
        } else {
            Ok(())
        }
    }

    /// Rejects a message that no correct node sends: one with an impossible index or term, a vote
    /// request without a term, or a peer-only message from this node itself.
    fn check_well_formed(&self, m: &Message) -> Result<(), StepError> {
        use MessageType::{MsgPreVote, MsgVote};
        if m.index.max(m.reject_hint) > MAX_INDEX || m.snapshot.is_some() {
            check_indexes(m)?;
        }
        if m.term > MAX_TERM {
            return Err(Malformed::TermTooLarge(m.term).into());
        }
        if m.term == 0 && matches!(m.msg_type, MsgVote | MsgPreVote) {
            return Err(Malformed::NoTerm.into());
        }
        if m.from == self.id && is_peer_only(m) {
            return Err(Malformed::FromSelf.into());
        }
        Ok(())
    }

    /// Compares the message's term with the node's, and returns whether the message still needs to
    /// be handled. A higher term usually makes this node a follower. Term 0 identifies a local
    /// message, which is always handled.
    fn check_term(&mut self, m: &Message) -> bool {
        m.term == 0 || m.term == self.term || self.check_other_term(m)
    }

    /// Handles the term of a message from a different term, and returns whether the message still
    /// needs to be handled. A higher term makes this node a follower, except for a pre-vote or a
    /// vote request that arrives during the leader lease.
    #[inline(never)]
    fn check_other_term(&mut self, m: &Message) -> bool {
        if m.term < self.term {
            self.step_lower_term(m);
            return false;
        }
        if matches!(m.msg_type, MessageType::MsgVote | MessageType::MsgPreVote)
            && self.is_in_lease()
            && m.context.as_slice() != election::CAMPAIGN_TRANSFER
        {
            let remaining = self.election_timeout - self.election_elapsed;
            let request = self.vote_request(m);
            self.events
                .push(RaftEvent::LeaseNotExpired { request, remaining });
            return false;
        }
        match m.msg_type {
            // A pre-vote request does not change the term, and a granted pre-vote carries the term
            // that the candidate is about to start.
            MessageType::MsgPreVote => {}
            MessageType::MsgPreVoteResp if !m.reject => {}
            msg_type => {
                self.events.push(RaftEvent::HigherTerm {
                    id: self.id,
                    term: self.term,
                    msg_type,
                    from: m.from,
                    msg_term: m.term,
                });
                use MessageType::{MsgApp, MsgHeartbeat, MsgSnap};
                let from_leader = matches!(msg_type, MsgApp | MsgHeartbeat | MsgSnap);
                self.become_follower(m.term, if from_leader { m.from } else { NONE });
            }
        }
        true
    }

    /// Returns whether CheckQuorum is enabled and the node heard from a leader within the election
    /// timeout. Such a node ignores vote requests.
    fn is_in_lease(&self) -> bool {
        self.check_quorum && self.lead != NONE && self.election_elapsed < self.election_timeout
    }

    /// Handles a message from an earlier term: rejects a pre-vote, records a storage response, and
    /// sends a stale leader the current term if CheckQuorum or PreVote is enabled. Any other
    /// message is logged and ignored.
    fn step_lower_term(&mut self, m: &Message) {
        use MessageType::{MsgApp, MsgAppResp, MsgHeartbeat, MsgPreVote, MsgStorageAppendResp};
        match m.msg_type {
            // The sender is a stale leader, and with these options it might never learn that
            // otherwise. This response carries the higher term.
            MsgHeartbeat | MsgApp if self.check_quorum || self.pre_vote => {
                self.send(Message {
                    msg_type: MsgAppResp,
                    to: m.from,
                    ..Message::default()
                });
            }
            MsgPreVote => {
                let request = self.vote_request(m);
                self.reject_vote(request);
            }
            MsgStorageAppendResp => self.stored(AppendReport::from_message(m)),
            msg_type => self.events.push(RaftEvent::LowerTermIgnored {
                id: self.id,
                term: self.term,
                msg_type,
                from: m.from,
                msg_term: m.term,
            }),
        }
    }

    /// Dispatches a message that passed the term check to the handler for the node's role.
    fn step_current_term(&mut self, m: &mut Message) -> Result<(), StepError> {
        use MessageType::{MsgHup, MsgPreVote, MsgStorageAppendResp, MsgStorageApplyResp, MsgVote};
        match m.msg_type {
            MsgHup | MsgStorageAppendResp | MsgStorageApplyResp | MsgVote | MsgPreVote => {
                self.step_in_any_role(m)
            }
            _ => match self.state {
                StateType::Leader => self.step_leader(m),
                StateType::Follower => self.step_follower(m),
                StateType::Candidate | StateType::PreCandidate => self.step_candidate(m),
            },
        }
    }

    /// Handles the messages that all roles treat alike: `MsgHup`, storage responses and vote
    /// requests.
    fn step_in_any_role(&mut self, m: &mut Message) -> Result<(), StepError> {
        match m.msg_type {
            MessageType::MsgHup => self.hup(if self.pre_vote {
                election::CampaignType::PreElection
            } else {
                election::CampaignType::Election
            }),
            MessageType::MsgStorageAppendResp => self.stored(AppendReport::from_message(m)),
            MessageType::MsgStorageApplyResp => self.step_storage_apply_resp(m)?,
            _ => self.step_vote(m)?,
        }
        Ok(())
    }

    /// Combines a vote request with this node's state, for deciding on it and logging it.
    pub(super) fn vote_request(&self, m: &Message) -> VoteRequest {
        VoteRequest {
            id: self.id,
            last: self.log.last_entry_id(),
            vote: self.vote,
            msg_type: m.msg_type,
            from: m.from,
            candidate_last: EntryId {
                term: m.log_term,
                index: m.index,
            },
            term: self.term,
        }
    }
}

/// Returns whether `m` is a kind of message that a node never sends to itself.
fn is_peer_only(m: &Message) -> bool {
    use MessageType::{MsgApp, MsgAppResp, MsgHeartbeat, MsgHeartbeatResp};
    match m.msg_type {
        MsgApp | MsgHeartbeat | MsgHeartbeatResp => true,
        MsgAppResp => m.reject,
        _ => false,
    }
}

/// Fails if an index in the message or its snapshot exceeds [`MAX_INDEX`].
fn check_indexes(m: &Message) -> Result<(), Malformed> {
    let snapshot = m.snapshot.as_ref();
    let snapshot = snapshot.map_or(0, |snapshot| snapshot.metadata.index);
    let index = m.index.max(m.reject_hint).max(snapshot);
    if index > MAX_INDEX {
        Err(Malformed::IndexTooLarge(index))
    } else {
        Ok(())
    }
}

/// Why a message was rejected, before its type and sender are added. It is boxed so that
/// `Result<(), StepError>` fits in one word.
#[derive(Debug)]
pub(super) struct StepError(Box<StepErrorKind>);

#[derive(Debug)]
enum StepErrorKind {
    Error(Error),
    Malformed(Malformed),
}

impl From<Error> for StepError {
    fn from(error: Error) -> Self {
        Self(Box::new(StepErrorKind::Error(error)))
    }
}

impl From<DropReason> for StepError {
    fn from(reason: DropReason) -> Self {
        Error::ProposalDropped(reason).into()
    }
}

impl From<Malformed> for StepError {
    fn from(reason: Malformed) -> Self {
        Self(Box::new(StepErrorKind::Malformed(reason)))
    }
}
