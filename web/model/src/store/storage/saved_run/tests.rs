//! Tests saving a run and restoring it after a reload.
use std::assert_matches;

use super::*;
use crate::action::{Client, Direction, Run, Study, Time, View};
use crate::store::Store;
use crate::store::effect::Effect;
use crate::store::study::lesson::{Lesson, LessonFiles};
use cluster::input::{Input, NodeInput};

/// Returns a store with a proposal and a crash, rewound a little from the end.
fn store_with_commands() -> Store {
    let mut store = Store::fresh();
    store.reduce(Run::LoadScenario("split-vote".to_owned()));
    store.reduce(Client::ProposeDraft);
    store.reduce(Time::Step);
    store.reduce(Input::Node(2, NodeInput::Crash));
    store.repeat(50, Time::Step);
    store.repeat(7, Time::Back);
    store
}

fn text(store: &Store) -> String {
    store.work().serialize_run().expect("the run is short enough to save")
}

/// Returns a new store that has resumed from the serialized run of `store`.
fn reloaded(store: &Store) -> Store {
    let mut after = Store::fresh();
    assert!(after.resume(&text(store)));
    while let Some(work) = after.background_work() {
        after.reduce(work);
    }
    after
}

#[test]
fn a_reload_restores_the_run_and_its_position() {
    let before = store_with_commands();
    let mut after = reloaded(&before);
    let (old, new) = (&before.run, &after.run);
    assert_eq!(new.timeline.position(), old.timeline.position());
    assert_eq!(new.timeline.len(), old.timeline.len());
    assert!(new.timeline.lab() == old.timeline.lab());
    assert_eq!(new.setup, old.setup);
    assert_eq!(text(&after), text(&before));
    after.reduce(Run::Undo);
    assert!(after.run.node(2).is_some_and(|node| node.up), "the crash can still be undone");
}

/// A run is saved as the script that produces it, so its length does not matter.
#[test]
fn a_long_run_is_saved_and_shared() {
    let mut before = Store::fresh();
    let script = "cluster nodes=3 seed=7\nrun 3m\n".to_owned();
    before.reduce(Run::ScriptLoaded { text: script, open_now: true });
    before.reduce(Input::Node(1, NodeInput::Crash));
    assert!(before.run.timeline.len() > 25_000);
    let after = reloaded(&before);
    assert!(after.lab() == before.lab());
    assert!(before.screen().share_fragment(&before.playback).is_ok_and(|link| link.len() < 300));
}

#[test]
fn only_a_run_with_user_input_is_saved_when_it_is_replaced() {
    let mut store = Store::fresh();
    store.reduce(Time::Step);
    assert_eq!(store.reduce(Run::LoadScenario("partition".to_owned())), []);
    store.reduce(Input::Node(1, NodeInput::Crash));
    let expected = Some(text(&store));
    let effects = store.reduce(Run::Reset);
    assert_matches!(&effects[..], [Effect::SavePrevious(run)] if run.text == expected);
}

/// Returns the files of the first lesson.
fn lesson() -> LessonFiles {
    crate::store::fixture::lesson_files("01-one-leader-one-log")
}

#[test]
fn a_reload_restores_the_card_the_answers_and_the_inputs_of_a_lesson() {
    let mut store = Store::fresh();
    store.reduce(Study::Start(Box::new(lesson())));
    while !store.study.lesson.as_ref().is_some_and(Lesson::is_on_goal_card) {
        store.reduce(Study::Answer("3".to_owned()));
        store.reduce(Study::Answer("no".to_owned()));
        store.reduce(Study::TurnCard(Direction::Next));
    }
    store.reduce(Input::Node(1, NodeInput::Crash));
    store.reduce(Time::Step);
    let mut after = reloaded(&store);
    assert_matches!(after.take_effects()[..], [Effect::FetchLesson(..)]);
    after.reduce(Study::Start(Box::new(lesson())));
    let answers = |store: &Store| {
        let lesson = store.study.lesson.as_ref().expect("a lesson is open");
        let answers = lesson.answers().map(|answer| format!("{} {}", answer.card, answer.given));
        (lesson.card_index, answers.collect::<Vec<_>>())
    };
    assert_eq!(answers(&after), answers(&store));
    assert!(after.lab() == store.lab());
    after.reduce(Study::TurnCard(Direction::Previous));
    after.reduce(Study::TurnCard(Direction::Next));
    assert!(
        after.run.node(1).is_some_and(|node| node.up),
        "turning cards returns to the lesson's run"
    );
}

#[test]
fn a_reload_restores_a_lesson_that_was_dropped() {
    let own = LessonFiles { id: "mine".to_owned(), is_built_in: false, ..lesson() };
    let mut store = Store::fresh();
    store.reduce(Study::Start(Box::new(own)));
    store.reduce(Study::TurnCard(Direction::Next));
    let mut after = reloaded(&store);
    assert_eq!(after.take_effects(), []);
    let card = |store: &Store| {
        let lesson = store.study.lesson.as_ref().expect("a lesson is open");
        (lesson.id.clone(), lesson.card_index)
    };
    assert_eq!(card(&after), ("mine".to_owned(), 1));
    assert_eq!(card(&after), card(&store));
    // A lesson that was opened from a URL is fetched again, in case it has changed.
    after.effects = vec![Effect::FetchSource("mine/".to_owned())];
    after.resume(&text(&store));
    assert_eq!(after.take_effects(), [Effect::FetchSource("mine/".to_owned())]);
}

