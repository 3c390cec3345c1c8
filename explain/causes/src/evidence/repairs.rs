//! The rejections by which a leader finds a follower's last matching entry, and removed entries.
use super::{Content, Found, Interval, Kind};
use cluster::event::{Event, LogEvent};
use cluster::view::NodeView;
use raft_core::{Index, NodeId, ProgressState};
use std::sync::Arc;
use timeline::journal::{Backoff, Fact, Rejection, Removal, Topic};

/// A leader's search for the last entry of a follower that matches its own log.
#[derive(Clone, Debug, PartialEq)]
pub struct Repair {
    pub follower: NodeId,
    /// The rejections at ever lower indexes, oldest first. There is at least one.
    pub rejections: Vec<Arc<Rejection>>,
    /// What the leader has made of them so far, oldest first.
    pub backoffs: Vec<Arc<Backoff>>,
    /// The position of the last of those.
    pub backed_off_at: Option<usize>,
    /// The index of the previous entry in the append that the follower has accepted.
    pub matched: Option<Index>,
    started_at: usize,
    changed_at: usize,
    is_open: bool,
}

impl Repair {
    pub fn first(&self) -> &Rejection {
        &self.rejections[0]
    }

    pub fn last(&self) -> &Rejection {
        &self.rejections[self.rejections.len() - 1]
    }

    /// Returns whether it had started by the position `start`, and has ended before `end`.
    pub fn is_left_over(&self, start: usize, end: usize) -> bool {
        !self.is_open && self.started_at <= start && self.changed_at < end
    }

    /// Returns the match, or else the entry that the leader has chosen to check next.
    pub fn end(&self) -> Option<Index> {
        let probed = self.backoffs.last().map(|it| it.next_after.saturating_sub(1));
        self.matched.or(probed).filter(|index| *index < self.last().index)
    }
}

/// The entries that were last removed from a node's log.
#[derive(Clone, Debug, PartialEq)]
pub struct Struck {
    pub node: NodeId,
    pub removal: Arc<Removal>,
}

impl Interval<'_> {
    pub(super) fn repairs(self, followers: &[NodeView]) -> Option<Found> {
        let repairs = Vec::from_iter(followers.iter().filter_map(|node| self.repair(node.id)));
        Some(Found {
            kind: Kind::Rejections,
            changed_at: repairs.iter().map(|it| it.changed_at).max()?,
            content: Content::Repairs(repairs),
        })
    }

    /// Returns the latest repair of a follower from its beginning, if it reaches into the interval.
    fn repair(self, follower: NodeId) -> Option<Repair> {
        let notes = self.past(Topic::Repair(follower));
        let latest = notes.clone().next()?;
        let mut repair = Repair {
            follower,
            rejections: Vec::new(),
            backoffs: Vec::new(),
            backed_off_at: None,
            matched: None,
            started_at: 0,
            changed_at: latest.position,
            is_open: false,
        };
        for note in notes {
            match (&note.fact, repair.rejections.last()) {
                (Fact::Acknowledged, None) => {}
                (Fact::Matched { index }, None) => repair.matched = Some(*index),
                (Fact::BackedOff(backoff), _) => {
                    repair.backoffs.push(backoff.clone());
                    repair.backed_off_at.get_or_insert(note.position);
                }
                (Fact::Rejected(rejection), _) => {
                    repair.rejections.push(rejection.clone());
                    repair.started_at = note.position;
                }
                _ => break,
            }
        }
        repair.rejections.reverse();
        repair.backoffs.reverse();
        let Rejection { leader, term, .. } = **repair.rejections.first()?;
        let progress = self.node(leader)?.progress.iter().find(|it| it.follower == follower);
        let is_probing = progress.is_some_and(|it| it.state == ProgressState::Probe);
        repair.is_open = self.leads(leader, term)
            && (repair.matched.is_none() || is_probing && latest.fact != Fact::Acknowledged);
        // The journal has no note for the rejection of a pipelined append.
        let rejects_again = self.run.events().iter().any(|event| {
            matches!(*event, Event::Log(LogEvent::AppRejected { follower: id, .. }) if id == follower)
        });
        (repair.is_open || repair.changed_at > self.since || rejects_again).then_some(repair)
    }

    /// Returns each node's latest removal in the interval, or in a repair that reaches into it.
    pub(super) fn struck(self, nodes: &[NodeView]) -> Option<Found> {
        let latest = |node: &NodeView| {
            let repair = self.repair(node.id);
            let since = repair.as_ref().map_or(self.since, |it| it.started_at.min(self.since));
            let mut notes = self.past(Topic::Removal(node.id)).peekable();
            let changed_at = notes.peek().map(|note| note.position).filter(|at| *at > since)?;
            let removal = notes.find_map(|note| match &note.fact {
                Fact::Removed(removal) => Some(removal.clone()),
                _ => None,
            })?;
            Some((changed_at, Struck { node: node.id, removal }))
        };
        let (positions, struck): (Vec<usize>, _) = nodes.iter().filter_map(latest).unzip();
        let changed_at = positions.into_iter().max()?;
        Some(Found { kind: Kind::Removed, content: Content::Struck(struck), changed_at })
    }
}
