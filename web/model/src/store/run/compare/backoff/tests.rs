//! Tests of the Backoff diagram as a user operates it.
use crate::action::{Addition, Command, Direction, Lecture, Run, Select, Study, Time};
use crate::store::Store;
use crate::view_model::log_diagram::log_diagram;
use crate::view_model::narration::{self as told, NarrationVm};
use crate::view_model::playback::controls::{ControlOptions, playback_controls};
use diagram::fixture::overlaps;
use diagram::request::look::Diagram;
use diagram::{DiagramVm, PaneSize, Role, Target};
use expect_test::expect;
use narration::rich_text::plain;

fn figure_7() -> Store {
    Store::with_options(&[("scenario", "figure-7"), ("mark", "elected"), ("diagram", "backoff")])
}

fn drawn(store: &Store) -> DiagramVm {
    let vm = log_diagram(store, PaneSize::new(903.0, 596.0));
    assert_eq!(overlaps::faults(&vm), [""; 0]);
    vm
}

fn counts(store: &Store) -> Vec<u64> {
    let count = |words: &String| words.split(' ').next().unwrap().parse().unwrap();
    drawn(store).words(Role::Result).iter().map(count).collect()
}

fn follower(store: &Store) -> Option<u64> {
    Some(drawn(store).lanes.last()?.head.node)
}

fn narration(store: &Store) -> NarrationVm {
    told::narration(store.scene(), store.screen(), &store.playback, &store.selection)
}

fn counter(store: &Store) -> String {
    let options =
        ControlOptions { shows_counter: true, step_is_primary: false, actions_wait: false };
    playback_controls(store.scene(), store.screen(), &store.playback, options).position
}

/// Steps through all probes, and lists the counter, the counts and the headline of each.
fn walk(store: &mut Store) -> String {
    let mut lines = String::new();
    for _ in 0..store.screen().shown_backoff().unwrap().comparison.probe_count() {
        store.reduce(Time::Step);
        let headline = plain(&narration(store).headline);
        lines += &format!("{} {:?} {headline}\n", counter(store), counts(store));
    }
    lines
}

#[test]
fn one_click_chooses_a_follower_of_figure_7() {
    let mut store = figure_7();
    let buttons = drawn(&store).words(Role::Choice);
    assert_eq!(buttons, ["(a) n2", "(b) n3", "(c) n4", "(d) n5", "(e) n6", "(f) n7"]);
    let expected: [&[u64]; 6] =
        [&[1, 1, 1, 1], &[6, 1, 1, 1], &[], &[], &[5, 3, 2, 1], &[7, 7, 2, 1]];
    for (node, expected) in (2..).zip(expected) {
        store.reduce(Select::BackoffOf(node));
        assert_eq!(counts(&store), expected, "n{node}");
        assert_eq!(store.screen().diagram().focus, [1, node]);
        let vm = drawn(&store);
        let chosen = vm.all(Role::Choice).find(|it| it.variant == "is-chosen").unwrap();
        assert_eq!(chosen.target, Some(Target::Follower(node)));
    }
}

#[test]
fn a_slide_keeps_the_letter_of_its_follower() {
    let options = [("scenario", "figure-7"), ("diagram", "backoff"), ("keys", "page")];
    let mut store = Store::with_options(&options);
    store.reduce(Select::BackoffOf(7));
    store.act(Lecture::Add(Addition::Screen));
    store.reduce(Lecture::OpenSaved(1, 0));
    assert!(store.current_slide().is_some());
    assert_eq!(drawn(&store).words(Role::Choice).last().unwrap(), "(f) n7");
}

