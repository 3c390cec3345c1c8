//! Edge cases of replication, where ports of etcd's raft tend to differ from it.

use crate::cluster::*;
use raft_core::{
    Config, DropReason, Entry, EntryType, Error, LOCAL_APPEND_THREAD, LOCAL_APPLY_THREAD, Message,
    MessageType::*, NO_LIMIT, ProbeStrategy, ProgressState, RawNode, Storage,
};

/// Returns node 1 of a new three-node cluster.
fn follower(configure: impl Fn(&mut Config)) -> Node {
    Cluster::with_config(3, configure).nodes.remove(&1).unwrap()
}

/// Returns a newly elected leader of three nodes that has persisted its no-op entry but has
/// received no acknowledgements.
fn leader(configure: impl Fn(&mut Config)) -> Node {
    let mut node = follower(configure);
    node.campaign().unwrap();
    take_messages(&mut node);
    node.step(message(MsgVoteResp, 2, 1, 1)).unwrap();
    take_messages(&mut node);
    assert_eq!(node.raft().lead(), 1);
    node
}

/// Returns a `MsgAppResp` to node 1 that rejects previous index `index` with `hint`.
fn rejection(from: u64, index: u64, hint: raft_core::EntryId) -> Message {
    Message {
        reject: true,
        reject_hint: hint.index,
        log_term: hint.term,
        ..ack(from, index)
    }
}

fn heartbeat_response(from: u64) -> Message {
    message(MsgHeartbeatResp, from, 1, 1)
}

/// Proposes `count` entries of one byte each.
fn propose(node: &mut Node, count: usize) {
    (0..count).for_each(|_| node.propose("x").unwrap());
}

/// Handles the pending `Ready` and returns the number of entries in each message to node 2.
fn take_entry_counts_to_node_2(node: &mut Node) -> Vec<usize> {
    let to_2 = take_messages(node).into_iter().filter(|m| m.to == 2);
    to_2.map(|m| m.entries.len()).collect()
}

#[test]
fn a_single_node_commits_only_persisted_entries() {
    let mut node = Cluster::new(1).nodes.remove(&1).unwrap();
    node.campaign().unwrap();
    let ready = node.ready();
    node.advance(ready);
    let ready = node.ready();
    assert_eq!(
        node.raft().log().committed(),
        0,
        "the entry is being stored"
    );
    node.storage_mut().append(&ready.entries).unwrap();
    node.advance(ready);
    assert_eq!(node.raft().log().committed(), 1);
}

#[test]
fn the_rejection_hint_depends_on_the_probe_strategy() {
    for (strategy, log, hint) in [
        (ProbeStrategy::Decrement, [1, 1, 3, 3, 3], id(0, 0)),
        (ProbeStrategy::LastIndex, [1, 1, 3, 3, 3], id(0, 5)),
        (ProbeStrategy::TermHint, [1, 1, 3, 3, 3], id(1, 2)),
        // The hint is never after the rejected index.
        (ProbeStrategy::TermHint, [1, 1, 1, 1, 1], id(1, 4)),
    ] {
        let configure = |config: &mut Config| config.probe_strategy = strategy;
        let mut cluster = Cluster::with_logs(&[&log, &[], &[]], configure);
        let response = cluster
            .step_and_take_messages(append(2, 1, 4, id(2, 4), &[]))
            .remove(0);
        assert_eq!((response.reject, response.index), (true, 4));
        assert_eq!(id(response.log_term, response.reject_hint), hint);
    }
}

#[test]
fn an_append_before_the_commit_index_acknowledges_the_commit_index() {
    let mut cluster = Cluster::new(3);
    cluster.step_and_take_messages(with_commit(2, append(2, 1, 1, id(0, 0), &[1, 1, 1])));
    let response = cluster
        .step_and_take_messages(append(2, 1, 1, id(9, 1), &[]))
        .remove(0);
    assert_eq!((response.reject, response.index), (false, 2));
}

#[test]
fn a_stale_rejection_of_a_probe_is_ignored() {
    let mut node = leader(|_| ());
    assert_eq!(progress(&node, 2).next, 1);
    propose(&mut node, 3);
    node.step(ack(2, 4)).unwrap();
    node.report_unreachable(2);
    let before = progress(&node, 2).clone();
    node.step(rejection(2, 2, id(1, 1))).unwrap();
    assert_eq!(progress(&node, 2), &before);
}

