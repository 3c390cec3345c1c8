//! Tests the Why panel as a user sees it.

use super::*;
use crate::action::{Action, Client, Command, Run, Select, StartAction, Study, Time, View, Why};
use crate::store::Store;
use crate::store::base::prefs::Depth;
use crate::store::fixture::{at_backoff, lesson_files};
use causes::why::{Ending, Reading, Variable};
use expect_test::expect;

fn finish(store: &mut Store) {
    while let Some(work) = store.background_work() {
        store.reduce(work);
    }
}

fn ask(store: &mut Store, node: u64, variable: Variable) {
    store.reduce(Why::Ask(Watch { node, variable }));
    finish(store);
}

fn answer(store: &Store) -> &Answer {
    store.screen().answer().expect("the panel is open")
}

fn positions(store: &Store) -> Vec<usize> {
    let rows = answer(store).rows.iter();
    rows.map(|row| row.effect.position).collect()
}

#[test]
fn next_is_traced_back_to_the_heartbeat_after_the_partition_heals() {
    let mut store = Store::with_options(&[("scenario", "stale-tail"), ("depth", "etcd")]);
    store.reduce(Command::Start(StartAction::Reconnect));
    store.watch_playback();
    store.reduce(Time::Seek(102));
    ask(&mut store, 1, Variable::Next(3));
    assert_eq!(positions(&store), [102, 98, 93, 82, 78, 75]);
    expect![[r#"
        Why is Next 3?
        n1’s Progress for n3 | Earlier: 6 | Later: 8
        step 102 · 0.406 s n1 MaybeDecrTo `self.next = max(next, self.matched + 1);` «6 → 3» n3 rejected the MsgApp, so n1 moves Next back from 6 to 3. The RejectHint is entry 4, of term 2. n1’s entries from index 3 on have later terms and cannot match, so it does not probe them.
        ^ MsgAppResp Reject RejectHint 4 LogTerm 2 | msgsAfterAppend 0.382 s | Ready 0.383 s | Send 0.384 s | Step now
        step 98 · 0.382 s n3 handleAppendEntries n3 rejects the MsgApp: its log ends at index 4.
        ^ MsgApp Index 5 LogTerm 3 Entries [6–7]
        step 93 · 0.333 s n1 sendAppend n3’s MsgHeartbeatResp makes n1 check on that follower’s log.
        ^ MsgHeartbeatResp
        step 82 · 0.275 s n3 handleHeartbeat n3 follows n1 in term 4.
        ^ MsgHeartbeat Term 4
        step 78 · 0.231 s n1 tickHeartbeat n1’s clock ticks.
        : step 75 · 0.149 s All links are restored. The MsgHeartbeat needed the link from n1 to n3.
        n1 has paused replication to n3. It does not know yet where the logs match (Probe), so it sends no more entries until n3 responds to a message. n1 has queued its MsgApp for n3, but has not sent it yet.
        ^ MsgApp Index 2 LogTerm 1 Entries [3–7] → n3 | msgs now | Ready 0.407 s | Send 0.408 s | Step 0.467 s
    "#]].assert_eq(&store.why_text());
    ask(&mut store, 2, Variable::Committed);
    assert_eq!(positions(&store), [69, 63, 56, 49]);
}

#[test]
fn what_a_node_waits_for_is_listed_first_only_if_the_headline_is_about_it() {
    use Variable::*;
    let is_wait_first = |store: &Store| {
        let vm = crate::view_model::inspect::why::why(store.scene(), answer(store));
        assert!(vm.wait.is_some(), "{}", vm.title);
        vm.is_wait_first
    };
    let mut store = at_backoff();
    ask(&mut store, 1, Next(3));
    assert!(!is_wait_first(&store));

    let write = "campaign 1\nstabilize\ncrash 2\ncrash 3\npropose 1 x=1\nstabilize\ntick 1";
    let election = "campaign 2\nstabilize 2\ncampaign 1\nstabilize 1";
    for (script, node, variable, expected) in [
        (write, 1, Committed, true),
        (&format!("{write}\nrestart 3"), 1, Committed, false),
        (election, 1, Role, true),
        (election, 2, Role, false),
    ] {
        store.open_script_text(&format!("cluster nodes=3 clock=off\n{script}"));
        let headline = store.run.describe_step(Depth::Etcd).headline_text(store.locale());
        ask(&mut store, node, variable);
        assert_eq!(is_wait_first(&store), expected, "n{node} {variable:?}: {headline}");
        // The panel keeps its order when a click on a row moves the run.
        store.reduce(Why::Row(1));
        assert_eq!(is_wait_first(&store), expected, "n{node} {variable:?}: {headline}");
    }
}

#[test]
fn a_followers_applied_index_is_traced_back_to_the_proposal_in_both_views() {
    let mut store = at_backoff();
    ask(&mut store, 2, Variable::Applied);
    expect![[r#"
        Why is applied 7?
        On n2 | Earlier: 6 | Later
        step 75 · 0.149 s n2 step_storage_apply_resp `self.applied_to(index, sizes.encoded);` «6 → 7» n2 advances its applied index from 6 to 7. Its commit index is 7, and its state machine has applied the entries up to index 7.
        step 70 · 0.144 s n2 maybeAppend n2 learns that x=1 is committed.
        ^ MsgApp Index 7 LogTerm 4 Commit 7
        step 64 · 0.121 s n1 bcastAppend n1 knows that x=1 is committed.
        ^ MsgAppResp Index 7
        step 57 · 0.074 s n2 handleAppendEntries n2 appends x=1 in memory (unstable).
        ^ MsgApp Index 6 LogTerm 4 Entries [7: x=1]
        step 49 n1 Propose n1 appends x=1 to its log as entry 7.
    "#]]
    .assert_eq(&store.why_text());
    store.reduce(View::Depth(Depth::Paper));
    ask(&mut store, 2, Variable::LastApplied);
    expect![[r#"
        Why is lastApplied 7?
        On n2 | Earlier: 6 | Later
        step 74 · 0.148 s n2 publishEntries n2 applies x=1. Its commit index is 7, and it had applied only up to index 6.
        step 70 · 0.144 s n2 maybeAppend n2 learns that x=1 is committed.
        ^ AppendEntries leaderCommit 7
        step 64 · 0.121 s n1 bcastAppend n1 knows that x=1 is committed.
        ^ AppendEntries response ✓
        step 57 · 0.074 s n2 handleAppendEntries n2 appends x=1 in memory.
        ^ AppendEntries x=1
        step 49 n1 Propose n1 appends x=1 to its log as entry 7.
    "#]]
    .assert_eq(&store.why_text());
}

#[test]
fn every_kind_of_value_starts_at_the_code_that_decided_it() {
    use Variable::*;
    let mut store = at_backoff();
    let watches = [
        (1, Role),
        (3, Term),
        (2, Entry(7)),
        (1, Committed),
        (1, Match(2)),
        (1, Match(3)),
        (1, Next(2)),
        (1, State(2)),
        (1, State(1)),
    ];
    let first_rows = watches.map(|(node, variable)| {
        ask(&mut store, node, variable);
        let text = store.why_text();
        Vec::from_iter(text.lines().step_by(2).take(2)).join("\n") + "\n"
    });
    expect![[r#"
        Why is the role Leader?
        step 21 n1 count_vote `self.become_leader();` «StateCandidate → StateLeader» n1 becomes the leader in term 4, with 2 of 3 votes. It has the votes of n1, n2, and a quorum needs 2.
        Why is the term 4?
        step 82 · 0.275 s n3 step_higher_term `self.become_follower(m.term, m.from);` «2 → 4» n3 follows n1 in term 4. n1’s MsgHeartbeat has term 4, which is later than n3’s term, 2.
        Why is entry 7 from term 4?
        step 57 · 0.074 s n2 maybeAppend `self.append(&ents[(ci - offset) as usize..], events);` «absent → from term 4» n2 appends x=1 in memory (unstable). n1’s MsgApp has Index 6 and LogTerm 4, which match n2’s log.
        Why is committed 7?
        step 64 · 0.121 s n1 raftLog.maybeCommit `self.commit_to(at.index).is_ok()` «6 → 7» n1 knows that x=1 is committed. Match has reached 7 for n1, n2: that is 2 of 3 voters, and a quorum needs 2.
        Why is Match 7?
        step 64 · 0.121 s n1 MaybeUpdate `self.matched = n;` «6 → 7» n1 learns that n2 has x=1. n2’s response acknowledges the log up to index 7.
        Why is Match 0?
        step 21 n1 count_vote `self.become_leader();` «absent → 0» n1 becomes the leader in term 4, with 2 of 3 votes. A new leader knows nothing about n3’s log, so it starts with Match 0 and Next 6, in Probe.
        Why is Next 8?
        step 49 n1 maybeSendAppend `pr.sent_entries(count as u64, bytes);` «7 → 8» n1 moves n2’s Progress.Next from 7 to 8. n1 has queued the entries up to index 7 for n2, and moves Next past them without waiting for the response.
        Why is State Replicate?
        step 35 n1 handle_append_acceptance `Probe => pr.become_replicate(),` «StateProbe → StateReplicate» n1 moves n2’s Progress from Probe to Replicate. The logs match up to index 6, so the leader can send entries without waiting for each response.
        Why is State Replicate?
        step 21 n1 count_vote `self.become_leader();` «StateProbe → StateReplicate» n1 becomes the leader in term 4, with 2 of 3 votes. It appends a no-op entry, because committing an entry of its term commits all earlier ones. It knows nothing about the other logs yet, so Match is 0 for every follower. Each Progress starts in Probe, pausing after one MsgApp.
    "#]]
    .assert_eq(&first_rows.concat());
}

#[test]
fn a_row_seeks_and_keeps_the_chain_and_then_opens_the_source() {
    let mut store = at_backoff();
    ask(&mut store, 1, Variable::Next(3));
    store.reduce(Why::Row(1));
    assert_eq!((store.position(), answer(&store).selected), (98, 1));
    store.reduce(Why::Row(1));
    assert!(store.screen().source_layout().is_some());
    assert_eq!(store.selected_name(), "handleAppendEntries");
    store.reduce(View::Escape);
    assert_eq!(positions(&store)[0], 102);
    store.reduce(Time::Step);
    assert!(store.screen().answer().is_none());
}

#[test]
fn earlier_and_later_visit_each_change_and_later_runs_ahead() {
    let mut store = at_backoff();
    ask(&mut store, 1, Variable::Next(3));
    let mut go = |direction| {
        store.reduce(Why::Adjacent(direction));
        finish(&mut store);
        let Reading::Number(next) = answer(&store).value else {
            panic!("n1 is not the leader");
        };
        (store.position(), next)
    };
    assert_eq!(go(Direction::Previous).1, 6);
    assert_eq!(go(Direction::Next), (102, 3));
    let (position, next) = go(Direction::Next);
    assert_eq!((position, next), (store.run.timeline.len(), 8));
}

#[test]
fn a_stop_of_a_route_opens_the_code_that_handles_the_message_there() {
    let mut store = at_backoff();
    ask(&mut store, 1, Variable::Next(3));
    let route = answer(&store).departure.clone().expect("n1 probes again");
    let opened = route.stops.iter().map(|stop| {
        store.reduce(Why::Stop(*stop));
        assert_eq!(store.lab().now_ms(), stop.at_ms);
        store.selected_name()
    });
    assert_eq!(Vec::from_iter(opened), ["send", "readyWithoutAccept", "transport.Send", "Step"]);
}

#[test]
fn a_long_chain_shows_four_messages_at_a_time() {
    let mut store = Store::fresh();
    store.open_script_text(
        "cluster nodes=2 clock=off\ndisk 1 1: 1: 1: 1: 1: 1: term=1\ncampaign 1\nstabilize\n",
    );
    store.reduce(Time::End);
    ask(&mut store, 1, Variable::State(2));
    let messages =
        |store: &Store| answer(store).rows.iter().filter(|it| it.message.is_some()).count();
    assert_eq!((messages(&store), answer(&store).ending), (4, Some(Ending::Cut)));
    store.reduce(Why::More);
    finish(&mut store);
    assert_eq!((messages(&store), answer(&store).ending), (6, Some(Ending::Complete)));
}

#[test]
fn an_entry_that_arrives_late_is_traced_to_the_backoff_and_the_step_that_created_it() {
    let mut store = Store::with_options(&[("depth", "etcd")]);
    store.open_script_text(
        "cluster nodes=3 seed=1 clock=off\ncampaign 1\nstabilize\ncrash 3\npropose 1 x=1\nstabilize\n\
         restart 3\ntick 1\nstabilize\n",
    );
    store.reduce(Time::End);
    ask(&mut store, 3, Variable::Entry(2));
    expect![[r#"
        Why is entry 2 from term 1?
        On n3 | Earlier | Later
        step 120 n3 maybeAppend `self.append(&ents[(ci - offset) as usize..], events);` «absent → from term 1» n3 appends x=1 in memory (unstable). n1’s MsgApp has Index 1 and LogTerm 1, which match n3’s log.
        ^ MsgApp Index 1 LogTerm 1 Entries [2: x=1] | msgs step 116 | Ready step 117 | Send step 118 | Step step 120
        step 116 n1 sendAppend n3 rejected the MsgApp, so n1 moves Next back to 2, just after Match.
        ^ MsgAppResp Reject RejectHint 1 LogTerm 1
        step 112 n3 handleAppendEntries n3 rejects the MsgApp: its log ends at index 1.
        ^ MsgApp Index 2 LogTerm 1 Commit 2
        step 108 n1 sendAppend n3’s MsgHeartbeatResp makes n1 check on that follower’s log.
        ^ MsgHeartbeatResp
        step 98 n3 handleHeartbeat n3 learns that the no-op entry is committed.
        : step 63 n1 appendEntry n1 appends x=1 to its log as entry 2. This step creates entry 2.
        ^ MsgAppResp Index 2 → n1 | msgsAfterAppend step 120 | Ready step 121 | Send step 125 | Step now
    "#]].assert_eq(&store.why_text());
}

#[test]
fn a_trace_names_the_step_and_guesses_no_cause() {
    let mut store = Store::fresh();
    store.open_script_text(include_str!(
        "../../../../../../tests/released/5858931/traces/elected.jsonl"
    ));
    store.reduce(Time::End);
    let leader = store.run.leader().expect("the trace elects a leader");
    ask(&mut store, leader, Variable::Role);
    expect![[r#"
        Why is the role Leader?
        On n2 | Earlier: Candidate | Later
        step 7 · 1.385 s n2 n2 becomes the leader in term 1.
        A trace does not record calls or queues, so the cause of this step is unknown.
    "#]]
    .assert_eq(&store.why_text());
}

#[test]
fn in_a_lesson_why_shows_no_step_after_the_current_card() {
    let mut store = Store::fresh();
    store.reduce(Study::Start(Box::new(lesson_files("28-one-write-through-the-source"))));
    let position = store.position();
    ask(&mut store, 1, Variable::Committed);
    assert!(answer(&store).later.is_none() && answer(&store).departure.is_none());
    ask(&mut store, 1, Variable::Role);
    store.reduce(Why::Adjacent(Direction::Previous));
    finish(&mut store);
    assert!(store.position() < position && answer(&store).later.is_some());
}

#[test]
fn only_the_full_app_and_embeds_with_full_controls_offer_why() {
    let opens = |options: &[(&str, &str)]| {
        let mut store = Store::with_options(options);
        ask(&mut store, 1, Variable::Term);
        store.screen().answer().is_some()
    };
    assert!(opens(&[]) && opens(&[("embed", "1"), ("controls", "full")]));
    assert!(!opens(&[("present", "1")]) && !opens(&[("embed", "1"), ("controls", "none")]));
}

#[test]
fn another_run_or_a_message_closes_the_panel() {
    for action in [
        Run::SetSeed(2).into(),
        Select::Message(Some(1)).into(),
        Action::from(Client::ProposeDraft),
    ] {
        let mut store = Store::fresh();
        ask(&mut store, 1, Variable::Term);
        store.reduce(action);
        assert!(store.screen().answer().is_none());
    }
}

#[test]
fn a_row_opens_the_source_in_an_embed_and_in_a_lesson_without_tabs() {
    let mut lesson = Store::fresh();
    lesson.reduce(Study::Start(Box::new(lesson_files("06-probe-replicate-inflights"))));
    let embed = Store::with_options(&[("embed", "1"), ("controls", "full")]);
    for mut store in [lesson, embed] {
        let leader = store.run.leader().expect("there is a leader");
        ask(&mut store, leader, Variable::Role);
        store.repeat(2, Why::Row(0));
        assert!(store.screen().source_layout().is_some());
        assert_eq!(store.selected_name(), "count_vote");
        store.reduce(View::Escape);
        assert!(store.screen().answer().is_some());
    }
}

/// Returns the first row of the answer, in the etcd view. A `step` of `None` is the run's end.
fn first_row(scenario: &str, step: Option<usize>, node: u64, variable: Variable) -> String {
    let position = step.map(|step| step.to_string());
    let mut options = vec![("scenario", scenario), ("depth", "etcd")];
    options.extend(position.as_deref().map(|position| ("step", position)));
    let mut store = Store::with_options(&options);
    if step.is_none() {
        store.reduce(Time::End);
    }
    ask(&mut store, node, variable);
    let text = store.why_text();
    let lines = Vec::from_iter(text.lines());
    format!("{scenario}, n{node}: {}\n  {}\n", lines[0], lines[2])
}

#[test]
fn the_first_row_gives_the_reason_with_its_values() {
    use Variable::*;
    let questions = [
        ("figure-7", Some(1074), 1, Next(3)),
        ("election", None, 1, Role),
        ("election", None, 3, Term),
        ("first-light", None, 1, Term),
        ("follower-into-snapshot", Some(120), 1, State(3)),
        ("follower-into-snapshot", None, 3, Committed),
        ("follower-into-snapshot", None, 3, Applied),
        ("follower-into-snapshot", Some(100), 3, Committed),
        ("restart", Some(157), 3, Committed),
        ("restart", Some(157), 3, Applied),
        ("restart", Some(157), 3, Term),
        ("restart", Some(157), 3, Role),
        ("restart", None, 3, Applied),
        ("membership", None, 4, Role),
        ("membership", None, 1, Match(4)),
        ("two-leaders", None, 1, Role),
        ("two-leaders", None, 1, Entry(3)),
        ("two-leaders", Some(350), 1, Role),
        ("two-leaders", Some(350), 1, Committed),
        ("check-quorum", Some(239), 1, Role),
    ];
    let rows = questions.map(|(name, step, node, variable)| first_row(name, step, node, variable));
    expect![[r#"
        figure-7, n1: Why is Next 5?
          step 1066 · 0.088 s n1 MaybeDecrTo `self.next = max(next, self.matched + 1);` «11 → 5» n3 rejected the MsgApp, so n1 moves Next back from 11 to 5. The RejectHint is 4, so n1 knows that no entry after that index can match, and does not probe those entries one by one.
        election, n1: Why is the role Leader?
          step 13 n1 count_vote `self.become_leader();` «StateCandidate → StateLeader» n1 becomes the leader in term 1, with 2 of 3 votes. It has the votes of n1, n2, and a quorum needs 2.
        election, n3: Why is the term 1?
          step 21 n3 step_higher_term `self.become_follower(m.term, NONE);` «0 → 1» n3 votes for n1 in term 1. n1’s MsgVote has term 1, which is later than n3’s term, 0.
        first-light, n1: Why is the term 1?
          step 46 · 1.156 s n1 step_higher_term `self.become_follower(m.term, NONE);` «0 → 1» n1 votes for n3 in term 1. n3’s MsgVote has term 1, which is later than n1’s term, 0.
        follower-into-snapshot, n1: Why is State Snapshot?
          n1 has paused replication to n3. It is waiting for n3 to acknowledge the snapshot at index 3, or for the transport to report its outcome. n1 has queued its MsgSnap for n3, but has not sent it yet.
        follower-into-snapshot, n3: Why is committed 3?
          step 124 n3 restore `self.log.restore(s, &mut self.events);` «1 → 3» n3 replaces its log with a snapshot at index 3. A snapshot holds only committed entries, so the commit index moves from 1 to 3. n1 has compacted the entries before index 4, so it can send those only as a snapshot.
        follower-into-snapshot, n3: Why is applied 3?
          step 135 n3 appliedSnap `self.applied_to(index, 0);` «1 → 3» n3 advances its applied index from 1 to 3. A leader’s snapshot at index 3 has replaced its state machine, which was at index 1. n1 has compacted the entries before index 4, so it can send those only as a snapshot.
        follower-into-snapshot, n3: Why is committed 0?
          step 100 n3 loadState n3 restarts with last log index 1. Its commit index was 1 before the crash, but that value was not fsynced, so the commit index that it read from disk is only 0.
        restart, n3: Why is committed 3?
          step 157 n3 loadState n3 restarts with last log index 4. Its commit index was 4 before the crash, but that value was not fsynced, so the commit index that it read from disk is only 3.
        restart, n3: Why is applied 3?
          step 157 n3 replayWAL n3 restarts with last log index 4. It restores its state machine from its snapshot at index 3.
        restart, n3: Why is the term 1?
          step 157 n3 loadState n3 restarts with last log index 4. It reads term 1 from its disk (HardState).
        restart, n3: Why is the role Follower?
          step 157 n3 becomeFollower n3 restarts with last log index 4. The disk does not store a role, so the node starts as a follower in term 1.
        restart, n3: Why is applied 4?
          step 171 n3 step_storage_apply_resp `self.applied_to(index, sizes.encoded);` «3 → 4» n3 advances its applied index from 3 to 4. Its commit index is 4, and its state machine has applied the entries up to index 4.
        membership, n4: Why is the role Follower?
          step 256 n4 switchToConfig n4 applies the membership change “make n4 a voter, make n5 a voter” (entry 4). Its configuration is now joint: a quorum needs 3 of the new voters (n1, n2, n3, n4, n5) and 2 of the old voters (n1, n2, n3).
        membership, n1: Why is Match 5?
          step 304 n1 MaybeUpdate `self.matched = n;` «4 → 5» n1 learns that n4 has the membership change at index 5. n4’s response acknowledges the log up to index 5.
        two-leaders, n1: Why is the role Follower?
          step 355 n1 step_higher_term `self.become_follower(m.term, m.from);` «StateLeader → StateFollower» n1 steps down: it has heard from n3, the leader in term 2. n3’s MsgHeartbeat has term 2, which is later than n1’s term, 1.
        two-leaders, n1: Why is entry 3 from term 2?
          step 380 n1 maybeAppend `self.append(&ents[(ci - offset) as usize..], events);` «from term 1 → from term 2» n1 discards x=old: its entry 3 has term 1, but n3’s has term 2. The entry was not committed, so no acknowledged write is lost. n3 did not have to retry at an earlier index, because the previous entry matched.
        two-leaders, n1: Why is the role Leader?
          step 32 n1 count_vote `self.become_leader();` «StateCandidate → StateLeader» n1 becomes the leader in term 1, with 3 of 5 votes. It has the votes of n1, n2, n3, and a quorum needs 3.
        two-leaders, n1: Why is committed 2?
          step 142 n1 raftLog.maybeCommit `self.commit_to(at.index).is_ok()` «1 → 2» n1 knows that x=1 is committed. Match has reached 2 for n1, n2, n3: that is 3 of 5 voters, and a quorum needs 3.
        check-quorum, n1: Why is the role Follower?
          step 239 · 1.851 s n1 check_quorum `self.become_follower(self.term, NONE);` «StateLeader → StateFollower» n1 steps down: it has not heard from a quorum. n2, n3 did not respond during the last election timeout. That leaves 1 of 3 voters, but CheckQuorum needs 2.
    "#]].assert_eq(&rows.concat());
}

#[test]
fn a_value_is_followed_through_a_restart_to_the_step_that_wrote_it() {
    let mut store = Store::with_options(&[("scenario", "restart"), ("depth", "etcd")]);
    store.reduce(Time::Seek(157));
    ask(&mut store, 3, Variable::Term);
    expect![[r#"
        Why is the term 1?
        On n3 | Earlier | Later
        step 157 n3 loadState n3 restarts with last log index 4. It reads term 1 from its disk (HardState).
        step 8 n3 step_higher_term `self.become_follower(m.term, NONE);` «0 → 1» n3 votes for n1 in term 1. n1’s MsgVote has term 1, which is later than n3’s term, 0.
        ^ MsgVote Term 1 Index 0 LogTerm 0
        step 1 n1 Campaign n1 starts an election for term 1.
    "#]].assert_eq(&store.why_text());
}

#[test]
fn a_question_about_a_follower_follows_the_message_to_that_follower() {
    let mut store = Store::fresh();
    store.open_script_text("cluster nodes=3\ncampaign 2\nrun until leader");
    for follower in [1, 3] {
        ask(&mut store, 2, Variable::State(follower));
        let departure = store.run.panels.why.as_ref().and_then(|it| it.departure.as_ref());
        assert_eq!(departure.map(|it| it.message.to), Some(follower));
    }
}

#[test]
fn a_question_about_a_role_or_a_term_also_selects_the_node() {
    let mut store = Store::fresh();
    for (node, variable) in [(2, Variable::Role), (3, Variable::Term)] {
        ask(&mut store, node, variable);
        assert!(store.screen().shows_why());
        assert_eq!(store.selection.node, Some(node));
    }
}

#[test]
fn a_value_that_changes_and_changes_back_in_one_step_is_traced_to_that_step() {
    let mut store = Store::with_options(&[("scenario", "follower-into-snapshot"), ("step", "119")]);
    ask(&mut store, 1, Variable::Next(3));
    assert_eq!(positions(&store)[0], 119);
    let text = store.why_text();
    assert!(text.contains("pr.become_snapshot(") && text.contains("«2 → 4»"), "{text}");
}
