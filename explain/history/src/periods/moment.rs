//! Finds the cause that holds up a steady write at one moment.
//!
//! A write needs the leader, the client's node and a quorum, in the order of how few faults it
//! takes to slow each down. The settings say how slow their disks and links are. If those explain
//! too little, the write's [`Wait`] shows what has become of its messages.

use super::faults::{Fault, Link};
use super::outages::Outages;
use super::slowness::{Delay, ENOUGH_MS, SlowPart, Slowness};
use super::{Cause, MAX_GAP_MS, SLOW_MS, Trouble};
use crate::drops::DropCause;
use crate::operation::Loss;
use cluster::input::RequestId;
use cluster::view::{LinkView, MessageView, NodeView};
use cluster::{Cluster, ClusterConfig};
use litemap::LiteMap;
use raft_core::{EntryId, Index, NONE, NodeId, ProgressState};
use sorting::SortWithKey;
use status::exchange::Place;
use status::wait::{Awaited, Leg, Wait};
use status::{Status, is_member, is_responsive};
use std::cell::OnceCell;
use std::cmp::Reverse;
use std::sync::LazyLock;

/// Whatever is no slower than with these settings explains nothing.
static USUAL: LazyLock<ClusterConfig> = LazyLock::new(ClusterConfig::default);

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
    cluster: &'a Cluster,
    outages: &'a Outages,
    /// The time at which each link has last lost a message.
    losses: &'a LiteMap<Link, u64>,
    links: Vec<LinkView>,
    faults: Vec<Fault>,
    messages: OnceCell<Vec<(Place, MessageView)>>,
}

impl<'a> Moment<'a> {
    pub(super) fn new(
        status: Status<'a>,
        outages: &'a Outages,
        losses: &'a LiteMap<Link, u64>,
    ) -> Self {
        let cluster = status.lab.cluster().expect("only a cluster has steady writes");
        let (links, faults, messages) = (cluster.links(), Fault::all(&status), OnceCell::new());
        Moment { status, cluster, outages, losses, links, faults, messages }
    }

    pub(super) fn leader(&self) -> Option<&NodeView> {
        self.status.node(self.outages.leader?)
    }

    /// Returns `None` if nothing unusual holds up the write.
    pub(super) fn cause_of(&self, write: Attempt) -> Option<Cause> {
        let (leader, client) = match self.route(write) {
            Ok(route) => route,
            Err(cause) => return cause,
        };
        let index = match write.entry {
            Some(entry) if !self.has_entry(leader, entry) => return self.recent_outage(),
            Some(entry) => Some(entry.index),
            None if leader.lead_transferee != NONE => {
                return Some(Cause::Transfer(leader.lead_transferee));
            }
            None => None,
        };
        // A younger write is on time, whatever its messages do.
        let is_late = self.cluster.now_ms() >= write.sent_ms + SLOW_MS / 2;
        let wait = is_late.then(|| match index {
            None => {
                let (awaited, missing) = (Awaited::Proposal(write.request), vec![client.id]);
                Wait { node: leader.id, term: leader.term, awaited, missing }
            }
            Some(index) if index > leader.log.committed => {
                self.status.wait_to_commit(leader, index)
            }
            Some(index) => self.status.wait_to_learn(client, leader, index),
        });
        self.slowness(leader, Some(client), wait.as_ref(), write.sent_ms)
            .or_else(|| self.recent_outage().filter(|_| is_late))
    }

