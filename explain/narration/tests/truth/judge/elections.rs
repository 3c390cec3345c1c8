//! Checks for the sentences about a candidate: why it campaigns or cannot, and its votes.

use super::{ASSERTS_NOTHING, Checks, Judge, is_leader};
use crate::oracle::voters;
use cluster::SimulatorVersion;
use cluster::event::{Event, NodeEvent};
use cluster::input::{Input, NodeInput};
use cluster::rule::Rule;
use i18n::keys::*;
use raft_core::confchange::Changer;
use raft_core::{MessageType, NodeId, RaftEvent, StateType};
use std::collections::BTreeSet;

impl Judge<'_> {
    /// Returns whether the node in the argument `name` takes on `role` in `term`.
    pub(super) fn becomes(&self, name: &str, role: StateType) -> bool {
        let (view, named) = (self.node(name), self.number("term"));
        happened!(self, Node(NodeEvent::RoleChanged { node, term, to, .. })
            if (*node, *term, *to) == (view.id, named, role))
            && self.state_confirms((view.role, view.term) == (role, named))
    }

    /// Returns whether `have` is the number of votes that `node` has with the response that it
    /// counts in this step.
    pub(super) fn tallies_votes(&self) -> bool {
        let before = self.before("node");
        let grants = |id| {
            before.votes.contains(&(id, true))
                || self.oracle.delivered_messages().any(|m| m.from == id && !m.reject)
                || id == before.id
        };
        let have = self.number("have");
        // A node's vote for itself counts only once it is persisted, which might be later.
        let granted = voters(&before.config, grants).len() as u64;
        let is_own_vote_pending = !before.votes.contains(&(before.id, true));
        logged!(self, RaftEvent::VoteTally { id, granted, .. }
            if (*id, *granted as u64) == (before.id, have))
            && self.describes_quorum(&self.node("node").config)
            && self.state_confirms(have == granted || is_own_vote_pending && have + 1 == granted)
    }

    /// Returns whether `node` has the role and the granted votes that the sentence counts.
    fn has_votes(&self, role: StateType, response: MessageType) -> bool {
        let node = self.node("node");
        // The report of the Paper view names a candidate whose own vote it counts early.
        let is_early = |id| self.optional_text("unsynced").is_some() && id == node.id;
        let grants = |id| node.votes.contains(&(id, true)) || is_early(id);
        node.role == role && self.counts(&node.config, grants)
            || self.is_batch()
                && self.tallies_votes()
                && self.oracle.delivered_messages().any(|m| m.kind == response)
    }

    /// Returns the votes of each of `nodes`, if no node can win `term` although these reach a
    /// quorum.
    fn split_votes(&self) -> Option<Vec<u64>> {
        let (oracle, term) = (self.oracle, self.number("term"));
        let is_leader_of_term = |event: &Event| {
            matches!(event, Event::Node(NodeEvent::RoleChanged { term: won, to: StateType::Leader, .. })
                if *won == term)
        };
        let ids = self.ids("nodes");
        if ids.len() < 2 || self.happens_soon(is_leader_of_term) {
            return None;
        }
        let votes_of = |id: &NodeId| {
            let node = oracle.node(*id).filter(|it| (it.term, it.vote) == (term, *id))?;
            let has_granted = |voter| match node.role {
                StateType::Candidate => node.votes.contains(&(voter, true)),
                _ => oracle.node(voter).is_some_and(|it| (it.term, it.vote) == (term, *id)),
            };
            let is_short = !is_leader(node) && !oracle.is_quorum(&node.config, has_granted);
            let count = voters(&node.config, has_granted).len() as u64;
            (is_short && oracle.reaches_quorum(node)).then_some(count)
        };
        ids.iter().map(votes_of).collect()
    }

    /// Returns the voters after all but the last uncommitted membership change of `node`, or none
    /// if it has fewer than two.
    fn voters_before_last_change(&self) -> Vec<NodeId> {
        let node = self.node("node");
        let Some((cluster, raft)) =
            self.oracle.lab.cluster().and_then(|it| Some((it, it.raft(node.id)?)))
        else {
            return Vec::new();
        };
        let entries =
            (node.log.committed + 1..=node.log.last).flat_map(|at| cluster.entry(node.id, at));
        let changes = Vec::from_iter(entries.flat_map(|it| it.conf_change().ok().flatten()));
        let config = cluster.config();
        let has_rule =
            config.version >= SimulatorVersion::V6 && config.rules.holds(Rule::OneUnappliedChange);
        if !has_rule || changes.len() < 2 {
            return Vec::new();
        }
        let mut tracker = raft.trk().clone();
        for change in &changes[..changes.len() - 1] {
            if let Ok((config, progress)) =
                (Changer { tracker: &tracker, last_index: 1 }).change(change)
            {
                tracker.set_config(config, progress);
            }
        }
        tracker.voter_nodes()
    }

    fn timed_out(&self) -> bool {
        let timers = self.before("node").timers;
        happened!(self, Node(NodeEvent::Ticked { node }) if *node == self.id("node"))
            && timers.election_elapsed + 1 >= timers.randomized_election_timeout
    }

    /// Returns whether `ballot` is the word for what a message of this type asks for or grants.
    pub(super) fn names_ballot(&self, kind: MessageType) -> bool {
        match self.text("ballot") {
            "vote" => matches!(kind, MessageType::MsgVote | MessageType::MsgVoteResp),
            "pre-vote" => matches!(kind, MessageType::MsgPreVote | MessageType::MsgPreVoteResp),
            _ => false,
        }
    }
}

