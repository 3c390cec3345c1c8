//! What a steady write is waiting for at one moment. It follows the same messages as *Why*.

use super::SLOW_MS;
use super::outages::{Outages, Trigger};
use crate::drops::DropCause;
use crate::operation::Loss;
use cluster::ClusterConfig;
use cluster::input::RequestId;
use cluster::view::{MessageView, NodeView};
use litemap::LiteMap;
use raft_core::MessageType::{MsgApp, MsgAppResp, MsgProp};
use raft_core::{EntryId, Index, NONE, NodeId, ProgressState};
use sorting::SortWithKey;
use status::exchange::{Place, acknowledges, reaches, tells_commit};
use status::{Status, is_responsive};
use std::mem::discriminant;
use std::sync::LazyLock;

/// The sender and the receiver.
pub(super) type Link = (NodeId, NodeId);

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Wait {
    Disk {
        node: NodeId,
        state: DiskState,
        is_leader: bool,
    },
    Delay(Link),
    Loss(Link),
    /// This leader has reached its limit of unacknowledged appends.
    Window(NodeId),
    /// The outage with this number.
    Outage(usize),
    /// The leadership transfer to this node.
    Transfer(NodeId),
    Client(NodeId, Trouble),
    /// The leader is probing this follower, or sending it a snapshot.
    Repair(NodeId),
    Unclear,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum DiskState {
    Syncing,
    /// Writes queue in the append thread.
    Queued,
    Stalled,
}

/// What is wrong with the client's own node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Trouble {
    Down,
    Paused,
    CutOff,
    Leaderless,
    Behind,
    NotForwarding,
}

impl Wait {
    /// Returns the node in whose append thread a write is queued.
    pub(crate) fn append_thread(self) -> Option<NodeId> {
        match self {
            Wait::Disk { node, state: DiskState::Queued, .. } => Some(node),
            _ => None,
        }
    }

    /// Returns whether one cause can name both waits.
    pub(super) fn is_like(self, other: Wait) -> bool {
        match (self, other) {
            (Wait::Disk { state, .. }, Wait::Disk { state: others, .. }) => state == others,
            (Wait::Delay(_) | Wait::Loss(_) | Wait::Repair(_), _) => {
                discriminant(&self) == discriminant(&other)
            }
            _ => self == other,
        }
    }
}

/// A steady write that has no response yet.
#[derive(Clone, Copy)]
pub(super) struct Attempt {
    pub request: RequestId,
    /// The client's node.
    pub node: NodeId,
    pub sent_ms: u64,
    pub entry: Option<EntryId>,
}

/// The cluster at one moment.
pub(super) struct Moment<'a> {
    pub status: Status<'a>,
    outages: &'a Outages,
    /// The time at which each link has last lost a message.
    losses: &'a LiteMap<Link, u64>,
    /// The messages in progress to and from the leader.
    messages: Vec<(Place, MessageView)>,
}

impl<'a> Moment<'a> {
    pub(super) fn new(
        status: Status<'a>,
        outages: &'a Outages,
        losses: &'a LiteMap<Link, u64>,
    ) -> Self {
        let leader = outages.leader().unwrap_or(NONE);
        let messages = status.messages_in_progress(&|from, to| from == leader || to == leader);
        Moment { status, outages, losses, messages }
    }

    pub(super) fn leader(&self) -> Option<&NodeView> {
        self.status.node(self.outages.leader()?)
    }

    /// Returns the wait that decides how long a write takes. Those after it are like that one, and
    /// the end of any of them would help as much.
    pub(super) fn waits_of(&self, write: Attempt) -> Vec<Wait> {
        let leader = match self.leader_for(write.node) {
            Ok(leader) => leader,
            Err(wait) => return vec![wait],
        };
        match write.entry {
            None => vec![self.for_forwarding(write, leader)],
            Some(entry) if !self.has_entry(leader, entry) => vec![self.recent_outage()],
            Some(entry) if entry.index > leader.log.committed => {
                self.for_quorum(leader, entry.index, write.sent_ms)
            }
            Some(entry) => vec![self.for_learning(write, leader, entry.index)],
        }
    }

    /// Returns whether a wait is no longer than with the default settings, and so explains nothing.
    pub(super) fn is_usual(&self, wait: Wait) -> bool {
        static USUAL: LazyLock<ClusterConfig> = LazyLock::new(ClusterConfig::default);
        match wait {
            Wait::Delay(_) => self.likely_ms(wait) <= USUAL.delay_ms.1,
            Wait::Disk { state: DiskState::Syncing, .. } => {
                self.likely_ms(wait) <= USUAL.fsync_ms.1
            }
            _ => false,
        }
    }

