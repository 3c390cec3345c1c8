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
use model::store::screen::url;
use model::store::storage::backup::Documents;
use model::store::storage::saved_run::RunToSave;
use model::store::storage::{Saver, lectures, progress, saved_runs};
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
    /// The URL parameters of the activity or the slide that was open last.
    activity: Option<String>,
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
            saver: Saver::new(WebStorage::local(), WebStorage::session(), url, store.work()),
            link,
            prefs: store.view.prefs,
            activity: None,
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
        if self.is_standalone {
            match store.screen().followed_slide() {
                Some(link) => self.follow_slide(link),
                None => self.follow_scenario(store).or_else(|| self.follow_activity(store)),
            };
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

    /// Corrects the address if it names an activity that another has replaced. The first activity
    /// is the one that the address has opened, by whatever name.
    fn follow_activity(&mut self, store: &Store) -> Option<()> {
        let activity = store.screen().activity_query()?;
        self.activity.replace(activity.clone()).filter(|previous| *previous != activity)?;
        let url = url::with_activity(&full_url()?, &activity)?;
        self.replace_url(&url)
    }

    /// Puts the scenario and its step into the address. Safari limits how often that can change, so
    /// playback leaves it alone.
    fn follow_scenario(&mut self, store: &Store) -> Option<()> {
        if store.playback.is_playing() {
            return None;
        }
        let current = full_url()?;
        let url = store.screen().url_of_scenario(&current).filter(|url| *url != current)?;
        self.replace_url(&url)
    }

    /// Puts the link of the current slide into the address.
    fn follow_slide(&mut self, link: String) -> Option<()> {
        if self.activity.replace(link.clone()).as_ref() == Some(&link) {
            return None;
        }
        let current = full_url()?;
        let url = Some(url::with_lecture(&current, &link)).filter(|url| *url != current)?;
        // Safari limits how often the URL can change. Try again next time.
        let replaced = self.replace_url(&url);
        if replaced.is_none() {
            self.activity = None;
        }
        replaced
    }

    fn replace_url(&mut self, url: &str) -> Option<()> {
        effects::replace_url(url)?;
        self.saver.move_to(full_url()?);
        Some(())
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
        let local = &self.saver.local;
        let runs = saved_runs::load_all(local, now_ms());
        self.send(Run::SavedWorkLoaded(runs, progress::load(local)));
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
