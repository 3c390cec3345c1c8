//! The simulator's version of etcd's `Node` (node.go), through which the application reaches raft.
//!
//! In etcd, the goroutine `node.run` owns raft's state, and other goroutines reach it over
//! channels. A step of the simulator cannot block, so an operation on a channel is a call of
//! [`Node::run`] with that case of its `select`. Only a proposal can have to wait; see [`propc`].
use super::propc;
use crate::storage::HostStorage;
use Case::{Advancec, Confc, Propc, Readyc, Recvc, Tickc};
use raft_core::{
    ConfChange, ConfChangeError, ConfChangeTransition, ConfChangeV2, ConfState, Error, Message,
    MessageType, NodeId, Payload, RawNode, Ready, SnapshotStatus,
};

/// A raft node with the interface of etcd's `Node`.
pub(super) struct Node<'a> {
    pub(super) raw: &'a mut RawNode<HostStorage>,
    pub(super) propc: &'a mut propc::Propc,
    /// Whether the channel is armed. In Go, a channel that is not armed is nil.
    pub(super) advancec: &'a mut bool,
    pub(super) async_writes: bool,
}

/// A case of the `select` in `node.run`, with the value that its channel carries.
pub(super) enum Case {
    Propc(Msg),
    Recvc(Msg),
    Confc(ConfChangeV2),
    Tickc,
    Readyc,
    Advancec(HandledReady),
}

/// A message for raft. `RawNode` builds a local message itself, so only its contents are here.
pub(super) enum Msg {
    Prop(Data),
    PropConfChange(Box<ConfChangeV2>),
    Hup,
    ReadIndex(String),
    TransferLeader(NodeId),
    ForgetLeader,
    Unreachable(NodeId),
    SnapStatus(NodeId, SnapshotStatus),
    /// A message from another node or from a storage thread.
    Received(Message),
}

/// The bytes of a proposal.
pub(super) struct Data(pub(super) Payload);

/// A Ready whose contents the application has taken. Raft only reuses its buffers.
pub(super) struct HandledReady(pub(super) Box<Ready>);

/// The value that `node.run` passes back.
pub(super) enum Answer {
    None,
    /// `node.run` has not received the proposal, so its sender waits.
    Blocked,
    Stepped(Result<(), Error>),
    ConfState(Result<ConfState, ConfChangeError>),
    Ready(Box<Ready>),
}

impl Node<'_> {
    /// Runs one round of the loop in `node.run`.
    #[cfg_attr(feature = "calls", traced(etcd = node::run))]
    #[expect(clippy::unit_arg, reason = "each case reads as one line")]
    pub(super) fn run(&mut self, case: Case) -> Answer {
        let rn = &mut *self.raw;
        // No Ready is offered until the last one is advanced.
        let readyc = !*self.advancec && rn.has_ready();
        match case {
            Propc(Msg::Prop(data)) => rn.propose(data.0).into(),
            Propc(m) => step(rn, m).into(),
            Recvc(m) => step(rn, m).into(),
            Confc(cc) => rn.try_apply_conf_change(cc).into(),
            Tickc => rn.tick().into(),
            Readyc => {
                assert!(readyc, "readyc is nil");
                *self.advancec = !self.async_writes;
                rn.ready().into()
            }
            Advancec(rd) => {
                *self.advancec = false;
                rn.advance(rd.0).into()
            }
        }
    }

    /// Returns the storage, which the application writes and raft only reads.
    pub(super) fn storage(&mut self) -> &mut HostStorage {
        self.raw.storage_mut()
    }

    /// Proposes a command.
    #[cfg_attr(feature = "calls", traced(etcd = node::Propose))]
    pub(super) fn propose(&mut self, data: Data) -> Answer {
        let m = Msg::Prop(data);
        // Sends m on propc, and waits for the result.
        self.step_wait(m)
    }

    /// Passes on a message from another node or from a storage thread.
    #[cfg_attr(feature = "calls", traced(etcd = node::Step))]
    pub(super) fn step(&mut self, m: Message) {
        self.step_with_wait_option(Msg::Received(m), false);
    }

    #[cfg_attr(feature = "calls", traced(etcd = stepWait))]
    fn step_wait(&mut self, m: Msg) -> Answer {
        self.step_with_wait_option(m, true)
    }

    #[cfg_attr(feature = "calls", traced(etcd = stepWithWaitOption))]
    pub(super) fn step_with_wait_option(&mut self, m: Msg, wait: bool) -> Answer {
        if m.msg_type() != MessageType::MsgProp {
            self.run(Recvc(m));
            return Answer::None;
        }
        // propc is nil, or earlier senders are waiting.
        if self.propc.blocks() {
            return Answer::Blocked;
        }
        let result = self.run(Propc(m));
        if !wait {
            return Answer::None;
        }
        // Ok means that raft accepted the proposal,
        // not that its entry is committed.
        result
    }
}

/// Passes a message to raft, through the method of `RawNode` for its type.
fn step(rn: &mut RawNode<HostStorage>, m: Msg) -> Result<(), Error> {
    match m {
        Msg::Received(message) => return rn.step(message),
        Msg::Prop(data) => return rn.propose(data.0),
        Msg::PropConfChange(change) => return propose_conf_change(rn, *change),
        Msg::Hup => return rn.campaign(),
        Msg::ForgetLeader => return rn.forget_leader(),
        Msg::ReadIndex(context) => rn.read_index(context),
        Msg::TransferLeader(to) => rn.transfer_leader(to),
        Msg::Unreachable(peer) => rn.report_unreachable(peer),
        Msg::SnapStatus(peer, status) => rn.report_snapshot(peer, status),
    }
    Ok(())
}

/// Proposes a membership change. As in raftexample, a single operation with the automatic
/// transition uses the V1 format.
fn propose_conf_change(rn: &mut RawNode<HostStorage>, change: ConfChangeV2) -> Result<(), Error> {
    let is_auto = change.transition == ConfChangeTransition::ConfChangeTransitionAuto;
    match change.changes[..] {
        [single] if is_auto => rn.propose_conf_change(ConfChange {
            change_type: single.change_type,
            node_id: single.node_id,
            context: change.context,
            ..ConfChange::default()
        }),
        _ => rn.propose_conf_change(change),
    }
}

impl Msg {
    pub(super) fn msg_type(&self) -> MessageType {
        match self {
            Self::Prop(_) | Self::PropConfChange(_) => MessageType::MsgProp,
            Self::Hup => MessageType::MsgHup,
            Self::ReadIndex(_) => MessageType::MsgReadIndex,
            Self::TransferLeader(_) => MessageType::MsgTransferLeader,
            Self::ForgetLeader => MessageType::MsgForgetLeader,
            Self::Unreachable(_) => MessageType::MsgUnreachable,
            Self::SnapStatus(..) => MessageType::MsgSnapStatus,
            Self::Received(message) => message.msg_type,
        }
    }
}

impl Answer {
    /// Returns whether raft accepted a proposal.
    pub(super) fn is_ok(&self) -> bool {
        matches!(self, Self::Stepped(Ok(())))
    }
}

impl From<()> for Answer {
    fn from((): ()) -> Self {
        Self::None
    }
}

impl From<Result<(), Error>> for Answer {
    fn from(result: Result<(), Error>) -> Self {
        Self::Stepped(result)
    }
}

impl From<Result<ConfState, ConfChangeError>> for Answer {
    fn from(result: Result<ConfState, ConfChangeError>) -> Self {
        Self::ConfState(result)
    }
}

impl From<Box<Ready>> for Answer {
    fn from(ready: Box<Ready>) -> Self {
        Self::Ready(ready)
    }
}
