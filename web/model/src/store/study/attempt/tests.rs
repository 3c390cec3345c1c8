mod finished;
mod imported;
mod kept;
mod linked;
mod random;
mod reset;
mod student;
mod two_browsers;

use super::Score;
use crate::action::{Action, Direction, Run, Study, View};
use crate::i18n::keys;
use crate::store::Store;
use crate::store::base::catalogue::{CHALLENGES, LESSONS};
use crate::store::effect::Effect;
use crate::store::fixture::lesson_files;
use crate::store::study::lesson::LessonFiles;
use crate::store::study::lesson_progress::LessonProgress;
use crate::view_model::learn::lesson::{CardVm, card};
use crate::view_model::share::package;
use cluster::input::{Input, NetworkInput};
use course::lesson::{self, Kind};

const NEXT: Study = Study::TurnCard(Direction::Next);
const EXAM: (&str, &str) = ("lesson", "exam-heart");
const PATH: (&str, &str) = ("path", "01:start..committed,27:fifth..won");

fn files(id: &str, kind: Kind) -> LessonFiles {
    if kind == Kind::Lesson {
        return lesson_files(id);
    }
    let directory = format!("{}/../../challenges/{id}", env!("CARGO_MANIFEST_DIR"));
    let read = |name| std::fs::read_to_string(format!("{directory}/{name}")).unwrap();
    LessonFiles {
        id: id.to_owned(),
        kind,
        script: read(kind.script()),
        texts: vec![("en".to_owned(), read("en.md"))],
        is_built_in: true,
    }
}

/// Performs the effects that load a lesson.
fn load(store: &mut Store, effects: Vec<Effect>) {
    for effect in effects {
        match effect {
            Effect::FetchLesson(it) => act(store, Study::Start(Box::new(files(it.id, it.kind)))),
            Effect::StartLesson(files) => act(store, Study::Start(files)),
            _ => {}
        }
    }
}

fn act(store: &mut Store, action: impl Into<Action>) {
    let effects = store.reduce(action);
    load(store, effects);
}

/// Opens the app in a browser that has stored this progress.
fn visit(options: &[(&str, &str)], progress: &str) -> Store {
    let progress = LessonProgress::parse(progress);
    let mut store = Store::with_options(options).with_saved_state(progress, Vec::new(), None);
    let effects = store.take_effects();
    load(&mut store, effects);
    store
}

fn stored(store: &Store) -> String {
    store.study.lesson_progress.serialize()
}

/// Advances until `count` more questions are answered, or to the end. Answers correctly if
/// `is_right` is set, and otherwise reveals the answers.
fn work(store: &mut Store, mut count: usize, is_right: bool) {
    loop {
        let lesson = store.study.lesson.as_ref().unwrap();
        if count == 0 || lesson.is_at_end_of_activity() {
            return;
        }
        let question = lesson.question().filter(|_| lesson.has_open_question());
        let action = match question.map(|it| it.right_answer().unwrap()) {
            Some(right) if is_right => Study::Answer(right),
            Some(_) => Study::ShowSolution,
            None => NEXT,
        };
        count -= usize::from(action != NEXT);
        if let Study::Answer(text) = &action {
            act(store, Study::TypeAnswer(text.clone()));
        }
        act(store, action);
    }
}

fn score(store: &Store) -> (usize, usize, bool) {
    let Score { right, count, is_complete } = store.activity_result().unwrap().score;
    (right, count, is_complete)
}

fn place(store: &Store) -> (String, String) {
    let lesson = store.study.lesson.as_ref().unwrap();
    (lesson.id.clone(), lesson.anchor().name.clone())
}

fn shown_card(store: &Store) -> CardVm {
    card(store).unwrap()
}

#[test]
fn the_catalogue_lists_the_cards_and_questions_of_each_script() {
    let lessons = LESSONS.iter().map(|entry| (entry, Kind::Lesson));
    for (entry, kind) in lessons.chain(CHALLENGES.iter().map(|entry| (entry, Kind::Challenge))) {
        let run = lesson::run(&files(entry.id, kind).script).unwrap();
        let anchors = lesson::card_anchors(&run);
        let asks = |name: &str| run.asks.iter().any(|ask| *ask.id == *name);
        let cards = Vec::from_iter(anchors.iter().map(|it| (it.name.as_str(), asks(&it.name))));
        assert_eq!(entry.cards, cards, "{}", entry.id);
    }
}

