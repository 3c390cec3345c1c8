//! The invariants, as far as a trace contains the data for them.
use super::node::Node;
use super::state::{Effects, State};
use crate::{NodeAtStart, Record, What};
use cluster::event::Violation;
use cluster::invariants::{Checker, Delta, NodeState, Scene, Voters};
use raft_core::{Entry, Index, NodeId, Payload, Term};
use std::collections::BTreeMap;

/// Names of the invariants that are checked: those of [`cluster::invariants::TABLE`] that need no disks, no Progress
/// and no clients, and three that only a trace can violate.
pub const CHECKED: [&str; 10] = [
    "election-safety",
    "leader-append-only",
    "log-matching",
    "leader-completeness",
    "state-machine-safety",
    "applied-committed-last",
    "commit-never-falls",
    VOTE_ONCE,
    TERM_NEVER_FALLS,
    APPLIED_IN_ORDER,
];

const VOTE_ONCE: &str = "vote-once";
const TERM_NEVER_FALLS: &str = "term-never-falls";
const APPLIED_IN_ORDER: &str = "applied-in-order";

/// The checks, and what they remember.
#[derive(Debug, Default)]
pub(super) struct Checks {
    checker: Checker,
    /// Effects of the current step by node, in order of appearance.
    step: Vec<(NodeId, StepEffects)>,
    /// The candidate that a node sent its vote to, by node and term.
    granted: BTreeMap<(NodeId, Term), NodeId>,
}

/// Effects of a step on one node.
#[derive(Debug, Default)]
struct StepEffects {
    appended: Option<(Index, Index)>,
    applied: Vec<Entry>,
    installed: Option<(Index, Term)>,
}

impl Checks {
    /// Starts with the nodes of the first line. The entries in their logs are unknown.
    pub(super) fn new(nodes: &[NodeAtStart], state: &State) -> Self {
        let mut checks = Self::default();
        let known_from = nodes.iter().map(|node| node.last).max().unwrap_or(0);
        checks.checker.start_after(known_from);
        for node in nodes {
            checks.checker.follow(&Nodes(state), node.node);
        }
        checks
    }

    /// Checks an applied record by itself, without the other nodes.
    pub(super) fn record(&mut self, record: &Record, effects: Effects) -> Vec<Violation> {
        let node = record.node;
        if node == 0 || matches!(record.what, What::Lose { .. }) {
            return Vec::new();
        }
        let found = self.check_record(record, &effects);
        let existing = self.step.iter().position(|(id, _)| *id == node);
        let index = existing.unwrap_or_else(|| {
            self.step.push((node, StepEffects::default()));
            self.step.len() - 1
        });
        let total = &mut self.step[index].1;
        if let Some((first, last)) = effects.appended {
            let first = total.appended.map_or(first, |(start, _)| start.min(first));
            total.appended = Some((first, last));
        }
        total.applied.extend(effects.applied);
        total.installed = effects.installed.or(total.installed);
        found
    }

    fn check_record(&mut self, record: &Record, effects: &Effects) -> Vec<Violation> {
        let (node, term) = (record.node, record.term);
        let mut found = Vec::new();
        let mut report = |invariant: &'static str, section: &'static str, evidence: String| {
            found.push(Violation {
                invariant,
                section,
                evidence,
            });
        };
        if let Some(before) = effects.fell_from {
            let evidence = format!("the term of n{node} falls from {before} to {term}");
            report(TERM_NEVER_FALLS, "5.1", evidence);
        }
        if let Some((expected, index)) = effects.skipped {
            let evidence = format!("n{node} applies {index}, where {expected} is next");
            report(APPLIED_IN_ORDER, "5.3", evidence);
        }
        let vote = match &record.what {
            What::Vote { candidate } => Some((effects.voted_before, *candidate)),
            What::Send { message }
                if !message.reject && message.kind == raft_core::MessageType::MsgVoteResp =>
            {
                let previous = self.granted.insert((node, message.term), message.to);
                Some((previous.unwrap_or(0), message.to))
            }
            _ => None,
        };
        if let Some((before, now)) = vote
            && before != 0
            && before != now
        {
            let evidence = format!("n{node} votes for n{now} in term {term}, after n{before}");
            report(VOTE_ONCE, "5.2", evidence);
        }
        found
    }

    /// Ends a step and checks it across the nodes.
    pub(super) fn step(&mut self, state: &State) -> Vec<Violation> {
        let mut found = Vec::new();
        for (node, total) in std::mem::take(&mut self.step) {
            let delta = Delta {
                node,
                appended: total.appended,
                applied: &total.applied,
                installed: total.installed,
                progress_changed: false,
                unexplained: &[],
            };
            found.extend(self.checker.check(&Nodes(state), &delta));
        }
        found
    }
}

/// Shows the nodes of a trace to the invariant checker, without disks, configurations and Progress.
struct Nodes<'a>(&'a State);

impl Scene for Nodes<'_> {
    fn node_count(&self) -> u64 {
        self.0.nodes.keys().next_back().copied().unwrap_or(0)
    }

    fn state(&self, node: NodeId) -> NodeState {
        let unseen;
        let node = match self.0.nodes.get(&node) {
            Some(node) => node,
            None => {
                unseen = Node::default();
                &unseen
            }
        };
        let last = node.log.last_id();
        NodeState {
            up: node.up,
            role: node.role,
            term: node.term,
            first: node.log.first(),
            last: last.index,
            last_term: last.term,
            committed: node.committed,
            applied: node.applied,
            stored: (0, 0),
        }
    }

    fn entry(&self, node: NodeId, index: Index) -> Option<(Term, &Payload)> {
        let entry = self.0.nodes.get(&node)?.log.get(index)?;
        Some((entry.term, &entry.data))
    }

    fn stores(&self, _: NodeId, _: Index, _: Term) -> bool {
        true
    }

    fn voters(&self, _: NodeId) -> Voters {
        Voters::default()
    }

    fn visit_progress(&self, _: NodeId, _: &mut dyn FnMut(NodeId, Index, Index)) {}
}
