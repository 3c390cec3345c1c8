//! The rules for fates and reasons. They are about the whole run up to the step that is shown.

use super::copies::happened;
use super::facts::quoted;
use super::pattern::{Rules, Said};
use super::record::Step;
use cluster::event::Event::{Client, Log, Machine, Node};
use cluster::event::{ClientEvent, LogEvent, MachineEvent, NetworkEvent, NodeEvent};
use cluster::input::{Input, NodeInput};
use raft_core::{ConfChangeRefusal, MessageType, RaftEvent, StateType};
use std::collections::BTreeSet;

#[rustfmt::skip]
pub(super) const FATES: Rules = &[
    ("committed as entry {#}", |s| s.each(|it| s.commits(it).iter().any(|it| it.index == s.numbers[0]))),
    ("committed {#} times, as entry {t}", |s| s.each(|name| {
        let indexes = Vec::from_iter(s.commits(name).iter().map(|it| it.index.to_string()));
        let named = Vec::from_iter(s.texts[0].split(", "));
        named.len() as u64 == s.numbers[0] && (named == indexes || s.run.is_unsafe(s.at))
    })),
    ("can never commit", |s| s.each(|it| s.is_doomed(it))),
    ("undecided", |s| s.each(|it| s.is_undecided(it))),
    ("was committed, but is replaced", |s| s.each(|it| s.is_replaced(it))),
    ("was committed, but is lost", |s| s.each(|it| s.is_revoked(it) && s.now().log_holders(it).is_empty())),
];