#[test]
fn a_host_state_resumes_an_exam_and_a_path_without_the_stored_progress() {
    for activity in [EXAM, PATH] {
        let mut other = visit(&[activity], "");
        work(&mut other, 1, false);
        let mut store = visit(&[activity, ("state", "")], &stored(&other));
        let (_, count, _) = score(&store);
        work(&mut store, count - 1, true);
        assert_eq!(score(&store), (count - 1, count, false));
        let state = store.activity_result().unwrap().state;
        let mut resumed = visit(&[activity, ("state", &state)], &stored(&other));
        assert_eq!((place(&resumed), score(&resumed)), (place(&store), score(&store)));
        work(&mut resumed, usize::MAX, false);
        assert_eq!(score(&resumed), (count - 1, count, true));
        assert_eq!(shown_card(&resumed).next, None);
    }
}

#[test]
fn a_state_that_is_invalid_or_from_another_activity_is_reported_and_ignored() {
    let mut path = visit(&[PATH], "");
    work(&mut path, 1, true);
    let foreign = path.activity_result().unwrap().state;
    for activity in [EXAM, ("lesson", "01-two-leaders"), ("practice", "1")] {
        for state in ["{", "#r1.AAAA", "?practice=2&answers=deny", &foreign] {
            let store = visit(&[activity, ("state", state)], "");
            assert_eq!(store.notice_keys(), [keys::OPTION_STATE], "{activity:?} {state}");
            assert_eq!(score(&store).0, 0);
        }
    }
}

#[test]
fn the_first_answer_counts_after_a_reload_and_after_hiding_it() {
    let mut store = visit(&[EXAM], "");
    work(&mut store, 1, false);
    act(&mut store, crate::action::Time::Clicker(Direction::Previous));
    work(&mut store, 1, true);
    let mut reloaded = visit(&[EXAM], &stored(&store));
    assert_eq!(place(&reloaded), place(&store));
    work(&mut reloaded, usize::MAX, true);
    assert_eq!(score(&reloaded), (11, 12, true));
    assert_eq!(shown_card(&reloaded).score.unwrap().wrong.len(), 1);
}

#[test]
fn a_second_attempt_shows_its_number_and_a_presentation_ignores_stored_answers() {
    let mut store = visit(&[EXAM], "");
    work(&mut store, 2, false);
    let lecture = visit(&[EXAM, ("present", "")], &stored(&store));
    assert_eq!(lecture.study.lesson.unwrap().answers().count(), 0);
    act(&mut store, Study::StartAgain);
    work(&mut store, usize::MAX, true);
    assert_eq!(score(&store), (12, 12, true));
    assert!(shown_card(&store).score.unwrap().context[0].contains("attempt 2"));
}

#[test]
fn a_result_link_opens_the_result_but_is_not_stored_as_the_readers_own() {
    for activity in [EXAM, PATH] {
        let mut store = visit(&[activity], "");
        work(&mut store, 1, false);
        assert_eq!(shown_card(&store).result_link, None);
        work(&mut store, usize::MAX, true);
        let link = shown_card(&store).result_link.unwrap();
        let opened = visit(&[("link", &link)], "");
        assert_eq!((place(&opened), score(&opened)), (place(&store), score(&store)));
        assert!(!stored(&opened).contains("attempt"));
    }
}

#[test]
fn a_challenge_resumes_its_run_and_remembers_show_me() {
    let options = [("lesson", "01-two-leaders"), ("state", "")];
    let resume = |store: &Store| {
        let state = store.activity_result().unwrap().state;
        visit(&[options[0], ("state", &state)], "")
    };
    let mut store = visit(&options, "");
    let leader = store.run.leader().unwrap();
    act(&mut store, Input::Network(NetworkInput::Isolate { node: leader }));
    let mut resumed = resume(&store);
    assert!(resumed.lab() == store.lab() && resumed.run.is_isolated(leader));
    while resumed.study.lesson.as_ref().unwrap().task.result.is_none() {
        act(&mut resumed, crate::action::Time::Step);
    }
    assert_eq!(score(&resume(&resumed)), (1, 1, true));
    act(&mut store, Study::ShowSolution);
    assert_eq!(score(&resume(&store)), (0, 1, true));
}

