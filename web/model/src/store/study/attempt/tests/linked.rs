//! Results from a link, which might be somebody else's.
use super::finished::ticked;
use super::kept::{ALL, EXAM, PATH, PRACTICE};
use super::student::NEXT;
use crate::action::{Direction, Run, Study, View};
use crate::i18n::keys;
use crate::store::base::catalogue::CHALLENGES;
use crate::store::fixture::browser::{Browser, Tab};
use crate::store::fixture::lesson_files;
use crate::store::storage::Storage;
use activity::ChallengeRun;
use course::lesson;

const CHALLENGE: &str = "01-two-leaders";
const SOLUTION: &str = "isolate leader\nrun until count(leaders) == 2\n";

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

/// The pages of a SCORM package have an empty `state`.
#[test]
fn a_result_link_is_also_shown_as_one_in_a_package() {
    let challenge = challenge_link(CHALLENGE, 11, SOLUTION, false);
    for link in [finished_elsewhere(EXAM).1, finished_elsewhere(PRACTICE).1, challenge] {
        let tab = Browser::default().open(&format!("state=&{}", link.trim_start_matches('?')));
        assert!(tab.card().linked.is_some(), "{link}");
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

/// Returns the link to a run of `commands` from the start of the challenge with this seed.
fn challenge_link(id: &str, seed: u64, commands: &str, is_shown: bool) -> String {
    let script = script::with_seed(&lesson_files(CHALLENGE).script, seed);
    let start = lesson::without_solution(&script, &lesson::run(&script).unwrap());
    let timeline = lesson::run(&format!("{start}\n{commands}")).unwrap().timeline;
    ChallengeRun::link(id, script::write(&timeline), timeline.len(), is_shown).encode().unwrap()
}

#[test]
fn the_result_of_a_challenge_shows_its_title_its_goal_and_its_grade() {
    let cheat = format!("set prevote=true\n{SOLUTION}");
    for (seed, commands, is_shown, verdict) in [
        (11, SOLUTION, false, "was reached with 1 input."),
        (4711, SOLUTION, false, "was reached with 1 input."),
        (11, "crash 1\ncrash 3\nrun 1s", false, "was not reached after 2 inputs."),
        (11, SOLUTION, true, "“Show me”"),
        (4711, &cheat, false, "does not allow “set prevote=true”"),
    ] {
        let browser = Browser::default();
        let link = challenge_link(CHALLENGE, seed, commands, is_shown);
        let position = course::link::Link::parse(&link).unwrap().position;
        let mut tab = browser.open(&link);
        tab.reload();
        let card = tab.card();
        assert_eq!((&*card.lesson, &*card.title), ("Two leaders at once", "Get a second leader"));
        let shown = card.linked.and_then(|it| it.verdict).unwrap();
        assert!(shown.contains(verdict), "{shown}");
        assert_eq!((tab.store.lab().seed(), Some(tab.store.position())), (seed, position));
        assert_eq!((card.result_link, browser.local.keys()), (None, Vec::new()));
    }
}

#[test]
fn replaying_a_linked_solution_does_not_solve_the_challenge() {
    let browser = Browser::default();
    let mut tab = browser.open(&challenge_link(CHALLENGE, 11, SOLUTION, false));
    tab.act(Study::StartAgain);
    tab.act(NEXT);
    (0..100).for_each(|_| tab.act(crate::action::Time::Step));
    assert!(tab.card().goal.is_some_and(|goal| goal.done.is_none()));
    assert_eq!(ticked(&browser), [""; 0]);
}

#[test]
fn a_run_that_cannot_be_graded_opens_with_the_reason() {
    for (id, notice) in
        [("mine", keys::NOTICE_LINK_RESULT), (CHALLENGES[1].id, keys::LESSON_LINKED_OTHER_RUN)]
    {
        let tab = Browser::default().open(&challenge_link(id, 11, SOLUTION, false));
        assert_eq!(tab.store.notice_keys(), [notice]);
        assert!(tab.store.study.lesson.is_none() && tab.store.run.is_isolated(2));
    }
}
