//! Tests the lines themselves, on which stored data depends.
use super::random_actions::{gesture, pick};
use super::*;
use crate::action::{Select, Shortcut, StartAction, View};
use crate::store::screen::state::ScreenState;
use cluster::prng::Prng;
use course::link::Link;
use expect_test::expect;
use test_support::sweep;

#[test]
fn the_names_of_the_lines_stay_the_same() {
    let mut tab = Browser::default().open("keys=page");
    play(&mut tab, Command::Start(StartAction::CrashLeader), 200_000);
    tab.act(View::ChartPeriod(Some((100, 200))));
    tab.act(Select::Diagram(crate::subject::Diagram::Storage));
    tab.act(Select::ToggleFocus(1));
    let mut lines = tab.store.screen().state_to_save(&tab.store.playback).to_lines();
    tab.act(Select::Node(Some(3)));
    play(&mut tab, Command::OnSelected(Shortcut::Isolate), 0);
    play(&mut tab, Command::ToggleRandomFaults, 0);
    let later = tab.store.screen().state_to_save(&tab.store.playback).to_lines();
    lines.extend(Vec::from_iter(later.into_iter().filter(|line| !lines.contains(line))));
    expect![[r#"
        screen 1
        source stale-tail
        nodes 3
        seed 1
        probe term-hint
        start 49
        scripted 49
        touched true
        changed true
        proposals 0
        demonstration CrashLeader
        demonstration-steps 49 93
        undo main 49 main 51 0 demonstration
        selected 1
        selected-by-user true
        diagram storage
        focus-nodes 2 1
        hard-state-on-cue true
        tab network
        period 100 200
        key-steps false
        depth etcd
        undo main 93 main 94 0 isolation 3
        random-faults true
        selected 3
        acted true"#]]
    .assert_eq(&lines.join("\n"));
}

#[test]
fn a_link_with_wrong_numbers_still_opens() {
    sweep::for_each(sweep::seeds_at_least(20, 200), |seed| {
        let mut rng = Prng::new(seed);
        let mut tab = Browser::default().open("keys=page");
        for _ in 0..5 {
            for action in gesture(&mut rng, &tab.store) {
                play(&mut tab, action, 1_500);
            }
        }
        let fragment = tab.store.screen().share_fragment(&tab.store.playback).unwrap();
        let link = Link::parse(&fragment).unwrap();
        let mut damage = |word: &str| match word.parse::<u64>() {
            Ok(_) if rng.below(3) == 0 => {
                pick(&mut rng, &[0, 1, 9, 5_000, u64::from(u32::MAX)]).to_string()
            }
            _ => word.to_owned(),
        };
        let text = ScreenState::lines_of(&link);
        let lines =
            text.lines().map(|line| Vec::from_iter(line.split(' ').map(&mut damage)).join(" "));
        let lines = Vec::from_iter(lines);
        let mut view = String::new();
        activity::fields::push(
            &mut view,
            "screen",
            &Vec::from_iter(lines.iter().map(String::as_str)),
        );
        let fragment = Link { view, ..link }.encode().unwrap();
        let mut received = Browser::default().open(&format!("keys=page{fragment}"));
        assert!(received.store.lab() == tab.store.lab(), "seed {seed}");
        for action in [Time::Step, Time::Back, Time::End, Time::Skip] {
            seen(&received.store);
            play(&mut received, action, 0);
        }
    });
}
