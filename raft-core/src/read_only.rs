//! Tracks the read requests for which a leader is confirming its leadership with heartbeats
//! (thesis, section 6.4).

use crate::config::ReadOnlyOption;
use crate::quorum::JointConfig;
use crate::raftpb::{Message, Payload};
use crate::types::{Index, NodeId};
use std::collections::{BTreeMap, VecDeque};

/// A read that may be served as soon as `index` is applied.
#[derive(Clone, Debug, Default, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ReadState {
    /// Commit index at the time of the request.
    pub index: Index,
    /// The context that was passed to [`read_index`](crate::RawNode::read_index).
    pub request_ctx: Payload,
}

/// A read that is waiting for heartbeat responses.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ReadIndexRequest {
    pub(crate) request: Message,
    /// Commit index at the time of the request.
    pub(crate) index: Index,
}

/// The queue of unconfirmed reads (etcd `readOnly`). Reads are numbered from 1 in order of arrival.
/// A heartbeat carries the latest number, and responses from a quorum confirm all reads up to that
/// number.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ReadOnly {
    pub(crate) option: ReadOnlyOption,
    /// The highest read number that each node has acknowledged.
    pub(crate) acks: BTreeMap<NodeId, u64>,
    pub(crate) unconfirmed: VecDeque<ReadIndexRequest>,
    /// Number of the last confirmed read.
    pub(crate) confirmed: u64,
}

impl ReadOnly {
    pub(crate) fn new(option: ReadOnlyOption) -> Self {
        Self {
            option,
            acks: BTreeMap::new(),
            unconfirmed: VecDeque::new(),
            confirmed: 0,
        }
    }

    /// Queues a read that arrived when the commit index was `commit_index` (etcd `addRequest`).
    #[cfg_attr(feature = "calls", traced(etcd = addRequest))]
    pub(crate) fn add_request(&mut self, commit_index: Index, req: Message) {
        self.unconfirmed.push_back(ReadIndexRequest {
            request: req,
            index: commit_index,
        });
    }

    /// Records a heartbeat response from `from` (etcd `recvAck`). A context that is not an 8-byte
    /// read number is ignored. A number that was never sent counts as the latest one, because it
    /// would otherwise confirm reads that arrive later.
    #[cfg_attr(feature = "calls", traced(etcd = recvAck))]
    pub(crate) fn recv_ack(&mut self, from: NodeId, ctx: &[u8]) {
        if let Ok(bytes) = <[u8; 8]>::try_from(ctx) {
            let position = u64::from_le_bytes(bytes).min(self.last_number());
            let ack = self.acks.entry(from).or_default();
            *ack = position.max(*ack);
        }
    }

    /// Removes and returns the reads that a quorum has confirmed (etcd `maybeAdvance`).
    #[cfg_attr(feature = "calls", traced(etcd = maybeAdvance))]
    pub(crate) fn maybe_advance(&mut self, voters: &JointConfig) -> Vec<ReadIndexRequest> {
        let last = self.last_number();
        // The highest read number that a quorum acknowledged.
        let acked = voters.committed_index(&self.acks);
        let confirmed = acked.min(last);
        if confirmed <= self.confirmed {
            return Vec::new();
        }
        let count = (confirmed - self.confirmed) as usize;
        self.confirmed = confirmed;
        self.unconfirmed.drain(..count).collect()
    }

    /// Returns the heartbeat context that confirms all queued reads, or nil if there are none.
    pub(crate) fn heartbeat_ctx(&self) -> Payload {
        if self.unconfirmed.is_empty() {
            return Payload::nil();
        }
        Payload::from(&self.last_number().to_le_bytes())
    }

    /// Returns the number of the latest read, or 0 if there has been none.
    fn last_number(&self) -> u64 {
        self.confirmed + self.unconfirmed.len() as u64
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read_only(requests: u64) -> ReadOnly {
        let mut read_only = ReadOnly::new(ReadOnlyOption::Safe);
        (1..=requests).for_each(|index| read_only.add_request(index, Message::default()));
        read_only
    }

    fn voters() -> JointConfig {
        JointConfig {
            incoming: [1, 2, 3].into_iter().collect(),
            ..JointConfig::default()
        }
    }

    #[test]
    fn responses_from_a_quorum_confirm_all_earlier_reads() {
        let mut reads = read_only(2);
        let context = reads.heartbeat_ctx();
        reads.recv_ack(1, context.as_slice());
        assert!(reads.maybe_advance(&voters()).is_empty());
        reads.add_request(3, Message::default());
        reads.recv_ack(3, context.as_slice());
        let confirmed = reads.maybe_advance(&voters());
        assert_eq!(
            confirmed.iter().map(|read| read.index).collect::<Vec<_>>(),
            [1, 2]
        );
        assert_eq!(reads.heartbeat_ctx().as_slice(), 3u64.to_le_bytes());
    }

    #[test]
    fn an_older_response_does_not_undo_a_newer_one() {
        let mut reads = read_only(2);
        for from in [1, 2] {
            reads.recv_ack(from, &2u64.to_le_bytes());
            reads.recv_ack(from, &1u64.to_le_bytes());
        }
        assert_eq!(reads.maybe_advance(&voters()).len(), 2);
        assert!(reads.heartbeat_ctx().is_nil());
    }

    #[test]
    fn unsolicited_responses_do_not_confirm_future_reads() {
        let mut reads = read_only(1);
        for from in [1, 2] {
            reads.recv_ack(from, &u64::MAX.to_le_bytes());
            reads.recv_ack(from, b"odd");
        }
        assert_eq!(reads.maybe_advance(&voters()).len(), 1);
        reads.add_request(2, Message::default());
        assert!(reads.maybe_advance(&voters()).is_empty());
    }

    #[test]
    fn both_halves_of_a_joint_configuration_must_confirm() {
        let mut reads = read_only(1);
        let joint = JointConfig {
            outgoing: [4].into_iter().collect(),
            ..voters()
        };
        [1, 2]
            .iter()
            .for_each(|&from| reads.recv_ack(from, &1u64.to_le_bytes()));
        assert!(reads.maybe_advance(&joint).is_empty());
        reads.recv_ack(4, &1u64.to_le_bytes());
        assert_eq!(reads.maybe_advance(&joint).len(), 1);
    }
}
