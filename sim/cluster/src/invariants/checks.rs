//! The function that checks each invariant.
use super::{ClusterState, Delta, Ledger, NodeState};
use crate::observe::entry_name;
use raft_core::{Entry, Index, NodeId, Payload, StateType, Term};
use std::collections::BTreeSet;

/// The data that a check function reads.
pub struct Check<'a> {
    /// The cluster after the input.
    pub scene: &'a dyn ClusterState,
    /// The effects of the input on the node that is being checked.
    pub delta: &'a Delta<'a>,
    /// The node's state before the input, or `None` for a new node.
    pub before: Option<NodeState>,
    /// The node's state after the input.
    pub now: NodeState,
    /// The ledger before the input.
    pub ledger: &'a Ledger,
    /// The nodes that lost their disk, and with it the entries that they acknowledged.
    pub lost_disks: &'a BTreeSet<NodeId>,
}

impl Check<'_> {
    /// Returns the node's state before the input, if it was running both before and after.
    fn before_in_same_process(&self) -> Option<NodeState> {
        self.before.filter(|before| before.up && self.now.up)
    }

    fn other_nodes(&self) -> impl Iterator<Item = NodeId> {
        let node = self.delta.node;
        (1..=self.scene.node_count()).filter(move |other| *other != node)
    }

    /// Returns whether the node crashed or restarted, or whether its role, term or log bounds
    /// changed.
    fn state_changed(&self) -> bool {
        let compared = |s: NodeState| (s.up, s.role, s.term, s.first, s.last, s.last_term);
        self.before
            .is_none_or(|before| compared(before) != compared(self.now))
    }

    fn term_at(&self, node: NodeId, index: Index) -> Option<Term> {
        self.scene.entry(node, index).map(|(term, _)| term)
    }

    /// Names the node's entry at `index`, which has `data`.
    fn name_in_log(&self, node: NodeId, index: Index, data: &Payload) -> String {
        let entry_type = self.scene.entry_type(node, index).unwrap_or_default();
        entry_name(&Entry {
            entry_type,
            ..Entry::normal(data.clone())
        })
    }

    fn committed_entry_name(&self, index: Index) -> String {
        entry_name(&self.ledger.log_entry(index).unwrap_or_default())
    }

    /// Returns whether `index` is past the compacted prefix of the node's log. The entry might not
    /// exist.
    fn is_uncompacted(&self, node: NodeId, index: Index) -> bool {
        index >= self.scene.first(node)
    }

    /// Returns the indexes that the input newly committed on this node, limited to the bounds of
    /// its log.
    fn newly_committed(&self) -> std::ops::RangeInclusive<Index> {
        let known = self
            .before_in_same_process()
            .map_or(0, |before| before.committed);
        (known + 1).max(self.now.first)..=self.now.committed.min(self.now.last)
    }
}

/// Reports the client replies that the linearizability search has already found to be impossible.
pub(super) fn linearizable_history(check: &Check<'_>, report: &mut dyn FnMut(String)) {
    check.delta.unexplained.iter().cloned().for_each(report);
}

/// Reports a leader in a term that already had a different leader.
pub(super) fn election_safety(check: &Check<'_>, report: &mut dyn FnMut(String)) {
    let (node, NodeState { role, term, .. }) = (check.delta.node, check.now);
    let first = check
        .ledger
        .leader_of(term)
        .filter(|leader| *leader != node);
    if let (StateType::Leader, Some(first)) = (role, first) {
        report(format!(
            "n{node} is the leader in term {term}, but n{first} was already elected in that term"
        ));
    }
}

/// Reports a leader that lost or replaced its last entry within its term.
pub(super) fn leader_append_only(check: &Check<'_>, report: &mut dyn FnMut(String)) {
    let (node, now) = (check.delta.node, check.now);
    let Some(before) = check.before_in_same_process() else {
        return;
    };
    let led_throughout =
        before.role == StateType::Leader && (before.role, before.term) == (now.role, now.term);
    if !led_throughout || before.last == 0 {
        return;
    }
    let term = check.term_at(node, before.last);
    let compacted = before.last < now.first;
    if now.last < before.last || (!compacted && term != Some(before.last_term)) {
        let NodeState {
            term: led,
            last,
            last_term,
            ..
        } = before;
        report(format!(
            "n{node} is the leader in term {led}, and its log ended at index {last} with term \
             {last_term}; now it ends at index {} and has {} at index {last}",
            now.last,
            term_text(term)
        ));
    }
}

