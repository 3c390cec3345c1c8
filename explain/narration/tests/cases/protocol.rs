//! The narration of elections, leadership transfers, log repair and commits.

use crate::requests::assert_narrates;
use narration::format::{Depth, rename_message_types};
use narration::i18n::Locale;
use narration::keys;

/// Three nodes without a clock, in which n1 is the leader in term 1.
const ELECTED: &str = "cluster nodes=3 clock=off\ncampaign 1\nstabilize";

#[test]
fn an_election_mentions_the_no_op_only_if_the_leader_appends_one() {
    let elected = "n1 becomes the leader in term 1";
    assert_narrates(ELECTED, &[elected, "It appends a no-op entry"], &[]);
    assert_narrates(
        "cluster nodes=3 no-op=false clock=off
        campaign 1
        stabilize
        propose 1 x=1
        stabilize
        campaign 2
        stabilize",
        &[elected, "n2 becomes the leader in term 2"],
        &["no-op"],
    );
}

#[test]
fn a_search_that_ends_before_the_hint_says_so() {
    assert_narrates(
        "cluster nodes=3 clock=off
        disk 1 2: 2:a=1 2:b=1 2:c=1 2:d=1 term=2
        disk 2 2: 2:a=1 2:b=1 2:c=1 2:d=1 term=2
        disk 3 1: 1:x=1 1:y=1 term=2
        campaign 1
        stabilize",
        &[
            "n1 moves Next back from 6 to 1. The RejectHint is entry 3, of term 1. n1’s entries \
             from index 1 on have later terms",
            "n3 discards entries 1–3: its entry 1 has term 1, but n1’s has term 2.",
        ],
        &["does not probe those entries one by one"],
    );
}

#[test]
fn a_delayed_append_is_not_named_after_the_entry_that_replaced_it() {
    assert_narrates(
        "cluster nodes=3 seed=8837 checkquorum=true
        campaign 1
        run 500ms
        stall-disk 1 on
        propose 1 x=1
        run 3s
        stall-disk 1 off
        run 100ms",
        &["n1 discards x=1", "n1 sends entry 2 to n2, n3."],
        &["n1 sends the no-op entry of term"],
    );
}

#[test]
fn a_candidate_that_grants_a_vote_gets_one_report() {
    assert_narrates(
        "cluster nodes=3 clock=off
        campaign 2
        campaign 1
        campaign 1
        stabilize",
        &["n2 votes for n1 in term 2. It abandons its campaign."],
        &["n2 updates its term"],
    );
}

#[test]
fn a_node_does_not_follow_a_leader_after_it_panics() {
    assert_narrates(
        &format!("{ELECTED}\ncrash 3\nlose-disk 3\nrestart 3\ntick 1\nstabilize"),
        &["n3 panics and exits"],
        &["n3 follows"],
    );
}

#[test]
fn pre_votes_are_not_called_votes() {
    assert_narrates(
        "cluster nodes=5 prevote=true clock=off\npartition (1,2) (3,4,5)\ncampaign 1\nstabilize",
        &[
            "n1 starts a pre-vote for term 1.",
            "n2 grants n1 a pre-vote for term 1.",
            "n1 has 2 of 5 pre-votes and needs 3.",
        ],
        &["of 5 votes", "votes for"],
    );
}

#[test]
fn an_ignored_transfer_is_reported_until_the_leader_aborts_it() {
    assert_narrates(
        "cluster voters=(1,2) learners=3 clock=off
        campaign 1
        stabilize
        propose-conf-change 1 v3
        stabilize 1
        stabilize 2 3
        deliver to=1
        stabilize 1
        drop to=3
        transfer-leadership from=1 to=3
        stabilize
        put 1 x=1
        clock on
        run until transferee(1) == 0 max=1100ms",
        &[
            "n1 queues MsgTimeoutNow for n3 to transfer leadership.",
            "n3 ignores the MsgTimeoutNow from n1. According to its own configuration, it is \
             not a voter.",
            "n1 drops x=1 because it is transferring leadership to n3.",
            "n1 aborts the leadership transfer to n3. The transfer did not finish within an \
             election timeout.",
        ],
        &["n3 starts an election"],
    );
}

#[test]
fn a_transfer_that_succeeds_is_not_called_aborted() {
    assert_narrates(
        &format!("{ELECTED}\npropose 1 x=1\ntransfer-leadership from=1 to=2\nstabilize"),
        &[
            "n1 starts a leadership transfer to n2.",
            "n1 queues MsgTimeoutNow for n2",
            "n2 starts an election for term 2, because n1 is transferring leadership to it.",
            "n1 steps down: n2 requests votes for term 2.",
        ],
        &["aborts", "ignores the request"],
    );
}

#[test]
fn every_request_for_a_transfer_has_an_outcome() {
    assert_narrates(
        "cluster voters=(1,2,3) learners=4 clock=off
        transfer-leadership from=1 to=2
        campaign 1
        stabilize
        transfer-leadership from=1 to=4
        transfer-leadership from=1 to=1
        isolate 2
        transfer-leadership from=1 to=2
        transfer-leadership from=1 to=2
        transfer-leadership from=3 to=3
        stabilize",
        &[
            "n1 ignores the request to transfer leadership to n2. It knows of no leader.",
            "n1 ignores the request to transfer leadership to n4. n4 is a learner.",
            "n1 ignores the request to transfer leadership to n1. It is already the leader.",
            "That transfer is already in progress.",
            "n3 queues the request for a leadership transfer to forward it to n1.",
            "n1 aborts the leadership transfer to n2. A new request names a different target",
        ],
        &[],
    );
}