pub(super) const CHECKS: Checks = &[
    (&[TOLD_STANDS, TOLD_STANDS_HANDED, TOLD_AGAIN], |j| j.becomes("node", StateType::Candidate)),
    (&[TOLD_AGAIN], |j| j.state_confirms(j.before("node").role == StateType::Candidate)),
    (&[TOLD_STANDS_WHY, TOLD_AGAIN_WHY], |j| j.timed_out()),
    (&[TOLD_AGAIN_WHY], |j| j.before("node").term == j.number("old")),
    (&[TOLD_STANDS_TOLD], |j| matches!(j.oracle.input(), Input::Node(_, NodeInput::Campaign))),
    (&[TOLD_STANDS_HANDED, TOLD_STANDS_HANDED_WHY], |j| {
        j.delivered("leader", "node", |m| m.kind == MessageType::MsgTimeoutNow)
    }),
    (&[TOLD_STANDS_HANDED_WHY], |j| j.becomes("node", StateType::Candidate)),
    (&[TOLD_STANDS_PRE], |j| {
        j.tallies_votes() && j.state_confirms(j.before("node").role == StateType::PreCandidate)
    }),
    (&[TOLD_STANDS_ASKS], |j| {
        let node = j.node("node");
        let mut asked = BTreeSet::from_iter(voters(&node.config, |_| true));
        asked.extend(j.voters_before_last_change());
        asked.into_iter().filter(|id| *id != node.id).eq(j.ids("others"))
    }),
    (&[TOLD_IMPLIED_VOTERS], |j| j.voters_before_last_change() == j.ids("implied")),
    (&[TOLD_STANDS_ALONE], |j| {
        voters(&j.node("node").config, |_| true).into_iter().eq([j.id("node")])
    }),
    (&[TOLD_PRE_STANDS, TOLD_PRE_STANDS_WHY], |j| {
        let node = j.node("node");
        logged!(j, RaftEvent::BecamePreCandidate { term, .. } if *term == j.number("term"))
            && j.number("next_term") == j.number("term") + 1
            && j.state_confirms(
                (node.role, node.term) == (StateType::PreCandidate, j.number("term")),
            )
    }),
    (&[TOLD_CANNOT_WIN], |j| {
        j.counts_reachable(j.node("node")) && !j.oracle.reaches_quorum(j.node("node"))
    }),
    (&[TOLD_COUNTS], |j| j.has_votes(StateType::Candidate, MessageType::MsgVoteResp)),
    (&[TOLD_PRE_COUNTS], |j| j.has_votes(StateType::PreCandidate, MessageType::MsgPreVoteResp)),
    (&[TOLD_OWN_VOTE_PENDING], |j| {
        let node = j.node("unsynced");
        node.id == j.id("node") && !node.votes.contains(&(node.id, true))
    }),
    (&[TOLD_QUORUM_OUT_OF_REACH], |j| !j.oracle.reaches_quorum(j.node("node"))),
    (&[TOLD_SPLIT_VOTE, TOLD_SPLIT_VOTE_EVEN, TOLD_SPLIT_VOTE_WHY, TOLD_SPLIT_VOTE_ABSENT], |j| {
        let first = j.ids("nodes").first().and_then(|id| j.oracle.node(*id));
        j.split_votes().is_some() && first.is_some_and(|it| j.describes_quorum(&it.config))
    }),
    (&[TOLD_SPLIT_VOTE, TOLD_SPLIT_VOTE_EVEN], |j| {
        // Each candidate has drawn its timeout from a range of several values.
        j.oracle.lab.config().is_none_or(|config| {
            let range = config.election_tick..2 * config.election_tick;
            let has_drawn = |id: &NodeId| {
                j.oracle
                    .node(*id)
                    .is_some_and(|it| range.contains(&it.timers.randomized_election_timeout))
            };
            config.election_tick > 1 && j.ids("nodes").iter().all(has_drawn)
        })
    }),
    // A timeout is drawn from `election_tick..2 * election_tick`.
    (&[TOLD_TIMEOUT_RANDOM], |j| j.oracle.lab.config().is_none_or(|it| it.election_tick > 1)),
    (&[TOLD_SPLIT_VOTE_EVEN], |j| {
        j.ids("nodes") == [j.id("a"), j.id("b")]
            && j.split_votes() == Some(vec![j.number("have"); 2])
    }),
    (&[TOLD_SPLIT_VOTE], |j| {
        let pairs = j.ids("nodes").into_iter().zip(j.split_votes().unwrap_or_default());
        pairs.flat_map(<[u64; 2]>::from).eq(j.ids("values"))
    }),
    (&[TOLD_SPLIT_VOTE_ABSENT], |j| {
        let candidates = j.ids("nodes").into_iter().filter_map(|id| j.oracle.node(id));
        let is_reached = |id| candidates.clone().any(|it| j.oracle.can_respond(it, id));
        !j.ids("absent").into_iter().any(is_reached)
    }),
    (&[TOLD_SPLIT_VOTE_FOLLOWERS], |j| {
        let has_given_up =
            |id: &NodeId| j.oracle.node(*id).is_some_and(|it| it.role != StateType::Candidate);
        j.ids("nodes").into_iter().filter(has_given_up).eq(j.ids("others"))
    }),
    (&[TOLD_SPLIT_VOTE_PRE_VOTE], |j| j.oracle.lab.config().is_some_and(|it| it.pre_vote)),
    (&[TOLD_COUNTS_DENIED, TOLD_LOSES_ELECTION], |j| {
        j.delivered("from", "node", |m| m.reject && j.names_ballot(m.kind))
    }),
    (&[TOLD_LOSES_ELECTION], |j| {
        let before = j.before("node");
        let denied =
            voters(&before.config, |id| id == j.id("from") || before.votes.contains(&(id, false)));
        logged!(j, RaftEvent::VoteTally { rejected, .. } if *rejected as u64 == j.number("denied"))
            && j.state_confirms(
                denied.len() as u64 == j.number("denied")
                    && j.node("node").role == StateType::Follower,
            )
    }),
    (&[TOLD_DECLINES, TOLD_DECLINES_TRANSFER], |j| {
        j.state_confirms(
            j.node("node").role == j.before("node").role
                || j.node("node").role == StateType::Follower,
        )
    }),
    (&[TOLD_DECLINES_TRANSFER], |j| {
        j.delivered("from", "node", |m| m.kind == MessageType::MsgTimeoutNow)
    }),
    (&[TOLD_DECLINES_NOT_VOTER], |j| {
        voters(&j.node("node").config, |id| id == j.id("node")).is_empty()
    }),
    (&[TOLD_DECLINES_SNAPSHOT], |j| {
        let internals = j.oracle.lab.internals(j.id("node"));
        internals.is_some_and(|node| node.unstable.snapshot.is_some())
    }),
    (&[TOLD_DECLINES_CHANGE], |j| {
        let log = j.node("node").log;
        let entry = |index| j.oracle.entry_at(j.id("node"), index);
        (log.applied + 1..=log.committed).filter_map(entry).any(|entry| entry.conf_change)
    }),
    (&[TOLD_DECLINES_CAMPAIGNING], |j| {
        logged!(
            j,
            RaftEvent::TimeoutNowIgnored {
                state: StateType::Candidate | StateType::PreCandidate,
                ..
            }
        )
    }),
    (&[TOLD_ALREADY_LEADER], |j| j.state_confirms(is_leader(j.before("node")))),
    (&[TOLD_VOTES_NEXT], ASSERTS_NOTHING),
];
