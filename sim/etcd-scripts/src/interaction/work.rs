//! The work that a node can do in one step: handle a `Ready`, a message or a storage thread's
//! message.
use super::env::{CommandError, Env};
use super::{process_ready, storage_threads};
use raft_core::{MessageType, NodeId};

/// One kind of step that a node can take.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Work {
    /// Handles a `Ready`.
    Ready,
    /// Processes one message of the append thread.
    Append,
    /// Processes one message of the apply thread.
    Apply,
    /// Delivers the oldest message to the node, optionally only of the given type.
    Deliver(Option<MessageType>),
    /// Drops the oldest message to the node, optionally only of the given type. Local messages are
    /// never dropped.
    Drop(Option<MessageType>),
}

impl Work {
    /// Returns the line that precedes the indented output of this work on node `id`.
    pub(super) fn header(self, id: NodeId) -> String {
        match self {
            Self::Ready => format!("> {id} handling Ready"),
            Self::Append => format!("> {id} processing append thread"),
            Self::Apply => format!("> {id} processing apply thread"),
            Self::Deliver(_) | Self::Drop(_) => format!("> {id} receiving messages"),
        }
    }

    /// Returns whether node `id` has work of this kind. The node must exist, except for `Deliver`
    /// and `Drop`.
    pub(super) fn is_pending(self, env: &Env, id: NodeId) -> bool {
        let node = || &env.nodes[id as usize - 1];
        match self {
            Self::Ready => node().raw.has_ready(),
            Self::Append => !node().append_work.is_empty(),
            Self::Apply => !node().apply_work.is_empty(),
            Self::Deliver(kind) | Self::Drop(kind) => self.find_message(env, id, kind).is_some(),
        }
    }

    /// Does one step of this work on node `id`.
    pub(super) fn perform(self, env: &mut Env, id: NodeId) -> Result<(), CommandError> {
        match self {
            Self::Ready => process_ready::process_ready(env, env.node_index(id)?),
            Self::Append => storage_threads::process_append(env, env.node_index(id)?),
            Self::Apply => storage_threads::process_apply(env, env.node_index(id)?),
            Self::Deliver(kind) | Self::Drop(kind) => {
                let position = self.find_message(env, id, kind).expect("a message is pending");
                if matches!(self, Self::Drop(_)) {
                    env.drop_message(position);
                    Ok(())
                } else {
                    env.deliver(position)
                }
            }
        }
    }

    /// Returns the queue position of the oldest message that this work applies to.
    fn find_message(self, env: &Env, to: NodeId, kind: Option<MessageType>) -> Option<usize> {
        env.queue.iter().position(|queued| {
            queued.message.to == to
                && !(matches!(self, Self::Drop(_)) && queued.is_local())
                && kind.is_none_or(|kind| queued.message.msg_type == kind)
        })
    }
}
