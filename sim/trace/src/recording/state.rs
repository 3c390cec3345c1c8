//! The state of all nodes and messages at one point of a trace, and how each record changes it.
use super::in_flight::{InFlightMessage, InFlightMessages, MessageLink};
use super::node::Node;
use crate::fields::{to_payload, to_raft_entries};
use crate::{NodeAtStart, Record, RecordKind};
use cluster::event::{
    Event, LogEvent, LossReason, MachineEvent, NetworkEvent, NodeEvent, StateAtCrash,
    TruncateReason,
};
use cluster::view::{EntryText, EntryView, MessageView};
use litemap::LiteMap;
use raft_core::{
    ConfState, Entry, EntryId, Index, MessageType, NodeId, RaftEvent, StateType, Term,
};

/// The nodes and the messages in flight after some number of records.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct State {
    pub(super) nodes: LiteMap<NodeId, Node>,
    pub(super) in_flight: InFlightMessages,
    pub(super) now_ms: u64,
}

/// A record with the facts about it that only a pass over the whole trace reveals.
#[derive(Clone, Copy, Debug)]
pub(super) struct RecordContext<'a> {
    pub(super) record: &'a Record,
    pub(super) link: MessageLink,
    /// For a send, the time of the message's delivery or loss in milliseconds. `None` if the trace
    /// records neither.
    pub(super) end_ms: Option<u64>,
    /// The initial configuration of the nodes.
    pub(super) config: &'a ConfState,
}

/// The effects of a record that the invariant checks need.
#[derive(Clone, Debug, Default)]
pub(super) struct Effects {
    /// The first and last index of the appended entries.
    pub(super) appended: Option<(Index, Index)>,
    /// The entry that the state machine applied, if the log contains its index.
    pub(super) applied: Option<Entry>,
    /// Set if the state machine applied an entry out of order.
    pub(super) out_of_order_apply: Option<OutOfOrderApply>,
    /// The index and term of an installed snapshot.
    pub(super) installed: Option<(Index, Term)>,
    /// The node's previous term, if the record's term is lower.
    pub(super) term_fell_from: Option<Term>,
    /// For a vote, the candidate that the node had already voted for in this term, or 0.
    pub(super) previous_vote: NodeId,
}

/// An entry that was applied when a different index was next.
#[derive(Clone, Copy, Debug)]
pub(super) struct OutOfOrderApply {
    /// The index that should have been applied.
    pub(super) expected: Index,
    /// The index that was applied instead.
    pub(super) index: Index,
}

/// A record that contradicts the records before it.
pub(super) struct RecordError {
    /// The index of the record.
    pub(super) record: usize,
    pub(super) reason: String,
}

impl State {
    /// Creates the state before the first record from the trace's header.
    pub(super) fn at_start(nodes: &[NodeAtStart], config: &ConfState) -> Self {
        let mut state = Self::default();
        for start in nodes {
            let node = Node::at_start(start, config.clone());
            state.nodes.insert(start.node, node);
        }
        state
    }

    /// Applies a record and appends the resulting events to `events`. Fails with an explanation if
    /// the record is impossible in this state.
    pub(super) fn apply(
        &mut self,
        context: &RecordContext<'_>,
        events: &mut Vec<Event>,
    ) -> Result<Effects, String> {
        let record = context.record;
        let mut effects = Effects::default();
        match &record.what {
            RecordKind::Violated { .. } => {}
            RecordKind::Start {
                commit,
                last,
                vote,
                entries,
            } => {
                let entries = to_raft_entries(entries);
                self.start(context, (*last, *commit), &entries, events)?;
                self.node_for_record(record)?.vote = *vote;
                effects.appended = index_range(&entries);
            }
            RecordKind::Lose { message, reason } => {
                let (message, reason) = (self.take_message(context, message), *reason);
                events.push(Event::Network(NetworkEvent::Lost { message, reason }));
            }
            RecordKind::Receive { message } => {
                self.receive(context, message, events)?;
                effects.term_fell_from = update_term(self.node_for_record(record)?, record, events);
            }
            RecordKind::Send { message } | RecordKind::Duplicate { message, .. } => {
                effects.term_fell_from = update_term(self.node_for_record(record)?, record, events);
                self.send(context, message, events)?;
            }
            _ => {
                let state = self.node_for_record(record)?;
                effects.term_fell_from = update_term(state, record, events);
                apply_to_node(state, record, events, &mut effects)?;
            }
        }
        Ok(effects)
    }

    /// Returns the node of a record. Fails if the node is unknown or down. Only two kinds of record
    /// are possible while it is down: a truncation caused by the crash, and the duplication of a
    /// message.
    fn node_for_record(&mut self, record: &Record) -> Result<&mut Node, String> {
        let id = record.node;
        let may_be_down = matches!(
            record.what,
            RecordKind::Truncate { .. } | RecordKind::Duplicate { .. }
        );
        match self.nodes.get_mut(&id) {
            Some(node) if node.up || may_be_down => Ok(node),
            Some(_) => Err(format!(
                "n{id} is down: expected a `start` event before this one"
            )),
            None => Err(format!(
                "n{id} is unknown: list it in `nodes` on the first line, or add a `start` event \
                 before this one"
            )),
        }
    }

