//! Tests the cards, answers and goals of lessons.
mod challenges;
mod embedded;
mod goals;
mod presenting;
mod reachable;

use super::*;
use crate::action::{Client, Deletion, Direction, Panel, Select, Study, Time, View};
use crate::i18n::keys;
use crate::store::Store;
use crate::store::base::options::Options;
use crate::store::base::prefs::{Depth, Motion, Prefs};
use crate::store::effect::Effect;
use crate::view_model;
use activity::Coursework;
use cluster::input::{Input, NetworkInput, NodeInput};

/// Returns the files of the first lesson, in English and Chinese.
fn files() -> LessonFiles {
    let text = |text: &str| text.to_owned();
    LessonFiles {
        is_built_in: true,
        id: text("01-one-leader-one-log"),
        kind: Kind::Lesson,
        script: text(include_str!("../../../../../../lessons/01-one-leader-one-log/lesson.raft")),
        texts: vec![
            (
                text("en"),
                text(include_str!("../../../../../../lessons/01-one-leader-one-log/en.md")),
            ),
            (
                text("zh"),
                text(include_str!("../../../../../../lessons/01-one-leader-one-log/zh.md")),
            ),
        ],
    }
}

/// Returns a store that shows the first card of the first lesson.
fn store() -> Store {
    let mut store = Store::fresh();
    store.reduce(Study::Start(Box::new(files())));
    store
}

/// Returns the name of the current card, or an empty string if no lesson is open.
fn card(store: &Store) -> String {
    store.study.lesson.as_ref().map_or_else(String::new, |lesson| lesson.anchor().name.clone())
}

/// Answers questions with `1` and turns cards until the named card is shown.
fn next_until(store: &mut Store, name: &str) {
    for _ in 0..20 {
        if card(store) == name {
            return;
        }
        store.reduce(Study::Answer("1".to_owned()));
        store.reduce(Study::TurnCard(Direction::Next));
    }
    panic!("there is no card {name}");
}

#[test]
fn a_question_needs_an_answer_and_cards_can_go_back() {
    let mut store = store();
    assert_eq!(card(&store), "start");
    next_until(&mut store, "whose-log");
    let here = store.run.timeline.position();
    store.reduce(Study::TurnCard(Direction::Next));
    assert_eq!((card(&store).as_str(), store.run.timeline.position()), ("whose-log", here));
    store.reduce(Study::Answer("n2".to_owned()));
    let lesson = store.study.lesson.as_ref().expect("a lesson is open");
    assert!(
        lesson
            .question()
            .expect("the card has a question")
            .is_right(lesson.given_answer().expect("the answer is recorded"))
    );
    store.reduce(Study::TurnCard(Direction::Next));
    assert_eq!(card(&store), "first-copy");
    let outcome = store.run.timeline.position();
    assert!(outcome > here);
    store.reduce(Study::TurnCard(Direction::Previous));
    assert_eq!((card(&store).as_str(), store.run.timeline.position()), ("whose-log", outcome));
}

#[test]
fn the_goal_is_reached_by_input_and_not_by_waiting() {
    let mut store = store();
    next_until(&mut store, "goal");
    for _ in 0..30 {
        store.reduce(Time::Step);
    }
    assert!(store.study.lesson.as_ref().expect("a lesson is open").task.result.is_none());
    store.reduce(Input::Node(3, NodeInput::Crash));
    store.reduce(Client::Propose { via: None, text: "z=9".to_owned() });
    for _ in 0..200 {
        store.reduce(Time::Step);
    }
    assert!(store.study.lesson.as_ref().expect("a lesson is open").task.result.is_some());
    store.reduce(Study::TurnCard(Direction::Previous));
    assert_eq!(card(&store), "applied", "turning back returns to the cards' branch");
    assert_eq!(store.run.timeline.lab().nodes().iter().filter(|node| node.up).count(), 3);
}

