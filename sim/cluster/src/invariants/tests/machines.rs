//! Tests the invariants with joint configurations, snapshots, lost disks and added nodes.
use super::*;

#[test]
fn a_commit_needs_the_disks_of_a_majority_of_each_half() {
    let commit = |incoming: &[NodeId], outgoing: &[NodeId], disks: &[NodeId]| {
        violated_by(delta(1), |nodes| {
            for (id, node) in (1..).zip(nodes) {
                node.log.push((2, "x=2".into()));
                node.stored = 3 + usize::from(disks.contains(&id));
                node.committed = 4;
                node.voters = (incoming.to_vec(), outgoing.to_vec());
            }
        })
    };
    let broken = "committed-is-durable";
    assert_eq!(
        commit(&[1, 2, 3], &[], &[]),
        broken,
        "no node persisted the entry"
    );
    assert_eq!(commit(&[1, 2, 3], &[3], &[1, 2]), broken, "outgoing half");
    assert_eq!(commit(&[1, 2, 3], &[3], &[3]), broken, "incoming half");
    assert_eq!(commit(&[1, 2, 3], &[3], &[1, 3]), "");
    assert_eq!(commit(&[1], &[], &[1]), "");
    assert_eq!(
        commit(&[1, 8, 9], &[], &[1]),
        broken,
        "nodes 8 and 9 do not exist"
    );
}

#[test]
fn entries_in_a_snapshot_count_as_stored_and_matching() {
    let compact = |nodes: &mut Vec<FakeNode>| {
        for node in &mut nodes[1..] {
            (node.snapshot, node.stored) = (3, 0);
        }
    };
    for node in 1..=3 {
        assert_eq!(violated_by(delta(node), compact), "", "n{node}");
    }
    let elect = |nodes: &mut Vec<FakeNode>| {
        compact(nodes);
        (nodes[1].role, nodes[1].term) = (StateType::Leader, 3);
    };
    assert_eq!(violated_by(delta(2), elect), "");
}

#[test]
fn a_match_beyond_a_snapshot_is_detected() {
    let install = |nodes: &mut Vec<FakeNode>| {
        nodes[1].snapshot = 2;
        nodes[1].log.truncate(2);
        (nodes[1].committed, nodes[1].stored) = (2, 2);
    };
    assert!(violated_by(delta(1), install).contains("match-is-held"));
}

#[test]
fn a_snapshot_of_uncommitted_entries_violates_state_machine_safety() {
    let with = |installed| Delta {
        installed: Some(installed),
        ..delta(2)
    };
    assert_eq!(violated_by(with((3, 2)), |_| ()), "");
    for installed in [(3, 1), (4, 2)] {
        let found = violated_by(with(installed), |_| ());
        assert_eq!(found, "state-machine-safety");
    }
}

#[test]
fn compaction_by_a_leader_does_not_violate_append_only() {
    let compact = |nodes: &mut Vec<FakeNode>| nodes[0].snapshot = 3;
    assert_eq!(violated_by(delta(1), compact), "");
}

#[test]
fn logs_are_compared_only_where_neither_is_compacted() {
    let change = |nodes: &mut Vec<FakeNode>| {
        for node in nodes.iter_mut() {
            node.log.push((2, "x=2".into()));
        }
        nodes[2].snapshot = 3;
    };
    assert_eq!(violated_by(appended(2, 4, 4), change), "");
}

#[test]
fn a_node_that_lost_its_disk_is_exempt_from_durability_checks() {
    let mut cluster = CheckedCluster::new();
    for node in [2, 3] {
        cluster.checker.record_lost_disk(node);
        let fake = &mut cluster.nodes[node as usize - 1];
        fake.log.clear();
        (fake.up, fake.term, fake.stored) = (false, 0, 0);
        (fake.committed, fake.applied) = (0, 0);
        assert_eq!(cluster.check_after(delta(node), |_| ()), "");
    }
    let found = cluster.check_after(delta(2), |nodes| {
        (nodes[1].up, nodes[1].role, nodes[1].term) = (true, StateType::Leader, 3);
    });
    assert_eq!(
        found, "leader-completeness",
        "the other invariants are still checked"
    );
}

#[test]
fn a_node_that_joins_late_is_checked_from_its_first_step_on() {
    let found = violated_by(delta(4), |nodes| {
        nodes.push(nodes[1].clone());
        nodes[3].applied = 4;
    });
    assert_eq!(found, "applied-committed-last");
}
