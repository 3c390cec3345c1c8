//! Checks the invariants for which a trace has enough data.
use super::node::Node;
use super::state::{Effects, OutOfOrderApply, RecordContext, State};
use crate::{NodeAtStart, Record, RecordKind};
use cluster::MAX_NODES;
use cluster::event::Violation;
use cluster::invariants::{Checker, ClusterState, Delta, NodeState, Voters};
use cluster::observe::entry_name;
use litemap::LiteMap;
use raft_core::{Entry, EntryType, Index, MessageType, NodeId, Payload, StateType, Term};
use std::collections::BTreeMap;

/// The names of the invariants that are checked in a trace. They are those of
/// [`cluster::invariants::TABLE`] that need no disks, `Progress` or clients, plus four that only a
/// trace can violate.
pub const CHECKED_INVARIANTS: [&str; 11] = [
    "election-safety",
    "leader-append-only",
    "log-matching",
    "leader-completeness",
    STATE_MACHINE_SAFETY,
    "applied-committed-last",
    "commit-never-falls",
    VOTE_ONCE,
    TERM_NEVER_FALLS,
    APPLIED_IN_ORDER,
    OWN_TERM_COMMIT,
];

const STATE_MACHINE_SAFETY: &str = "state-machine-safety";
const OWN_TERM_COMMIT: &str = "own-term-commit";
const VOTE_ONCE: &str = "vote-once";
const TERM_NEVER_FALLS: &str = "term-never-falls";
const APPLIED_IN_ORDER: &str = "applied-in-order";

/// Checks the records of a trace, one step at a time.
#[derive(Debug, Default)]
pub(super) struct TraceChecker {
    checker: Checker,
    /// The effects of the current step on each node, in the order in which the nodes first
    /// appeared.
    step: Vec<(NodeId, StepEffects)>,
    /// The candidate for which a node must remember its vote, by node and term.
    granted: LiteMap<(NodeId, Term), NodeId>,
    /// By node id, the last term since the node's start in which it voted for itself and requested
    /// votes.
    campaigns: [Option<Term>; MAX_NODES + 1],
    /// The highest last index in the header. The ledger of `checker` starts after it.
    initial_last: Index,
    /// The entries up to `initial_last` that a node committed after appending them in the trace.
    early_entries: BTreeMap<Index, Entry>,
}

/// The combined effects of a step's records on one node.
#[derive(Debug, Default)]
struct StepEffects {
    /// The first and last index of the appended entries.
    appended: Option<(Index, Index)>,
    /// The first index that a `commit` record newly committed, unless the ledger covers it.
    first_committed: Option<Index>,
    applied: Vec<Entry>,
    /// The index and term of an installed snapshot.
    installed: Option<(Index, Term)>,
    /// The first and last committed index that a truncation removed.
    removed_committed: Option<(Index, Index)>,
    /// Whether the node's next record completes this change, so that the check must wait for it.
    is_incomplete: bool,
}

impl TraceChecker {
    /// Creates a checker for a trace that starts with `nodes`. The entries already in their logs
    /// are unknown, so they are not checked.
    pub(super) fn new(nodes: &[NodeAtStart], state: &State) -> Self {
        let mut checks = Self {
            initial_last: nodes.iter().map(|node| node.last).max().unwrap_or(0),
            ..Self::default()
        };
        checks.checker.start_after(checks.initial_last);
        for node in nodes {
            checks.checker.record_state(&CheckerView(state), node.node);
        }
        checks
    }

