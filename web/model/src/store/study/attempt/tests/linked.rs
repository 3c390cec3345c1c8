//! Results from a link, which might be somebody else's.
use super::finished::ticked;
use super::kept::{ALL, EXAM, PATH, PRACTICE};
use super::student::NEXT;
use crate::action::{Direction, Run, Study, View};
use crate::i18n::keys;
use crate::store::fixture::browser::{Browser, Tab};
use crate::store::storage::Storage;

/// Returns the tab of another student who has finished an activity, and the query of the result.
fn finished_elsewhere(activity: &str) -> (Tab, String) {
    let mut tab = Browser::default().open(activity);
    tab.work(1, false);
    tab.work(ALL, true);
    let link = tab.card().result_link.unwrap();
    (tab, link)
}

#[test]
fn a_result_link_is_shown_as_one_and_stores_nothing() {
    for activity in [EXAM, PATH, "path=hour", PRACTICE] {
        let (other, link) = finished_elsewhere(activity);
        let browser = Browser::default();
        let mut tab = browser.open(&link);
        for _ in 0..2 {
            let card = tab.card();
            assert_eq!(card.title, tab.store.text(keys::LESSON_LINKED_TITLE), "{activity}");
            assert!(card.linked.is_some() && card.result_link.is_none());
            assert_eq!(card.score, other.card().score);
            tab.reload();
        }
        // On a path, this leads into the previous lesson.
        (0..30).for_each(|_| tab.act(Study::TurnCard(Direction::Previous)));
        tab.act(NEXT);
        (0..2).for_each(|_| tab.act(View::TogglePresentation));
        assert!(tab.card().linked.is_some());
        assert_eq!(tab.standing(), other.standing());
        tab.act(Run::Reset);
        tab.autosave();
        assert_eq!(browser.local.keys(), [""; 0], "{activity}");
    }
}

#[test]
fn the_reader_of_a_result_starts_without_its_answers() {
    for activity in [EXAM, PATH, PRACTICE] {
        let browser = Browser::default();
        let mut tab = browser.open(&finished_elsewhere(activity).1);
        tab.act(Study::StartAgain);
        tab.reload();
        assert_eq!((tab.card().linked, tab.card().number), (None, 1), "{activity}");
        tab.work(1, true);
        assert_eq!(browser.open(activity).handed_in().answers().len(), 1);
    }
}

#[test]
fn the_library_opens_the_readers_own_attempt_at_a_linked_path() {
    let browser = Browser::default();
    let mut tab = browser.open(&finished_elsewhere("path=hour").1);
    tab.act(Study::OpenPath { path: "hour".to_owned(), step: Some(0) });
    assert_eq!((tab.card().linked, tab.standing()), (None, (1, 0)));
    assert_eq!(ticked(&browser), [""; 0]);
}
