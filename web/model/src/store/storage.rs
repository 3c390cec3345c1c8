//! Keeps the user's work in browser storage, and reports when it cannot.
//!
//! Runs with user input, typed scripts, the lesson progress, lectures and other [items] are in
//! `localStorage`, which all tabs share. What a tab shows is in its `sessionStorage`, so that a
//! reload or Back restores it.

pub mod address;
pub mod arrival;
pub mod backup;
pub mod items;
pub mod lecture_url;
pub mod lectures;
pub mod progress;
pub mod saved_run;
pub mod saved_runs;
pub(in crate::store) mod saved_script;
pub mod tab;
#[cfg(test)]
mod tests;
pub mod thumbnail;

use crate::action::Run;
use crate::store::base::digest::Digest;
use crate::store::base::saving::SaveProblem;
use crate::store::study::StudyState;
use crate::store::study::lesson_progress::LessonProgress;
use address::{Address, Followed, Occasion};
use saved_run::{RunToSave, Work};
use std::cell::Cell;

/// The part of the Web Storage API that the app uses.
pub trait Storage {
    fn keys(&self) -> Vec<String>;
    fn get(&self, key: &str) -> Option<String>;
    /// Stores a value. If that fails, the key keeps its previous value.
    fn set(&self, key: &str, value: &str) -> Result<(), NotSaved>;
    fn remove(&self, key: &str);
}

/// The storage is full or blocked, or the text is too long for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NotSaved;

/// Reads the work of all tabs, and returns the action that passes it to the store.
pub fn saved_work(local: &impl Storage, now_ms: u64) -> Run {
    Run::SavedWorkLoaded {
        runs: saved_runs::load_all(local, now_ms),
        progress: progress::load(local),
        has_items: items::has_any(local),
    }
}

/// Writes the changes of one app instance to storage.
///
/// The methods that save runs take `&self`, because the `pagehide` handler has no mutable access.
pub struct Saver<S> {
    pub local: S,
    session: S,
    /// The page's full URL. It is kept here because the browser's URL has already changed when the
    /// user navigates away.
    url: String,
    address: Address,
    /// The digest of the text that a reload would restore. The text is written only when it
    /// changes, so a lesson that is still loading, or has failed to load, does not erase its saved
    /// state.
    tab_text: Cell<Option<Digest>>,
    /// The progress that was last saved, or that last failed to be saved.
    progress: LessonProgress,
    has_reported_progress: bool,
    /// The digest of the stored progress when it was last read.
    read_progress: Option<Digest>,
}

impl<S: Storage> Saver<S> {
    /// Creates a saver for a store that has just been opened or restored.
    pub fn new(local: S, session: S, url: String, work: Work, address: Address) -> Self {
        let text = work.text_for_reload().ok().flatten();
        Saver {
            local,
            session,
            url,
            address,
            tab_text: Cell::new(text.as_deref().map(Digest::new)),
            progress: work.study.lesson_progress.clone(),
            has_reported_progress: false,
            read_progress: None,
        }
    }

    /// Updates the address through `replace`, which returns the page's new URL if it has worked.
    /// Deletes the old URL's text, because the new URL replaces it in the tab's history.
    pub fn follow(
        &mut self,
        followed: Followed,
        occasion: Occasion,
        replace: &dyn Fn(&str) -> Option<String>,
    ) {
        let mut moved = None;
        self.address.follow(followed, &self.url, occasion, &self.session, &mut |url| {
            moved = replace(url);
            moved.is_some()
        });
        if let Some(url) = moved {
            tab::delete(&self.session, &self.url);
            self.url = url;
            self.tab_text.set(None);
        }
    }

    /// Saves the current run and the typed script, in the saved runs and for a reload. Returns the
    /// problem to report, if the user has not been told about it yet.
    pub fn save_current(&self, work: Work, now_ms: u64) -> Option<SaveProblem> {
        // The text in `sessionStorage` may be a run's only copy, so keep it until the run is
        // restored.
        if work.is_restoring {
            return None;
        }
        let run = work.run_to_save();
        let unsaved = run.filter(|run| saved_runs::save(&self.local, run, now_ms).is_err());
        let script = saved_script::to_save(&work.view.script);
        let is_script_lost =
            script.is_some_and(|script| saved_runs::save(&self.local, &script, now_ms).is_err());
        // Save the tab's text last, because it records which saved run it continues.
        let for_reload = self.save_tab(work);
        let failure = match unsaved {
            Some(run) if run.text.is_some() && saved_runs::has_any(&self.local) => {
                Some(SaveProblem::NoRoomForRun)
            }
            Some(_) => Some(SaveProblem::RunNotSaved),
            None if is_script_lost => Some(SaveProblem::ScriptNotSaved),
            None if for_reload.is_err() && work.is_worth_keeping() => Some(SaveProblem::NoReload),
            None => None,
        };
        let is_reported = work.run.save_state.reported.replace(failure) == failure;
        failure.filter(|_| !is_reported)
    }

    /// Saves a run that another run has replaced.
    pub fn save_previous(&self, run: &RunToSave, now_ms: u64) -> Option<SaveProblem> {
        let saved = saved_runs::save(&self.local, run, now_ms);
        saved.is_err().then_some(SaveProblem::PreviousRunNotSaved)
    }

    /// Returns the stored progress if it has changed since the last call. Pass it to the store
    /// before each action, so that a second tab cannot answer a question that is already answered.
    pub fn changed_progress(&mut self) -> Option<LessonProgress> {
        let text = progress::text(&self.local);
        let digest = Digest::new(&text);
        (self.read_progress.replace(digest) != Some(digest)).then(|| LessonProgress::parse(&text))
    }

    /// Saves the lesson progress if it has changed. A failure is reported once, and not before the
    /// learner has something to lose.
    pub fn save_progress(&mut self, current: &LessonProgress) -> Option<SaveProblem> {
        if self.progress == *current {
            return None;
        }
        self.progress = current.clone();
        let is_lost = progress::save(&self.local, current).is_err() && current.has_work();
        let is_reported = std::mem::replace(&mut self.has_reported_progress, is_lost);
        (is_lost && !is_reported).then_some(SaveProblem::ProgressNotSaved)
    }

    /// Deletes the saved runs, the answers to exercises and the lesson progress of all tabs.
    /// `reset` is the progress after the deletion.
    pub fn delete_all(&self, reset: &LessonProgress) {
        saved_runs::delete_all(&self.local);
        items::delete_progress(&self.local);
        progress::delete(&self.local, reset);
    }

    fn save_tab(&self, work: Work) -> Result<(), NotSaved> {
        let text = tab_text(work)?;
        let digest = text.as_deref().map(Digest::new);
        if digest != self.tab_text.get() {
            match text {
                Some(text) => tab::save(&self.session, &self.url, &text)?,
                None => tab::delete(&self.session, &self.url),
            }
            self.tab_text.set(digest);
        }
        Ok(())
    }
}

/// Returns the text that a reload restores. It leaves out a result from a link, which would come
/// back as the user's own. The URL opens that result again, unless the user has other work to keep.
fn tab_text(work: Work) -> Result<Option<String>, NotSaved> {
    if !work.study.shows_linked_result() {
        return work.text_for_reload();
    }
    let work = Work { study: &StudyState::default(), ..work };
    if work.is_worth_keeping() { work.text_for_reload() } else { Ok(None) }
}
