//! Finds the events that belong to the same call to raft as a given event.
//!
//! One step can have several calls. For example, a resumed process handles its whole inbox. A
//! reason must come from the call that it explains, because later calls change the node's state.

use crate::draft::Draft;
use crate::step_context::StepContext;
use cluster::event::{Event, LogEvent, MachineEvent, NetworkEvent, NodeEvent};
use cluster::view::{MessageView, ProgressView};
use raft_core::{Index, NodeId, RaftEvent, StateType, Term};
use std::ops::Range;

/// The events of one delivered message, tick, host stage or other input.
#[derive(Clone, Copy)]
pub(super) struct Action<'a> {
    step: &'a StepContext<'a>,
    pub events: &'a [Event],
    /// The step's events after this action.
    pub later: &'a [Event],
}

impl<'a> Action<'a> {
    /// Returns the action that caused `event`, which must be one of the step's events.
    pub(super) fn containing(step: &'a StepContext<'a>, event: &Event) -> Self {
        let (mut start, mut end, mut is_found) = (0, step.events.len(), false);
        // A resumed node handles queued requests after its inbox, and no other event marks them.
        let is_resuming =
            matches!(step.events, [Event::Machine(MachineEvent::ProcessResumed { .. }), ..]);
        let starts_action =
            |event: &Event| event.starts_call() || is_resuming && is_proposal(event);
        for (at, other) in step.events.iter().enumerate() {
            if starts_action(other) && is_found {
                end = at;
                break;
            } else if starts_action(other) {
                start = at;
            }
            is_found |= std::ptr::eq(other, event);
        }
        let (events, later) = step.events[start..].split_at(end - start);
        Action { step, events, later }
    }

