//! A browser for tests: storage with a quota, and tabs that save as the app does.
use super::tab::{self, Arrival};
use super::{NotSaved, Saver, Storage, lecture_url, lectures, progress, saved_runs};
use crate::action::{Action, Run, Study};
use crate::effect::Effect;
use crate::store::Store;
use crate::store::fixture::{lesson_files, url_options};
use crate::store::options::Options;
use crate::store::prefs::{Motion, Prefs};
use crate::store::saving::SaveProblem;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

/// A storage area. Its clones share the contents.
#[derive(Clone, Default)]
pub(in crate::store) struct FakeStorage {
    items: Rc<RefCell<BTreeMap<String, String>>>,
    quota: Rc<Cell<Option<usize>>>,
}

impl FakeStorage {
    /// Leaves room for this many more bytes, or without `room` for anything.
    pub(in crate::store) fn limit(&self, room: Option<usize>) {
        self.quota.set(room.map(|room| size(&self.contents()) + room));
    }

    /// Rejects every write, as a browser does if the disk is full.
    pub(in crate::store) fn block(&self) {
        self.quota.set(Some(0));
    }

    pub(in crate::store) fn contents(&self) -> BTreeMap<String, String> {
        self.items.borrow().clone()
    }

    /// Returns the values of the saved runs, newest first.
    pub(in crate::store) fn runs(&self) -> Vec<String> {
        let runs = saved_runs::load_all(self, 0).into_iter();
        runs.map(|run| run.text).collect()
    }
}

fn size(items: &BTreeMap<String, String>) -> usize {
    items.iter().map(|(key, text)| key.len() + text.len()).sum()
}

impl Storage for FakeStorage {
    fn keys(&self) -> Vec<String> {
        self.items.borrow().keys().cloned().collect()
    }

    fn get(&self, key: &str) -> Option<String> {
        self.items.borrow().get(key).cloned()
    }

    fn set(&self, key: &str, value: &str) -> Result<(), NotSaved> {
        let mut items = self.contents();
        items.insert(key.to_owned(), value.to_owned());
        if self.quota.get().is_some_and(|quota| size(&items) > quota) {
            return Err(NotSaved);
        }
        self.items.replace(items);
        Ok(())
    }

    fn remove(&self, key: &str) {
        self.items.borrow_mut().remove(key);
    }
}

/// What all tabs share.
#[derive(Clone, Default)]
pub(in crate::store) struct Browser {
    pub local: FakeStorage,
    clock_ms: Rc<Cell<u64>>,
}

impl Browser {
    /// Opens a query such as `seed=2` in a new tab.
    pub(in crate::store) fn open(&self, query: &str) -> Tab {
        Tab::load(self, FakeStorage::default(), query, Arrival::Link)
    }

    /// Returns the time, which advances with every call.
    fn now_ms(&self) -> u64 {
        self.clock_ms.set(self.clock_ms.get() + 1_000);
        self.clock_ms.get()
    }
}

/// A tab that shows the app.
pub(in crate::store) struct Tab {
    pub store: Store,
    pub session: FakeStorage,
    /// Everything that the user has been told since the page was loaded.
    pub problems: Vec<SaveProblem>,
    browser: Browser,
    query: String,
    saver: Saver<FakeStorage>,
}

impl Tab {
    fn load(browser: &Browser, session: FakeStorage, query: &str, arrival: Arrival) -> Self {
        let entries: Vec<_> = url_options(query);
        let mut options =
            Options::parse(entries.iter().map(|it| (it.0.to_owned(), it.1.to_owned())));
        let local = browser.local.clone();
        lecture_url::restore(&mut options, &local, &session, arrival);
        let store = Store::new(options, Prefs::stepping_by_event(), Motion::Reduced)
            .with_saved_state(
                progress::load(&local),
                saved_runs::load_all(&local, 0),
                tab::open(&session, query, arrival),
            );
        let mut tab = Tab {
            saver: Saver::new(local, session.clone(), query.to_owned(), store.work()),
            store,
            session,
            problems: Vec::new(),
            browser: browser.clone(),
            query: query.to_owned(),
        };
        let effects = tab.store.take_effects();
        tab.perform(effects);
        tab.read_lectures();
        tab
    }

    /// Applies an action and performs its effects.
    pub(in crate::store) fn act(&mut self, action: impl Into<Action>) {
        let action = action.into();
        self.save_typed(Some(&action));
        if let Some(stored) = self.saver.changed_progress() {
            self.store.reduce(Study::ProgressLoaded(stored));
        }
        self.read_lectures();
        let effects = self.store.reduce(action);
        self.perform(effects);
        let problem = self.saver.save_progress(&self.store.study.lesson_progress);
        self.report(problem);
    }

    /// Catches up with the stored lectures, as the app does after a `storage` event.
    pub(in crate::store) fn read_lectures(&mut self) {
        if let Some(action) = self.store.changed_lectures(&self.browser.local) {
            let effects = self.store.reduce(action);
            self.perform(effects);
        }
    }

    /// Saves as the app does shortly after each change, and before the page is left.
    pub(in crate::store) fn autosave(&mut self) {
        self.save_typed(None);
        self.report(self.saver.save_current(self.store.work(), self.browser.now_ms()));
    }

    pub(in crate::store) fn reload(&mut self) {
        self.go(&self.query.clone(), Arrival::Return);
    }

    /// Leaves the page for another one in the same tab.
    pub(in crate::store) fn go(&mut self, query: &str, arrival: Arrival) {
        self.autosave();
        *self = Tab::load(&self.browser, self.session.clone(), query, arrival);
    }

    /// Duplicates the tab, which copies its `sessionStorage`.
    pub(in crate::store) fn duplicate(&self) -> Tab {
        let session = FakeStorage::default();
        session.items.replace(self.session.contents());
        Tab::load(&self.browser, session, &self.query, Arrival::Return)
    }

    fn save_typed(&mut self, next: Option<&Action>) {
        if let Some(edit) = self.store.lectures.take_typed(next) {
            let before = self.store.lectures.link();
            self.act(edit);
            lecture_url::record_typing(&self.session, &before, &self.store.lectures.link());
        }
    }

    fn perform(&mut self, effects: Vec<Effect>) {
        for effect in effects {
            match effect {
                Effect::SavePrevious(run) => {
                    self.report(self.saver.save_previous(&run, self.browser.now_ms()));
                }
                Effect::LoadSavedWork => {
                    self.autosave();
                    let runs = saved_runs::load_all(&self.browser.local, 0);
                    self.act(Run::SavedWorkLoaded(runs, progress::load(&self.browser.local)));
                }
                Effect::DeleteSavedWork => self.saver.delete_all(),
                Effect::FetchLesson(lesson) => {
                    self.act(Study::Start(Box::new(lesson_files(lesson.id))));
                }
                Effect::StartLesson(files) => self.act(Study::Start(files)),
                Effect::SaveLectures(writes) => {
                    let problem = lectures::save(&self.browser.local, &writes);
                    self.read_lectures();
                    self.report(problem);
                }
                _ => {}
            }
        }
        self.store.fetch_lecture_steps();
    }

    fn report(&mut self, problem: Option<SaveProblem>) {
        if let Some(problem) = problem {
            self.problems.push(problem);
            self.act(Run::SaveProblem(problem));
        }
    }
}
