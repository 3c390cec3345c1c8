//! Finds long periods in which a cluster commits nothing. The invariants hold trivially in such a
//! period, so they say little about the implementation.
use super::state::State;
use raft_core::{Index, StateType};

/// The shortest period without a commit that is reported. It spans many election timeouts.
const STALL_MS: u64 = 5_000;

/// Whether the cluster in a trace kept committing entries.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Liveness {
    /// No entry was committed in the whole trace.
    #[default]
    NothingCommitted,
    /// Nothing was committed for a long time, during which there was no leader or the leader had
    /// uncommitted entries. The fields describe the longest such period.
    Stalled {
        /// The line at which the period starts.
        first_line: usize,
        /// The line at which the period ends.
        last_line: usize,
        /// The length of the period. In a trace without times, each step takes
        /// [`STEP_MS`](super::STEP_MS).
        ms: u64,
    },
    /// Entries were committed without a long stall.
    Live,
}

/// Follows the commit index through the steps of a trace.
#[derive(Debug, Default)]
pub(super) struct LivenessWatch {
    /// The highest commit index of the current run.
    committed: Index,
    /// The line and the time at which the cluster began to wait for a leader or a commit.
    waiting_since: Option<(usize, u64)>,
    has_committed: bool,
    longest_ms: u64,
    longest_lines: (usize, usize),
}

impl LivenessWatch {
    /// Starts to watch a run from its initial state.
    pub(super) fn start_run(&mut self, state: &State) {
        self.committed = highest_commit(state);
        self.waiting_since = None;
    }

    /// Takes note of the state after the step that ends at `line`.
    pub(super) fn observe(&mut self, state: &State, line: usize) {
        if let Some((first_line, since_ms)) = self.waiting_since
            && state.now_ms - since_ms > self.longest_ms
        {
            self.longest_ms = state.now_ms - since_ms;
            self.longest_lines = (first_line, line);
        }
        let committed = highest_commit(state);
        if committed > self.committed {
            (self.committed, self.has_committed) = (committed, true);
            self.waiting_since = None;
        }
        let nodes = state.nodes.values();
        let leaders = nodes.filter(|node| node.role == StateType::Leader);
        let leader = leaders.max_by_key(|node| node.term);
        if leader.is_some_and(|leader| leader.log.last() <= self.committed) {
            self.waiting_since = None;
        } else {
            self.waiting_since.get_or_insert((line, state.now_ms));
        }
    }

    pub(super) fn result(&self) -> Liveness {
        let (first_line, last_line) = self.longest_lines;
        match self.longest_ms {
            _ if !self.has_committed => Liveness::NothingCommitted,
            ..STALL_MS => Liveness::Live,
            ms => Liveness::Stalled { first_line, last_line, ms },
        }
    }
}

fn highest_commit(state: &State) -> Index {
    let commits = state.nodes.values().map(|node| node.committed);
    commits.max().unwrap_or(0)
}
