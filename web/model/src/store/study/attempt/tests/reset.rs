//! Resetting the progress while other tabs still have it.
use super::finished::ticked;
use super::kept::{ALL, EXAM, PATH, PRACTICE};
use super::student::NEXT;
use crate::action::{Deletion, Run, Study};
use crate::store::fixture::browser::{Browser, Tab};

const LESSON: &str = "lesson=01-one-leader-one-log";

fn reset(browser: &Browser) {
    let mut tab = browser.open("");
    (0..2).for_each(|_| tab.act(Study::Delete(Deletion::Progress)));
}

#[test]
fn deleted_progress_stays_deleted_whatever_a_second_tab_does_next() {
    let continuations: [fn(&mut Tab); 3] = [
        |_| {},
        Tab::reload,
        |tab| {
            tab.act(Run::LoadScenario("figure-8".to_owned()));
            tab.act(Run::Undo);
        },
    ];
    for activity in [EXAM, PATH, PRACTICE] {
        for go_on in continuations {
            let browser = Browser::default();
            browser.open(LESSON).work(ALL, true);
            let mut tab = browser.open(activity);
            tab.work(2, false);
            reset(&browser);
            go_on(&mut tab);
            tab.act(NEXT);
            assert_eq!(ticked(&browser), [""; 0], "{activity}");
            assert!(browser.open(LESSON).handed_in().is_blank());

            tab.work(1, true);
            let kept = browser.open(activity);
            assert_eq!((kept.standing(), kept.handed_in().answers().len()), ((1, 1), 1));
        }
    }
}

#[test]
fn an_export_from_before_a_reset_can_be_imported_and_does_not_reset_another_browser() {
    let (first, second) = (Browser::default(), Browser::default());
    let export = |browser: &Browser| {
        let text = browser.open("").store.export_work(&browser.local);
        Run::ScriptLoaded { text, open_now: false }
    };
    first.open(LESSON).work(ALL, true);
    let file = export(&first);
    reset(&first);
    first.open("").act(file);
    assert_eq!(ticked(&first).len(), 1);

    second.open(EXAM).work(ALL, true);
    second.open("").act(export(&first));
    assert_eq!(ticked(&second).len(), 2);
}
