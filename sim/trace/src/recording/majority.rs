//! Checks that each leader and each commit has a majority.
//!
//! A trace can be one node's file, or the merged files of machines whose clocks differ. So every
//! sign of a vote or a replica counts, on either end of a message and anywhere in the run.
use super::node::Node;
use crate::runs::Run;
use crate::{NodeAtStart, Record, RecordKind};
use cluster::MAX_NODES;
use cluster::event::Violation;
use cluster::view::MessageView;
use litemap::LiteMap;
use raft_core::{Index, MessageType, NodeId, StateType, Term};

/// The invariants that are checked in addition to [`CHECKED_INVARIANTS`](super::CHECKED_INVARIANTS)
/// if a trace shows all its voters from the start.
pub const MAJORITY_INVARIANTS: [&str; 2] = [LEADER_HAS_MAJORITY, COMMIT_HAS_MAJORITY];

const LEADER_HAS_MAJORITY: &str = "leader-has-majority";
const COMMIT_HAS_MAJORITY: &str = "commit-has-majority";

/// A value for each node id.
type PerNode<T> = [T; MAX_NODES + 1];

/// The votes and replicas of one run.
#[derive(Debug, Default)]
pub(super) struct Tally {
    voters: usize,
    /// By term and candidate, the nodes that voted for it.
    votes: LiteMap<(Term, NodeId), PerNode<bool>>,
    /// By term, the highest index up to which each node has had the entries of that term.
    replicas: LiteMap<Term, PerNode<Index>>,
}

/// The result of counting the votes of a leader or the replicas of an entry.
pub(super) struct Count {
    pub(super) invariant: &'static str,
    pub(super) violation: Option<Violation>,
}

impl Tally {
    /// Collects the votes and replicas in the `records` of a run. Returns `None` if its voters are
    /// not known. That includes excerpts, because the membership might have changed before them.
    pub(super) fn new(run: &Run, records: &[Record]) -> Option<Self> {
        let is_new = |node: &NodeAtStart| (node.term, node.last) == (0, 0);
        let is_listed = |id| run.nodes.iter().any(|node| node.node == id);
        let keeps_voters = |record: &Record| match &record.what {
            RecordKind::Config { .. } => false,
            RecordKind::Append { entries } => entries.iter().all(|entry| !entry.conf_change),
            RecordKind::Start { .. } => is_listed(record.node),
            _ => true,
        };
        if !run.lists_voters || !run.nodes.iter().all(is_new) || !records.iter().all(keeps_voters) {
            return None;
        }
        let mut tally = Self { voters: run.nodes.len(), ..Self::default() };
        records.iter().for_each(|record| tally.add(record));
        Some(tally)
    }

    fn add(&mut self, record: &Record) {
        let Record { node, term, .. } = *record;
        match &record.what {
            RecordKind::Vote { candidate } => self.add_vote(node, term, *candidate),
            RecordKind::Append { entries } | RecordKind::Start { entries, .. } => {
                for entry in entries {
                    self.add_replica(node, entry.term, entry.index);
                }
            }
            RecordKind::Restore { index, log_term } | RecordKind::Install { index, log_term } => {
                self.add_replica(node, *log_term, *index);
            }
            other => other.message().into_iter().for_each(|it| self.add_message(it)),
        }
    }

    fn add_message(&mut self, message: &MessageView) {
        let MessageView { from, to, term, .. } = *message;
        match message.kind {
            _ if message.reject => {}
            MessageType::MsgVote => self.add_vote(from, term, from),
            MessageType::MsgVoteResp => self.add_vote(from, term, to),
            // The paper's response has no index, so it can acknowledge any entry.
            MessageType::MsgAppResp if message.index == 0 => {
                self.add_replica(from, term, Index::MAX);
            }
            MessageType::MsgAppResp => self.add_replica(from, term, message.index),
            _ => {}
        }
    }

    fn add_vote(&mut self, voter: NodeId, term: Term, candidate: NodeId) {
        self.votes.entry((term, candidate)).or_default()[voter as usize] = true;
    }

    fn add_replica(&mut self, node: NodeId, term: Term, index: Index) {
        let highest = &mut self.replicas.entry(term).or_default()[node as usize];
        *highest = index.max(*highest);
    }

    /// Counts the votes of a new leader or the replicas of an entry that a leader commits. `now` is
    /// the record's node. Returns `None` for any other record, and if the trace lacks the events.
    pub(super) fn count(&self, record: &Record, now: &Node) -> Option<Count> {
        let (node, term, voters) = (record.node, now.term, self.voters);
        // The leader supports itself, whether or not the trace says so.
        let count = |supports: &dyn Fn(usize) -> bool| {
            let ids = 1..=MAX_NODES;
            ids.filter(|id| *id as NodeId == node || supports(*id)).count()
        };
        let (invariant, section, have, subject) = match record.what {
            _ if now.role != StateType::Leader => return None,
            RecordKind::Role { .. } => {
                // Without the candidate's own vote, the trace omits the start of the election.
                let votes = self.votes.get(&(term, node))?;
                let have = votes[node as usize].then(|| count(&|id| votes[id]))?;
                let subject = format!("becomes the leader in term {term} with the votes of");
                (LEADER_HAS_MAJORITY, "5.2", have, subject)
            }
            RecordKind::Commit { index } if now.log.get(index)?.term == term => {
                let replicas = self.replicas.get(&term)?;
                let have = count(&|id| replicas[id] >= index);
                let subject = format!("commits entry {index} of term {term}, which reaches");
                (COMMIT_HAS_MAJORITY, "5.3", have, subject)
            }
            _ => return None,
        };
        let violation = (have <= voters / 2).then(|| Violation {
            invariant,
            section,
            evidence: format!("n{node} {subject} only {have} of {voters} nodes"),
        });
        Some(Count { invariant, violation })
    }
}
