//! Shows that every invariant can fail, by giving the checker broken clusters.
mod machines;

use super::*;

/// A node whose state a test can set freely.
#[derive(Clone)]
struct FakeNode {
    up: bool,
    role: StateType,
    term: Term,
    log: Vec<(Term, Payload)>,
    committed: Index,
    applied: Index,
    /// The last index that the node's snapshot covers.
    snapshot: Index,
    /// The number of entries of `log` that are persisted.
    stored: usize,
    voters: Voters,
    /// The `(follower, Match, Next)` of each member, on a leader.
    progress: Vec<(NodeId, Index, Index)>,
}

impl ClusterState for Vec<FakeNode> {
    fn node_count(&self) -> u64 {
        self.len() as u64
    }

    fn state(&self, node: NodeId) -> NodeState {
        let fake = &self[node as usize - 1];
        let last_term = |log: &[(Term, Payload)]| log.last().map_or(0, |(term, _)| *term);
        NodeState {
            up: fake.up,
            role: fake.role,
            term: fake.term,
            first: fake.snapshot + 1,
            last: fake.log.len() as Index,
            last_term: last_term(&fake.log),
            committed: fake.committed,
            applied: fake.applied,
            stored: (fake.stored as Index, last_term(&fake.log[..fake.stored])),
        }
    }

    fn entry(&self, node: NodeId, index: Index) -> Option<(Term, &Payload)> {
        let fake = &self[node as usize - 1];
        let log = (index > fake.snapshot).then_some(&fake.log)?;
        let (term, data) = log.get(index.checked_sub(1)? as usize)?;
        Some((*term, data))
    }

    fn stores(&self, node: NodeId, index: Index, term: Term) -> bool {
        let fake = &self[node as usize - 1];
        let stored = fake.log[..fake.stored].get(index as usize - 1);
        index <= fake.snapshot || stored.is_some_and(|(own, _)| *own == term)
    }

    fn voters(&self, node: NodeId) -> Voters {
        self[node as usize - 1].voters.clone()
    }

    fn visit_progress(&self, node: NodeId, visit: &mut dyn FnMut(NodeId, Index, Index)) {
        for (follower, matched, next) in &self[node as usize - 1].progress {
            visit(*follower, *matched, *next);
        }
    }
}

/// Returns three nodes with n1 as the leader in term 2. Every log has the terms 1, 1, 2, and all
/// entries are committed and persisted.
fn healthy() -> Vec<FakeNode> {
    let log: Vec<_> = [1, 1, 2].map(|term| (term, "x=1".into())).to_vec();
    let follower = FakeNode {
        up: true,
        role: StateType::Follower,
        term: 2,
        log,
        committed: 3,
        applied: 2,
        snapshot: 0,
        stored: 3,
        voters: (vec![1, 2, 3], Vec::new()),
        progress: Vec::new(),
    };
    let progress = vec![(1, 3, 4), (2, 3, 4), (3, 3, 4)];
    let leader = FakeNode {
        role: StateType::Leader,
        progress,
        ..follower.clone()
    };
    vec![leader, follower.clone(), follower]
}

/// Returns a delta that changes no log but makes the checker look at `node`.
fn delta(node: NodeId) -> Delta<'static> {
    Delta {
        node,
        appended: None,
        applied: &[],
        installed: None,
        progress_changed: true,
        unexplained: &[],
    }
}

/// Returns a delta in which `node` appended the entries from `first` to `last`.
fn appended(node: NodeId, first: Index, last: Index) -> Delta<'static> {
    Delta {
        appended: Some((first, last)),
        ..delta(node)
    }
}

/// A fake cluster together with its checker.
struct CheckedCluster {
    nodes: Vec<FakeNode>,
    checker: Checker,
}

impl CheckedCluster {
    /// Creates a healthy cluster and checks each node once, n1 last.
    fn new() -> Self {
        let nodes = healthy();
        let mut checker = Checker::new(&nodes);
        for node in [3, 2, 1] {
            assert_eq!(
                checker.check(&nodes, &delta(node)),
                [],
                "n{node} is healthy"
            );
        }
        Self { nodes, checker }
    }