/// etcd tests `canVote` before it compares the logs, so the reason does not depend on that rule.
#[test]
fn a_voter_that_has_voted_does_not_blame_the_log() {
    for options in ["", "rules-off=up-to-date-vote"] {
        assert_narrates(
            &format!(
                "cluster nodes=3 prevote=true checkquorum=true clock=off {options}
                disk 1 2: 2:lost=x term=2 vote=1
                disk 2 2: 3: term=3 vote=2
                disk 3 2: 3: term=3 vote=2
                campaign 1
                stabilize"
            ),
            &[
                "n2 denies n1 its pre-vote: it already voted for itself in term 3.",
                "n3 denies n1 its pre-vote: it already voted for n2 in term 3.",
                "n1 updates its term from 2 to 3, the term of n2’s MsgPreVoteResp.",
            ],
            &["log ends"],
        );
    }
}

#[test]
fn a_denied_vote_names_the_values_that_were_compared() {
    assert_narrates(
        "cluster nodes=3 clock=off
        disk 1 1: term=2
        disk 2 1: 1:x=1 term=2
        disk 3 2: term=2
        campaign 1
        stabilize",
        &[
            "n2 denies n1 its vote: n1’s request reports last index 1, but n2’s log ends at 2.",
            "n2 updates its term from 2 to 3, the term of n1’s MsgVote.",
            "n3 denies n1 its vote: n1’s request reports last term 1, but n3’s log ends in term 2.",
            "n1 becomes a follower again: 2 of 3 voters denied it their vote.",
        ],
        &[],
    );
}

#[test]
fn a_candidate_with_an_empty_log_has_no_last_term_to_report() {
    assert_narrates(
        "cluster nodes=3 clock=off
        isolate 3
        campaign 1
        stabilize
        campaign 3
        stabilize
        heal
        campaign 3
        stabilize",
        &["n2 denies n3 its vote: n3’s request reports an empty log, but n2’s ends at index 1."],
        &["log ends in term 0"],
    );
}

#[test]
fn a_follower_that_has_not_voted_denies_a_vote_because_it_has_a_leader() {
    assert_narrates(
        "cluster nodes=5 clock=off
        isolate 4
        isolate 5
        campaign 1
        stabilize
        heal
        cut 1->5
        tick 1
        stabilize
        campaign 5
        stabilize",
        &["n4 denies n5 its vote: it already follows a leader in term 1."],
        &["log ends in term"],
    );
}

#[test]
fn each_queued_request_of_a_resumed_node_gets_its_own_reason() {
    assert_narrates(
        "cluster nodes=3 clock=off\npause 3\ncampaign 1\ncampaign 2\nstabilize\nresume 3",
        &[
            "n3 votes for n1 in term 1.",
            "n3 denies n2 its vote: it already voted for n1 in term 1.",
        ],
        &[],
    );
}

#[test]
fn a_node_that_cannot_campaign_says_why() {
    assert_narrates(
        "cluster voters=(1,2) learners=3 clock=off\ncampaign 1\nstabilize\ncampaign 3\ncampaign 1",
        &[
            "n3 does not start an election. According to its own configuration, it is \
             not a voter.",
            "n1 does not start an election. It is already the leader.",
        ],
        &[],
    );
}

#[test]
fn an_append_from_an_earlier_term_is_reported() {
    assert_narrates(
        &format!("{ELECTED}\nisolate 1\ncampaign 2\nstabilize\nheal\npropose 1 x=1\nstabilize"),
        &["n2 ignores n1’s MsgApp from term 1: it is already in term 2."],
        &["It responds only"],
    );
}

#[test]
fn a_commit_in_a_joint_configuration_names_both_majorities() {
    assert_narrates(
        &format!("{ELECTED}\nadd-node\npropose-conf-change 1 v4 r3\nstabilize"),
        &["2 of 4 voters have acknowledged it: n1, n2. That includes a majority of n1, n2, n4 \
           and a majority of n1, n2, n3"],
        &[],
    );
}

#[test]
fn a_rejection_outranks_the_term_change_that_comes_with_it() {
    let source = format!("{ELECTED}\nadd-node\npropose-conf-change 1 v4\nstabilize");
    let mut timeline = script::open(&source, &Default::default()).expect("the script runs");
    let mut steps = (1..=timeline.len()).map(|position| {
        timeline.seek(position);
        let description = narration::describe_step(timeline.lab(), timeline.events(), Depth::Etcd);
        Vec::from_iter(description.reports().map(|report| report.headline))
    });
    let rejection = steps.find(|headlines| headlines.contains(&keys::TOLD_TOO_SHORT));
    assert_eq!(rejection, Some(vec![keys::TOLD_TOO_SHORT, keys::TOLD_FOLLOWS]));
}

#[test]
fn the_details_of_the_paper_view_use_the_names_of_the_paper() {
    let source = format!("{ELECTED}\nadd-node\npropose-conf-change 1 v4\nstabilize");
    let mut timeline = script::open(&source, &Default::default()).expect("the script runs");
    let mut text = String::new();
    for position in 1..=timeline.len() {
        timeline.seek(position);
        for event in narration::events::describe_events(Locale::EN, timeline.events()) {
            if event.weight >= narration::events::DETAIL_THRESHOLD {
                text += &rename_message_types(Depth::Paper, &event.text);
            }
        }
    }
    for name in ["nextIndex", "n1 counts its own copy: its matchIndex", "make n4 a voter"] {
        assert!(text.contains(name), "{name}: {text}");
    }
    for name in ["Progress.Next", "Progress.Match", "RejectHint", "MsgApp"] {
        assert!(!text.contains(name), "{name}: {text}");
    }
}
