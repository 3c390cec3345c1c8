//! Tests that *Cause a rejection* works from many states, and changes nothing where it cannot.
use crate::action::{Client, Command, Run, StartAction, Time};
use crate::i18n::{Key, keys};
use crate::store::Store;
use cluster::event::{Event, LogEvent};
use cluster::input::{Input, NodeInput};
use cluster::prng::Prng;
use expect_test::expect;
use raft_core::ProgressState;
use test_support::sweep;
use timeline::lab::Lab;

/// Arguments of the `cluster` command.
const SETTINGS: [&str; 12] = [
    "",
    "prevote=true",
    "checkquorum=true",
    "prevote=true checkquorum=true lease-reads=true",
    "async-writes=true",
    "inflight=1 max-size-per-msg=0",
    "snapshots=1/0",
    "snapshots=4/2 torn-tail=true",
    "probe=last-index",
    "loss=5% duplication=5% reorder=true",
    "report-unreachable=true forwarding=false",
    "tick=2s",
];

fn open(script: &str) -> Store {
    let mut store = Store::fresh();
    store.open_script_text(script);
    assert_eq!(store.view.script.error, None, "{script}");
    store
}

/// Asserts that playback stopped at four headlines for the first rejection, at each later backoff
/// and at the log repair, and that it ended as soon as the leader knew that the logs match.
fn assert_only_rejections(store: &Store, held: &[String]) {
    let stops = ["sends MsgApp", "rejects the", "MsgAppResp", "rejected the MsgApp, so"];
    let last_backoff = held.iter().rposition(|text| text.contains(stops[3])).expect("a backoff");
    let (rejections, repair) = held.split_at(last_backoff + 1);
    // With one entry per message, the move to Replicate precedes the end. A snapshot has its own
    // stops.
    let sends_singly = store.lab().config().unwrap().max_size_per_msg == 0;
    let of_entries = repair.iter().filter(|text| !text.to_lowercase().contains("snapshot")).count();
    assert!(repair.len() >= 2 && of_entries <= if sends_singly { 3 } else { 2 }, "{held:#?}");
    let mut pairs = rejections.iter().zip(stops.iter().chain(std::iter::repeat(&stops[3])));
    let is_whole = rejections.len() >= stops.len();
    assert!(is_whole && pairs.all(|(text, stop)| text.contains(stop)), "{held:#?}");

    let (follower, _) = held[1].split_once(' ').expect("the headline names a node");
    let mut timeline = store.run.timeline.clone();
    let replicates = |lab: &Lab| {
        let nodes = lab.nodes();
        let leader = status::leader(&nodes).expect("the cluster has a leader");
        let row = leader.progress.iter().find(|row| format!("n{}", row.follower) == follower);
        row.is_some_and(|it| (it.state, it.matched) == (ProgressState::Replicate, leader.log.last))
    };
    assert!(replicates(timeline.lab()), "{held:#?}");
    timeline.back();
    assert!(!replicates(timeline.lab()), "{held:#?}");
}

/// Causes a rejection, and returns the largest amount by which the leader moved `Next` back in the
/// Probe state during its playback.
fn longest_backoff(store: &mut Store) -> u64 {
    store.reduce(Command::CauseRejection);
    let start = store.position();
    let held = store.watch_playback();
    assert_only_rejections(store, &held);
    assert_eq!(store.lab().violations(), []);
    let mut timeline = store.run.timeline.clone();
    timeline.seek(start);
    let mut longest = 0;
    while timeline.position() < store.position() && timeline.step() {
        for event in timeline.events() {
            if let Event::Log(LogEvent::RejectHandled {
                state: ProgressState::Probe,
                next_before,
                next_after,
                ..
            }) = event
            {
                longest = longest.max(next_before - next_after);
            }
        }
    }
    longest
}

#[test]
fn a_hint_skips_entries_across_cluster_sizes_settings_seeds_and_start_times() {
    let count = sweep::size(8 * SETTINGS.len() as u64) as usize;
    let cases = (2..=9).flat_map(|nodes| SETTINGS.map(|settings| (nodes, settings)));
    let mut failures = Vec::new();
    for (seed, (nodes, settings)) in (1..).zip(cases.cycle().take(count)) {
        let mut store = open(&format!(
            "cluster nodes={nodes} seed={seed} {settings}\nrun until leader max=200s\n"
        ));
        store.repeat(seed % 3, Client::ProposeDraft);
        store.repeat(seed % 23, Input::Next);
        if seed % 5 == 0 {
            store.reduce(Input::SetClock { on: false });
        }
        if longest_backoff(&mut store) < 2 {
            failures.push((nodes, seed, settings, store.notice_keys()));
        }
    }
    assert_eq!(failures, []);
}

#[test]
fn a_healthy_cluster_shows_a_term_mismatch_that_moves_next_back_by_several_entries() {
    sweep::for_each(sweep::seeds(100), |seed| {
        let mut prng = Prng::new(seed);
        let (nodes, seed) = ((3 + seed % 7).to_string(), seed.to_string());
        let mut store =
            Store::with_options(&[("nodes", &nodes), ("seed", &seed), ("depth", "etcd")]);
        for _ in 0..prng.below(12) {
            store.reduce(Client::ProposeDraft);
            store.repeat(prng.below(60) as usize, Input::Next);
        }
        // This also checks that playback ends at Replicate.
        assert!(longest_backoff(&mut store) >= 3, "seed {seed}");
        let played = store.run.caused_rejection().expect("it has played").positions.clone();
        let timeline = &mut store.run.timeline;
        timeline.seek(*played.start());
        let is_mismatch = |event: &Event| {
            matches!(event, Event::Log(LogEvent::AppRejected { follower_term: Some(_), .. }))
        };
        while !timeline.events().iter().any(is_mismatch) {
            assert!(timeline.step() && played.contains(&timeline.position()), "seed {seed}");
        }
    });
}

