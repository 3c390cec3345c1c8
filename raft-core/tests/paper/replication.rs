//! Sections 5.3 and 5.4 of the paper: log replication and the commit rules.

use crate::cluster::*;
use raft_core::{EntryId, Message, MessageType::*, NONE, ProbeStrategy, Term};

/// Section 5.3: the leader appends a command to its log and sends it to all followers in parallel.
#[test]
fn a_proposal_is_appended_and_sent_to_all_followers() {
    let mut cluster = Cluster::with_leader(3);
    cluster.node_mut(1).propose("x").unwrap();
    assert_eq!(cluster.log_terms(1), [1, 1]);
    let appends = take_messages(cluster.node_mut(1));
    assert_eq!(appends.iter().map(|m| m.to).collect::<Vec<_>>(), [2, 3]);
    for append in appends {
        assert_eq!((append.log_term, append.index, append.commit), (1, 1, 1));
        assert_eq!(append.entries[0].data.as_slice(), b"x");
    }
}

/// Section 5.3: an entry is committed when a majority has it.
#[test]
fn an_entry_is_committed_once_a_majority_has_it() {
    for (size, acks, committed) in [(1, 0, 2), (3, 0, 1), (3, 1, 2), (5, 1, 1), (5, 2, 2)] {
        let mut cluster = Cluster::with_leader(size);
        cluster.node_mut(1).propose("x").unwrap();
        take_messages(cluster.node_mut(1));
        for from in 2..2 + acks {
            cluster.step(ack(from, 2));
        }
        assert_eq!(cluster.committed(1), committed, "{acks} of {size}");
    }
}

/// Section 5.3: committed entries are applied in log order.
#[test]
fn all_nodes_apply_committed_entries_in_log_order() {
    let mut cluster = Cluster::with_leader(3);
    let commands = ["a", "b", "c"];
    commands.iter().for_each(|data| cluster.propose(1, data));
    assert!((1..=3).all(|id| cluster.applied_data(id) == commands));
}

/// Section 5.3: the consistency check rejects entries if the previous entry does not match.
#[test]
fn a_follower_rejects_an_append_whose_previous_entry_does_not_match() {
    for (prev, accepted) in [
        (id(1, 1), true),
        (id(2, 2), true),
        (id(1, 2), false),
        (id(2, 1), false),
        (id(2, 3), false),
    ] {
        let mut cluster = Cluster::with_logs(&[&[1, 2], &[], &[]], |_| ());
        let response = cluster
            .step_and_take_messages(append(2, 1, 2, prev, &[]))
            .remove(0);
        assert_eq!(!response.reject, accepted, "after {prev:?}");
        assert_eq!(response.index, prev.index);
    }
}

/// Section 5.3: a follower keeps the entries that match the leader's and overwrites those that
/// conflict.
#[test]
fn conflicting_entries_are_overwritten_and_matching_ones_stay() {
    type Case<'a> = (&'a [Term], u64, &'a [Term], &'a [Term]);
    let cases: [Case<'_>; 5] = [
        (&[1, 2, 2], 0, &[3], &[3]),
        (&[1, 2, 2], 1, &[3, 3], &[1, 3, 3]),
        (&[1, 2, 2], 3, &[3], &[1, 2, 2, 3]),
        (&[1, 2, 2], 1, &[2], &[1, 2, 2]),
        (&[1, 2, 2], 1, &[2, 2, 3], &[1, 2, 2, 3]),
    ];
    for (log, prev, new, expected) in cases {
        let mut cluster = Cluster::with_logs(&[log, &[], &[]], |_| ());
        let prev_term = prev.checked_sub(1).map_or(0, |at| log[at as usize]);
        cluster.step(append(2, 1, 3, id(prev_term, prev), new));
        assert_eq!(cluster.log_terms(1), expected, "{log:?} after {prev}");
    }
}

/// The logs of Figure 7, with the leader's first.
const FIGURE_7: [&[Term]; 7] = [
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6],
    &[1, 1, 1, 4],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
    &[1, 1, 1, 4, 4, 4, 4],
    &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
];

/// Section 5.3: the leader brings every log into agreement with its own. With hints, that takes one
/// rejection per conflicting term instead of one per entry.
#[test]
fn every_follower_of_figure_7_ends_with_the_leaders_log() {
    let mut rejections = Vec::new();
    for strategy in ProbeStrategy::ALL {
        let mut cluster = Cluster::with_logs(&FIGURE_7, |config| config.probe_strategy = strategy);
        // Node 5 is in term 7 and would reject a vote request for any term before 8.
        cluster.step(message(MsgHeartbeat, 5, 1, 7));
        cluster.elect(1);
        for follower in 2..=7 {
            assert_eq!(
                cluster.log_terms(follower),
                cluster.log_terms(1),
                "{strategy} {follower}"
            );
        }
        assert_eq!(cluster.log_terms(1).last(), Some(&8));
        let rejected = |m: &Message| m.msg_type == MsgAppResp && m.reject;
        rejections.push(cluster.count_delivered(rejected));
    }
    assert_eq!(rejections, [19, 12, 4]);
}

/// Section 5.4.1: a node denies its vote if its own log is more up to date than the candidate's.
#[test]
fn a_vote_needs_a_log_that_is_at_least_as_up_to_date() {
    let cases: [(&[Term], EntryId, bool); 7] = [
        (&[1, 2], id(2, 2), true),
        (&[1, 2], id(2, 3), true),
        (&[1, 2], id(2, 1), false),
        (&[1, 2], id(1, 9), false),
        (&[1, 2], id(3, 1), true),
        (&[], id(0, 0), true),
        (&[1], id(0, 0), false),
    ];
    for (log, last, granted) in cases {
        let mut cluster = Cluster::with_logs(&[log, &[], &[]], |_| ());
        let mut request = message(MsgVote, 2, 1, 5);
        (request.log_term, request.index) = (last.term, last.index);
        let response = cluster.step_and_take_messages(request).remove(0);
        assert_eq!(
            (response.term, !response.reject),
            (5, granted),
            "{log:?} asked by {last:?}"
        );
        assert_eq!(
            cluster.node(1).raft().vote(),
            if granted { 2 } else { NONE }
        );
    }
}

/// Section 5.4.2, Figure 8: replicas are counted for entries of the leader's own term only.
#[test]
fn an_entry_of_an_earlier_term_commits_only_with_an_entry_of_the_current_term() {
    let logs: [&[Term]; 5] = [&[1, 2], &[1, 2], &[1], &[1], &[1, 3]];
    // Send one entry per message, or the leader's no-op entry would arrive with the older one.
    let mut cluster = Cluster::with_logs(&logs, |config| config.max_size_per_msg = 0);
    cluster.step(message(MsgHeartbeat, 5, 1, 3));
    cluster.isolated.extend([4, 5]);
    cluster.node_mut(1).campaign().unwrap();
    let mut committed_with = Vec::new();
    while cluster.round() {
        let logs = [1, 2, 3, 4, 5].map(|id| cluster.log_terms(id));
        let holders = |term| logs.iter().filter(|log| log.contains(&term)).count();
        assert!(holders(4) >= 3 || cluster.committed(1) == 0, "{logs:?}");
        committed_with.push((holders(2), cluster.committed(1)));
    }
    assert!(
        committed_with.contains(&(3, 0)),
        "the entry of term 2 was never on a majority while uncommitted"
    );
    assert_eq!(committed_with.last(), Some(&(3, 3)));
}