/// Reports newly appended entries that have the same index and term as another node's entry, but
/// different data or a different previous term.
pub(super) fn log_matching(check: &Check<'_>, report: &mut dyn FnMut(String)) {
    let node = check.delta.node;
    let Some((first, last)) = check.delta.appended else {
        return;
    };
    for other in check.other_nodes() {
        let held = check.scene.last(other);
        for index in first..=last.min(held) {
            if let Some(difference) = difference_at(check, other, index) {
                report(format!(
                    "n{node} and n{other} at index {index}: {difference}"
                ));
            }
        }
    }
}

/// Describes how two logs differ at an index where they have the same term: in the entry's data or
/// in the previous entry's term.
fn difference_at(check: &Check<'_>, other: NodeId, index: Index) -> Option<String> {
    let node = check.delta.node;
    let (term, data) = check.scene.entry(node, index)?;
    let (other_term, other_data) = check.scene.entry(other, index)?;
    if term != other_term {
        return None;
    }
    if data != other_data {
        return Some(format!(
            "both entries have term {term}, but their data is {} and {}",
            check.name_in_log(node, index, data),
            check.name_in_log(other, index, other_data)
        ));
    }
    if !check.is_uncompacted(node, index - 1) || !check.is_uncompacted(other, index - 1) {
        return None;
    }
    let before = check.term_at(node, index - 1);
    let other_before = check.term_at(other, index - 1);
    (before != other_before).then(|| {
        format!(
            "both entries have term {term}, but the previous index has {} and {}",
            term_text(before),
            term_text(other_before)
        )
    })
}

/// Reports a leader that lacks an entry committed in an earlier term.
pub(super) fn leader_completeness(check: &Check<'_>, report: &mut dyn FnMut(String)) {
    let (node, now) = (check.delta.node, check.now);
    let led = |before: NodeState| (before.role, before.term) == (StateType::Leader, now.term);
    if now.role == StateType::Leader && !check.before_in_same_process().is_some_and(led) {
        let index = check.ledger.committed_before(now.term);
        if let Some(recorded) = check.ledger.committed_entry(index)
            && index >= now.first
            && check.term_at(node, index) != Some(recorded.term)
        {
            let held = term_text(check.term_at(node, index));
            let committed_in = recorded.committed_in;
            report(format!(
                "n{node} is the leader in term {}, but has {held} at index {index}, where an \
                 entry of term {} was committed in term {committed_in}",
                now.term, recorded.term
            ));
        }
    }
    check_later_leaders(check, report);
}

/// Reports leaders of later terms that lack an entry that has just been committed for the first
/// time.
fn check_later_leaders(check: &Check<'_>, report: &mut dyn FnMut(String)) {
    let (node, now) = (check.delta.node, check.now);
    let index = *check.newly_committed().end();
    if index <= check.ledger.committed() {
        return;
    }
    let term = check.term_at(node, index);
    for other in check.other_nodes() {
        let state = check.scene.state(other);
        let later = state.role == StateType::Leader && state.term > now.term;
        if later && index >= state.first && check.term_at(other, index) != term {
            report(format!(
                "n{node} commits entry {index} ({}) in term {}, but n{other}, the leader in term \
                 {}, has {} at that index",
                term_text(term),
                now.term,
                state.term,
                term_text(check.term_at(other, index))
            ));
        }
    }
}

/// Reports a node that installs, commits or applies something other than the entry in the ledger.
pub(super) fn state_machine_safety(check: &Check<'_>, report: &mut dyn FnMut(String)) {
    let node = check.delta.node;
    if let Some((index, term)) = check.delta.installed
        && check.ledger.is_past_unknown_prefix(index)
    {
        let recorded = check
            .ledger
            .committed_entry(index)
            .map(|recorded| recorded.term);
        if recorded != Some(term) {
            report(format!(
                "n{node} installs a snapshot of term {term} at index {index}, where {} was \
                 committed",
                term_text(recorded)
            ));
        }
    }
    for index in check.newly_committed() {
        let (Some(recorded), Some((term, data))) = (
            check.ledger.committed_entry(index),
            check.scene.entry(node, index),
        ) else {
            break;
        };
        if (term, data) != (recorded.term, &recorded.data) {
            report(format!(
                "n{node} commits {} (term {term}) at index {index}, where {} (term {}) was \
                 committed",
                check.name_in_log(node, index, data),
                check.committed_entry_name(index),
                recorded.term
            ));
        }
    }
    for entry in check.delta.applied {
        let index = entry.index;
        match check.ledger.committed_entry(index) {
            None if !check.ledger.is_past_unknown_prefix(index) => {}
            None => report(format!(
                "n{node} applies entry {index}, which is not committed"
            )),
            Some(recorded) if (entry.term, &entry.data) != (recorded.term, &recorded.data) => {
                report(format!(
                    "n{node} applies {} (term {}) at index {index}, where {} (term {}) \
                     was committed",
                    entry_name(entry),
                    entry.term,
                    check.committed_entry_name(index),
                    recorded.term
                ))
            }
            Some(_) => {}
        }
    }
}

