//! The list of saved runs in `localStorage`.
//!
//! A run overwrites the entry that still has the text which it last saved or was restored from. If
//! another tab has continued that entry meanwhile, the run gets a new entry, so both are kept.
use super::{Digest, NotSaved, Storage};
use crate::store::saved_run::{RunToSave, SavedRun};
use std::cmp::Reverse;

/// The key prefix of saved runs. It is followed by the time at which the run was first saved.
const KEY_PREFIX: &str = "raftglass.work.";
/// The name of the single run that the first release saved. It is not a time.
const LEGACY_NAME: &str = "1";
/// Starts the second line of an entry, which has the time of its last change.
const TIME_PREFIX: &str = "saved ";
/// Maximum number of saved runs. A new run takes the place of the oldest one.
pub(crate) const MAX_RUNS: usize = 12;
const MS_PER_MINUTE: u64 = 60_000;

/// A saved run as it is stored.
struct Entry {
    name: String,
    value: String,
    /// The value without its time.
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
                (value.clone(), opened.and_then(|ms| ms.parse().ok()))
            }
        };
        Some(Entry {
            name: name.to_owned(),
            value,
            text,
            saved_ms,
        })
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
    cluster::insertion_sort_by_key(&mut entries, |entry| {
        Reverse((entry.saved_ms, entry.name.len(), entry.name.clone()))
    });
    entries
}

/// Loads all saved runs, newest first.
pub(crate) fn load_all(storage: &impl Storage, now_ms: u64) -> Vec<SavedRun> {
    let run = |entry: Entry| SavedRun {
        age_minutes: (entry.saved_ms).map(|ms| now_ms.saturating_sub(ms) / MS_PER_MINUTE),
        name: entry.name,
        text: entry.text,
    };
    entries(storage).into_iter().map(run).collect()
}

/// Saves a run unless it is unchanged. Returns the number of older runs that were deleted because
/// the storage was full.
///
/// # Errors
/// Fails if the run does not fit even in place of all others. The storage is then unchanged.
pub(super) fn save(
    storage: &impl Storage,
    run: &RunToSave,
    now_ms: u64,
) -> Result<usize, NotSaved> {
    let text = run.text.as_deref().ok_or(NotSaved)?;
    let (previous, digest) = (run.state.saved_as.get(), Digest::new(text));
    if previous == Some(digest) {
        return Ok(0);
    }
    let mut others = entries(storage);
    let is_previous = |entry: &Entry| Some(Digest::new(&entry.text)) == previous;
    let own = others.iter().position(is_previous);
    let own = own.or_else(|| others.iter().position(|entry| entry.text == text));
    let name = match own {
        Some(at) => others.remove(at).name,
        None => unused_name(&others, now_ms),
    };
    let deleted = write(storage, &key(&name), &with_time(text, now_ms), &others)?;
    run.state.saved_as.set(Some(digest));
    Ok(deleted)
}

/// Returns a name in the form that earlier releases can list too.
fn unused_name(entries: &[Entry], now_ms: u64) -> String {
    let mut names = (0..=entries.len()).map(|number| format!("{now_ms}-{number}"));
    let unused = names.find(|name| entries.iter().all(|entry| entry.name != *name));
    unused.unwrap_or_default()
}

/// Stores `value`, and deletes the oldest of `others` while there are too many or it does not fit.
/// Returns the number that were deleted for lack of space. If it never fits, puts them all back.
fn write(
    storage: &impl Storage,
    new_key: &str,
    value: &str,
    others: &[Entry],
) -> Result<usize, NotSaved> {
    let allowed = others.len().min(MAX_RUNS - 1);
    let mut kept = others.len();
    while kept > allowed || storage.set(new_key, value).is_err() {
        if kept == 0 {
            for entry in others {
                // Each of these fitted a moment ago.
                let _ = storage.set(&key(&entry.name), &entry.value);
            }
            return Err(NotSaved);
        }
        kept -= 1;
        storage.remove(&key(&others[kept].name));
    }
    Ok(allowed - kept)
}

pub(super) fn delete_all(storage: &impl Storage) {
    for entry in entries(storage) {
        storage.remove(&key(&entry.name));
    }
}
