//! What can become of each entry. This needs no search; [`fates`] gives the argument.

use crate::{
    EntryFate, EntryOutlook, History, Index, MAX_NODES, Puzzle, Round, Term, model::rank,
    reach::malformed,
};

/// No history of this module has more rounds: at most three per node, and the last election.
const MAX_ROUNDS: Term = 3 * MAX_NODES as Term + 1;

/// Returns the fate of each distinct entry, sorted by index and then by term.
///
/// # Why the answer is exact
///
/// **Which leaders matter.** The first leader that has an entry cannot have received it, so its log
/// is still the one in the puzzle. The first leader that lacks the entry either also has its
/// original log, or has received a prefix that ends before the entry. In the second case all
/// earlier leaders had the entry, so the best they can do is to send everything before the entry to
/// every node, which takes one round. It remains to decide which nodes can ever win with their
/// original logs.
///
/// **Which nodes can win.** Call a log *ahead* if it is more up to date than the candidate's, and
/// call its longest prefix that is not ahead its *stem*. Until the candidate has a majority, every
/// leader is ahead. A leader gains a vote for the candidate only by sending part of its stem to a
/// node that lacks that part. Appending does not change a stem, and a received log that is ahead
/// has the sender's stem. The most up-to-date node can always win, so there are two cases:
///
/// 1. Every node that is ahead and can ever win has the same stem as that node. Then all leaders
///    have this stem, a node that is ahead and contains it stays ahead, and one round gains all the
///    other votes.
/// 2. A node with a different stem can win. Then both win once and append an entry, after which
///    each can win again at will. One of the two lacks the other's stem. It sends its log to the
///    nodes that are ahead, and the other cuts them back to its stem, so the candidate wins.
///
/// The second case asks the same question about a more up-to-date node, so the recursion ends.
pub fn fates(puzzle: &Puzzle) -> Vec<EntryOutlook> {
    let is_solvable = puzzle.is_within_limits()
        && puzzle.highest_term() <= Term::MAX - MAX_ROUNDS
        && malformed(puzzle).is_none();
    let future = is_solvable.then(|| Future::new(puzzle));
    let outlook = |path: &[Term]| {
        let (term, index) = rank(path);
        let committed = future.as_ref().and_then(|future| future.commit(path));
        let overwritten = future.as_ref().and_then(|future| future.overwrite(path));
        let fate = match (&committed, &overwritten) {
            (Some(_), Some(_)) => EntryFate::Undecided,
            (Some(_), None) => EntryFate::Safe,
            (None, Some(_)) => EntryFate::Lost,
            (None, None) => EntryFate::Unknown,
        };
        EntryOutlook { index, term, fate, committed, overwritten }
    };
    entries(puzzle).into_iter().map(outlook).collect()
}

/// Returns each distinct entry as the log up to it, sorted by index and then by term.
pub(crate) fn entries(puzzle: &Puzzle) -> Vec<&[Term]> {
    let mut entries = Vec::new();
    for node in &puzzle.nodes {
        entries.extend((1..=node.log.len()).map(|index| &node.log[..index]));
    }
    entries.sort_unstable_by_key(|path| (path.len(), path.last()));
    entries.dedup_by_key(|path| rank(path));
    entries
}

/// A history from the puzzle's logs, and the logs after it.
#[derive(Clone)]
struct Run {
    logs: Vec<Vec<Term>>,
    term: Term,
    rounds: Vec<Round>,
}

impl Run {
    fn voters(&self, candidate: usize) -> Vec<usize> {
        let grants = |&node: &usize| rank(&self.logs[node]) <= rank(&self.logs[candidate]);
        (0..self.logs.len()).filter(grants).collect()
    }

    fn can_win(&self, candidate: usize) -> bool {
        self.voters(candidate).len() > self.logs.len() / 2
    }

    /// Adds a round in which `leader` sends its first `length` entries to the `receivers`.
    fn lead(&mut self, leader: usize, appended: usize, length: Index, receivers: &[usize]) {
        debug_assert!(self.can_win(leader));
        let mut received = vec![0; self.logs.len()];
        for &node in receivers.iter().filter(|&&node| node != leader) {
            let prefix = self.logs[leader].get(..length);
            if !prefix.is_some_and(|prefix| self.logs[node].starts_with(prefix)) {
                received[node] = length;
            }
        }
        self.term += 1;
        let round =
            Round { term: self.term, leader, voters: self.voters(leader), appended, received };
        round.apply(&mut self.logs);
        self.rounds.push(round);
    }

    /// Returns the nodes whose logs are more up to date than the candidate's.
    fn ahead(&self, candidate: usize) -> Vec<usize> {
        let denies = |&node: &usize| rank(&self.logs[node]) > rank(&self.logs[candidate]);
        (0..self.logs.len()).filter(denies).collect()
    }

