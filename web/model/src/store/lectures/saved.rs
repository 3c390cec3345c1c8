//! A lecture as the browser stores it, and the links that name one of its versions.

use crate::store::base::digest::Digest;
use activity::lecture::LectureLink;

/// The prefix of the line with a use counter. The most recently opened or changed lecture has the
/// highest count.
const USED: &str = "used ";

/// The prefix of a line with the digest of one of the lecture's earlier links.
const EARLIER: &str = "was ";

/// The prefix of a URL fragment that has only the digest of a saved lecture, not its contents.
const REFERENCE_PREFIX: &str = "#l0.";

/// The number in a lecture's storage key.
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
        self.had_version(&version(link))
    }

    pub(in crate::store) fn had_version(&self, version: &str) -> bool {
        self.text.lines().any(|line| line.strip_prefix(EARLIER) == Some(version))
    }

    /// Records the current link's digest, so that the link is recognized as outdated after an edit.
    pub(crate) fn remember_link(&mut self) {
        let link = self.link();
        for link in [link.without_notes(), link] {
            if !self.had(&link) {
                self.text.extend(["\n", EARLIER, &version(&link)]);
            }
        }
    }

    /// Replaces the link and the use counter. Keeps all other lines, even those of a later release.
    pub(crate) fn update(&mut self, link: &LectureLink, last_use: usize) {
        let mut text = format!("{}\n{USED}{last_use}", link.to_url(""));
        for line in self.text.lines().skip(1).filter(|line| !line.starts_with(USED)) {
            text.extend(["\n", line]);
        }
        self.text = text;
    }
}

/// Returns the digest that identifies a version of a lecture.
pub(in crate::store) fn version(link: &LectureLink) -> String {
    format!("{:016x}", Digest::new(&link.to_url("")).0)
}

/// A change to one lecture. `None` means that the lecture does not exist.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LectureWrite {
    pub(crate) id: LectureId,
    /// The stored value that this tab last read. The write fails if the value has changed since.
    pub(crate) expected: Option<String>,
    pub(crate) text: Option<String>,
}

/// Returns a link that opens the lecture in this browser, and that others may see. It has no
/// speaker notes. If it is too long even so, it has only the digest of the saved lecture.
pub(crate) fn local_link(link: &LectureLink) -> LectureLink {
    link.for_students().unwrap_or_else(|| LectureLink {
        path: "@1".to_owned(),
        fragment: format!("{REFERENCE_PREFIX}{}", version(link)),
    })
}

pub(crate) fn referenced_version(link: &LectureLink) -> Option<&str> {
    link.fragment.strip_prefix(REFERENCE_PREFIX)
}

/// Passes changed lectures on to the browser.
pub(in crate::store) trait SaveRequests {
    fn request(&mut self, writes: Vec<LectureWrite>);
}