    /// Estimates the whole duration of a wait.
    fn likely_ms(&self, wait: Wait) -> u64 {
        match wait {
            Wait::Disk { state: DiskState::Stalled, .. } => u64::MAX,
            Wait::Disk { node, .. } => {
                let Some(cluster) = self.status.lab.cluster() else { return 0 };
                let longest_ms = cluster.fsync_ms(node).map_or(0, |(_, longest)| longest);
                // An fsync that has started on a slow disk does not get faster with its repair.
                let due_ms = cluster.busy_until_ms(node).unwrap_or(0);
                longest_ms.max(due_ms.saturating_sub(self.status.lab.now_ms()))
            }
            Wait::Delay(link) => {
                let own = self.messages.iter().filter(|(_, it)| (it.from, it.to) == link);
                let flight_ms = |it: &MessageView| {
                    if it.held { u64::MAX } else { it.due_ms.saturating_sub(it.sent_ms) }
                };
                own.map(|(_, it)| flight_ms(it)).max().unwrap_or(0)
            }
            // The others take a further round trip or two.
            _ => SLOW_MS / 2,
        }
    }

    /// Returns why a write fails. It has no `loss` if only its client's node has crashed.
    pub(super) fn doom_of(&self, write: Attempt, loss: Option<Loss>) -> Wait {
        let leader = match self.leader_for(write.node) {
            Ok(leader) => leader,
            Err(wait) => return wait,
        };
        let link = (write.node, leader.id);
        match loss {
            Some(Loss::Dropped(_, DropCause::Transfer)) => Wait::Transfer(leader.lead_transferee),
            Some(Loss::Dropped(_, DropCause::NotForwarding)) => {
                Wait::Client(write.node, Trouble::NotForwarding)
            }
            Some(Loss::Dropped(_, DropCause::Quota)) => {
                self.for_quorum(leader, leader.log.committed + 1, write.sent_ms)[0]
            }
            Some(Loss::MessageLost) if self.has_lost(link, write.sent_ms) => Wait::Loss(link),
            _ => self.recent_outage(),
        }
    }

    /// Returns the leader that the writes to a node reach, or else what keeps them from it.
    fn leader_for(&self, client: NodeId) -> Result<&NodeView, Wait> {
        let (Some(leader), Some(node)) = (self.leader(), self.status.node(client)) else {
            return Err(self.recent_outage());
        };
        let trouble = if node.lead != NONE && node.lead != leader.id {
            return Err(self
                .outages
                .of_leader(node.lead)
                .map_or(Wait::Unclear, |it| self.outage(it)));
        } else if !is_responsive(node) {
            if node.up { Trouble::Paused } else { Trouble::Down }
        } else if !self.status.links.are_connected(client, leader.id) {
            Trouble::CutOff
        } else if node.lead != NONE {
            return Ok(leader);
        } else if self.outages.recent(self.status.lab.now_ms()).is_some() {
            return Err(self.recent_outage());
        } else {
            Trouble::Leaderless
        };
        Err(Wait::Client(client, trouble))
    }

    fn recent_outage(&self) -> Wait {
        self.outages.recent(self.status.lab.now_ms()).map_or(Wait::Unclear, |it| self.outage(it))
    }

    /// A transfer drops writes before its election too.
    fn outage(&self, number: usize) -> Wait {
        match self.outages.all[number].trigger {
            Trigger::Transfer(target) => Wait::Transfer(target),
            _ => Wait::Outage(number),
        }
    }

    fn has_entry(&self, node: &NodeView, entry: EntryId) -> bool {
        let own = self.status.lab.cluster().and_then(|it| it.entry(node.id, entry.index));
        own.map_or(entry.index < node.log.first, |it| it.term == entry.term)
    }

    fn for_forwarding(&self, write: Attempt, leader: &NodeView) -> Wait {
        let has_write = |it: &MessageView| {
            let mut entries = it.text.message().entries.iter();
            it.kind == MsgProp && entries.any(|it| RequestId::of_write(it) == Some(write.request))
        };
        let link = (write.node, leader.id);
        self.wait_for(link, &has_write).unwrap_or_else(|| {
            if self.has_lost(link, write.sent_ms) { Wait::Loss(link) } else { self.recent_outage() }
        })
    }

    /// The voter that decides is the one whose acknowledgement is likely to complete the quorum.
    fn for_quorum(&self, leader: &NodeView, index: Index, since_ms: u64) -> Vec<Wait> {
        let (mut counted, mut missing) = (Vec::new(), Vec::new());
        for row in leader.progress.iter().filter(|it| !it.is_learner) {
            let Some(voter) = self.status.node(row.follower) else { continue };
            if row.matched >= index {
                counted.push(voter.id);
            } else if self.status.can_respond(voter, leader) {
                let wait = self.for_acknowledgement(leader, voter, index, since_ms);
                missing.push((self.likely_ms(wait), voter.id, wait));
            }
        }
        missing.sort_with_key(|(likely_ms, ..)| *likely_ms);
        let completes_quorum = |(_, voter, _): &(_, NodeId, _)| {
            counted.push(*voter);
            self.status.count_voters(leader, &counted).is_quorum
        };
        let Some(deciding) = missing.iter().position(completes_quorum) else {
            return vec![Wait::Unclear];
        };
        let mut waits = vec![missing[deciding].2];
        // No follower's disk is an alternative to the leader's.
        if waits[0] == self.disk(leader.id) {
            return waits;
        }
        for (.., wait) in &missing {
            if waits[0].is_like(*wait) && !waits.contains(wait) {
                waits.push(*wait);
            }
        }
        waits
    }

