//! Tests the Follow button and its sentences.

use crate::action::{Code, Command, Direction, StartAction, Study, Time, View, Why};
use crate::store::Store;
use crate::store::fixture::lesson_files;
use crate::store::inspector::follow::followed_stop;
use crate::store::screen::sizes::{MeasuredPane, Size};
use crate::view_model::inspect::source::follow::{self, FollowVm};
use crate::view_model::inspect::source::sentence::sentence;
use crate::view_model::log_diagram::log_diagram;
use causes::follow::Happening;
use causes::why::{Variable, Watch};
use expect_test::expect;
use test_support::sweep;

/// The maximum number of clicks on Follow that any of these tests needs to reach the last stop.
const MAX_PRESSES: usize = 30;

fn start_page() -> Store {
    Store::with_options(&[("keys", "page")])
}

fn buttons(store: &Store) -> Option<FollowVm> {
    follow::buttons(store.scene(), store.screen())
}

fn reason(store: &Store) -> String {
    let stop = sentence(store.scene(), &store.playback).expect("Follow is at a stop");
    format!("{} {}\n", stop.subject, stop.text)
}

/// Presses Follow until its last stop, and returns the sentences.
fn follow_to_end(store: &mut Store) -> Vec<String> {
    let mut reasons = Vec::new();
    while !buttons(store).expect("there is an entry").is_at_last {
        store.reduce(Code::Follow(Direction::Next));
        reasons.push(reason(store));
        assert!(reasons.len() <= MAX_PRESSES, "{reasons:#?}");
    }
    reasons
}

#[test]
fn a_write_in_etcds_server_reaches_the_store_on_applyc() {
    let mut store = Store::fresh();
    store.open_script_text("cluster host=etcdserver\ncampaign 1\nrun until quiet\npropose 1 x=1");
    store.reduce(Time::End);
    let told = follow_to_end(&mut store).concat();
    assert!(told.contains("receives x=1 on applyc.") && !told.contains("commitC"), "{told}");
}

#[test]
fn after_the_crash_of_a_leader_the_request_to_a_running_voter_is_followed() {
    let mut store = start_page();
    store.reduce(Command::Start(StartAction::CrashLeader));
    store.watch_playback();
    let told = follow_to_end(&mut store).concat();
    assert!(told.contains("queues a") && !told.contains("for n1 in msgs"), "{told}");
}

