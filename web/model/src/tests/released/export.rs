//! Checks that the work that earlier releases exported can be imported.
use super::outcome::check_shown;
use super::{CheckResult, require};
use crate::action::{Lecture, Run, Study};
use crate::i18n::keys;
use crate::store::fixture::browser::Browser;

/// Imports `file` into a new browser, and checks one part of it in a new tab. `line` has `run:N`,
/// `slide:N` or a query, and then the outcome.
pub(super) fn check_export(file: &str, line: &str) -> CheckResult {
    let (place, expected) = line.split_once(' ').ok_or("expected PLACE OUTCOME")?;
    let browser = Browser::default();
    let mut tab = browser.open("keys=page");
    tab.act(Run::ScriptLoaded { text: file.to_owned(), open_now: false });
    let notices = tab.store.notice_keys();
    require(notices == [keys::NOTICE_IMPORTED], format!("the import says {notices:?}"))?;

    let mut tab = browser.open(&format!("keys=page&{}", place.strip_prefix('?').unwrap_or("")));
    let index =
        |number: &str| number.parse::<usize>().map(|it| it - 1).map_err(|it| it.to_string());
    match place.split_once(':') {
        Some(("run", number)) => {
            let run = tab.store.saved_runs.get(index(number)?).ok_or("the run is missing")?;
            tab.act(Run::Reopen(run.name.clone()));
        }
        Some(("slide", number)) => tab.act(Lecture::OpenSaved(1, index(number)?)),
        _ if expected.ends_with("; finished") => tab.act(Study::ShowResult),
        _ => {}
    }
    check_shown(&tab.store, expected)
}
