//! Tests that the events of each step account for the change in every node's state, whichever rule
//! is off.
use cluster::Cluster;
use cluster::event::{Event, LogEvent, MachineEvent, NetworkEvent, NodeEvent, TruncateReason};
use cluster::rule::Rule;
use cluster::view::{NodeView, ProgressView};
use raft_core::{Index, MessageType, NodeId, StateType, Term};
use std::collections::{BTreeMap, BTreeSet};
use swarm::{Hunt, RandomRun, Recipe};

/// The state of a node before a step, updated with the events of the step.
struct Expected {
    state: State,
    /// The term of each entry, which is `None` for entries appended in this step.
    log: BTreeMap<Index, Option<Term>>,
    /// The leader's `Progress` views. They become `None` after a role or membership change, because
    /// no event reports a new `Progress`.
    progress: Option<Vec<ProgressView>>,
    /// The `Next` that a rejection set, until the corresponding `ProgressChanged` event.
    next: Option<Index>,
}

#[derive(Debug, PartialEq)]
struct State {
    up: bool,
    role: StateType,
    term: Term,
    vote: NodeId,
    committed: Index,
}

impl State {
    fn of(node: &NodeView) -> Self {
        Self {
            up: node.up,
            role: node.role,
            term: node.term,
            vote: node.vote,
            committed: node.log.committed,
        }
    }
}

fn log_of(cluster: &Cluster, node: NodeId) -> BTreeMap<Index, Option<Term>> {
    let cells = cluster.entries(node, 1..=Index::MAX);
    let entries = cells.iter().map(|cell| (cell.index, Some(cell.term)));
    entries.collect()
}

/// Clears the fields whose changes are not reported by events.
fn without_unreported(progress: &[ProgressView]) -> Vec<ProgressView> {
    let mut reported = progress.to_vec();
    for progress in &mut reported {
        progress.sent_commit = 0;
        progress.inflights.bytes = 0;
    }
    reported
}

fn expectations(cluster: &Cluster) -> Vec<Expected> {
    let nodes = cluster.nodes().into_iter();
    let expected = nodes.map(|node| Expected {
        state: State::of(&node),
        log: log_of(cluster, node.id),
        progress: Some(without_unreported(&node.progress)),
        next: None,
    });
    expected.collect()
}

impl Expected {
    fn progress_of(&mut self, follower: NodeId) -> Option<&mut ProgressView> {
        let mut all = self.progress.as_mut()?.iter_mut();
        let found = all.find(|progress| progress.follower == follower);
        Some(found.expect("a leader has a Progress of every member"))
    }

    fn apply(&mut self, event: &Event) {
        match event {
            Event::Node(event) => self.apply_to_state(event),
            Event::Log(event) => self.apply_to_log(event),
            _ => {}
        }
    }

    fn apply_to_state(&mut self, event: &NodeEvent) {
        let state = &mut self.state;
        match event {
            NodeEvent::TermChanged { from, to, .. } => {
                assert_eq!(state.term, *from, "{event:?}");
                (state.term, state.vote) = (*to, 0);
            }
            NodeEvent::RoleChanged { from, to, term, .. } => {
                assert_eq!((state.role, state.term), (*from, *term), "{event:?}");
                state.role = *to;
                self.progress = None;
            }
            NodeEvent::VoteCast {
                term, candidate, ..
            } => {
                assert_eq!(state.term, *term, "{event:?}");
                state.vote = *candidate;
            }
            _ => {}
        }
    }

    fn apply_to_log(&mut self, event: &LogEvent) {
        match event {
            LogEvent::Truncated {
                removed, reason, ..
            } => {
                if let TruncateReason::Conflict {
                    index, old_term, ..
                } = reason
                {
                    let first = removed.first().map(|cell| (cell.index, cell.term));
                    assert_eq!(first, Some((*index, *old_term)), "{event:?}");
                }
                for cell in removed {
                    let held = self.log.remove(&cell.index);
                    let held = held.expect("removed entries existed");
                    assert_eq!(held.unwrap_or(cell.term), cell.term, "{event:?}");
                }
            }
            LogEvent::Appended { first, last, .. } => {
                for index in *first..=*last {
                    assert_eq!(self.log.insert(index, None), None, "{event:?}");
                }
            }
            LogEvent::Compacted { last, .. } => self.log = self.log.split_off(&(last + 1)),
            LogEvent::Committed { from, to, .. } => {
                assert_eq!(self.state.committed, *from, "{event:?}");
                self.state.committed = *to;
            }
            LogEvent::ConfChanged { .. } => self.progress = None,
            LogEvent::AppRejected {
                index,
                leader_term,
                follower_term,
                ..
            } => {
                assert_ne!(Some(*leader_term), *follower_term, "{event:?}");
                if let Some(held) = self.log.get(index) {
                    assert_eq!(held, follower_term, "{event:?}");
                }
            }
            LogEvent::RejectHandled {
                follower,
                next_before,
                next_after,
                stale,
                ..
            } => {
                if let Some(progress) = self.progress_of(*follower) {
                    assert_eq!(progress.next, *next_before, "{event:?}");
                }
                assert!(!stale || next_before == next_after, "{event:?}");
                self.next = Some(*next_after);
            }
            LogEvent::ProgressChanged {
                follower,
                before,
                after,
                ..
            } => {
                if let Some(progress) = self.progress_of(*follower) {
                    assert_eq!(progress, before);
                    *progress = after.clone();
                }
                if let Some(next) = self.next.take()
                    && after.pending_snapshot == 0
                {
                    assert_eq!(after.next, next, "{event:?}");
                }
            }
            _ => {}
        }
    }
}