#[test]
fn an_invalid_lesson_keeps_the_run_and_shows_a_notice() {
    for broken in [
        LessonFiles {
            is_built_in: true,
            script: "cluster nodes=3\nnonsense".to_owned(),
            ..files()
        },
        LessonFiles {
            is_built_in: true,
            texts: vec![("en".to_owned(), "no head".to_owned())],
            ..files()
        },
        LessonFiles { is_built_in: true, texts: Vec::new(), ..files() },
        LessonFiles { is_built_in: true, script: "campaign 1".to_owned(), ..files() },
    ] {
        let mut store = Store::fresh();
        let before = store.run.timeline.len();
        store.reduce(Study::Start(Box::new(broken)));
        assert!(store.study.lesson.is_none());
        assert_eq!(store.run.timeline.len(), before);
        assert_eq!(store.view.notices.list().len(), 1);
    }
}

/// Returns a store that shows the goal card of the lesson or challenge in `files`.
fn at_the_goal(files: LessonFiles) -> Store {
    let mut store = Store::fresh();
    store.reduce(Study::Start(Box::new(files)));
    next_until(&mut store, "goal");
    store
}

#[test]
fn a_wrong_answer_is_recorded_and_deleting_the_progress_needs_confirmation() {
    let mut store = at_the_goal(files());
    let id = "01-one-leader-one-log";
    let attempt = store.study.lesson_progress.attempt(&Coursework::Lesson(id.to_owned()));
    let answer = attempt.and_then(|attempt| attempt.answer(id, "whose-log"));
    assert_eq!(answer.map(|answer| answer.is_right), Some(false));
    store.reduce(Study::Delete(Deletion::Progress));
    assert!(
        !store.study.lesson_progress.is_empty(),
        "the first request only asks the user to confirm"
    );
    store.reduce(Study::Delete(Deletion::Progress));
    assert!(store.study.lesson_progress.is_empty());
}

#[test]
fn a_translation_is_requested_once_per_language_change() {
    let (mut store, mut files) = (Store::fresh(), files());
    let (tag, chinese) = files.texts.pop().expect("the lesson has two languages");
    assert_eq!(tag, "zh");
    let requests = |effects: Vec<Effect>| {
        let is_asked = |effect: &Effect| matches!(effect, Effect::FetchTranslation { file, tag: "zh", .. } if file.ends_with("/zh.txt"));
        effects.iter().filter(|effect| is_asked(effect)).count()
    };
    assert_eq!(requests(store.reduce(Study::Start(Box::new(files.clone())))), 0);
    assert_eq!(requests(store.reduce(View::Locale(Locale::ZH))), 1);
    assert_eq!(requests(store.reduce(Study::TurnCard(Direction::Next))), 0);
    // The fetch failed, so the next language change requests the text again.
    let translated = |text| Study::Translated { id: files.id.clone(), tag: "zh", text };
    store.reduce(translated(String::new()));
    store.reduce(View::Locale(Locale::EN));
    assert_eq!(requests(store.reduce(View::Locale(Locale::ZH))), 1);
    store.reduce(translated(chinese));
    let lesson = store.study.lesson.as_ref().expect("a lesson is open");
    let title = |locale| lesson.text(locale).map(|text| text.title.clone());
    assert_ne!(title(Locale::ZH), title(Locale::EN));
}

#[test]
fn a_custom_lesson_does_not_fetch_translations_of_its_built_in_namesake() {
    let mut store = Store::fresh();
    let mut own = files();
    own.texts.pop();
    own.is_built_in = false;
    store.reduce(Study::Start(Box::new(own)));
    assert_eq!(store.reduce(View::Locale(Locale::ZH)), []);
}

#[test]
fn a_non_numeric_answer_keeps_a_numeric_question_open() {
    let text = |text: &str| text.to_owned();
    let mut store = Store::fresh();
    store.reduce(Study::Start(Box::new(LessonFiles {
        id: text("02-an-election"),
        script: text(include_str!("../../../../../../lessons/02-an-election/lesson.raft")),
        texts: vec![(
            text("en"),
            text(include_str!("../../../../../../lessons/02-an-election/en.md")),
        )],
        ..files()
    })));
    next_until(&mut store, "next-term");
    for (answer, given, notices) in [("two", None, 1), ("2", Some("2"), 0)] {
        store.reduce(Study::Answer(answer.to_owned()));
        let lesson = store.study.lesson.as_ref().expect("a lesson is open");
        assert_eq!(lesson.given_answer(), given);
        assert_eq!(store.view.notices.list().len(), notices, "{answer}");
    }
}

