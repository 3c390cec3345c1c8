//! Tests that in free play, a step's diagram, offered button and selected call all match its
//! headline.

use crate::action::{Command, StartAction, Time};
use crate::store::Store;
use crate::view_model::inspect::calls::{TreeSize, calls};
use crate::view_model::log_diagram::log_diagram;
use crate::view_model::narration::{NarrationVm, Offer, narration};
use crate::view_model::rich_text::plain;
use cluster::input::{Input, NetworkInput, NodeInput};
use diagram::{DiagramVm, PaneSize, Role};
use expect_test::expect;

const ELECTED: &str = "cluster nodes=3 seed=1\nrun 1415ms\n";

fn at_end(script: &str) -> Store {
    let mut store = Store::with_options(&[("depth", "etcd")]);
    store.open_script_text(script);
    store.reduce(Time::End);
    store
}

fn told(store: &Store) -> NarrationVm {
    narration(store.scene(), store.screen(), &store.playback, &store.selection)
}

fn paragraphs(store: &Store) -> String {
    let vm = told(store);
    let texts = vm.cause.iter().chain([&vm.headline, &vm.explanation]).chain(&vm.after);
    Vec::from_iter(texts.map(|it| plain(it))).join("\n")
}

fn drawn(store: &Store) -> DiagramVm {
    log_diagram(store, PaneSize::new(903.0, 596.0))
}

/// Seeks to the first step whose headline contains `words`.
fn seek_headline(store: &mut Store, words: &str) {
    let found = (0..=store.run.timeline.len()).any(|position| {
        store.reduce(Time::Seek(position));
        plain(&told(store).headline).contains(words)
    });
    assert!(found, "no headline says “{words}”");
}