    /// Returns why `peer` has not acknowledged `index`, which has been due since `since_ms`.
    pub(super) fn for_acknowledgement(
        &self,
        leader: &NodeView,
        peer: &NodeView,
        index: Index,
        since_ms: u64,
    ) -> Wait {
        if peer.id == leader.id {
            return self.disk(leader.id);
        }
        let (out, back) = ((leader.id, peer.id), (peer.id, leader.id));
        let row = leader.progress.iter().find(|it| it.follower == peer.id);
        let brings_entry = |it: &MessageView| it.kind == MsgApp && reaches(it, index);
        let in_progress = self
            .wait_for(back, &|it| acknowledges(it, leader.term, index))
            .or_else(|| self.wait_for(out, &brings_entry));
        let wait = match (in_progress, row) {
            (Some(wait), _) => wait,
            _ if peer.host.disk_stalled => self.disk(peer.id),
            (None, Some(row)) if row.state == ProgressState::Replicate => {
                self.for_earlier_append(leader.id, peer.id, row.inflights.full)
            }
            // A probe can wait for a slow disk or link like any other append.
            (None, _) => match self.for_earlier_append(leader.id, peer.id, false) {
                wait if wait == Wait::Unclear || self.is_usual(wait) => Wait::Repair(peer.id),
                wait => wait,
            },
        };
        // After a loss, the messages in flight are those of a second attempt.
        match [out, back].into_iter().find(|it| self.has_lost(*it, since_ms)) {
            Some(link) if !matches!(wait, Wait::Disk { .. }) => Wait::Loss(link),
            _ => wait,
        }
    }

    /// A slow disk or a slow link fills the window too, so the window is the cause only if the
    /// append that is going to free it is on time.
    fn for_earlier_append(&self, leader: NodeId, peer: NodeId, is_window_full: bool) -> Wait {
        let is_replication = |it: &MessageView| matches!(it.kind, MsgApp | MsgAppResp);
        let is_slow = |it: &MessageView| is_replication(it) && it.due_ms > it.sent_ms + SLOW_MS / 2;
        let find = |is_awaited: &dyn Fn(&MessageView) -> bool| {
            self.wait_for((peer, leader), is_awaited).or(self.wait_for((leader, peer), is_awaited))
        };
        match find(&is_replication) {
            Some(Wait::Delay(_)) if is_window_full => {
                find(&is_slow).unwrap_or(Wait::Window(leader))
            }
            wait => wait.unwrap_or(Wait::Unclear),
        }
    }

    /// The client's node responds when it has learned of the commit and has applied the entry.
    fn for_learning(&self, write: Attempt, leader: &NodeView, index: Index) -> Wait {
        let Some(node) = self.status.node(write.node).filter(|it| it.log.committed < index) else {
            return self.disk(write.node);
        };
        let link = (leader.id, node.id);
        let is_awaited = |it: &MessageView| {
            tells_commit(it, index) && (index <= node.log.last || reaches(it, index))
        };
        let wait = match self.wait_for(link, &is_awaited) {
            Some(Wait::Delay(_)) if self.has_lost(link, write.sent_ms) => Wait::Loss(link),
            Some(wait) => wait,
            None => self.for_acknowledgement(leader, node, index, write.sent_ms),
        };
        if wait == Wait::Repair(node.id) { Wait::Client(node.id, Trouble::Behind) } else { wait }
    }

    /// Returns what keeps the nearest such message on a link from its receiver.
    fn wait_for(&self, link: Link, is_awaited: &dyn Fn(&MessageView) -> bool) -> Option<Wait> {
        let mut messages = self.messages.iter();
        let (place, _) = messages.find(|(_, it)| (it.from, it.to) == link && is_awaited(it))?;
        // A running node keeps a message back only while its Ready waits for the disk.
        Some(if *place == Place::Sender { self.disk(link.0) } else { Wait::Delay(link) })
    }

    fn has_lost(&self, link: Link, since_ms: u64) -> bool {
        self.losses.get(&link).is_some_and(|at_ms| *at_ms >= since_ms)
    }

    fn disk(&self, node: NodeId) -> Wait {
        let state = match self.status.node(node).map(|it| &it.host) {
            Some(host) if host.disk_stalled => DiskState::Stalled,
            Some(host) if host.is_async() => DiskState::Queued,
            _ => DiskState::Syncing,
        };
        Wait::Disk { node, state, is_leader: self.outages.leader() == Some(node) }
    }
}