#[test]
fn a_rejected_saved_text_keeps_the_run_and_shows_no_notice() {
    let text = self::text(&store_with_commands());
    let mut bad = vec![String::new(), "x".repeat(3_000_000), "{}".to_owned()];
    for cut in (1..text.len()).step_by(37) {
        if text.is_char_boundary(cut) {
            bad.push(text[..cut].to_owned());
        }
    }
    bad.push(text.replace("seed 1", "seed one"));
    bad.push(text.replace("split-vote", "no-such-scenario"));
    bad.push(text.replace("raftglass-work 1", "raftglass-work 9"));
    for text in bad {
        let mut store = Store::fresh();
        let before = store.lab().clone();
        if !store.resume(&text) {
            assert!(store.lab() == &before);
            assert!(store.view.notices.list().is_empty());
        }
    }
}

#[test]
fn a_restored_scenario_can_be_restarted() {
    let mut after = reloaded(&store_with_commands());
    let notices = after.view.notices.list();
    let offer = notices.last().and_then(|notice| notice.offer.clone());
    after.reduce(offer.expect("a restart is offered").action);
    assert!(after.lab() == Store::with_scenario("split-vote").lab());
}

#[test]
fn a_reload_restores_presentation_mode_and_the_open_run() {
    let mut before = Store::fresh();
    assert_eq!(before.work().text_for_reload(), Ok(None));
    before.reduce(Run::LoadScenario("two-leaders".to_owned()));
    before.reduce(View::TogglePresentation);
    let saved = before.work().text_for_reload().ok().flatten().expect("there is state to restore");
    let mut after = Store::fresh();
    assert!(after.resume(&saved));
    assert!(after.view.presentation.presenting);
    assert!(after.run.setup == before.run.setup);
    assert!(after.position() == before.position() && after.view.notices.list().is_empty());
    before.reduce(Study::Start(Box::new(lesson())));
    let mut after = Store::fresh();
    after.resume(
        &before.work().text_for_reload().ok().flatten().expect("there is state to restore"),
    );
    after.reduce(Study::Start(Box::new(lesson())));
    assert!(after.view.presentation.presenting);
}

/// Returns the text that the first releases saved for `script`. `lesson` has more header lines.
fn v1_text(lesson: &str, script: &str) -> (String, Timeline) {
    let timeline = script::open(
        &script::pin_to_version(script, cluster::SimulatorVersion::V1),
        &Default::default(),
    );
    let timeline = timeline.expect("the script runs");
    let text = format!(
        "{HEADER}\nsource \nnodes 3\nseed 1\nprobe term-hint\nstart 0\nposition {}\nchanged true\n\
         {lesson}\n{script}",
        timeline.position()
    );
    (text, timeline)
}

#[test]
fn a_run_of_version_1_keeps_its_version_across_reloads() {
    let script = "cluster checkquorum=true\ncampaign 1\nrun until quiet\nstall-disk 1 on\n\
                  put 1 x=1\nisolate 1\nrun 3s\n";
    let (text, expected) = v1_text("", script);
    let mut store = Store::fresh();
    assert!(store.resume(&text));
    for store in [&store, &reloaded(&store)] {
        assert_eq!(store.position(), expected.position());
        assert!(store.lab() == expected.lab());
        let role = store.run.node(1).map(|node| node.role);
        assert_ne!(role, Some(raft_core::StateType::Leader));
    }
}

#[test]
fn the_run_of_a_version_1_lesson_is_restored_even_if_the_lesson_has_changed() {
    let id = "16-timers-that-let-nobody-lead";
    let script =
        include_str!("../../../../../../lessons/16-timers-that-let-nobody-lead/lesson.raft");
    let english = include_str!("../../../../../../lessons/16-timers-that-let-nobody-lead/en.md");
    let former_start = "cluster nodes=3 seed=99\nrun 2s\ncrash 1\n";
    for (saved, stays_in_lesson) in [(script, true), (former_start, false)] {
        let (text, expected) = v1_text(&format!("lesson {id}\ncard goal\n"), saved);
        let mut store = Store::fresh();
        assert!(store.resume(&text));
        store.reduce(Study::Start(Box::new(LessonFiles {
            id: id.to_owned(),
            kind: Kind::Lesson,
            script: script.to_owned(),
            texts: vec![("en".to_owned(), english.to_owned())],
            is_built_in: true,
        })));
        assert_eq!(store.study.lesson.is_some(), stays_in_lesson);
        assert_eq!(store.position(), expected.position());
        assert!(store.lab() == expected.lab());
    }
}

#[test]
fn a_lesson_saved_before_its_script_changed_reopens_at_its_card() {
    for (id, card, released_options) in [
        ("07-when-logs-disagree", "start", "nodes=7 seed=7 probe=decrement"),
        ("07-when-logs-disagree", "takes", "nodes=7 seed=7 probe=decrement"),
        ("08-only-the-own-term", "start", "nodes=5 seed=8 max-size-per-msg=0"),
    ] {
        let script = format!("cluster {released_options} clock=off\ncampaign 1\nstabilize\n");
        let (text, _) = v1_text(&format!("lesson {id}\ncard {card}\n"), &script);
        let mut store = Store::fresh();
        assert!(store.resume(&text.replace("changed true", "changed false")));
        let files = crate::store::fixture::lesson_files(id);
        store.reduce(Study::Start(Box::new(files)));
        let lesson = store.study.lesson.as_ref().expect("the lesson is open");
        assert_eq!(lesson.anchor().name, card);
        assert!(!store.study.has_left_card(&store.run), "{id}/{card}");
    }
}