#[test]
fn equal_entries_that_are_resent_are_shared() {
    let mut node = leader(|_| ());
    propose(&mut node, 3);
    take_messages(&mut node);
    for from in [2, 3, 2] {
        node.step(heartbeat_response(from)).unwrap();
    }
    propose(&mut node, 1);
    node.step(heartbeat_response(2)).unwrap();
    let mut to_2 = take_messages(&mut node);
    to_2.retain(|m| m.to == 2);
    let counts: Vec<_> = to_2.iter().map(|m| m.entries.len()).collect();
    assert_eq!(counts, [4, 4, 5]);
    assert_eq!(to_2[0].entries.as_ptr(), to_2[1].entries.as_ptr());
    node.step(heartbeat_response(2)).unwrap();
    let in_next_ready = take_messages(&mut node).pop().unwrap();
    assert_eq!(in_next_ready.entries.as_ptr(), to_2[2].entries.as_ptr());
}

#[test]
fn a_rejection_while_replicating_probes_from_the_match_index() {
    let mut node = leader(|_| ());
    node.step(ack(2, 1)).unwrap();
    propose(&mut node, 4);
    assert_eq!(progress(&node, 2).next, 6);
    node.step(rejection(2, 5, id(1, 3))).unwrap();
    let progress = progress(&node, 2);
    assert_eq!(
        (progress.state, progress.matched, progress.next),
        (ProgressState::Probe, 1, 2)
    );
}

#[test]
fn a_full_window_lets_one_empty_append_through_per_heartbeat() {
    let mut node = leader(|config| config.max_inflight_msgs = 2);
    node.step(ack(2, 1)).unwrap();
    take_messages(&mut node);
    propose(&mut node, 3);
    assert_eq!(take_entry_counts_to_node_2(&mut node), [1, 1]);
    assert!(progress(&node, 2).is_paused());
    node.step(heartbeat_response(2)).unwrap();
    assert_eq!(take_entry_counts_to_node_2(&mut node), [0]);
    assert_eq!(
        progress(&node, 2).inflights.count(),
        2,
        "a heartbeat response frees no slot"
    );
    assert!(progress(&node, 2).is_paused());
    node.step(ack(2, 2)).unwrap();
    assert_eq!(take_entry_counts_to_node_2(&mut node), [1]);
}

#[test]
fn the_byte_limit_of_the_window_pauses_too() {
    let limits = |config: &mut Config| {
        config.max_size_per_msg = 10;
        config.max_inflight_bytes = 10;
    };
    let mut node = leader(limits);
    node.step(ack(2, 1)).unwrap();
    for _ in 0..3 {
        node.propose(vec![b'x'; 6]).unwrap();
    }
    let inflights = &progress(&node, 2).inflights;
    assert_eq!(
        (inflights.count(), inflights.bytes(), inflights.full()),
        (2, 12, true)
    );
}

#[test]
fn an_ack_triggers_an_append_only_if_the_commit_index_is_new() {
    let mut node = leader(|_| ());
    node.step(ack(2, 1)).unwrap();
    node.step(ack(3, 1)).unwrap();
    take_messages(&mut node);
    propose(&mut node, 1);
    take_messages(&mut node);
    node.step(ack(2, 2)).unwrap();
    assert_eq!(
        take_messages(&mut node).len(),
        2,
        "the commit index advanced, so both followers are sent it"
    );
    node.step(ack(3, 2)).unwrap();
    assert_eq!(
        take_messages(&mut node),
        [],
        "node 3 has been sent the commit index already"
    );
}

#[test]
fn a_caught_up_follower_in_probe_returns_to_replicate() {
    let mut node = leader(|_| ());
    node.step(ack(2, 1)).unwrap();
    take_messages(&mut node);
    node.report_unreachable(2);
    assert_eq!(progress(&node, 2).state, ProgressState::Probe);
    node.step(heartbeat_response(2)).unwrap();
    let probe = take_messages(&mut node);
    assert_eq!((probe[0].msg_type, probe[0].entries.len()), (MsgApp, 0));
    node.step(ack(2, 1)).unwrap();
    assert_eq!(progress(&node, 2).state, ProgressState::Replicate);
}

#[test]
fn appends_respect_the_size_limit_but_carry_at_least_one_entry() {
    // An entry with a small term and index takes 4 bytes. Data adds 2 bytes plus its length.
    for (limit, counts) in [(0, vec![1, 1, 1]), (14, vec![2, 1]), (NO_LIMIT, vec![3])] {
        let mut node = leader(|config| config.max_size_per_msg = limit);
        propose(&mut node, 2);
        take_messages(&mut node);
        node.step(ack(2, 0)).unwrap();
        assert_eq!(
            take_entry_counts_to_node_2(&mut node),
            counts,
            "limit {limit}"
        );
    }
}

