//! Foresees a backoff by playing it on copies of the two nodes, so that it follows their probe
//! strategy and their rules.
use super::Cluster;
use crate::storage::HostStorage;
use raft_core::{Index, Message, MessageType, NodeId, RaftEvent, RawNode};

/// One rejection of a backoff.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BackoffRound {
    /// The follower's `RejectHint`, which is 0 if the strategy has none.
    pub hint: Index,
    /// The previous index of the leader's next probe.
    pub next_check: Index,
}

impl Cluster {
    /// Returns the rejections that follow if a leader probes a follower at the previous entry
    /// `index`, given their present logs. The list ends early if the leader needs a snapshot.
    pub fn backoff(&self, leader: NodeId, follower: NodeId, mut index: Index) -> Vec<BackoffRound> {
        let copy = |node| Some(self.existing_host(node).ok()?.raw()?.clone());
        let mut rounds = Vec::new();
        if let Some((mut leader, mut follower)) = copy(leader).zip(copy(follower)) {
            while let Some(round) = probe(&mut leader, &mut follower, index) {
                index = round.next_check;
                rounds.push(round);
            }
        }
        rounds
    }
}

/// Passes an append without entries to the follower, and its rejection, if any, to the leader.
fn probe(
    leader: &mut RawNode<HostStorage>,
    follower: &mut RawNode<HostStorage>,
    index: Index,
) -> Option<BackoffRound> {
    let append = Message {
        msg_type: MessageType::MsgApp,
        from: leader.raft().id(),
        to: follower.raft().id(),
        term: leader.raft().term(),
        index,
        log_term: leader.raft().log().term(index).ok()?,
        ..Message::default()
    };
    let earlier_count = follower.raft().msgs_after_append().len();
    follower.step(append).ok()?;
    let response = follower.raft().msgs_after_append().get(earlier_count)?;
    if !response.reject {
        return None;
    }
    leader.step(response.clone()).ok()?;
    let (hint, search) = leader
        .take_events()
        .into_iter()
        .find_map(|event| match event {
            RaftEvent::AppendRejected { hint, search, .. } => Some((hint.index, search)),
            _ => None,
        })?;
    let before_rejected = index.checked_sub(1)?;
    Some(BackoffRound {
        hint,
        next_check: search.min(before_rejected),
    })
}
