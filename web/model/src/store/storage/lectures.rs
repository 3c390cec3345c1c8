//! The saved lectures. Each has its own storage key, so a write cannot affect another lecture.
mod released;

use super::{NotSaved, Storage};
use crate::store::base::saving::SaveProblem;
use crate::store::lectures::saved::{LectureId, LectureWrite, SavedLecture};
use std::collections::BTreeSet;

const KEY_PREFIX: &str = "raftglass.lecture-extra.";

fn key(id: LectureId) -> String {
    format!("{KEY_PREFIX}{id}")
}

fn load(storage: &impl Storage, id: LectureId) -> Option<SavedLecture> {
    let text = released::whole_text(storage, id, storage.get(&key(id)))?;
    Some(SavedLecture { id, text })
}

/// Reads all lectures, including those that are damaged or come from a later release. If two have
/// the same ID, gives one of them a new ID.
pub fn load_all(storage: &impl Storage) -> Vec<SavedLecture> {
    let id_in = |key: &String| {
        key.strip_prefix(KEY_PREFIX).or(key.strip_prefix(released::LINK_PREFIX))?.parse().ok()
    };
    let ids: BTreeSet<LectureId> = storage.keys().iter().filter_map(id_in).collect();
    let mut last_id = ids.last().copied().unwrap_or(0);
    let mut lectures = Vec::new();
    for lecture in ids.into_iter().filter_map(|id| load(storage, id)) {
        if let Some(text) = released::hidden_by(storage, &lecture)
            && let Some(id) = last_id.checked_add(1)
            && set_text(storage, id, &text).is_ok()
        {
            released::remove_link(storage, lecture.id);
            lectures.push(SavedLecture { id, text });
            last_id = id;
        }
        lectures.push(lecture);
    }
    lectures
}

/// Tries every write, and returns the problem to report if any has failed.
pub fn save(storage: &impl Storage, writes: &[LectureWrite]) -> Option<SaveProblem> {
    let failures = writes.iter().filter(|it| write(storage, it).is_err()).count();
    (failures > 0).then_some(SaveProblem::LectureNotSaved)
}

/// Adds each of the exported `texts` as a new lecture, unless a stored one has the same contents.
///
/// # Errors
/// Fails if a lecture does not fit. The others are still added.
pub(super) fn import(storage: &impl Storage, texts: &[String]) -> Result<(), NotSaved> {
    let (mut stored, mut outcome) = (load_all(storage), Ok(()));
    for text in texts {
        let id = stored.iter().map(|it| it.id).max().unwrap_or(0).checked_add(1).ok_or(NotSaved)?;
        let lecture = SavedLecture { id, text: text.clone() };
        if stored.iter().all(|it| it.link() != lecture.link()) {
            outcome = outcome.and(set_text(storage, id, text));
            stored.push(lecture);
        }
    }
    outcome
}

/// Writes or deletes one lecture. Fails if the stored value has changed since this tab read it.
/// Also refuses to overwrite a lecture that this release cannot read.
fn write(storage: &impl Storage, change: &LectureWrite) -> Result<(), NotSaved> {
    let stored = load(storage, change.id);
    let hides_another =
        stored.as_ref().is_some_and(|it| released::hidden_by(storage, it).is_some());
    if hides_another || stored.as_ref().map(|it| &it.text) != change.expected.as_ref() {
        return Err(NotSaved);
    }
    match &change.text {
        Some(_) if stored.is_some_and(|it| !it.link().is_fully_readable()) => Err(NotSaved),
        Some(text) => set_text(storage, change.id, text),
        None => {
            released::remove_link(storage, change.id);
            storage.remove(&key(change.id));
            Ok(())
        }
    }
}

fn set_text(storage: &impl Storage, id: LectureId, text: &str) -> Result<(), NotSaved> {
    storage.set(&key(id), text)?;
    released::remove_link(storage, id);
    Ok(())
}