#[rustfmt::skip]
pub(super) const RULES: Rules = &[
    ("It reached only {n}", |s| {
        let listed = s.subject.iter().filter(|it| s.run.writes.contains_key(*it));
        let reached = BTreeSet::from_iter(listed.flat_map(|it| s.appends(it)).map(|it| it.node));
        let named = BTreeSet::from_iter(s.nodes[0].iter().copied());
        if s.has_unlisted() { reached.is_subset(&named) } else { reached == named }
    }),
    ("{n} never sent it, because too many appends was unacknowledged", |s| s.each(|it| s.is_held_back(it))),
    ("{n} never sent it, because too many appends was unacknowledged (Inflights was full)", |s| s.each(|it| s.is_held_back(it))),
    ("It was on a majority, but never committed, because it was of a earlier term (Figure 8)", |s| s.each(|name| {
        let is_late = |step: &Step| s.appends(name).iter().any(|seen| {
            let holders = step.disk_holders(seen.index, seen.term);
            step.is_on_majority(seen) && holders.iter().any(|id| step.node(*id).term > seen.term)
        });
        s.commits(name).is_empty() && s.steps().iter().any(is_late)
    })),
    ("At its index ({#}), another entry is committed", |s| s.has_rival()),
    ("At its index ({#}), a node has committed another entry", |s| s.has_rival()),
    ("A entry of a later term is committed at a lower index, {#}", |s| s.each(|name| {
        let rivals = s.committed_at(s.numbers[0]);
        s.appends(name).iter().any(|own| own.index > s.numbers[0] && rivals.iter().any(|(term, _)| *term > own.term))
    })),
    ("Raft’s guarantees do not hold in this run, which overturns the earlier verdict", |s| s.run.is_unsafe(s.at)),
    ("Its client was told that it had succeeded", |s| s.each(|name| s.is_acknowledged(name))),

    ("It was only in {n}’s memory when it crashed", |s| s.each(|it| s.is_lost_in_crash(it))),
    ("{w} was only in {n}’s memory when it crashed", |s| s.each(|it| s.is_lost_in_crash(it))),
    ("It was only on the disk that {n} lost", |s| s.ends(|step, _| {
        step.events.contains(&Machine(MachineEvent::DiskLost { node: s.node(0) }))
    })),
    ("Its last copy was in a message that was lost", |s| s.is_lost_in_message()),
    ("Its last copy was in message that was lost", |s| s.is_lost_in_message()),
    ("{n} forwarded it to {n}, but the message was lost", |s| s.ends(|step, name| {
        step.has_message(name, |it| matches!(it, NetworkEvent::Lost { message, .. }
            if (message.kind, message.from, message.to) == (MessageType::MsgProp, s.node(0), s.node(1))))
    })),
    ("{n} did not accept the last message that carried it", |s| s.ends(|step, name| {
        step.has_message(name, |it| matches!(it, NetworkEvent::Delivered { message } if message.to == s.node(0)))
    })),
    ("Another leader’s entry overwrote its last copy", |s| s.each(|name| {
        s.is_gone(name) && s.now().nodes.iter().any(|node| s.removes(node.id, name, false))
    })),
    ("It was sent to {n}, which was down", |s| s.each(|name| {
        let is_down = |(step, node): &(usize, u64)| *step <= s.at && *node == s.node(0) && !s.run.steps[*step].node(*node).up;
        s.run.writes[name].attempts.iter().any(is_down)
    })),
    ("{n} dropped it, because it knew of no leader", |s| s.drops(|it| matches!(it, RaftEvent::NoLeaderForProposal { .. }))),
    ("{n} dropped it during a leadership transfer", |s| s.drops(|it| matches!(it, RaftEvent::ProposalDuringTransfer { .. }))),
    ("{n} dropped it, because too many bytes was uncommitted", |s| s.drops(|it| matches!(it, RaftEvent::UncommittedLimit { .. }))),
    ("{n} dropped it, because it does not forward proposal", |s| s.drops(|it| matches!(it, RaftEvent::NotForwarding { .. }))),
    ("{n} dropped it, because it was no longer a member", |s| s.each(|name| s.arrivals(name).any(|step| {
        let node = step.node(s.node(0));
        node.role == StateType::Leader && !node.config.voters.contains(&node.id)
    }))),
    ("{n} dropped it", |s| s.drops(|it| it.to_string().contains("dropping proposal"))),
    ("A earlier change might not has been applied yet", |s| s.refuses(|it| matches!(it, ConfChangeRefusal::PossiblyUnapplied { .. }))),
    ("The configuration was still joint", |s| s.refuses(|it| it == ConfChangeRefusal::MustLeaveJointFirst)),
    ("There was no joint configuration to leave", |s| s.refuses(|it| it == ConfChangeRefusal::NotInJoint)),

    ("It is in the log of {n}", |s| s.each(|name| {
        let holders_of = |index, term| s.now().nodes_where(|node| {
            s.now().entries_of(node, name).iter().any(|it| (it.index, it.term) == (index, term))
        });
        s.appends(name).iter().any(|it| holders_of(it.index, it.term) == s.nodes[0])
    })),
    ("It is in a message, a queue or a WAL", |s| s.each(|name| {
        let (now, write) = (s.now(), &s.run.writes[name]);
        now.is_in_message(name)
            || write.request.is_some_and(|it| now.cluster.is_request_queued(it))
            || s.appends(name).iter().any(|it| !now.disk_holders(it.index, it.term).is_empty())
    })),
    ("It waits until {n} accepts proposal", |s| s.each(|name| s.now().blockers(name).contains(&s.node(0)))),
    ("It wait until {n} accepts proposal", |s| s.each(|name| s.now().blockers(name).contains(&s.node(0)))),
    ("It was still waiting at {n} when the client gave up", |s| s.ends(|step, name| {
        step.events.iter().any(|it| matches!(it, Node(NodeEvent::ProposalCancelled { node, proposal })
            if *node == s.node(0) && super::record::name_of(&proposal.entry) == name))
    })),
    ("No copy can commit, but the client can still retry", |s| s.each(|name| {
        let request = s.run.writes[name].request.and_then(|it| s.now().cluster.request(it));
        request.is_some_and(|it| it.ending.is_none()) && s.has_no_viable_entry(name)
    })),

    ("The committed copy is entry {#}, of term {#}", |s| s.each(|name| {
        s.commits(name).iter().any(|it| [it.index, it.term] == s.numbers[..])
    })),
    ("The discarded copy of {w} was of term {#}", |s| s.each(|name| {
        happened!(s, Log(LogEvent::Truncated { removed, .. }) if removed.iter().any(|gone| {
            gone.term == s.numbers[0] && s.appends(name).iter().any(|it| (it.index, it.term) == (gone.index, gone.term))
        }))
    })),
    ("The state machine skips every later copy", |s| s.each(|it| s.commits(it).len() > 1 && s.run.writes[it].request.is_some())),
    ("A plain proposal has no request id, so the state machine applies every copy", |s| s.each(|it| s.run.writes[it].request.is_none())),
    ("It did not swap, because the value was {t}", |s| s.fails_to_swap()),
    ("The state machine remembers only the last 256 requests, so it ignores a older one", |s| s.each(|it| s.is_outside_window(it))),
    ("The committed value was {t}", |s| happened!(s, Client(ClientEvent::RequestAnswered { stale: Some(stale), .. })
        if quoted(stale.newest.as_deref()) == s.texts[0])),
    ("The check failed: {n}’s entry {#} had term {#}, not {#}", |s| s.has_rejected()),
    ("{n} lacked entry {#}, which the append checked", |s| s.has_rejected()),
];