#[test]
fn sizes_are_those_of_the_protobuf_encoding() {
    let with_position = |entry: Entry| Entry {
        term: 1,
        index: 1,
        ..entry
    };
    assert_eq!(with_position(Entry::default()).encoded_size(), 4);
    assert_eq!(with_position(Entry::normal("")).encoded_size(), 6);
    assert_eq!(with_position(Entry::normal("abc")).encoded_size(), 9);
    assert_eq!(
        with_position(Entry::with_type(EntryType::EntryNormal, "abc")).encoded_size(),
        11
    );
    let large = Entry {
        term: 200,
        index: 20_000,
        ..Entry::normal(vec![0; 200])
    };
    assert_eq!(large.encoded_size(), 3 + 4 + 203);
    assert_eq!(
        (large.payload_size(), Entry::default().payload_size()),
        (200, 0)
    );
}

#[test]
fn committed_entries_that_did_not_fit_wait_for_the_apply_response() {
    let storage = storage_with_log(2, &entries(&[1, 1, 1]), 3);
    let config = Config {
        async_storage_writes: true,
        max_committed_size_per_ready: 11,
        ..config(1)
    };
    let mut node = RawNode::new(config, storage).unwrap();
    let work = node.ready();
    assert_eq!(
        work.committed_entries.len(),
        2,
        "two of 4 bytes fit, the third would not"
    );
    assert!(
        !node.has_ready(),
        "the third waits although less than the limit is outstanding"
    );
    let [response] = &work.messages[0].responses[..] else {
        panic!("expected exactly one response")
    };
    node.step(response.clone()).unwrap();
    assert_eq!(node.ready().committed_entries[0].index, 3);
}

#[test]
fn the_uncommitted_quota_lets_one_proposal_through_whatever_its_size() {
    let mut node = leader(|config| config.max_uncommitted_entries_size = 10);
    node.propose(vec![b'x'; 100]).unwrap();
    assert_eq!(
        node.propose("y").unwrap_err().to_string(),
        "raft proposal dropped"
    );
    node.propose("")
        .expect("an empty proposal is never dropped");
    take_messages(&mut node);
    node.step(ack(2, 3)).unwrap();
    take_messages(&mut node);
    assert_eq!(node.raft().uncommitted_size(), 0);
    node.propose("y").unwrap();
}

#[test]
fn no_snapshot_is_sent_to_a_peer_that_may_be_down() {
    let mut node = leader(|_| ());
    propose(&mut node, 2);
    take_messages(&mut node);
    node.step(ack(2, 3)).unwrap();
    take_messages(&mut node);
    let metadata = node.snapshot_metadata(3).unwrap();
    node.storage_mut().create_snapshot(metadata, "").unwrap();
    node.storage_mut().compact(3).unwrap();
    node.propose("x").unwrap();
    let snapshots = |node: &mut Node| {
        take_messages(node)
            .iter()
            .filter(|m| m.msg_type == MsgSnap && m.to == 3)
            .count()
    };
    assert_eq!(snapshots(&mut node), 0, "node 3 never responded");
    node.step(heartbeat_response(3)).unwrap();
    assert_eq!(snapshots(&mut node), 1);
    assert_eq!(progress(&node, 3).pending_snapshot, 3);
    node.report_snapshot(3, raft_core::SnapshotStatus::Failure);
    let progress = progress(&node, 3);
    assert_eq!((progress.state, progress.next), (ProgressState::Probe, 1));
    assert!(progress.is_paused(), "the next heartbeat is awaited");
}

/// Takes the node's `Ready` and returns its message to the append thread. The rest of the `Ready`
/// is discarded.
fn take_storage_append(node: &mut Node) -> Message {
    let messages = node.ready().messages;
    let to_append = |m: &Message| m.to == LOCAL_APPEND_THREAD;
    messages
        .into_iter()
        .find(to_append)
        .expect("the Ready has a message for the append thread")
}

#[test]
fn acknowledgements_and_rejections_both_wait_for_the_write() {
    let mut node = follower(|config| config.async_storage_writes = true);
    node.step(append(2, 1, 1, id(0, 0), &[1])).unwrap();
    node.step(append(2, 1, 1, id(1, 7), &[])).unwrap();
    let ready = node.ready();
    assert_eq!(ready.messages.len(), 1, "nothing goes to node 2 directly");
    let types: Vec<_> = ready.messages[0]
        .responses
        .iter()
        .map(|m| (m.msg_type, m.reject))
        .collect();
    let stored = (MsgStorageAppendResp, false);
    assert_eq!(types, [(MsgAppResp, false), (MsgAppResp, true), stored]);
}

