//! Tests that a sentence implies no more than what has happened.

use crate::requests::{assert_narrates, transcript};
use narration::format::Depth;
use narration::i18n::Locale;
use narration::keys;

const OLD_TERM: &str = include_str!("precision/old-term-on-quorum.raft");
const FULL_WINDOW: &str = include_str!("precision/full-window.raft");

/// Asserts that the narration has the English and the Chinese text in both views.
#[track_caller]
fn check(source: &str, english: &str, chinese: &str) {
    for depth in Depth::ALL {
        for (locale, expected) in [(Locale::EN, english), (Locale::ZH, chinese)] {
            let text = transcript(source, locale, depth);
            assert!(text.contains(expected), "{expected:?} is missing:\n{text}");
        }
    }
}

#[test]
fn copies_of_an_entry_from_an_earlier_term_promise_no_commit() {
    check(
        OLD_TERM,
        "n4 has persisted x=1 and can send its acknowledgement. Entry 2 is from term 1, so",
        "条目 2 属于任期 1，仅有多数派还不够",
    );
    assert_narrates(OLD_TERM, &[], &["4 of 5 voters; a commit needs 3"]);
}

#[test]
fn a_quorum_that_commits_nothing_is_explained() {
    check(
        OLD_TERM,
        "n1 cannot mark x=1 as committed, although 3 of 5 voters have acknowledged it. Entry 2",
        "已有 3 个确认了 x=1，但 n1 不能把它标记为已提交",
    );
}

#[test]
fn a_vote_is_decided_by_what_the_request_reports() {
    let source = include_str!("precision/late-vote-request.raft");
    check(source, "n1’s request reports last index 1, but n5’s", "请求报告的最后索引是 1，而自己");
    check(source, "equally up to date, according to n1’s request", "从 n1 的请求来看");
    assert_narrates(source, &[], &["n1’s log"]);
}

#[test]
fn a_leader_waits_only_for_an_entry_that_it_has_sent() {
    check(FULL_WINDOW, "n3 to acknowledge entry 3.", "n3 确认条目 3。");
    assert_narrates(
        FULL_WINDOW,
        &["entry 3. Inflights is full, so entry 4"],
        &["n3 to acknowledge entry 4"],
    );
}

#[test]
fn a_batch_is_told_with_its_messages_and_the_full_window() {
    check(
        FULL_WINDOW,
        "n1 sends entries 2–3 to n2, n3. It uses 2 messages per follower.",
        "分 2 条消息发给每个跟随者",
    );
    check(FULL_WINDOW, "is full, so entry 4 must wait.", "已满，条目 4 只能等待");
    assert_narrates(FULL_WINDOW, &["MsgApp messages for n2, n3 are already queued"], &[]);
}

#[test]
fn an_applied_range_includes_its_no_op_entries() {
    let source = "cluster nodes=3 clock=off\ndisk 1 1 1:x=1 1:x=2\ncampaign 1\nstabilize";
    check(source, "n1 applies entries 1–4.", "n1 应用条目 1–4");
}

#[test]
fn a_probe_names_its_entries_and_a_hint_promises_no_match() {
    let source = "cluster nodes=2 clock=off\ndisk 1 1 2 2\ndisk 2 1 1 1\ncampaign 1\nstabilize";
    check(source, "The message carries entry 4.", "这条消息带有条目 4");
    check(source, "reports term 1 at index 3, and tells n1 that no later", "索引 3 处的任期是 1");
    assert_narrates(source, &[], &["might match"]);
}

#[test]
fn a_leader_that_steps_down_does_not_commit_its_stale_entry() {
    let source = include_str!("precision/stale-leader.raft");
    check(source, "(0), so n1 does not commit its stale entry 2.", "n1 不会提交过时的条目 2");
    assert_narrates(source, &["leader in term 2. The heartbeat’s Commit is capped at Match"], &[]);
}

#[test]
fn a_suggestion_ends_only_a_fault_that_exists() {
    for (faults, expected) in [
        ("isolate 2\nisolate 3", Some(keys::TOLD_HEAL_NEXT)),
        ("crash 2\ncrash 3", Some(keys::TOLD_RESTART_ANY_NEXT)),
        ("crash 2\nisolate 3", Some(keys::TOLD_STUCK_NEXT)),
        ("pause 2\npause 3", None),
    ] {
        let source = format!("cluster clock=off\ncampaign 1\nstabilize\n{faults}\npropose 1 x=1");
        let run = script::open(&source, &Default::default()).expect("the script runs");
        for events in [run.events(), &[]] {
            let step = narration::describe_step(run.lab(), events, Depth::Etcd);
            assert_eq!(step.suggestion_key(), expected, "{faults}");
        }
    }
}