    /// Returns the message that the action delivered to `node`, if any.
    pub(super) fn message_to(self, node: NodeId) -> Option<&'a MessageView> {
        match self.events.first()? {
            Event::Network(NetworkEvent::Delivered { message }) if message.to == node => {
                Some(message)
            }
            _ => None,
        }
    }

    /// Returns whether the action is a tick of `node`.
    pub(super) fn is_tick_of(self, node: NodeId) -> bool {
        matches!(self.events, [Event::Node(NodeEvent::Ticked { node: id }), ..] if *id == node)
    }

    /// Returns the first event that raft logged in this action and that satisfies `test`.
    pub(super) fn find_logged(self, test: fn(&RaftEvent) -> bool) -> Option<&'a RaftEvent> {
        self.events.iter().filter_map(logged).find(|it| test(it))
    }

    /// Returns whether raft logged an event that satisfies `test` in this action.
    pub(super) fn has_logged(self, test: fn(&RaftEvent) -> bool) -> bool {
        self.find_logged(test).is_some()
    }

    /// Returns the numbers of granted and denied votes, if the action counted them.
    pub(super) fn tally(self) -> Option<(usize, usize)> {
        match *self.find_logged(|it| matches!(it, RaftEvent::VoteTally { .. }))? {
            RaftEvent::VoteTally { granted, rejected, .. } => Some((granted, rejected)),
            _ => None,
        }
    }

    /// Returns the previous and the new role, if the action changed a node's role.
    pub(super) fn role_change(self) -> Option<(StateType, StateType)> {
        self.events.iter().find_map(|event| match event {
            Event::Node(NodeEvent::RoleChanged { from, to, .. }) => Some((*from, *to)),
            _ => None,
        })
    }

    /// Returns the role of `node` after the action.
    pub(super) fn role_after(self, node: NodeId) -> Option<StateType> {
        let mut crashes = self.events.iter().chain(self.later).filter_map(|event| match event {
            Event::Machine(MachineEvent::Crashed { node: id, was, .. }) if *id == node => {
                Some(was.role)
            }
            _ => None,
        });
        let before_change = self.later.iter().find_map(|event| match event {
            Event::Node(NodeEvent::RoleChanged { node: id, from, .. }) if *id == node => {
                Some(*from)
            }
            _ => None,
        });
        before_change.or(crashes.next()).or(self.step.node(node).map(|view| view.role))
    }

    /// Returns the positions of the action's events in the step.
    pub(super) fn positions(self) -> Range<usize> {
        let end = self.step.events.len() - self.later.len();
        end - self.events.len()..end
    }

    /// Returns the term that `node` had before the action.
    pub(super) fn term_before(self, node: NodeId) -> Option<Term> {
        let mut events = self.events.iter().chain(self.later);
        let changed = events.find_map(|event| match event {
            Event::Node(NodeEvent::TermChanged { node: id, from, .. }) if *id == node => {
                Some(*from)
            }
            _ => None,
        });
        changed.or(self.step.node(node).map(|view| view.term))
    }

    /// Returns the last index of the log of `node` after the action.
    pub(super) fn last_index(self, node: NodeId) -> Option<Index> {
        let before_change = self.later.iter().find_map(|event| match event {
            Event::Log(LogEvent::Truncated { node: id, removed, .. }) if *id == node => {
                Some(removed.last()?.index)
            }
            Event::Log(LogEvent::Appended { node: id, first, .. }) if *id == node => {
                Some(first - 1)
            }
            _ => None,
        });
        before_change.or(self.step.node(node).map(|view| view.log.last))
    }

    /// Returns the commit index that `node` had before the action.
    pub(super) fn committed_before(self, node: NodeId) -> Option<Index> {
        let mut events = self.events.iter().chain(self.later);
        let changed = events.find_map(|event| match event {
            Event::Log(LogEvent::Committed { node: id, from, .. }) if *id == node => Some(*from),
            _ => None,
        });
        let view = self.step.node(node).filter(|view| view.up);
        changed.or(view.map(|view| view.log.committed))
    }

    /// Returns the `Progress` that `leader` keeps for `follower`, before and after its first change
    /// in this action from the event `from` on. Both are the same if there is no such change.
    pub(super) fn progress(
        self,
        from: &Event,
        leader: NodeId,
        follower: NodeId,
    ) -> Option<(&'a ProgressView, &'a ProgressView)> {
        let change = |event: &'a Event| match event {
            Event::Log(LogEvent::ProgressChanged { leader: id, before, after, .. })
                if (*id, after.follower) == (leader, follower) =>
            {
                Some((before, after))
            }
            _ => None,
        };
        let mut own = self.events.iter().skip_while(|it| !std::ptr::eq(*it, from));
        own.find_map(change).or_else(|| {
            let later = self.later.iter().find_map(change);
            let row = later.map(|(before, _)| before);
            // A leader that steps down later in the step has no `Progress` left.
            let row = row.or(self.step.progress(leader, follower)).or_else(|| {
                let mut events = self.step.events.iter().rev();
                events.find_map(change).map(|(_, after)| after)
            })?;
            Some((row, row))
        })
    }

    /// Returns the leader that `node` knew after the action. Returns `None` if it knew none, or if
    /// it received another message later in the step, which might have changed that.
    pub(super) fn known_leader(self, node: NodeId) -> Option<NodeId> {
        let is_overtaken = self.later.iter().any(|event| {
            matches!(event, Event::Network(NetworkEvent::Delivered { message })
                if message.to == node)
        });
        Some(self.step.node(node)?.lead).filter(|lead| *lead != 0 && !is_overtaken)
    }

    /// Marks the action's events that satisfy `test` as covered by `draft`.
    pub(super) fn cover(self, draft: Draft, test: fn(&Event) -> bool) -> Draft {
        let own = self.events.as_ptr_range();
        let is_covered = |event: &Event| own.contains(&std::ptr::from_ref(event)) && test(event);
        draft.covering(self.step, &is_covered)
    }
}

/// Returns the event that raft logged, if `event` is one.
pub(super) fn logged(event: &Event) -> Option<&RaftEvent> {
    match event {
        Event::Node(NodeEvent::Raft { event, .. }) => Some(event),
        _ => None,
    }
}

/// Returns whether `event` changes a node's term.
pub(super) fn is_term_change(event: &Event) -> bool {
    matches!(event, Event::Node(NodeEvent::TermChanged { .. }))
}

fn is_proposal(event: &Event) -> bool {
    use NodeEvent::{ProposalBlocked, ProposalDropped, Proposed};
    matches!(event, Event::Node(Proposed { .. } | ProposalDropped { .. } | ProposalBlocked { .. }))
}
