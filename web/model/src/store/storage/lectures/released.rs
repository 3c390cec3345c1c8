//! Reads the lectures that releases up to ad2c2010 have divided between two keys.
//!
//! The first line, which is the link, had a key of its own. Today's key had the other lines, if
//! any. The next write of a lecture puts it together.
use crate::store::lectures::saved::{LectureId, SavedLecture};
use crate::store::storage::Storage;

pub(super) const LINK_PREFIX: &str = "raftglass.lecture.";

fn link_key(id: LectureId) -> String {
    format!("{LINK_PREFIX}{id}")
}

/// Returns the text of a lecture, given what today's key has `stored`.
pub(super) fn whole_text(
    storage: &impl Storage,
    id: LectureId,
    stored: Option<String>,
) -> Option<String> {
    let stored = stored.unwrap_or_default();
    let lacks_link = stored.is_empty() || stored.starts_with('\n');
    Some(if lacks_link { storage.get(&link_key(id))? + &stored } else { stored })
}

/// Returns the text of a different lecture that has the same ID. Releases before a5e592b8 knew only
/// the link's key, so they took the ID of a lecture without that key for unused.
pub(super) fn hidden_by(storage: &impl Storage, lecture: &SavedLecture) -> Option<String> {
    let other = SavedLecture { id: lecture.id, text: storage.get(&link_key(lecture.id))? };
    let is_same = lecture.text.starts_with(&other.text) || lecture.had(&other.link());
    (!is_same).then_some(other.text)
}

pub(super) fn remove_link(storage: &impl Storage, id: LectureId) {
    storage.remove(&link_key(id));
}
