//! What the picture beside the narration shows. Nothing else has stops.

use narration::Stage;
use narration::format::Depth;

/// The view, and the layers that have stops of their own. A violation, a loss and a result are
/// always told.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shown {
    pub depth: Depth,
    /// In the Paper view, this is the mark of an entry that is not persisted yet.
    pub unstable: bool,
    pub wal: bool,
    pub storage: bool,
    pub committed: bool,
    pub applied: bool,
    pub progress: bool,
    pub messages: bool,
    /// The counts of votes and acknowledgements.
    pub counts: bool,
}

impl Shown {
    /// Returns the logs of a view with all their layers. They have no WAL.
    pub const fn logs(depth: Depth) -> Self {
        Shown {
            depth,
            unstable: true,
            wal: false,
            storage: true,
            committed: true,
            applied: true,
            progress: true,
            messages: true,
            counts: true,
        }
    }

    /// Returns whether the picture changes when an entry reaches a stage.
    pub(crate) fn has(self, stage: Stage) -> bool {
        match stage {
            Stage::Appended => true,
            Stage::Persisted if self.depth == Depth::Etcd => self.wal,
            Stage::Persisted | Stage::Stable => self.unstable,
            Stage::Stored => self.storage,
            Stage::Committed => self.committed,
            Stage::Executed | Stage::Applied => self.applied,
        }
    }
}
