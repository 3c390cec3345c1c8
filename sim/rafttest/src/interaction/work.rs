//! What a node does in one step of a script: a Ready, a message, or a message of one of its threads.
use super::env::{Env, Halt};
use super::{process_ready, storage_threads};
use raft_core::{MessageType, NodeId};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Work {
    Ready,
    Append,
    Apply,
    /// The first message to the node arrives: of this type, or of any.
    Deliver(Option<MessageType>),
    /// That message is lost instead. Local messages are never dropped.
    Drop(Option<MessageType>),
}

impl Work {
    /// The line before the indented output of a node.
    pub(super) fn header(self, id: NodeId) -> String {
        match self {
            Self::Ready => format!("> {id} handling Ready"),
            Self::Append => format!("> {id} processing append thread"),
            Self::Apply => format!("> {id} processing apply thread"),
            Self::Deliver(_) | Self::Drop(_) => format!("> {id} receiving messages"),
        }
    }

    /// Whether such work waits for a node. Only messages can be for one that does not exist.
    pub(super) fn waits(self, env: &Env, id: NodeId) -> bool {
        let node = || &env.nodes[id as usize - 1];
        match self {
            Self::Ready => node().raw.has_ready(),
            Self::Append => !node().append_work.is_empty(),
            Self::Apply => !node().apply_work.is_empty(),
            Self::Deliver(kind) | Self::Drop(kind) => self.message(env, id, kind).is_some(),
        }
    }

    pub(super) fn perform(self, env: &mut Env, id: NodeId) -> Result<(), Halt> {
        match self {
            Self::Ready => process_ready::process_ready(env, env.index(id)?),
            Self::Append => storage_threads::process_append(env, env.index(id)?),
            Self::Apply => storage_threads::process_apply(env, env.index(id)?),
            Self::Deliver(kind) | Self::Drop(kind) => {
                let position = self.message(env, id, kind).expect("a message waits");
                env.deliver(position, matches!(self, Self::Drop(_)))
            }
        }
    }

    /// The position of the message in the queue.
    fn message(self, env: &Env, to: NodeId, kind: Option<MessageType>) -> Option<usize> {
        env.queue.iter().position(|flight| {
            flight.message.to == to
                && !(matches!(self, Self::Drop(_)) && flight.is_local())
                && kind.is_none_or(|kind| flight.message.msg_type == kind)
        })
    }
}
