//! The work that `localStorage` has as one text under one key, such as the answers to an exercise.
//! An export has each of these items as it is stored.
use super::{NotSaved, Storage};

/// A kind of item.
struct Kind {
    /// The key, or the start of each key.
    prefix: &'static str,
    /// Returns a text with the work of both the stored and the imported text, in this order.
    merge: fn(&str, &str) -> String,
    /// Whether a reset of the progress deletes it.
    is_progress: bool,
}

const KINDS: &[Kind] =
    &[Kind { prefix: puzzle::exercise::STORAGE_PREFIX, merge: merge_lines, is_progress: true }];

/// A key and its text.
pub(super) type Item = (String, String);

fn kind(key: &str) -> Option<&'static Kind> {
    KINDS.iter().find(|kind| key.starts_with(kind.prefix))
}

/// Returns whether `key` is that of an item. An imported file must not write to any other key.
pub(super) fn is_item(key: &str) -> bool {
    kind(key).is_some()
}

pub(super) fn has_any(storage: &impl Storage) -> bool {
    storage.keys().iter().any(|key| is_item(key))
}

pub(super) fn export(storage: &impl Storage) -> impl Iterator<Item = Item> {
    let keys = storage.keys().into_iter().filter(|key| is_item(key));
    keys.filter_map(|key| storage.get(&key).map(|text| (key, text)))
}

/// Stores the items, and merges each with the text that its key already has.
///
/// # Errors
/// Fails if an item does not fit. The others are still added.
pub(super) fn import(storage: &impl Storage, items: &[Item]) -> Result<(), NotSaved> {
    let mut outcome = Ok(());
    for (key, text) in items {
        let merged = kind(key).zip(storage.get(key)).map(|(kind, own)| (kind.merge)(&own, text));
        outcome = outcome.and(storage.set(key, merged.as_ref().unwrap_or(text)));
    }
    outcome
}

pub(super) fn delete_progress(storage: &impl Storage) {
    for key in storage.keys() {
        if kind(&key).is_some_and(|kind| kind.is_progress) {
            storage.remove(&key);
        }
    }
}

/// Appends the imported lines that the stored text lacks.
fn merge_lines(own: &str, imported: &str) -> String {
    let missing = imported.lines().filter(|line| own.lines().all(|it| it != *line));
    Vec::from_iter(own.lines().chain(missing)).join("\n")
}
