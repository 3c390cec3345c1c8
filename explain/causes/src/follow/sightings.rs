//! Replays a run from the creation of an entry, and lists the events that concern the entry.

use super::Ending;
use crate::past::Past;
use cluster::event::{Event, LogEvent, MachineEvent, NetworkEvent, NodeEvent, TruncateReason};
use cluster::input::MessageId;
use cluster::view::{HostStage, MessageView};
use raft_core::{Entry, EntryId, Index, MessageType, NodeId, Payload};
use timeline::lab::Lab;

/// Something that a node did with the entry.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Sight {
    /// A follower appended the entry from this message.
    Appended(MessageId),
    /// A follower that lacks the entry rejected a message with this previous index.
    Rejected {
        id: MessageId,
        index: Index,
    },
    /// A leader lowered `Next` after such a rejection.
    BackedOff {
        follower: NodeId,
        index: Index,
    },
    InReady,
    /// The node wrote an entry with this index to its WAL.
    Saved,
    /// The node appended it to `Storage`.
    InStorage,
    /// A message that carries the entry was addressed to the node.
    Addressed(MessageId),
    /// The entry left `unstable`.
    Stable,
    Acknowledged {
        leader: NodeId,
    },
    Matched {
        follower: NodeId,
    },
    /// A leader acknowledged the entry to itself.
    OwnMatch,
    Committed,
    Applied,
    /// raft learned that the entry is applied.
    Advanced,
    Removed(TruncateReason),
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Sighting {
    pub position: usize,
    pub node: NodeId,
    /// The position of the event among those of the step.
    pub event: usize,
    pub sight: Sight,
}

/// The sightings of an entry on all nodes, in order.
pub(super) struct Sightings {
    entry: EntryId,
    /// The entry's data. If a rule is off, another leader's entry can have the same index and term.
    data: Option<Payload>,
    /// The node that created the entry.
    leader: NodeId,
    /// The position of the step in which it did.
    pub start: usize,
    /// The follower that the user has chosen.
    chosen: Option<NodeId>,
    pub all: Vec<Sighting>,
    /// The nodes whose logs have the entry.
    holders: Vec<NodeId>,
    /// The nodes that have overwritten the entry only in memory. A crash can bring it back.
    overwriters: Vec<NodeId>,
    pub ending: Ending,
}

impl Sightings {
    /// Replays from `start`, the step in which `leader` created the entry, until its fate is known.
    pub(super) fn collect(
        past: &mut Past,
        entry: EntryId,
        leader: NodeId,
        chosen: Option<NodeId>,
        start: usize,
    ) -> Self {
        let (all, holders) = (Vec::new(), vec![leader]);
        let mut seen = Sightings {
            entry,
            data: None,
            leader,
            start,
            chosen: chosen.filter(|it| *it != leader),
            all,
            holders,
            overwriters: Vec::new(),
            ending: Ending::Open,
        };
        let mut lab = past.lab(start - 1);
        for (position, input) in past.inputs(start..usize::MAX) {
            let (events, mut arrival) = (lab.apply(&input), None);
            if position == start {
                let created = lab.cluster().and_then(|it| it.entry(leader, entry.index));
                seen.data = created.filter(|it| it.id() == entry).map(|it| it.data.clone());
            }
            for (at, event) in events.iter().enumerate() {
                if let Event::Network(NetworkEvent::Delivered { message }) = event {
                    arrival = Some(message);
                }
                seen.settle_overwrite(event, &lab);
                seen.note_markers(position, at, event, &lab);
                let Some((node, sight)) = seen.sight(event, arrival) else {
                    continue;
                };
                match sight {
                    Sight::Appended(_) => seen.holders.push(node),
                    Sight::Removed(_) => {
                        seen.holders.retain(|it| *it != node);
                        let is_conflict =
                            matches!(sight, Sight::Removed(TruncateReason::Conflict { .. }));
                        seen.overwriters.extend(is_conflict.then_some(node));
                    }
                    _ => {}
                }
                seen.all.push(Sighting { position, node, event: at, sight });
            }
            seen.ending = seen.ending_at(position, &lab);
            if seen.ending != Ending::Open {
                return seen;
            }
        }
        // The run has ended, so a leader or a follower that lags no longer matters.
        if seen.follower().or(seen.committer()).is_some_and(|it| seen.has_applied(it)) {
            seen.ending = Ending::Applied;
        } else if seen.is_gone(&lab) {
            seen.ending = Ending::Lost;
        }
        seen
    }

