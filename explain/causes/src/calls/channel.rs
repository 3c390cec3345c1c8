//! The channels between etcd's goroutines. The simulator has no goroutines, so it calls the code at
//! the other end of a channel directly.

use crate::function;
use raft_core::NodeId;
use raft_core::calls::{Call, Value};
use timeline::lab::Lab;

/// A channel of `node.run`, of raftexample or of etcd's server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Channel {
    Prop,
    Recv,
    Conf,
    Tick,
    Ready,
    Advance,
    /// From the key-value store to `raftNode`.
    Propose,
    /// From `raftNode` to the key-value store.
    Commit,
    /// From `raftNode` to the apply goroutine of etcd's server.
    Apply,
}

impl Channel {
    /// The channels of `node.run`, in the order of its `select`.
    pub const OF_NODE: [Self; 6] =
        [Self::Prop, Self::Recv, Self::Conf, Self::Tick, Self::Ready, Self::Advance];

    pub fn name(self) -> &'static str {
        ["propc", "recvc", "confc", "tickc", "readyc", "advancec", "proposeC", "commitC", "applyc"]
            [self as usize]
    }

    /// Returns the channel through which etcd would reach a call, which then runs in another
    /// goroutine than its caller.
    pub fn of(call: &Call) -> Option<Self> {
        match (call.name(), call.arguments().next()) {
            (function::node::run, Some(Value::Text(case))) => {
                Self::OF_NODE.into_iter().find(|it| it.name() == case)
            }
            (function::node::Propose, _) => Some(Self::Propose),
            (function::readCommits, _) => Some(Self::Commit),
            (function::applyAll, _) => Some(Self::Apply),
            _ => None,
        }
    }

    /// Returns whether `node.run` has set `propc` to nil on a node.
    pub fn is_propc_nil(lab: &Lab, node: NodeId) -> bool {
        lab.node_summaries().iter().any(|view| view.id == node && view.host.nil_propc.is_some())
    }
}
