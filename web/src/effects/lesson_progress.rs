//! Loads and saves the lesson progress in `localStorage`, if that is available.
use super::storage;
use crate::store::lesson_progress::LessonProgress;

const KEY: &str = "raftglass.learned.1";

/// Loads the progress from earlier visits.
pub(crate) fn load() -> LessonProgress {
    let text = storage().and_then(|storage| storage.get_item(KEY).ok().flatten());
    text.map_or_else(LessonProgress::default, |text| LessonProgress::parse(&text))
}

/// Merges the progress into the stored one, which another tab may have updated. Empty progress
/// deletes the stored one.
pub(crate) fn save(progress: &LessonProgress) {
    if let Some(storage) = storage() {
        let _ = if progress.is_empty() {
            storage.remove_item(KEY)
        } else {
            let mut all = load();
            all.merge(progress);
            storage.set_item(KEY, &all.serialize())
        };
    }
}