/// Returns the node that an event belongs to, for the events that [`Expected::apply`] handles.
fn node_of(event: &Event) -> Option<NodeId> {
    match event {
        Event::Node(
            NodeEvent::TermChanged { node, .. }
            | NodeEvent::RoleChanged { node, .. }
            | NodeEvent::VoteCast { node, .. },
        )
        | Event::Log(
            LogEvent::Truncated { node, .. }
            | LogEvent::Appended { node, .. }
            | LogEvent::Compacted { node, .. }
            | LogEvent::Committed { node, .. }
            | LogEvent::ConfChanged { node, .. }
            | LogEvent::AppRejected { follower: node, .. }
            | LogEvent::RejectHandled { leader: node, .. }
            | LogEvent::ProgressChanged { leader: node, .. },
        ) => Some(*node),
        _ => None,
    }
}

/// Returns whether the event is a crash or a restart of the given node.
fn is_other_process(event: &Event, id: NodeId) -> bool {
    match event {
        Event::Machine(
            MachineEvent::Crashed { node, .. } | MachineEvent::Restarted { node, .. },
        ) => *node == id,
        _ => false,
    }
}

/// Asserts that a follower that rejects an append does not change its log in the same step.
fn assert_rejections_change_nothing(events: &[Event]) {
    let resumed =
        |event: &Event| matches!(event, Event::Machine(MachineEvent::ProcessResumed { .. }));
    let rejects = |event: &&Event| matches!(event, Event::Log(LogEvent::AppRejected { .. }));
    // A resumed process handles several messages in one step.
    if events.iter().any(resumed) {
        return;
    }
    for rejection in events.iter().filter(rejects) {
        let id = node_of(rejection);
        let changes = |event: &&Event| {
            matches!(
                event,
                Event::Log(LogEvent::Appended { .. }) | Event::Log(LogEvent::Truncated { .. })
            ) && node_of(event) == id
        };
        assert_eq!(events.iter().find(changes), None, "{rejection:?}");
    }
}

/// Runs `steps` inputs, asserting after each that the events match the nodes. Adds the rejections
/// and truncations to `coverage`.
fn check(mut run: RandomRun, steps: usize) -> [usize; 2] {
    let mut seen = [0; 2];
    // Each item is `(follower, leader, index, hint, hint_term)`.
    let mut rejections = BTreeSet::new();
    for _ in 0..steps {
        let mut expected = expectations(run.cluster());
        let events = run.step();
        assert_rejections_change_nothing(&events);
        for event in &events {
            match event {
                Event::Log(LogEvent::AppRejected {
                    follower,
                    leader,
                    index,
                    hint,
                    hint_term,
                    ..
                }) => {
                    seen[0] += 1;
                    rejections.insert((*follower, *leader, *index, *hint, *hint_term));
                }
                Event::Log(LogEvent::Truncated { .. }) => seen[1] += 1,
                Event::Network(NetworkEvent::Sent { message: m })
                    if m.kind == MessageType::MsgAppResp && m.reject =>
                {
                    let sent = (m.from, m.to, m.index, m.reject_hint, m.log_term);
                    assert!(rejections.contains(&sent), "{event:?}");
                }
                _ => {}
            }
            if let Some(id) = node_of(event)
                && let Some(node) = expected.get_mut(id as usize - 1)
            {
                node.apply(event);
            }
        }
        for (node, expected) in run.cluster().nodes().iter().zip(expected) {
            if events.iter().any(|event| is_other_process(event, node.id)) {
                continue;
            }
            assert_eq!(expected.state, State::of(node), "n{}", node.id);
            let log = log_of(run.cluster(), node.id);
            let same = |((index, term), (at, held)): ((&Index, &Option<Term>), _)| {
                index == at && (term.is_none() || term == held)
            };
            let agrees = expected.log.len() == log.len() && expected.log.iter().zip(&log).all(same);
            assert!(agrees, "n{}: {:?} != {log:?}", node.id, expected.log);
            if let Some(progress) = expected.progress {
                assert_eq!(progress, without_unreported(&node.progress), "n{}", node.id);
            }
        }
    }
    seen
}

#[test]
fn events_agree_with_the_nodes_whichever_rule_is_off() {
    let mut seen = [0; 2];
    let mut play = |recipe: Recipe, off| {
        for seed in 0..8 {
            let new = check(RandomRun::new(seed, recipe.clone(), off), 500);
            seen = [seen[0] + new[0], seen[1] + new[1]];
        }
    };
    play(Recipe::Everything, None);
    for rule in Rule::ALL {
        play(Recipe::Everything, Some(rule));
        play(Recipe::Hunt(Hunt::for_rule(rule)), Some(rule));
    }
    assert!(seen.iter().all(|times| *times > 30), "{seen:?}");
}