/// Reports a node that violates `applied <= committed <= last`.
pub(super) fn applied_committed_last(check: &Check<'_>, report: &mut dyn FnMut(String)) {
    let NodeState {
        applied,
        committed,
        last,
        ..
    } = check.now;
    if applied > committed || committed > last {
        let node = check.delta.node;
        report(format!(
            "n{node}: applied {applied}, committed {committed}, last index {last}"
        ));
    }
}

/// Reports a commit index that decreased while the process kept running.
pub(super) fn commit_never_falls(check: &Check<'_>, report: &mut dyn FnMut(String)) {
    let Some(before) = check.before_in_same_process() else {
        return;
    };
    let (from, to) = (before.committed, check.now.committed);
    if to < from {
        report(format!(
            "n{}'s commit index decreases from {from} to {to}",
            check.delta.node
        ));
    }
}

/// Reports a follower whose log differs from the leader's at the leader's `Match` for it, unless
/// the follower is in a later term. Runs only if a `Progress` or one of the two logs changed.
pub(super) fn match_is_held(check: &Check<'_>, report: &mut dyn FnMut(String)) {
    let node = check.delta.node;
    let mut compare = |leader: NodeId, follower: NodeId, matched: Index| {
        // Skip a member that has no host or that lost its disk.
        let unknown = follower > check.scene.node_count() || check.lost_disks.contains(&follower);
        if unknown || matched == 0 {
            return;
        }
        let later = check.scene.term(follower) > check.scene.term(leader);
        let held = check.term_at(follower, matched);
        let own = check.term_at(leader, matched);
        let compacted = matched < check.scene.first(follower)
            || (matched <= check.scene.last(follower) && !check.is_uncompacted(leader, matched));
        if !later && !compacted && held != own {
            report(format!(
                "n{leader} has Match {matched} ({}) for n{follower}, but n{follower} has {} at \
                 that index",
                term_text(own),
                term_text(held)
            ));
        }
    };
    let log_changed = check.delta.appended.is_some() || check.state_changed();
    if log_changed || check.delta.progress_changed {
        check
            .scene
            .visit_progress(node, &mut |follower, matched, _| {
                compare(node, follower, matched)
            });
    }
    if !log_changed {
        return;
    }
    for leader in check.other_nodes() {
        check
            .scene
            .visit_progress(leader, &mut |follower, matched, _| {
                if follower == node {
                    compare(leader, follower, matched);
                }
            });
    }
}

/// Reports a `Progress` whose `Match` is not below its `Next`.
pub(super) fn match_below_next(check: &Check<'_>, report: &mut dyn FnMut(String)) {
    let node = check.delta.node;
    check
        .scene
        .visit_progress(node, &mut |follower, matched, next| {
            if matched >= next {
                report(format!(
                    "n{node} has Match {matched} and Next {next} for n{follower}"
                ));
            }
        });
}

/// Reports a committed entry that is not fsynced on a majority of the voters. Runs only if an entry
/// was committed for the first time or a disk changed.
pub(super) fn committed_is_durable(check: &Check<'_>, report: &mut dyn FnMut(String)) {
    let (node, known) = (check.delta.node, check.ledger.committed());
    let newest = *check.newly_committed().end();
    let disk_changed = check
        .before
        .is_none_or(|before| before.stored != check.now.stored);
    let (index, term) = if newest > known {
        (newest, check.term_at(node, newest))
    } else if disk_changed {
        (
            known,
            check
                .ledger
                .committed_entry(known)
                .map(|recorded| recorded.term),
        )
    } else {
        return;
    };
    let Some(term) = term else { return };
    if index <= check.ledger.bootstrapped {
        return;
    }
    let own = check.scene.voters(node);
    let (incoming, outgoing) = if newest > known && check.now.up {
        &own
    } else {
        check.ledger.voters()
    };
    for half in [incoming, outgoing] {
        let holds = |id: &&NodeId| {
            let exists = **id <= check.scene.node_count();
            check.lost_disks.contains(*id) || (exists && check.scene.stores(**id, index, term))
        };
        let holders: Vec<NodeId> = half.iter().filter(holds).copied().collect();
        let needed = half.len() / 2 + 1;
        if !half.is_empty() && holders.len() < needed {
            report(format!(
                "entry {index} of term {term} is committed, but is fsynced only on nodes \
                 {holders:?}; a quorum is {needed} of {}",
                half.len()
            ));
        }
    }
}

/// Formats a term as `term 3`, or a missing entry as `nothing`.
fn term_text(term: Option<Term>) -> String {
    term.map_or_else(|| "nothing".to_owned(), |term| format!("term {term}"))
}
