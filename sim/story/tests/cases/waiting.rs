//! The answers to "why not yet?" in situations in which an obvious obstacle is not the cause.

use expect_test::expect;
use story::format::Depth;
use story::i18n::Locale;
use story::rich_text::plain;
use timeline::Variable;

fn answer(script: &str, node: u64, variable: Variable) -> String {
    let run = script::open(script, &Default::default()).expect("the script runs");
    let waiting = story::why::explain_waiting(&run, node, variable, Depth::Etcd).expect("it waits");
    let endings = waiting.endings.iter().map(|it| &it.report);
    let reports = [&waiting.report].into_iter().chain(endings);
    String::from_iter(reports.map(|it| plain(&it.render_report(Locale::EN)) + "\n"))
}

#[test]
fn an_ignored_request_is_the_obstacle_although_a_link_is_cut_later() {
    let script = "cluster checkquorum=true clock=off\ncampaign 1\nstabilize\ncampaign 3\nstabilize
        link 1->3 cut";
    expect![[r#"
        n3 has 1 of 3 votes and needs 2. It has no response from n1, n2.
        n1 ignores n3’s MsgVote: it is the leader. With CheckQuorum, a node ignores vote requests during the leader’s lease (ticks left: 10).
        n2 ignores n3’s MsgVote: it still follows n1. With CheckQuorum, a node ignores vote requests during the leader’s lease (ticks left: 10).
    "#]].assert_eq(&answer(script, 3, Variable::Role));
}

#[test]
fn an_acknowledgement_waits_for_the_fsync_and_is_lost_in_a_crash() {
    let script = "cluster nodes=2 clock=off\ncampaign 1\nstabilize\npropose 1 x=1\nstabilize 1
        deliver to=2";
    expect![[r#"
        n1 cannot mark entry 2 as committed yet: 1 of 2 voters has acknowledged it, and a quorum needs 2. It has no acknowledgement from n2. n2 has queued an acknowledgement, which waits for the fsync.
    "#]].assert_eq(&answer(script, 1, Variable::Committed));
    expect![[r#"
        n1 cannot mark entry 2 as committed yet: 1 of 2 voters has acknowledged it, and a quorum needs 2. It has no acknowledgement from n2. n2 crashed before sending the queued response.
    "#]].assert_eq(&answer(&format!("{script}\ncrash 2"), 1, Variable::Committed));
}

#[test]
fn a_transfer_waits_for_its_target() {
    let script = "cluster clock=off\ncampaign 1\nstabilize\nisolate 3\npropose 1 a=1\nstabilize
        transfer-leadership from=1 to=3\nstabilize";
    expect![[r#"
        n1 is transferring leadership to n3. It sends the MsgTimeoutNow only after n3 has acknowledged entry 2.
        n1’s MsgApp does not reach n3. The link is cut.
    "#]].assert_eq(&answer(script, 1, Variable::Role));
}

#[test]
fn a_learner_does_not_count() {
    let script = "cluster voters=(1,2) learners=(3) clock=off\ncampaign 1\nstabilize\ncrash 2
        propose 1 x=1\nstabilize";
    expect![[r#"
        n1 cannot mark entry 2 as committed yet: 1 of 2 voters has acknowledged it, and a quorum needs 2. It has no acknowledgement from n2. n3 is a learner, and does not count.
        n1’s MsgApp does not reach n2. n2 is down.
    "#]].assert_eq(&answer(script, 1, Variable::Committed));
    expect![[r#"
        n3 is a learner, and stays one until it applies a membership change that promotes it. A learner does not start elections, and does not count toward a quorum.
    "#]].assert_eq(&answer(script, 3, Variable::Role));
}
