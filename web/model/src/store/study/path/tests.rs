//! Tests built-in paths, paths given in a URL, and moving along a path.
use super::*;
use crate::action::{Direction, Run, Study, Time, View};
use crate::i18n::keys;
use crate::store::Store;
use crate::store::effect::Effect;
use crate::store::study::lesson::LessonFiles;
use course::lesson::Kind;
use std::fs::read_to_string;

/// Reads a file, given its path from the repository root.
fn file(name: &str) -> String {
    let path = format!("{}/../../{name}", env!("CARGO_MANIFEST_DIR"));
    read_to_string(&path).unwrap_or_else(|error| panic!("{path}: {error}"))
}

/// Performs the fetch effects by reading the files from the repository.
fn fetch(store: &mut Store, effects: Vec<Effect>) {
    for effect in effects {
        if let Effect::FetchSource(url) = &effect {
            store.reduce(Run::ScriptLoaded { text: file(&format!("sim/{url}")), open_now: true });
        }
        if let Effect::FetchLesson(location) = effect {
            let id = location.id;
            store.reduce(Study::Start(Box::new(LessonFiles {
                is_built_in: true,
                id: id.to_owned(),
                kind: Kind::Lesson,
                script: file(&format!("lessons/{id}/lesson.raft")),
                texts: vec![("en".to_owned(), file(&format!("lessons/{id}/en.md")))],
            })));
        }
    }
}

/// Creates a store from options and performs the fetches that it requests.
fn opened(options: &[(&str, &str)]) -> Store {
    let mut store = Store::with_options(options);
    let effects = store.take_effects();
    fetch(&mut store, effects);
    store
}

/// Returns the lesson number and card name, or the position if a script is shown.
fn card(store: &Store) -> String {
    let Some(lesson) = &store.study.lesson else {
        return store.position().to_string();
    };
    format!("{}/{}", &lesson.id[..2], lesson.anchor().name)
}

/// Presses a clicker button and returns the card that is shown afterwards.
fn press(store: &mut Store, direction: Direction) -> String {
    let effects = store.reduce(Time::Clicker(direction));
    fetch(store, effects);
    card(store)
}

/// Returns the store after a page reload with the same options.
fn reloaded(store: &Store, options: &[(&str, &str)]) -> Store {
    let saved = store.work().text_for_reload().expect("the run is short");
    let mut again =
        Store::with_options(options).with_saved_state(Default::default(), Vec::new(), saved);
    let effects = again.take_effects();
    fetch(&mut again, effects);
    again
}

/// Presses the clicker's forward button repeatedly and returns the cards shown, without consecutive
/// duplicates.
fn advance(store: &mut Store, times: usize) -> Vec<String> {
    let mut cards = Vec::new();
    for _ in 0..times {
        cards.push(press(store, Direction::Next));
    }
    cards.dedup();
    cards
}

#[test]
fn a_summary_keeps_the_state_of_the_last_card_that_its_path_shows() {
    let mut store = opened(&[("path", "22:left,leaves-out")]);
    let left = store.position();
    store.reduce(Study::TurnCard(Direction::Next));
    assert_eq!(store.study.lesson.as_ref().unwrap().anchor().name, "leaves-out");
    assert_eq!(store.position(), left);
}

#[test]
fn built_in_and_documented_paths_name_only_existing_cards() {
    let plans = file("docs/lectures.md");
    let linked = plans.split("path=").skip(1).filter_map(|rest| rest.split([')', '&']).next());
    let named = names().chain(lectures().map(|it| it.name)).map(str::to_owned);
    for path in named.chain(linked.map(str::to_owned)) {
        for step in catalogue::path_steps(&path).expect("the path is valid") {
            let text = file(&format!("lessons/{}/en.md", step.target));
            let names = step.cards.iter().flat_map(|range| range.split(".."));
            for name in names.filter(|name| !name.is_empty()) {
                assert!(text.contains(&format!("## {name}: ")), "{path}: {name}");
            }
        }
    }
}

#[test]
fn a_path_lists_lessons_cards_and_urls() {
    let line =
        "01:whose-log..committed,26:survive,stopped,https://a.example/mine/:start,own/run.raft";
    let read = catalogue::path_steps(line).expect("the path is valid");
    let read: Vec<_> =
        read.iter().map(|step| (step.target.as_str(), step.cards.join(" "))).collect();
    let expected = [
        ("01-one-leader-one-log", "whose-log..committed"),
        ("26-how-many-may-fail", "survive stopped"),
        ("https://a.example/mine/", "start"),
        ("own/run.raft", ""),
    ];
    assert_eq!(read, expected.map(|(target, cards)| (target, cards.to_owned())));
    assert_eq!(catalogue::path_steps("run.raft?v=2").map(|steps| steps.len()), Ok(1));
    for (line, part) in [("", ""), ("99", "99"), ("01,nonsense", "nonsense")] {
        assert_eq!(catalogue::path_steps(line), Err(part.to_owned()), "{line}");
    }
    let store = Store::with_options(&[("path", "01,nonsense")]);
    assert_eq!(store.notice_keys(), [keys::OPTION_PATH]);
}

