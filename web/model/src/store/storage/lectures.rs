//! The saved lectures. Each has separate storage keys, so a write cannot affect another lecture.
//!
//! A lecture has two keys. The *link key* has the first line of its text, which is its link,
//! because releases 90aa57be and 9a832aa0 expect only a link there. The *extra key* has the other
//! lines. Once a lecture has been too long for a URL, its whole text is under the extra key.
use super::{NotSaved, Storage};
use crate::store::base::saving::SaveProblem;
use crate::store::lectures::saved::{LectureId, LectureWrite, SavedLecture};
use activity::lecture::LectureLink;

const LINK_PREFIX: &str = "raftglass.lecture.";
const EXTRA_PREFIX: &str = "raftglass.lecture-extra.";

fn link_key(id: LectureId) -> String {
    format!("{LINK_PREFIX}{id}")
}

fn extra_key(id: LectureId) -> String {
    format!("{EXTRA_PREFIX}{id}")
}

fn is_whole_text(extra: &str) -> bool {
    extra.starts_with('?')
}

fn load(storage: &impl Storage, id: LectureId) -> Option<SavedLecture> {
    let extra = storage.get(&extra_key(id)).unwrap_or_default();
    let text = if is_whole_text(&extra) { extra } else { storage.get(&link_key(id))? + &extra };
    Some(SavedLecture { id, text })
}

/// Returns the text of a different lecture that an earlier release has stored under the same ID.
/// That release ignores the extra key, so it considers the ID of a long lecture unused.
fn hidden_by(storage: &impl Storage, lecture: &SavedLecture) -> Option<String> {
    let other = SavedLecture { id: lecture.id, text: storage.get(&link_key(lecture.id))? };
    let is_same = lecture.text.starts_with(&other.text) || lecture.had(&other.link());
    (!is_same).then_some(other.text)
}

/// Reads all lectures, including those that are damaged or come from a later release. If two have
/// the same ID, gives one of them a new ID.
pub fn load_all(storage: &impl Storage) -> Vec<SavedLecture> {
    let id_in = |key: &String| {
        key.strip_prefix(LINK_PREFIX).or(key.strip_prefix(EXTRA_PREFIX))?.parse().ok()
    };
    let ids: Vec<LectureId> = storage.keys().iter().filter_map(id_in).collect();
    let mut last_id = ids.iter().copied().max().unwrap_or(0);
    let mut lectures = Vec::new();
    let distinct = (0..ids.len()).filter(|at| !ids[..*at].contains(&ids[*at]));
    for lecture in distinct.filter_map(|at| load(storage, ids[at])) {
        if let Some(text) = hidden_by(storage, &lecture)
            && let Some(id) = last_id.checked_add(1)
            && storage.set(&link_key(id), &text).is_ok()
        {
            storage.remove(&link_key(lecture.id));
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
    let hides_another = stored.as_ref().is_some_and(|it| hidden_by(storage, it).is_some());
    if hides_another || stored.as_ref().map(|it| &it.text) != change.expected.as_ref() {
        return Err(NotSaved);
    }
    match &change.text {
        Some(_) if stored.is_some_and(|it| !it.link().is_fully_readable()) => Err(NotSaved),
        Some(text) => set_text(storage, change.id, text),
        None => {
            storage.remove(&link_key(change.id));
            storage.remove(&extra_key(change.id));
            Ok(())
        }
    }
}

/// Divides a text between the two keys. If that fails, both keep their values.
fn set_text(storage: &impl Storage, id: LectureId, text: &str) -> Result<(), NotSaved> {
    let (link, other_lines) = text.split_at(text.find('\n').unwrap_or(text.len()));
    let previous = storage.get(&extra_key(id)).unwrap_or_default();
    if is_whole_text(&previous) || !LectureLink::parse(link).fits_url() {
        storage.set(&extra_key(id), text)?;
        storage.remove(&link_key(id));
        return Ok(());
    }
    storage.set(&extra_key(id), other_lines)?;
    storage.set(&link_key(id), link).or_else(|error| {
        storage.set(&extra_key(id), &previous)?;
        Err(error)
    })
}
