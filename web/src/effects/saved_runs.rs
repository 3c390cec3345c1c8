//! Stores runs in the browser, where that is allowed: the current one of each tab, to restore it after a reload; and a list of changed
//! runs, to open them later.
use super::storage;
use crate::store::options::Options;
use crate::store::saved_run::{RunToSave, SavedRun};
use js_sys::Date;
use std::cmp::Reverse;
use web_sys::{PerformanceNavigation, Storage};

/// Prefix of the keys of saved runs, followed by the time at which their page was opened.
const PREFIX: &str = "raftglass.work.";
/// The name of the only run that the first release kept, without its time.
const FIRST: &str = "1";
/// Key of a tab's current run.
const CURRENT: &str = "raftglass.here.1";
/// Number of saved runs; the oldest are deleted first.
const MAX_RUNS: usize = 12;

/// The run that this tab showed at this address before it was reloaded. A link that names a moment shows that moment again when it is followed
/// again. A part of another page has none.
pub fn load_current(options: &Options) -> Option<String> {
    let window = super::window().filter(|_| options.page_keys)?;
    let navigation = window.performance()?.navigation();
    let is_followed = navigation.type_() == PerformanceNavigation::TYPE_NAVIGATE;
    if options.chooses_run && is_followed {
        return None;
    }
    let saved = session_storage()?.get_item(CURRENT).ok().flatten()?;
    let (address, text) = saved.split_once('\n')?;
    (address == self::address()?).then(|| text.to_owned())
}

/// Stores the current run of this tab, until the tab is closed; without a text, deletes it.
pub fn save_current(address: &str, text: Option<&str>) {
    if let Some(tab) = session_storage() {
        let _ = match text {
            Some(text) => tab.set_item(CURRENT, &format!("{address}\n{text}")),
            None => tab.remove_item(CURRENT),
        };
    }
}

/// A unique name for this page.
pub fn page_name() -> String {
    (Date::now() as u64).to_string()
}

/// Stores a run under a name. It replaces the one that it continues.
pub fn save(name: &str, run: &RunToSave) {
    let Some(storage) = storage() else {
        return;
    };
    if let Some(replaced) = run.from.as_ref().filter(|from| *from != name) {
        let _ = storage.remove_item(&format!("{PREFIX}{replaced}"));
    }
    let mut names = names(&storage);
    names.retain(|other| other != name);
    let key = format!("{PREFIX}{name}");
    // The oldest make room.
    while names.len() >= MAX_RUNS || storage.set_item(&key, &run.text).is_err() {
        let Some(oldest) = names.pop() else {
            return;
        };
        let _ = storage.remove_item(&format!("{PREFIX}{oldest}"));
    }
}

/// Newest first.
pub fn load_all() -> Vec<SavedRun> {
    let Some(storage) = storage() else {
        return Vec::new();
    };
    let run = |name: String| {
        let text = storage.get_item(&format!("{PREFIX}{name}")).ok()??;
        let opened: u64 = name.split('-').next()?.parse().ok()?;
        Some(SavedRun {
            minutes: (name != FIRST).then(|| (Date::now() as u64).saturating_sub(opened) / 60_000),
            name,
            text,
        })
    };
    names(&storage).into_iter().filter_map(run).collect()
}

pub fn delete_all() {
    let Some(storage) = storage() else {
        return;
    };
    for name in names(&storage) {
        let _ = storage.remove_item(&format!("{PREFIX}{name}"));
    }
}

/// Newest first.
fn names(storage: &Storage) -> Vec<String> {
    let count = storage.length().unwrap_or(0);
    let keys = (0..count).filter_map(|at| storage.key(at).ok().flatten());
    let names = keys.filter_map(|key| key.strip_prefix(PREFIX).map(str::to_owned));
    let mut names: Vec<String> = names.collect();
    cluster::arrange(&mut names, |name| Reverse((name.len(), name.clone())));
    names
}

/// Storage that lasts as long as the tab.
pub fn session_storage() -> Option<Storage> {
    super::window()?.session_storage().ok().flatten()
}

/// The full address of this page.
pub fn address() -> Option<String> {
    super::window()?.location().href().ok()
}