#[test]
fn many_responses_share_one_headline_and_the_details_list_each() {
    let mut store = at_end(&format!(
        "{ELECTED}crash 2\nrepeat 40 put 3 x={{n}}\nrun 168ms\nrestart 2\nrun 574ms"
    ));
    seek_headline(&mut store, "writes: x=9 to x=40.");
    expect![[r#"
        The client receives the responses to 32 writes: x=9 to x=40.
        n3’s state machine has applied them, the last as entry 41. The marker applied stays at 9 until Advance."#]]
    .assert_eq(&paragraphs(&store));
    assert_eq!(told(&store).more.len(), 32);
}

#[test]
fn a_batch_of_appends_is_narrated_once_and_then_its_lost_messages() {
    let mut store =
        at_end("cluster nodes=7 seed=1\nrun 1415ms\nset loss=40%\nrepeat 3 put 3 x={n}\nrun 100ms");
    seek_headline(&mut store, "does not reach");
    expect![[r#"
        n3 sends entries 2–4 to n1, n2, n4, n5, n6, n7. It uses 3 messages per follower.
        n3’s MsgApp does not reach n1.
        The lost messages carried entries 2–3. The link dropped them at random. The other messages are in flight.
        n3’s MsgApp does not reach n2. The lost messages carried entries 2, 4. The link dropped them at random. The other messages are in flight."#]]
    .assert_eq(&paragraphs(&store));
}

#[test]
fn of_several_backoffs_only_the_narrated_one_is_drawn_and_compared() {
    let mut store = Store::with_options(&[("scenario", "figure-7"), ("depth", "etcd")]);
    let mut backoffs = 0;
    for _ in 0..200 {
        store.reduce(Time::Step);
        let (vm, picture) = (told(&store), drawn(&store));
        let is_repaired = |drawing: &&diagram::Drawing| {
            drawing.all(Role::Backoff).chain(drawing.all(Role::Check)).next().is_some()
        };
        let arcs = picture.drawings().filter(is_repaired).count();
        assert!(arcs <= 1, "at {}", store.position());
        let is_probe = plain(&vm.headline).contains("sends MsgApp");
        // The marks end with the acknowledgement, but its backoff can still be compared.
        let is_acknowledgement = plain(&vm.headline).contains("from Probe to Replicate");
        let is_offered = vm.offer == Some(Offer::Compare);
        assert!(
            is_offered == (arcs == 1 || is_probe) || is_offered && is_acknowledgement,
            "{vm:?}"
        );
        backoffs += arcs;
    }
    assert!(backoffs > 10, "{backoffs}");
}

#[test]
fn a_finished_repair_is_drawn_at_a_mark_but_not_at_rest() {
    let script = format!(
        "{ELECTED}crash 2\nrepeat 4 put 3 x={{n}}\nrun 300ms\nmark before\nrestart 2\nrun 600ms\n"
    );
    let arcs = |script: &str| drawn(&at_end(script)).all(Role::Backoff).count();
    assert_eq!([arcs(&script), arcs(&format!("{script}mark repaired"))], [0, 1]);
}

#[test]
fn a_count_of_replicas_takes_the_place_of_a_followers_backoff() {
    let mut store = at_end(&format!(
        "{ELECTED}crash 1\ncrash 2\nrepeat 3 put 3 x={{n}}\nrun 100ms\nrestart 2\nrun 600ms"
    ));
    seek_headline(&mut store, "Entries 2–4 are on a quorum");
    let picture = drawn(&store);
    assert_eq!((picture.all(Role::Backoff).count(), picture.all(Role::Voter).count()), (0, 3));
}

#[test]
fn an_entry_that_a_snapshot_covers_is_not_struck() {
    let mut store = at_end(&format!(
        "{ELECTED}crash 2\nrepeat 10 put 3 x={{n}}\nrun 227ms\nsnapshot 3\nrun 37ms\nrestart 2\nrun 307ms"
    ));
    seek_headline(&mut store, "replaces its log with a snapshot");
    while store.position() < store.run.timeline.len() {
        let struck =
            drawn(&store).all(Role::DeletedCell).filter(|it| it.variant == "is-struck").count();
        assert_eq!(struck, 0, "at {}", store.position());
        store.reduce(Time::Step);
    }
}

#[test]
fn the_selected_call_is_the_role_change_that_the_headline_reports() {
    let mut store = Store::with_options(&[("keys", "page")]);
    store.reduce(Command::Start(StartAction::CrashLeader));
    store.watch_playback();
    // At the end of a demonstration, its result would be the headline.
    store.run.user.demonstrations.end();
    let selected =
        ["n2 starts an election for term 5", "n2 becomes the leader in term 5"].map(|words| {
            seek_headline(&mut store, words);
            let mut rows =
                calls(store.scene(), &store.playback, TreeSize::Summary).rows.into_iter();
            let row = rows.find(|row| row.is_selected).unwrap();
            format!("{}: {}", row.name, row.change.unwrap())
        });
    expect![[r#"
        becomeCandidate: state StateFollower → StateCandidate
        becomeLeader: state StateCandidate → StateLeader"#]]
    .assert_eq(&selected.join("\n"));
}

#[test]
fn a_removed_leader_is_said_to_drop_writes_and_crashing_it_brings_a_new_leader() {
    let mut store = at_end(&format!("{ELECTED}propose-conf-change 3 r3\nrun 500ms"));
    expect![[r#"
        All quiet: every member has every entry.
        n3 is still the leader, but it appends no writes, because it is no longer a member. To get a leader that accepts writes, crash n3 or transfer its leadership to a voter."#]].assert_eq(&paragraphs(&store));
    assert!(told(&store).next.is_empty());
    store.reduce(Input::Node(3, NodeInput::Crash));
    store.repeat(300, Input::Next);
    assert!(store.run.leader().is_some());
}

#[test]
fn without_a_quorum_in_a_partition_the_advice_is_to_heal_and_to_restart() {
    let mut store = Store::with_options(&[("keys", "page")]);
    for node in [1, 2] {
        store.reduce(Input::Node(node, NodeInput::Crash));
    }
    let advice = plain(&told(&store).explanation);
    assert!(advice.contains("Heal the network, and restart"), "{advice}");
    store.reduce(Input::Network(NetworkInput::Heal));
    store.reduce(Input::Node(2, NodeInput::Restart));
    store.reduce(Input::SetClock { on: true });
    store.repeat(500, Input::Next);
    assert!(store.run.leader().is_some());
}

#[test]
fn after_a_caused_rejection_one_button_returns_to_the_backoff() {
    let mut store = Store::fresh();
    store.reduce(Command::CauseRejection);
    store.watch_playback();
    assert_eq!(told(&store).offer, Some(Offer::ShowBackoff));
    store.reduce(crate::action::Run::CompareStrategies);
    assert!(plain(&told(&store).headline).contains("rejects 1 probe with Term hint"));
    assert_eq!(drawn(&store).all(Role::Result).count(), 4);
}
