//! Tests the key steps of scenarios and of the user's own runs, and how long playback waits at each
//! headline.
use crate::action::{Client, Direction, Select, Time, View};
use crate::store::Store;
use crate::store::base::prefs::{Motion, StopAt};
use crate::store::run::player;
use crate::view_model::narration::{NarrationVm, narration};
use crate::view_model::network::messages::messages;
use crate::view_model::rich_text::plain;
use cluster::event::{Event, LogEvent};
use cluster::input::{Input, MessageInput, NodeInput};

const FRAME_MS: f64 = 20.0;

fn open(options: &[(&str, &str)]) -> Store {
    let mut store = Store::with_options(options);
    store.view.prefs.stop = StopAt::default();
    store
}

fn shown(store: &Store) -> NarrationVm {
    narration(store.scene(), store.screen(), &store.playback, &store.selection)
}

fn headline(store: &Store) -> String {
    plain(&shown(store).headline)
}

fn click(store: &mut Store, direction: Direction) -> usize {
    store.reduce(Time::Clicker(direction));
    store.run.position()
}

#[test]
fn a_presentation_opens_at_its_first_mark_and_the_clicker_visits_each_mark_with_its_caption() {
    let mut store = open(&[("scenario", "figure-8"), ("present", "")]);
    for (mark, start) in [("a", "(a)"), ("b", "(b)"), ("c", "(c)"), ("d", "(d)")] {
        assert_eq!(Some(store.run.position()), store.run.timeline.named(mark));
        assert!(headline(&store).starts_with(start), "{}", headline(&store));
        click(&mut store, Direction::Next);
    }
    assert_eq!(Some(store.run.position()), store.run.timeline.named("overwritten"));
    assert_eq!(Some(click(&mut store, Direction::Previous)), store.run.timeline.named("d"));
}

#[test]
fn a_position_in_the_url_is_kept_and_so_is_a_chosen_step_size() {
    let mut store = open(&[("scenario", "figure-8"), ("present", ""), ("step", "3")]);
    assert_eq!(store.run.position(), 3);
    store.reduce(View::StepSize(StopAt::Headline));
    assert!(Some(click(&mut store, Direction::Next)) < store.run.timeline.named("a"));
}

#[test]
fn the_key_steps_of_figure_7_have_every_rejection_and_backoff_in_both_directions() {
    let mut store = open(&[("scenario", "figure-7")]);
    let mut stops = vec![store.run.position()];
    while store.run.next_key_position(store.screen().depth()).is_some() {
        stops.push(click(&mut store, Direction::Next));
        assert!(stops.len() < 30, "{stops:?}");
    }
    assert!(shown(&store).is_quiet);
    let (mut replay, mut repairs) = (store.run.timeline.clone(), 0);
    replay.seek(stops[0]);
    while replay.position() < replay.len() && replay.step() {
        let is_repair = |event: &Event| {
            use LogEvent::{AppRejected, RejectHandled, Truncated};
            matches!(
                event,
                Event::Log(AppRejected { .. } | RejectHandled { .. } | Truncated { .. })
            )
        };
        if replay.events().iter().any(is_repair) {
            assert!(stops.contains(&replay.position()), "{:?}", replay.events());
            repairs += 1;
        }
    }
    assert!(repairs >= 10, "{repairs}");
    for position in stops.iter().rev().skip(1) {
        assert_eq!(click(&mut store, Direction::Previous), *position);
    }
}

#[test]
fn key_steps_after_a_restart_stop_at_the_rejection_and_end_when_match_has_acknowledged_all() {
    let mut store = open(&[("nodes", "3"), ("depth", "etcd")]);
    store.reduce(View::StepSize(StopAt::KeyStep));
    let leader = store.run.leader().expect("the cluster has a leader");
    let follower = leader % 3 + 1;
    let click_to_the_end = |store: &mut Store| {
        let mut headlines = Vec::new();
        while store.run.next_key_position(store.screen().depth()).is_some() {
            click(store, Direction::Next);
            headlines.push(headline(store));
            assert!(headlines.len() < 20, "{headlines:#?}");
        }
        headlines
    };
    store.reduce(Input::Node(follower, NodeInput::Crash));
    store.repeat(2, Client::ProposeDraft);
    click_to_the_end(&mut store);
    store.reduce(Input::Node(follower, NodeInput::Restart));
    let headlines = click_to_the_end(&mut store);
    assert!(headlines.iter().any(|it| it.contains("rejects the MsgApp")), "{headlines:#?}");
    assert!(shown(&store).is_quiet, "{headlines:#?}");
    let leader = store.run.node(leader).expect("the leader exists");
    assert!(leader.progress.iter().all(|row| row.matched == leader.log.last));
}

