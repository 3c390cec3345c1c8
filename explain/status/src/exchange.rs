//! Where the messages are that nodes have queued or sent.

use crate::Status;
use cluster::observe::queued_message_view;
use cluster::rule::Rule;
use cluster::view::{Durability, MessageView, NodeView, ProgressView};
use raft_core::{Index, Message, MessageType, NodeId};
use timeline::lab::Lab;

/// Where a message is that has not been handled or lost, starting nearest to its recipient.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Place {
    Inbox,
    Network,
    Held,
    Sender,
    /// It is a queued response that reports something which its sender has not persisted yet.
    Fsync,
}

impl Place {
    pub fn is_at_sender(self) -> bool {
        self >= Place::Sender
    }
}

impl Status<'_> {
    /// Returns the messages in progress from some nodes, those that have come furthest first.
    pub fn messages_in_progress(&self, senders: &[NodeId]) -> Vec<(Place, MessageView)> {
        let mut all = Vec::new();
        for node in &self.nodes {
            let inbox = node.host.inbox.iter().filter(|it| senders.contains(&it.from));
            all.extend(inbox.map(|it| (Place::Inbox, it.clone())));
        }
        let sent = self.lab.messages().into_iter().filter(|it| senders.contains(&it.from));
        let (held, moving): (Vec<_>, Vec<_>) = sent.partition(|it| it.held);
        all.extend(moving.into_iter().map(|it| (Place::Network, it)));
        all.extend(held.into_iter().map(|it| (Place::Held, it)));
        for &sender in senders {
            let mut add_queued = |message: &Message| {
                let view = queued_message_view(sender, message);
                all.push((
                    if self.waits_for_fsync(&view) { Place::Fsync } else { Place::Sender },
                    view,
                ));
            };
            match self.lab.cluster() {
                Some(cluster) => cluster.queued_messages(sender).for_each(add_queued),
                None => self.lab.outgoing(sender).iter().for_each(&mut add_queued),
            }
        }
        all
    }

    fn waits_for_fsync(&self, queued: &MessageView) -> bool {
        let is_unpersisted = match queued.kind {
            MessageType::MsgAppResp => {
                let entries = self.lab.entries(queued.from, queued.index..=queued.index);
                entries.iter().any(|it| it.durability != Durability::Stored)
            }
            MessageType::MsgVoteResp if self.lab.rules().holds(Rule::PersistVote) => {
                self.node(queued.from).is_some_and(|voter| {
                    let (term, vote, _) = voter.host.synced_hard_state;
                    (term, vote) != (queued.term, queued.to) && term <= queued.term
                })
            }
            _ => false,
        };
        is_unpersisted && !queued.reject && self.lab.rules().holds(Rule::PersistBeforeSend)
    }
}

/// Returns whether accepting a message would give its receiver `index`.
pub fn reaches(message: &MessageView, index: Index) -> bool {
    let last = message.entries.map(|(_, last)| last).or(snapshot_index(message));
    last.unwrap_or(message.index) >= index
}

pub fn snapshot_index(message: &MessageView) -> Option<Index> {
    message.text.message().snapshot.as_ref().map(|it| it.metadata.index)
}

/// Iterates over each `MsgApp` for `follower` that waits for the next `Ready` of `leader`, or in
/// its outbox.
pub fn queued_appends<'a>(
    lab: &'a Lab,
    leader: &'a NodeView,
    follower: NodeId,
) -> impl Iterator<Item = &'a Message> {
    let in_host = leader.host.outbox.iter().map(|it| it.text.message());
    let queued = lab.outgoing(leader.id).iter().chain(in_host);
    queued.filter(move |it| (it.msg_type, it.to) == (MessageType::MsgApp, follower))
}

/// Returns the last index that `leader` has sent to a follower in Replicate. `Next` moves earlier,
/// when a message is queued.
pub fn last_sent(lab: &Lab, leader: &NodeView, row: &ProgressView) -> Index {
    let queued = queued_appends(lab, leader, row.follower).map(|append| append.index);
    queued.fold(row.next.saturating_sub(1), Ord::min)
}
