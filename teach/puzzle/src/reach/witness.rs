//! Turns a path of the search into a history, and replays it against the rules of the model.

use super::{
    search::State,
    tree::{EMPTY, Goal, LogId, LogSet, Tree, members},
};
use crate::{History, Index, Puzzle, Round, Term, model::rank};

/// Returns the history of a path, unless the path relies on how hidden entries were merged.
pub(super) fn history(puzzle: &Puzzle, tree: &Tree, path: &[State]) -> Option<History> {
    let mut logs = vec![Vec::new(); puzzle.nodes.len()];
    let mut rounds = Vec::new();
    for (state, sent) in path[1..].iter().zip(sent_prefixes(tree, path)?) {
        let step = state.step;
        let candidate = &logs[step.leader];
        let voters: Vec<usize> = members(step.voters.into()).collect();
        if voters.len() < tree.majority
            || voters.iter().any(|&node| rank(&logs[node]) > rank(candidate))
        {
            return None;
        }
        let target = &tree.logs[step.log];
        let mut appended = target.visible.len().saturating_sub(candidate.len());
        appended += usize::from(target.is_hidden && step.log != step.elected_with);
        let mut source = candidate.clone();
        source.resize(source.len() + appended, step.term);
        let mut received = Vec::new();
        for (node, prefix) in sent.into_iter().enumerate() {
            let required = tree.logs[step.required(tree, node)].visible.len();
            received.push(length(tree, prefix, &source)?.max(required));
        }
        received[step.leader] = 0;
        let round = Round { term: step.term, leader: step.leader, voters, appended, received };
        round.apply(&mut logs);
        rounds.push(round);
    }
    let mut nodes = puzzle.nodes.iter().zip(&tree.goals).zip(&logs);
    let is_exact = nodes.all(|((node, goal), log)| goal.is_unknown || node.log == *log);
    is_exact.then_some(History { rounds })
}

/// Walks back from the puzzle's logs, and returns the prefix that each node receives in each round.
fn sent_prefixes(tree: &Tree, path: &[State]) -> Option<Vec<Vec<LogId>>> {
    let last_log = |(goal, possible): (&Goal, LogSet)| {
        if goal.is_unknown {
            // The least up-to-date log rules out the fewest elections.
            members(possible).next()
        } else {
            Some(goal.written[tree.terms.len()])
        }
    };
    let nodes = tree.goals.iter().zip(path.last()?.logs);
    let mut logs: Vec<LogId> = nodes.map(last_log).collect::<Option<_>>()?;
    let mut rounds = Vec::new();
    for pair in path.windows(2).rev() {
        let step = pair[1].step;
        let mut sent = vec![EMPTY; logs.len()];
        for (node, log) in logs.iter_mut().enumerate() {
            let mut earlier = pair[0].logs[node];
            if step.voters >> node & 1 == 1 {
                earlier &= tree.logs[step.elected_with].supporters;
            }
            if node == step.leader {
                *log = step.elected_with;
            } else if earlier >> *log & 1 == 0 {
                sent[node] = *log;
                // Entries are sent as early as possible, as they are in a healthy cluster.
                let replaced = earlier & !tree.logs[*log].extensions;
                let continued = members(replaced & tree.logs[*log].prefixes).last();
                *log = continued.or(members(replaced).next())?;
            }
        }
        rounds.insert(0, sent);
    }
    Some(rounds)
}

/// Returns the length of `prefix` within the leader's log `source`, if it is there.
fn length(tree: &Tree, prefix: LogId, source: &[Term]) -> Option<Index> {
    let prefix = &tree.logs[prefix];
    let visible = prefix.visible.len();
    if !prefix.is_hidden {
        return source.starts_with(prefix.visible).then_some(visible);
    }
    let level = |term: Term| tree.terms.partition_point(|visible| visible.term <= term);
    (visible + 1..=source.len()).find(|length| level(source[length - 1]) == prefix.level)
}
