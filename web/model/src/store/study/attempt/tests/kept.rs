//! Attempts and results across visits and tabs of one browser.
use super::student::NEXT;
use super::{files, visit};
use crate::action::{Run, Study, Time, View};
use crate::i18n::keys;
use crate::store::fixture::browser::{Browser, Tab};
use crate::store::storage::Storage;
use crate::store::study::lesson::LessonFiles;
use activity::{Bundle, Coursework};
use cluster::input::{Input, NetworkInput};
use course::lesson::Kind;

pub(super) const EXAM: &str = "lesson=exam-heart";
pub(super) const PATH: &str = "path=01:start..committed,27:fifth..won";
pub(super) const PRACTICE: &str = "practice=4711&predict=vote,append";
pub(super) const ALL: usize = usize::MAX;

#[test]
fn a_finished_result_is_kept_until_the_student_starts_again() {
    for activity in [EXAM, PATH, "path=wrong", PRACTICE] {
        let browser = Browser::default();
        let mut tab = browser.open(activity);
        tab.work(1, false);
        tab.work(ALL, true);
        let link = tab.card().result_link;
        let mut tab = browser.open(activity);
        if activity != PRACTICE {
            assert!(tab.card().earlier_result.is_some() && tab.click("show-result"));
        }
        assert_eq!(tab.card().result_link, link, "{activity}");
        assert!(tab.click("start-again"));
        assert_eq!((tab.standing(), tab.card().number), ((2, 0), 1));
        assert_eq!(tab.handed_in().step, 0);
    }
}

#[test]
fn an_attempt_without_answers_keeps_its_number() {
    for activity in [EXAM, PATH, PRACTICE] {
        let browser = Browser::default();
        let mut tab = browser.open(activity);
        tab.work(ALL, false);
        assert!(tab.click("start-again"));
        browser.open(activity).act(NEXT);
        let mut tab = browser.open(activity);
        tab.work(ALL, true);
        assert_eq!(tab.standing().0, 2, "{activity}");
        assert!(!tab.card().score.unwrap().context.is_empty());
    }
}

#[test]
fn a_second_tab_shows_and_hands_in_the_first_answers() {
    for activity in [EXAM, PATH, PRACTICE] {
        let browser = Browser::default();
        let (mut first, mut second) = (browser.open(activity), browser.open(activity));
        first.work(2, false);
        second.act(NEXT);
        assert!(second.store.notice_keys().contains(&keys::NOTICE_FIRST_ANSWERS));
        second.work(ALL, true);
        let count = second.store.activity_result().unwrap().score.count;
        assert_eq!(second.standing(), (1, count - 2), "{activity}");
    }
}

#[test]
fn an_old_tab_cannot_continue_an_attempt_that_has_been_replaced() {
    let browser = Browser::default();
    let mut old = browser.open(EXAM);
    old.work(1, true);
    let mut new = browser.open(EXAM);
    new.act(Study::StartAgain);
    new.work(ALL, false);
    assert_eq!(old.standing(), (1, 1));
    old.work(1, true);
    assert_eq!(old.standing(), (2, 0));
}

#[test]
fn answers_that_were_revealed_after_undo_or_in_a_presentation_count() {
    let browser = Browser::default();
    let mut tab = browser.open(EXAM);
    tab.act(Study::Open("02-an-election".to_owned()));
    tab.act(Run::Undo);
    tab.work(1, false);
    tab.act(View::TogglePresentation);
    tab.work(1, false);
    tab.reload();
    tab.act(View::TogglePresentation);
    let mut tab = browser.open(EXAM);
    tab.work(ALL, true);
    assert_eq!(tab.standing(), (1, 10));
}

#[test]
fn a_practice_set_resumes_as_one_saved_run() {
    let browser = Browser::default();
    let mut tab = browser.open(PRACTICE);
    tab.work(3, true);
    tab.autosave();
    let mut tab = browser.open(PRACTICE);
    assert_eq!((tab.card().number, tab.standing()), (4, (1, 3)));
    assert_eq!(tab.store.notice_keys(), [keys::NOTICE_GOES_ON]);
    tab.work(1, true);
    tab.autosave();
    assert_eq!(browser.local.runs().len(), 1);
}