#[test]
fn the_write_of_the_start_page_is_followed_to_a_followers_store_and_back() {
    let mut store = start_page();
    let reasons = follow_to_end(&mut store);
    assert!(reasons.len() <= 24, "a routine write takes {} presses", reasons.len());
    expect![[r#"
        1 of 24 n1’s HTTP handler receives the request for x=1, and proposes it.
        2 of 24 node.run owns raft’s state, so it takes the MsgProp with x=1 from propc and passes it to Step.
        3 of 24 n1 is the leader, so it gives x=1 index 7 and term 4, and appends it to unstable.
        4 of 24 Next for n2 is 7, so n1 queues a MsgApp with Index 6 and LogTerm 4. The message carries x=1. Nothing is sent yet.
        5 of 24 raft does no I/O, so it hands x=1 to the application in the Entries of a Ready.
        6 of 24 n1’s application writes x=1 to the WAL.
        7 of 24 n1’s application appends x=1 to Storage, from which raft reads its log.
        8 of 24 n1’s application passes the MsgApp with x=1 to the transport, which sends it to n2.
        9 of 24 n1 acknowledges x=1 to itself, which raises its own Match from 6 to 7.
        10 of 24 The voters’ Match values are n1=7, n2=6, n3=0, so a quorum has reached index 6. x=1 is at index 7, so n1 cannot commit it yet.
        11 of 24 Storage has x=1 now, so it leaves n1’s unstable: offset moves from 7 to 8.
        12 of 24 n2’s entry 6 has term 4, and n1’s MsgApp has LogTerm 4, so the logs match up to that index.
        13 of 24 n2 appends x=1 to unstable, at index 7.
        14 of 24 n2 queues its MsgAppResp for n1 in msgsAfterAppend, and not in msgs.
        15 of 24 n2’s application writes x=1 to the WAL.
        16 of 24 n2 sends n1 the MsgAppResp that acknowledges x=1. The response has waited for the fsync.
        17 of 24 Storage has x=1 now, so it leaves n2’s unstable: offset moves from 7 to 8.
        18 of 24 n1 receives n2’s acknowledgement, and raises n2’s Match from 6 to 7.
        19 of 24 The voters’ Match values are n1=7, n2=7, n3=0, so a quorum has reached index 7. Entry 7 is from the leader’s own term, 4, so n1 commits up to that index.
        20 of 24 n1’s store receives x=1 on commitC. This step sets x to "1". It had no value before.
        21 of 24 The application reports that it has applied x=1, so n1’s applied moves from 6 to 7.
        22 of 24 A message from the leader raises n2’s commit index from 6 to 7, so n2 learns that x=1 is committed.
        23 of 24 n2’s store receives x=1 on commitC. This step sets x to "1". It had no value before.
        24 of 24 The application reports that it has applied x=1, so n2’s applied moves from 6 to 7.
    "#]].assert_eq(&reasons.concat());
    for expected in reasons.iter().rev().skip(1) {
        store.reduce(Code::Follow(Direction::Previous));
        assert_eq!(reason(&store), *expected);
    }
    assert!(buttons(&store).is_some_and(|it| it.is_at_first));
}

#[test]
fn after_the_start_action_has_played_follow_begins_at_the_proposal() {
    let mut store = start_page();
    store.reduce(Command::Start(StartAction::FollowProposal));
    store.watch_playback();
    store.reduce(Code::Follow(Direction::Next));
    assert_eq!(store.selected_name(), "ServeHTTP");
}

#[test]
fn a_selected_entry_is_followed_instead_of_that_of_the_step() {
    let mut store = Store::fresh();
    store.open_script_text("cluster clock=off\ncampaign 1\nstabilize\npropose 1 x=1\nstabilize\npropose 1 x=2\nstabilize\npropose 1 y=1\nstabilize\n");
    assert_eq!(buttons(&store).expect("there are entries").label, "Follow y=1");
    store.reduce(Why::Ask(Watch { node: 2, variable: Variable::Entry(3) }));
    let reasons = follow_to_end(&mut store);
    assert!(reasons[reasons.len() - 2].contains(r#"x from "1" to "2""#), "{reasons:#?}");
}

#[test]
fn an_entry_that_is_selected_on_a_follower_is_followed_through_its_repair() {
    let mut store = start_page();
    store.reduce(Command::Start(StartAction::Reconnect));
    store.watch_playback();
    store.reduce(Why::Ask(Watch { node: 3, variable: Variable::Entry(7) }));
    expect![[r#"
        1 of 28 n1’s HTTP handler receives the request for x=1, and proposes it.
        2 of 28 node.run owns raft’s state, so it takes the MsgProp with x=1 from propc and passes it to Step.
        3 of 28 n1 is the leader, so it gives x=1 index 7 and term 4, and appends it to unstable.
        4 of 28 raft does no I/O, so it hands x=1 to the application in the Entries of a Ready.
        5 of 28 n1’s application writes x=1 to the WAL.
        6 of 28 n1’s application appends x=1 to Storage, from which raft reads its log.
        7 of 28 n1 acknowledges x=1 to itself, which raises its own Match from 6 to 7.
        8 of 28 The voters’ Match values are n1=7, n2=6, n3=0, so a quorum has reached index 6. x=1 is at index 7, so n1 cannot commit it yet.
        9 of 28 Storage has x=1 now, so it leaves n1’s unstable: offset moves from 7 to 8.
        10 of 28 The voters’ Match values are n1=7, n2=7, n3=0, so a quorum has reached index 7. Entry 7 is from the leader’s own term, 4, so n1 commits up to that index.
        11 of 28 n1’s store receives x=1 on commitC. This step sets x to "1". It had no value before.
        12 of 28 The application reports that it has applied x=1, so n1’s applied moves from 6 to 7.
        13 of 28 Next for n3 is 6, so n1 queues a MsgApp with Index 5 and LogTerm 3. The message carries x=1. Nothing is sent yet.
        14 of 28 n1’s application passes the MsgApp with x=1 to the transport, which sends it to n3.
        15 of 28 n3 rejects the MsgApp: its log ends at index 4. It has no entry at Index 5 to compare with LogTerm 3.
        16 of 28 n3 queues its rejection with RejectHint 4 and LogTerm 2. It searches its log backward for a term of at most 3 and finds term 2 at index 4. That index becomes the RejectHint.
        17 of 28 n3 rejected the MsgApp, so n1 moves Next back from 6 to 3. The RejectHint is entry 4, of term 2. n1’s entries from index 3 on have later terms and cannot match, so it does not probe them.
        18 of 28 Next for n3 is 3, so n1 queues a MsgApp with Index 2 and LogTerm 1. The message carries x=1. Nothing is sent yet.
        19 of 28 n3’s entry 2 has term 1, and n1’s MsgApp has LogTerm 1, so the logs match up to that index.
        20 of 28 n3 discards entries 3–4: its entry 3 has term 2, but n1’s has term 3. The entries were not committed, so no acknowledged write is lost.
        21 of 28 n3 appends x=1 to unstable, at index 7.
        22 of 28 A message from the leader raises n3’s commit index from 2 to 7, so n3 learns that x=1 is committed.
        23 of 28 n3 queues its MsgAppResp for n1 in msgsAfterAppend, and not in msgs.
        24 of 28 n3’s application writes x=1 to the WAL.
        25 of 28 n3 sends n1 the MsgAppResp that acknowledges x=1. The response has waited for the fsync.
        26 of 28 n3’s store receives x=1 on commitC. This step sets x to "1". It had no value before.
        27 of 28 Storage has x=1 now, so it leaves n3’s unstable: offset moves from 3 to 8.
        28 of 28 The application reports that it has applied x=1, so n3’s applied moves from 2 to 7.
    "#]].assert_eq(&follow_to_end(&mut store).concat());
}

#[test]
fn a_lesson_is_followed_only_as_far_as_its_card() {
    let mut store = Store::fresh();
    store.reduce(Study::Start(Box::new(lesson_files("28-one-write-through-the-source"))));
    store.reduce(Study::TurnCard(Direction::Next));
    let card = store.position();
    follow_to_end(&mut store);
    assert_eq!(store.position(), card);
}

#[test]
fn among_seven_nodes_the_follower_that_gets_the_entry_is_in_the_first_two_lanes() {
    expect_leader_and_follower_first(1, "");
}

#[test]
fn in_a_partition_the_leaders_side_has_the_first_lanes() {
    expect_leader_and_follower_first(5, "partition (1,2,3) (4,5,6,7)");
}

fn expect_leader_and_follower_first(leader: u64, fault: &str) {
    let mut store = Store::fresh();
    store.reduce(View::Resized(MeasuredPane::Page, Size::new(1440.0, 900.0)));
    store.open_script_text(&format!(
        "cluster nodes=7 clock=off\ncampaign {leader}\nstabilize\n{fault}\npropose {leader} x=1\nstabilize\n"
    ));
    let mut sent_count = 0;
    while !buttons(&store).expect("there is an entry").is_at_last {
        store.reduce(Code::Follow(Direction::Next));
        let following = followed_stop(&store.run).expect("Follow is at a stop");
        if let Happening::Queued { to, .. } = following.journey.stops[following.at].happening {
            let lanes = log_diagram(&store, Size::new(600.0, 200.0)).lanes;
            assert_eq!([lanes[0].head.node, lanes[1].head.node], [leader, to]);
            sent_count += usize::from(to != 2 && lanes.len() > 2);
        }
    }
    assert!(sent_count > 0);
}

#[test]
fn follow_is_offered_only_where_it_leads_somewhere_and_says_where() {
    let mut labels = std::collections::BTreeSet::new();
    let mut preset = Store::fresh();
    preset.open_script_text("cluster clock=off\ndisk 1 1: 1:a=1 term=1\ntick 1\ntick 1\ntick 1");
    let scenarios = ["follower-into-snapshot", "figure-7", "election", "stale-read"];
    for (id, mut store) in
        scenarios.map(|id| (id, Store::with_scenario(id))).into_iter().chain([("preset", preset)])
    {
        for position in sweep::sample((0..=store.run.timeline.len()).step_by(3)) {
            store.reduce(Code::Close);
            store.reduce(Time::Seek(position));
            let offer = buttons(&store);
            store.reduce(Code::Follow(Direction::Next));
            assert_eq!(offer.is_some(), followed_stop(&store.run).is_some(), "{id} at {position}");
            labels.insert(offer.map(|it| it.label));
        }
    }
    if sweep::is_full() {
        for label in [None, Some("Follow the last election"), Some("Follow the next election")] {
            assert!(labels.contains(&label.map(str::to_owned)), "{label:?} in {labels:?}");
        }
        assert!(labels.iter().flatten().any(|it| it.starts_with("Follow the last write")));
    }
}

#[test]
fn the_search_opens_the_tick_that_starts_an_election() {
    let mut store = start_page();
    store.choose_result("tickElection");
    assert!(store.run.step_calls().calls.spelled("hup").next().is_some());
    assert_eq!(buttons(&store).unwrap().label, "Follow the election");
}
