//! Checks for the answers to "why not yet?": what is missing, and what holds it up.

use super::{ASSERTS_NOTHING, Checks, Judge};
use crate::oracle::{MAX_STEPS_TO_SEND, NodeHistory, voters};
use cluster::event::{Event, NetworkEvent, NodeEvent};
use cluster::input::{Input, NetworkInput, NodeInput};
use cluster::view::{HostStage, MessageView};
use i18n::keys::*;
use raft_core::MessageType::{self, *};
use raft_core::{NodeId, ProgressState, StateType};

impl Judge<'_> {
    /// Returns whether the nodes in an argument are missing ones, and each satisfies `test`.
    fn each(&self, name: &str, test: impl Fn(NodeId) -> bool) -> bool {
        let (nodes, missing) = (self.ids(name), self.ids("missing"));
        !nodes.is_empty() && nodes.iter().all(|id| missing.contains(id) && test(*id))
    }

    /// Like [`each`](Self::each), for a test of the node's history.
    fn each_history(&self, name: &str, test: impl Fn(&NodeHistory) -> bool) -> bool {
        self.each(name, |id| self.oracle.history.nodes.get(&id).is_some_and(&test))
    }

    /// Returns whether `node` is waiting for a message like this one. The arguments tell the kinds
    /// of waiting apart.
    pub(crate) fn is_awaited(&self, message: &MessageView) -> bool {
        let node = self.history("node");
        let is_own_term = message.term == node.term;
        let acknowledges =
            |index| (message.kind, message.reject) == (MsgAppResp, false) && message.index >= index;
        message.to == self.id("node")
            && match (node.role, self.optional_text("index")) {
                _ if self.optional_text("known").is_some() => {
                    let fits = message.index <= node.commit || !self.lacks_compacted_entry();
                    message.term == self.history("leader").term
                        && (message.commit > node.commit && fits || message.kind == MsgSnap)
                }
                (StateType::Candidate, _) => message.kind == MsgVoteResp && is_own_term,
                (StateType::PreCandidate, _) => {
                    (message.kind, message.term) == (MsgPreVoteResp, node.term + 1)
                }
                (_, None) if self.optional_text("peer").is_some() => {
                    message.kind == MsgVote && message.term > node.term
                }
                (_, None) => {
                    message.term > node.term && ![MsgVote, MsgPreVote].contains(&message.kind)
                }
                (_, Some("0")) => {
                    is_own_term && [MsgAppResp, MsgHeartbeatResp].contains(&message.kind)
                }
                _ => is_own_term && acknowledges(self.number("index")),
            }
    }

    /// Returns whether a message is the one in the argument `awaited`, which can be any response.
    fn is_named(&self, message: &MessageView) -> bool {
        let snapshot = message.text.message().snapshot.as_ref().map(|it| it.metadata.index);
        self.is_awaited(message) && self.ids("awaited").into_iter().eq(snapshot)
            || self.text("awaited") == "a response"
                && message.to == self.id("node")
                && self.is_response(message.kind)
    }

    /// Returns whether a message of this type can answer the request of `node`.
    pub(crate) fn is_response(&self, kind: MessageType) -> bool {
        match self.history("node").role {
            StateType::Candidate => kind == MsgVoteResp,
            StateType::PreCandidate => kind == MsgPreVoteResp,
            _ if self.optional_text("index").is_some() => kind == MsgAppResp,
            _ => kind == MsgVote,
        }
    }

    /// Returns whether `node` asks for the awaited message with one like this.
    pub(crate) fn is_request(&self, message: &MessageView) -> bool {
        let node = self.history("node");
        match (node.role, message.kind) {
            _ if self.optional_text("known").or(self.optional_text("new")).is_some() => false,
            (StateType::PreCandidate, kind) => (kind, message.term) == (MsgPreVote, node.term + 1),
            _ if message.term != node.term => false,
            (StateType::Candidate, kind) => kind == MsgVote,
            (_, MsgApp | MsgSnap) => self.optional_text("index").is_some(),
            (_, kind) => kind == MsgTimeoutNow && self.optional_text("index").is_none(),
        }
    }

    fn names_request(&self, kind: MessageType) -> bool {
        self.text("message") == "message" || self.names_message(kind)
    }

    /// Returns whether a message that satisfies `test` has arrived, but has not been handled.
    fn is_in_inbox(&self, test: impl Fn(&MessageView) -> bool) -> bool {
        let history = &self.oracle.history;
        let mut open = history.sent.values().filter(|it| it.end.is_none());
        open.any(|it| !history.in_flight.contains_key(&it.message.id) && test(&it.message))
    }

    /// Returns whether the last append that `node` has queued or sent for `to` ends before `index`.
    fn latest_request_ends_before(&self, to: NodeId, index: u64) -> bool {
        let (from, mut sent) = (self.id("node"), self.oracle.history.sent.values());
        let queued = self
            .oracle
            .queues(from)
            .into_iter()
            .rfind(|it| it.to == to && [MsgApp, MsgSnap].contains(&it.kind));
        let latest = sent
            .rfind(|it| it.is_on(from, to) && self.is_request(&it.message))
            .map(|it| (&it.message).into());
        queued.or(latest).is_some_and(|it| it.entries.map_or(it.index, |range| range.1) < index)
    }

    /// Returns whether `id`, if left alone, finishes an fsync before it sends the response.
    fn responds_after_fsync(&self, id: NodeId) -> bool {
        let mut queued = self.oracle.queues(id);
        queued.retain(|it| it.to == self.id("node") && self.is_response(it.kind));
        let mut lab = self.oracle.lab.clone();
        let preparation = [
            Input::SetClock { on: true },
            Input::Network(NetworkInput::Isolate { node: id }),
            Input::Node(id, NodeInput::Resume),
            Input::Node(id, NodeInput::StallDisk { on: false }),
        ];
        let inputs =
            preparation.into_iter().chain(std::iter::repeat_n(Input::Next, MAX_STEPS_TO_SEND));
        let first = inputs.flat_map(|input| lab.apply(&input)).find_map(|event| match event {
            Event::Node(NodeEvent::StageDone { node, stage: HostStage::WalSync, .. }) => {
                (node == id).then_some(true)
            }
            Event::Network(NetworkEvent::Sent { message }) => {
                // A node that resumes can first respond to a message from its inbox.
                let is_queued = queued.iter().any(|it| it.kind == message.kind);
                (message.from == id && is_queued && self.is_awaited(&message)).then_some(false)
            }
            _ => None,
        });
        !queued.is_empty() && first != Some(false)
    }

    /// Returns whether the leader `node` counts `voter` for the entry at `index`. From its election
    /// on, it counts itself for the entries that it has inherited.
    fn has_acknowledged(&self, voter: NodeId) -> bool {
        let (leader, index) = (self.history("node"), self.number("index"));
        let own_entry = self.oracle.entry_at(voter, index);
        leader.acknowledged_by(voter) >= index
            || voter == self.id("node") && own_entry.is_some_and(|it| it.term < leader.term)
    }

    /// Returns whether `id` has queued or sent a rejection that `node` has not handled yet.
    fn is_rejecting(&self, id: NodeId, kinds: &[MessageType]) -> bool {
        let test = |m: &MessageView| {
            m.from == id && m.reject && kinds.contains(&m.kind) && self.is_named(m)
        };
        self.in_flight(test) || self.is_in_inbox(test) || self.oracle.has_queued(id, test)
    }

    fn in_flight(&self, test: impl Fn(&MessageView) -> bool) -> bool {
        self.oracle.history.in_flight.values().any(test)
    }

    /// Returns whether the named message from `node` is on its way to `to`.
    fn request_in_flight(&self, to: NodeId, held: bool) -> bool {
        self.in_flight(|m| {
            (m.from, m.to, m.held) == (self.id("node"), to, held)
                && self.is_request(m)
                && self.names_request(m.kind)
        })
    }

    /// Returns whether an argument lists the voters of `node` whose vote is `response`.
    fn lists_votes(&self, name: &str, response: Option<bool>) -> bool {
        let node = self.history("node");
        let listed = voters(&node.config, |id| node.votes.get(&id).copied() == response);
        listed.into_iter().eq(self.ids(name))
    }

    /// Returns whether the entries of `node` from `first` to `last` are from earlier terms, and
    /// directly follow its commit index.
    fn has_inherited_up_to(&self, last: u64) -> bool {
        let (leader, first) = (self.history("node"), self.number("first"));
        let is_inherited = |index| {
            let entry = self.oracle.entry_at(self.id("node"), index);
            entry.is_some_and(|entry| entry.term < leader.term)
        };
        first == leader.commit + 1 && first <= last && (first..=last).all(is_inherited)
    }
}

