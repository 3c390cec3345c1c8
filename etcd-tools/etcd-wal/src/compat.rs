//! Deprecated aliases for renamed public items.
#![allow(deprecated)]
use crate::{Cluster, Corruption, Reader};
use raft_core::Index;
use std::collections::BTreeSet;

/// The former name of [`Corruption`].
#[deprecated(note = "renamed to `Corruption`")]
pub type Trouble = Corruption;

/// A text in English (index 0) and Chinese (index 1).
#[deprecated(note = "replaced by `etcd_text::Localized`")]
pub type Words = [String; 2];

impl Reader {
    /// Like [`into_cluster`](Self::into_cluster), with the error as an array.
    #[deprecated(note = "replaced by `into_cluster`")]
    pub fn finish(self) -> Result<Cluster, Words> {
        self.into_cluster().map_err(Words::from)
    }
}

impl Cluster {
    /// Returns the [`summary`](Self::summary) as an array.
    #[deprecated(note = "replaced by `summary`")]
    pub fn headline(&self) -> Words {
        self.summary().into()
    }

    /// Returns the [`details`](Self::details) as arrays.
    #[deprecated(note = "replaced by `details`")]
    pub fn notes(&self) -> Vec<Words> {
        self.details().into_iter().map(Words::from).collect()
    }

    /// Returns the [`file_problems`](Self::file_problems) as arrays.
    #[deprecated(note = "replaced by `file_problems`")]
    pub fn troubles(&self) -> Vec<Words> {
        self.file_problems().into_iter().map(Words::from).collect()
    }

    /// The former name of [`notable_indexes`](Self::notable_indexes).
    #[deprecated(note = "renamed to `notable_indexes`")]
    pub fn shown(&self) -> BTreeSet<Index> {
        self.notable_indexes()
    }
}

#[cfg(test)]
mod tests {
    use crate::{Reader, Trouble};

    #[test]
    fn old_names_still_work() {
        let (file, why) = ("a.wal".to_owned(), "torn".to_owned());
        assert_eq!(Trouble { file, at: 8, why }.to_string(), "a.wal, byte 8: torn");
        let [en, zh] = Reader::new(false).finish().expect_err("there are no files");
        assert!(en.is_ascii() && !zh.is_ascii(), "{en} {zh}");
    }
}
