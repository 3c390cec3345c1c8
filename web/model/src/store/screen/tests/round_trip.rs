//! Plays seeded random sessions, and compares the screen with each way of bringing it back.
use super::random_actions::{gesture, pick};
use super::*;
use crate::action::{StartAction, View};
use cluster::prng::Prng;
use test_support::sweep;

/// How long playback may go on after an action. The longest lets a demonstration end.
const PLAY_MS: [u32; 3] = [0, 1_500, 30_000];

#[test]
fn a_link_and_a_reload_show_the_same_after_random_actions() {
    sweep::for_each(sweep::seeds_at_least(15, 150), |seed| {
        let mut rng = Prng::new(seed);
        let start = pick(&mut rng, &["keys=page", "keys=page", "keys=page&nodes=3&depth=etcd"]);
        let (mut tab, mut done) = (Browser::default().open(start), Vec::new());
        for _ in 0..=rng.below(8) {
            for action in gesture(&mut rng, &tab.store) {
                let ms = pick(&mut rng, &PLAY_MS);
                done.push(format!("{action:?} {ms}"));
                play(&mut tab, action, ms);
            }
            let context = format!("link, seed {seed}: {start} {done:?}");
            assert_same_screen(&tab, &receive(&tab), &context);
        }
        let mut reloaded = reload(&mut tab);
        assert_same_screen(&tab, &reloaded, &format!("reload, seed {seed}: {start} {done:?}"));
        // A browser keeps the step size among its preferences, which this one lacks.
        reloaded.act(View::StepSize(tab.store.view.prefs.stop));
        let further: [Action; 7] = [
            Time::Step.into(),
            Run::UndoInRun.into(),
            Run::UndoInRun.into(),
            Time::End.into(),
            Command::Heal.into(),
            Time::Skip.into(),
            Run::UndoInRun.into(),
        ];
        // The selection and the tab do not belong to a run, so Undo does not return to them.
        let mut has_left_run = false;
        for action in further {
            let is_undo = action == Run::UndoInRun.into();
            has_left_run |= is_undo && tab.store.run.last_command_name().is_none();
            done.push(format!("then {action:?}"));
            play(&mut tab, action.clone(), 0);
            play(&mut reloaded, action, 0);
            let assert_same = if has_left_run { assert_same_run } else { assert_same_screen };
            assert_same(&tab, &reloaded, &format!("reload, seed {seed}: {start} {done:?}"));
        }
    });
}

#[test]
fn a_link_and_a_reload_show_the_same_probe() {
    let mut tab = Browser::default().open("keys=page");
    for action in [
        Run::OpenScenario("figure-7".to_owned()).into(),
        crate::action::Select::BackoffOf(7).into(),
        Action::from(Time::Step),
        Time::Step.into(),
    ] {
        play(&mut tab, action, 0);
    }
    assert!(seen(&tab.store)[0].1.starts_with("n7 accepts probe 2"));
    for copy in [receive(&tab), reload(&mut tab)] {
        assert_same_screen(&tab, &copy, "Figure 7");
    }
}

#[test]
fn each_demonstration_keeps_its_words() {
    for (command, words) in [
        (Command::Start(StartAction::CrashLeader), "x=1 was lost with n1"),
        (Command::Start(StartAction::Reconnect), ""),
        (Command::Start(StartAction::FollowProposal), ""),
        (Command::CauseRejection, ""),
        (Command::CauseSplitVote, ""),
    ] {
        let mut tab = Browser::default().open("keys=page");
        play(&mut tab, command.clone(), 200_000);
        let told = seen(&tab.store).swap_remove(0).1;
        assert!(told.contains(words), "{told}");
        for copy in [receive(&tab), reload(&mut tab)] {
            assert_same_screen(&tab, &copy, &format!("{command:?}"));
        }
    }
}
