//! Tests that reports are in causal order, are not repeated, and say how a wait or a loss ends.

use crate::requests::{assert_narrates, transcript};
use narration::format::Depth;
use narration::i18n::Locale;

/// Makes n1 the leader in term 1 and commits its no-op entry.
const ELECTED: &str = "campaign 1\nrun until quiet";

/// Three nodes without a clock, in which n1 is the leader in term 1.
const MANUAL: &str = "cluster nodes=3 clock=off\ncampaign 1\nstabilize";

#[test]
fn the_reports_after_the_headline_follow_their_events() {
    assert_narrates(
        &format!("{MANUAL}\npause 3\npropose 1 x=1\nstabilize\nresume 3"),
        &["n3 resumes", "n3 appends x=1", "n3 learns that x=1 is committed"],
        &[],
    );
}

#[test]
fn a_leader_steps_down_before_it_votes() {
    assert_narrates(
        &format!("{MANUAL}\npause 1\ncampaign 2\nstabilize\nresume 1"),
        &["n1 resumes", "n1 steps down", "n1 votes for n2", "n1 appends"],
        &[],
    );
}

#[test]
fn a_lost_entry_is_reported_once_for_a_node() {
    let text = transcript(
        &format!(
            "cluster nodes=3 rules-off=up-to-date-vote\n{ELECTED}
        isolate 3\nput 1 x=1\nrun 300ms\ncrash 1\nheal\ncampaign 3\nrun 1s"
        ),
        Locale::EN,
        Depth::Etcd,
    );
    for report in [
        "x=1 succeeded, but n3 has",
        "n3 applies the no-op entry of term 2 to its state machine in place of x=1.",
    ] {
        assert_eq!(text.matches(report).count(), 1, "{report}:\n{text}");
    }
}

#[test]
fn a_probe_is_not_also_reported_as_a_send() {
    assert_narrates(
        "cluster nodes=3 clock=off\ndisk 1 1: 1:a=1\ndisk 2 1: 1:a=1\ndisk 3 1:
        campaign 1\nstabilize",
        &["n1 sends MsgApp to n3 with Index 2", "n1 sends the no-op entry of term 2 to n2."],
        &["to n2, n3."],
    );
}

#[test]
fn a_rejection_says_that_it_waits_for_a_stalled_disk() {
    let script = |fault| {
        format!(
            "cluster nodes=3 async-writes=true\ndisk 1 1: 1:a=1\ndisk 2 1: 1:a=1\ndisk 3 1:
            {fault}\ncampaign 1\nrun 600ms"
        )
    };
    let waits = "it is queued behind a write to its stalled disk.";
    assert_narrates(&script("stall-disk 3 on"), &["n3 rejects", waits], &[]);
    assert_narrates(&script(""), &["n3 rejects"], &[waits]);
}

#[test]
fn ticks_stop_only_in_a_synchronous_write() {
    let script = |options| {
        format!(
            "cluster nodes=3 checkquorum=true {options}\n{ELECTED}
            stall-disk 1 on\nput 1 x=1\nisolate 1\nrun 3s"
        )
    };
    let expected = [
        "it sends no messages and its ticks stop.",
        "n1 has not learned that yet. n1’s ticks have stopped",
        "never checks whether it still has a quorum.",
    ];
    assert_narrates(&script(""), &expected, &[]);
    assert_narrates(
        &script("async-writes=true"),
        &["n1 steps down"],
        &["ticks stop", "ticks have stopped"],
    );
}

#[test]
fn a_crash_loses_a_snapshot_until_it_is_persisted() {
    let script = |fault| {
        format!(
            "cluster nodes=3 snapshots=3/0\n{ELECTED}
            isolate 3\npropose 1 a=1\npropose 1 b=1\npropose 1 c=1\nrun 500ms
            heal\n{fault}\nrun 1s\ncrash 3"
        )
    };
    let (restores, loses) = ("n3 replaces its log", "It loses the snapshot at index");
    assert_narrates(&script("stall-disk 3 on"), &[restores, loses], &["n3 installs"]);
    assert_narrates(&script(""), &[restores, "n3 installs"], &[loses]);
}

#[test]
fn a_read_in_the_queue_of_a_paused_leader_has_an_outcome() {
    let (read, election) = ("get 2 x\nstabilize", "campaign 3\nstabilize");
    let write = "propose 2 x=1\nstabilize";
    for (queued, outcome) in [
        (
            [read, election],
            "n1 steps down before a quorum confirms its leadership for this read. It discards \
             the read without a response.",
        ),
        ([read, write], "The read waits for a heartbeat round"),
    ] {
        assert_narrates(
            &format!("{MANUAL}\npause 1\n{}\nresume 1", queued.join("\n")),
            &[&format!("n1 receives n2’s request for a read index. {outcome}")],
            &[],
        );
    }
}

#[test]
fn a_node_that_forgot_its_leader_follows_it_again() {
    let text = transcript(
        &format!("cluster nodes=3\n{ELECTED}\nforget-leader 2\nrun 500ms"),
        Locale::EN,
        Depth::Etcd,
    );
    let report = "n2 follows n1 in term 1. It had forgotten its leader, and learns from this";
    assert_eq!(text.matches(report).count(), 1, "{text}");
    assert_narrates(
        &format!(
            "cluster nodes=3 checkquorum=true lease-reads=true\n{ELECTED}
            forget-leader 2\nrun 500ms"
        ),
        &[],
        &["had forgotten"],
    );
}
