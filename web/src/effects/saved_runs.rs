//! Stores runs in the browser, if storage is available.
//!
//! Each tab keeps its current run in `sessionStorage` to survive a reload. Runs that the user has
//! changed are kept in `localStorage` so that they can be reopened later.
use super::storage;
use crate::store::options::Options;
use crate::store::saved_run::{RunToSave, SavedRun};
use js_sys::Date;
use std::cmp::Reverse;
use web_sys::{PerformanceNavigation, Storage};

/// The key prefix of saved runs. It is followed by the app's startup time and the run's number.
const KEY_PREFIX: &str = "raftglass.work.";
/// The name of the single run that the first release saved. It contains no timestamp.
const LEGACY_NAME: &str = "1";
/// The `sessionStorage` key of the tab's current run.
const CURRENT_KEY: &str = "raftglass.here.1";
/// Maximum number of saved runs. The oldest are deleted first.
const MAX_RUNS: usize = 12;
const MS_PER_MINUTE: u64 = 60_000;

/// Loads the run that this tab showed at the same URL before a reload.
///
/// Returns `None` for an embed, and when the user has just followed a link that selects a run, so
/// that the link always opens what it names.
pub(crate) fn load_current(options: &Options) -> Option<String> {
    let window = super::window().filter(|_| options.is_standalone)?;
    let navigation = window.performance()?.navigation();
    let is_new_navigation = navigation.type_() == PerformanceNavigation::TYPE_NAVIGATE;
    if options.selects_run && is_new_navigation {
        return None;
    }
    let saved = session_storage()?.get_item(CURRENT_KEY).ok().flatten()?;
    let (url, text) = saved.split_once('\n')?;
    (url == self::full_url()?).then(|| text.to_owned())
}

/// Stores the tab's current run until the tab is closed. `None` deletes it.
pub(crate) fn save_current(url: &str, text: Option<&str>) {
    if let Some(tab) = session_storage() {
        let _ = match text {
            Some(text) => tab.set_item(CURRENT_KEY, &format!("{url}\n{text}")),
            None => tab.remove_item(CURRENT_KEY),
        };
    }
}

/// Returns the current time as a name for this app instance.
pub(crate) fn instance_name() -> String {
    (Date::now() as u64).to_string()
}

/// Saves a run under `name` and deletes the saved run that it replaces. Also deletes the oldest
/// runs while there are too many or the storage is full, and gives up when none is left.
pub(crate) fn save(name: &str, run: &RunToSave) {
    let Some(storage) = storage() else {
        return;
    };
    if let Some(replaced) = run.replaces.as_ref().filter(|from| *from != name) {
        let _ = storage.remove_item(&format!("{KEY_PREFIX}{replaced}"));
    }
    let mut names = names(&storage);
    names.retain(|other| other != name);
    let key = format!("{KEY_PREFIX}{name}");
    // Delete the oldest runs until this one fits.
    while names.len() >= MAX_RUNS || storage.set_item(&key, &run.text).is_err() {
        let Some(oldest) = names.pop() else {
            return;
        };
        let _ = storage.remove_item(&format!("{KEY_PREFIX}{oldest}"));
    }
}

/// Loads all saved runs, newest first.
pub(crate) fn load_all() -> Vec<SavedRun> {
    let Some(storage) = storage() else {
        return Vec::new();
    };
    let run = |name: String| {
        let text = storage.get_item(&format!("{KEY_PREFIX}{name}")).ok()??;
        let opened: u64 = name.split('-').next()?.parse().ok()?;
        Some(SavedRun {
            age_minutes: (name != LEGACY_NAME)
                .then(|| (Date::now() as u64).saturating_sub(opened) / MS_PER_MINUTE),
            name,
            text,
        })
    };
    names(&storage).into_iter().filter_map(run).collect()
}

pub(crate) fn delete_all() {
    let Some(storage) = storage() else {
        return;
    };
    for name in names(&storage) {
        let _ = storage.remove_item(&format!("{KEY_PREFIX}{name}"));
    }
}

/// Returns the names of the saved runs, newest first.
fn names(storage: &Storage) -> Vec<String> {
    let count = storage.length().unwrap_or(0);
    let keys = (0..count).filter_map(|at| storage.key(at).ok().flatten());
    let names = keys.filter_map(|key| key.strip_prefix(KEY_PREFIX).map(str::to_owned));
    let mut names: Vec<String> = names.collect();
    cluster::insertion_sort_by_key(&mut names, |name| Reverse((name.len(), name.clone())));
    names
}

/// Returns `sessionStorage`, or `None` if it is blocked.
pub(crate) fn session_storage() -> Option<Storage> {
    super::window()?.session_storage().ok().flatten()
}

/// Returns the full URL of the HTML page.
pub(crate) fn full_url() -> Option<String> {
    super::window()?.location().href().ok()
}
