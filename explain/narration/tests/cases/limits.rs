//! Tests that a limit or an exception is told when it decides the outcome, and only then.

use crate::requests::{assert_narrates, transcript};
use narration::format::Depth;
use narration::i18n::Locale;

/// Checks the English narration of a script, and that every other one can be rendered.
#[track_caller]
fn check(source: &str, expected: &[&str], absent: &[&str]) {
    assert_narrates(source, expected, absent);
    for depth in Depth::ALL {
        transcript(source, Locale::ZH, depth);
    }
}

#[test]
fn ack_below_pending_snapshot() {
    check(
        include_str!("limits/ack-below-pending-snapshot.raft"),
        &["acknowledgement of index 2 makes the snapshot at index 4 unnecessary"],
        &["membership has changed"],
    );
}

#[test]
fn append_at_snapshot_boundary() {
    check(
        include_str!("limits/append-at-snapshot-boundary.raft"),
        &["from its snapshot at index 2. Its log has no entries."],
        &[],
    );
}

#[test]
fn commit_capped_by_last_new_entry() {
    check(
        include_str!("limits/commit-capped-by-last-new-entry.raft"),
        &["n3 commits only up to index 4, because the message ends there"],
        &[],
    );
}

#[test]
fn commit_lag_after_lost_acks() {
    check(
        include_str!("limits/commit-lag-after-lost-acks.raft"),
        &["carries commit index 1, not 3.", "acknowledgement only up to index 1"],
        &[],
    );
}

#[test]
fn committed_twice_across_change() {
    check(
        include_str!("limits/committed-twice-across-change.raft"),
        &["n1 has not marked entry 3 as committed yet, and now needs this new quorum"],
        &[],
    );
}

#[test]
fn compaction_in_two_lines() {
    check(
        include_str!("limits/compaction-in-two-lines.raft"),
        &["n1 compacts its log and discards entries 1–3."],
        &["discards entry 1.", "discards entries 2–3"],
    );
}

#[test]
fn new_leader_inherits_change() {
    check(
        include_str!("limits/new-leader-inherits-change.raft"),
        &["the no-op entry of term 2 (index 4)"],
        &[],
    );
}

#[test]
fn promoted_learner_does_not_know() {
    check(
        include_str!("limits/promoted-learner-does-not-know.raft"),
        &["n4 is a learner in its own configuration", "n3 counts n4 as a voter."],
        &[],
    );
}

#[test]
fn removed_node_leads_after_restart() {
    check(
        include_str!("limits/removed-node-leads-after-restart.raft"),
        &["Its configuration now has the voters n1, n2, n3.", "so it can start an election"],
        &[],
    );
}

#[test]
fn same_id_joins_again() {
    check(
        include_str!("limits/same-id-joins-again.raft"),
        &["Every committed entry is still on a quorum: n1, n2."],
        &[],
    );
}

#[test]
fn shrink_to_one_then_restart() {
    check(
        include_str!("limits/shrink-to-one-then-restart.raft"),
        &["Its configuration now has the voters n1, n2.", "n1 is a voter again"],
        &[],
    );
}

#[test]
fn snapshot_blames_membership() {
    check(
        include_str!("limits/snapshot-blames-membership.raft"),
        &["n1 sends a snapshot"],
        &["membership"],
    );
}

#[test]
fn snapshot_delivered_not_stored() {
    check(
        include_str!("limits/snapshot-delivered-not-stored.raft"),
        &["n1 queued this message earlier, before it fell back to a snapshot."],
        &[],
    );
}

#[test]
fn stale_rejection_during_snapshot() {
    check(
        include_str!("limits/stale-rejection-during-snapshot.raft"),
        &["n1 has fallen back to a snapshot since then"],
        &["probing index 4"],
    );
}

#[test]
fn transfer_to_node_with_unapplied_change() {
    check(
        include_str!("limits/transfer-to-node-with-unapplied-change.raft"),
        &["n1 starts at index 1. n4’s log is empty."],
        &["might match"],
    );
}

#[test]
fn two_no_ops_at_index_1() {
    check(
        include_str!("limits/two-no-ops-at-index-1.raft"),
        &["n1 discards the no-op entry (term 1)"],
        &["previous entry matched"],
    );
}

#[test]
fn uncommitted_write_survives_restart() {
    check(
        include_str!("limits/uncommitted-write-survives-restart.raft"),
        &["a=1 is committed after all, as entry 2"],
        &[],
    );
}
