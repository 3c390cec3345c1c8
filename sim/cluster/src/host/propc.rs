//! The proposals that wait because `node.run` does not receive from `propc`.
//!
//! In etcd, `node.run` sets the channel to nil while it knows no leader, and after it has applied
//! its own removal. The goroutine that proposes then blocks. Go wakes the senders of a channel in
//! order, so a host keeps its proposals in one queue, and takes one per step.
use super::Host;
use super::http_api::{Response, Write};
use super::node::{Case, Data, Msg};
use super::raft_node::RaftNode;
use crate::config::HostKind;
use crate::event::{BlockReason, Event, NetworkEvent, NodeEvent};
use crate::input::RequestId;
use crate::storage::HostStorage;
use crate::version::SimulatorVersion;
use crate::view::{MessageView, ProposalView};
use imbl::{OrdSet, Vector};
use raft_core::{ConfChangeV2, Entry, IntoConfChangeEntry, Message, NONE, NodeId, Raft};

/// The state of the channel, and the proposals whose senders are blocked on it.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Propc {
    /// The leader that `node.run` saw last.
    lead: NodeId,
    is_member: bool,
    /// Why the channel is nil, if it is.
    nil: Option<BlockReason>,
    /// Earlier versions of the simulator pass a proposal to raft even if the channel is nil.
    can_block: bool,
    /// Oldest first.
    waiting: Vector<(ProposalView, Sender)>,
    /// The request and the number of each waiting proposal that has a client's write.
    writes: OrdSet<(RequestId, u64)>,
    /// The number of proposals that have had to wait on this host, also in earlier processes.
    pub(super) blocked_count: u64,
}

/// What a blocked goroutine is sending.
#[derive(Clone, Debug, PartialEq)]
enum Sender {
    Write(Write),
    Change(Box<ConfChangeV2>),
    Transport(Box<(Message, MessageView)>),
}

impl Propc {
    pub(super) fn new(
        raft: &Raft<HostStorage>,
        version: SimulatorVersion,
        blocked_count: u64,
    ) -> Self {
        Self {
            lead: NONE,
            is_member: is_member(raft),
            nil: Some(BlockReason::NoLeader),
            can_block: version.blocks_proposals(),
            waiting: Vector::new(),
            writes: OrdSet::new(),
            blocked_count,
        }
    }

    /// Sets or clears the channel after a call to raft, as `node.run` does.
    pub(super) fn follow(&mut self, raft: &Raft<HostStorage>) {
        let was_member = std::mem::replace(&mut self.is_member, is_member(raft));
        if was_member && !self.is_member {
            self.nil = Some(BlockReason::Removed);
        }
        if self.lead != raft.lead() {
            self.lead = raft.lead();
            self.nil = (self.lead == NONE).then_some(BlockReason::NoLeader);
        }
    }

    /// Returns whether a new proposal has to wait.
    pub(super) fn blocks(&self) -> bool {
        self.can_block && (self.nil.is_some() || !self.waiting.is_empty())
    }

    pub(super) fn nil_reason(&self) -> Option<BlockReason> {
        self.nil
    }

    pub(super) fn len(&self) -> usize {
        self.waiting.len()
    }

    fn push(&mut self, proposal: ProposalView, sender: Sender) {
        self.writes.extend(write_key(&proposal));
        self.waiting.push_back((proposal, sender));
    }

    fn remove(&mut self, position: usize) -> (ProposalView, Sender) {
        let (proposal, sender) = self.waiting.remove(position);
        if let Some(key) = write_key(&proposal) {
            self.writes.remove(&key);
        }
        (proposal, sender)
    }

    /// Iterates over the waiting proposals that came from other nodes.
    pub(super) fn forwarded_messages(&self) -> impl Iterator<Item = &MessageView> {
        self.waiting.iter().filter_map(|(_, sender)| match sender {
            Sender::Transport(message) => Some(&message.1),
            Sender::Write(_) | Sender::Change(_) => None,
        })
    }
}

fn write_key(proposal: &ProposalView) -> Option<(RequestId, u64)> {
    Some((RequestId::of_write(&proposal.entry)?, proposal.number))
}

fn is_member(raft: &Raft<HostStorage>) -> bool {
    raft.trk().progress().contains(raft.id())
}

