//! Decides at which steps playback waits, and for how long. The events of a step are classified as
//! `News`, and `News::weight` maps each kind to a waiting time.
#[cfg(test)]
mod tests;

use crate::i18n::{Key, keys};
use crate::store::base::prefs::Depth;
use cluster::event::{ClientEvent, Event, LabEvent, LogEvent, LossReason, NetworkEvent, NodeEvent};
use cluster::view::HostStage;
use raft_core::{Index, NodeId, ProgressState, StateType, Term};
use timeline::lab::Lab;

/// Playback skips a repeat of the same `News` within this many times the maximum message delay.
/// That covers the commit of several entries, and a probe that was sent twice.
const REPEAT_DELAYS: u64 = 5;
const MIN_REPEAT_MS: u64 = 100;

/// How long playback waits at a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Weight {
    /// Long enough to see a message leave.
    Glance,
    /// Long enough to read the headline and to find the change in the diagram.
    Dwell,
    /// Long enough to read the reasons too.
    Read,
}

/// A change in a step for which playback waits. A value equal to a recent one is skipped as a
/// repeat, so a variant has only the fields whose change is worth another stop.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum News {
    /// A fault starts or ends, a rule is changed, or an invariant is violated.
    Fault,
    Request,
    Role(NodeId, StateType, Term),
    /// A follower rejects an append whose previous entry has this index.
    Rejection(NodeId, Index),
    /// A leader moves `Next` back because this follower rejected the append at this index.
    Backoff(NodeId, Index),
    /// A follower accepts entries or a snapshot after a backoff.
    Repair(NodeId),
    /// The leader learns that the backoff has succeeded, and moves the follower to Replicate.
    Repaired(NodeId),
    ProgressState(ProgressState),
    /// `unstable` grows on a node with this role. The next three variants are the same for
    /// `Storage`, `committed` and `applied`.
    Unstable(StateType),
    Storage(StateType),
    Committed(StateType),
    Applied(StateType),
    /// `committed` (or, below, `applied`) reaches the end of the log. This is a separate variant so
    /// that the last of several proposals is not skipped as a repeat.
    AllCommitted(StateType),
    AllApplied(StateType),
    Response,
    /// Any other headline that is not routine, identified by its locale key.
    Notable(Key),
    Routine(Key),
}

impl News {
    fn weight(self) -> Weight {
        match self {
            News::Fault
            | News::Request
            | News::Role(..)
            | News::Rejection(..)
            | News::Backoff(..)
            | News::Repair(_)
            | News::Repaired(_) => Weight::Read,
            News::ProgressState(_)
            | News::Unstable(_)
            | News::Storage(_)
            | News::Committed(_)
            | News::Applied(_)
            | News::AllCommitted(_)
            | News::AllApplied(_)
            | News::Response
            | News::Notable(_) => Weight::Dwell,
            News::Routine(_) => Weight::Glance,
        }
    }

    /// Returns whether this change starts a new chain of effects. Those effects then get stops even
    /// if they repeat recent ones.
    fn is_cause(self) -> bool {
        matches!(self, News::Fault | News::Request | News::Role(..))
    }

    fn of_event(lab: &Lab, event: &Event, depth: Depth) -> Option<Self> {
        // The Paper view has no `Storage`. There, an entry is drawn as persisted after the fsync.
        let storing = match depth {
            Depth::Etcd => HostStage::StorageAppend,
            Depth::Paper => HostStage::WalSync,
        };
        Some(match *event {
            Event::Client(ClientEvent::RequestSent { .. })
            | Event::Node(NodeEvent::Proposed { .. })
            | Event::Log(LogEvent::ConfChangeProposed { .. }) => News::Request,
            Event::Client(ClientEvent::RequestAnswered { .. }) => News::Response,
            Event::Node(NodeEvent::RoleChanged { node, term, from, to })
                if to != StateType::Follower || from == StateType::Leader =>
            {
                News::Role(node, to, term)
            }
            Event::Node(NodeEvent::StageDone { node, stage, ref work })
                if stage == storing && work.entries.is_some() =>
            {
                News::Storage(role(lab, node))
            }
            Event::Log(ref event) => return News::of_log_event(lab, event, depth),
            Event::Machine(_) | Event::Lab(LabEvent::Violated { .. }) => News::Fault,
            Event::Network(_) | Event::Lab(_)
                if story::is_key_step(lab, std::slice::from_ref(event)) =>
            {
                News::Fault
            }
            _ => return None,
        })
    }

