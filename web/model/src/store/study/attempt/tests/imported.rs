//! Attempts that are imported from another browser.
use super::kept::{ALL, EXAM, PATH, PRACTICE};
use crate::action::Run;
use crate::store::fixture::browser::{Browser, Tab};
use crate::store::storage::progress;

fn import(into: &Browser, from: &Browser) {
    let text = progress::load(&from.local).serialize();
    into.open("").act(Run::ScriptLoaded { text, open_now: false });
}

/// Finishes an activity with this many wrong answers.
fn finish(browser: &Browser, activity: &str, wrong: usize) -> Tab {
    let mut tab = browser.open(activity);
    tab.work(wrong, false);
    tab.work(ALL, true);
    tab
}

fn other_links(tab: &Tab) -> Vec<String> {
    tab.card().other_attempts.into_iter().map(|it| it.url).collect()
}

#[test]
fn an_empty_later_attempt_keeps_the_finished_one_with_its_score_and_link() {
    for activity in [EXAM, PATH, PRACTICE] {
        let (here, there) = (Browser::default(), Browser::default());
        let finished = finish(&here, activity, 1).store.activity_result().unwrap();
        let file = "raftglass-learned 1\n".to_owned()
            + &{
                let mut second = finish(&there, activity, 2);
                assert!(second.click("start-again"));
                second.handed_in().to_link().view
            };
        here.open("").act(Run::ScriptLoaded { text: file, open_now: false });

        let tab = here.open(activity);
        assert_eq!(tab.standing(), (2, 0), "{activity}");
        assert_eq!(other_links(&tab), [finished.link.unwrap()]);
        let score = format!("{} of {} correct", finished.score.right, finished.score.count);
        assert_eq!(tab.card().other_attempts[0].label, format!("Attempt 1: {score}"));
    }
}

#[test]
fn first_attempts_from_two_browsers_are_both_kept_however_often_they_are_imported() {
    for activity in [EXAM, PRACTICE] {
        let (here, there) = (Browser::default(), Browser::default());
        let (own, imported) = (finish(&here, activity, 2), finish(&there, activity, 1));
        import(&here, &there);
        import(&there, &here);
        import(&here, &there);

        let tab = here.open(activity);
        assert_eq!(tab.standing(), own.standing(), "{activity}");
        assert_eq!(other_links(&tab), [imported.card().result_link.unwrap()]);
    }
}