    /// Returns why a write fails. It has no `loss` if only its client's node has crashed.
    pub(super) fn doom_of(&self, write: Attempt, loss: Option<Loss>) -> Option<Cause> {
        let (leader, client) = match self.route(write) {
            Ok(route) => route,
            Err(cause) => return cause,
        };
        match loss {
            Some(Loss::Dropped(_, DropCause::Transfer)) if leader.lead_transferee != NONE => {
                Some(Cause::Transfer(leader.lead_transferee))
            }
            Some(Loss::Dropped(_, DropCause::NotForwarding)) => {
                Some(Cause::Client(client.id, Trouble::NotForwarding))
            }
            Some(Loss::Dropped(_, DropCause::Quota)) => {
                let wait = self.status.wait_to_commit(leader, leader.log.committed + 1);
                self.slowness(leader, None, Some(&wait), write.sent_ms)
            }
            Some(Loss::MessageLost) if self.has_lost((client.id, leader.id), write.sent_ms) => {
                let loss = self.loss(leader, client, write.sent_ms);
                Some(Cause::Slow(self.at_client(leader, client, loss).slowness))
            }
            _ => self.recent_outage(),
        }
    }

    /// Returns the leader and the client's node, or else what keeps a write from the leader.
    fn route(&self, write: Attempt) -> Result<(&NodeView, &NodeView), Option<Cause>> {
        let (Some(leader), Some(client)) = (self.leader(), self.status.node(write.node)) else {
            return Err(self.recent_outage());
        };
        let trouble = if !is_member(client.id, leader) {
            Trouble::Removed
        } else if !is_responsive(client) {
            if client.up { Trouble::Paused } else { Trouble::Down }
        } else if !self.status.links.are_connected(client.id, leader.id) {
            Trouble::CutOff
        } else if client.lead == leader.id {
            return Ok((leader, client));
        } else if let Some(outage) = self.recent_outage() {
            return Err(Some(outage));
        } else {
            Trouble::Leaderless
        };
        Err(Some(Cause::Client(client.id, trouble)))
    }

    fn recent_outage(&self) -> Option<Cause> {
        Some(self.outages.recent(self.cluster.now_ms())?.cause.clone())
    }

    fn has_entry(&self, node: &NodeView, entry: EntryId) -> bool {
        let own = self.cluster.entry(node.id, entry.index);
        own.map_or(entry.index < node.log.first, |it| it.term == entry.term)
    }

    /// Finds what slows a commit, and the response of a `client` node. `wait` is that of a write
    /// which is late, and was sent at `since_ms`.
    fn slowness(
        &self,
        leader: &NodeView,
        client: Option<&NodeView>,
        wait: Option<&Wait>,
        since_ms: u64,
    ) -> Option<Cause> {
        let of_node = |node: &NodeView| self.of_node(leader, node, wait, since_ms);
        let own_disk = if leader.host.is_async() { Delay::default() } else { self.disk(leader) };
        let of_client =
            client.map(|it| self.at_client(leader, it, of_node(it))).unwrap_or_default();
        let delay = Delay::of_path(&[own_disk, of_client, self.of_quorum(leader, &of_node)]);
        (2 * delay.ms >= ENOUGH_MS).then_some(Cause::Slow(delay.slowness))
    }

    /// Adds to the delay of the client's node that the client needs it.
    fn at_client(&self, leader: &NodeView, client: &NodeView, mut delay: Delay) -> Delay {
        let others = self.status.node_ids_where(&|it| {
            it.id != client.id
                && self.silencer(it.id, leader).is_none()
                && self.of_node(leader, it, None, 0).ms < ENOUGH_MS
        });
        let is_spare = self.status.count_voters(leader, &others).is_quorum;
        delay.slowness.client = Some((client.id, is_spare));
        delay
    }

    /// Returns the worst of the faults that keep a node from acknowledging anything.
    fn silencer(&self, node: NodeId, leader: &NodeView) -> Option<&Fault> {
        self.faults.iter().rfind(|it| it.silences(node, leader.id))
    }

