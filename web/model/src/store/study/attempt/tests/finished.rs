//! Which lessons count as finished.
use super::kept::ALL;
use super::student::NEXT;
use crate::action::{Deletion, Direction, Panel, Study, View};
use crate::store::fixture::browser::{Browser, Tab};
use crate::store::storage::Storage;
use crate::view_model::learn::{LibraryVm, library};

const FIRST: &str = "01-one-leader-one-log";
const EXCERPT: &str = "07-when-logs-disagree";

impl Tab {
    fn open_step(&mut self, step: Option<usize>) {
        self.act(Study::OpenPath { path: "hour".to_owned(), step });
    }

    /// Works up to the last card of the open lesson, and answers correctly.
    fn finish_lesson(&mut self) {
        while !self.store.study.lesson.as_ref().unwrap().is_on_last_card() {
            self.act(self.open_question().map_or(NEXT, |(.., right)| Study::Answer(right)));
        }
    }
}

/// Returns the IDs of the lessons and challenges that Learn shows with a tick.
pub(super) fn ticked(browser: &Browser) -> Vec<String> {
    let mut tab = browser.open("");
    tab.act(View::Open(Panel::Library));
    let LibraryVm { paths, lessons, challenges, .. } =
        library(tab.store.scene(), &tab.store.study, &[], "", false);
    let items = paths.into_iter().flat_map(|path| path.steps).chain(lessons).chain(challenges);
    items.filter(|item| item.done).map(|item| item.id).collect()
}

fn continued_lesson(browser: &Browser) -> String {
    let mut tab = browser.open("");
    tab.open_step(None);
    tab.store.study.lesson.unwrap().id
}

#[test]
fn opening_the_exam_of_a_path_neither_ticks_nor_skips_a_lesson() {
    let browser = Browser::default();
    let mut tab = browser.open("");
    tab.open_step(Some(7));
    assert_eq!((ticked(&browser), continued_lesson(&browser)), (Vec::new(), FIRST.to_owned()));

    tab.finish_lesson();
    assert_eq!(ticked(&browser), ["exam-heart"]);
    assert_eq!(browser.open("path=hour").card().earlier_result, None);
}

#[test]
fn a_path_has_no_result_before_it_has_asked_the_questions_that_were_skipped() {
    let mut tab = Browser::default().open("");
    let path = "01:start..committed,27:fifth..won".to_owned();
    tab.act(Study::OpenPath { path, step: Some(1) });
    tab.finish_lesson();
    assert!(!tab.is_at_result() && !tab.handed_in().is_complete);
    assert_eq!(tab.card().offers[0].label, "Answer 2 skipped questions");
    assert!(tab.click("open-question"));
    assert_eq!(tab.open_question().unwrap().1, "whose-log");
    tab.finish_lesson();
    assert!(tab.click("show-result") && tab.handed_in().is_complete);
    assert_eq!(tab.standing(), (1, 4));
}

#[test]
fn a_path_asks_the_questions_of_a_lesson_that_was_finished_on_its_own() {
    let browser = Browser::default();
    browser.open(&format!("lesson={FIRST}")).finish_lesson();
    assert_eq!(
        (ticked(&browser), continued_lesson(&browser)),
        (vec![FIRST.to_owned()], FIRST.to_owned())
    );
    let mut tab = browser.open("path=hour");
    tab.finish_lesson();
    assert_eq!(tab.standing(), (1, 2));
    assert_eq!(continued_lesson(&browser), "26-how-many-may-fail");
}

#[test]
fn a_path_that_was_begun_without_an_attempt_goes_on_and_asks_the_earlier_questions_last() {
    let browser = Browser::default();
    let stored =
        include_str!("../../../../../../../tests/released/d1e02c7/progress/in-an-exam.txt");
    browser.local.set("raftglass.learned.1", stored).unwrap();
    let mut tab = browser.open("path=wrong");
    tab.finish_lesson();
    assert!(ticked(&browser).contains(&"exam-wrong".to_owned()) && !tab.is_at_result());
    assert_eq!(browser.open("path=wrong").store.study.lesson.unwrap().id, "03-a-split-vote");
}

#[test]
fn a_goal_from_the_search_gives_neither_a_tick_nor_a_score() {
    let browser = Browser::default();
    let mut tab = browser.open("");
    tab.act(Study::OpenCard { lesson: EXCERPT.to_owned(), card: "goal".to_owned() });
    tab.reach_goal();
    tab.finish_lesson();
    assert_eq!((ticked(&browser), tab.card().score, tab.is_at_result()), (Vec::new(), None, false));
    assert!(tab.click("open-question"));
    tab.work(ALL, true);
    assert_eq!(tab.standing(), (1, 3));
}

#[test]
fn the_card_that_a_reset_leaves_on_screen_counts_towards_the_tick() {
    let browser = Browser::default();
    let mut tab = browser.open(&format!("lesson={FIRST}"));
    tab.work(1, true);
    (0..2).for_each(|_| tab.act(Study::Delete(Deletion::Progress)));
    tab.finish_lesson();
    assert_eq!(ticked(&browser), [FIRST]);
}

#[test]
fn an_excerpt_is_ticked_at_its_last_card_and_only_on_its_own_path() {
    let browser = Browser::default();
    let mut tab = browser.open("");
    tab.open_step(Some(5));
    assert_eq!(ticked(&browser), [""; 0]);
    tab.finish_lesson();
    tab.act(Study::TurnCard(Direction::Previous));
    tab.reach_goal();
    assert_eq!(ticked(&browser), [EXCERPT]);
}

#[test]
fn an_excerpt_that_was_worked_through_in_an_earlier_release_stays_ticked() {
    let browser = Browser::default();
    let finished =
        include_str!("../../../../../../../tests/released/c53ba170/attempts/path-finished.txt");
    browser.local.set("raftglass.learned.1", finished).unwrap();
    assert!(ticked(&browser).contains(&EXCERPT.to_owned()));
}

#[test]
fn a_link_to_the_last_card_does_not_finish_a_lesson_or_a_challenge() {
    let browser = Browser::default();
    browser.open(&format!("lesson={FIRST}&mark=leaves-out"));
    browser.open("lesson=01-two-leaders&mark=goal");
    assert_eq!(ticked(&browser), [""; 0]);
    browser.open(&format!("lesson={FIRST}")).finish_lesson();
    assert_eq!(ticked(&browser), [FIRST]);
}

#[test]
fn a_lesson_within_a_path_ends_with_its_own_score() {
    for path in ["path=hour", "path=01,02"] {
        let mut tab = Browser::default().open(path);
        tab.work(1, false);
        tab.finish_lesson();
        let card = tab.card();
        assert_eq!(card.score.map(|it| it.count).as_deref(), Some("1 of 2 correct."), "{path}");
        assert_eq!(card.result_link, None);
    }
}
