//! The state of each node over time, in a bounded number of equal slices. Drawing them therefore
//! costs no more in a long run than in a short one.

use cluster::Cluster;
use raft_core::{NodeId, ProgressState, StateType};

/// With more slices, each two become one. About half as many fill the width of a chart.
const MAX_SLICES: usize = 512;

/// A node's role, or the leader's `Progress` for it. A slice keeps the greatest of its states, so
/// that a short election or probe stays visible.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum NodeState {
    Replicate,
    /// There is no leader, or the node is not a member.
    Follower,
    InflightsFull,
    Leader,
    Down,
    Probe,
    Snapshot,
    Candidate,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Reading {
    pub state: NodeState,
    /// The committed entries that its state machine has not applied, even before a crash.
    pub unapplied: u64,
}

impl Reading {
    pub fn greatest(self, other: Self) -> Self {
        Reading {
            state: self.state.max(other.state),
            unapplied: self.unapplied.max(other.unapplied),
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Slices {
    /// The greatest readings in each slice, for the nodes that exist by then.
    pub readings: Vec<Vec<Reading>>,
    pub start_ms: u64,
    /// The duration of one slice.
    pub width_ms: u64,
    current: Vec<Reading>,
}

impl Slices {
    pub(super) fn read(&mut self, cluster: &Cluster, is_quiet: bool) {
        if self.readings.is_empty() {
            (self.start_ms, self.width_ms) = (cluster.now_ms(), 1);
        }
        let elapsed_ms = cluster.now_ms() - self.start_ms;
        while elapsed_ms / self.width_ms >= MAX_SLICES as u64 {
            self.halve();
        }
        let slice = (elapsed_ms / self.width_ms) as usize;
        self.readings.resize_with(slice + 1, || self.current.clone());
        if !is_quiet {
            self.measure(cluster);
            keep_greatest(&mut self.readings[slice], &self.current);
        }
    }

    fn halve(&mut self) {
        let merge = |pair: &[Vec<Reading>]| {
            let mut merged = Vec::new();
            pair.iter().for_each(|slice| keep_greatest(&mut merged, slice));
            merged
        };
        self.readings = self.readings.chunks(2).map(merge).collect();
        self.width_ms *= 2;
    }

    fn measure(&mut self, cluster: &Cluster) {
        let (committed, leader) = (cluster.checker().ledger().committed(), cluster.leader());
        self.current.clear();
        for node in 1..=cluster.node_count() {
            let unapplied = committed.saturating_sub(cluster.highest_applied(node));
            self.current.push(Reading { state: state_of(cluster, node, leader), unapplied });
        }
    }
}

fn state_of(cluster: &Cluster, node: NodeId, leader: Option<NodeId>) -> NodeState {
    let progress = leader.and_then(|it| cluster.raft(it)?.trk().progress().get(node));
    match (cluster.role(node), progress) {
        (None, _) => NodeState::Down,
        (Some(StateType::Leader), _) => NodeState::Leader,
        (Some(StateType::Candidate | StateType::PreCandidate), _) => NodeState::Candidate,
        (Some(StateType::Follower), None) => NodeState::Follower,
        (Some(StateType::Follower), Some(progress)) => match progress.state {
            ProgressState::Probe => NodeState::Probe,
            ProgressState::Snapshot => NodeState::Snapshot,
            ProgressState::Replicate if progress.inflights.full() => NodeState::InflightsFull,
            ProgressState::Replicate => NodeState::Replicate,
        },
    }
}

fn keep_greatest(slice: &mut Vec<Reading>, readings: &[Reading]) {
    for (kept, reading) in slice.iter_mut().zip(readings) {
        *kept = kept.greatest(*reading);
    }
    slice.extend(readings.iter().skip(slice.len()));
}