    /// Finds the fewest voters without which there is no quorum, and none of which is quicker than
    /// the quorum. Of those that can be left out, it keeps the slow ones rather than the silent.
    fn of_quorum(&self, leader: &NodeView, of_node: &dyn Fn(&NodeView) -> Delay) -> Delay {
        let mut voters = Vec::new();
        for voter in status::voters(leader) {
            let delay = match self.silencer(voter, leader) {
                Some(fault) => {
                    let slowness = Slowness { faults: vec![fault.clone()], ..Slowness::default() };
                    Delay { ms: u64::MAX, slowness }
                }
                None => self.status.node(voter).map(of_node).unwrap_or_default(),
            };
            voters.push((voter, delay));
        }
        let is_quorum = |ids: &[NodeId]| self.status.count_voters(leader, ids).is_quorum;
        let within = |ms: &u64| {
            is_quorum(&Vec::from_iter(voters.iter().filter(|it| it.1.ms <= *ms).map(|it| it.0)))
        };
        let ms = voters.iter().map(|it| it.1.ms).filter(within).min().unwrap_or(0);
        voters.sort_with_key(|(_, delay)| (delay.ms >= ms, Reverse(delay.ms)));
        let (mut spare, mut slowness) = (Vec::new(), Slowness::default());
        for (id, delay) in voters {
            spare.push(id);
            if is_quorum(&spare) {
                spare.pop();
                // The leader's own limits would hold back the other voters too, whatever their
                // faults.
                if delay.slowness.is_only_limits() {
                    return Delay { ms, slowness: delay.slowness };
                }
                slowness.add(&delay.slowness);
                slowness.voters.extend(delay.slowness.faults.is_empty().then_some(id));
            }
        }
        slowness.voters.sort_with_key(|id| *id);
        Delay { ms: if slowness.parts.is_empty() { 0 } else { ms }, slowness }
    }

    /// Returns what delays the exchange between the leader and a node, the leader included.
    pub(super) fn of_node(
        &self,
        leader: &NodeView,
        node: &NodeView,
        wait: Option<&Wait>,
        since_ms: u64,
    ) -> Delay {
        if node.id == leader.id {
            return if leader.host.is_async() { self.disk(leader) } else { Delay::default() };
        }
        let slow_link = |it: &LinkView| {
            let ms = Some(it.delay_ms.1).filter(|ms| *ms > USUAL.delay_ms.1).unwrap_or(0);
            Delay::of(SlowPart::Delay((it.from, it.to)), ms)
        };
        let mut path = vec![self.disk(node)];
        path.extend(self.links_between(leader, node).map(slow_link));
        path.sort_with_key(|it| Reverse(it.ms));
        let mut delay = Delay::of_path(&path);
        if let Some(wait) = wait.filter(|_| delay.ms < ENOUGH_MS) {
            let seen = self.of_messages(leader, node, wait, since_ms);
            // A slow disk or link fills the window too, so it stays a part of the cause.
            if seen.ms > 0 {
                delay.ms = delay.ms.max(seen.ms);
                delay.slowness.add(&seen.slowness);
            }
        }
        delay
    }

    fn links_between(&self, a: &NodeView, b: &NodeView) -> impl Iterator<Item = &LinkView> {
        let ends = [(a.id, b.id), (b.id, a.id)];
        self.links.iter().filter(move |it| ends.contains(&(it.from, it.to)))
    }

    /// Before its own fsync, a write waits for the one in progress, or for all in the queue.
    fn disk(&self, node: &NodeView) -> Delay {
        if node.host.disk_stalled {
            return Delay::of(SlowPart::StalledDisk(node.id), u64::MAX / 2);
        }
        let longest_ms = self.cluster.fsync_ms(node.id).map_or(0, |(_, longest)| longest);
        // An fsync that has started on a slow disk does not get faster with its repair.
        let due_ms = self.cluster.busy_until_ms(node.id).unwrap_or(0);
        let fsync_ms = longest_ms.max(due_ms.saturating_sub(self.cluster.now_ms()));
        let (part, queued) = match (node.host.is_async(), self.cluster.has_group_commit(node.id)) {
            (true, true) => (SlowPart::AppendThread(node.id), 0),
            (true, false) => (
                SlowPart::AppendThread(node.id),
                node.log.last.saturating_sub(node.host.wal_synced),
            ),
            _ if self.outages.leader == Some(node.id) => (SlowPart::LeadersDisk(node.id), 0),
            _ => (SlowPart::Disk(node.id), 0),
        };
        let ms = queued.max(2) * fsync_ms;
        Delay::of(part, if ms > 2 * USUAL.fsync_ms.1 { ms.min(SLOW_MS * 4) } else { 0 })
    }

