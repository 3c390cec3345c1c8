//! The steps in which the variables of a node can have changed.
//!
//! Events do not report every change. For example, a new leader emits no `ProgressChanged`. A step
//! that is listed here therefore has to be replayed to see whether the variable did change.
use crate::step_summaries::partition_point;
use cluster::event::{Event, LogEvent, MachineEvent, NetworkEvent, NodeEvent};
use cluster::view::HostStage;
use imbl::Vector;
use raft_core::{Index, MessageType, NodeId};
use std::ops::Range;

/// A value of a node that the web app's diagram shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Variable {
    /// The role, which includes being down, a learner or not a member.
    Role,
    /// The current term.
    Term,
    /// The entry with this index.
    Entry(Index),
    /// The commit index.
    Committed,
    /// The index that raft knows to be applied.
    Applied,
    /// The index that the state machine has applied.
    LastApplied,
    /// A leader's `Match` for this follower.
    Match(NodeId),
    /// A leader's `Next` for this follower.
    Next(NodeId),
    /// The state of a leader's `Progress` for this follower.
    State(NodeId),
}

/// Some variables of one node.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Scope {
    One(Variable),
    /// The entries from the first index to the second, inclusive.
    Entries(Index, Index),
    Everything,
}

impl Scope {
    fn includes(self, variable: Variable) -> bool {
        match (self, variable) {
            (Self::One(own), _) => own == variable,
            (Self::Entries(first, last), Variable::Entry(index)) => (first..=last).contains(&index),
            (Self::Entries(..), _) => false,
            (Self::Everything, _) => true,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
struct Change {
    position: usize,
    node: NodeId,
    scope: Scope,
}

/// The possible changes in a run, oldest first.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Changes(Vector<Change>);

impl Changes {
    /// Returns the positions within `positions` at which a variable can have changed, in ascending
    /// order. A position can appear more than once.
    pub(crate) fn positions(
        &self,
        node: NodeId,
        variable: Variable,
        positions: Range<usize>,
    ) -> impl DoubleEndedIterator<Item = usize> {
        let changes = (self.count_before(positions.start)..self.count_before(positions.end))
            .map(|index| &self.0[index]);
        changes
            .filter(move |change| change.node == node && change.scope.includes(variable))
            .map(|change| change.position)
    }

    /// Records an event of the step that led to `position`.
    pub(crate) fn record(&mut self, position: usize, event: &Event) {
        for_each_scope(event, &mut |node, scope| {
            let change = Change { position, node, scope };
            // One step can apply thousands of entries.
            if self.0.back() != Some(&change) {
                self.0.push_back(change);
            }
        });
    }

    /// Discards the changes after `position`.
    pub(crate) fn truncate(&mut self, position: usize) {
        let kept = self.count_before(position + 1);
        self.0.truncate(kept);
    }

    fn count_before(&self, position: usize) -> usize {
        partition_point(&self.0, |change| change.position < position)
    }
}

/// Calls `add` for the variables that can have changed in a step that has this event.
fn for_each_scope(event: &Event, add: &mut dyn FnMut(NodeId, Scope)) {
    match event {
        Event::Node(NodeEvent::RoleChanged { node, .. })
        | Event::Machine(
            MachineEvent::Crashed { node, .. }
            | MachineEvent::Restarted { node, .. }
            | MachineEvent::NodeAdded { node }
            | MachineEvent::DiskLost { node },
        )
        | Event::Log(
            LogEvent::ConfChanged { node, .. } | LogEvent::SnapshotInstalled { node, .. },
        ) => add(*node, Scope::Everything),
        Event::Network(NetworkEvent::Delivered { message })
            if message.kind == MessageType::MsgSnap =>
        {
            add(message.to, Scope::Everything);
        }
        Event::Node(NodeEvent::TermChanged { node, .. }) => add(*node, Scope::One(Variable::Term)),
        Event::Node(NodeEvent::StageDone {
            node,
            stage: HostStage::Advance | HostStage::Respond,
            work,
        }) if !work.heartbeats_only => add(*node, Scope::One(Variable::Applied)),
        Event::Node(NodeEvent::StageDone { node, stage: HostStage::Apply, work })
            if work.snapshot.is_some() =>
        {
            add(*node, Scope::One(Variable::LastApplied));
        }
        Event::Log(
            LogEvent::Appended { node, first, last } | LogEvent::Compacted { node, first, last },
        ) => add(*node, Scope::Entries(*first, *last)),
        Event::Log(LogEvent::Truncated { node, removed, .. }) => {
            if let Some((first, last)) = removed.first().zip(removed.last()) {
                add(*node, Scope::Entries(first.index, last.index));
            }
        }
        Event::Log(LogEvent::Committed { node, .. }) => add(*node, Scope::One(Variable::Committed)),
        Event::Log(LogEvent::Applied { node, .. }) => add(*node, Scope::One(Variable::LastApplied)),
        Event::Log(LogEvent::RejectHandled { leader, follower, .. }) => {
            add(*leader, Scope::One(Variable::Next(*follower)));
        }
        Event::Log(LogEvent::ProgressChanged { leader, follower, before, after }) => {
            let fields = [
                (Variable::Match(*follower), before.matched != after.matched),
                (Variable::Next(*follower), before.next != after.next),
                (Variable::State(*follower), before.state != after.state),
            ];
            for (variable, _) in fields.into_iter().filter(|(_, has_changed)| *has_changed) {
                add(*leader, Scope::One(variable));
            }
        }
        _ => {}
    }
}