#[test]
fn steps_go_through_the_probes_and_leave_the_run_where_it_is() {
    let mut store = figure_7();
    let position = store.position();
    store.reduce(Select::BackoffOf(7));
    expect![[r#"
        probe 1 of 8 [1, 1, 1, 1] The first probe checks entry 10. n7 has a different term there, 3, so it rejects.
        probe 2 of 8 [2, 2, 2, 1] n7 accepts probe 2 with Term hint.
        probe 3 of 8 [3, 3, 2, 1] n7 accepts probe 3 with Conflicting term.
        probe 4 of 8 [4, 4, 2, 1] n7 also rejects probe 4 with Decrement and Last index.
        probe 5 of 8 [5, 5, 2, 1] n7 also rejects probe 5 with Decrement and Last index.
        probe 6 of 8 [6, 6, 2, 1] n7 also rejects probe 6 with Decrement and Last index.
        probe 7 of 8 [7, 7, 2, 1] n7 also rejects probe 7 with Decrement and Last index.
        probe 8 of 8 [7, 7, 2, 1] n7 rejects 1 probe with Term hint, but 7 with Decrement.
    "#]].assert_eq(&walk(&mut store));
    assert_eq!(store.screen().diagram().probe, None);
    store.reduce(Time::Clicker(Direction::Previous));
    assert_eq!(counter(&store), "probe 7 of 8");
    store.repeat(9, Time::Back);
    assert_eq!((counter(&store), store.position()), ("probe 1 of 8".to_owned(), position));
    store.reduce(Select::Diagram(Diagram::Logs));
    store.reduce(Time::Step);
    assert!(store.position() > position && counter(&store).starts_with("step "));
}

#[test]
fn the_sentences_tell_short_logs_snapshots_and_equal_counts() {
    let mut lines = String::new();
    for (leader, follower) in [("3: 3: snapshot=2 snapshot-term=1", "1:"), ("1: 1:", "1:")] {
        let mut store = Store::fresh();
        store.open_script_text(&format!(
            "cluster nodes=3\ndisk 1 {leader}\ndisk 2 {leader}\ndisk 3 {follower}\ncampaign 1\n\
             run until quiet\n"
        ));
        store.reduce(Select::Diagram(Diagram::Backoff));
        lines += &walk(&mut store);
    }
    expect![[r#"
        probe 1 of 4 [1, 1, 1, 1] The first probe checks entry 4. n3 has no such entry, so it rejects.
        probe 2 of 4 [2, 1, 1, 1] With Last index, Conflicting term and Term hint, n1 must send a snapshot instead of probe 2.
        probe 3 of 4 [3, 1, 1, 1] n3 also rejects probe 3 with Decrement.
        probe 4 of 4 [3, 1, 1, 1] n3 rejects 1 probe with Term hint, but 3 with Decrement.
        probe 1 of 2 [1, 1, 1, 1] The first probe checks entry 2. n3 has no such entry, so it rejects.
        probe 2 of 2 [1, 1, 1, 1] n3 rejects 1 probe with each of the four strategies.
    "#]].assert_eq(&lines);
}

#[test]
fn play_shows_each_probe_once_and_stops_at_the_last() {
    let mut store = figure_7();
    let position = store.position();
    store.reduce(Select::BackoffOf(7));
    store.reduce(Time::TogglePlay);
    let mut seen = vec![counter(&store)];
    while store.playback.is_playing() {
        let revision = store.revision;
        store.reduce(Time::Elapsed(100.0));
        if store.revision != revision {
            seen.push(counter(&store));
        }
    }
    assert_eq!(seen, Vec::from_iter((1..=8).map(|it| format!("probe {it} of 8"))));
    store.reduce(Time::TogglePlay);
    store.reduce(Select::Diagram(Diagram::Logs));
    store.reduce(Time::Elapsed(100.0));
    assert!(!store.playback.is_playing() && store.position() == position);
}

#[test]
fn without_a_focus_the_follower_is_the_narrated_one() {
    let mut store = Store::with_options(&[("scenario", "figure-7"), ("mark", "elected")]);
    let mut checked = 0;
    for _ in 0..150 {
        store.reduce(Select::Diagram(Diagram::Logs));
        store.reduce(Time::Step);
        let headline = plain(&narration(&store).headline);
        if headline.contains("rejects the") || headline.contains("moves Next back") {
            store.reduce(Run::CompareStrategies);
            assert!(headline.contains(&format!("n{}", follower(&store).unwrap())), "{headline}");
            checked += 1;
        }
    }
    assert!(checked >= 8, "{checked}");
}

#[test]
fn a_run_without_a_backoff_offers_a_rejection_and_then_shows_it() {
    for nodes in ["3", "5", "7"] {
        let mut store = Store::with_options(&[("nodes", nodes), ("diagram", "backoff")]);
        let vm = drawn(&store);
        assert!(vm.words(Role::Caption)[0].starts_with("There is no backoff"));
        assert!(vm.all(Role::Choice).any(|it| it.target == Some(Target::CauseRejection)));
        let mut previous = 0;
        for _ in 0..2 {
            store.reduce(Select::BackoffOf(2));
            store.reduce(Command::CauseRejection);
            assert!(counter(&store).starts_with("probe 1 of") && store.playback.is_playing());
            let backoff = store.screen().shown_backoff().unwrap().comparison;
            assert!(backoff.position > store.position().max(previous));
            assert_eq!(follower(&store), store.run.caused_rejection().map(|it| it.follower));
            previous = backoff.position;
        }
        store.repeat(2, Run::Undo);
        assert_eq!(follower(&store), None);
    }
}

#[test]
fn a_repair_without_a_rejection_is_told_and_an_earlier_backoff_is_marked() {
    let repair = "run until quiet\nisolate 1\npropose 1 x=1\ncampaign 2\nrun 1s\nheal\nrun 1s";
    let open = |disks: &str| {
        let mut store = Store::fresh();
        store.open_script_text(&format!("cluster nodes=3\n{disks}campaign 1\n{repair}"));
        store.reduce(Time::Seek(store.run.timeline.len()));
        store.reduce(Select::Diagram(Diagram::Backoff));
        store
    };
    expect!["The latest repair needed no rejection. n1 had the entry that n2’s append checked, so it replaced its entries from index 2 at once."].assert_eq(&drawn(&open("")).words(Role::Caption).join(" "));
    let told = narration(&open("disk 1 1 1\ndisk 2 1 1\ndisk 3 1\n"));
    assert!(plain(&told.headline).starts_with("This is an earlier backoff. n3 rejects"));
    assert!(plain(&told.explanation).starts_with("The latest repair needed no rejection. n1"));
}

#[test]
fn every_step_of_a_caused_rejection_has_the_same_picture() {
    let mut store = Store::fresh();
    store.reduce(Command::CauseRejection);
    let start = store.position();
    store.watch_playback();
    assert!(store.screen().offers_backoff());
    store.reduce(Run::CompareStrategies);
    assert!(!store.screen().offers_backoff());
    let cells = drawn(&store).words(Role::Cell);
    for position in (start..=store.position()).rev() {
        store.reduce(Time::Seek(position));
        assert_eq!(counts(&store), [4, 4, 1, 1], "at {position}");
        assert_eq!(drawn(&store).words(Role::Cell), cells, "at {position}");
    }
}

#[test]
fn what_is_remembered_never_changes_the_picture() {
    let mut store = Store::with_options(&[("diagram", "backoff")]);
    store.open_script_text(
        "cluster nodes=5 loss=15% seed=3 snapshots=8/2\ncampaign 1\nrun 1s\n\
         repeat 6 put 1 x={n}\nrun 300ms\ncrash 2\nrepeat 12 put 1 y={n}\nrun 1s\ncrash 1\n\
         restart 2\nrun 4s\n",
    );
    store.reduce(Select::Diagram(Diagram::Backoff));
    let (mut starts, length) = (Vec::new(), store.run.timeline.len());
    for turn in 0..60 {
        store.reduce(Time::Seek(turn * 397 % length));
        let remembered = drawn(&store);
        store.run.readers.backoffs.take();
        assert!(drawn(&store) == remembered, "at {}", store.position());
        let start = store.screen().shown_backoff().map(|it| it.comparison.position);
        starts.extend(start.filter(|it| !starts.contains(it)));
    }
    assert!(starts.len() > 1, "{starts:?}");
}

#[test]
fn under_predict_a_backoff_appears_only_after_its_questions() {
    let options = [("scenario", "stale-tail"), ("predict", "true"), ("diagram", "backoff")];
    let mut store = Store::with_options(&options);
    store.reduce(Command::Heal);
    let mut asked = 0;
    for _ in 0..400 {
        let is_repaired = store.run.node(3).unwrap().log.last_term > 2;
        let is_shown = store.screen().shown_backoff().is_some();
        assert!(is_repaired || !is_shown, "at {}", store.position());
        match store.shown_question() {
            Some(card) if card.reply.is_none() => {
                assert_eq!(store.screen().diagram().diagram, Diagram::Logs);
                asked += usize::from(!is_repaired);
                store.reduce(Study::ShowSolution)
            }
            _ => store.reduce(Time::Step),
        };
    }
    assert!(asked > 1 && follower(&store) == Some(3), "{asked}");
    assert!(counter(&store).starts_with("step "));
}