pub(super) const CHECKS: Checks = &[
    (&[TOLD_WAITS_TO_COMMIT], |j| {
        let (leader, index) = (j.history("node"), j.number("index"));
        let acknowledges = |id| j.has_acknowledged(id);
        leader.leads()
            && (leader.commit + 1..=j.oracle.last_index(j.id("node"))).contains(&index)
            && j.counts(&leader.config, acknowledges)
            && !j.oracle.is_quorum(&leader.config, acknowledges)
    }),
    (&[TOLD_MISSES_ACKNOWLEDGEMENT], |j| {
        let leader = j.history("node");
        let is_behind = |id| !j.has_acknowledged(id);
        voters(&leader.config, is_behind).into_iter().eq(j.ids("missing"))
    }),
    (&[TOLD_EARLIER_ENTRIES_WAIT], |j| j.has_inherited_up_to(j.number("index") - 1)),
    (&[TOLD_WAITS_FOR_OWN_ENTRY], |j| {
        j.history("node").term == j.number("term")
            && j.has_inherited_up_to(j.oracle.last_index(j.id("node")))
    }),
    (&[TOLD_DENIED_BY], |j| j.lists_votes("deniers", Some(false))),
    (&[TOLD_MISSES_VOTE], |j| j.lists_votes("missing", None)),
    (&[TOLD_WAITS_FOR_SUCCESSOR, TOLD_MISSES_LATER_TERM], |j| {
        let (old, new) = (j.history("node"), j.history("new"));
        (old.leads() && new.leads())
            && (old.term, new.term) == (j.number("old"), j.number("term"))
            && old.term < new.term
    }),
    (&[TOLD_SUCCESSOR_OMITS], |j| !j.history("new").has_member(j.id("node"))),
    (&[TOLD_WAITS_TO_SEND], |j| {
        let row = j.history("node").rows.get(&j.id("peer"));
        j.history("node").leads() && row.is_none_or(|row| row.paused)
    }),
    (&[TOLD_PAUSED_UNTIL_RESPONSE], |j| j.has_paused("peer", ProgressState::Probe)),
    (&[TOLD_PAUSED_UNTIL_ACKNOWLEDGEMENT], |j| {
        let leader = j.history("node");
        let slots = leader.rows.get(&j.id("peer")).map(|it| &it.inflights.slots);
        j.has_paused("peer", ProgressState::Replicate)
            && leader.acknowledged_by(j.id("peer")) < j.number("index")
            && slots.is_some_and(|slots| {
                slots.len() as u64 == j.number("count")
                    && slots.iter().min() == Some(&j.number("index"))
            })
    }),
    (&[TOLD_PAUSED_UNTIL_SNAPSHOT], |j| {
        let awaited = &j.history("node").awaited_snapshots;
        awaited.get(&j.id("peer")) == Some(&j.number("index"))
    }),
    (&[TOLD_WAITS_FOR_TRANSFER], |j| {
        j.history("node").leads() && j.node("node").lead_transferee == j.id("peer")
    }),
    (&[TOLD_TRANSFER_NEEDS_LOG], |j| {
        j.number("index") == j.oracle.last_index(j.id("node")) && !j.has_acknowledged(j.id("peer"))
    }),
    (&[TOLD_TRANSFER_NEEDS_ELECTION], |j| {
        j.history("node").acknowledged_by(j.id("peer")) >= j.oracle.last_index(j.id("node"))
    }),
    (&[TOLD_STAYS_LEARNER], |j| j.history("node").config.learners.contains(&j.id("node"))),
    (&[TOLD_LEARNERS_UNCOUNTED], |j| {
        let config = &j.history("node").config;
        let is_voter = |id: &NodeId| voters(config, |_| true).contains(id);
        j.ids("learners").iter().all(|id| config.learners.contains(id) && !is_voter(id))
    }),
    (&[TOLD_LEARNERS_RUNNING], |j| {
        let nodes = &j.oracle.history.nodes;
        j.ids("learners")
            .iter()
            .all(|id| !nodes[id].is_down && nodes[id].config.learners.contains(id))
    }),
    (&[TOLD_LEARNER_COPY], |j| {
        let counter = j.optional_text("leader").map(|_| &j.history("leader").config);
        counter.unwrap_or(j.oracle.config()).learners.contains(&j.id("node"))
    }),
    (&[TOLD_LEARNER_RULE], ASSERTS_NOTHING),
    (&[TOLD_OBSTACLE_HELD], |j| {
        j.each("held", |id| j.in_flight(|m| m.from == id && m.held && j.is_named(m)))
    }),
    (&[TOLD_OBSTACLE_IN_FLIGHT], |j| {
        j.each("responding", |id| j.in_flight(|m| m.from == id && !m.held && j.is_named(m)))
    }),
    (&[TOLD_OBSTACLE_DENIAL], |j| {
        j.each("denying", |id| j.is_rejecting(id, &[MsgVoteResp, MsgPreVoteResp]))
    }),
    (&[TOLD_OBSTACLE_REJECTION], |j| j.each("rejecting", |id| j.is_rejecting(id, &[MsgAppResp]))),
    (&[TOLD_OBSTACLE_RECIPIENT_DOWN], |j| j.each_history("down", |node| node.is_down)),
    (&[TOLD_OBSTACLE_NEXT_AT_LIMIT], |j| {
        let leader = j.history("node");
        j.each("limited", |id| {
            leader.rows.get(&id).is_some_and(|row| row.next == leader.acknowledged_by(id) + 1)
        })
    }),
    (&[TOLD_OBSTACLE_GAP], |j| {
        let carries =
            |m: &MessageView| m.text.entries().iter().any(|e| e.index == j.number("index"));
        let lost = || j.oracle.history.sent.values().filter(|it| it.is_lost);
        j.each("skipped", |id| lost().any(|it| it.is_on(j.id("node"), id) && carries(&it.message)))
    }),
    (&[TOLD_OBSTACLE_INBOX], |j| {
        j.each("arrived", |id| j.is_in_inbox(|m| m.from == id && j.is_named(m)))
    }),
    (&[TOLD_OBSTACLE_UNSENT], |j| {
        // A host can replace a snapshot as it sends it, so only the queue shows the queued one.
        let has_snapshot = |id| {
            let queued = j.oracle.lab.cluster().into_iter().flat_map(|it| it.queued_messages(id));
            let mut snapshots = queued.filter(|m| m.to == j.id("node")).flat_map(|m| &m.snapshot);
            snapshots.any(|it| j.ids("awaited").contains(&it.metadata.index))
        };
        j.each("sending", |id| has_snapshot(id) || j.oracle.has_queued(id, |m| j.is_named(m)))
    }),
    (&[TOLD_OBSTACLE_FSYNC], |j| j.each("syncing", |id| j.responds_after_fsync(id))),
    (&[TOLD_OBSTACLE_CRASHED], |j| {
        j.each("crashed", |id| {
            let request = j
                .oracle
                .history
                .sent
                .values()
                .rfind(|it| it.is_on(j.id("node"), id) && j.is_request(&it.message));
            let delivery = request.filter(|it| !it.is_lost).and_then(|it| it.end);
            delivery.is_some_and(|at| j.oracle.history.nodes[&id].crashed_at >= at)
        })
    }),
    (&[TOLD_OBSTACLE_SILENT], |j| {
        let mut sent = j.oracle.history.sent.values();
        !sent.any(|it| {
            j.ids("silent").contains(&it.message.from)
                && it.end.is_none()
                && j.is_awaited(&it.message)
        })
    }),
    (&[TOLD_OBSTACLE_PAUSED], |j| j.each_history("paused", |node| node.is_paused)),
    (&[TOLD_OBSTACLE_STALLED], |j| {
        let nodes = &j.oracle.history.nodes;
        j.ids("stalled").iter().all(|id| nodes[id].is_stalled && !nodes[id].is_down)
    }),
    (&[TOLD_OBSTACLE_OWN_WRITE], |j| j.each("writing", |id| id == j.id("node"))),
    (&[TOLD_OBSTACLE_UNASKED], |j| {
        let sent = || j.oracle.history.sent.values();
        j.each("unasked", |id| {
            !sent().any(|it| it.is_on(j.id("node"), id) && j.is_request(&it.message))
        })
    }),
    (&[TOLD_OBSTACLE_SHORT], |j| {
        j.each("behind", |id| j.latest_request_ends_before(id, j.number("index")))
    }),
    (&[TOLD_OBSTACLE_REQUEST_UNSENT], |j| {
        let queues = j.oracle.queues(j.id("node"));
        j.each("addressed", |id| queues.iter().any(|m| m.to == id && j.names_request(m.kind)))
    }),
    (&[TOLD_OBSTACLE_REQUEST_HELD], |j| j.each("withheld", |id| j.request_in_flight(id, true))),
    (&[TOLD_OBSTACLE_REQUEST_IN_FLIGHT], |j| {
        j.each("receiving", |id| j.request_in_flight(id, false))
    }),
    (&[TOLD_OBSTACLE_REQUEST_INBOX], |j| {
        j.each_history("unread", |node| node.is_paused)
            && j.each("unread", |id| {
                j.is_in_inbox(|m| (m.from, m.to) == (j.id("node"), id) && j.is_request(m))
            })
    }),
];