    /// Returns what has become of the messages between the leader and a follower.
    fn of_messages(&self, leader: &NodeView, node: &NodeView, wait: &Wait, since_ms: u64) -> Delay {
        let Some(row) = leader.progress.iter().find(|it| it.follower == node.id) else {
            return Delay::default();
        };
        let is_replicating = row.state == ProgressState::Replicate;
        // A probe makes up for an earlier loss.
        let since_ms = since_ms.saturating_sub(if is_replicating { 0 } else { MAX_GAP_MS });
        let loss = self.loss(leader, node, since_ms);
        let peer = if wait.node == node.id { leader.id } else { node.id };
        if loss.ms > 0 || wait.node != node.id && !wait.missing.contains(&peer) {
            return loss;
        }
        let has_learned =
            matches!(wait.awaited, Awaited::Commit { index, .. } if index <= node.log.committed);
        let part = match wait.leg(peer, self.messages()) {
            _ if has_learned => return Delay::default(),
            Some(Leg::Request(place, it) | Leg::Response(place, it)) => {
                let is_slow = place == Place::Held || it.due_ms >= it.sent_ms + ENOUGH_MS;
                return Delay::of(
                    SlowPart::Delay((it.from, it.to)),
                    if is_slow { ENOUGH_MS } else { 0 },
                );
            }
            _ if !is_replicating => SlowPart::Repair(node.id),
            _ if row.inflights.full => return self.full_window(leader, row.next),
            _ => return Delay::default(),
        };
        Delay::of(part, ENOUGH_MS)
    }

    /// A backlog at a disk can be long, and is a cause by itself, so it is not searched.
    fn messages(&self) -> &[(Place, MessageView)] {
        self.messages.get_or_init(|| {
            let senders = self.status.node_ids_where(&|it| self.disk(it).ms < ENOUGH_MS);
            self.status.messages_in_progress(&senders)
        })
    }

    /// `next` is the first entry that the window holds back.
    fn full_window(&self, leader: &NodeView, next: Index) -> Delay {
        let mut delay = Delay::of(SlowPart::Window(leader.id), ENOUGH_MS);
        let entry = self.cluster.entry(leader.id, next.min(leader.log.last));
        if entry.is_some_and(|it| 2 * it.encoded_size() > self.cluster.config().max_size_per_msg) {
            delay.slowness.parts.push(SlowPart::SizeLimit(leader.id));
        }
        delay
    }

    /// Which lossy link has lost a message is chance, so they all count once any has.
    fn loss(&self, leader: &NodeView, node: &NodeView, since_ms: u64) -> Delay {
        let has_lost = |it: &LinkView| self.has_lost((it.from, it.to), since_ms);
        let has_any = self.links.iter().any(|it| it.loss > 0 && has_lost(it));
        let lossy =
            self.links_between(leader, node).filter(|it| has_lost(it) || has_any && it.loss > 0);
        let parts = Vec::from_iter(lossy.map(|it| SlowPart::Loss((it.from, it.to))));
        // It must not tie with a full window, of which it would then be a part.
        let ms = if parts.is_empty() { 0 } else { ENOUGH_MS + 1 };
        Delay { ms, slowness: Slowness { parts, ..Slowness::default() } }
    }

    fn has_lost(&self, link: Link, since_ms: u64) -> bool {
        self.losses.get(&link).is_some_and(|at_ms| *at_ms >= since_ms)
    }
}
