//! Finds the next or previous step in which something of a kind happened.
use super::mark::kinds_of_all;
use super::{Kinds, Timeline};
use cluster::event::{Event, NetworkEvent};
use raft_core::MessageType;

/// What to search for.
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
    Crash,
    Restart,
    /// A snapshot is taken, sent, arrives, is lost, or is installed.
    Snapshot,
    /// The configuration of a node changes, or a machine is added.
    Membership,
    /// A link is cut or restored, or a message dropped.
    Fault,
    /// A client's request or proposal.
    Client,
    Violation,
    /// A message of a type is sent, arrives or is lost.
    Message(MessageType),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    /// At later positions: first in the record, then in at most `SEARCH_LIMIT` new steps.
    Next,
    /// At earlier positions.
    Previous,
}

impl Kind {
    /// The kinds of marks that match; `None` if marks do not show it.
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
    /// Goes to the next or previous position at which something of a kind happened. `false` when there is none; then
    /// nothing changes.
    pub fn find(&mut self, kind: Kind, direction: Direction) -> bool {
        if let Some(found) = self.find_recorded(kind, direction) {
            self.seek(found);
            return true;
        }
        // New steps have no mark until they are recorded, so their events are searched.
        let is_of_kind = |events: &[Event]| match kind.kinds() {
            Some(kinds) => kinds_of_all(events).intersects(kinds),
            None => events.iter().any(|event| is_about(event, kind)),
        };
        direction == Direction::Next && self.search(is_of_kind)
    }

    /// The nearest recorded position.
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

/// Whether an event is about a message of the kind.
fn is_about(event: &Event, kind: Kind) -> bool {
    match event {
        Event::Network(NetworkEvent::Sent { message })
        | Event::Network(NetworkEvent::Duplicated { message, .. })
        | Event::Network(NetworkEvent::Delivered { message })
        | Event::Network(NetworkEvent::Lost { message, .. }) => kind == Kind::Message(message.kind),
        _ => false,
    }
}
