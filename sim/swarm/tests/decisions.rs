//! Tests that the events of each step account for the change in every node's state, whichever rule
//! is off.
use cluster::Cluster;
use cluster::event::{Event, LogEvent, MachineEvent, NetworkEvent, NodeEvent, TruncateReason};
use cluster::rule::Rule;
use cluster::view::{NodeView, ProgressView};
use raft_core::{Index, MessageType, NodeId, StateType, Term};
use std::collections::{BTreeMap, BTreeSet};
use swarm::{Hunt, RandomRun, Recipe};
use test_support::sweep;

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
    fn from_view(node: &NodeView) -> Self {
        Self {
            up: node.up,
            role: node.role,
            term: node.term,
            vote: node.vote,
            committed: node.log.committed,
        }
    }
}

fn log_terms(cluster: &Cluster, node: NodeId) -> BTreeMap<Index, Option<Term>> {
    let entries = cluster.entries(node, 1..=Index::MAX);
    let entries = entries.iter().map(|entry| (entry.index, Some(entry.term)));
    entries.collect()
}

/// Clears `sent_commit`, which can change without an event.
fn without_unreported(progress: &ProgressView) -> ProgressView {
    ProgressView { sent_commit: 0, ..progress.clone() }
}

/// Returns the current state of every node, as the starting point for applying a step's events.
fn expectations(cluster: &Cluster) -> Vec<Expected> {
    let nodes = cluster.nodes().into_iter();
    let expected = nodes.map(|node| Expected {
        state: State::from_view(&node),
        log: log_terms(cluster, node.id),
        progress: Some(node.progress.iter().map(without_unreported).collect()),
        next: None,
    });
    expected.collect()
}

impl Expected {
    fn progress_mut(&mut self, follower: NodeId) -> Option<&mut ProgressView> {
        let mut all = self.progress.as_mut()?.iter_mut();
        let found = all.find(|progress| progress.follower == follower);
        Some(found.expect("a leader has a Progress of every member"))
    }

    /// Asserts that an event is consistent with the expected state, and then applies it to that
    /// state.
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
            NodeEvent::VoteCast { term, candidate, .. } => {
                assert_eq!(state.term, *term, "{event:?}");
                state.vote = *candidate;
            }
            _ => {}
        }
    }

    fn apply_to_log(&mut self, event: &LogEvent) {
        match event {
            LogEvent::Truncated { removed, reason, .. } => {
                if let TruncateReason::Conflict { index, old_term, .. } = reason {
                    let first = removed.first().map(|entry| (entry.index, entry.term));
                    assert_eq!(first, Some((*index, *old_term)), "{event:?}");
                }
                for entry in removed {
                    let held = self.log.remove(&entry.index);
                    let held = held.expect("removed entries existed");
                    assert_eq!(held.unwrap_or(entry.term), entry.term, "{event:?}");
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
            LogEvent::AppRejected { index, leader_term, follower_term, .. } => {
                assert_ne!(Some(*leader_term), *follower_term, "{event:?}");
                if let Some(held) = self.log.get(index) {
                    assert_eq!(held, follower_term, "{event:?}");
                }
            }
            LogEvent::RejectHandled { follower, next_before, next_after, stale, .. } => {
                if let Some(progress) = self.progress_mut(*follower) {
                    assert_eq!(progress.next, *next_before, "{event:?}");
                }
                assert!(!stale || next_before == next_after, "{event:?}");
                self.next = Some(*next_after);
            }
            LogEvent::ProgressChanged { follower, before, after, .. } => {
                if let Some(progress) = self.progress_mut(*follower) {
                    assert_eq!(*progress, without_unreported(before));
                    *progress = without_unreported(after);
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
fn event_node(event: &Event) -> Option<NodeId> {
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
fn is_crash_or_restart(event: &Event, id: NodeId) -> bool {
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
        let id = event_node(rejection);
        let changes = |event: &&Event| {
            matches!(
                event,
                Event::Log(LogEvent::Appended { .. }) | Event::Log(LogEvent::Truncated { .. })
            ) && event_node(event) == id
        };
        assert_eq!(events.iter().find(changes), None, "{rejection:?}");
    }
}

/// Counts the events that the runs must produce for the test to be meaningful.
#[derive(Debug, Default)]
struct Coverage {
    rejections: usize,
    truncations: usize,
}

/// Runs `steps` inputs, asserting after each that the events match the nodes. Adds the rejections
/// and truncations to `coverage`.
fn assert_events_match_nodes(mut run: RandomRun, steps: usize, coverage: &mut Coverage) {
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
                    coverage.rejections += 1;
                    rejections.insert((*follower, *leader, *index, *hint, *hint_term));
                }
                Event::Log(LogEvent::Truncated { .. }) => coverage.truncations += 1,
                Event::Network(NetworkEvent::Sent { message: m })
                    if m.kind == MessageType::MsgAppResp && m.reject =>
                {
                    let sent = (m.from, m.to, m.index, m.reject_hint, m.log_term);
                    assert!(rejections.contains(&sent), "{event:?}");
                }
                _ => {}
            }
            if let Some(id) = event_node(event)
                && let Some(node) = expected.get_mut(id as usize - 1)
            {
                node.apply(event);
            }
        }
        for (node, expected) in run.cluster().nodes().iter().zip(expected) {
            if events.iter().any(|event| is_crash_or_restart(event, node.id)) {
                continue;
            }
            assert_eq!(expected.state, State::from_view(node), "n{}", node.id);
            let log = log_terms(run.cluster(), node.id);
            let same = |((index, term), (at, held)): ((&Index, &Option<Term>), _)| {
                index == at && (term.is_none() || term == held)
            };
            let agrees = expected.log.len() == log.len() && expected.log.iter().zip(&log).all(same);
            assert!(agrees, "n{}: {:?} != {log:?}", node.id, expected.log);
            if let Some(progress) = expected.progress {
                let shown = Vec::from_iter(node.progress.iter().map(without_unreported));
                assert_eq!(progress, shown, "n{}", node.id);
            }
        }
    }
}

#[test]
fn events_agree_with_the_nodes_whichever_rule_is_off() {
    let mut coverage = Coverage::default();
    let mut play = |recipe: Recipe, off| {
        for seed in sweep::seeds(8) {
            let run = RandomRun::new(seed, recipe.clone(), off);
            assert_events_match_nodes(run, 500, &mut coverage);
        }
    };
    play(Recipe::Everything, None);
    for rule in Rule::ALL {
        play(Recipe::Everything, Some(rule));
        play(Recipe::Hunt(Hunt::for_rule(rule)), Some(rule));
    }
    if sweep::has_known_coverage() {
        assert!(coverage.rejections > 30 && coverage.truncations > 30, "{coverage:?}");
    }
}