#[test]
fn another_students_result_link_does_not_change_the_stored_attempt() {
    for activity in [EXAM, PRACTICE] {
        let mut other = Browser::default().open(activity);
        other.work(ALL, true);
        let query = match other.store.activity_result().unwrap().link.unwrap() {
            link if activity == EXAM => format!("link={link}"),
            query => query[1..].to_owned(),
        };
        let browser = Browser::default();
        browser.open(activity).work(1, false);
        let mut tab = browser.open(&query);
        tab.act(View::Open(crate::action::Panel::Library));
        tab.reload();
        assert_eq!(tab.standing(), other.standing());
        assert!(!tab.click("start-again"));
        assert_eq!(browser.open(activity).handed_in().answers().len(), 1);
    }
}

#[test]
fn the_link_of_a_solved_challenge_is_offered_again_for_the_same_seed() {
    let options = [("lesson", "01-two-leaders"), ("mark", "goal")];
    let mut store = visit(&options, "");
    let node = store.run.leader().unwrap();
    store.reduce(Input::Network(NetworkInput::Isolate { node }));
    let is_solved = (0..2_000).any(|_| {
        store.reduce(Time::Step);
        super::shown_card(&store).result_link.is_some()
    });
    assert!(is_solved, "{:?}", super::shown_card(&store));
    let (link, progress) = (super::shown_card(&store).result_link, super::stored(&store));
    let card = super::shown_card(&visit(&options, &progress));
    assert!(card.earlier_result.is_some());
    assert_eq!(card.result_link, link);
    let other_seed = visit(&[options[0], options[1], ("seed", "4711")], &progress);
    assert_eq!(super::shown_card(&other_seed).result_link, None);
}

/// Returns a lesson without an ID, whose only question has this answer.
fn loose(title: &str, answer: u64) -> Bundle {
    let cards = "## start: Start\n\nGo.\n\n## one: One\n\nHow many?\n\n### other\n\nNo.\n";
    Bundle {
        id: String::new(),
        kind: Kind::Lesson,
        script: format!("cluster nodes=3\nmark start\nask one number answer={answer}\n"),
        texts: vec![("en".to_owned(), format!("# {title}\n\n{cards}"))],
    }
}

fn drop_files(browser: &Browser, files: LessonFiles) -> Tab {
    let mut tab = browser.open("");
    tab.act(Study::StartDropped(Box::new(files)));
    tab
}

#[test]
fn each_dropped_lesson_has_an_id_of_its_own() {
    let from = |bundle: Bundle| LessonFiles {
        id: bundle.id,
        kind: bundle.kind,
        script: bundle.script,
        texts: bundle.texts,
        is_built_in: false,
    };
    let copy = LessonFiles { is_built_in: false, ..files("exam-heart", Kind::Lesson) };
    let browser = Browser::default();
    browser.open(EXAM).work(ALL, false);
    for files in [loose("Quiz", 2), loose("Quiz", 7), loose("Week 2", 2)].map(from) {
        let mut tab = drop_files(&browser, files.clone());
        tab.work(ALL, true);
        assert_eq!(tab.standing(), (1, 1));
        let Coursework::Lesson(id) = tab.handed_in().subject else {
            panic!("a lesson is not a path");
        };
        assert!(activity::lesson_id::is_derived_from(&id, &files.script));
    }
    assert!(drop_files(&browser, copy).handed_in().answers().is_empty());
}

#[test]
fn an_attempt_that_was_stored_without_an_id_resumes_only_in_a_lesson_that_it_fits() {
    let browser = Browser::default();
    let stored = "raftglass-learned 1\nattempt=lesson::1;at=0:one:open;answer=:one:2:right\n";
    browser.local.set("raftglass.learned.1", stored).unwrap();
    let open =
        |bundle: Bundle| browser.open(&format!("link={}", bundle.to_link().encode().unwrap()));
    assert!(open(loose("Week 2", 7)).handed_in().answers().is_empty());
    assert_eq!(open(loose("Quiz", 2)).standing(), (1, 1));
}
