//! Attempts that are imported from another browser.
use super::kept::{ALL, EXAM, PATH, PRACTICE};
use crate::action::{Run, Time};
use crate::store::fixture::browser::{Browser, Tab};
use cluster::input::{Input, NetworkInput};

fn import(into: &Browser, from: &Browser) {
    into.open("").act(Run::ImportWork(from.open("").store.export_work(&from.local)));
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
                second.handed_in().to_link().view + "\n"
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

#[test]
fn a_later_attempt_does_not_replace_one_that_is_under_way() {
    for (activity, answered) in [(EXAM, 0), (EXAM, 2), (PATH, 0), (PRACTICE, 0)] {
        let (here, there) = (Browser::default(), Browser::default());
        here.open(activity).work(1, true);
        let mut second = finish(&there, activity, 2);
        assert!(second.click("start-again"));
        second.work(answered, true);
        import(&here, &there);

        let mut tab = here.open(activity);
        assert_eq!(tab.standing(), (1, 1), "{activity}");
        tab.work(ALL, true);
        assert_eq!(other_links(&tab).len(), 1 + usize::from(answered > 0), "{activity}");
        assert!(tab.click("start-again"));
        assert_eq!(here.open(activity).standing(), (2, answered), "{activity}");
    }
}

#[test]
fn a_longer_solution_is_listed_below_the_best_one() {
    const CHALLENGE: &str = "lesson=01-two-leaders&mark=goal";
    let solve = |browser: &Browser, detours| {
        let mut tab = browser.open(CHALLENGE);
        let node = tab.store.run.leader().unwrap();
        for _ in 0..detours {
            tab.act(Input::Network(NetworkInput::Isolate { node }));
            tab.act(Input::Network(NetworkInput::Heal));
        }
        tab.act(Input::Network(NetworkInput::Isolate { node }));
        (0..2_000).find_map(|_| {
            tab.act(Time::Step);
            tab.card().result_link
        })
    };
    let (here, there) = (Browser::default(), Browser::default());
    let (short, long) = (solve(&here, 0).unwrap(), solve(&there, 1).unwrap());
    import(&here, &there);
    import(&there, &here);
    for browser in [here, there] {
        let tab = browser.open(CHALLENGE);
        assert_eq!(
            (tab.card().result_link, other_links(&tab)),
            (Some(short.clone()), vec![long.clone()])
        );
        assert_eq!(tab.card().other_attempts[0].label, "Solution with 3 inputs");
    }
}
