//! What the Backoff diagram compares.
use raft_core::NodeId;
use std::rc::Rc;
use what_if::strategies::BackoffComparison;

#[derive(Clone)]
pub struct BackoffChoices {
    pub shown: Result<ShownBackoff, NoBackoff>,
    /// The followers that the user can choose from.
    pub followers: Vec<Follower>,
    /// The follower whose button is pressed.
    pub chosen: Option<NodeId>,
}

/// A backoff up to one probe of each strategy.
#[derive(Clone)]
pub struct ShownBackoff {
    pub comparison: Rc<BackoffComparison>,
    /// The number of the last probe that is shown, from 1.
    pub probe: usize,
}

impl ShownBackoff {
    pub fn is_at_end(&self) -> bool {
        self.probe == self.comparison.probe_count()
    }
}

/// Why the diagram has no backoff.
#[derive(Clone)]
pub struct NoBackoff {
    pub reason: String,
    /// Whether to offer *Cause a rejection*.
    pub offers_rejection: bool,
}

#[derive(Clone)]
pub struct Follower {
    pub node: NodeId,
    /// The follower's letter in Figure 7 of the paper.
    pub letter: Option<char>,
}
