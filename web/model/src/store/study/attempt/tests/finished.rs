//! Which lessons count as finished.
use super::kept::ALL;
use super::student::NEXT;
use crate::action::{Panel, Study, View};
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

    tab.work(ALL, true);
    assert_eq!(ticked(&browser), ["exam-heart"]);
    assert_eq!(browser.open("path=hour").card().earlier_result, None);
}

#[test]
fn an_excerpt_is_ticked_at_its_last_card_and_only_on_its_own_path() {
    let browser = Browser::default();
    let mut tab = browser.open("");
    tab.open_step(Some(5));
    assert_eq!(ticked(&browser), [""; 0]);
    tab.finish_lesson();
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
    assert_eq!(continued_lesson(&browser), "26-how-many-may-fail");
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
