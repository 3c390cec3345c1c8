//! Decides when to save runs, preferences and lesson progress. An embed saves only the progress,
//! because its host page controls the rest.

use super::{App, Msg};
use crate::effects;
use crate::effects::storage::{WebStorage, full_url, now_ms};
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use model::action::Run;
use model::store::Store;
use model::store::base::prefs::Prefs;
use model::store::base::saving::SaveProblem;
use model::store::lectures::saved::LectureWrite;
use model::store::storage::address::{Address, Occasion};
use model::store::storage::backup::Documents;
use model::store::storage::saved_run::RunToSave;
use model::store::storage::{self, Saver, lectures, saved_runs};
use model::store::study::lesson_progress::LessonProgress;
use yew::html::Scope;

/// The delay between a change and saving the run.
const DELAY_MS: u32 = 1_000;
/// The delay between a change and saving the run during playback.
const DELAY_PLAYING_MS: u32 = 5_000;
/// The delay is at least this multiple of the last save's duration, which limits the share of time
/// spent saving.
const MIN_DELAY_FACTOR: u32 = 20;

/// Tracks what was saved last and schedules the next save.
pub(crate) struct Autosave {
    is_standalone: bool,
    saver: Saver<WebStorage>,
    link: Scope<App>,
    prefs: Prefs,
    /// The revision for which the address was last updated.
    followed_revision: Option<u64>,
    revision: u64,
    /// How long the last save took.
    cost_ms: u32,
    timeout: Option<Timeout>,
    /// Keeps an open slide list up to date while another tab adds slides.
    _storage_listener: Option<EventListener>,
}

impl Autosave {
    /// Creates an autosave that treats the current state as already saved.
    pub(crate) fn new(store: &Store, link: Scope<App>) -> Self {
        let url = full_url().unwrap_or_default();
        let window =
            if store.offers().lecture.has_saved_lectures { web_sys::window() } else { None };
        let storage_listener = window.map(|window| {
            let link = link.clone();
            EventListener::new(&window, "storage", move |_| link.send_message(Msg::StorageChanged))
        });
        Autosave {
            _storage_listener: storage_listener,
            is_standalone: store.view.is_standalone,
            saver: Saver::new(
                WebStorage::local(),
                WebStorage::session(),
                url,
                store.work(),
                Address::new(store.followed()),
            ),
            link,
            prefs: store.view.prefs,
            followed_revision: None,
            revision: store.revision,
            cost_ms: 0,
            timeout: None,
        }
    }

    /// Saves changed preferences and progress at once, and schedules saving the run. An embed saves
    /// only the progress. A tab crash loses at most the changes made since the last save.
    pub(crate) fn update(&mut self, store: &Store) {
        if self.is_standalone && self.prefs != store.view.prefs {
            self.prefs = store.view.prefs;
            effects::prefs::save(self.prefs);
        }
        if self.followed_revision.replace(store.revision) != Some(store.revision) {
            self.update_address(store, Occasion::Redraw(now_ms()));
        }
        if store.offers().study.stores_progress {
            let problem = self.saver.save_progress(&store.study.lesson_progress);
            self.report(problem);
        }
        if self.is_standalone && self.revision != store.revision && self.timeout.is_none() {
            let delay = if store.playback.is_playing() { DELAY_PLAYING_MS } else { DELAY_MS };
            let (link, delay) = (self.link.clone(), delay.max(self.cost_ms * MIN_DELAY_FACTOR));
            self.timeout = Some(Timeout::new(delay, move || link.send_message(Msg::Save)));
        }
    }

    fn update_address(&mut self, store: &Store, occasion: Occasion) {
        if self.is_standalone {
            let replace = |url: &str| effects::replace_url(url).and_then(|()| full_url());
            self.saver.follow(store.followed(), occasion, &replace);
        }
    }

    pub(crate) fn save_lectures(&self, writes: &[LectureWrite]) {
        self.report(lectures::save(&self.saver.local, writes));
    }

    pub(crate) fn import(&self, documents: &Documents) {
        self.report(documents.add_to(&self.saver.local, now_ms()));
    }

    /// Returns the stored progress if it has changed since the last call.
    pub(crate) fn changed_progress(&mut self, store: &Store) -> Option<LessonProgress> {
        if !store.offers().study.stores_progress {
            return None;
        }
        self.saver.changed_progress()
    }

    /// Performs the scheduled save and records its duration.
    pub(crate) fn on_timeout(&mut self, store: &Store) {
        let begin_ms = now_ms();
        self.update_address(store, Occasion::Save);
        self.save_if_changed(store);
        self.cost_ms = now_ms().saturating_sub(begin_ms) as u32;
        self.revision = store.revision;
        self.timeout = None;
    }

    /// Saves the current run if the store has changed since the last scheduled save. Returns
    /// whether that has led to a new notice.
    pub(crate) fn save_if_changed(&self, store: &Store) -> bool {
        let is_due = self.is_standalone && self.revision != store.revision;
        is_due && self.report(self.saver.save_current(store.work(), now_ms()))
    }

    /// Saves a run that another run has replaced. Does nothing in an embed.
    pub(crate) fn save_previous(&self, run: &RunToSave) {
        if self.is_standalone {
            self.report(self.saver.save_previous(run, now_ms()));
        }
    }

    /// Saves the current run, and sends the app the work of all tabs.
    pub(crate) fn load_saved_work(&self, store: &Store) {
        self.save_if_changed(store);
        self.send(storage::saved_work(&self.saver.local, now_ms()));
    }

    pub(crate) fn delete_saved_work(&self, store: &Store) {
        self.saver.delete_all(&store.study.lesson_progress);
    }

    pub(crate) fn delete_saved_run(&self, name: &str) {
        saved_runs::delete(&self.saver.local, name);
    }

    /// Shows the notice for a problem, and returns whether there is one.
    fn report(&self, problem: Option<SaveProblem>) -> bool {
        if let Some(problem) = problem {
            self.send(Run::SaveProblem(problem));
        }
        problem.is_some()
    }

    fn send(&self, action: Run) {
        self.link.send_message(Msg::Dispatch(action.into()));
    }
}
