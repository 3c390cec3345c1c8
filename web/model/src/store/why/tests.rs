//! Tests the panel as a user sees it.

use super::*;
use crate::action::{Action, Client, Command, Run, Select, StartAction, Study, Time, View, Why};
use crate::store::Store;
use crate::store::fixture::{at_backoff, lesson_files};
use crate::store::prefs::Depth;
use analysis::why::{Ending, Reading, Variable};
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
fn next_goes_back_to_the_heartbeat_after_the_heal() {
    let mut store = Store::with_options(&[("scenario", "stale-tail"), ("depth", "etcd")]);
    store.reduce(Command::Start(StartAction::Reconnect));
    store.watch_playback();
    store.reduce(Time::Seek(102));
    ask(&mut store, 1, Variable::Next(3));
    assert_eq!(positions(&store), [102, 98, 93, 82, 78, 75]);
    expect![[r#"
        Why is Next 3?
        n1’s Progress for n3 | Earlier: 6 | Later: 8
        0.406 s n1 MaybeDecrTo `self.next = max(next, self.matched + 1);` «6 → 3»
        ^ MsgAppResp Reject RejectHint 4 LogTerm 2 | msgsAfterAppend 0.382 s | Ready 0.383 s | Send 0.384 s | Step now
        0.382 s n3 handleAppendEntries n3 rejects the MsgApp: its log ends at index 4.
        ^ MsgApp Index 5 LogTerm 3 Entries [6–7]
        0.333 s n1 sendAppend n3’s MsgHeartbeatResp resumes n1’s paused replication.
        ^ MsgHeartbeatResp
        0.275 s n3 handleHeartbeat n3 follows n1 in term 4.
        ^ MsgHeartbeat
        0.231 s n1 tickHeartbeat
        : 0.149 s All links are restored. The MsgHeartbeat needed the link from n1 to n3.
        ^ MsgApp Index 2 LogTerm 1 Entries [3–7] → n3 | msgs now | Ready 0.407 s | Send 0.408 s | Step 0.467 s
    "#]].assert_eq(&store.why_text());
    ask(&mut store, 2, Variable::Committed);
    assert_eq!(positions(&store), [69, 63, 56, 49]);
}

#[test]
fn a_followers_applied_goes_back_to_the_proposal_in_both_views() {
    let mut store = at_backoff();
    ask(&mut store, 2, Variable::Applied);
    expect![[r#"
        Why is applied 7?
        On n2 | Earlier: 6 | Later
        0.149 s n2 raftLog.appliedTo `self.applied = index;` «6 → 7»
        0.144 s n2 commitTo n2 learns that x=1 is committed.
        ^ MsgApp Index 7 LogTerm 4 Commit 7
        0.121 s n1 bcastAppend n1 knows that x=1 is committed.
        ^ MsgAppResp Index 7
        0.074 s n2 handleAppendEntries n2 appends x=1 in memory (unstable).
        ^ MsgApp Index 6 LogTerm 4 Entries [7: x=1]
        event 49 n1 Propose n1 appends x=1 to its log as entry 7.
    "#]]
    .assert_eq(&store.why_text());
    store.reduce(View::Depth(Depth::Paper));
    ask(&mut store, 2, Variable::LastApplied);
    expect![[r#"
        Why is lastApplied 7?
        On n2 | Earlier: 6 | Later
        0.148 s n2 publishEntries
        0.144 s n2 commitTo n2 learns that x=1 is committed.
        ^ AppendEntries leaderCommit 7
        0.121 s n1 bcastAppend n1 knows that x=1 is committed.
        ^ AppendEntries ✓
        0.074 s n2 handleAppendEntries n2 appends x=1 in memory.
        ^ AppendEntries x=1
        event 49 n1 Propose n1 appends x=1 to its log as entry 7.
    "#]]
    .assert_eq(&store.why_text());
}

#[test]
fn every_kind_of_value_starts_at_the_code_that_wrote_it() {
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
        event 21 n1 becomeLeader `self.state = StateType::Leader;` «StateCandidate → StateLeader»
        Why is the term 4?
        0.275 s n3 reset `self.term = term;` «2 → 4»
        Why is entry 7 from term 4?
        0.074 s n2 truncateAndAppend n2 appends x=1 in memory (unstable).
        Why is committed 7?
        0.121 s n1 commitTo `self.committed = tocommit;` «6 → 7»
        Why is Match 7?
        0.121 s n1 MaybeUpdate `self.matched = n;` «6 → 7»
        Why is Match 0?
        event 21 n1 reset `*pr = Progress {` «absent → 0»
        Why is Next 8?
        event 49 n1 SentEntries `self.next += entries;` «7 → 8»
        Why is State Replicate?
        event 35 n1 ResetState `self.state = state;` «StateProbe → StateReplicate»
        Why is State Replicate?
        event 21 n1 ResetState `self.state = state;` «StateProbe → StateReplicate»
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
    assert_eq!(
        Vec::from_iter(opened),
        ["send", "readyWithoutAccept", "transport.Send", "Step"]
    );
}

#[test]
fn a_long_chain_shows_four_messages_at_a_time() {
    let mut store = Store::fresh();
    store.open_script_text(
        "cluster nodes=2 clock=off probe=decrement\ndisk 1 1: 1: 1: 1: 1: 1: term=1\ncampaign 1\nstabilize\n",
    );
    store.reduce(Time::End);
    ask(&mut store, 1, Variable::State(2));
    let messages = |store: &Store| {
        answer(store)
            .rows
            .iter()
            .filter(|it| it.message.is_some())
            .count()
    };
    assert_eq!(
        (messages(&store), answer(&store).ending),
        (4, Some(Ending::Cut))
    );
    store.reduce(Why::More);
    finish(&mut store);
    assert_eq!(
        (messages(&store), answer(&store).ending),
        (6, Some(Ending::Complete))
    );
}

#[test]
fn an_entry_that_arrives_late_names_the_restart_and_the_step_that_created_it() {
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
        event 119 n3 truncateAndAppend n3 learns that x=1 is committed.
        ^ MsgApp Index 1 LogTerm 1 Entries [2: x=1] | msgs event 115 | Ready event 116 | Send event 117 | Step event 119
        event 115 n1 sendAppend n3 rejected the MsgApp, so n1 moves Next back to 2, just after Match.
        ^ MsgAppResp Reject RejectHint 1 LogTerm 1
        event 111 n3 handleAppendEntries n3 rejects the MsgApp: its log ends at index 1.
        ^ MsgApp Index 2 LogTerm 1 Commit 2
        event 107 n1 sendAppend n3’s MsgHeartbeatResp makes n1 check on that follower’s log.
        ^ MsgHeartbeatResp
        event 97 n3 handleHeartbeat n3 learns that the no-op entry is committed.
        : event 63 n1 appendEntry n1 appends x=1 to its log as entry 2. This step created entry 2.
        ^ MsgAppResp Index 2 → n1 | msgsAfterAppend event 119 | Ready event 120 | Send event 124 | Step now
    "#]].assert_eq(&store.why_text());
}

#[test]
fn a_trace_names_the_step_and_guesses_no_cause() {
    let mut store = Store::fresh();
    store.open_script_text(include_str!(
        "../../../../../tests/released/5858931/traces/elected.jsonl"
    ));
    store.reduce(Time::End);
    let leader = store.run.leader().expect("the trace elects a leader");
    ask(&mut store, leader, Variable::Role);
    expect![[r#"
        Why is the role Leader?
        On n2 | Earlier: Candidate | Later
        1.385 s n2 n2 becomes the leader in term 1.
        A trace does not record calls or queues, so the cause of this step is unknown.
    "#]]
    .assert_eq(&store.why_text());
}

#[test]
fn a_lesson_shows_nothing_of_its_future() {
    let mut store = Store::fresh();
    store.reduce(Study::Start(Box::new(lesson_files(
        "28-one-write-through-the-source",
    ))));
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
    lesson.reduce(Study::Start(Box::new(lesson_files(
        "06-probe-replicate-inflights",
    ))));
    let embed = Store::with_options(&[("embed", "1"), ("controls", "full")]);
    for mut store in [lesson, embed] {
        let leader = store.run.leader().expect("there is a leader");
        ask(&mut store, leader, Variable::Role);
        store.repeat(2, Why::Row(0));
        assert!(store.screen().source_layout().is_some());
        assert_eq!(store.selected_name(), "becomeLeader");
        store.reduce(View::Escape);
        assert!(store.screen().answer().is_some());
    }
}
