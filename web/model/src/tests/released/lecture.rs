//! Checks that My lecture opens as a release has stored it.
use super::CheckResult;
use super::browser::{act, open};
use super::outcome::check_shown;
use crate::action::Lecture;
use crate::store::storage::{NotSaved, Storage};

/// A read-only storage area with one item, so that the check also fails if the key changes.
struct Item<'a> {
    key: &'a str,
    value: &'a str,
}

impl Storage for &Item<'_> {
    fn keys(&self) -> Vec<String> {
        vec![self.key.to_owned()]
    }

    fn get(&self, key: &str) -> Option<String> {
        (key == self.key).then(|| self.value.to_owned())
    }

    fn set(&self, _key: &str, _value: &str) -> Result<(), NotSaved> {
        Err(NotSaved)
    }

    fn remove(&self, _key: &str) {}
}

/// Checks one slide of My lecture. `stored` has the key in `localStorage` and then its value.
/// `line` has the number of the slide and the outcome.
pub(super) fn check_stored_lecture(stored: &str, line: &str) -> CheckResult {
    let (key, value) = stored.trim_end().split_once('\n').ok_or("expected a line with a key")?;
    let (number, expected) = line.split_once(' ').ok_or("expected NUMBER OUTCOME")?;
    let number: usize = number.parse().map_err(|_| format!("{number} is not a slide's number"))?;

    let mut store = open("?keys=page&nodes=3")?;
    let storage = Item { key, value };
    let stored = store.changed_lectures(&&storage).ok_or(format!("{key} is not read"))?;
    act(&mut store, stored);
    store.fetch_lecture_steps();
    act(&mut store, Lecture::OpenSaved(1, number - 1));
    store.fetch_lecture_steps();
    let lectures = &store.study.lectures;
    let open = lectures.open.as_ref().ok_or("the lecture does not open")?;
    if !open.link.is_fully_readable()
        || open.deck.write(&lectures.files).map(|it| it.contents()) != Ok(open.link.contents())
    {
        return Err("writing the lecture again changes its fields".to_owned());
    }
    check_shown(&store, expected)
}
