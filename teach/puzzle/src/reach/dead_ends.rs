//! Removes logs from a search state that no history of the puzzle can have at that point.
//!
//! An entry can be sent only if a log that has it can win an election, and the first such leader
//! cannot have received it, so its log exists already. If a node ends with entries that can no
//! longer be sent, it is *pinned*: it has them now and keeps them. Pinned nodes deny votes, which
//! can pin further nodes.

use super::tree::{LogSet, Tree, members};

/// Narrows each node's logs after `level` visible terms. Returns `false` if no history remains.
pub(super) fn narrow(tree: &Tree, logs: &mut [LogSet], level: usize) -> bool {
    let mut pinned: LogSet = 0;
    loop {
        let anywhere = logs.iter().fold(0, |all, logs| all | logs);
        let losers = members(anywhere)
            .map(|candidate| tree.logs[candidate].supporters)
            .filter(|&supporters| {
                lasting_denials(tree, level, pinned, supporters) > tree.goals.len() - tree.majority
                    || stay_ahead(tree, logs, anywhere & !supporters, supporters)
            })
            .fold(0, |all, supporters| all | supporters);
        if tree.terms[level..].iter().any(|term| losers >> term.base & 1 == 1) {
            return false;
        }
        let known = pinned;
        for (goal, logs) in tree.goals.iter().zip(logs.iter_mut()) {
            let written = goal.written[level];
            let extensions = tree.logs[written].extensions;
            if !goal.is_unknown && anywhere & extensions & !losers == 0 {
                if *logs >> written & 1 == 0 {
                    return false;
                }
                *logs &= extensions;
                pinned |= 1 << written;
            }
        }
        if pinned == known {
            return true;
        }
    }
}

/// Counts nodes whose logs will never be among `supporters`: the pinned nodes, and one node for
/// each branch of written entries that none of those can have.
fn lasting_denials(tree: &Tree, level: usize, pinned: LogSet, supporters: LogSet) -> usize {
    let written = || tree.goals.iter().map(|goal| goal.written[level]);
    let ahead = written().fold(0, |all: LogSet, log| all | 1 << log) & !supporters;
    let branches = members(ahead).filter(|&log| {
        let node = &tree.logs[log];
        ahead & node.extensions == 1 << log && ahead & pinned & node.prefixes == 0
    });
    branches.count() + written().filter(|log| (ahead & pinned) >> log & 1 == 1).count()
}

/// Returns whether too many nodes are ahead of `supporters` and none can be cut back.
///
/// This is the first case of the argument in [`fates`](crate::fates()): every leader is ahead too,
/// and all logs that are ahead have the same stem.
fn stay_ahead(tree: &Tree, logs: &[LogSet], ahead: LogSet, supporters: LogSet) -> bool {
    logs.iter().filter(|&logs| logs & supporters != 0).count() < tree.majority && {
        let prefixes = members(ahead).fold(0, |all, log| all | tree.logs[log].prefixes);
        members(prefixes & supporters).all(|stem| ahead & !tree.logs[stem].extensions == 0)
    }
}