#[test]
fn it_works_repeatedly_and_after_faults() {
    let faults = [
        "crash 1",
        "isolate 3\ncrash 1",
        "crash 1\ncrash 2\ncrash 3",
        "crash 2",
        "pause 3",
        "isolate 1",
        "isolate 3\npropose 1 a=1\nrun 5s",
    ];
    for fault in faults {
        let mut store = open(&format!("cluster nodes=3\ncampaign 1\nrun until quiet\n{fault}\n"));
        for _ in 0..2 {
            assert!(longest_backoff(&mut store) > 1, "{fault}");
        }
    }
}

#[test]
fn the_start_page_only_needs_its_partition_healed() {
    let mut store = Store::with_scenario("stale-tail");
    assert_eq!(longest_backoff(&mut store), 3);
    let caused = store.run.caused_rejection().expect("the backoff is shown");
    assert_eq!((caused.set_up, caused.has_ended_faults), (super::SetUp::Repair, false));
    assert_eq!(store.notice_keys(), []);
}

#[test]
fn a_rejection_can_be_caused_after_the_start_pages_leader_crashes() {
    let mut store = Store::with_scenario("stale-tail");
    store.reduce(Input::Node(1, NodeInput::Crash));
    assert!(
        store
            .run
            .describe_step(store.screen().depth())
            .reasons
            .contains(&narration::keys::TOLD_CRASH_BLOCKS_ELECTION)
    );
    assert!(longest_backoff(&mut store) > 1);
}

#[test]
fn a_rejection_plays_without_other_headlines_after_any_start_action() {
    for action in [StartAction::FollowProposal, StartAction::Reconnect, StartAction::CrashLeader] {
        let mut store = Store::with_options(&[("keys", "page")]);
        store.reduce(Command::Start(action));
        store.watch_playback();
        assert!(longest_backoff(&mut store) > 1, "{action:?}");
    }
}

#[test]
fn the_decrement_strategy_is_kept_and_moves_back_by_one() {
    let mut store = Store::with_options(&[("probe", "decrement")]);
    assert_eq!(longest_backoff(&mut store), 1);
}

#[test]
fn the_default_run_plays_one_undisturbed_rejection() {
    let mut store = Store::fresh();
    store.reduce(Command::CauseRejection);
    expect![[r#"
        n2 sends MsgApp to n3 with Index 5 and LogTerm 2.
        n3 rejects the MsgApp: its entry 5 has term 1, not 2.
        n3 responds with MsgAppResp: Reject, RejectHint 5, LogTerm 1.
        n3 rejected the MsgApp, so n2 moves Next back from 6 to 2.
        n3 discards entries 2–5: its entry 2 has term 1, but n2’s has term 2.
        n2 moves n3’s Progress from Probe to Replicate."#]]
    .assert_eq(&store.watch_playback().join("\n"));
}

#[test]
fn one_undo_reverts_it_and_links_and_saved_runs_replay_it() {
    let mut store = Store::fresh();
    let before = store.lab().clone();
    longest_backoff(&mut store);
    let link = store.screen().share_fragment(&store.playback).expect("the run fits into a link");
    assert!(Store::with_options(&[("link", &link)]).lab().nodes() == store.lab().nodes());
    let mut reloaded = Store::fresh();
    assert!(reloaded.resume(&store.work().serialize_run().expect("the run is short")));
    assert!(reloaded.lab().nodes() == store.lab().nodes());
    store.reduce(Run::Undo);
    assert!(*store.lab() == before);
    assert_eq!(store.run.timeline.len(), store.position());
}

#[test]
fn inputs_recorded_ahead_are_not_replayed() {
    let mut store = Store::fresh();
    let start = store.position();
    store.reduce(Input::Node(1, NodeInput::Crash));
    store.reduce(Time::Seek(start));
    assert!(longest_backoff(&mut store) > 1);
    assert_eq!(store.run.timeline.branches().len(), 1);
}

#[test]
fn an_impossible_rejection_is_explained_and_changes_nothing() {
    let elected = "cluster nodes=3\ncampaign 1\nrun until quiet\n";
    let cases: [(Store, Key); 4] = [
        (Store::with_options(&[("nodes", "1")]), keys::REJECTION_NO_FOLLOWER),
        (Store::with_options(&[("readonly", "")]), keys::REFUSAL_READONLY),
        (open(&format!("{elected}set loss=100%\n")), keys::REJECTION_FAILED),
        (open("add-nodes 1 voters=(1) index=2\n----\nok\n"), keys::REJECTION_NOT_SIMULATED),
    ];
    for (mut store, notice) in cases {
        let (before, length) = (store.lab().clone(), store.run.timeline.len());
        store.reduce(Command::CauseRejection);
        assert_eq!(store.notice_keys(), [notice]);
        assert!(*store.lab() == before && store.run.timeline.len() == length);
        assert!(!store.playback.is_playing());
    }
}
