//! Tests where the tour of a scenario stops.
use crate::action::{Direction, Run, Time, View};
use crate::i18n::{Locale, keys};
use crate::store::Store;
use crate::store::base::prefs::{Depth, Motion, StopAt};
use crate::view_model;
use cluster::input::{Input, NodeInput};
use std::collections::BTreeSet;

#[test]
fn a_finished_scenario_starts_its_tour_only_once() {
    for action in [Time::Step, Time::Clicker(Direction::Next), Time::TogglePlay] {
        let mut store = Store::with_options(&[("scenario", "two-leaders")]);
        store.playback.motion = Motion::Full;
        let end = store.run.timeline.len();
        assert_eq!(store.run.timeline.position(), end);
        store.reduce(action.clone());
        assert_eq!(store.run.timeline.position(), 0, "{action:?}");
        store.reduce(Time::End);
        store.reduce(action);
        assert_eq!(store.run.timeline.position(), end);
    }
}

const FRAME_MS: usize = 16;

/// Opens a scenario as the Learn panel does, and starts playback. Also returns the position of the
/// first mark.
fn play_scenario(id: &str, motion: Motion) -> (Store, usize) {
    let mut store = Store::fresh();
    store.reduce(Run::LoadScenario(id.to_owned()));
    store.playback.motion = motion;
    store.reduce(Time::TogglePlay);
    let first_mark = store.run.marks().next().unwrap().position;
    (store, first_mark)
}

/// Plays until playback waits at a headline, and returns the real time that this takes.
fn ms_until_hold(store: &mut Store) -> usize {
    let holds = |_: &usize| {
        let is_holding = store.playback.is_holding();
        store.reduce(Time::Elapsed(FRAME_MS as f64));
        is_holding
    };
    (0..60_000).step_by(FRAME_MS).find(holds).expect("playback holds a sentence")
}

#[test]
fn play_passes_quickly_to_the_first_of_several_marks() {
    let mut count = 0;
    for id in script::library::ALL {
        let (mut store, first_mark) = play_scenario(id, Motion::Full);
        if store.position() < first_mark && store.run.marks().count() > 1 {
            let ms = ms_until_hold(&mut store);
            assert_eq!(store.position(), first_mark, "{id}");
            assert!(ms < 5_000, "{id}: {ms} ms");
            count += 1;
        }
    }
    assert!(count > 10, "only {count} scenarios rewind");
}

#[test]
fn the_quick_pass_is_animated_and_play_goes_on_after_it() {
    let (mut store, _) = play_scenario("two-leaders", Motion::Full);
    assert!(ms_until_hold(&mut store) > 500);
    assert!(store.watch_playback().len() > 5);
    assert_eq!(store.position(), store.run.timeline.len());
}

#[test]
fn with_reduced_motion_play_starts_at_the_first_of_several_marks() {
    let (store, first_mark) = play_scenario("two-leaders", Motion::Reduced);
    assert_eq!(store.position(), first_mark);
    assert!(store.playback.is_playing() && store.playback.is_holding());
}

#[test]
fn play_stops_before_the_first_mark_if_it_is_the_only_mark_or_after_a_rewind() {
    let mut single = Store::fresh();
    single.playback.motion = Motion::Full;
    single.open_script_text("cluster nodes=3 clock=off\n# Vote.\ncampaign 1\nstabilize\nmark end");
    single.reduce(Time::TogglePlay);
    let (mut rewound, _) = play_scenario("two-leaders", Motion::Full);
    rewound.reduce(Time::Seek(0));
    rewound.reduce(Time::TogglePlay);
    for mut store in [single, rewound] {
        ms_until_hold(&mut store);
        assert!(store.position() < store.run.marks().next().unwrap().position);
    }
}

#[test]
fn an_action_before_the_first_mark_ends_the_quick_pass() {
    let (mut store, _) = play_scenario("two-leaders", Motion::Full);
    store.repeat(10, Time::Elapsed(FRAME_MS as f64));
    store.reduce(Input::Node(5, NodeInput::Crash));
    let crash = store.position();
    store.repeat(10, Time::Elapsed(FRAME_MS as f64));
    assert!(store.playback.is_holding() && store.position() == crash);
}

/// Steps through a whole tour. Returns its stops and the captions that were shown.
fn run_tour(store: &mut Store) -> (Vec<usize>, BTreeSet<String>) {
    store.view.prefs.stop = StopAt::Headline;
    store.reduce(Time::Step);
    let (mut stops, mut captions) = (Vec::new(), BTreeSet::new());
    loop {
        stops.push(store.run.timeline.position());
        captions.extend(view_model::menu::script::narrated_caption(store));
        if !store.run.has_tour_ahead() {
            return (stops, captions);
        }
        store.reduce(Time::Step);
    }
}

#[test]
fn a_tour_shows_every_caption_and_has_the_same_stops_both_ways() {
    for id in script::library::ALL {
        let mut store = Store::with_options(&[("scenario", id)]);
        if !store.run.can_start_tour() {
            continue;
        }
        let (stops, captions) = run_tour(&mut store);
        assert_eq!(captions.len(), store.run.setup.notes.captions.len(), "{id}");
        let limit = if *id == "two-leaders" { 25 } else { 65 };
        let is_played = |it: &&usize| {
            let stop = store.run.with_outline(store.screen().shown(), |stops| stops.at(**it));
            stop.is_none_or(|stop| stop.importance >= stops::Importance::Notable)
        };
        assert!((7..limit).contains(&stops.iter().filter(is_played).count()), "{id}: {stops:?}");
        for position in stops.iter().rev().skip(1) {
            store.reduce(Time::Back);
            assert_eq!(store.run.timeline.position(), *position, "{id}");
        }
    }
}

#[test]
#[ignore = "takes long: cargo xtask test"]
fn stepping_by_headline_has_the_same_stops_in_every_language() {
    for id in script::library::ALL {
        let stops = Locale::all().map(|locale| {
            let mut store = Store::with_options(&[("scenario", id)]);
            store.view.prefs.locale = locale;
            store.view.prefs.stop = StopAt::Headline;
            store.reduce(Time::Seek(0));
            let steps = (0..40).map(|_| {
                store.reduce(Time::Step);
                store.run.timeline.position()
            });
            steps.collect::<Vec<_>>()
        });
        let stops: Vec<_> = stops.collect();
        assert!(stops.iter().all(|other| *other == stops[0]), "{id}: {stops:?}");
        assert!(stops[0].last() > Some(&7), "{id}: {stops:?}");
    }
}

#[test]
fn figure_7_becomes_quiet_within_45_clicks_after_switching_to_the_etcd_view() {
    let mut store = Store::with_options(&[("scenario", "figure-7"), ("depth", "paper")]);
    store.view.prefs.stop = StopAt::default();
    store.reduce(View::Depth(Depth::Etcd));
    store.repeat(45, Time::Clicker(Direction::Next));
    assert_eq!(store.run.describe_step(store.screen().depth()).headline, keys::TOLD_QUIET);
}
