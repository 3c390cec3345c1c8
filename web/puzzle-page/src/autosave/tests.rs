//! Tests saving and restoring in a simulated browser tab.

use super::*;
use crate::state::Answer;
use puzzle::EntryFate;
use puzzle::exercise::Answers;
use std::collections::BTreeMap;

const EXERCISE: &str = "#exercise=2&level=easy";
const LOGS: &str = "#logs=1+2/1";

#[derive(Default)]
struct FakeTab {
    /// The fragment and the origin of each history entry up to the current one.
    history: Vec<(String, Option<String>)>,
    /// The storage areas, in the order of [`Area`].
    storage: [BTreeMap<String, String>; 2],
    is_full: bool,
    is_throttled: bool,
}

impl Tab for FakeTab {
    fn fragment(&self) -> String {
        self.history.last().expect("a page is open").0.clone()
    }

    fn origin(&self) -> Option<String> {
        self.history.last()?.1.clone()
    }

    fn write_url(&mut self, entry: Entry, fragment: &str, origin: &str) {
        if !self.is_throttled {
            self.history.pop_if(|_| entry == Entry::Current);
            self.history.push((fragment.into(), Some(origin.into())));
        }
    }

    fn load(&self, area: Area, key: &str) -> Option<String> {
        self.storage[area as usize].get(key).cloned()
    }

    fn store(&mut self, area: Area, key: &str, value: &str) -> Option<()> {
        (!self.is_full).then(|| drop(self.storage[area as usize].insert(key.into(), value.into())))
    }
}

struct Session {
    tab: FakeTab,
    autosave: Autosave,
    state: State,
}

impl Session {
    fn open(fragment: &str, is_embedded: bool) -> Self {
        let mut tab = FakeTab::default();
        tab.history.push((fragment.into(), None));
        let (autosave, state) = Autosave::open(&mut tab, is_embedded);
        Self { tab, autosave, state }
    }

    fn reload(&mut self) {
        (self.autosave, self.state) = Autosave::open(&mut self.tab, self.autosave.is_embedded);
    }

    fn follow_link(&mut self, fragment: &str) {
        self.tab.history.push((fragment.into(), None));
        self.reload();
    }

    /// Closes the tab, and opens a fragment in a new tab of the same browser.
    fn reopen(&mut self, fragment: &str) {
        self.tab.storage[Area::Session as usize].clear();
        self.tab.history.clear();
        self.follow_link(fragment);
    }

    fn back(&mut self) {
        self.tab.history.pop();
        self.reload();
    }

    fn apply(&mut self, action: Action) {
        let entry = Entry::after(&action);
        self.state.apply(action);
        self.autosave.save(&mut self.tab, &self.state, entry);
    }

    /// Gives some answers, and returns them.
    fn answer(&mut self) -> Answers {
        self.apply(Action::Answer(Answer::Reachable(true)));
        self.apply(Action::Answer(Answer::ToggleWinner(2)));
        self.apply(Action::Answer(Answer::Outlook(1, EntryFate::Lost)));
        self.apply(Action::Answer(Answer::Reachable(false)));
        assert_eq!(self.answers().winners, [2]);
        self.answers()
    }

    fn answers(&self) -> Answers {
        let attempt = self.state.attempt.as_ref();
        attempt.expect("an exercise").answers.clone()
    }
}

#[test]
fn unchecked_answers_survive_a_reload_and_stay_unchecked() {
    for is_full in [false, true] {
        let mut session = Session::open(EXERCISE, false);
        session.tab.is_full = is_full;
        let answers = session.answer();
        let failure = is_full.then_some(templates::ANSWERS_NOT_STORED);
        assert_eq!(session.autosave.failure, failure);
        session.reload();
        assert_eq!(session.answers(), answers);
        assert!(session.state.visible_answers().is_none());
        assert_eq!(session.state.shared_fragment(), format!("{EXERCISE}&v=1"));
    }
}

