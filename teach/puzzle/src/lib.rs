//! Answers three questions about a set of Raft logs: whether Raft can produce them, which nodes can
//! win the next election, and what can become of each entry.
//!
//! # The model
//!
//! The model is the Raft of the paper with a fixed membership, so a new leader need not append a
//! no-op entry. Every node handles terms in rising order, so any run can be reordered into one
//! [`Round`] per term that has a leader. An answer is exact for this model, or it is "unknown".

mod answer;
pub mod exercise;
mod fates;
pub mod figure;
mod model;
pub mod parse;
mod picture;
pub mod proof;
mod reach;
pub mod report;
mod votes;
pub mod worksheet;

pub use answer::{Denial, EntryFate, EntryOutlook, Reachability, Reason, Solution};
pub use fates::fates;
pub use model::{History, Index, MAX_ENTRIES, MAX_NODES, Node, Puzzle, Round, Term};
pub use picture::{Picture, PictureSolution, Tally};
pub use reach::reachability;
pub use votes::{Election, Vote, votes};

/// Answers all three questions. Logs that cannot arise have no elections and no entries.
pub fn solve(puzzle: &Puzzle) -> Solution {
    let reachability = reachability(puzzle);
    let (elections, entries) = match reachability {
        Reachability::Unreachable(_) => (Vec::new(), Vec::new()),
        _ => (votes(puzzle), fates(puzzle)),
    };
    Solution { reachability, elections, entries }
}
