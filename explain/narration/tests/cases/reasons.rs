//! Tests that a report gives the reason that a reader would otherwise have to guess.

use crate::requests::{assert_narrates, transcript};
use narration::format::Depth;
use narration::i18n::Locale;

#[test]
fn a_bootstrapped_node_restarts_with_its_members_in_the_log() {
    assert_narrates(
        "cluster bootstrap=true\nrun 200ms\ncrash 2\nrestart 2",
        &["now has no members.", "The members are in its log, as membership changes that it has"],
        &["the initial one"],
    );
}

#[test]
fn a_split_vote_is_told_with_its_final_counts_and_names_the_voters_out_of_reach() {
    let script =
        "cluster nodes=5 clock=off\nisolate 1\nisolate 2\ncampaign 3\ncampaign 4\nstabilize";
    let text = transcript(script, Locale::EN, Depth::Paper);
    let splits = Vec::from_iter(text.lines().filter(|it| it.starts_with("Split vote")));
    assert!(!splits.is_empty(), "{text}");
    for line in splits {
        assert!(line.contains("n3 (2), n4 (1)"), "{text}");
        assert!(line.contains("no candidate can exchange messages with n1, n2."), "{text}");
    }
}

#[test]
fn a_split_vote_does_not_repeat_the_count_of_one_candidate() {
    let script = "cluster nodes=4 clock=off\ncampaign 1\ncampaign 2\nstabilize 1 2
        deliver from=1 to=3\ndeliver from=2 to=4\nstabilize 3 4
        deliver from=3 to=1\ndeliver from=4 to=2";
    assert_narrates(script, &["n1 has 2 of 4 votes", "Split vote"], &["n2 has 2 of 4 votes"]);
}

#[test]
fn a_split_vote_says_which_candidates_are_followers_again() {
    assert_narrates(
        "cluster nodes=5 clock=off\ncampaign 1\ncampaign 2\ncampaign 5\nstabilize 1 2 5
            deliver from=1 to=3\ndeliver from=2 to=4\nstabilize",
        &["n5 (1)", "n1, n2, n5 are followers again, but the votes for them remain cast."],
        &[],
    );
}

#[test]
fn a_response_that_comes_long_after_its_commit_has_waited_for_the_leaders_fsync() {
    assert_narrates(
        "cluster host=etcdserver\ncampaign 1\nrun until quiet\nset node=1 fsync=400ms
            put 1 x=1\nrun 600ms",
        &[
            "n1 knows that x=1 is committed.",
            "Applying needs the next batch of work (Ready), which waits for n1’s own fsync.",
            "receives the response to x=1",
        ],
        &["The commit waits"],
    );
}

#[test]
fn a_commit_waits_for_a_leader_that_the_quorum_needs_or_that_sends_after_its_fsync() {
    let script = |host, fault| {
        format!(
            "cluster host={host}\ncampaign 1\nrun until quiet\nset node=1 fsync=400ms\n{fault}
            put 1 x=1\nrun 600ms"
        )
    };
    let waits = "The commit waits for n1’s own fsync.";
    assert_narrates(&script("etcdserver", "crash 3"), &["n2 has persisted x=1", waits], &[]);
    assert_narrates(&script("raftexample", ""), &[waits, "n1 has persisted x=1"], &[]);
}

#[test]
fn the_crash_that_leaves_no_quorum_says_so() {
    let one_down = "cluster nodes=3\ncampaign 1\nrun until quiet\ncrash 3";
    let lost = "No voter can exchange messages with a quorum now.";
    assert_narrates(one_down, &["n3 crashes."], &[lost]);
    assert_narrates(&format!("{one_down}\ncrash 2"), &["n2 crashes.", lost], &["Heal"]);
}

#[test]
fn a_new_leader_starts_again_with_match_0() {
    let script = "cluster clock=off\ncampaign 1\nstabilize\ncampaign 2\nstabilize";
    assert_narrates(script, &["n2 becomes the leader", "so Match is 0 for every follower."], &[]);
    let paper = transcript(script, Locale::EN, Depth::Paper);
    assert_eq!(paper.matches("so matchIndex is 0 for every follower.").count(), 1, "{paper}");
}

#[test]
fn a_timeout_and_a_split_vote_say_that_timeouts_are_random() {
    let rule = "Each node draws its election timeout at random";
    assert_narrates("cluster\nrun until leader", &["Its election timer expired", rule], &[]);
    let split = script::library::source("split-vote").expect("the scenario is built in");
    assert_narrates(split, &["Split vote", rule], &[]);
}

#[test]
fn a_full_window_names_the_size_limit_only_if_that_splits_the_entries() {
    let script = |limit| {
        format!(
            "cluster inflight=1 max-size-per-msg={limit}\ncampaign 1\nrun until quiet
            repeat 4 propose 1 x={{n}}\nrun 100ms"
        )
    };
    let (full, single) = ("so entries 3–5 must wait.", "leaves room for only one of them");
    assert_narrates(&script(10), &[full, single], &[]);
    assert_narrates(&script(1_000), &[full], &[single]);
}

#[test]
fn in_chinese_too_a_leader_only_learns_of_a_commit() {
    let script = "cluster clock=off\ncampaign 1\nstabilize\npropose 1 x=1\nstabilize";
    let text = transcript(script, Locale::ZH, Depth::Paper);
    assert!(text.contains("n1 得知 x=1 已提交。"), "{text}");
}
