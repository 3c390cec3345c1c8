//! Checks for the sentences that say what a node will do. Most of them try it on a copy of the run.

use super::{BLOCKED_HORIZON_MS, Checks, Judge};
use cluster::event::{Event, LogEvent, NetworkEvent, NodeEvent};
use cluster::input::{Input, NodeInput};
use cluster::view::HostStage;
use i18n::keys::*;
use narration::i18n::Locale;
use raft_core::MessageType::{self, *};
use raft_core::NodeId;
use timeline::lab::Lab;

/// Returns whether an English sentence says that a leader waits for a follower. The oracle reads
/// this from the words, so a rewording cannot promise a wait without having it checked.
pub(super) fn promises_wait(text: &str) -> bool {
    ["until %{", "after its next "].into_iter().any(|start| {
        let condition = text.split_once(start).map_or("", |(_, rest)| rest);
        condition.contains("respon") || condition.contains("acknowledges")
    })
}

fn finishes(event: &Event, id: NodeId, stages: &[HostStage]) -> bool {
    matches!(event, Event::Node(NodeEvent::StageDone { node, stage, .. })
        if *node == id && stages.contains(stage))
}

impl Judge<'_> {
    /// Returns the leader and the follower that a sentence is about.
    fn leader_and_follower(&self) -> (NodeId, NodeId) {
        let id = |name| self.id(if self.optional_text(name).is_some() { name } else { "node" });
        (id("leader"), id("peer"))
    }

    /// Returns a copy of the run in which a client has proposed a value to `node`, and its events.
    fn after_proposal(&self, node: NodeId) -> (Lab, Vec<Event>) {
        let mut lab = self.oracle.lab.clone();
        let events = lab.apply(&Input::Node(node, NodeInput::Propose { data: "x=0".into() }));
        (lab, events)
    }

    /// Returns whether the leader sends the follower nothing, even if it gets a new entry.
    pub(super) fn waits_for_follower(&self) -> bool {
        let (leader, follower) = self.leader_and_follower();
        let queued = |lab: &Lab| lab.outgoing(leader).iter().filter(|m| m.to == follower).count();
        self.state_confirms(queued(&self.after_proposal(leader).0) <= queued(&self.oracle.lab))
    }

    /// Returns whether `effect` does not happen before `cause` if the run continues without input.
    fn only_after(&self, effect: impl Fn(&Event) -> bool, cause: impl Fn(&Event) -> bool) -> bool {
        let mut is_early = false;
        self.oracle.happens_within(BLOCKED_HORIZON_MS, |_, events| {
            let is_caused = events.iter().any(&cause);
            is_early = !is_caused && events.iter().any(&effect);
            is_caused || is_early
        });
        self.state_confirms(!is_early)
    }

    fn has_in_queue(&self, from: NodeId, to: NodeId, kinds: &[MessageType]) -> bool {
        self.oracle.queues(from).iter().any(|m| m.to == to && kinds.contains(&m.kind))
    }
}

