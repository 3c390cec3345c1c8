//! Saves the user's work after every change, and restores it when the page opens.
//!
//! The work is in the URL, so every tab and every history entry has its own. But a student can
//! follow the link to an exercise again, and a host page opens its embed at the original URL after
//! a reload. For these two cases, `sessionStorage` maps the original fragment to the latest one.
//!
//! The answers to an exercise are also in `localStorage`, for other tabs and for the export of the
//! user's work. Once they are checked, later answers are added after them.

#[cfg(test)]
mod tests;

use crate::state::{Action, State};
use bilingual::Localized;
use catalogues::puzzle::page as templates;
use puzzle::exercise::STORAGE_PREFIX;

/// The start of each key in `sessionStorage`. The original fragment follows.
const KEY_PREFIX: &str = "raftglass.puzzle.1";

/// The history entry that a change is saved in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Entry {
    Current,
    /// For a change that replaces the work, so that Back returns to the work.
    New,
}

impl Entry {
    pub(crate) fn after(action: &Action) -> Self {
        match action {
            Action::Load(_) => Self::New,
            _ => Self::Current,
        }
    }
}

/// A storage area of the browser.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Area {
    Session,
    Local,
}

/// The history and the storage of a browser tab.
pub(crate) trait Tab {
    /// Returns the fragment of the current URL, with its `#`.
    fn fragment(&self) -> String;
    /// Returns the `origin` that was written to the current history entry, if any.
    fn origin(&self) -> Option<String>;
    /// Changes the URL. Browsers ignore very frequent changes.
    fn write_url(&mut self, entry: Entry, fragment: &str, origin: &str);
    fn load(&self, area: Area, key: &str) -> Option<String>;
    /// Stores a value. Returns `None` if storage is full or blocked.
    fn store(&mut self, area: Area, key: &str, value: &str) -> Option<()>;
}

pub(crate) struct Autosave {
    /// Why the work is at risk, until it is saved.
    pub failure: Option<Localized>,
    /// Whether the page shows stored work instead of its URL, until the next change.
    pub is_restored: bool,
    is_embedded: bool,
    /// The fragment that the page was first opened with.
    origin: String,
    /// The fragment of the work in the current history entry.
    saved: String,
    /// Whether the browser has yet to accept a new history entry.
    needs_entry: bool,
    /// Whether the student has given answers that `localStorage` lacks. Those in a link that was
    /// only opened might be somebody else's.
    has_new_answers: bool,
}

impl Autosave {
    /// Returns the state for the tab's URL, or the work that was done since that URL was opened.
    pub(crate) fn open(tab: &mut impl Tab, is_embedded: bool) -> (Self, State) {
        let fragment = tab.fragment();
        let mut state = State::open(&fragment);
        // The URL already has the work if its history entry has an origin, or if it has answers.
        let is_fresh = tab.origin().is_none() && state.fragment() == state.shared_fragment();
        let mut autosave = Self {
            failure: None,
            is_restored: false,
            is_embedded,
            origin: tab.origin().unwrap_or(fragment),
            saved: state.fragment(),
            needs_entry: false,
            has_new_answers: false,
        };
        let key = autosave.key(&state).filter(|_| is_fresh);
        let stored = key.and_then(|key| {
            tab.load(Area::Session, &key).or_else(|| stored_answers(tab, &state).into_iter().next())
        });
        if let Some(stored) = stored.filter(|stored| *stored != autosave.saved) {
            state.restore(&stored);
            autosave.write(tab, &state, Entry::Current);
            autosave.is_restored = true;
        }
        (autosave, state)
    }

    /// Returns the fragment that the page was first opened with.
    pub(crate) fn origin(&self) -> &str {
        &self.origin
    }

    /// Saves the state if it has changed, or if the last attempt failed.
    pub(crate) fn save(&mut self, tab: &mut impl Tab, state: &State, entry: Entry) {
        if state.fragment() != self.saved {
            self.is_restored = false;
            self.has_new_answers = state.fragment() != state.shared_fragment();
            self.write(tab, state, entry);
        } else if self.failure.is_some() {
            self.write(tab, state, Entry::Current);
        }
    }

    /// Saves the state, and records any failure.
    pub(crate) fn write(&mut self, tab: &mut impl Tab, state: &State, entry: Entry) {
        let fragment = state.fragment();
        self.needs_entry |= entry == Entry::New;
        if self.needs_entry {
            // Without an origin, Back would take the old entry for a fresh visit.
            tab.write_url(Entry::Current, &self.saved, &self.origin);
            tab.write_url(Entry::New, &fragment, &self.origin);
        } else {
            tab.write_url(Entry::Current, &fragment, &self.origin);
        }
        // After checking the answers, a student can follow the link again to start over.
        let resumes = self.is_embedded || state.is_asking();
        let value = if resumes { fragment.clone() } else { state.shared_fragment() };
        let key = self.key(state);
        let is_in_tab = key.is_none_or(|key| tab.store(Area::Session, &key, &value).is_some());
        self.has_new_answers = self.has_new_answers && store_answers(tab, state).is_none();
        let is_stored = (is_in_tab || !resumes) && !self.has_new_answers;
        let is_in_url = tab.fragment() == fragment;
        self.failure = match (is_in_url, is_stored) {
            (true, true) => None,
            (_, false) if self.is_embedded => Some(templates::EMBED_NOT_STORED),
            (false, _) => Some(templates::URL_NOT_SAVED),
            (true, false) => Some(templates::ANSWERS_NOT_STORED),
        };
        if is_in_url {
            (self.saved, self.needs_entry) = (fragment, false);
        }
    }

    /// Returns the key of the stored work. A link to logs has none, because it must open its logs.
    fn key(&self, state: &State) -> Option<String> {
        if self.is_embedded {
            return Some(format!("{KEY_PREFIX}.embed{}", self.origin));
        }
        let exercise = state.attempt.as_ref().map(|_| state.shared_fragment());
        exercise.map(|link| format!("{KEY_PREFIX}{link}"))
    }
}

/// Returns the fragments that `localStorage` has for the open exercise, if any.
fn stored_answers(tab: &impl Tab, state: &State) -> Vec<String> {
    let text = tab.load(Area::Local, &answers_key(state)).unwrap_or_default();
    text.lines().map(str::to_owned).collect()
}

/// Adds the answers to those in `localStorage`. They replace the first ones if those are unchecked.
/// Otherwise they are added once they are checked. Returns `None` if storage is full or blocked.
fn store_answers(tab: &mut impl Tab, state: &State) -> Option<()> {
    let (mut stored, answers) = (stored_answers(tab, state), state.fragment());
    match stored.first() {
        None => stored.push(answers),
        Some(first) if State::open(first).is_asking() => stored[0] = answers,
        Some(_) if state.is_asking() || stored.contains(&answers) => return Some(()),
        Some(_) => stored.push(answers),
    }
    tab.store(Area::Local, &answers_key(state), &stored.join("\n"))
}

fn answers_key(state: &State) -> String {
    format!("{STORAGE_PREFIX}{}", state.shared_fragment())
}