impl Said<'_> {
    pub(super) fn is_acknowledged(&self, name: &str) -> bool {
        happened!(Said { since: 0, ..self.clone() }, Client(ClientEvent::RequestAnswered { text, .. }) if **text == *name)
    }

    /// A write is undecided only as long as its client waits or a copy is left.
    pub(super) fn is_undecided(&self, name: &str) -> bool {
        let (now, write) = (self.now(), &self.run.writes[name]);
        let waits = write.request.is_some_and(|id| {
            now.cluster.request_wait(id).is_some() || now.cluster.is_request_queued(id)
        });
        let is_known = write.commits.iter().any(|it| it.step <= self.at);
        !is_known && (waits || !self.is_gone(name))
    }

    fn is_gone(&self, name: &str) -> bool {
        let now = self.now();
        let is_on_disk = |index, term| {
            now.nodes.iter().any(|node| {
                now.cluster
                    .synced_entry(node.id, index)
                    .is_some_and(|it| it.term == term && super::record::name_of(it) == name)
            })
        };
        now.log_holders(name).is_empty()
            && !now.is_in_message(name)
            && now.blockers(name).is_empty()
            && !self.appends(name).iter().any(|it| is_on_disk(it.index, it.term))
    }

    /// Returns whether a step that satisfies `test` has ended the last copy of each write.
    fn ends(&self, test: impl Fn(&Step, &str) -> bool) -> bool {
        self.each(|name| self.has_ended(name, |step| test(step, name)))
    }

    fn has_ended(&self, name: &str, test: impl Fn(&Step) -> bool) -> bool {
        let was_queued = |at: usize| {
            self.run.writes[name]
                .request
                .is_some_and(|it| self.run.steps[at].cluster.is_request_queued(it))
        };
        let was_left = |at: usize| !self.at(at).is_gone(name) || was_queued(at);
        (self.run.writes[name].attempts[0].0..=self.at)
            .rev()
            .any(|at| test(&self.run.steps[at]) && self.at(at).is_gone(name) && was_left(at - 1))
    }

    pub(super) fn is_lost_in_crash(&self, name: &str) -> bool {
        self.has_ended(name, |step| {
            step.events.iter().any(|it| matches!(it, Machine(MachineEvent::Crashed { node, .. }) if *node == self.node(0)))
        })
    }

    fn is_lost_in_message(&self) -> bool {
        self.ends(|step, name| step.has_message(name, |it| matches!(it, NetworkEvent::Lost { .. })))
    }

    fn is_held_back(&self, name: &str) -> bool {
        let Some(first) = self.appends(name).first().copied() else {
            return false;
        };
        let rows = &self.run.steps[first.step].node(first.node).progress;
        let is_append = |it: &NetworkEvent| matches!(it, NetworkEvent::Sent { message } if message.kind == MessageType::MsgApp);
        first.node == self.node(0)
            && rows.iter().all(|row| row.follower == first.node || row.inflights.full)
            && !self.steps().iter().any(|step| step.has_message(name, is_append))
    }

    /// Returns whether another entry is committed at an index of the first write.
    fn has_rival(&self) -> bool {
        let (name, index) = (&self.subject[0], self.numbers[0]);
        let is_own =
            |term| self.appends(name).iter().any(|it| it.index == index && Some(it.term) != term);
        let rivals = self.committed_at(index);
        !self.run.writes.contains_key(name) && !rivals.is_empty()
            || rivals
                .iter()
                .any(|(term, other)| if other == name { is_own(Some(*term)) } else { is_own(None) })
    }

    /// Iterates over the steps in which a proposal can have come to a node's raft.
    fn arrivals(&self, name: &str) -> impl Iterator<Item = &Step> {
        let (steps, write) = (&self.run.steps, &self.run.writes[name]);
        let arrives = move |at: &usize| {
            write.attempts.iter().any(|(step, _)| step == at)
                || matches!(steps[*at].input, Input::Node(_, NodeInput::Resume))
                || matches!(&steps[*at].events[..], [Node(NodeEvent::ProposalUnblocked { proposal, .. }), ..]
                    if super::record::name_of(&proposal.entry) == name)
                || steps[*at].has_message(name, |it| matches!(it, NetworkEvent::Delivered { .. }))
        };
        (write.attempts[0].0..=self.at).filter(arrives).map(|at| &steps[at])
    }

    /// Returns whether a line is logged when each proposal arrives, by the sentence's node if any.
    fn drops(&self, test: impl Fn(&RaftEvent) -> bool) -> bool {
        self.each(|name| {
            self.arrivals(name).flat_map(|it| &it.events).any(|event| {
                matches!(event, Node(NodeEvent::Raft { node, event }) if test(event) && self.nodes.iter().all(|it| *it == [*node]))
            })
        })
    }

    fn refuses(&self, test: impl Fn(ConfChangeRefusal) -> bool) -> bool {
        self.drops(
            |line| matches!(line, RaftEvent::IgnoringConfChange(ignored) if test(ignored.reason)),
        )
    }
}
