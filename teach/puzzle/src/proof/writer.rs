//! Writes the elections of a history, and tracks the state that the simulator will have.

use super::MAX_TIMEOUTS;
use super::script::{Script, names};
use crate::{History, Index, Puzzle, Round, Term};

/// The simulator's default election timeout, in ticks.
const ELECTION_TICKS: usize = 10;

/// A script, and the state of each node after its last command.
pub(super) struct Writer<'a> {
    pub(super) puzzle: &'a Puzzle,
    pub(super) script: Script,
    pub(super) logs: Vec<Vec<Term>>,
    pub(super) nodes: Vec<NodeState>,
    timeouts: Term,
}

/// The state of a node apart from its log.
#[derive(Clone, Default)]
pub(super) struct NodeState {
    pub(super) term: Term,
    pub(super) role: Role,
    /// The stated commit index, until the node has learned it.
    pub(super) awaited_commit: Option<Index>,
    /// Whether the node's commit index might be above 0.
    pub(super) might_have_committed: bool,
}

#[derive(Clone, Copy, Default)]
pub(super) enum Role {
    #[default]
    Follower,
    Leader,
    /// A leader that learned its stated commit index in this term and has ticked this often. It
    /// must not crash, because a new commit index is not fsynced.
    CommittingLeader {
        ticks: usize,
    },
}

impl<'a> Writer<'a> {
    /// Starts from empty logs.
    pub(super) fn empty(puzzle: &'a Puzzle, script: Script) -> Self {
        let nodes = puzzle.nodes.iter().map(|node| NodeState {
            awaited_commit: node.commit.filter(|&index| index > 0),
            ..NodeState::default()
        });
        Self {
            puzzle,
            script,
            logs: vec![Vec::new(); puzzle.nodes.len()],
            nodes: nodes.collect(),
            timeouts: 0,
        }
    }

    /// Starts from the puzzle's logs, which `script` has put on the disks.
    pub(super) fn restarted(puzzle: &'a Puzzle, script: Script) -> Self {
        let nodes = puzzle.nodes.iter().map(|node| NodeState {
            term: node.term.unwrap_or(puzzle.highest_term()),
            ..NodeState::default()
        });
        Self {
            puzzle,
            script,
            logs: puzzle.nodes.iter().map(|node| node.log.clone()).collect(),
            nodes: nodes.collect(),
            timeouts: 0,
        }
    }

    /// Writes every round. Returns `None` if that takes too many timeouts.
    pub(super) fn play(&mut self, history: &History) -> Option<()> {
        for round in &history.rounds {
            self.elect(round, &[])?;
            self.replicate(round);
        }
        Some(())
    }

    /// Writes the election of a round. The `opponents` receive the request too, and deny it.
    pub(super) fn elect(&mut self, round: &Round, opponents: &[usize]) -> Option<()> {
        let (leader, term, id) = (round.leader, round.term, round.leader + 1);
        self.raise_term(leader, term - 1)?;
        self.step_down(leader);
        let (name, voters) = (names(&[leader], ""), &round.voters);
        let mut english =
            format!("{name} wins the election of term {term}. Votes: {}.", names(voters, ", "));
        let mut chinese =
            format!("{name} 赢得任期 {term} 的选举。投票者：{}。", names(voters, "、"));
        if !opponents.is_empty() {
            let list = names(opponents, ", ");
            english += &format!(" Denied because of a more up-to-date log: {list}.");
            chinese += &format!("因日志更新而拒绝投票：{}。", names(opponents, "、"));
        }
        self.script.caption(&english, &chinese);
        self.script.line(&format!("campaign {id}"));
        self.script.stabilize(&[leader]);
        let mut asked = [voters, opponents].concat();
        asked.retain(|&node| node != leader);
        if !asked.is_empty() {
            self.script.exchange(leader, &asked);
        }
        if asked.len() + 1 < self.nodes.len() {
            self.script.line("drop type=MsgVote");
        }
        self.script.line(&format!("expect leader == {id} && term({id}) == {term}"));
        for node in asked {
            self.follow(node, term);
        }
        self.nodes[leader].term = term;
        self.nodes[leader].role = Role::Leader;
        Some(())
    }