    /// Returns the longest prefix of a node's log that is not ahead of the candidate's log.
    fn stem(&self, node: usize, candidate: usize) -> &[Term] {
        let mut stem = &self.logs[node][..];
        while rank(stem) > rank(&self.logs[candidate]) {
            stem = &stem[..stem.len() - 1];
        }
        stem
    }

    /// Returns this run with a round in which `leader` sends its stem to the nodes that are ahead.
    fn cut_back(mut self, leader: usize, candidate: usize) -> Self {
        let length = self.stem(leader, candidate).len();
        self.lead(leader, 0, length, &self.ahead(candidate));
        self
    }

    /// Ends with a round in which `leader` appends an entry and replicates its whole log.
    fn finish(mut self, leader: usize) -> History {
        let everyone: Vec<usize> = (0..self.logs.len()).collect();
        self.lead(leader, 1, self.logs[leader].len() + 1, &everyone);
        History { rounds: self.rounds }
    }
}

/// The nodes that can ever win with their original logs.
struct Future {
    start: Run,
    /// Each such node with a run after which it can win, the most up-to-date node first. A run
    /// changes only logs that are ahead of that node's, and only such nodes lead in it.
    winners: Vec<(usize, Run)>,
}

impl Future {
    fn new(puzzle: &Puzzle) -> Self {
        let logs = puzzle.nodes.iter().map(|node| node.log.clone()).collect();
        let start = Run { logs, term: puzzle.highest_term(), rounds: Vec::new() };
        let mut future = Self { start, winners: Vec::new() };
        let count = puzzle.nodes.len();
        for nodes_ahead in 0..count {
            for node in 0..count {
                if future.start.ahead(node).len() == nodes_ahead
                    && let Some(run) = future.prepare(node)
                {
                    future.winners.push((node, run));
                }
            }
        }
        future
    }

    /// Returns a run after which `candidate` can win, given the winners that are ahead of it.
    fn prepare(&self, candidate: usize) -> Option<Run> {
        let start = &self.start;
        if start.can_win(candidate) {
            return Some(start.clone());
        }
        let ahead = start.ahead(candidate);
        let leaders = || self.winners.iter().filter(|(node, _)| ahead.contains(node));
        let direct = leaders()
            .map(|(leader, run)| run.clone().cut_back(*leader, candidate))
            .filter(|run| run.can_win(candidate))
            .min_by_key(|run| run.rounds.len());
        if direct.is_some() {
            return direct;
        }
        let &(top, _) = leaders().next()?;
        let stem = start.stem(top, candidate);
        let (rival, run) = leaders().find(|(node, _)| start.stem(*node, candidate) != stem)?;
        Some(alternate(run.clone(), top, *rival, candidate))
    }

    /// Returns the shortest known history that ends with a leader whose original log is `wanted`.
    fn elect(&self, wanted: impl Fn(&[Term]) -> bool) -> Option<History> {
        let winners = self.winners.iter().filter(|(node, _)| wanted(&self.start.logs[*node]));
        let (leader, run) = winners.min_by_key(|(_, run)| run.rounds.len())?;
        Some(run.clone().finish(*leader))
    }

    /// Returns a history that commits the last entry of `path`.
    fn commit(&self, path: &[Term]) -> Option<History> {
        self.elect(|log| log.starts_with(path))
    }

    /// Returns a history that removes the last entry of `path` from every log.
    fn overwrite(&self, path: &[Term]) -> Option<History> {
        self.elect(|log| !log.starts_with(path)).or_else(|| {
            let before = &path[..path.len() - 1];
            let mut run = self.start.clone();
            let everyone: Vec<usize> = (0..run.logs.len()).collect();
            run.lead(self.winners.first()?.0, 0, before.len(), &everyone);
            let leader = run.logs.iter().position(|log| log == before)?;
            run.can_win(leader).then(|| run.finish(leader))
        })
    }
}

/// Continues a run after which `rival` can win, until at most one node is ahead of `candidate`.
///
/// `rival` is the most up-to-date winner whose stem differs from that of `top`, so every leader in
/// the run so far has the stem of `top`.
fn alternate(mut run: Run, top: usize, rival: usize, candidate: usize) -> Run {
    // The last leader does not vote for the rival anyway, so a new entry costs nothing and lets it
    // win again.
    let mut first = top;
    if let Some(round) = run.rounds.last_mut() {
        first = round.leader;
        round.appended += 1;
        run.logs[first].push(round.term);
    }
    let mut others = run.ahead(candidate);
    others.retain(|&node| node != first && node != rival);
    if run.logs[first].starts_with(run.stem(rival, candidate)) {
        run.lead(rival, 1, run.logs[rival].len(), &others);
        run.cut_back(first, candidate)
    } else {
        run.lead(rival, 1, 0, &[]);
        run.lead(first, 0, run.logs[first].len(), &others);
        run.cut_back(rival, candidate)
    }
}
