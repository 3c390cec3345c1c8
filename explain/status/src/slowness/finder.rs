//! Finds what slows a write at one moment.
//!
//! A write needs the leader, the client's node and a quorum, in the order of how few faults it
//! takes to slow each down. The settings say how slow their disks and links are. If those explain
//! too little, the write's [`Wait`] shows what has become of its messages.

use super::{Delay, ENOUGH_MS, SLOW_MS, SlowPart, Slowness};
use crate::Status;
use crate::exchange::Place;
use crate::faults::{Fault, Link};
use crate::wait::{Awaited, Leg, Wait};
use cluster::view::{LinkView, MessageView, NodeView};
use cluster::{Cluster, ClusterConfig};
use litemap::LiteMap;
use raft_core::{Index, NodeId, ProgressState};
use sorting::SortWithKey;
use std::cell::OnceCell;
use std::cmp::Reverse;
use std::sync::LazyLock;

/// Whatever is no slower than with these settings explains nothing.
static USUAL: LazyLock<ClusterConfig> = LazyLock::new(ClusterConfig::default);

/// A lost message explains a probe for this long.
const PROBE_MEMORY_MS: u64 = 1_000;

/// A cluster whose latest leader can commit.
pub struct SlownessFinder<'a> {
    status: &'a Status<'a>,
    cluster: &'a Cluster,
    pub leader: &'a NodeView,
    /// The time at which each link has last lost a message, without being cut.
    losses: &'a LiteMap<Link, u64>,
    links: Vec<LinkView>,
    faults: Vec<Fault>,
    messages: OnceCell<Vec<(Place, MessageView)>>,
}

impl<'a> SlownessFinder<'a> {
    /// Returns `None` unless `status` is that of a simulated cluster with a leader.
    pub fn new(status: &'a Status<'a>, losses: &'a LiteMap<Link, u64>) -> Option<Self> {
        let (cluster, leader) = (status.lab.cluster()?, status.latest_leader()?);
        let (links, faults, messages) = (cluster.links(), Fault::all(status), OnceCell::new());
        Some(SlownessFinder { status, cluster, leader, losses, links, faults, messages })
    }

    /// Finds what slows a commit, and the response of a `client` node. `wait` is that of a write
    /// which is late, and was sent at `since_ms`.
    pub fn of_write(
        &self,
        client: Option<&NodeView>,
        wait: Option<&Wait>,
        since_ms: u64,
    ) -> Option<Slowness> {
        let of_node = |node: &NodeView| self.of_node(node, wait, since_ms);
        let of_client = client.map(|it| self.at_client(it, of_node(it))).unwrap_or_default();
        let delay = Delay::of_path(&[self.own_disk(), of_client, self.of_quorum(&of_node)]);
        (2 * delay.ms >= ENOUGH_MS).then_some(delay.slowness)
    }

    /// Names the link from a `client` node to the leader, if it has lost a message since some time.
    pub fn of_lost_proposal(&self, client: &NodeView, since_ms: u64) -> Option<Slowness> {
        let has_lost = self.has_lost((client.id, self.leader.id), since_ms);
        has_lost.then(|| self.at_client(client, self.loss(client, since_ms)).slowness)
    }

    /// Returns the parts that keep a follower from acknowledging what the leader waits for.
    pub fn of_follower(&self, node: &NodeView, wait: &Wait, since_ms: u64) -> Vec<SlowPart> {
        let delay = self.of_node(node, Some(wait), since_ms);
        if delay.ms < ENOUGH_MS { Vec::new() } else { delay.slowness.parts }
    }

    /// Returns the parts that keep the leader's next message from being handled by a node.
    pub fn of_news(&self, node: &NodeView) -> Vec<SlowPart> {
        let delay = Delay::of_path(&[self.own_disk(), self.of_node(node, None, 0)]);
        if delay.ms < ENOUGH_MS { Vec::new() } else { delay.slowness.parts }
    }

    /// Returns the delay of the leader's disk, if its Ready loop waits for it.
    fn own_disk(&self) -> Delay {
        if self.leader.host.is_async() { Delay::default() } else { self.disk(self.leader) }
    }

    /// Adds to the delay of the client's node that the client needs it.
    fn at_client(&self, client: &NodeView, mut delay: Delay) -> Delay {
        let others = self.status.node_ids_where(&|it| {
            it.id != client.id
                && self.silencer(it.id).is_none()
                && self.links_of(it).all(|link| link.loss == 0)
                && self.of_node(it, None, 0).ms < ENOUGH_MS
        });
        let is_spare = self.status.count_voters(self.leader, &others).is_quorum;
        delay.slowness.client = Some((client.id, is_spare));
        delay
    }

