//! Why a write is slow under a leader that can commit: the slow parts, and why they are needed.

mod finder;

pub use finder::SlownessFinder;

use crate::faults::{Fault, Link};
use raft_core::NodeId;

/// A write is slow if it takes longer than this. With the default settings, even a forwarded write
/// takes half as long.
pub const SLOW_MS: u64 = 500;

/// Parts that add this much to the usual time make a write slow.
const ENOUGH_MS: u64 = SLOW_MS * 7 / 10;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum SlowPart {
    /// The disk of a leader whose Ready loop waits for it.
    LeadersDisk(NodeId),
    Disk(NodeId),
    /// Writes queue in the append thread of this node.
    AppendThread(NodeId),
    StalledDisk(NodeId),
    Delay(Link),
    Loss(Link),
    /// This leader has reached its limit of unacknowledged appends.
    Window(NodeId),
    /// This leader can send only one entry in each of them.
    SizeLimit(NodeId),
    /// The leader is probing this follower, or sending it a snapshot.
    Repair(NodeId),
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Slowness {
    pub parts: Vec<SlowPart>,
    /// The quorum needs one of these voters, to which the parts belong.
    pub voters: Vec<NodeId>,
    /// The faults that have made it so.
    pub faults: Vec<Fault>,
    /// The client's node if parts belong to it, and whether the quorum can do without it.
    pub client: Option<(NodeId, bool)>,
}

/// Some slow parts, with the time that they are likely to add to a write.
#[derive(Clone, Default)]
struct Delay {
    ms: u64,
    slowness: Slowness,
}

impl Delay {
    fn of(part: SlowPart, ms: u64) -> Self {
        Delay { ms, slowness: Slowness { parts: vec![part], ..Slowness::default() } }
    }

    /// Returns the first of some delays in a row that is enough by itself, or else the sum of as
    /// many as it takes.
    fn of_path(path: &[Delay]) -> Self {
        if let Some(enough) = path.iter().find(|it| it.ms >= ENOUGH_MS) {
            return enough.clone();
        }
        let mut sum = Delay::default();
        for delay in path {
            if delay.ms > 0 && sum.ms < ENOUGH_MS {
                sum.ms += delay.ms;
                sum.slowness.add(&delay.slowness);
            }
        }
        sum
    }
}

impl Slowness {
    /// Returns whether the leader's own limits are the whole reason.
    fn is_only_limits(&self) -> bool {
        let is_limit = |it: &SlowPart| matches!(it, SlowPart::Window(_) | SlowPart::SizeLimit(_));
        !self.parts.is_empty() && self.parts.iter().all(is_limit)
    }

    fn add(&mut self, other: &Slowness) {
        for part in &other.parts {
            if !self.parts.contains(part) {
                self.parts.push(*part);
            }
        }
        for fault in &other.faults {
            if !self.faults.contains(fault) {
                self.faults.push(fault.clone());
            }
        }
        self.voters.extend(&other.voters);
        self.client = self.client.or(other.client);
    }
}
