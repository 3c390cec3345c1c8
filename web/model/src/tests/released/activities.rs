//! Checks that lessons, exams, paths, challenges and practice sets open with the student's work.
use super::browser::{Stored, act, open, visit};
use super::outcome::check_shown;
use super::{CheckResult, check_written_back, require};
use crate::action::{Direction, Study};
use crate::store::Store;

/// Checks that a link opens its activity with the outcome `expected`.
pub(super) fn check_activity_link(url: &str, expected: &str) -> CheckResult {
    check_shown(&visit(url, &Stored::default()), expected)
}

/// Checks that a host page resumes the activity at `url`. `line` has the state and the outcome.
pub(super) fn check_host_state(url: &str, line: &str) -> CheckResult {
    let (state, expected) = line.split_once(' ').ok_or("expected STATE OUTCOME")?;
    let stored = Stored { host_state: Some(state), ..Stored::default() };
    check_shown(&visit(url, &stored), expected)
}

/// Checks that a reload restores a tab. The first line of `text` is the tab's URL.
pub(super) fn check_tab(text: &str, progress: &str, expected: &str) -> CheckResult {
    let (url, tab) = text.split_once('\n').ok_or("expected a line with a URL")?;
    let stored = Stored { progress, tab: Some(tab), ..Stored::default() };
    check_shown(&visit(url, &stored), expected)
}

/// Checks that a new tab continues the attempt in `progress`. `line` has the URL and the outcome.
pub(super) fn check_attempt(progress: &str, line: &str) -> CheckResult {
    let (url, expected) = line.split_once(' ').ok_or("expected URL OUTCOME")?;
    check_written_back(progress)?;
    let stored = Stored { progress, ..Stored::default() };
    let mut store = visit(url, &stored);
    if expected.split("; ").any(|fact| fact == "finished") {
        act(&mut store, Study::ShowResult);
    }
    check_shown(&store, expected)
}

/// Checks that a practice set asks the questions in `expected`, in this order, and no others.
pub(super) fn check_practice_set(url: &str, expected: &str) -> CheckResult {
    let mut store = open(url)?;
    for (number, expected) in (1..).zip(expected.split(' ')) {
        let found = describe_question(&store).unwrap_or_else(|| "no question".to_owned());
        let problem = format!("question {number}: expected {expected}, found {found}");
        require(found == expected, problem)?;
        act(&mut store, Study::ShowSolution);
        act(&mut store, Study::TurnCard(Direction::Next));
    }
    check_shown(&store, "finished")
}

/// Checks that a link opens the question `expected` of Predict.
pub(super) fn check_question_link(url: &str, expected: &str) -> CheckResult {
    let found = describe_question(&open(url)?).unwrap_or_else(|| "no question".to_owned());
    require(found == expected, format!("expected {expected}, found {found}"))
}

/// Describes the open question as `KIND:NODE:STEP:ANSWER`.
fn describe_question(store: &Store) -> Option<String> {
    let question = &store.shown_question()?.question;
    let (kind, node, answer) = (question.kind.name(), question.node, question.answer);
    Some(format!("{kind}:{node}:{}:{answer}", store.position()))
}
