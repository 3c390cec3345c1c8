//! Deprecated aliases for renamed public items.
use crate::{Cluster, Corruption, Words};
use raft_core::Index;
use std::collections::BTreeSet;

/// The former name of [`Corruption`].
#[deprecated(note = "renamed to `Corruption`")]
pub type Trouble = Corruption;

impl Cluster {
    /// The former name of [`file_problems`](Self::file_problems).
    #[deprecated(note = "renamed to `file_problems`")]
    pub fn troubles(&self) -> Vec<Words> {
        self.file_problems()
    }

    /// The former name of [`notable_indexes`](Self::notable_indexes).
    #[deprecated(note = "renamed to `notable_indexes`")]
    pub fn shown(&self) -> BTreeSet<Index> {
        self.notable_indexes()
    }
}

#[cfg(test)]
#[allow(deprecated)]
mod tests {
    use crate::{Cluster, Trouble};

    #[test]
    fn old_names_still_work() {
        let (file, why) = ("a.wal".to_owned(), "torn".to_owned());
        assert_eq!(
            Trouble { file, at: 8, why }.to_string(),
            "a.wal, byte 8: torn"
        );
        let _ = (Cluster::troubles, Cluster::shown);
    }
}