    /// Returns the worst of the faults that keep a node from acknowledging anything.
    fn silencer(&self, node: NodeId) -> Option<&Fault> {
        self.faults.iter().rfind(|it| it.silences(node, self.leader.id))
    }

    /// Finds the fewest voters without which there is no quorum, and none of which is quicker than
    /// the quorum. Of those that can be left out, it keeps the slow ones rather than the silent.
    fn of_quorum(&self, of_node: &dyn Fn(&NodeView) -> Delay) -> Delay {
        let mut voters = Vec::new();
        for voter in crate::voters(self.leader) {
            let delay = match self.silencer(voter) {
                Some(fault) => {
                    let slowness = Slowness { faults: vec![fault.clone()], ..Slowness::default() };
                    Delay { ms: u64::MAX, slowness }
                }
                None => self.status.node(voter).map(of_node).unwrap_or_default(),
            };
            voters.push((voter, delay));
        }
        let is_quorum = |ids: &[NodeId]| self.status.count_voters(self.leader, ids).is_quorum;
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
    fn of_node(&self, node: &NodeView, wait: Option<&Wait>, since_ms: u64) -> Delay {
        if node.id == self.leader.id {
            return if node.host.is_async() { self.disk(node) } else { Delay::default() };
        }
        let slow_link = |it: &LinkView| {
            let ms = Some(it.delay_ms.1).filter(|ms| *ms > USUAL.delay_ms.1).unwrap_or(0);
            Delay::of(SlowPart::Delay((it.from, it.to)), ms)
        };
        let mut path = vec![self.disk(node)];
        path.extend(self.links_of(node).map(slow_link));
        path.sort_with_key(|it| Reverse(it.ms));
        let mut delay = Delay::of_path(&path);
        if let Some(wait) = wait.filter(|_| delay.ms < ENOUGH_MS) {
            let seen = self.of_messages(node, wait, since_ms);
            // A slow disk or link fills the window too, so it stays a part of the cause.
            if seen.ms > 0 {
                delay.ms = delay.ms.max(seen.ms);
                delay.slowness.add(&seen.slowness);
            }
        }
        delay
    }

    fn links_of(&self, node: &NodeView) -> impl Iterator<Item = &LinkView> {
        let ends = [(self.leader.id, node.id), (node.id, self.leader.id)];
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
            _ if self.leader.id == node.id => (SlowPart::LeadersDisk(node.id), 0),
            _ => (SlowPart::Disk(node.id), 0),
        };
        let ms = queued.max(2) * fsync_ms;
        Delay::of(part, if ms > 2 * USUAL.fsync_ms.1 { ms.min(SLOW_MS * 4) } else { 0 })
    }

    /// Returns what has become of the messages between the leader and a follower.
    fn of_messages(&self, node: &NodeView, wait: &Wait, since_ms: u64) -> Delay {
        let Some(row) = self.leader.progress.iter().find(|it| it.follower == node.id) else {
            return Delay::default();
        };
        let is_replicating = row.state == ProgressState::Replicate;
        // A probe makes up for an earlier loss.
        let since_ms = since_ms.saturating_sub(if is_replicating { 0 } else { PROBE_MEMORY_MS });
        let loss = self.loss(node, since_ms);
        let peer = if wait.node == node.id { self.leader.id } else { node.id };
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
            _ if row.inflights.full => return self.full_window(row.next),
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
    fn full_window(&self, next: Index) -> Delay {
        let mut delay = Delay::of(SlowPart::Window(self.leader.id), ENOUGH_MS);
        let entry = self.cluster.entry(self.leader.id, next.min(self.leader.log.last));
        if entry.is_some_and(|it| 2 * it.encoded_size() > self.cluster.config().max_size_per_msg) {
            delay.slowness.parts.push(SlowPart::SizeLimit(self.leader.id));
        }
        delay
    }

    /// Which lossy link has lost a message is chance, so they all count once any has.
    fn loss(&self, node: &NodeView, since_ms: u64) -> Delay {
        let has_lost = |it: &LinkView| self.has_lost((it.from, it.to), since_ms);
        let has_any = self.links.iter().any(|it| it.loss > 0 && has_lost(it));
        let lossy = self.links_of(node).filter(|it| has_lost(it) || has_any && it.loss > 0);
        let parts = Vec::from_iter(lossy.map(|it| SlowPart::Loss((it.from, it.to))));
        // It must not tie with a full window, of which it would then be a part.
        let ms = if parts.is_empty() { 0 } else { ENOUGH_MS + 1 };
        Delay { ms, slowness: Slowness { parts, ..Slowness::default() } }
    }

    fn has_lost(&self, link: Link, since_ms: u64) -> bool {
        self.losses.get(&link).is_some_and(|at_ms| *at_ms >= since_ms)
    }
}
