//! The steps that a chain of causes needed, although they did not trigger it.

use super::cause::Effect;
use super::watch::{Reading, Scan, Watch};
use crate::function;
use crate::past::Past;
use cluster::event::LossReason;
use cluster::input::{Input, MessageId};
use raft_core::{Index, NodeId, StateType, Term};
use std::task::Poll;
use timeline::Direction;
use timeline::{Flight, MessageOutcome, Variable};

/// Returns the step that ended a fault, if the previous message on the link of a message was lost
/// to a cut or a crash. `arrival` is the position at which the message was delivered.
pub(super) fn end_of_fault(
    past: &mut Past,
    id: MessageId,
    arrival: usize,
) -> Option<(usize, Flight)> {
    let mut flights = past.flights_until(arrival).skip_while(|it| it.id != id);
    let flight = flights.next()?;
    let previous = flights.find(|it| (it.from, it.to) == (flight.from, flight.to))?;
    drop(flights);
    let position = match previous.end? {
        (lost, MessageOutcome::Lost(LossReason::Down)) => {
            let spans = past.timeline().chronicle().spans(flight.to);
            spans.iter().find(|span| span.from > lost && span.up)?.from
        }
        (lost, MessageOutcome::Lost(LossReason::Cut)) => {
            let inputs = past.inputs(lost + 1..arrival);
            let changes = inputs.filter(|(_, input)| matches!(input, Input::Network(_)));
            let mut changes = Vec::from_iter(changes.map(|(position, _)| position)).into_iter();
            changes.find(|at| !past.lab(*at).cuts().contains(&(flight.from, flight.to)))?
        }
        _ => return None,
    };
    (position < arrival).then_some((position, flight))
}

/// Returns the index and the term of the entry that a variable refers to at `position`.
pub(super) fn entry_of(past: &mut Past, watch: Watch, position: usize) -> Option<(Index, Term)> {
    let lab = past.lab(position);
    let index = match (watch.variable, watch.read(&lab)) {
        (Variable::Entry(index), _)
        | (
            Variable::Committed | Variable::Applied | Variable::LastApplied,
            Reading::Number(index),
        ) => index,
        _ => return None,
    };
    let term = match lab.entries(watch.node, index..=index).first() {
        Some(entry) => entry.term,
        None => {
            let mut nodes = lab.node_summaries().into_iter();
            let snapshot = nodes.find(|node| node.id == watch.node)?.log.snapshot;
            (snapshot.0 == index).then_some(snapshot.1)?
        }
    };
    Some((index, term))
}

/// Returns the step in which the leader of an entry's term appended it, up to `position`. If the
/// term has several leaders, `text` tells their entries apart.
pub(crate) fn first_append(
    past: &mut Past,
    (index, term): (Index, Term),
    text: Option<&str>,
    position: usize,
) -> Option<Effect> {
    let chronicle = past.timeline().chronicle();
    let elected = |node: NodeId| {
        let mut spans = chronicle.spans(node).iter();
        let span = spans.find(|span| span.role == StateType::Leader && span.term == term)?;
        Some((node, span.from.max(1)))
    };
    // A term has several leaders only if a rule is off.
    let leaders = Vec::from_iter(chronicle.nodes().filter_map(elected));
    let text = text.filter(|_| leaders.len() > 1);
    leaders.into_iter().find_map(|(node, elected)| {
        let variable = Variable::Entry(index);
        let mut scan = Scan {
            watch: Watch { node, variable },
            positions: elected..position + 1,
            direction: Direction::Next,
        };
        let change = loop {
            if let Poll::Ready(change) = scan.advance(past) {
                break change?;
            }
        };
        let has_text = |text: &str| {
            let entries = past.lab(change.position).entries(node, index..=index);
            entries.iter().any(|it| *it.text == *text)
        };
        let is_created = change.after == Reading::Entry(term) && text.is_none_or(has_text);
        let call = past.step(change.position).calls.named(function::appendEntry).next_back();
        is_created.then_some(Effect { position: change.position, node, call })
    })
}

/// Returns the position of the restart that began the process which `node` runs at `position`.
pub(super) fn last_restart(past: &Past, node: NodeId, position: usize) -> Option<usize> {
    let spans = past.timeline().chronicle().spans(node);
    let spans = &spans[..spans.partition_point(|span| span.from <= position)];
    let crash = spans.iter().rposition(|span| !span.up)?;
    spans.get(crash + 1).map(|span| span.from)
}
