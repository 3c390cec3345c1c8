//! Tracks the active configuration, the votes, and the leader's view of each follower (etcd's
//! `tracker` package).

use crate::quorum::{JointConfig, VoteResult};
use crate::raftpb::ConfState;
use crate::rules::Rules;
use crate::types::NodeId;
use std::collections::BTreeMap;

mod config;
mod decisions;
mod inflights;
mod map;
mod progress;
mod state;

pub use config::TrackerConfig;
pub use inflights::{Inflight, Inflights};
pub use map::ProgressMap;
pub use progress::{Progress, ProgressSummary};
pub use state::ProgressState;

/// The active configuration, the progress of its members and the votes of the current election
/// (etcd `ProgressTracker`).
#[derive(Clone, Debug, PartialEq)]
pub struct ProgressTracker {
    pub(crate) config: TrackerConfig,
    pub(crate) progress: ProgressMap,
    pub(crate) votes: BTreeMap<NodeId, bool>,
    /// The further voters whose quorum the current election needs.
    pub(crate) implied_voters: Option<JointConfig>,
    pub(crate) max_inflight: usize,
    pub(crate) max_inflight_bytes: u64,
    /// The enabled safety rules, some of which determine what counts as a quorum.
    pub(crate) rules: Rules,
}

impl ProgressTracker {
    /// Creates a tracker with an empty configuration. The arguments limit each member's
    /// [`Inflights`] by message count and by payload bytes, where 0 bytes means no limit.
    pub fn new(max_inflight: usize, max_inflight_bytes: u64) -> Self {
        Self {
            config: TrackerConfig::default(),
            progress: ProgressMap::default(),
            votes: BTreeMap::new(),
            implied_voters: None,
            max_inflight,
            max_inflight_bytes,
            rules: Rules::default(),
        }
    }

    /// Returns the active configuration.
    pub fn config(&self) -> &TrackerConfig {
        &self.config
    }

    /// Returns the `Progress` of every member. Only a leader maintains the indexes and states;
    /// other nodes maintain just the set of members and their learner flags.
    pub fn progress(&self) -> &ProgressMap {
        &self.progress
    }

    /// Replaces the configuration and the `Progress` map with the result of a
    /// [`Changer`](crate::confchange::Changer).
    pub fn set_config(&mut self, config: TrackerConfig, progress: ProgressMap) {
        self.config = config;
        self.progress = progress;
    }

    /// Returns the responses in the current election, by voter. True means that the vote was
    /// granted.
    pub fn votes(&self) -> &BTreeMap<NodeId, bool> {
        &self.votes
    }

    /// Returns the voters that uncommitted membership changes imply, if the current election also
    /// needs a quorum of those. See [`Fix::OneUnappliedChange`](crate::Fix::OneUnappliedChange).
    pub fn implied_voters(&self) -> Option<&JointConfig> {
        self.implied_voters.as_ref()
    }

    /// Returns the nodes whose votes the current election counts, in ascending order.
    pub fn electorate(&self) -> Vec<NodeId> {
        let mut voters = self.config.voters.ids();
        if let Some(implied) = &self.implied_voters {
            voters = voters.iter().chain(implied.ids().iter()).collect();
        }
        voters.iter().collect()
    }

    /// Returns the active configuration in the form that snapshots store (etcd `ConfState`).
    #[inline] // The simulator calls this often, and is optimized in builds where this crate is not.
    pub fn conf_state(&self) -> ConfState {
        ConfState {
            voters: self.config.voters.incoming.iter().collect(),
            voters_outgoing: self.config.voters.outgoing.iter().collect(),
            learners: self.config.learners.iter().copied().collect(),
            learners_next: self.config.learners_next.iter().copied().collect(),
            auto_leave: self.config.auto_leave,
        }
    }

    /// Returns whether the configuration has exactly one voter and is not joint (etcd
    /// `IsSingleton`).
    pub fn is_singleton(&self) -> bool {
        self.config.voters.incoming.len() == 1 && !self.config.voters.is_joint()
    }

    /// Returns whether `id` is a voter in either half of the configuration (etcd `IsVoter`).
    pub(crate) fn is_voter(&self, id: NodeId) -> bool {
        self.config.voters.contains(id)
    }

    /// Returns the voters of both halves in ascending order (etcd `VoterNodes`).
    pub fn voter_nodes(&self) -> Vec<NodeId> {
        self.config.voters.ids().iter().collect()
    }

    /// Counts the granted and rejected votes of the voters, and returns them with the election's
    /// outcome so far (etcd `TallyVotes`).
    #[cfg_attr(feature = "calls", traced(etcd = TallyVotes))]
    pub fn tally_votes(&self) -> Tally {
        let (mut granted, mut rejected) = (0, 0);
        for (id, pr) in self.progress.iter() {
            if pr.is_learner {
                continue;
            }
            match self.votes.get(&id) {
                Some(true) => granted += 1,
                Some(false) => rejected += 1,
                None => {}
            }
        }
        let result = self.vote_result(&self.votes);
        Tally {
            granted,
            rejected,
            result,
        }
    }

    /// Returns the `Progress` of `id`, which the caller knows to be a member.
    pub(crate) fn progress_mut(&mut self, id: NodeId) -> &mut Progress {
        self.progress.get_mut(id).expect("the node is a member")
    }

    /// Returns an empty window with the configured limits.
    pub(crate) fn new_inflights(&self) -> Inflights {
        Inflights::new(self.max_inflight, self.max_inflight_bytes)
    }

    pub(crate) fn reset_votes(&mut self) {
        self.votes.clear();
        self.implied_voters = None;
    }

    /// Records a vote response. Only a node's first response counts (etcd `RecordVote`).
    pub(crate) fn record_vote(&mut self, id: NodeId, granted: bool) {
        self.votes.entry(id).or_insert(granted);
    }
}

/// The votes in an election so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tally {
    /// Number of voters that granted their vote.
    pub granted: usize,
    /// Number of voters that rejected the request.
    pub rejected: usize,
    /// The outcome that follows from these votes.
    pub result: VoteResult,
}