/// Crashes the leader of five nodes during playback. Returns each headline with the real time for
/// which it was shown.
fn play_a_leader_crash() -> (Store, Vec<(String, f64)>) {
    let mut store = open(&[("scenario", "first-light"), ("nodes", "5"), ("depth", "paper")]);
    store.playback.motion = Motion::Full;
    store.reduce(Time::TogglePlay);
    let leader = store.selection.node.expect("the leader is selected");
    store.reduce(Input::Node(leader, NodeInput::Crash));
    let mut seen: Vec<(String, f64)> = Vec::new();
    while !shown(&store).is_quiet {
        assert!(seen.iter().map(|it| it.1).sum::<f64>() < 40_000.0, "{seen:#?}");
        assert!(messages(store.scene(), &store.playback, &store.selection).shown.is_none());
        match seen.last_mut() {
            Some((text, ms)) if *text == headline(&store) => *ms += FRAME_MS,
            _ => seen.push((headline(&store), FRAME_MS)),
        }
        store.reduce(Time::Elapsed(FRAME_MS));
    }
    (store, seen)
}

#[test]
fn play_holds_on_the_crash_the_timeout_the_win_and_the_commit() {
    let (_, seen) = play_a_leader_crash();
    for key_step in ["crashes", "starts an election", "becomes the leader", "knows that"] {
        let (_, ms) = seen.iter().find(|it| it.0.contains(key_step)).expect(key_step);
        assert!(*ms >= 1_500.0, "{key_step}: {seen:#?}");
    }
    assert!(seen.len() <= 19 && !seen.iter().any(|it| it.0.contains("0 of 5")), "{seen:#?}");
}

#[test]
fn stepping_stops_at_the_outcome_of_a_heartbeat_response_that_is_selected_or_delayed() {
    for is_selected in [true, false] {
        let mut store = open(&[("scenario", "first-light"), ("depth", "paper")]);
        store.player().run_to_message();
        let id = store.lab().messages()[0].id;
        if is_selected {
            store.reduce(Select::Message(Some(id.0)));
        } else {
            store.reduce(Input::Message(id, MessageInput::Delay { ms: 30 }));
        }
        store.reduce(Time::Step);
        assert!(player::delivers(&store.run.timeline, id.0));
        assert!(headline(&store).contains("this follower is active"), "{}", headline(&store));
    }
}

#[test]
fn stepping_by_sentence_stops_at_the_tick_that_ends_a_transfer() {
    let mut store = Store::fresh();
    store.open_script_text(
        "cluster\ncampaign 1\nrun until quiet\nisolate 3\npropose 1 a=1\nrun 200ms
        transfer-leadership from=1 to=3\nrun 200ms\nmark dropping\nrun until transferee(1) == 0
        mark aborted\npropose 1 z=1",
    );
    let [start, aborted] =
        ["dropping", "aborted"].map(|it| store.run.timeline.named(it).expect("it is marked"));
    store.reduce(View::StepSize(StopAt::Headline));
    store.reduce(Time::Seek(start));
    while store.position() < aborted {
        store.repeat(1, Time::Step);
    }
    assert_eq!(store.position(), aborted);
    store.reduce(Time::End);
    while store.position() > aborted {
        store.repeat(1, Time::Back);
    }
    assert_eq!(store.position(), aborted);
}

#[test]
fn the_clicker_stops_at_a_split_vote_in_both_directions() {
    let mut store = open(&[("present", "")]);
    store.open_script_text(
        "cluster nodes=4 seed=1 delay=20ms\npartition (1,2) (3,4)\ncampaign 1\ncampaign 3\nrun 15ms\nheal",
    );
    store.reduce(Time::End);
    store.playback.motion = Motion::Reduced;
    let split = click(&mut store, Direction::Next);
    assert!(headline(&store).starts_with("Split vote"), "{}", headline(&store));
    click(&mut store, Direction::Next);
    assert_eq!(click(&mut store, Direction::Previous), split);
}
