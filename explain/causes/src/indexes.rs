//! Searches a range of log indexes.

use raft_core::Index;

/// Returns the first index in `low..high` at which `holds`, or else `high`. Once it holds, it must
/// hold at all later indexes.
pub fn first_where(mut low: Index, mut high: Index, mut holds: impl FnMut(Index) -> bool) -> Index {
    while low < high {
        let middle = low.midpoint(high);
        if holds(middle) {
            high = middle;
        } else {
            low = middle + 1;
        }
    }
    high
}