    /// Applies `change`, runs the checker, and returns the names of the violated invariants,
    /// separated by spaces.
    fn check_after(&mut self, delta: Delta<'_>, change: impl FnOnce(&mut Vec<FakeNode>)) -> String {
        change(&mut self.nodes);
        let found = self.checker.check(&self.nodes, &delta);
        let mut names: Vec<_> = found.iter().map(|found| found.invariant).collect();
        names.dedup();
        names.join(" ")
    }
}

/// Returns the names of the invariants that `change` violates in a healthy cluster.
fn violated_by(delta: Delta<'_>, change: impl FnOnce(&mut Vec<FakeNode>)) -> String {
    CheckedCluster::new().check_after(delta, change)
}

#[test]
fn a_non_linearizable_reply_violates_linearizable_history() {
    let unexplained = ["request 2 (get x) on n1 returned none".to_owned()];
    let delta = Delta {
        unexplained: &unexplained,
        progress_changed: false,
        ..delta(1)
    };
    assert_eq!(violated_by(delta, |_| ()), "linearizable-history");
}

#[test]
fn invariant_names_are_unique() {
    let mut names: Vec<_> = TABLE.iter().map(|invariant| invariant.name).collect();
    names.sort_unstable();
    names.dedup();
    assert_eq!(names.len(), TABLE.len());
}

#[test]
fn a_second_leader_of_a_term_violates_election_safety() {
    let found = violated_by(delta(2), |nodes| nodes[1].role = StateType::Leader);
    assert_eq!(found, "election-safety");
}

#[test]
fn a_leader_that_loses_its_last_entry_violates_append_only() {
    let mut cluster = CheckedCluster::new();
    let append = |nodes: &mut Vec<FakeNode>| nodes[0].log.push((2, "x=2".into()));
    assert_eq!(cluster.check_after(appended(1, 4, 4), append), "");
    cluster.nodes[0].log.pop();
    let found = cluster.checker.check(&cluster.nodes, &delta(1)).remove(0);
    assert_eq!(found.invariant, "leader-append-only");
    let evidence = "ended at index 4 with term 2; now it ends at index 3";
    assert!(found.evidence.contains(evidence), "{found:?}");
}

#[test]
fn different_data_at_the_same_index_and_term_violates_log_matching() {
    let change = |nodes: &mut Vec<FakeNode>| {
        nodes[0].log.push((2, "x=2".into()));
        nodes[1].log.push((2, "x=3".into()));
    };
    assert_eq!(violated_by(appended(2, 4, 4), change), "log-matching");
}

#[test]
fn different_entries_before_the_same_index_and_term_violate_log_matching() {
    let change = |nodes: &mut Vec<FakeNode>| {
        nodes[2].log.extend([(2, "a".into()), (3, "b".into())]);
        nodes[1].log.extend([(1, "a".into()), (3, "b".into())]);
    };
    assert_eq!(violated_by(appended(2, 4, 5), change), "log-matching");
}

#[test]
fn a_new_leader_without_a_committed_entry_violates_leader_completeness() {
    let change = |nodes: &mut Vec<FakeNode>| {
        let node = &mut nodes[1];
        (node.role, node.term, node.committed) = (StateType::Leader, 3, 2);
        node.log[2] = (1, "x=9".into());
    };
    let found = violated_by(delta(2), change);
    assert!(found.contains("leader-completeness"), "{found:?}");
}

#[test]
fn a_commit_that_a_later_leader_lacks_violates_leader_completeness() {
    let mut cluster = CheckedCluster::new();
    let elect = |nodes: &mut Vec<FakeNode>| (nodes[2].role, nodes[2].term) = (StateType::Leader, 3);
    assert_eq!(cluster.check_after(delta(3), elect), "");
    for node in &mut cluster.nodes[..2] {
        node.log.push((2, "late".into()));
        node.stored = 4;
    }
    let found = cluster.check_after(delta(1), |nodes| nodes[0].committed = 4);
    assert_eq!(found, "leader-completeness");
}

#[test]
fn a_different_committed_entry_violates_state_machine_safety() {
    let mut cluster = CheckedCluster::new();
    // Let the checker see a commit index of 2 first, so that the third entry counts as newly
    // committed.
    cluster.check_after(delta(3), |nodes| nodes[2].committed = 2);
    cluster.nodes[2].log[2] = (2, "other".into());
    let found = cluster.check_after(delta(3), |nodes| nodes[2].committed = 3);
    assert_eq!(found, "state-machine-safety");
}