    /// Applies a `start` record, which adds a new node or restarts a crashed one.
    fn start(
        &mut self,
        context: &RecordContext<'_>,
        (last, commit): (Index, Index),
        entries: &[Entry],
        events: &mut Vec<Event>,
    ) -> Result<(), String> {
        let Record { node: id, term, .. } = *context.record;
        let restarted = Event::Machine(MachineEvent::Restarted {
            node: id,
            term,
            commit,
            last,
        });
        let Some(node) = self.nodes.get_mut(&id) else {
            let mut node = Node::with_unknown_log(last, context.config.clone());
            node.start(last, commit, entries)?;
            node.set_term(term);
            self.nodes.insert(id, node);
            events.push(Event::Machine(MachineEvent::NodeAdded { node: id }));
            if (last, commit, term) != (0, 0, 0) {
                events.push(restarted);
            }
            return Ok(());
        };
        if node.up {
            return Err(format!(
                "n{id} is already running: expected a `crash` event before this `start`"
            ));
        }
        // Entries from earlier records that the disk does not have were lost in the crash.
        let kept = entries
            .first()
            .map_or(last, |first| last.min(first.index.saturating_sub(1)));
        let removed = node.entries(kept.saturating_add(1)..=node.log.last());
        if !removed.is_empty() {
            events.push(truncation_event(id, removed, TruncateReason::Crash));
        }
        node.start(last, commit, entries)?;
        node.set_term(term);
        events.push(restarted);
        Ok(())
    }

    /// Applies a `receive` record. Earlier messages on the same link whose end the trace does not
    /// record count as lost.
    fn receive(
        &mut self,
        context: &RecordContext<'_>,
        message: &MessageView,
        events: &mut Vec<Event>,
    ) -> Result<(), String> {
        self.node_for_record(context.record)?.receive(message);
        if message.to != context.record.node {
            return Err(format!(
                "`message.to`: expected {}, the node that receives it, found {}",
                context.record.node, message.to
            ));
        }
        let view = self.take_message(context, message);
        let lost = self.in_flight.remove_overtaken(view.from, view.to, view.id);
        events.extend(lost.into_iter().map(unrecorded_loss));
        events.push(Event::Network(NetworkEvent::Delivered { message: view }));
        Ok(())
    }

    /// Applies a `send` or `duplicate` record. If too many messages are then in flight, the oldest
    /// one whose end the trace does not record counts as lost.
    fn send(
        &mut self,
        context: &RecordContext<'_>,
        message: &MessageView,
        events: &mut Vec<Event>,
    ) -> Result<(), String> {
        // A forwarded `MsgTransferLeader` keeps the transferee in `from`.
        let is_transfer = message.kind == MessageType::MsgTransferLeader;
        if message.from != context.record.node && !is_transfer {
            return Err(format!(
                "`message.from`: expected {}, the node that sends it, found {}",
                context.record.node, message.from
            ));
        }
        let message = message_in_flight(context, message, self.now_ms);
        let evicted = self.in_flight.insert(InFlightMessage {
            view: message.clone(),
            has_recorded_end: context.end_ms.is_some(),
        });
        events.push(Event::Network(match context.record.what {
            RecordKind::Duplicate { .. } => NetworkEvent::Duplicated {
                message,
                of: context.link.copy_of,
                chance: false,
            },
            _ => NetworkEvent::Sent { message },
        }));
        events.extend(evicted.map(unrecorded_loss));
        Ok(())
    }

    /// Removes and returns a message that is delivered or lost. Creates its view if the trace does
    /// not record its send.
    fn take_message(&mut self, context: &RecordContext<'_>, message: &MessageView) -> MessageView {
        let in_flight = self.in_flight.remove(context.link.id);
        in_flight.unwrap_or_else(|| message_in_flight(context, message, self.now_ms))
    }
}

/// Sets a node's term to the record's term. A change of term clears the node's vote and leader, and
/// an increase appends a `TermChanged` event. Returns the previous term if the term decreases.
fn update_term(state: &mut Node, record: &Record, events: &mut Vec<Event>) -> Option<Term> {
    let (node, from, to) = (record.node, state.term, record.term);
    if to != from {
        state.set_term(to);
    }
    if to > from {
        events.push(Event::Node(NodeEvent::TermChanged { node, from, to }));
    }
    (to < from).then_some(from)
}

