//! The cases of the `select` in etcd's `node.run`. The simulator calls `RawNode` directly, so each
//! case is derived from the call that it would make.

use super::{Calls, call_name, is_stand_in};
use raft_core::calls::Value;
use raft_core::{MessageType, NONE, NodeId};
use timeline::lab::Lab;

/// A channel of `node.run`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Channel {
    Prop,
    Recv,
    Conf,
    Tick,
    Ready,
    Advance,
}

impl Channel {
    pub const ALL: [Self; 6] = [
        Self::Prop,
        Self::Recv,
        Self::Conf,
        Self::Tick,
        Self::Ready,
        Self::Advance,
    ];

    pub fn name(self) -> &'static str {
        ["propc", "recvc", "confc", "tickc", "readyc", "advancec"][self as usize]
    }

    /// Returns the functions that the simulator calls in place of this case.
    pub fn functions(self) -> &'static [&'static str] {
        match self {
            Self::Prop => &["Propose", "ProposeConfChange"],
            Self::Recv => &[
                "Step",
                "Campaign",
                "ReadIndex",
                "TransferLeader",
                "ForgetLeader",
                "ReportUnreachable",
                "ReportSnapshot",
            ],
            Self::Conf => &["applyConfChange"],
            Self::Tick => &["tickElection", "tickHeartbeat"],
            Self::Ready => &["Ready"],
            Self::Advance => &["Advance"],
        }
    }

    /// Returns the case that would make a call, or `None` if raft makes that call itself.
    pub fn for_call(calls: &Calls, index: usize) -> Option<Self> {
        let (call, name) = (&calls[index], call_name(&calls[index]));
        let channel = Self::ALL
            .into_iter()
            .find(|it| it.functions().contains(&name))?;
        let is_proposal = matches!(call.arguments().next(), Some(Value::Message(message)) if message.msg_type == MessageType::MsgProp);
        let is_outermost = calls
            .callers(index)
            .all(|at| is_stand_in(call_name(&calls[at])));
        is_outermost.then_some(if is_proposal { Self::Prop } else { channel })
    }

    /// Returns each channel of a node, and whether it is nil. A node that is down has none.
    ///
    /// A removed node's `propc` stays nil until the leader changes, which the state does not show,
    /// so a node that is not a member has no `propc` here.
    pub fn states(lab: &Lab, node: NodeId) -> Vec<(Self, bool)> {
        let view = lab
            .node_summaries()
            .into_iter()
            .find(|view| view.id == node);
        let Some((view, internals)) = view.filter(|view| view.up).zip(lab.internals(node)) else {
            return Vec::new();
        };
        let is_async = !view.host.threads.is_empty();
        let is_taken = internals.ready.as_ref().map(|ready| ready.stages_done > 0);
        let has_messages = !internals.msgs.is_empty() || !internals.msgs_after_append.is_empty();
        let is_member = internals.tracker.progress().get(node).is_some();
        let is_nil = |channel| match channel {
            Self::Prop => view.lead == NONE,
            Self::Ready => is_taken != Some(false) && !(is_async && has_messages),
            Self::Advance => is_async || is_taken != Some(true),
            Self::Recv | Self::Conf | Self::Tick => false,
        };
        let channels = Self::ALL
            .into_iter()
            .filter(|it| is_member || *it != Self::Prop);
        channels.map(|channel| (channel, is_nil(channel))).collect()
    }
}