#[test]
fn the_link_to_an_exercise_restores_the_answers_until_they_are_checked() {
    let mut session = Session::open(EXERCISE, false);
    let answers = session.answer();
    session.follow_link("#exercise=3&level=easy");
    assert_eq!(session.answers().reachable, None);
    session.follow_link(&format!("{EXERCISE}&reachable=yes&winners=1&fates=sssss"));
    assert_eq!(session.answers().winners, [0]);
    session.follow_link(&format!("{EXERCISE}&v=1"));
    assert!(session.answers() == answers && session.autosave.is_restored);
    session.apply(Action::Submit);
    session.follow_link(EXERCISE);
    assert!(session.answers().reachable.is_none() && !session.autosave.is_restored);
}

#[test]
fn the_answers_outlive_the_tab_and_the_first_checked_ones_are_never_replaced() {
    for is_embedded in [false, true] {
        let mut session = Session::open(EXERCISE, is_embedded);
        let answers = session.answer();
        session.reopen(EXERCISE);
        assert!(session.answers() == answers && session.state.is_asking());
        session.apply(Action::Submit);
        let checked = session.state.fragment();
        session.reopen(EXERCISE);
        assert!(session.state.fragment() == checked && !session.state.is_asking());
    }
    let mut session = Session::open(EXERCISE, false);
    session.answer();
    session.apply(Action::Submit);
    let first = session.state.fragment();
    session.follow_link(EXERCISE);
    session.apply(Action::Answer(Answer::Reachable(true)));
    session.apply(Action::Answer(Answer::ToggleWinner(0)));
    for entry in 0..session.answers().fates.len() {
        session.apply(Action::Answer(Answer::Outlook(entry, EntryFate::Safe)));
    }
    session.apply(Action::Submit);
    let second = session.state.fragment();
    let stored = &session.tab.storage[Area::Local as usize];
    let expected = format!("{first}\n{second}");
    assert_eq!(stored[&format!("{STORAGE_PREFIX}{EXERCISE}&v=1")], expected);
}

#[test]
fn the_answers_in_a_link_are_not_stored_as_the_readers_own() {
    let mut session = Session::open(&format!("{EXERCISE}&reachable=no"), false);
    session.apply(Action::Select(session.state.selected));
    session.autosave.write(&mut session.tab, &session.state, Entry::Current);
    session.reopen(EXERCISE);
    assert_eq!(session.answers().reachable, None);
}

#[test]
fn back_returns_to_the_work_that_a_new_puzzle_replaced() {
    for is_embedded in [false, true] {
        let mut session = Session::open(EXERCISE, is_embedded);
        let answers = session.answer();
        session.apply(Action::Load("1".into()));
        session.apply(Action::Type("1 x".into()));
        session.apply(Action::Load("2".into()));
        session.back();
        assert_eq!(session.state.text, "1 x");
        session.back();
        assert_eq!(session.answers(), answers);

        let mut untouched = Session::open(LOGS, is_embedded);
        untouched.apply(Action::Load("2".into()));
        untouched.back();
        assert_eq!(untouched.state.text, "1 2/1");
    }
}

#[test]
fn only_an_embed_restores_edits_at_the_original_url() {
    for (is_embedded, text) in [(false, "1 2/1"), (true, "3 4")] {
        let mut session = Session::open(LOGS, is_embedded);
        session.apply(Action::Type("3".into()));
        session.reload();
        session.apply(Action::Type("3 4".into()));
        session.follow_link(LOGS);
        assert_eq!(session.state.text, text);
        session.apply(Action::Undo);
        assert_eq!(session.state.text, "1 2/1");
    }
}

#[test]
fn a_failed_save_is_reported_until_a_later_one_succeeds() {
    let mut session = Session::open(LOGS, true);
    session.tab.is_full = true;
    session.apply(Action::Type("3".into()));
    assert_eq!(session.autosave.failure, Some(templates::EMBED_NOT_STORED));

    (session.tab.is_full, session.tab.is_throttled) = (false, true);
    session.apply(Action::Load("4".into()));
    assert_eq!(session.autosave.failure, Some(templates::URL_NOT_SAVED));

    session.tab.is_throttled = false;
    session.apply(Action::Select(session.state.selected));
    assert_eq!(session.autosave.failure, None);
    session.reload();
    assert_eq!(session.state.text, "4");
    session.back();
    assert_eq!(session.state.text, "3");
}
