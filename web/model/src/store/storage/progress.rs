//! The lesson progress in `localStorage`.
use super::{NotSaved, Storage};
use crate::store::study::lesson_progress::LessonProgress;

const KEY: &str = "raftglass.learned.1";

/// Loads the progress of earlier visits and other tabs.
pub fn load(storage: &impl Storage) -> LessonProgress {
    LessonProgress::parse(&text(storage))
}

pub(super) fn text(storage: &impl Storage) -> String {
    storage.get(KEY).unwrap_or_default()
}

/// Merges the progress into the stored one, which another tab may have updated or reset.
pub(super) fn save(storage: &impl Storage, progress: &LessonProgress) -> Result<(), NotSaved> {
    if *progress == LessonProgress::default() {
        return Ok(());
    }
    let mut all = load(storage);
    all.merge_copy(progress);
    storage.set(KEY, &all.serialize())
}

/// Replaces the stored progress with `reset`, which tells the other tabs that it was deleted.
pub(super) fn delete(storage: &impl Storage, reset: &LessonProgress) {
    storage.remove(KEY);
    // A storage that rejects even this cannot take the other tabs' copies either.
    let _ = save(storage, reset);
}