#[test]
fn a_reopened_lesson_resumes_at_the_furthest_card_shown() {
    let mut store = store();
    next_until(&mut store, "whose-log");
    store.reduce(Study::Leave);
    store.reduce(Study::Start(Box::new(files())));
    assert_eq!(card(&store), "whose-log");
}

#[test]
fn the_goal_can_be_reached_after_the_leader_changes() {
    let mut store = at_the_goal(files());
    store.reduce(Input::Node(2, NodeInput::Crash));
    let leader = (0..1_000).find_map(|_| {
        store.reduce(Time::Step);
        store.run.leader()
    });
    let leader = leader.expect("n1 and n3 are a majority");
    let follower = 4 - leader;
    store.reduce(Input::Node(2, NodeInput::Restart));
    store.reduce(Input::Node(follower, NodeInput::Crash));
    store.reduce(Client::Propose { via: Some(leader), text: "z=9".to_owned() });
    store.reduce(View::Open(crate::action::Panel::Network));
    store.repeat(200, Time::Step);
    let lesson = store.study.lesson.as_ref().expect("a lesson is open");
    assert!(lesson.task.result.is_some() && store.view.panel.is_none());
}

#[test]
fn selecting_a_node_answers_and_the_timeline_hides_later_steps() {
    let mut store = store();
    next_until(&mut store, "whose-log");
    let timeline = view_model::playback::timeline::timeline(
        store.scene(),
        &store.playback,
        &store.selection,
        &store.study,
        &store.view,
        900.0,
        76.0,
    );
    assert!(timeline.hidden_from_x.is_some() && timeline.end < store.run.timeline.len());
    store.reduce(Select::Node(Some(2)));
    let lesson = store.study.lesson.as_ref().expect("a lesson is open");
    assert_eq!(lesson.given_answer(), Some("2"));
}

#[test]
fn the_goal_card_labels_the_first_hint_and_the_solution() {
    let mut store = at_the_goal(files());
    let goal = |store: &Store| {
        let card = view_model::learn::lesson::card(store);
        card.and_then(|card| card.goal).expect("the goal card is shown")
    };
    assert_eq!(goal(&store).hint_label.as_deref(), Some("Hint"));
    store.reduce(Study::ShowSolution);
    let done = goal(&store).done.expect("the solution reaches the goal");
    assert_eq!(done.heading, "This is one possible solution.");
}

#[test]
fn the_next_card_appears_when_the_animation_ends() {
    let mut store = Store::new(Options::default(), Prefs::stepping_by_event(), Motion::Full);
    store.reduce(Study::Start(Box::new(files())));
    store.reduce(Study::TurnCard(Direction::Next));
    assert_eq!(card(&store), "start");
    for _ in 0..600 {
        store.reduce(Time::Elapsed(16.0));
    }
    assert_eq!(card(&store), "leader");
}

#[test]
fn a_chosen_view_overrides_the_one_that_the_script_implies() {
    for (id, line, expected) in [
        ("01-one-leader-one-log", "view: etcd\n", Depth::Etcd),
        ("01-one-leader-one-log", "", Depth::Paper),
        ("05-the-ready-loop", "", Depth::Etcd),
        ("09-late-doubled-out-of-order", "view: paper\n", Depth::Paper),
        ("09-late-doubled-out-of-order", "", Depth::Etcd),
    ] {
        let mut files = crate::store::fixture::lesson_files(id);
        let text = files.texts[0].1.replace("view: etcd\n", "").replace("view: per-card\n", "");
        files.texts[0].1 = text.replacen("---\n", &format!("---\n{line}"), 1);
        let mut store = Store::fresh();
        store.reduce(Study::Start(Box::new(files)));
        assert!(store.study.lesson.is_some());
        assert_eq!(store.screen().depth(), expected, "{id} with {line:?}");
    }
}

