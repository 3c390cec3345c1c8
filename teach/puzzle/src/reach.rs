//! Whether Raft can produce a set of logs.

mod dead_ends;
mod queue;
mod reasons;
mod search;
mod tree;
mod witness;

pub(crate) use reasons::{malformed, malformed_node};

use crate::{History, Puzzle, Reachability, Reason};
use search::{Outcome, Search};
use tree::{Scope, Tree};

/// The work that one call of [`reachability`] may do, in comparisons of two search states.
const WORK_LIMIT: usize = 16_000_000;

/// Returns a history that produces the puzzle, or the reason why there is none.
///
/// # Why the answer is exact
///
/// Before a history is returned, a replay with real logs checks its elections and its final logs.
/// "Unreachable" comes from a direct argument (see [`Reason`]), or from a search that has run out
/// of states. That search is smaller than the model in five ways, none of which loses a history:
///
/// 1. **Sets of logs.** Once the leaders and their voters are chosen, the followers are independent
///    of each other. So a state holds the set of logs that each node can have, and the search does
///    not branch on the prefixes that are sent.
/// 2. **Dominance.** A state is skipped if an expanded state has the same terms left to write,
///    at least as many terms to spare, supersets of its logs, and no other commit index to explain.
///    For the same reason, a node that loses no log by voting always votes, no more of the others
///    vote than a majority needs, and a term that leaves no entry is the earliest possible one.
/// 3. **Hidden entries.** An entry is *hidden* if no log of the puzzle has it. Logs that end in
///    hidden entries are merged if they have the same visible prefix and their last terms fall
///    between the same two visible terms. Merging can turn "more up to date" into a tie but never
///    reverses it, and a merged log may always replace a follower's log. So every real history is
///    also a path of the search. The converse can fail; then the replay fails, and the answer is
///    "unknown". A first pass without hidden entries finds the simpler histories.
/// 4. **Dead ends.** A state is dropped if an entry of the puzzle has been written but no node can
///    still have it, or if it needs a leader whose log can never win. `reach/dead_ends.rs` has the
///    arguments.
/// 5. **Commit indexes.** A committed entry is never overwritten, so it is visible, and a majority
///    has it in the puzzle. Every later leader has it too, so it does no harm to send it at once to
///    every node that has it in the end.
pub fn reachability(puzzle: &Puzzle) -> Reachability {
    with_unknown_logs(puzzle, &[])
}

/// Works like [`reachability`], but the `unknown` nodes can end with any logs. In `puzzle`, their
/// logs are empty, and they state no term and no commit index.
///
/// The direct arguments do not use an empty log, so they still hold. The search only drops the goal
/// of an unknown node, and counts it among the nodes that have a committed entry. That leaves one
/// case: a majority of unknown nodes can commit a hidden entry, which the search does not try.
pub(crate) fn with_unknown_logs(puzzle: &Puzzle, unknown: &[usize]) -> Reachability {
    if let Some(reason) = malformed(puzzle) {
        return Reachability::Unreachable(reason);
    }
    if !puzzle.is_within_limits() {
        return Reachability::Unknown;
    }
    if let Some(reason) = reasons::no_majority(puzzle) {
        return Reachability::Unreachable(reason);
    }
    let mut work = WORK_LIMIT;
    let count = puzzle.nodes.len();
    match find_history(puzzle, unknown, count, &mut work) {
        Outcome::Found(history) => return Reachability::Reachable(history),
        Outcome::Unknown => return Reachability::Unknown,
        Outcome::Exhausted => {}
    }
    // Add the commit indexes one at a time, to name the first that cannot be explained.
    let mut reason = Reason::NoOrder;
    for (node, stated) in puzzle.nodes.iter().enumerate() {
        let Some(index @ 1..) = stated.commit else {
            continue;
        };
        match find_history(puzzle, unknown, node, &mut work) {
            Outcome::Found(_) if unknown.len() >= puzzle.majority() => {
                return Reachability::Unknown;
            }
            Outcome::Found(_) => reason = Reason::NotCommitted { node, index },
            Outcome::Exhausted => break,
            Outcome::Unknown => return Reachability::Unknown,
        }
    }
    Reachability::Unreachable(reason)
}

/// Searches for a history that explains the logs, and the commit indexes of the first `claimants`
/// nodes.
fn find_history(
    puzzle: &Puzzle,
    unknown: &[usize],
    claimants: usize,
    work: &mut usize,
) -> Outcome<History> {
    for scope in [Scope::Visible, Scope::Hidden] {
        let Some(tree) = Tree::new(puzzle, unknown, scope, claimants) else {
            return Outcome::Unknown;
        };
        match Search::new(&tree, work).run() {
            Outcome::Found(path) => {
                return witness::history(puzzle, &tree, &path)
                    .map_or(Outcome::Unknown, Outcome::Found);
            }
            Outcome::Unknown => return Outcome::Unknown,
            Outcome::Exhausted => {}
        }
    }
    Outcome::Exhausted
}