#[test]
fn applying_an_uncommitted_entry_violates_state_machine_safety() {
    let applying = |index, data: &str| {
        let applied = &[Entry {
            term: 2,
            index,
            ..Entry::normal(data)
        }];
        let delta = Delta {
            applied,
            ..delta(2)
        };
        violated_by(delta, |_| ())
    };
    assert_eq!(applying(3, "other"), "state-machine-safety");
    assert_eq!(applying(4, "x=1"), "state-machine-safety");
    assert_eq!(applying(3, "x=1"), "");
}

#[test]
fn applied_above_committed_or_committed_above_last_is_detected() {
    let found = violated_by(delta(2), |nodes| nodes[1].applied = 4);
    assert_eq!(found, "applied-committed-last");
    let found = violated_by(delta(2), |nodes| nodes[1].committed = 4);
    assert_eq!(found, "applied-committed-last");
}

#[test]
fn a_falling_commit_index_is_detected_unless_the_process_restarted() {
    let fall = |nodes: &mut Vec<FakeNode>| (nodes[1].committed, nodes[1].applied) = (1, 1);
    assert_eq!(violated_by(delta(2), fall), "commit-never-falls");

    let mut cluster = CheckedCluster::new();
    assert_eq!(
        cluster.check_after(delta(2), |nodes| nodes[1].up = false),
        ""
    );
    cluster.nodes[1].up = true;
    assert_eq!(cluster.check_after(delta(2), fall), "");
}

#[test]
fn a_match_beyond_the_log_of_the_follower_is_detected_from_both_sides() {
    let forget = |nodes: &mut Vec<FakeNode>| {
        nodes[1].log.truncate(2);
        (nodes[1].committed, nodes[1].stored) = (2, 2);
    };
    assert!(violated_by(delta(2), forget).contains("match-is-held"));
    assert!(violated_by(delta(1), forget).contains("match-is-held"));
}

#[test]
fn a_deposed_leader_may_have_an_outdated_match() {
    let overwrite = |nodes: &mut Vec<FakeNode>| {
        nodes[1].term = 3;
        nodes[1].log.push((3, "x=4".into()));
        nodes[0].log.push((2, "x=5".into()));
        nodes[0].progress[1] = (2, 4, 5);
    };

    assert_eq!(violated_by(appended(2, 4, 4), overwrite), "");
}

#[test]
fn match_equal_to_next_is_detected() {
    let found = violated_by(delta(1), |nodes| nodes[0].progress[2] = (3, 3, 3));
    assert_eq!(found, "match-below-next");
}

#[test]
fn a_committed_entry_lost_from_disks_is_detected_when_no_majority_has_it() {
    let forget = |indexes: &'static [usize]| {
        move |nodes: &mut Vec<FakeNode>| indexes.iter().for_each(|index| nodes[*index].stored = 2)
    };
    assert_eq!(violated_by(delta(2), forget(&[1])), "");
    assert_eq!(
        violated_by(delta(2), forget(&[1, 2])),
        "committed-is-durable"
    );
}

#[test]
fn a_violation_is_reported_once() {
    let [a, b] = ["a", "b"].map(|evidence| Violation {
        invariant: "match-below-next",
        section: "Figure 2",
        evidence: evidence.to_owned(),
    });
    let mut known = Vec::new();
    assert_eq!(add_new_violations(&mut known, vec![a.clone(); 2]).len(), 1);
    assert_eq!(add_new_violations(&mut known, vec![a, b.clone()]), [b]);
    assert_eq!(known.len(), 2);
}

#[test]
fn many_violations_of_one_invariant_do_not_hide_another() {
    let many = |invariant| {
        let violation = |number: usize| Violation {
            invariant,
            section: "5.2",
            evidence: number.to_string(),
        };
        (0..2 * MAX_VIOLATIONS).map(violation).collect()
    };
    let mut known = Vec::new();
    let added = ["log-matching", "election-safety"]
        .map(|invariant| add_new_violations(&mut known, many(invariant)).len());
    assert_eq!(added, [MAX_VIOLATIONS, 1]);
}
