//! Rejects messages that no correct node sends. etcd trusts its peers, and panics on most of these.

use super::Raft;
use crate::errors::{DropReason, Error, Malformed};
use crate::event::RaftEvent;
use crate::raftpb::Message;
use crate::raftpb::MessageType::{
    MsgApp, MsgAppResp, MsgHeartbeat, MsgHeartbeatResp, MsgPreVote, MsgPreVoteResp, MsgVote,
    MsgVoteResp,
};
use crate::storage::Storage;
use crate::types::{MAX_INDEX, MAX_TERM};

impl<S: Storage> Raft<S> {
    /// Fails for a message with an impossible index or term, a vote request without a term, or a
    /// peer-only message from this node itself. Messages that the node creates need no check.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(crate) fn check_well_formed(&mut self, m: &Message) -> Result<(), Error> {
        let snapshot = m.snapshot.as_ref().map_or(0, |s| s.metadata.index);
        // `MAX_INDEX` has every bit set except the highest, so one comparison checks all three.
        let reason = if (m.index | m.reject_hint | snapshot) > MAX_INDEX {
            Malformed::IndexTooLarge(m.index.max(m.reject_hint).max(snapshot))
        } else if m.term > MAX_TERM {
            Malformed::TermTooLarge(m.term)
        } else if m.term == 0 && matches!(m.msg_type, MsgVote | MsgPreVote) {
            Malformed::NoTerm
        } else if m.from == self.id && is_peer_only(m) {
            Malformed::FromSelf
        } else {
            return Ok(());
        };
        Err(self.report_error(m, reason.into()))
    }

    /// Fails if `m` is a vote response or a `MsgAppResp`. Call this for a message that names this
    /// node as its sender but is not an awaited storage response, because the node's own vote and
    /// acknowledgement count only after a write.
    pub(crate) fn check_self_addressed(&mut self, m: &Message) -> Result<(), Error> {
        match m.msg_type {
            MsgAppResp | MsgVoteResp | MsgPreVoteResp => {
                Err(self.report_error(m, Malformed::FromSelf.into()))
            }
            _ => Ok(()),
        }
    }

    /// Converts a [`StepError`] into a public [`Error`]. For a malformed message, adds its type and
    /// sender and logs an event.
    #[cold]
    pub(crate) fn report_error(&mut self, m: &Message, error: StepError) -> Error {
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
}

/// Returns whether `m` is a kind of message that a node never sends to itself.
fn is_peer_only(m: &Message) -> bool {
    match m.msg_type {
        MsgApp | MsgHeartbeat | MsgHeartbeatResp => true,
        MsgAppResp => m.reject,
        _ => false,
    }
}

/// Why a message was rejected, before its type and sender are added. It is boxed so that
/// `Result<(), StepError>` fits in one word.
#[derive(Debug)]
pub(crate) struct StepError(pub(crate) Box<StepErrorKind>);

#[derive(Debug)]
pub(crate) enum StepErrorKind {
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