    fn of_log_event(lab: &Lab, event: &LogEvent, depth: Depth) -> Option<Self> {
        Some(match *event {
            LogEvent::AppRejected { follower, index, .. } => News::Rejection(follower, index),
            LogEvent::RejectHandled { follower, rejected, stale: false, .. } => {
                News::Backoff(follower, rejected)
            }
            LogEvent::Truncated { node, .. } | LogEvent::SnapshotInstalled { node, .. } => {
                News::Repair(node)
            }
            LogEvent::Appended { node, .. } if has_rejected(lab, node) => News::Repair(node),
            LogEvent::Appended { node, .. } => News::Unstable(role(lab, node)),
            LogEvent::ProgressChanged { follower, ref before, ref after, .. }
                if before.state != after.state =>
            {
                match (before.rejections, after.state) {
                    (1.., ProgressState::Replicate) => News::Repaired(follower),
                    _ if depth == Depth::Etcd => News::ProgressState(after.state),
                    _ => return None,
                }
            }
            LogEvent::Committed { node, to, .. } if ends_log(lab, node, to) => {
                News::AllCommitted(role(lab, node))
            }
            LogEvent::Committed { node, .. } => News::Committed(role(lab, node)),
            LogEvent::Applied { node, index, ref text, .. } if !text.is_empty() => {
                if ends_log(lab, node, index) {
                    News::AllApplied(role(lab, node))
                } else {
                    News::Applied(role(lab, node))
                }
            }
            _ => return None,
        })
    }

    fn of_step(lab: &Lab, events: &[Event], depth: Depth) -> Vec<Self> {
        let mut news =
            Vec::from_iter(events.iter().filter_map(|it| News::of_event(lab, it, depth)));
        if news.is_empty()
            && !events.iter().any(is_aside)
            && let Some(headline) = story::stop_headline(lab, events, depth)
            // Skip the headline about an append below the follower's commit index. It results from
            // a duplicate probe, and has no event by which `is_aside` could detect it.
            && headline.key() != keys::REPORT_OLD_APPEND
        {
            if !headline.is_routine() {
                news.push(News::Notable(headline.key()));
            } else if !events.iter().any(is_fsync) {
                // A routine fsync gets no stop, because the append to `Storage` follows at once.
                news.push(News::Routine(headline.key()));
            }
        }
        news
    }
}

fn role(lab: &Lab, node: NodeId) -> StateType {
    let view = lab.node_summaries().into_iter().find(|it| it.id == node);
    view.map_or(StateType::Follower, |it| it.role)
}

fn ends_log(lab: &Lab, node: NodeId, index: Index) -> bool {
    lab.node_summaries().iter().any(|it| (it.id, it.log.last) == (node, index))
}

/// Returns whether a leader is backing off for a follower.
fn has_rejected(lab: &Lab, follower: NodeId) -> bool {
    let mut rows = lab.nodes().into_iter().flat_map(|node| node.progress);
    rows.any(|row| {
        row.follower == follower && row.state == ProgressState::Probe && row.rejections > 0
    })
}

/// Returns whether playback skips the event's headline, so that only stepping shows it.
fn is_aside(event: &Event) -> bool {
    match event {
        Event::Log(LogEvent::Resumed { .. } | LogEvent::RejectHandled { stale: true, .. }) => true,
        Event::Network(NetworkEvent::Lost { reason, .. }) => *reason == LossReason::Down,
        _ => false,
    }
}

fn is_fsync(event: &Event) -> bool {
    matches!(event, Event::Node(NodeEvent::StageDone { stage: HostStage::WalSync, .. }))
}

/// The `News` at which playback has recently waited, each with its virtual time.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Told(Vec<(News, u64)>);

impl Told {
    /// Returns the highest weight among a step's `News`, and records them. Returns `None` if the
    /// step has no `News` or only repeats.
    pub(super) fn weigh(&mut self, lab: &Lab, events: &[Event], depth: Depth) -> Option<Weight> {
        let (now_ms, repeat_ms) = (lab.now_ms(), repeat_ms(lab));
        self.0.retain(|(_, at_ms)| now_ms < at_ms + repeat_ms);
        let mut news = News::of_step(lab, events, depth);
        if news.iter().any(|it| it.is_cause()) {
            // The step's other changes, such as the leader's own append, count as part of the
            // cause.
            news.retain(|it| it.is_cause());
            // Only a request that directly follows another is a repeat.
            let is_repeat =
                news == [News::Request] && self.0.iter().all(|it| it.0 == News::Request);
            if !is_repeat {
                self.0.clear();
            }
        }
        news.retain(|item| !self.0.iter().any(|(told, _)| told == item));
        self.0.extend(news.iter().map(|item| (*item, now_ms)));
        news.into_iter().map(News::weight).max()
    }
}

fn repeat_ms(lab: &Lab) -> u64 {
    let longest_delay_ms = lab.config().map_or(0, |config| config.delay_ms.1);
    (REPEAT_DELAYS * longest_delay_ms).max(MIN_REPEAT_MS)
}