pub(super) const CHECKS: Checks = &[
    (&[TOLD_APPLIED_FOLLOWS], |j| {
        let (node, mut is_early) = (j.id("node"), false);
        j.oracle.happens_within(BLOCKED_HORIZON_MS, |lab, events| {
            let stages = [HostStage::Advance, HostStage::Respond];
            let is_reported = events.iter().any(|event| finishes(event, node, &stages));
            let applied = lab.cluster().and_then(|it| it.raft(node)).map(|it| it.log().applied());
            is_early = !is_reported && applied > Some(j.number("marker"));
            is_reported || is_early
        });
        !is_early
    }),
    (&[TOLD_BACK_NEXT], |j| j.queued_append(|m| m.index + 1 == j.number("next"))),
    (&[TOLD_STANDS_ASKS], |j| {
        let is_asked = |to| j.has_in_queue(j.id("node"), to, &[MsgVote, MsgPreVote]);
        j.state_confirms(j.ids("others").into_iter().all(is_asked))
    }),
    (&[TOLD_OLD_APPEND_WHY], |j| {
        let response = (MsgAppResp, j.id("leader"), j.number("committed"));
        let queued = j.oracle.queues(j.id("node"));
        j.state_confirms(queued.iter().any(|m| (m.kind, m.to, m.index) == response))
    }),
    (&[TOLD_TRANSFER_DROPS], |j| {
        let (_, events) = j.after_proposal(j.id("leader"));
        j.state_confirms(
            !events.iter().any(|it| matches!(it, Event::Log(LogEvent::Appended { .. }))),
        )
    }),
    (&[TOLD_PREPARES_WHY, TOLD_TRANSFER_NEEDS_LOG], |j| {
        let (leader, peer) = j.leader_and_follower();
        let sends = |event: &Event| {
            matches!(event, Event::Network(NetworkEvent::Sent { message: m })
                if (m.from, m.to, m.kind) == (leader, peer, MsgTimeoutNow))
        };
        let acknowledges = |event: &Event| {
            matches!(event, Event::Network(NetworkEvent::Delivered { message: m })
                if (m.from, m.to, m.kind, m.reject) == (peer, leader, MsgAppResp, false)
                    && m.index >= j.oracle.last_index(leader))
        };
        // A message that is already queued belongs to an earlier transfer.
        j.has_in_queue(leader, peer, &[MsgTimeoutNow]) || j.only_after(sends, acknowledges)
    }),
    (&[TOLD_STALLED_WHY], |j| {
        !j.happens_soon(|it| finishes(it, j.id("node"), &[HostStage::WalSync]))
    }),
    (&[TOLD_COMPACTION_STARTS_WHY], |j| {
        let id = j.id("node");
        j.only_after(
            |it| matches!(it, Event::Log(LogEvent::Compacted { node, .. }) if *node == id),
            |it| finishes(it, id, &[HostStage::Advance, HostStage::Respond]),
        )
    }),
    (&[TOLD_APPLY_UNSTABLE], |j| {
        let entry = (j.id("node"), j.number("index"));
        let applies = |event: &Event| {
            matches!(event, Event::Log(LogEvent::Applied { node, index, .. })
                if (*node, *index) == entry)
        };
        j.only_after(applies, |it| finishes(it, entry.0, &[HostStage::Respond]))
    }),
    (&[TOLD_READ_DEFERRED], |j| {
        let (leader, term) = (j.id("leader"), j.node("leader").term);
        // A leader serves a read by sending its index, or by starting a heartbeat round for it.
        let serves = |event: &Event| {
            matches!(event, Event::Network(NetworkEvent::Sent { message: m })
                if (m.from, m.term) == (leader, term)
                    && (m.kind == MsgReadIndexResp
                        || m.kind == MsgHeartbeat && !m.text.message().context.is_empty()))
        };
        let commits = |event: &Event| matches!(event, Event::Log(LogEvent::Committed { node, .. }) if *node == leader);
        // While a rule was off, the leader might have started to serve other reads.
        !j.oracle.is_unmodified || j.only_after(serves, commits)
    }),
];

#[test]
fn every_sentence_about_the_future_has_a_check_that_looks_ahead() {
    let markers =
        [" will", "until ", "only after", "its next", "whenever", " never ", "if nothing else"];
    let checked_with_their_topic = [
        TOLD_REQUESTS_WAIT,
        TOLD_COMMITTED_WHY,
        TOLD_CRASH_ELECTION,
        TOLD_GAVE_UP_REPLACED,
        TOLD_HEALED_STEPS_DOWN,
        TOLD_TICKS_STOPPED_LEADS,
    ];
    let general_rules = [
        TOLD_SURVIVES_CRASHES,
        TOLD_IMPLIED_COMMIT_WHY,
        TOLD_IN_MEMORY_WHY,
        TOLD_CRASH_SNAPSHOT,
        TOLD_DROPS_COMMITTED_WHY,
        TOLD_GAVE_UP_UNKNOWN,
    ];
    let checked_here = CHECKS.iter().flat_map(|(sentences, _)| *sentences);
    let known = Vec::from_iter(checked_here.chain(&checked_with_their_topic).chain(&general_rules));
    let unchecked = Vec::from_iter(super::CHECKS.keys().filter(|key| {
        let text = Locale::EN.get(**key).to_lowercase();
        markers.iter().any(|it| text.contains(it)) && !promises_wait(&text) && !known.contains(key)
    }));
    assert!(unchecked.is_empty(), "check what they predict, or stop predicting: {unchecked:?}");
}
