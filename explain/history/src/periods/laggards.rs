//! Finds the followers that fall behind under steady writes, which no client needs to notice.

use super::moment::Moment;
use crate::happening::Happening;
use crate::replay::Step;
use cluster::event::{Event, LogEvent, MachineEvent, NetworkEvent};
use i18n::keys::{self, Key};
use litemap::LiteMap;
use raft_core::{Index, NodeId, ProgressState, Term};
use status::exchange::snapshot_index;
use timeline::journal::{Fact, Topic, TransitionCause};

/// A follower is behind if it has not acknowledged an entry this long after its commit.
const LAG_MS: u64 = 1_000;

#[derive(Clone, Default)]
pub(super) struct Laggards {
    /// The time of the previous check, with the leader's term and commit index.
    checked: (u64, Term, Index),
    /// The followers that kept up then. For any other, a fault or an earlier row is the reason.
    keeping_up: Vec<NodeId>,
    /// The term and the index of the last snapshot to each follower that has appended nothing
    /// since.
    snapshots: LiteMap<NodeId, (Term, Index)>,
}

impl Laggards {
    pub(super) fn read(&mut self, moment: &Moment, happenings: &mut Vec<Happening>) {
        let (status, now_ms) = (moment.status, moment.status.lab.now_ms());
        let Some(slowness) = &moment.slowness else { return };
        let leader = slowness.leader;
        let can_respond = |id: NodeId| status.node(id).filter(|it| status.can_respond(it, leader));
        self.keeping_up.retain(|id| can_respond(*id).is_some());
        let (checked_ms, term, committed) = self.checked;
        if now_ms < checked_ms + LAG_MS {
            return;
        }
        let kept_up = std::mem::take(&mut self.keeping_up);
        for row in leader.progress.iter().filter(|it| it.follower != leader.id) {
            let Some(node) = can_respond(row.follower) else { continue };
            if row.matched >= committed && row.state == ProgressState::Replicate {
                self.keeping_up.push(node.id);
            } else if row.matched < committed && term == leader.term && kept_up.contains(&node.id) {
                let wait = status.wait_to_commit(leader, row.matched + 1);
                let parts = slowness.of_follower(node, &wait, checked_ms);
                happenings.push(Happening::FallsBehind { node: node.id, leader: leader.id, parts });
            }
        }
        self.checked = (now_ms, leader.term, leader.log.committed);
    }

    pub(super) fn follow_snapshots(&mut self, step: &Step, happenings: &mut Vec<Happening>) {
        for event in step.events {
            match event {
                Event::Log(LogEvent::Appended { node, .. })
                | Event::Machine(MachineEvent::Crashed { node, .. }) => {
                    self.snapshots.remove(node);
                }
                Event::Network(NetworkEvent::Sent { message }) => {
                    let Some(index) = snapshot_index(message) else { continue };
                    let (leader, node) = (message.from, message.to);
                    if let Some((term, previous)) =
                        self.snapshots.insert(node, (message.term, index))
                        && term == message.term
                    {
                        let reason = why_again(step, (leader, node), index > previous);
                        happenings.push(Happening::SnapshotAgain { leader, node, reason });
                    }
                }
                _ => {}
            }
        }
    }
}

/// Returns the sentence for the transition of a `Progress` just before its latest snapshot. Only a
/// snapshot that `is_newer` than the previous one can be the result of a compaction.
fn why_again(step: &Step, (leader, follower): (NodeId, NodeId), is_newer: bool) -> Option<Key> {
    let notes = step.journal.until(Topic::Progress { leader, follower }, step.position);
    let causes = notes.map_while(|note| match &note.fact {
        Fact::Transition(transition) => Some(transition.cause),
        _ => None,
    });
    match causes.skip_while(|it| !matches!(it, TransitionCause::Compacted { .. })).nth(1)? {
        TransitionCause::SnapshotReported { has_arrived: false } => Some(keys::CAUSE_SNAPSHOT_LOST),
        TransitionCause::SnapshotReported { has_arrived: true } | TransitionCause::Acknowledged => {
            is_newer.then_some(keys::CAUSE_COMPACTED_MEANWHILE)
        }
        _ => None,
    }
}
