//! Follows the repair of each follower's log until it has every committed entry.

use super::fates::Fates;
use super::operation::OperationId;
use super::replay::Step;
use cluster::event::{Event, LogEvent, MachineEvent, NetworkEvent, NodeEvent, TruncateReason};
use raft_core::{Index, NodeId, StateType};
use std::collections::BTreeMap;

#[derive(Clone, Default)]
pub(super) struct Repair {
    pub follower: NodeId,
    /// The number of rejections that have moved `Next`.
    pub rejections: usize,
    /// The position at which the first of them did.
    pub backoff: Option<usize>,
    /// The first and the last index of the discarded entries.
    pub discarded: Option<(Index, Index)>,
    /// The writes among those entries.
    pub writes: Vec<OperationId>,
}

impl Repair {
    pub(super) fn is_like(&self, other: &Repair) -> bool {
        (self.rejections, self.discarded, &self.writes)
            == (other.rejections, other.discarded, &other.writes)
    }
}

/// The repairs in progress.
#[derive(Clone, Default)]
pub(super) struct Repairs(BTreeMap<NodeId, Repair>);

impl Repairs {
    /// Returns the repair that `event` completes, if any.
    pub(super) fn read(&mut self, step: &Step, event: &Event, fates: &Fates) -> Option<Repair> {
        let committed = step.lab.committed().unwrap_or(0);
        match *event {
            Event::Log(LogEvent::RejectHandled { follower, stale: false, .. }) => {
                let repair = self.of(follower);
                repair.rejections += 1;
                repair.backoff.get_or_insert(step.position);
            }
            Event::Log(LogEvent::Truncated {
                node,
                ref removed,
                reason: TruncateReason::Conflict { .. } | TruncateReason::Unrecorded,
            }) => {
                let repair = self.of(node);
                repair.discarded = Some((removed.first()?.index, removed.last()?.index));
                repair
                    .writes
                    .extend(removed.iter().filter_map(|it| fates.write_in(it.index, it.term)));
            }
            // After a fault, a node can catch up without a rejection.
            Event::Machine(MachineEvent::Restarted { node, last, .. }) if last < committed => {
                self.of(node);
            }
            Event::Network(NetworkEvent::Healed | NetworkEvent::LinkRestored { .. }) => {
                for node in step.lab.node_summaries().iter().filter(|it| it.log.last < committed) {
                    self.of(node.id);
                }
            }
            Event::Node(NodeEvent::RoleChanged { node, to: StateType::Leader, .. }) => {
                self.0.remove(&node);
            }
            Event::Log(
                LogEvent::Appended { node, last, .. }
                | LogEvent::SnapshotInstalled { node, index: last, .. },
            ) if last >= committed => {
                return self.0.remove(&node);
            }
            // A follower that has received the entries in the meantime appends nothing.
            Event::Log(LogEvent::ProgressChanged { follower, ref before, ref after, .. })
                if before.state != after.state
                    && before.matched < after.matched
                    && after.matched >= committed =>
            {
                return self.0.remove(&follower);
            }
            _ => {}
        }
        None
    }

    fn of(&mut self, follower: NodeId) -> &mut Repair {
        self.0.entry(follower).or_insert_with(|| Repair { follower, ..Repair::default() })
    }
}