#[test]
fn the_clicker_turns_cards_across_the_lessons_of_a_path() {
    let mut store = opened(&[("path", "01:start,one-log,02:start..first"), ("present", "")]);
    assert!(store.view.presentation.presenting);
    assert_eq!(card(&store), "01/start");
    let cards = advance(&mut store, 8);
    assert_eq!(cards, ["01/one-log", "02/start", "02/first"]);
    assert!(store.view.presentation.presenting, "the end of the path opens no panel");
    let lesson = catalogue::lesson("02-an-election").expect("the lesson is built in");
    assert!(!store.study.lesson_progress.is_done(lesson), "an excerpt does not finish the lesson");
}

#[test]
fn the_clicker_returns_to_the_path_after_a_detour() {
    let mut store = opened(&[("path", "01:one-log..first-copy"), ("present", "")]);
    store.reduce(Time::Step);
    store.reduce(cluster::input::Input::Node(2, cluster::input::NodeInput::Crash));
    store.reduce(Time::Step);
    assert_eq!(advance(&mut store, 1), ["01/one-log"]);
    assert!(store.run.timeline.lab().nodes().iter().all(|node| node.up));
    store.reduce(View::TogglePresentation);
    store.reduce(Study::Leave);
    store.reduce(Run::LoadScenario("partition".to_owned()));
    assert!(store.study.lesson.is_none());
    assert_eq!(advance(&mut store, 1), ["01/one-log"]);
    assert_eq!(advance(&mut store, 1), ["01/whose-log"]);
}

#[test]
fn a_learner_resumes_a_path_at_the_first_unfinished_step_and_a_reload_at_the_open_one() {
    let mut store = opened(&[("path", "hour")]);
    assert_eq!(card(&store), "01/start");
    let effects = store.reduce(Study::OpenPath { path: "hour".to_owned(), step: Some(2) });
    fetch(&mut store, effects);
    assert_eq!(card(&store), "02/start");
    let saved = store.work().serialize_run().expect("the run is short enough to save");
    let progress = LessonProgress::parse(&store.study.lesson_progress.serialize());
    let mut again =
        Store::with_options(&[("path", "hour")]).with_saved_state(progress, Vec::new(), None);
    let effects = again.take_effects();
    fetch(&mut again, effects);
    assert_eq!(card(&again), "01/start");
    let mut reloaded = Store::fresh();
    reloaded.resume(&saved);
    let effects = reloaded.take_effects();
    fetch(&mut reloaded, effects);
    let next = reloaded.study.next_path_step(false).expect("the path has a next step").1;
    assert_eq!(next.target, "04-the-life-of-an-entry");
}

#[test]
fn a_script_step_keeps_its_tour_across_detours_and_reloads() {
    for id in ["lease-read", "figure-7", "two-leaders"] {
        let path = format!("01:start,one-log,scenarios/{id}.raft,02:start");
        let options = [("path", &*path), ("present", "")];
        let cards = advance(&mut opened(&options), 600);
        assert!(cards.len() > 20, "{id}: {cards:?}");
        assert_eq!(cards[cards.len() - 1], "02/start");

        let mut store = opened(&options);
        advance(&mut store, 2);
        assert_eq!(press(&mut store, Direction::Previous), "01/one-log");
        advance(&mut store, 5);
        let mut store = reloaded(&store, &options);
        store.reduce(cluster::input::Input::AddNode);
        store.repeat(9, Time::Step);
        assert_eq!(advance(&mut store, 600), cards[5..], "{id}");
        let mut store = reloaded(&store, &options);
        assert_eq!(press(&mut store, Direction::Previous), cards[cards.len() - 2]);
    }
}

#[test]
fn a_reload_restores_presentation_mode_and_revealed_answers() {
    let options = [("path", "01:whose-log"), ("present", "")];
    let mut store = opened(&options);
    press(&mut store, Direction::Next);
    store.reduce(View::TogglePresentation);
    let store = reloaded(&store, &options);
    assert!(store.view.presentation.presenting);
    assert!(store.study.lesson.is_some_and(|lesson| lesson.is_answer_revealed()));
}

#[test]
fn a_missing_step_is_reported_and_then_skipped() {
    let mut store = opened(&[("path", "01:start,nothing.raft,02:start")]);
    store.reduce(Time::Clicker(Direction::Next));
    store.reduce(Run::SourceMissing("nothing.raft".to_owned()));
    assert_eq!(store.notice_keys(), [keys::NOTICE_NO_SOURCE]);
    assert_eq!(press(&mut store, Direction::Next), "02/start");
}
