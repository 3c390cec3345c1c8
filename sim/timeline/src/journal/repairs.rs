//! Records rejected appends, the match that ends them, and removed entries.
use super::{Backoff, Cause, Fact, Recorder, Rejection, Removal, Topic};
use cluster::event::{Event, LogEvent, MachineEvent, NetworkEvent, NodeEvent, TruncateReason};
use cluster::view::{EntryView, MessageView, NodeView};
use raft_core::{EntryId, MessageType, NodeId, ProgressState, RaftEvent, StateType};
use std::sync::Arc;

/// The number of entries that a removal keeps. No diagram has more columns.
const MAX_REMOVED_ENTRIES: usize = 64;

impl Recorder<'_> {
    /// `later` has the events of the step that follow `event`.
    pub(super) fn record_repair(&mut self, event: &Event, later: &[Event]) {
        match *event {
            Event::Network(NetworkEvent::Delivered { ref message })
                if message.kind == MessageType::MsgApp =>
            {
                self.record_append(message, later);
            }
            Event::Network(NetworkEvent::Sent { ref message }) if self.is_trace() => {
                self.record_rejection_of_trace(message);
            }
            Event::Log(LogEvent::AppRejected {
                follower,
                leader,
                index,
                leader_term,
                follower_term,
                hint,
                hint_term,
            }) => {
                let (Cause::Message(append), Some(node)) =
                    (self.cause, self.lab.node_summary(follower))
                else {
                    return;
                };
                let rejection = Rejection {
                    leader,
                    term: append.term,
                    index,
                    log_end: Some(node.log.last)
                        .filter(|last| follower_term.is_none() && *last < index),
                    terms: follower_term.map(|own| (own, leader_term)),
                    hint: EntryId { index: hint, term: hint_term },
                    strategy: Some(self.lab.probe()),
                };
                self.record_rejection(follower, rejection);
            }
            Event::Log(ref event @ LogEvent::RejectHandled { .. }) => {
                self.record_backoff(event, later)
            }
            Event::Log(LogEvent::ProgressChanged { follower, ref before, ref after, .. })
                if before.state == ProgressState::Probe && before.matched < after.matched =>
            {
                let topic = Topic::Repair(follower);
                if matches!(self.facts(topic).next(), Some(Fact::Matched { .. })) {
                    self.add(topic, Fact::Acknowledged);
                }
            }
            Event::Node(NodeEvent::Raft { node, event: RaftEvent::Restored { .. } }) => {
                self.supersede(node);
            }
            Event::Log(LogEvent::Truncated { node, ref removed, reason }) => {
                self.record_removal(node, removed, reason);
            }
            Event::Machine(MachineEvent::TornTailCut { node }) => {
                let topic = Topic::Removal(node);
                if matches!(self.facts(topic).next(), Some(Fact::Removed(it)) if it.is_torn) {
                    self.add(topic, Fact::TornRecordCut);
                }
            }
            _ => {}
        }
    }

    fn record_backoff(&mut self, event: &LogEvent, later: &[Event]) {
        let LogEvent::RejectHandled {
            leader,
            follower,
            rejected,
            hint,
            hint_term,
            search,
            state,
            next_before,
            next_after,
            strategy,
            stale: false,
            ..
        } = *event
        else {
            return;
        };
        let topic = Topic::Repair(follower);
        let is_repeated = matches!(self.facts(topic).next(), Some(Fact::BackedOff(last)) if last.next_after == next_after);
        if is_repeated || self.open_rejection(follower).is_none_or(|it| it.leader != leader) {
            return;
        }
        let next_after_snapshot = later.iter().find_map(|event| match event {
            Event::Log(LogEvent::ProgressChanged { follower: of, before, after, .. })
                if *of == follower && before.pending_snapshot < after.pending_snapshot =>
            {
                Some(after.next)
            }
            _ => None,
        });
        let hint = EntryId { index: hint, term: hint_term };
        let backoff = Backoff {
            follower,
            rejected,
            hint,
            state,
            strategy,
            search,
            next_before,
            next_after,
            next_after_snapshot,
        };
        self.add(topic, Fact::BackedOff(Arc::new(backoff)));
    }

    /// Returns the latest rejection of a follower, unless its repair has been superseded.
    fn latest_rejection(&self, follower: NodeId) -> Option<&Rejection> {
        let mut facts =
            self.facts(Topic::Repair(follower)).take_while(|it| **it != Fact::Superseded);
        facts.find_map(|fact| match fact {
            Fact::Rejected(rejection) => Some(&**rejection),
            _ => None,
        })
    }

    /// Returns the latest rejection of a follower that has accepted no append since.
    fn open_rejection(&self, follower: NodeId) -> Option<&Rejection> {
        let latest = self.facts(Topic::Repair(follower)).next()?;
        let is_open = matches!(latest, Fact::Rejected(_) | Fact::BackedOff(_));
        self.latest_rejection(follower).filter(|_| is_open)
    }

    fn supersede(&mut self, follower: NodeId) {
        if self.latest_rejection(follower).is_some() {
            self.add(Topic::Repair(follower), Fact::Superseded);
        }
    }

    /// A retry or a pipelined append is rejected at the same index or a higher one, and is no new
    /// attempt to find the match.
    fn record_rejection(&mut self, follower: NodeId, rejection: Rejection) {
        let earlier = self.open_rejection(follower).filter(|it| it.term == rejection.term);
        if earlier.is_none_or(|earlier| rejection.index < earlier.index) {
            self.add(Topic::Repair(follower), Fact::Rejected(Arc::new(rejection)));
        }
    }

    fn record_rejection_of_trace(&mut self, response: &MessageView) {
        let MessageView { kind, from, to: leader, term, index, reject, .. } = *response;
        if kind != MessageType::MsgAppResp || !reject || index == 0 {
            return;
        }
        // In the paper, a follower also rejects the append of a leader whose term is too old.
        let leads = |it: NodeView| (it.role, it.term) == (StateType::Leader, term);
        if self.lab.node_summary(leader).is_some_and(leads) {
            let log_end =
                self.lab.node_summary(from).map(|it| it.log.last).filter(|last| *last < index);
            let hint = EntryId { index: response.reject_hint, term: response.log_term };
            let term_in = |node| Some(self.lab.entries(node, index..=index).pop()?.term);
            let terms = term_in(from).zip(term_in(leader));
            self.record_rejection(
                from,
                Rejection { leader, term, index, log_end, terms, hint, strategy: None },
            );
        }
    }

    fn record_append(&mut self, append: &MessageView, later: &[Event]) {
        let follower = append.to;
        let Some(term) = self.latest_rejection(follower).map(|it| it.term) else {
            return;
        };
        if append.term > term {
            self.supersede(follower);
        } else if append.term == term
            && self.open_rejection(follower).is_some()
            && self.is_accepted(append, later)
        {
            self.add(Topic::Repair(follower), Fact::Matched { index: append.index });
        }
    }

    fn is_accepted(&self, append: &MessageView, later: &[Event]) -> bool {
        let MessageView { to, index, log_term, .. } = *append;
        let Some(node) = self.lab.node_summary(to).filter(|it| it.term == append.term) else {
            return false;
        };
        // A trace changes the log only in later steps.
        if self.is_trace() {
            let entries = self.lab.entries(to, index..=index);
            return index <= node.log.snapshot.0 || entries.iter().any(|it| it.term == log_term);
        }
        let is_next_delivery =
            |it: &Event| matches!(it, Event::Network(NetworkEvent::Delivered { .. }));
        let mut effects = later.iter().take_while(|it| !is_next_delivery(it));
        !effects.any(|it| matches!(it, Event::Log(LogEvent::AppRejected { .. })))
    }

    fn record_removal(&mut self, node: NodeId, removed: &[EntryView], reason: TruncateReason) {
        let Some((first, last)) = removed.first().zip(removed.last()) else {
            return;
        };
        let torn = self.lab.cluster().and_then(|cluster| cluster.torn_entry(node));
        let removal = Removal {
            entries: removed.iter().take(MAX_REMOVED_ENTRIES).cloned().collect(),
            last: last.index,
            reason,
            is_torn: torn == Some(EntryId { index: first.index, term: first.term }),
            follows_rejection: self.latest_rejection(node).is_some(),
        };
        self.add(Topic::Removal(node), Fact::Removed(Arc::new(removal)));
    }
}
