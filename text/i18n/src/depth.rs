//! The two vocabularies in which everything is described: the Raft paper's and etcd's.

/// The level of detail, which also selects the vocabulary.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Depth {
    /// The Paper view, which shows only what the Raft paper has: roles, terms, logs and commits.
    Paper,
    /// The etcd view, which adds the details of etcd's implementation and uses its names.
    #[default]
    Etcd,
}

impl Depth {
    /// All levels, from least to most detailed.
    pub const ALL: [Depth; 2] = [Depth::Paper, Depth::Etcd];

    /// Returns the level's name in options and stored preferences.
    pub fn as_str(self) -> &'static str {
        match self {
            Depth::Paper => "paper",
            Depth::Etcd => "etcd",
        }
    }
}