    /// Notes that `unstable.offset` or `applied` has passed the entry. No event says so, but only
    /// the stages that report back to raft can move them.
    fn note_markers(&mut self, position: usize, at: usize, event: &Event, lab: &Lab) {
        let node = match *event {
            Event::Node(NodeEvent::StageDone {
                node,
                stage: HostStage::Advance | HostStage::Respond,
                ..
            })
            | Event::Machine(MachineEvent::ProcessResumed { node, .. }) => node,
            _ => return,
        };
        if !self.holders.contains(&node) || self.has(node, Sight::Advanced) {
            return;
        }
        let Some(view) = lab.node_summaries().into_iter().find(|it| it.id == node && it.up) else {
            return;
        };
        let markers =
            [(Sight::Stable, view.log.unstable_offset - 1), (Sight::Advanced, view.log.applied)];
        for (sight, reached) in markers {
            if reached >= self.entry.index && !self.has(node, sight) {
                self.all.push(Sighting { position, node, event: at, sight });
            }
        }
    }

    /// Returns whether a rejection is the one that has made its leader back off, or else the first
    /// of those that are still to be handled. The others repeat it.
    pub(super) fn is_decisive(&self, rejection: &Sighting) -> bool {
        let is_backoff = |it: &&Sighting| matches!(it.sight, Sight::BackedOff { follower, .. } if follower == rejection.node);
        let mut backoffs = self.all.iter().filter(is_backoff);
        let since = backoffs.clone().rfind(|it| it.position < rejection.position);
        let next = backoffs.find(|it| it.position > rejection.position);
        let is_candidate = |it: &Sighting| match it.sight {
            Sight::Rejected { index, .. } if it.node == rejection.node => {
                since.is_none_or(|since| since.position < it.position)
                    && next.is_none_or(|next| {
                        next.sight == Sight::BackedOff { follower: it.node, index }
                    })
            }
            _ => false,
        };
        let first = self.first(is_candidate);
        (next.is_some() || since.is_none())
            && first
                .is_some_and(|it| (it.position, it.event) == (rejection.position, rejection.event))
    }

    /// Notes that an overwrite has been fsynced, or has been undone by a crash.
    fn settle_overwrite(&mut self, event: &Event, lab: &Lab) {
        let EntryId { term, index } = self.entry;
        let node = match *event {
            Event::Node(NodeEvent::StageDone { node, stage: HostStage::WalSync, ref work })
                if work.entries.is_some_and(|(first, _)| first <= index) =>
            {
                node
            }
            Event::Machine(MachineEvent::Crashed { node, .. }) => node,
            _ => return,
        };
        if self.overwriters.contains(&node) {
            self.overwriters.retain(|it| *it != node);
            let is_back = lab.entries(node, index..=index).iter().any(|it| it.term == term);
            self.holders.extend(is_back.then_some(node));
        }
    }

    /// Returns whether no log has the entry, no message carries it, and no node has applied it.
    fn is_gone(&self, lab: &Lab) -> bool {
        self.holders.is_empty()
            && self.first(|it| it.sight == Sight::Applied).is_none()
            && !lab.messages().iter().any(|it| self.is_in(it))
    }