impl RaftNode<'_> {
    pub(super) fn block_write(&mut self, write: &Write) {
        let entry = Entry {
            data: write.encode().0,
            ..Entry::default()
        };
        self.block(entry, Sender::Write(write.clone()));
    }

    fn block(&mut self, entry: Entry, sender: Sender) {
        let propc = &mut *self.node.propc;
        propc.blocked_count += 1;
        let proposal = ProposalView {
            number: propc.blocked_count,
            entry,
            is_own_write: matches!(sender, Sender::Write(_)),
        };
        propc.push(proposal.clone(), sender);
        self.events.push(Event::Node(NodeEvent::ProposalBlocked {
            node: self.id,
            proposal,
            reason: propc.nil.unwrap_or(BlockReason::EarlierProposals),
        }));
    }
}

impl Host {
    fn propc(&self) -> Option<&Propc> {
        self.process.as_ref().map(|process| &process.propc)
    }

    pub(super) fn blocks_proposal(&self) -> bool {
        self.propc().is_some_and(Propc::blocks)
    }

    pub(super) fn block_change(&mut self, change: &ConfChangeV2, events: &mut Vec<Event>) {
        let Some(mut rc) = self.raft_node(events) else {
            return;
        };
        let (entry_type, data) = change.clone().into_entry();
        let change = Box::new(change.clone());
        (rc.node).step_with_wait_option(Msg::PropConfChange(change.clone()), false);
        rc.block(Entry::with_type(entry_type, data), Sender::Change(change));
    }

    pub(super) fn block_forwarded(
        &mut self,
        raw: Message,
        message: MessageView,
        events: &mut Vec<Event>,
    ) {
        let Some(mut rc) = self.raft_node(events) else {
            return;
        };
        rc.events.push(Event::Network(NetworkEvent::Queued {
            message: message.clone(),
        }));
        rc.process(raw.clone());
        let entry = raw.entries.first().cloned().unwrap_or_default();
        rc.block(entry, Sender::Transport(Box::new((raw, message))));
    }

    /// Iterates over the proposals that wait for `propc`, oldest first.
    pub(crate) fn blocked_proposals(&self) -> impl Iterator<Item = &ProposalView> {
        let waiting = self.propc().into_iter().flat_map(|propc| &propc.waiting);
        waiting.map(|(proposal, _)| proposal)
    }

    /// Returns whether a proposal with the write `id` waits for `propc`.
    pub(crate) fn has_blocked_write(&self, id: RequestId) -> bool {
        let has_write = |propc: &Propc| propc.writes.range((id, 0)..=(id, u64::MAX)).count() > 0;
        self.propc().is_some_and(has_write)
    }

    /// Returns whether `node.run` can now receive a proposal that has waited.
    pub(crate) fn can_take_proposal(&self) -> bool {
        let is_ready = |propc: &Propc| propc.nil.is_none() && !propc.waiting.is_empty();
        self.propc().is_some_and(is_ready) && !self.paused
    }

    /// Passes the oldest waiting proposal to raft. If that is the write of one of this node's
    /// clients, returns the request and raft's response.
    pub(crate) fn take_proposal(
        &mut self,
        events: &mut Vec<Event>,
    ) -> Option<(RequestId, Response)> {
        let propc = &mut self.process.as_mut()?.propc;
        let (proposal, sender) = (propc.len() > 0).then(|| propc.remove(0))?;
        let (node, entry) = (self.id, proposal.entry.clone());
        events.push(Event::Node(NodeEvent::ProposalUnblocked { node, proposal }));
        match sender {
            Sender::Write(write) => {
                let mut rc = self.raft_node(events)?;
                let m = Msg::Prop(Data(entry.data.clone()));
                let result = rc.node.run(Case::Propc(m));
                rc.report_proposal(&write, &result);
                return Some((RequestId::of_write(&entry)?, Response::of(&result)));
            }
            Sender::Change(change) => self.step_change(&change, events),
            Sender::Transport(message) => {
                let (raw, message) = *message;
                events.push(Event::Network(NetworkEvent::Delivered { message }));
                self.run_node(Case::Propc(Msg::Received(raw)), events);
            }
        }
        None
    }

    /// Handles a client that has stopped waiting for a blocked write. etcd's server proposes with
    /// the context of the request, so it gives up. raftexample proposes without a deadline.
    pub(crate) fn end_request_context(&mut self, id: RequestId, events: &mut Vec<Event>) {
        let is_server = self.config.kind == HostKind::EtcdServer;
        let Some(process) = self.process.as_mut().filter(|_| is_server) else {
            return;
        };
        let propc = &mut process.propc;
        let position = propc.waiting.iter().position(|(proposal, _)| {
            proposal.is_own_write && RequestId::of_write(&proposal.entry) == Some(id)
        });
        if let Some(position) = position {
            let (node, (proposal, _)) = (self.id, propc.remove(position));
            events.push(Event::Node(NodeEvent::ProposalCancelled { node, proposal }));
        }
    }
}
