//! When questions are asked, how answers are graded, and the lettered options.
use crate::support::{all_questions, answer, describe, open, questions_of, scenario};
use expect_test::expect;
use predict::{Answer, Depth, Kind, Misconception, Question, questions};

/// n2's log is longer than the leader's, but diverges after entry 1.
const REPAIR: &str = "cluster nodes=3 clock=off
disk 1 1: 3: 3:a=1 term=3
disk 2 1: 2: 2:b=1 2:b=2 2:b=3 term=3
disk 3 1: 3: 3:a=1 term=3
campaign 1
stabilize
propose 1 x=1
propose 1 y=2
crash 1";

const ELECTED: &str = "cluster nodes=3 clock=off\ncampaign 1\nstabilize\n";

fn options(question: &Question) -> String {
    Vec::from_iter(question.options().iter().map(Answer::to_string)).join(" ")
}

/// Lists the questions that n3 has no part in, with their options.
fn list(script: &str, view: Depth) -> String {
    let mut text = String::new();
    for (_, question) in all_questions(script, view) {
        if question.node != 3 && question.peer != Some(3) {
            text += &format!("{} [{}]\n", describe(&question), options(&question));
        }
    }
    text
}

/// Returns the kinds of the questions in the last step of a script.
fn last_kinds(script: &str) -> Vec<Kind> {
    let found = questions(&open(script), Depth::Etcd);
    found.iter().map(|question| question.kind).collect()
}

#[test]
fn the_etcd_view_asks_every_kind() {
    expect![[r#"
        vote n2 with n1: grant, longer-log deny [grant deny]
        append n2 with n1: reject, index-only accept4 [reject accept4]
        hint n2 with n1: 3, last-index 5, one-back 2, sees-leader-log 1 [1 2 3 5]
        next n1 with n2: probe2, decrements probe3, trusts-hint probe4 [probe2 probe3 probe4]
        append n2 with n1: accept4, keeps-tail accept5, rejects-conflict reject [reject accept4 accept5]
        commit n2 with n1: 0 [0 1]
        commit n1 with n2: 4 [4 5]
        append n2 with n1: accept4 [reject accept4]
        commit n2 with n1: 4 [4 5]
        send n1 with n2: append4 [nothing append4]
        send n1 with n2: append5, resends append4, stop-and-wait nothing [nothing append4 append5]
        crash n1: 4, memory-survives 6 [4 6]
    "#]].assert_eq(&list(REPAIR, Depth::Etcd));
}

#[test]
fn the_paper_view_leaves_out_hints_and_flow_control() {
    expect![[r#"
        vote n2 with n1: grant, longer-log deny [grant deny]
        append n2 with n1: reject, index-only accept4 [reject accept4]
        next n1 with n2: 2 [2 4]
        append n2 with n1: accept4, keeps-tail accept5, rejects-conflict reject [reject accept4 accept5]
        commit n2 with n1: 0 [0 1]
        commit n1 with n2: 4 [4 5]
        append n2 with n1: accept4 [reject accept4]
        commit n2 with n1: 4 [4 5]
        crash n1: 4, memory-survives 6 [4 6]
    "#]].assert_eq(&list(REPAIR, Depth::Paper));
}

#[test]
fn the_paper_view_accepts_any_lower_next_index_above_the_match_index() {
    let question = &questions_of(Kind::Next, REPAIR, Depth::Paper)[0];
    let right = (0..10).filter(|index| question.is_right(answer(&index.to_string())));
    assert_eq!(Vec::from_iter(right), [1, 2, 3]);
}

#[test]
fn an_index_implies_accept_or_append_but_not_a_state() {
    for (kind, is_implied) in [(Kind::Append, true), (Kind::Send, true), (Kind::Next, false)] {
        let found = questions_of(kind, REPAIR, Depth::Etcd);
        let question = found.iter().find(|it| it.answer.index.is_some());
        let question = question.expect("an answer has an index");
        let index_alone = Answer { choice: None, ..question.answer };
        assert_eq!(question.is_right(index_alone), is_implied, "{kind:?}");
    }
}

#[test]
fn the_first_matching_misconception_is_diagnosed() {
    let question = &questions_of(Kind::Crash, REPAIR, Depth::Etcd)[0];
    assert_eq!(question.diagnose(question.answer), None);
    assert_eq!(question.diagnose(answer("99")), None);

    let script = "cluster nodes=3 clock=off
disk 1 1: 1:a=1 term=2
disk 2 2: term=2
campaign 1
stabilize";
    let question = &questions_of(Kind::Vote, script, Depth::Etcd)[0];
    let both = "vote n2 with n1: deny, ignores-log grant, longer-log grant";
    assert_eq!(describe(question), both);
    let diagnosed = question.diagnose(answer("grant"));
    assert_eq!(diagnosed, Some(Misconception::IgnoresLog));
    assert_eq!(options(question), "grant deny");
}

#[test]
fn nothing_is_asked_while_a_rule_is_off() {
    let off = format!("{ELECTED}rule persist-vote off\n");
    assert_eq!(last_kinds(&format!("{off}propose 1 x=1")), []);
    let on_again = format!("{off}rule persist-vote on\npropose 1 x=1");
    assert_eq!(last_kinds(&on_again), [Kind::Send, Kind::Send]);
}

#[test]
fn nothing_is_asked_in_a_step_that_handles_several_messages() {
    let resume_after = |proposals: &str| {
        let script = format!("{ELECTED}pause 2\n{proposals}stabilize 1\ndeliver to=2\nresume 2");
        last_kinds(&script)
    };
    let one = resume_after("propose 1 x=1\n");
    assert_eq!(one, [Kind::Append, Kind::Commit]);
    assert_eq!(resume_after("propose 1 x=1\npropose 1 y=2\n"), []);
}

#[test]
fn nothing_is_asked_in_an_etcd_test_script_or_a_trace() {
    let etcd_script = include_str!("../../../sim/tests/testdata/conflicts.txt");
    let trace = include_str!("../../../tests/released/d1e02c7/traces/figure-8.jsonl");
    for source in [etcd_script, trace] {
        let mut timeline = open(source);
        while timeline.step() {
            assert_eq!(questions(&timeline, Depth::Etcd), []);
        }
        assert!(timeline.len() > 10 && timeline.lab().cluster().is_none());
    }
}

#[test]
fn only_a_plain_crash_is_asked() {
    assert_eq!(last_kinds(&format!("{ELECTED}crash 2")), [Kind::Crash]);
    for name in ["crash-at", "torn-tail"] {
        assert_eq!(questions_of(Kind::Crash, &scenario(name), Depth::Etcd), []);
    }
}

#[test]
fn hints_and_rejections_are_asked_only_with_term_hints() {
    let script = REPAIR.replace("clock=off", "clock=off probe=decrement");
    assert_eq!(questions_of(Kind::Hint, &script, Depth::Etcd), []);
    assert_eq!(questions_of(Kind::Next, &script, Depth::Paper), []);
}

#[test]
fn a_stale_rejection_at_next_1_is_not_diagnosed_with_next_0() {
    let script = "cluster nodes=3 clock=off\ndisk 1 1 1\ndisk 2 1 1\ncampaign 1\nstabilize 1
        stabilize 2 3\nstabilize 1\nstabilize 3\nduplicate from=3 type=MsgAppResp\nstabilize 1";
    let stale = questions_of(Kind::Next, script, Depth::Etcd).pop();
    let stale = stale.expect("the duplicate arrives");
    assert_eq!(stale.answer, answer("probe1"));
    assert!(stale.options().iter().all(|it| it.index >= Some(1)), "{stale:?}");
}
