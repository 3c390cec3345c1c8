//! The sentences at the moments at which the narration could easily be false.

use crate::requests::transcript;
use narration::format::Depth;
use narration::i18n::Locale;
use test_support::misleading::source;

/// Asserts that the etcd view has the English and the Chinese text.
#[track_caller]
fn check(source: &str, english: &str, chinese: &str) {
    for (locale, expected) in [(Locale::EN, english), (Locale::ZH, chinese)] {
        let text = transcript(source, locale, Depth::Etcd);
        assert!(text.contains(expected), "{expected:?} is missing:\n{text}");
    }
}

#[test]
fn only_the_paper_view_calls_an_entry_committed_before_any_marker_has_moved() {
    let script = source("third-copy");
    check(script, "The data is already on a quorum of disks.", "这些数据已在多数派上落盘");
    assert!(!transcript(script, Locale::EN, Depth::Etcd).contains("already committed"));
    assert!(transcript(script, Locale::EN, Depth::Paper).contains("already committed"));
}

#[test]
fn figure_8_is_told_when_the_old_entry_reaches_a_majority_and_when_it_is_overwritten() {
    let by_hand = source("figure-8-count");
    check(
        by_hand,
        "Entry 2 is on a majority and still not committed",
        "条目 2 已在多数派上，却仍未提交",
    );
    let whole = script::library::source("figure-8").expect("the scenario is built in");
    check(whole, "Entry 2 was on a majority", "条目 2 曾在多数派上");
}

#[test]
fn a_cluster_with_a_forwarded_proposal_is_not_quiet() {
    let script = source("forwarded-proposal");
    check(script, "A proposal from n2 is on its way to n1.", "n2 转发的提案还没有到达 n1");
}

#[test]
fn a_crash_before_a_due_fsync_is_not_blamed_on_must_sync() {
    let script = source("crash-before-fsync");
    check(
        script,
        "The crash came before an fsync that was due.",
        "崩溃发生在本应进行的 fsync 之前",
    );
    assert!(!transcript(script, Locale::EN, Depth::Etcd).contains("MustSync"));
}

#[test]
fn a_response_explains_why_the_applied_marker_is_behind() {
    check(
        source("applied-before-advance"),
        "n3’s state machine has applied the write as entry 4. The marker applied stays at 1 until Advance.",
        "applied 仍是 1，要到 Advance 时才前移",
    );
}

#[test]
fn a_restart_tells_that_discarded_entries_are_back() {
    check(
        source("truncation-undone"),
        "starts as a follower. The truncation of its log was not fsynced, so it has the discarded entries 1–3 back.",
        "被丢弃的条目 1–3 又回来了",
    );
}
