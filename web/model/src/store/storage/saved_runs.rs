//! The list of saved runs in `localStorage`.
//!
//! Saving a run overwrites the entry that it was last saved to or restored from, which is found by
//! its text. If another tab has changed that entry since, the run gets a new entry, so both are
//! kept.
use super::saved_run::{RunToSave, SavedRun};
use super::{NotSaved, Storage};
use crate::store::base::saving::Digest;
use cluster::sorting::SortWithKey;
use std::cmp::Reverse;

/// The key prefix of saved runs. It is followed by a name that starts with a time.
const KEY_PREFIX: &str = "raftglass.work.";
/// The name of the single run that the first release saved. It is not a time.
const LEGACY_NAME: &str = "1";
/// The prefix of an entry's second line, which has the time of the entry's last change.
const TIME_PREFIX: &str = "saved ";
/// Maximum number of saved runs. A new run takes the place of the oldest one.
pub(crate) const MAX_RUNS: usize = 12;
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

/// Whether a successful save had to delete another run for lack of space.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Saved {
    /// No run was deleted, except possibly the oldest, to stay within [`MAX_RUNS`].
    AsUsual,
    /// The storage was full, so the run has overwritten another one.
    InPlaceOfAnother,
}

/// Saves a run unless it is unchanged. Nothing is removed before the run is stored, because storage
/// that rejects one write might also reject putting a removed run back.
///
/// # Errors
/// Fails if the run does not fit even in place of another one. The storage is then unchanged.
pub(super) fn save(
    storage: &impl Storage,
    run: &RunToSave,
    now_ms: u64,
) -> Result<Saved, NotSaved> {
    let text = run.text.as_deref().ok_or(NotSaved)?;
    let (previous, digest) = (run.state.saved_as.get(), Digest::new(text));
    if previous == Some(digest) {
        return Ok(Saved::AsUsual);
    }
    let mut others = entries(storage);
    let is_previous = |entry: &Entry| Some(Digest::new(&entry.text)) == previous;
    let own = others.iter().position(is_previous);
    let own = own.or_else(|| others.iter().position(|entry| entry.text == text));
    let name = match own {
        Some(at) => others.remove(at).name,
        None => unused_name(&others, now_ms),
    };
    let value = with_time(text, now_ms);
    let try_write = |name: &str| storage.set(&key(name), &value).is_ok();
    let saved = if try_write(&name) {
        Saved::AsUsual
    } else {
        let overwritten = others.iter().rposition(|entry| try_write(&entry.name));
        others.remove(overwritten.ok_or(NotSaved)?);
        storage.remove(&key(&name));
        Saved::InPlaceOfAnother
    };
    for oldest in others.iter().skip(MAX_RUNS - 1) {
        storage.remove(&key(&oldest.name));
    }
    run.state.saved_as.set(Some(digest));
    Ok(saved)
}

/// Returns an unused name of the form `TIME-NUMBER`, which earlier releases can list too.
fn unused_name(entries: &[Entry], now_ms: u64) -> String {
    let mut names = (0..=entries.len()).map(|number| format!("{now_ms}-{number}"));
    let unused = names.find(|name| entries.iter().all(|entry| entry.name != *name));
    unused.unwrap_or_default()
}

pub(super) fn delete_all(storage: &impl Storage) {
    for entry in entries(storage) {
        storage.remove(&key(&entry.name));
    }
}
