//! Where the messages are that a node waits for. *Why* follows them for one wait, and the history
//! for every steady write.

use crate::Status;
use cluster::observe::queued_message_view;
use cluster::view::MessageView;
use raft_core::{Index, Message, MessageType, NodeId, Term};

/// Where a message is that has not been handled or lost, starting nearest to its recipient.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Place {
    Inbox,
    Network,
    Sender,
}

impl Status<'_> {
    /// Returns the messages in progress on some links, those that have come furthest first.
    pub fn messages_in_progress(
        &self,
        is_on_link: &dyn Fn(NodeId, NodeId) -> bool,
    ) -> Vec<(Place, MessageView)> {
        let mut all = Vec::new();
        for node in &self.nodes {
            let inbox = node.host.inbox.iter().filter(|it| is_on_link(it.from, it.to));
            all.extend(inbox.map(|it| (Place::Inbox, it.clone())));
        }
        let sent = self.lab.messages().into_iter().filter(|it| is_on_link(it.from, it.to));
        let (held, moving): (Vec<_>, Vec<_>) = sent.partition(|it| it.held);
        all.extend(moving.into_iter().chain(held).map(|it| (Place::Network, it)));
        for node in &self.nodes {
            let mut add_queued = |message: &Message| {
                if is_on_link(node.id, message.to) {
                    all.push((Place::Sender, queued_message_view(node.id, message)));
                }
            };
            match self.lab.cluster() {
                Some(cluster) => cluster.queued_messages(node.id).for_each(add_queued),
                None => self.lab.outgoing(node.id).iter().for_each(&mut add_queued),
            }
        }
        all
    }
}

/// Returns whether a message acknowledges `index` to the leader of `term`.
pub fn acknowledges(message: &MessageView, term: Term, index: Index) -> bool {
    (message.kind, message.term, message.reject) == (MessageType::MsgAppResp, term, false)
        && message.index >= index
}

/// Returns whether accepting a message would give its receiver `index`.
pub fn reaches(message: &MessageView, index: Index) -> bool {
    let last = message.entries.map(|(_, last)| last).or(snapshot_index(message));
    last.unwrap_or(message.index) >= index
}

/// Returns whether a message tells its receiver that `index` is committed.
pub fn tells_commit(message: &MessageView, index: Index) -> bool {
    matches!(message.kind, MessageType::MsgApp | MessageType::MsgHeartbeat)
        && message.commit >= index
}

pub fn snapshot_index(message: &MessageView) -> Option<Index> {
    message.text.message().snapshot.as_ref().map(|it| it.metadata.index)
}
