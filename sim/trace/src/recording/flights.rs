//! The messages in flight, according to a trace.
use crate::{Record, What};
use cluster::input::MessageId;
use cluster::view::MessageView;
use raft_core::NodeId;
use std::collections::{BTreeMap, VecDeque};

/// Maximum number of messages that are drawn in flight; in a trace with many more sendings than arrivals the oldest are
/// left out.
const MAX_FLIGHTS: usize = 1_000;

/// Connects the record of a message with the other records about it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Route {
    /// Its id, numbered in order of sending from 1.
    pub(super) id: MessageId,
    /// For a sending: the record in which the message ends, if there is one. For an end: the record of its sending.
    pub(super) other: Option<usize>,
    /// For a copy: the id of the original; otherwise its own.
    pub(super) copy_of: MessageId,
}

/// Connects the sending and the end of every message: by id, or, without ids, equal messages in order of sending. An
/// error contains the index of its record.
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
                    // It was sent before the start of the trace, or its sending is not recorded.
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

/// The messages in flight, in order of sending.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Flights(Vec<Flight>);

#[derive(Clone, Debug, PartialEq)]
struct Flight {
    view: MessageView,
    /// Whether the trace records its end.
    ends: bool,
}

impl Flights {
    pub(super) fn views(&self) -> Vec<MessageView> {
        self.0.iter().map(|flight| flight.view.clone()).collect()
    }

    /// Adds a message. Returns the one that is dropped in exchange, when too many are in flight.
    pub(super) fn send(&mut self, view: MessageView, ends: bool) -> Option<MessageView> {
        self.0.push(Flight { view, ends });
        let oldest = self.0.iter().position(|flight| !flight.ends);
        let too_many = self.0.len() > MAX_FLIGHTS;
        oldest
            .filter(|_| too_many)
            .map(|oldest| self.0.remove(oldest).view)
    }

    /// Removes and returns a message, if it was in flight.
    pub(super) fn end(&mut self, id: MessageId) -> Option<MessageView> {
        let index = self.0.iter().position(|flight| flight.view.id == id)?;
        Some(self.0.remove(index).view)
    }

    /// Removes and returns the messages of a link that were sent before the one that has just arrived, and whose end
    /// the trace does not record.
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