    /// `arrival` is the message that the node is handling.
    fn sight(&self, event: &Event, arrival: Option<&MessageView>) -> Option<(NodeId, Sight)> {
        let EntryId { term, index } = self.entry;
        let covers = |(first, last): (Index, Index)| (first..=last).contains(&index);
        let (node, sight) = match *event {
            Event::Log(LogEvent::Appended { node, first, last, .. }) if covers((first, last)) => {
                return arrival
                    .filter(|it| self.is_in(it))
                    .map(|it| (node, Sight::Appended(it.id)));
            }
            Event::Log(LogEvent::AppRejected { follower, leader, index, .. })
                if self.needs_entry(follower, leader) =>
            {
                return Some((follower, Sight::Rejected { id: arrival?.id, index }));
            }
            Event::Log(LogEvent::RejectHandled {
                leader,
                follower,
                rejected,
                stale: false,
                ..
            }) if self.needs_entry(follower, leader) => {
                (leader, Sight::BackedOff { follower, index: rejected })
            }
            Event::Network(NetworkEvent::Sent { ref message }) if self.is_in(message) => {
                return Some((message.to, Sight::Addressed(message.id)));
            }
            Event::Network(NetworkEvent::Sent { ref message })
                if message.kind == MessageType::MsgAppResp
                    && !message.reject
                    && message.index >= index
                    && message.term >= term =>
            {
                (message.from, Sight::Acknowledged { leader: message.to })
            }
            Event::Node(NodeEvent::StageDone { node, stage, ref work })
                if work.entries.is_some_and(covers) =>
            {
                match stage {
                    HostStage::TakeReady => (node, Sight::InReady),
                    HostStage::WalSave => (node, Sight::Saved),
                    HostStage::StorageAppend => (node, Sight::InStorage),
                    _ => return None,
                }
            }
            Event::Log(LogEvent::ProgressChanged { leader, follower, ref before, ref after })
                if covers((before.matched + 1, after.matched)) =>
            {
                (
                    leader,
                    if follower == leader { Sight::OwnMatch } else { Sight::Matched { follower } },
                )
            }
            Event::Log(LogEvent::Committed { node, from, to }) if covers((from + 1, to)) => {
                (node, Sight::Committed)
            }
            Event::Log(LogEvent::Applied { node, index: applied, .. }) if applied == index => {
                (node, Sight::Applied)
            }
            Event::Log(LogEvent::Truncated { node, ref removed, reason })
                if removed.iter().any(|it| (it.index, it.term) == (index, term)) =>
            {
                (node, Sight::Removed(reason))
            }
            _ => return None,
        };
        // These events name only an index, at which another node can have another entry.
        self.holders.contains(&node).then_some((node, sight))
    }

    fn needs_entry(&self, follower: NodeId, leader: NodeId) -> bool {
        self.holders.contains(&leader) && !self.holders.contains(&follower)
    }

    fn is_in(&self, message: &MessageView) -> bool {
        let mut entries = message.text.message().entries.iter();
        let has_data = |entry: &Entry| self.data.as_ref().is_none_or(|data| *data == entry.data);
        message.kind == MessageType::MsgApp
            && entries.any(|it| it.id() == self.entry && has_data(it))
    }

    fn ending_at(&self, position: usize, lab: &Lab) -> Ending {
        if self.overwriters.is_empty() && self.is_gone(lab) {
            return Ending::Lost;
        }
        if self.all.last().is_none_or(|it| it.position != position) {
            return Ending::Open;
        }
        let is_done = |node| self.has(node, Sight::Advanced);
        let is_complete = match self.chosen.or(self.completer()).or(self.follower()) {
            Some(follower) => is_done(follower),
            None => lab.node_summaries().len() == 1,
        };
        let is_leader_done = is_done(self.leader) || self.committer() != Some(self.leader);
        let is_applied = self.all.iter().any(|it| it.sight == Sight::Applied);
        if is_applied && is_complete && is_leader_done { Ending::Applied } else { Ending::Open }
    }

    fn first(&self, accepts: impl Fn(&Sighting) -> bool) -> Option<Sighting> {
        self.all.iter().copied().find(accepts)
    }

    fn has(&self, node: NodeId, sight: Sight) -> bool {
        self.first(|it| (it.node, it.sight) == (node, sight)).is_some()
    }

    fn has_applied(&self, node: NodeId) -> bool {
        self.has(node, Sight::Applied)
    }

    /// Returns the first node that commits the entry. That can be the leader of a later term.
    pub(super) fn committer(&self) -> Option<NodeId> {
        self.first(|it| it.sight == Sight::Committed).map(|it| it.node)
    }

    /// Returns the follower whose acknowledgement completed the quorum.
    fn completer(&self) -> Option<NodeId> {
        let commit = self.first(|it| it.sight == Sight::Committed)?;
        let mut in_step = self.all.iter().filter(|it| it.position == commit.position);
        in_step.find_map(|it| match it.sight {
            Sight::Matched { follower } if follower != self.leader => Some(follower),
            _ => None,
        })
    }

    /// Returns the follower to go to: the chosen one, or else the one that completed the quorum, or
    /// else the one that the entry gets furthest on.
    pub(super) fn follower(&self) -> Option<NodeId> {
        let first = |is: fn(Sight) -> bool| {
            self.first(|it| it.node != self.leader && is(it.sight)).map(|it| it.node)
        };
        self.chosen
            .or_else(|| self.completer().filter(|it| self.has_applied(*it)))
            .or_else(|| first(|it| it == Sight::Applied))
            .or_else(|| self.completer())
            .or_else(|| first(|it| matches!(it, Sight::Appended(_))))
            .or_else(|| first(|it| matches!(it, Sight::Addressed(_))))
    }
}