    /// Checks a record that was just applied, and saves its effects for
    /// [`finish_step`](Self::finish_step).
    pub(super) fn check_record(
        &mut self,
        context: &RecordContext<'_>,
        effects: Effects,
        state: &State,
    ) -> Vec<Violation> {
        let record = context.record;
        let node = record.node;
        let Some(now) = state.nodes.get(&node) else {
            return Vec::new();
        };
        if effects.skipped || matches!(record.what, RecordKind::Lose { .. }) {
            return Vec::new();
        }
        if effects.restarted {
            // The new process must not be compared with the old one.
            self.checker.record_state(&CheckerView(state), node);
        }
        let mut found = self.check_single_node(record, &effects, now);
        found.extend(self.check_own_term_commit(context, now));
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
        if let RecordKind::Truncate { first, .. } = record.what
            && now.up
            && first <= now.committed
        {
            total.removed_committed = Some((first, now.committed));
        }
        let next = || context.lookahead().next_change();
        let is_snapshot_next =
            || matches!(next(), Some(RecordKind::Restore { .. } | RecordKind::Install { .. }));
        // A commit index that comes with a snapshot does not commit the log that it replaces.
        let is_early = |first: &Index| *first <= self.initial_last && !is_snapshot_next();
        total.first_committed = total.first_committed.or(effects.first_committed.filter(is_early));
        total.is_incomplete = match record.what {
            // `log = append(log[:prev+1], entries...)` removes entries and puts them back.
            RecordKind::Truncate { .. } | RecordKind::Append { .. } => {
                now.committed > now.log.last()
                    && matches!(next(), Some(RecordKind::Append { .. }))
                    && total.removed_committed.is_some()
            }
            RecordKind::Commit { .. } => now.committed > now.log.last() && is_snapshot_next(),
            RecordKind::Apply { .. } => total.is_incomplete,
            ref other => total.is_incomplete && other.message().is_some(),
        };
        found
    }

    /// Reports a leader that is the first to commit an entry of an earlier term, without an entry
    /// of its own term after it. A later leader can still overwrite that entry (Figure 8).
    fn check_own_term_commit(&self, context: &RecordContext<'_>, now: &Node) -> Option<Violation> {
        let RecordKind::Commit { index } = context.record.what else {
            return None;
        };
        let (node, term, entry_term) = (context.record.node, now.term, now.log.get(index)?.term);
        let is_violated = now.role == StateType::Leader
            && entry_term < term
            && index > self.checker.ledger().committed()
            // Some implementations write a line for each entry that one decision commits.
            && !matches!(context.lookahead().next(), Some(RecordKind::Commit { index: next }) if *next > index);
        is_violated.then(|| Violation {
            invariant: OWN_TERM_COMMIT,
            section: "5.4.2",
            evidence: format!(
                "n{node}, the leader in term {term}, commits entry {index} of term {entry_term} \
                 before an entry of its own term"
            ),
        })
    }

    /// Reports the first committed entry in `first..=last` that a node replaced with another.
    fn check_replaced(
        &self,
        state: &State,
        node: NodeId,
        (first, last): (Index, Index),
    ) -> Option<Violation> {
        let log = &state.nodes.get(&node)?.log;
        let index = (first.max(log.first())..=last.min(log.last())).find(|index| {
            let both = log.get(*index).zip(self.checker.ledger().committed_entry(*index));
            both.is_some_and(|(new, old)| new.term != old.term || new.data != old.data)
        })?;
        Some(Violation {
            invariant: STATE_MACHINE_SAFETY,
            section: "5.4.3",
            evidence: format!("n{node} replaces entry {index}, which it had committed"),
        })
    }

    /// Reports the first entry before the start of the ledger that a node commits, rewrites or
    /// applies, and that differs from the entry in `early_entries`. Adds the entries that are new.
    fn check_early_entries(
        &mut self,
        state: &State,
        node: NodeId,
        total: &StepEffects,
    ) -> Option<Violation> {
        let now = state.nodes.get(&node).filter(|now| now.up)?;
        let last = self.initial_last.min(now.committed);
        let rewritten = total.removed_committed.map(|(first, _)| first);
        let first = rewritten.or(total.first_committed).unwrap_or(Index::MAX);
        let committed = (first.max(now.log.first())..=last).map_while(|index| now.log.get(index));
        let applied = total.applied.iter().filter(|entry| entry.index <= last);
        for entry in committed.chain(applied) {
            let known = self.early_entries.entry(entry.index).or_insert_with(|| entry.clone());
            if (entry.term, &entry.data) != (known.term, &known.data) {
                return Some(Violation {
                    invariant: STATE_MACHINE_SAFETY,
                    section: "5.4.3",
                    evidence: format!(
                        "n{node} commits or applies {} (term {}) at index {}, where {} \
                         (term {}) was committed",
                        entry_name(entry),
                        entry.term,
                        entry.index,
                        entry_name(known),
                        known.term
                    ),
                });
            }
        }
        None
    }