#[test]
fn with_async_writes_entries_are_applied_only_after_they_are_persisted() {
    let mut node = follower(|config| config.async_storage_writes = true);
    let request = append(2, 1, 1, id(0, 0), &[1, 1]);
    node.step(with_commit(2, request)).unwrap();
    let ready = node.ready();
    assert!(ready.committed_entries.is_empty());
    let work = &ready.messages[0];
    node.storage_mut().append(&work.entries).unwrap();
    for response in work.responses.iter().filter(|m| m.to == 1) {
        node.step(response.clone()).unwrap();
    }
    let ready = node.ready();
    assert_eq!(ready.committed_entries.len(), 2);
    assert_eq!(ready.messages[0].to, LOCAL_APPLY_THREAD);
}

#[test]
fn a_report_of_an_earlier_term_does_not_make_entries_stable() {
    let mut node = follower(|config| config.async_storage_writes = true);
    node.step(append(2, 1, 1, id(0, 0), &[1])).unwrap();
    let first = take_storage_append(&mut node);
    node.step(message(MsgHeartbeat, 3, 1, 2)).unwrap();
    let second = take_storage_append(&mut node);
    node.storage_mut().append(&first.entries).unwrap();
    let report = |work: &Message| work.responses.last().unwrap().clone();
    node.step(report(&first)).unwrap();
    assert_eq!(node.raft().log().unstable().entries().len(), 1);
    assert!(
        second.entries.is_empty(),
        "the second write carries no entry"
    );
    node.step(report(&second)).unwrap();
    assert!(
        node.raft().log().unstable().entries().is_empty(),
        "the second response also acknowledges the first write"
    );
    assert_eq!(node.storage().last_index(), Ok(1));
}

#[test]
fn entries_being_written_are_not_written_again_unless_they_are_replaced() {
    let mut node = follower(|config| config.async_storage_writes = true);
    node.step(append(2, 1, 1, id(0, 0), &[1, 1, 1])).unwrap();
    assert_eq!(take_storage_append(&mut node).entries.len(), 3);
    node.step(append(3, 1, 2, id(1, 1), &[2, 2])).unwrap();
    let rewritten: Vec<_> = take_storage_append(&mut node)
        .entries
        .iter()
        .map(Entry::id)
        .collect();
    assert_eq!(rewritten, [id(2, 2), id(2, 3)]);
}

#[test]
fn a_dropped_proposal_reports_its_reason() {
    let reason = |node: &mut Node| match node.propose("y") {
        Err(Error::ProposalDropped(reason)) => reason,
        other => panic!("{other:?}"),
    };
    assert_eq!(reason(&mut follower(|_| ())), DropReason::NoLeader);
    let mut node = leader(|config| config.max_uncommitted_entries_size = 1);
    node.propose("x").unwrap();
    assert_eq!(reason(&mut node), DropReason::QuotaUsedUp);
    node.transfer_leader(2);
    assert_eq!(reason(&mut node), DropReason::Transfer { to: 2 });
    let mut cluster = Cluster::with_config(3, |config| config.disable_proposal_forwarding = true);
    cluster.elect(1);
    let lead = 1;
    assert_eq!(
        reason(cluster.node_mut(2)),
        DropReason::NotForwarding { lead }
    );
}

#[test]
fn all_entries_are_applied_with_a_size_limit_of_zero() {
    let mut cluster = Cluster::with_config(3, |config| config.max_size_per_msg = 0);
    cluster.elect(1);
    (0..5).for_each(|_| cluster.propose(1, "x"));
    for id in 1..=3 {
        assert_eq!(cluster.applied_data(id).len(), 5, "node {id}");
    }
}

/// Only a node's own storage threads can know what is on its disk.
#[test]
fn forged_storage_responses_are_rejected() {
    for async_storage_writes in [false, true] {
        let mut node = follower(|config| config.async_storage_writes = async_storage_writes);
        node.step(append(2, 1, 1, id(0, 0), &[1, 1])).unwrap();
        let ready = node.ready();
        let forged = |from, msg_type, index| Message {
            log_term: 1,
            index,
            ..message(msg_type, from, 1, 1)
        };
        for forgery in [
            forged(LOCAL_APPEND_THREAD, MsgStorageAppendResp, 1),
            forged(LOCAL_APPLY_THREAD, MsgHup, 0),
            forged(1, MsgAppResp, 9),
            forged(1, MsgVoteResp, 0),
        ] {
            assert!(node.step(forgery.clone()).is_err(), "{forgery:?}");
        }
        assert_eq!(node.raft().log().unstable().entries().len(), 2);
        if async_storage_writes {
            let task = &ready.messages[0];
            node.storage_mut().append(&task.entries).unwrap();
            let responses = task.responses.iter().filter(|m| m.to == 1);
            responses.for_each(|response| node.step(response.clone()).unwrap());
            assert_eq!(node.raft().log().unstable().entries().len(), 0);
        }
    }
}
