//! What can become of each entry.

use crate::{EntryOutlook, Puzzle};

/// Returns the fate of each distinct entry, sorted by index and then by term.
pub fn fates(_puzzle: &Puzzle) -> Vec<EntryOutlook> {
    Vec::new()
}
