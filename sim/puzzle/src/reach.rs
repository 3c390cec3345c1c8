//! Whether Raft can produce a set of logs.

use crate::{Puzzle, Reachability};

/// Returns a history that produces the puzzle, or the reason why there is none.
pub fn reachability(_puzzle: &Puzzle) -> Reachability {
    Reachability::Unknown
}