    /// Checks the invariants that concern only the record's own node: its term never decreases, it
    /// applies entries in order, and it votes once per term. Updates `granted` and `campaigns`.
    fn check_single_node(
        &mut self,
        record: &Record,
        effects: &Effects,
        now: &Node,
    ) -> Vec<Violation> {
        let (node, term) = (record.node, record.term);
        let mut found = Vec::new();
        let mut report = |invariant: &'static str, section: &'static str, evidence: String| {
            found.push(Violation { invariant, section, evidence });
        };
        if let Some(before) = effects.term_fell_from {
            let evidence = format!("n{node}'s term decreases from {before} to {term}");
            report(TERM_NEVER_FALLS, "5.1", evidence);
        }
        if let Some(OutOfOrderApply { expected, index }) = effects.out_of_order_apply {
            let evidence = format!("n{node} applies entry {index}, but entry {expected} is next");
            report(APPLIED_IN_ORDER, "5.3", evidence);
        }
        let vote = match &record.what {
            RecordKind::Vote { candidate } => Some((effects.previous_vote, *candidate)),
            RecordKind::Send { message }
                if !message.reject && message.kind == MessageType::MsgVoteResp =>
            {
                let previous = self.granted.insert((node, message.term), message.to);
                Some((previous.unwrap_or(0), message.to))
            }
            RecordKind::Send { message }
                if message.kind == MessageType::MsgVote
                    && (now.term, now.vote) == (message.term, node) =>
            {
                self.campaigns[node as usize] = Some(now.term);
                self.granted.get(&(node, now.term)).map(|before| (*before, node))
            }
            // With asynchronous storage writes, etcd sends `MsgVote` before it persists its term
            // and vote. So a vote for itself binds a node only if that term survives the crash.
            RecordKind::Start { .. } => {
                if self.campaigns[node as usize].take() == Some(term) {
                    self.granted.insert((node, term), node);
                }
                None
            }
            _ => None,
        };
        if let Some((before, now)) = vote
            && before != 0
            && before != now
        {
            let evidence =
                format!("n{node} votes for n{now} in term {term}, but already voted for n{before}");
            report(VOTE_ONCE, "5.2", evidence);
        }
        found
    }

    /// Ends the current step and checks the invariants that compare nodes with each other.
    pub(super) fn finish_step(&mut self, state: &State) -> Vec<Violation> {
        let mut found = Vec::new();
        for (node, total) in std::mem::take(&mut self.step) {
            if total.is_incomplete {
                self.step.push((node, total));
                continue;
            }
            let removed = total.removed_committed;
            found.extend(removed.and_then(|range| self.check_replaced(state, node, range)));
            found.extend(self.check_early_entries(state, node, &total));
            let delta = Delta {
                node,
                appended: total.appended,
                applied: &total.applied,
                installed: total.installed,
                progress_changed: false,
                unexplained: &[],
            };
            found.extend(self.checker.check(&CheckerView(state), &delta));
        }
        found
    }
}

/// Presents the nodes of a trace to the invariant checker, without disks, configurations or
/// `Progress`.
struct CheckerView<'a>(&'a State);

impl ClusterState for CheckerView<'_> {
    fn node_count(&self) -> u64 {
        self.0.nodes.keys().next_back().copied().unwrap_or(0)
    }

    fn state(&self, node: NodeId) -> NodeState {
        let unknown_node;
        let node = match self.0.nodes.get(&node) {
            Some(node) => node,
            None => {
                unknown_node = Node::default();
                &unknown_node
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

    fn entry_type(&self, node: NodeId, index: Index) -> Option<EntryType> {
        Some(self.0.nodes.get(&node)?.log.get(index)?.entry_type)
    }

    // A trace does not say where an entry is stored, so every entry counts as durable.
    fn stores(&self, _: NodeId, _: Index, _: Term) -> bool {
        true
    }

    fn voters(&self, _: NodeId) -> Voters {
        Voters::default()
    }

    fn visit_progress(&self, _: NodeId, _: &mut dyn FnMut(NodeId, Index, Index)) {}
}
