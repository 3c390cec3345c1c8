//! The list of saved runs in `localStorage`. It has the typed scripts too.
//!
//! Saving a run overwrites the entry that it was last saved to or restored from, which is found by
//! its text. If another tab has changed that entry since, the run gets a new entry, so both are
//! kept. Only the user deletes a run.
use super::saved_run::{RunToSave, SavedRun};
use super::{NotSaved, Storage};
use crate::store::base::digest::Digest;
use sorting::SortWithKey;
use std::cmp::Reverse;

/// The key prefix of saved runs. It is followed by a name that starts with a time.
const KEY_PREFIX: &str = "raftglass.work.";
/// The name of the single run that the first release saved. It is not a time.
const LEGACY_NAME: &str = "1";
/// The prefix of an entry's second line, which has the time of the entry's last change.
const TIME_PREFIX: &str = "saved ";
/// The key that occupies [`RESERVED_CHARS`] while a run is written.
const RESERVE_KEY: &str = "raftglass.reserve";
/// The room that runs leave for progress and lectures, which is a tenth of a usual quota.
pub(super) const RESERVED_CHARS: usize = 500_000;
const MS_PER_MINUTE: u64 = 60_000;

/// A saved run as it is stored.
struct Entry {
    name: String,
    /// The stored value without its time.
    text: String,
    saved_ms: Option<u64>,
}

impl Entry {
    fn load(storage: &impl Storage, key: &str) -> Option<Self> {
        let name = key.strip_prefix(KEY_PREFIX)?;
        let value = storage.get(key)?;
        let (text, saved_ms) = match split_time(&value) {
            Some((text, saved_ms)) => (text, Some(saved_ms)),
            // Earlier releases recorded only when the page was opened, in the name.
            None => {
                let opened = name.split('-').next().filter(|_| name != LEGACY_NAME);
                (value, opened.and_then(|ms| ms.parse().ok()))
            }
        };
        Some(Entry { name: name.to_owned(), text, saved_ms })
    }
}

fn key(name: &str) -> String {
    format!("{KEY_PREFIX}{name}")
}

fn with_time(text: &str, ms: u64) -> String {
    text.replacen('\n', &format!("\n{TIME_PREFIX}{ms}\n"), 1)
}

fn split_time(value: &str) -> Option<(String, u64)> {
    let (first, rest) = value.split_once('\n')?;
    let (ms, rest) = rest.strip_prefix(TIME_PREFIX)?.split_once('\n')?;
    Some((format!("{first}\n{rest}"), ms.parse().ok()?))
}

/// Returns the entries, newest first.
fn entries(storage: &impl Storage) -> Vec<Entry> {
    let keys = storage.keys().into_iter();
    let mut entries: Vec<_> = keys.filter_map(|key| Entry::load(storage, &key)).collect();
    entries.sort_with_key(|entry| Reverse((entry.saved_ms, entry.name.len(), entry.name.clone())));
    entries
}

/// Loads all saved runs, newest first.
pub fn load_all(storage: &impl Storage, now_ms: u64) -> Vec<SavedRun> {
    let run = |entry: Entry| SavedRun {
        age_minutes: entry.saved_ms.map(|ms| now_ms.saturating_sub(ms) / MS_PER_MINUTE),
        name: entry.name,
        text: entry.text,
    };
    entries(storage).into_iter().map(run).collect()
}

/// Saves a run unless it is unchanged, or is not the user's.
///
/// # Errors
/// Fails if the run does not fit. The storage is then unchanged.
pub(super) fn save(storage: &impl Storage, run: &RunToSave, now_ms: u64) -> Result<(), NotSaved> {
    let text = run.text.as_deref().ok_or(NotSaved)?;
    let (previous, digest) = (run.state.saved_as.get(), Digest::new(text));
    if previous == Some(digest) || run.state.is_linked_result.get() {
        return Ok(());
    }
    let entries = entries(storage);
    let own = entries.iter().find(|entry| Some(Digest::new(&entry.text)) == previous);
    let own = own.or_else(|| entries.iter().find(|entry| entry.text == text));
    let name = own.map_or_else(|| unused_name(&entries, now_ms), |entry| entry.name.clone());
    write(storage, &name, &with_time(text, now_ms))?;
    run.state.saved_as.set(Some(digest));
    Ok(())
}

/// Returns the stored value of each entry, and the texts in `current` that are not among them.
pub(super) fn export(storage: &impl Storage, current: [Option<RunToSave>; 2]) -> Vec<String> {
    let entries = entries(storage);
    let is_unsaved = |text: &String| entries.iter().all(|entry| entry.text != *text);
    let unsaved = Vec::from_iter(current.into_iter().filter_map(|it| it?.text).filter(is_unsaved));
    let value =
        |Entry { text, saved_ms, .. }| saved_ms.map(|ms| with_time(&text, ms)).unwrap_or(text);
    unsaved.into_iter().chain(entries.into_iter().map(value)).collect()
}

/// Adds each of the exported `values` whose run is not stored yet.
///
/// # Errors
/// Fails if a run does not fit. The others are still added.
pub(super) fn import(
    storage: &impl Storage,
    values: &[String],
    now_ms: u64,
) -> Result<(), NotSaved> {
    let (mut entries, mut outcome) = (entries(storage), Ok(()));
    for value in values {
        let (text, saved_ms) = split_time(value).unwrap_or_else(|| (value.clone(), now_ms));
        if entries.iter().all(|entry| entry.text != text) {
            let name = unused_name(&entries, saved_ms);
            outcome = outcome.and(write(storage, &name, value));
            entries.push(Entry { name, text, saved_ms: Some(saved_ms) });
        }
    }
    outcome
}

/// Writes an entry if that leaves [`RESERVED_CHARS`] free. A browser reports neither its quota nor
/// the free room, so only a write can measure it.
fn write(storage: &impl Storage, name: &str, value: &str) -> Result<(), NotSaved> {
    let reserved = storage.set(RESERVE_KEY, &" ".repeat(RESERVED_CHARS));
    let written = reserved.and_then(|()| storage.set(&key(name), value));
    storage.remove(RESERVE_KEY);
    written
}

pub(super) fn has_any(storage: &impl Storage) -> bool {
    storage.keys().iter().any(|key| key.starts_with(KEY_PREFIX))
}

/// Returns an unused name of the form `TIME-NUMBER`.
fn unused_name(entries: &[Entry], now_ms: u64) -> String {
    let mut names = (0..=entries.len()).map(|number| format!("{now_ms}-{number}"));
    let unused = names.find(|name| entries.iter().all(|entry| entry.name != *name));
    unused.unwrap_or_default()
}

pub fn delete(storage: &impl Storage, name: &str) {
    storage.remove(&key(name));
}

pub(super) fn delete_all(storage: &impl Storage) {
    for entry in entries(storage) {
        delete(storage, &entry.name);
    }
}
