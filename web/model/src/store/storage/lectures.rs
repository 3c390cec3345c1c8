//! The saved lectures. Each has a key of its own, so a write cannot affect another lecture.
//!
//! The first line of a value is the lecture's link. Release 90aa57be stored just that line under
//! the key with the number 1, so its lecture is the first of the list.
use super::{Digest, NotSaved, SaveProblem, Storage};
use activity::lecture::LectureLink;

const KEY_PREFIX: &str = "raftglass.lecture.";
/// Starts the line whose number is highest in the lecture that was opened or changed last.
const USED: &str = "used ";
/// Starts a line with the digest of an earlier link.
const EARLIER: &str = "was ";

/// The number in a lecture's key.
pub type LectureId = usize;

/// A lecture as the browser stores it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SavedLecture {
    pub(crate) id: LectureId,
    pub(crate) text: String,
}

impl SavedLecture {
    pub(crate) fn link(&self) -> LectureLink {
        LectureLink::parse(self.text.lines().next().unwrap_or_default())
    }

    pub(crate) fn last_use(&self) -> usize {
        self.text.lines().find_map(|line| line.strip_prefix(USED)?.parse().ok()).unwrap_or(0)
    }

    /// Returns whether `link` is an earlier version of this lecture.
    pub(crate) fn had(&self, link: &LectureLink) -> bool {
        self.text.contains(&earlier_line(link))
    }

    /// Records the current link, so that it is recognized once it is outdated.
    pub(crate) fn remember_link(&mut self) {
        let link = self.link();
        if !self.had(&link) {
            self.text += &earlier_line(&link);
        }
    }

    /// Replaces the link and the last use. Keeps any lines that a later release has added.
    pub(crate) fn update(&mut self, link: &LectureLink, last_use: usize) {
        let mut text = format!("{}\n{USED}{last_use}", link.to_url(""));
        for line in self.text.lines().skip(1).filter(|line| !line.starts_with(USED)) {
            text.extend(["\n", line]);
        }
        self.text = text;
    }
}

fn earlier_line(link: &LectureLink) -> String {
    format!("\n{EARLIER}{:016x}", Digest::new(&link.to_url("")).0)
}

/// A change to one key. `None` means that the key does not exist.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LectureWrite {
    pub(crate) id: LectureId,
    /// The value that this tab has read.
    pub(crate) expected: Option<String>,
    pub(crate) text: Option<String>,
}

fn key(id: LectureId) -> String {
    format!("{KEY_PREFIX}{id}")
}

fn load(storage: &impl Storage, id: LectureId) -> Option<SavedLecture> {
    Some(SavedLecture { id, text: storage.get(&key(id))? })
}

/// Reads all lectures, including those that are damaged or come from a later release.
pub fn load_all(storage: &impl Storage) -> Vec<SavedLecture> {
    let read = |key: &String| load(storage, key.strip_prefix(KEY_PREFIX)?.parse().ok()?);
    storage.keys().iter().filter_map(read).collect()
}

/// Tries every write, and returns the problem to report if any has failed.
pub fn save(storage: &impl Storage, writes: &[LectureWrite]) -> Option<SaveProblem> {
    let failures = writes.iter().filter(|it| write(storage, it).is_err()).count();
    (failures > 0).then_some(SaveProblem::LectureNotSaved)
}

/// The only function that changes a stored lecture. It overwrites neither a value that this tab
/// has not seen, nor one that this release cannot read.
fn write(storage: &impl Storage, change: &LectureWrite) -> Result<(), NotSaved> {
    let stored = load(storage, change.id);
    if stored.as_ref().map(|it| &it.text) != change.expected.as_ref() {
        return Err(NotSaved);
    }
    match &change.text {
        Some(_) if stored.is_some_and(|it| !it.link().is_fully_readable()) => Err(NotSaved),
        Some(text) => storage.set(&key(change.id), text),
        None => {
            storage.remove(&key(change.id));
            Ok(())
        }
    }
}
