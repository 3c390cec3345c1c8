//! Tracks the messages of a trace that are in flight.
use crate::{Record, What};
use cluster::input::MessageId;
use cluster::view::MessageView;
use raft_core::NodeId;
use std::collections::{BTreeMap, VecDeque};

/// The maximum number of messages in flight. Beyond it, the oldest message whose delivery or loss
/// is never recorded is dropped.
const MAX_FLIGHTS: usize = 1_000;

/// Links a record about a message to the other records about that message.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Route {
    /// The id of the message. Messages are renumbered from 1 in the order in which they first
    /// appear.
    pub(super) id: MessageId,
    /// For a send, the index of the record that delivers or loses the message. For a delivery or
    /// loss, the index of the send. `None` if the trace has no such record.
    pub(super) other: Option<usize>,
    /// For a duplicate, the id of the original message. For a send, the message's own id.
    pub(super) copy_of: MessageId,
}

/// Pairs each send with the delivery or loss of its message, and returns one link per record.
/// Messages are matched by id. Without ids, equal messages are matched in the order in which they
/// were sent.
///
/// Fails if a message differs from the one that was sent with the same id.
pub(super) fn route(records: &[Record]) -> Result<Vec<Route>, (usize, String)> {
    let mut routes = vec![Route::default(); records.len()];
    let mut by_id: BTreeMap<MessageId, usize> = BTreeMap::new();
    let mut by_content: BTreeMap<String, VecDeque<usize>> = BTreeMap::new();
    let mut numbers = 0;
    let mut number = || {
        numbers += 1;
        MessageId(numbers)
    };
    for (at, record) in records.iter().enumerate() {
        match &record.what {
            What::Send { message } | What::Duplicate { message, .. } => {
                let id = number();
                routes[at].id = id;
                routes[at].copy_of = match &record.what {
                    What::Duplicate { of, .. } => {
                        by_id.get(of).map_or(id, |first| routes[*first].id)
                    }
                    _ => id,
                };
                match message.id.is_none() {
                    true => by_content
                        .entry(message.text.to_string())
                        .or_default()
                        .push_back(at),
                    false => {
                        by_id.insert(message.id, at);
                    }
                }
            }
            What::Receive { message } | What::Lose { message, .. } => {
                let sent = match message.id.is_none() {
                    true => by_content
                        .get_mut(&message.text.to_string())
                        .and_then(VecDeque::pop_front),
                    false => by_id.get(&message.id).copied(),
                };
                let Some(sent) = sent.filter(|sent| routes[*sent].other.is_none()) else {
                    // The message was sent before the trace starts, or its send was not recorded.
                    routes[at].id = number();
                    continue;
                };
                let first = records[sent].what.message();
                if first.is_some_and(|first| first.text != message.text) {
                    return Err((
                        at,
                        format!(
                            "`message`: the message with the id {} is another one than when it was sent",
                            message.id.0
                        ),
                    ));
                }
                routes[at].id = routes[sent].id;
                routes[at].other = Some(sent);
                routes[sent].other = Some(at);
            }
            _ => {}
        }
    }
    Ok(routes)
}

/// The messages in flight, in the order in which they were sent.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Flights(Vec<Flight>);

/// A message in flight.
#[derive(Clone, Debug, PartialEq)]
struct Flight {
    view: MessageView,
    /// Whether the trace records the delivery or loss of the message.
    ends: bool,
}

impl Flights {
    pub(super) fn views(&self) -> Vec<MessageView> {
        self.0.iter().map(|flight| flight.view.clone()).collect()
    }

    /// Adds a message. If that exceeds [`MAX_IN_FLIGHT`], removes and returns the oldest message
    /// whose end the trace does not record.
    pub(super) fn send(&mut self, view: MessageView, ends: bool) -> Option<MessageView> {
        self.0.push(Flight { view, ends });
        let oldest = self.0.iter().position(|flight| !flight.ends);
        let too_many = self.0.len() > MAX_FLIGHTS;
        oldest
            .filter(|_| too_many)
            .map(|oldest| self.0.remove(oldest).view)
    }

    /// Removes and returns the message with this id, if it is in flight.
    pub(super) fn end(&mut self, id: MessageId) -> Option<MessageView> {
        let index = self.0.iter().position(|flight| flight.view.id == id)?;
        Some(self.0.remove(index).view)
    }

    /// Removes and returns the messages from `from` to `to` that were sent before message `id` and
    /// whose end the trace does not record. The caller treats them as lost when `id` arrives.
    pub(super) fn overtaken(
        &mut self,
        from: NodeId,
        to: NodeId,
        id: MessageId,
    ) -> Vec<MessageView> {
        let overtaken = self.0.extract_if(.., |Flight { view, ends }| {
            !*ends && (view.from, view.to) == (from, to) && view.id < id
        });
        overtaken.map(|flight| flight.view).collect()
    }
}
