//! Checks that the lectures that earlier releases stored still open.
use super::CheckResult;
use super::browser::{act, load_pending_lessons, open, parameters};
use super::outcome::check_shown;
use crate::action::Lecture;
use crate::store::Store;
use crate::store::base::options::Options;
use crate::store::base::prefs::{Motion, Prefs};
use crate::store::storage::arrival::Arrival;
use crate::store::storage::{NotSaved, Storage, lecture_url};
use std::collections::BTreeMap;

/// A read-only storage area with the released keys, so that the check also fails if a key changes.
struct Items<'a>(BTreeMap<&'a str, &'a str>);

impl<'a> Items<'a> {
    /// Parses items that are separated by empty lines. The first line of an item is its key. A
    /// value can contain empty lines too, so only an empty line before a key is a separator.
    fn parse(text: &'a str) -> Option<Self> {
        let (mut items, mut rest) = (BTreeMap::new(), text.trim_end());
        while !rest.is_empty() {
            let (item, after) = rest.split_at(rest.find("\n\nraftglass.").unwrap_or(rest.len()));
            let (key, value) = item.split_once('\n')?;
            items.insert(key, value);
            rest = after.trim_start();
        }
        Some(Self(items))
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

/// Reloads the page at `url`, in a browser that has these items.
fn reload(storage: &Items, url: &str) -> Result<Store, String> {
    let mut options = Options::parse(parameters(url));
    lecture_url::restore(&mut options, &storage, &storage, Arrival::Return);
    with_lectures(Store::new(options, Prefs::default(), Motion::Reduced), storage)
}

/// Opens `LECTURE:SLIDE`, or a slide of lecture 1, from the library.
fn open_saved(storage: &Items, place: &str) -> Result<Store, String> {
    let (lecture, slide) = place.split_once(':').unwrap_or(("1", place));
    let number = |text: &str| text.parse::<usize>().map_err(|_| format!("{text} is not a number"));
    let mut store = with_lectures(open("?keys=page&nodes=3")?, storage)?;
    act(&mut store, Lecture::OpenSaved(number(lecture)?, number(slide)? - 1));
    store.fetch_lecture_steps();
    Ok(store)
}

fn with_lectures(mut store: Store, storage: &Items) -> Result<Store, String> {
    load_pending_lessons(&mut store);
    let stored = store.changed_lectures(&storage).ok_or("no key is read")?;
    act(&mut store, stored);
    store.fetch_lecture_steps();
    Ok(store)
}

/// Checks one slide of a lecture. `stored` has the items of the browser's storage. `line` has a
/// slide or the query of a reloaded page, and the outcome.
pub(super) fn check_stored_lecture(stored: &str, line: &str) -> CheckResult {
    let storage = Items::parse(stored).ok_or("expected a key and a value in each item")?;
    let (place, expected) = line.split_once(' ').ok_or("expected SLIDE OUTCOME")?;
    let store = match place.strip_prefix('?') {
        Some(query) => reload(&storage, &format!("?keys=page&{query}"))?,
        None => open_saved(&storage, place)?,
    };
    let lectures = &store.lectures;
    let open = lectures.open.as_ref().ok_or("the lecture does not open")?;
    if !open.link.is_fully_readable()
        || open.deck.write(&lectures.files).map(|it| it.contents()) != Ok(open.link.contents())
    {
        return Err("writing the lecture again changes its fields".to_owned());
    }
    check_shown(&store, expected)
}
