//! Finds the next or previous step with an event that matches a filter.
use super::mark::kinds_of_all;
use super::{Kinds, Timeline};
use cluster::event::{Event, NetworkEvent};
use raft_core::MessageType;

/// The kind of event that [`Timeline::find`] searches for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A node becomes leader.
    Election,
    /// The commit index of a node rises.
    Commit,
    /// An append is rejected, or a leader processes a rejection.
    Rejection,
    /// Entries are removed from a log.
    Truncation,
    /// A node's process crashes or panics.
    Crash,
    /// A node's process restarts.
    Restart,
    /// A snapshot is taken, sent, delivered, lost or installed.
    Snapshot,
    /// The configuration of a node changes, or a node is added.
    Membership,
    /// A fault is injected or removed: see [`EventKinds::FAULT`].
    Fault,
    /// A client sends a request or a proposal, or a request ends.
    Client,
    /// An invariant is violated.
    Violation,
    /// A message of this type is sent, delivered or lost.
    Message(MessageType),
}

/// The direction in which [`Timeline::find`] searches.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    /// Searches the later recorded steps, then at most [`SEARCH_LIMIT`](crate::SEARCH_LIMIT) new
    /// steps.
    Next,
    /// Searches the earlier steps.
    Previous,
}

impl Kind {
    /// Returns the event kinds that match this filter. Returns `None` for
    /// [`Message`](Self::Message), because step summaries do not record message types.
    pub fn kinds(self) -> Option<Kinds> {
        Some(match self {
            Self::Election => Kinds::ELECTION,
            Self::Commit => Kinds::COMMIT,
            Self::Rejection => Kinds::REJECT,
            Self::Truncation => Kinds::TRUNCATE,
            Self::Crash => Kinds::CRASH,
            Self::Restart => Kinds::RESTART,
            Self::Snapshot => Kinds::SNAPSHOT | Kinds::TRANSFER,
            Self::Membership => Kinds::MEMBERS | Kinds::CONFIG,
            Self::Fault => Kinds::FAULT,
            Self::Client => Kinds::CLIENT,
            Self::Violation => Kinds::VIOLATION,
            Self::Message(_) => return None,
        })
    }
}

impl Timeline {
    /// Seeks to the next or previous step with an event that matches `filter`. Returns `false` and
    /// changes nothing if there is no such step.
    pub fn find(&mut self, kind: Kind, direction: Direction) -> bool {
        if let Some(found) = self.find_recorded(kind, direction) {
            self.seek(found);
            return true;
        }
        // New steps have no summary until they are recorded, so their events are searched.
        let is_of_kind = |events: &[Event]| match kind.kinds() {
            Some(kinds) => kinds_of_all(events).intersects(kinds),
            None => events.iter().any(|event| is_about(event, kind)),
        };
        direction == Direction::Next && self.search(is_of_kind)
    }

    /// Returns the position of the nearest recorded step that matches `filter`.
    fn find_recorded(&self, kind: Kind, direction: Direction) -> Option<usize> {
        let (here, end) = (self.position(), self.len());
        let Some(kinds) = kind.kinds() else {
            return self.find_recorded_message(kind, direction);
        };
        let has = |position: &usize| self.mark_at(*position).kinds.intersects(kinds);
        match direction {
            Direction::Next => (here + 1..=end).find(has),
            Direction::Previous => (1..here).rfind(has),
        }
    }

    /// Returns the nearest recorded position at which a message that matches `filter` was sent,
    /// delivered or lost.
    fn find_recorded_message(&self, kind: Kind, direction: Direction) -> Option<usize> {
        let here = self.position();
        let flights = self.chronicle().flights();
        let of_kind = flights
            .iter()
            .filter(|flight| kind == Kind::Message(flight.kind));
        let positions = of_kind.flat_map(|flight| {
            let end = flight.end.map(|(position, _)| position);
            std::iter::once(flight.sent).chain(end)
        });
        match direction {
            Direction::Next => positions.filter(|position| *position > here).min(),
            Direction::Previous => positions
                .filter(|position| (1..here).contains(position))
                .max(),
        }
    }
}

/// Returns whether `event` sends, duplicates, delivers or loses a message that matches `filter`.
fn is_about(event: &Event, kind: Kind) -> bool {
    match event {
        Event::Network(NetworkEvent::Sent { message })
        | Event::Network(NetworkEvent::Duplicated { message, .. })
        | Event::Network(NetworkEvent::Delivered { message })
        | Event::Network(NetworkEvent::Lost { message, .. }) => kind == Kind::Message(message.kind),
        _ => false,
    }
}
