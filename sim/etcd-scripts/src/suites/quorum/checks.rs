//! Cross-checks that compute a result in other ways. They print only the results that disagree.
use super::{Acked, Votes, format_index};
use raft_core::Index;
use raft_core::quorum::{JointConfig, MajorityConfig, VoteResult};
use std::fmt::Write;

/// The quorum functions under test. Tests of the cross-checks substitute incorrect ones.
pub(super) struct QuorumFns {
    pub(super) majority: fn(&MajorityConfig, &Acked) -> Index,
    pub(super) joint: fn(&JointConfig, &Acked) -> Index,
    pub(super) vote: fn(&JointConfig, &Votes) -> VoteResult,
}

impl QuorumFns {
    /// The implementation in `raft-core`.
    pub(super) const RAFT: Self = Self {
        majority: |config, acked| config.committed_index(acked),
        joint: |config, acked| config.committed_index(acked),
        vote: |config, votes| config.vote_result(votes),
    };
}

/// Recomputes `index`, the commit index of a simple configuration, in four ways: by counting, as a
/// joint configuration with an empty half, as a joint configuration with itself, and with lower
/// indexes for the voters below it. Returns a report of the results that differ, or `""` if none
/// do.
pub(super) fn check_majority(
    fns: &QuorumFns,
    config: &MajorityConfig,
    acked: &Acked,
    index: Index,
) -> String {
    let joint_with = |outgoing: MajorityConfig| {
        let incoming = config.clone();
        (fns.joint)(&JointConfig { incoming, outgoing }, acked)
    };
    let alternatives = [
        ("alternative computation", committed_by_counting(config, acked)),
        ("zero-joint quorum", joint_with(MajorityConfig::default())),
        ("self-joint quorum", joint_with(config.clone())),
    ];
    let mut text = String::new();
    for (method, other) in alternatives.into_iter().filter(|(_, other)| *other != index) {
        let _ = writeln!(text, "{} <-- via {method}", format_index(other));
    }
    text + &check_overlays(fns, config, acked, index)
}

/// Checks that lowering a voter's index that is below the commit index `index` does not change the
/// result. Returns a report of the results that differ, or `""` if none do.
fn check_overlays(fns: &QuorumFns, config: &MajorityConfig, acked: &Acked, index: Index) -> String {
    let mut text = String::new();
    let below = |&(_, value): &(_, Index)| 0 < value && value < index;
    let known = config.iter().filter_map(|id| Some((id, *acked.get(&id)?)));
    for (id, value) in known.filter(below) {
        for (lowered, printed) in [(value - 1, value), (0, 0)] {
            let mut acked = acked.clone();
            acked.insert(id, lowered);
            let other = (fns.majority)(config, &acked);
            if other != index {
                let _ = write!(text, "{} <-- overlaying {id}->{printed}", format_index(other));
            }
        }
    }
    text
}

/// Computes the commit index independently, as the highest index that more than half of the voters
/// reach.
fn committed_by_counting(config: &MajorityConfig, acked: &Acked) -> Index {
    if config.is_empty() {
        return Index::MAX;
    }
    let mut known: Vec<_> = config.iter().filter_map(|id| acked.get(&id)).collect();
    known.sort_unstable_by(|a, b| b.cmp(a));
    known.get(config.len() / 2).map_or(0, |index| **index)
}

/// Returns `text(config)`. If swapping the two halves of `config` gives a different text, a line
/// with that text comes first.
pub(super) fn format_with_symmetry_check(
    config: &JointConfig,
    text: &dyn Fn(&JointConfig) -> String,
) -> String {
    let swapped =
        JointConfig { incoming: config.outgoing.clone(), outgoing: config.incoming.clone() };
    let (result, other) = (text(config), text(&swapped));
    if other == result { result } else { format!("{other} <-- via symmetry\n{result}") }
}
