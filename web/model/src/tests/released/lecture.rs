//! Checks that lectures open as a release has stored them.
use super::CheckResult;
use super::browser::{act, open};
use super::outcome::check_shown;
use crate::action::Lecture;
use crate::store::storage::{NotSaved, Storage};
use std::collections::BTreeMap;

/// A read-only storage area with the released keys, so that the check also fails if a key changes.
struct Items<'a>(BTreeMap<&'a str, &'a str>);

impl<'a> Items<'a> {
    /// Reads items that empty lines separate. The first line of each is its key.
    fn parse(text: &'a str) -> Option<Self> {
        let items = text.trim_end().split("\n\n").map(|item| item.split_once('\n'));
        items.collect::<Option<_>>().map(Self)
    }
}

impl Storage for &Items<'_> {
    fn keys(&self) -> Vec<String> {
        self.0.keys().map(ToString::to_string).collect()
    }

    fn get(&self, key: &str) -> Option<String> {
        self.0.get(key).map(ToString::to_string)
    }

    fn set(&self, _key: &str, _value: &str) -> Result<(), NotSaved> {
        Err(NotSaved)
    }

    fn remove(&self, _key: &str) {}
}

/// Checks one slide of a lecture. `stored` has the items of `localStorage`. `line` has
/// `LECTURE:SLIDE` or a slide of lecture 1, and the outcome.
pub(super) fn check_stored_lecture(stored: &str, line: &str) -> CheckResult {
    let storage = Items::parse(stored).ok_or("expected a key and a value in each item")?;
    let (place, expected) = line.split_once(' ').ok_or("expected SLIDE OUTCOME")?;
    let (lecture, slide) = place.split_once(':').unwrap_or(("1", place));
    let number = |text: &str| text.parse::<usize>().map_err(|_| format!("{text} is not a number"));

    let mut store = open("?keys=page&nodes=3")?;
    let stored = store.screen().changed_lectures(&&storage).ok_or("no key is read")?;
    act(&mut store, stored);
    store.fetch_lecture_steps();
    act(&mut store, Lecture::OpenSaved(number(lecture)?, number(slide)? - 1));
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