fn dropped(text: &str) -> Store {
    let files = LessonFiles {
        id: "my lesson".to_owned(),
        kind: Kind::Lesson,
        script: "cluster nodes=3\nrun until leader\nmark start\nask many number answer=3\n"
            .to_owned(),
        texts: vec![("en".to_owned(), text.to_owned())],
        is_built_in: false,
    };
    let mut store = Store::fresh();
    act(&mut store, Study::StartDropped(Box::new(files)));
    store
}

const TEXT: &str = "# Mine\n\n## start: One; two: 100%\n\n![picture](a.png)\n\n## many: How many?\n\nCount.\n\n\
    ### right\n\nYes.\n\n### wrong\n\nNo.\n";

#[test]
fn a_dropped_lesson_is_included_in_its_link_its_package_and_its_result_link() {
    let mut store = dropped(TEXT);
    let first = shown_card(&store);
    assert!(first.problems.iter().any(|it| it.starts_with("en.md:5")));
    let is_about_goal = |it: &String| it.contains("goal");
    assert!(first.advice.iter().any(is_about_goal) && !first.problems.iter().any(is_about_goal));
    act(&mut store, NEXT);
    let query = store.screen().share_query(&store.playback).unwrap();
    let link = &query[query.find('#').unwrap()..];
    assert!(query.contains("mark=many") && package(&store).unwrap().contains(link));
    let mut student = visit(&[("link", link)], "");
    assert_eq!(shown_card(&student).title, "One; two: 100%");
    assert_eq!(shown_card(&student).advice, [""; 0]);
    work(&mut student, usize::MAX, true);
    let mut reader = Store::fresh();
    act(&mut reader, Run::ScriptText(shown_card(&student).result_link.unwrap()));
    act(&mut reader, Run::OpenScript);
    assert_eq!(score(&reader), (1, 1, true));
}

#[test]
fn a_pasted_lesson_text_is_explained() {
    let mut store = Store::fresh();
    store.reduce(View::Open(crate::action::Panel::Script));
    store.open_script_text(TEXT);
    assert_eq!(store.notice_keys(), [keys::NOTICE_LESSON_TEXT]);
}

#[test]
fn a_package_names_its_activity_and_the_option_that_takes_a_seed() {
    let described = |options: &[(&str, &str)]| {
        let json: serde_json::Value = serde_json::from_str(&package(&visit(options, ""))?).unwrap();
        Some(format!("{} {}", json["options"], json["seeded"]))
    };
    let challenge = described(&[("lesson", "01-two-leaders")]);
    assert_eq!(challenge.unwrap(), r#"{"lesson":"01-two-leaders"} "seed""#);
    assert_eq!(described(&[("path", "hour")]).unwrap(), r#"{"path":"hour"} null"#);
    assert_eq!(described(&[("path", "01,mine/")]), None);
    assert_eq!(described(&[]), None);
}

#[test]
fn a_chosen_option_counts_only_once_confirmed_if_a_host_page_records_it() {
    for activity in [EXAM, ("practice", "1")] {
        let mut store = visit(&[activity, ("state", "")], "");
        let question = |store: &Store| shown_card(store).question.unwrap_or_default();
        while question(&store).options.len() < 2 || question(&store).is_picking {
            act(&mut store, Study::ShowSolution);
            act(&mut store, NEXT);
            act(&mut store, NEXT);
        }
        let before = store.activity_result().unwrap().state;
        for (at, option) in question(&store).options.into_iter().enumerate() {
            act(&mut store, Study::Answer(option.value.clone()));
            let shown = question(&store);
            let selected = shown.options.iter().position(|it| it.selected);
            assert_eq!(selected, Some(at), "{activity:?}");
            // An option that needs an index is confirmed with the button of its field.
            if shown.input_prompt.is_none() {
                assert_eq!(shown.submit.unwrap().value, option.value);
            }
            assert_eq!(store.activity_result().unwrap().state, before);
        }
        let confirm = Study::Answer(question(&store).submit.unwrap().value);
        act(&mut store, confirm);
        assert!(question(&store).explanation.is_some(), "{activity:?}");
        assert_ne!(store.activity_result().unwrap().state, before);
    }
}
