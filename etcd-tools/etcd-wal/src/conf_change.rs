//! Decodes membership changes, and determines which of them etcd rejects.
//!
//! etcd validates a change only when it applies it (`ValidateConfigurationChange`), so a rejected
//! change stays in the log but has no effect.
use crate::defect::Defect;
use crate::entry::{MemberName, json_name_field};
use raft_core::raftpb::{ConfChange, ConfChangeType};
use raft_core::{ConfState, Index, NodeId};

/// The default of `--max-learners`, which is fixed in etcd 3.4.
const DEFAULT_MAX_LEARNERS: usize = 1;

/// The peer URLs of the members, with one element per URL.
pub(crate) type PeerUrls = Vec<(NodeId, String)>;

/// What applying a membership change does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Outcome {
    Accepted,
    Rejected,
    /// Rejected unless `--max-learners` was raised, which the files do not record.
    OverLearnerLimit,
}

/// A membership change in a log.
#[derive(Clone, Debug)]
pub(crate) struct MembershipChange {
    pub index: Index,
    pub change_type: ConfChangeType,
    pub member_id: NodeId,
    pub outcome: Outcome,
    /// Whether the change has a request ID. Only those that add the initial members and those that
    /// `--force-new-cluster` writes have none.
    pub is_requested: bool,
    pub is_promotion: bool,
    peer_urls: Vec<String>,
}

impl MembershipChange {
    /// Decodes the entry at `index`. Also returns the member's name if the change includes it.
    pub(crate) fn decode(index: Index, data: &[u8]) -> Result<(Self, Option<MemberName>), Defect> {
        let change = ConfChange::decode(data);
        let change = change.map_err(|error| Defect::InvalidConfChange(error.to_string()))?;
        let context = String::from_utf8_lossy(change.context.as_slice());
        let name = json_name_field(&context).map(|name| (change.node_id, name));
        let change = Self {
            index,
            change_type: change.change_type,
            member_id: change.node_id,
            outcome: Outcome::Accepted,
            is_requested: change.id.is_some_and(|id| id != 0),
            is_promotion: context.contains("\"isPromote\":true"),
            peer_urls: json_peer_urls(&context),
        };
        Ok((change, name))
    }

    /// Describes the change. `name` is the name of the member that it concerns.
    pub(crate) fn describe(&self, name: &str) -> String {
        let operation = match self.change_type {
            ConfChangeType::ConfChangeAddNode => "add voter",
            ConfChangeType::ConfChangeAddLearnerNode => "add learner",
            ConfChangeType::ConfChangeRemoveNode => "remove",
            ConfChangeType::ConfChangeUpdateNode => "update",
        };
        let outcome = match self.outcome {
            Outcome::Accepted => "",
            Outcome::Rejected => " (rejected)",
            Outcome::OverLearnerLimit => " (probably rejected)",
        };
        format!("{operation} {name}{outcome}")
    }

    pub(crate) fn is_addition(&self) -> bool {
        matches!(
            self.change_type,
            ConfChangeType::ConfChangeAddNode | ConfChangeType::ConfChangeAddLearnerNode
        )
    }

    /// Returns the outcome of the change, given the membership and the peer URLs before it.
    pub(crate) fn validate(&self, config: Option<&ConfState>, urls: &PeerUrls) -> Outcome {
        let id = self.member_id;
        let is_taken =
            |(owner, url): &(NodeId, String)| *owner != id && self.peer_urls.contains(url);
        if !self.is_promotion && urls.iter().any(is_taken) {
            return Outcome::Rejected;
        }
        let Some(config) = config else {
            return Outcome::Accepted;
        };
        let (is_voter, is_learner) = (config.voters.contains(&id), config.learners.contains(&id));
        let is_valid = if self.is_promotion {
            is_learner
        } else {
            self.is_addition() != (is_voter || is_learner)
        };
        if !is_valid {
            Outcome::Rejected
        } else if self.change_type == ConfChangeType::ConfChangeAddLearnerNode
            && config.learners.len() >= DEFAULT_MAX_LEARNERS
        {
            Outcome::OverLearnerLimit
        } else {
            Outcome::Accepted
        }
    }

    /// Updates the voters and learners, unless the change is rejected.
    pub(crate) fn apply(&self, config: &mut ConfState) {
        if self.outcome != Outcome::Accepted
            || self.change_type == ConfChangeType::ConfChangeUpdateNode
        {
            return;
        }
        config.voters.retain(|id| *id != self.member_id);
        config.learners.retain(|id| *id != self.member_id);
        match self.change_type {
            ConfChangeType::ConfChangeAddNode => config.voters.push(self.member_id),
            ConfChangeType::ConfChangeAddLearnerNode => config.learners.push(self.member_id),
            ConfChangeType::ConfChangeRemoveNode | ConfChangeType::ConfChangeUpdateNode => {}
        }
    }

    /// Updates the peer URLs, unless the change is rejected.
    pub(crate) fn apply_urls(&self, urls: &mut PeerUrls) {
        if self.outcome == Outcome::Accepted && !self.is_promotion {
            urls.retain(|(owner, _)| *owner != self.member_id);
            let added = self.peer_urls.iter();
            urls.extend(added.map(|url| (self.member_id, url.clone())));
        }
    }
}

/// Returns the strings of the first `peerURLs` array in `json`.
pub(crate) fn json_peer_urls(json: &str) -> Vec<String> {
    let (_, rest) = json.split_once("\"peerURLs\":[\"").unwrap_or_default();
    // An IPv6 address contains a bracket, so the array ends at a bracket after a quote.
    let (urls, _) = rest.split_once("\"]").unwrap_or_default();
    let urls = urls.split("\",\"").filter(|url| !url.is_empty());
    urls.map(str::to_owned).collect()
}

/// Returns whether `id` is a voter or a learner.
pub(crate) fn is_member(config: &ConfState, id: NodeId) -> bool {
    config.voters.contains(&id) || config.learners.contains(&id)
}