/// Applies a record that changes only its own node, appends the resulting events to `events`, and
/// fills in `effects`. Fails if the record contradicts the node's log.
#[expect(clippy::too_many_lines, reason = "one flat arm per kind of record")]
fn apply_to_node(
    state: &mut Node,
    record: &Record,
    events: &mut Vec<Event>,
    effects: &mut Effects,
) -> Result<(), String> {
    let Record { node, term, .. } = *record;
    match record.what {
        RecordKind::Crash => {
            let was = StateAtCrash {
                role: state.role,
                term,
                vote: state.vote,
                commit: state.committed,
            };
            state.crash();
            events.push(Event::Machine(MachineEvent::Crashed {
                was,
                node,
                outbox_lost: 0,
            }));
        }
        RecordKind::Role { role: to } => {
            let from = state.role;
            state.set_role(node, to);
            // A candidate starts a new election when its election timer expires again.
            if from != to || to == StateType::Candidate {
                events.push(Event::Node(NodeEvent::RoleChanged {
                    node,
                    term,
                    from,
                    to,
                }));
            }
        }
        RecordKind::Vote { candidate } => {
            effects.previous_vote = std::mem::replace(&mut state.vote, candidate);
            events.push(Event::Node(NodeEvent::VoteCast {
                node,
                term,
                candidate,
            }));
        }
        RecordKind::Append { ref entries } => {
            let entries = to_raft_entries(entries);
            state.append(&entries)?;
            effects.appended = index_range(&entries);
            if let Some((first, last)) = effects.appended {
                events.push(Event::Log(LogEvent::Appended { node, first, last }));
            }
        }
        RecordKind::Truncate { first, last } => {
            let (removed, reason) = state.truncate(first, last)?;
            events.push(truncation_event(node, removed, reason));
        }
        RecordKind::Commit { index: to } => {
            let from = std::mem::replace(&mut state.committed, to);
            if to > from {
                events.push(Event::Log(LogEvent::Committed { node, from, to }));
            }
        }
        RecordKind::Apply { index, ref data } => {
            let payload = to_payload(data);
            let text = EntryText::new(payload.clone());
            let skipped = state.next_apply.filter(|expected| *expected != index);
            effects.out_of_order_apply =
                skipped.map(|expected| OutOfOrderApply { expected, index });
            effects.applied = state.apply(index, payload);
            events.push(Event::Log(LogEvent::Applied { node, index, text }));
        }
        RecordKind::Snapshot { index, log_term } => {
            state.take_snapshot(index, log_term);
            events.push(Event::Log(LogEvent::SnapshotTaken {
                node,
                index,
                term: log_term,
                bytes: 0,
            }));
        }
        RecordKind::Restore { index, log_term } => {
            restore_snapshot(state, node, index, log_term, events)
        }
        RecordKind::Install { index, log_term } => {
            if state.log.prev_id().index < index {
                restore_snapshot(state, node, index, log_term, events);
            }
            state.install(index, log_term);
            effects.installed = Some((index, log_term));
            events.push(Event::Log(LogEvent::SnapshotInstalled {
                node,
                index,
                term: log_term,
            }));
        }
        RecordKind::Compact { first, last } => {
            state.compact(last)?;
            events.push(Event::Log(LogEvent::Compacted { node, first, last }));
        }
        RecordKind::Config { index, ref config } => {
            state.config = config.clone();
            events.push(Event::Log(LogEvent::ConfChanged {
                node,
                index,
                config: config.clone(),
            }));
        }
        // `State::apply` handles these kinds itself.
        RecordKind::Term | RecordKind::Start { .. } | RecordKind::Violated { .. } => {}
        RecordKind::Send { .. }
        | RecordKind::Duplicate { .. }
        | RecordKind::Receive { .. }
        | RecordKind::Lose { .. } => {}
    }
    Ok(())
}

/// Replaces a node's log with a leader's snapshot and appends the resulting events.
fn restore_snapshot(
    state: &mut Node,
    node: NodeId,
    index: Index,
    term: Term,
    events: &mut Vec<Event>,
) {
    let event = RaftEvent::Restored {
        id: node,
        commit: state.committed,
        last: state.log.last_id(),
        snapshot: EntryId { index, term },
    };
    events.push(Event::Node(NodeEvent::Raft { node, event }));
    let removed = state.restore(index, term);
    if !removed.is_empty() {
        let reason = TruncateReason::Snapshot { index, term };
        events.push(truncation_event(node, removed, reason));
    }
}

fn truncation_event(node: NodeId, removed: Vec<EntryView>, reason: TruncateReason) -> Event {
    Event::Log(LogEvent::Truncated {
        node,
        removed,
        reason,
    })
}

/// Returns the first and last index of `entries`, or `None` if there are none.
fn index_range(entries: &[Entry]) -> Option<(Index, Index)> {
    let (first, last) = entries.first().zip(entries.last())?;
    Some((first.index, last.index))
}

/// Returns the event for a lost message whose end the trace does not record.
fn unrecorded_loss(message: MessageView) -> Event {
    let reason = LossReason::Unrecorded;
    Event::Network(NetworkEvent::Lost { message, reason })
}

/// Returns the view of a message that is sent at `now_ms`, with its new id and its arrival time.
fn message_in_flight(
    context: &RecordContext<'_>,
    message: &MessageView,
    now_ms: u64,
) -> MessageView {
    let due_ms = context.end_ms.unwrap_or(now_ms + super::STEP_MS);
    MessageView {
        id: context.link.id,
        sent_ms: now_ms,
        due_ms: due_ms.max(now_ms),
        ..message.clone()
    }
}