    /// Records that a node receives a message of `term`.
    pub(super) fn follow(&mut self, node: usize, term: Term) {
        self.nodes[node].term = term;
        self.nodes[node].role = Role::Follower;
    }

    /// Raises the term of each node to its stated term.
    pub(super) fn reach_stated_terms(&mut self) -> Option<()> {
        for (position, node) in self.puzzle.nodes.iter().enumerate() {
            self.raise_term(position, node.term.unwrap_or(0))?;
        }
        Some(())
    }

    /// Writes the expectations that the nodes are as the puzzle states.
    pub(super) fn expect_puzzle(&mut self) {
        let mut english = "These are the given logs.".to_owned();
        let mut chinese = "这就是给定的日志。".to_owned();
        let mut lines = Vec::new();
        for ((id, node), state) in (1..).zip(&self.puzzle.nodes).zip(&self.nodes) {
            let mut line = format!("expect last({id}) == {}", node.log.len());
            for (index, term) in (1..).zip(&node.log) {
                line += &format!(" && term-at({id},{index}) == {term}");
            }
            if let Some(term) = node.term {
                line += &format!(" && term({id}) == {term}");
            }
            if let Some(index) = state.awaited_commit {
                english += &format!(
                    " Entry {index} is committed, but the commit index of n{id} can be lower in \
                     this run."
                );
                chinese +=
                    &format!("条目 {index} 已提交，但在这次运行中 n{id} 的提交索引可能更低。");
            } else if let Some(index) = node.commit {
                line += &format!(" && committed({id}) >= {index}");
            }
            lines.push(line);
        }
        self.script.caption(&english, &chinese);
        self.script.line(&lines.join("\n"));
    }

    /// Lets a node time out, cut off from the others, until it is in `term`.
    fn raise_term(&mut self, node: usize, term: Term) -> Option<()> {
        let timeouts = term.saturating_sub(self.nodes[node].term);
        if timeouts == 0 {
            return Some(());
        }
        self.timeouts = self.timeouts.saturating_add(timeouts);
        if self.timeouts > MAX_TIMEOUTS {
            return None;
        }
        self.step_down(node);
        let id = node + 1;
        self.script.caption(
            &format!("n{id} times out until it is in term {term}. No other node hears from it."),
            &format!("n{id} 不断超时，直到进入任期 {term}。其他节点都没有收到它的消息。"),
        );
        self.script.line(&format!("isolate {id}"));
        self.script.line(&match timeouts {
            1 => format!("campaign {id}"),
            _ => format!("repeat {timeouts} campaign {id}"),
        });
        self.script.stabilize(&[node]);
        self.script.line("heal");
        self.nodes[node].term = term;
        if self.puzzle.majority() == 1 {
            self.nodes[node].role = Role::Leader;
        }
        Some(())
    }

    /// Makes a leader a follower in the same term, because a leader never starts an election.
    fn step_down(&mut self, node: usize) {
        let id = node + 1;
        match std::mem::take(&mut self.nodes[node].role) {
            Role::Follower => {}
            Role::CommittingLeader { ticks } if self.puzzle.majority() > 1 => {
                self.script.caption(
                    &format!("n{id} no longer hears from a majority, so it steps down."),
                    &format!("n{id} 收不到多数派的消息，于是退位。"),
                );
                // The first check still counts the acknowledgements of this term.
                let ticks = 2 * ELECTION_TICKS - ticks;
                self.script.line(&format!(
                    "isolate {id}\nset checkquorum=true\ntick {id} {ticks}\nstabilize {id}\n\
                     set checkquorum=false\nheal"
                ));
            }
            role => {
                self.script.caption(
                    &format!("n{id} crashes and restarts as a follower."),
                    &format!("n{id} 崩溃，重启后成为跟随者。"),
                );
                self.script.line(&format!("crash {id}\nrestart {id}"));
                if matches!(role, Role::CommittingLeader { .. }) {
                    self.nodes[node].awaited_commit = self.puzzle.nodes[node].commit;
                }
            }
        }
    }
}