#[test]
fn lesson_7_starts_with_three_nodes_and_uses_the_etcd_view_only_with_a_tab() {
    let mut store = Store::fresh();
    let files = crate::store::fixture::lesson_files("07-when-logs-disagree");
    store.reduce(Study::Start(Box::new(files)));
    // The numbers are the released ones, which `?step=` refers to.
    for (number, name, nodes, depth) in [
        (1, "start", 3, Depth::Paper),
        (4, "rejected", 3, Depth::Paper),
        (5, "one-by-one", 7, Depth::Paper),
        (7, "last-index-hint", 7, Depth::Etcd),
        (10, "hint", 7, Depth::Etcd),
        (11, "term-hint", 7, Depth::Paper),
        (12, "goal", 7, Depth::Paper),
    ] {
        store.lessons().show_card(number - 1);
        let lesson = store.study.lesson.as_ref().expect("the lesson is open");
        assert_eq!(lesson.anchor().name, name);
        assert!(store.run.node(nodes).is_some() && store.run.node(nodes + 1).is_none());
        assert_eq!(store.screen().depth(), depth, "{name}");
    }
}

/// Returns a store that shows a lesson with nothing but this question.
fn quiz(question: &str) -> Store {
    let text = "# Quiz\n## q: Who?\nWho?\n### 1,3\nBoth.\n### other\nLook again.";
    let mut store = Store::fresh();
    store.reduce(Study::Start(Box::new(LessonFiles {
        id: "quiz".to_owned(),
        is_built_in: false,
        script: format!("cluster nodes=3 clock=off\nask q {question}"),
        texts: vec![("en".to_owned(), text.to_owned())],
        ..files()
    })));
    store
}

/// Returns the title of the card, and the labels of its selected and its correct options.
fn verdict(store: &Store) -> [String; 3] {
    let card = view_model::learn::lesson::card(store).expect("a card is shown");
    let options = card.question.expect("the card has a question").options;
    let labels = |is_listed: fn(&view_model::learn::lesson::OptionVm) -> bool| {
        let listed = options.iter().filter(|option| is_listed(option));
        listed.map(|it| &*it.label).collect::<Vec<_>>().join("|")
    };
    [card.title, labels(|it| it.selected), labels(|it| it.right)]
}

#[test]
fn a_set_is_selected_node_by_node_and_survives_a_reload() {
    let mut store = quiz("nodes answer=(1,3)");
    for select in [3, 2, 9, 1, 2].map(Select::Digit) {
        store.reduce(select);
    }
    assert_eq!(verdict(&store), ["Who?", "n1|n3", ""]);
    store.reduce(Study::TurnCard(Direction::Next));
    assert_eq!(verdict(&store)[1..], ["n1, n3", "n1, n3"]);
    let attempt = store.study.lesson_progress.attempt(&Coursework::Lesson("quiz".to_owned()));
    assert_eq!(attempt.map(|attempt| attempt.answers()[0].is_right), Some(true));
    let mut after = Store::fresh();
    assert!(after.resume(&store.work().serialize_run().expect("the run is short")));
    assert_eq!(verdict(&after), verdict(&store));
}

#[test]
fn an_incomplete_set_is_wrong_but_any_node_of_a_node_question_is_right() {
    let mut store = quiz("nodes answer=(1,3)");
    store.reduce(Select::ClickNode(3));
    store.reduce(Study::TurnCard(Direction::Next));
    assert_eq!(verdict(&store), ["Not quite", "n3", "n1, n3"]);
    for node in 1..=3 {
        let mut store = quiz("node answer=(1,3)");
        store.reduce(Select::ClickNode(node));
        assert_eq!(verdict(&store)[0] == "Not quite", node == 2);
        assert_eq!(verdict(&store)[2], "n1|n3");
    }
}

#[test]
fn only_the_keys_and_the_legend_open_in_the_presentation_of_a_lesson() {
    let mut store = store();
    store.reduce(View::Open(Panel::Present));
    store.reduce(View::TogglePresentation);
    for key in ["v", "s", "n", "q", "w", "u", "o", "e"] {
        let action = crate::keyboard::action(key, crate::keyboard::Focus::Other);
        let effects = store.reduce(action.expect("the key is bound"));
        let expected: &[Effect] = if key == "v" { &[Effect::OpenSpeakerWindow] } else { &[] };
        assert_eq!(effects, expected, "{key}");
        assert_eq!(store.view.panel, None, "{key}");
    }
    store.reduce(View::Open(Panel::Keys));
    assert_eq!(store.view.panel, Some(Panel::Keys));
    store.repeat(2, View::Escape);
    assert!(!store.view.presentation.presenting);
}
