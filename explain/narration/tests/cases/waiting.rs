//! The answers to "why not yet?" in situations in which an obvious obstacle is not the cause.

use expect_test::expect;
use narration::format::Depth;
use narration::i18n::Locale;
use narration::rich_text::plain;
use timeline::Variable;

fn answer(script: &str, node: u64, variable: Variable) -> String {
    let run = script::open(script, &Default::default()).expect("the script runs");
    let waiting =
        narration::why::explain_waiting(&run, node, variable, Depth::Etcd).expect("it waits");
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
        n3 is a learner, and needs a membership change to become a voter. A learner does not start elections, and does not count toward a quorum.
    "#]].assert_eq(&answer(script, 3, Variable::Role));
}

#[test]
fn a_rejection_and_a_message_to_a_crashed_node_cannot_help() {
    let script = include_str!("waiting/gap-in-pipeline.raft");
    expect![[r#"
        n1 cannot mark entry 2 as committed yet: 1 of 3 voters has acknowledged it, and a quorum needs 2. It has no acknowledgement from n2, n3. n1’s MsgApp to n2 is in flight. n2 is down, so a message to it cannot help now. n3 has sent a response, which is in flight. The response from n3 is a rejection, which acknowledges no entry. An earlier message with entry 2 for n3 was lost.
    "#]].assert_eq(&answer(script, 1, Variable::Committed));
}

#[test]
fn a_rejection_cannot_move_next_to_match() {
    let script = include_str!("waiting/rejected-forever.raft");
    expect![[r#"
        n1 has paused replication to n2. It does not know yet where the logs match (Probe), so it sends no more entries until n2 responds to a message. n2 has sent a response, which is in flight. The response from n2 is a rejection, which acknowledges no entry. Next for n2 cannot move back any further, because it must stay above Match.
    "#]].assert_eq(&answer(script, 1, Variable::Next(2)));
}

#[test]
fn a_compacted_entry_needs_a_snapshot() {
    let script = include_str!("waiting/read-during-snapshot.raft");
    expect![[r#"
        n3 has commit index 1, and does not know yet that n1 has committed up to index 3. It lacks entry 2, which n1 has compacted and can now send only in a snapshot. n1 has sent the snapshot at index 3, but that is held in the network.
    "#]].assert_eq(&answer(script, 3, Variable::Applied));
}
