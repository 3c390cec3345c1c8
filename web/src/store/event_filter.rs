//! The event filter, which selects the events that a search stops at and the timeline shows.
use super::Store;
use crate::i18n::{Key, keys};
use raft_core::MessageType;
use timeline::{Direction, Kind, Stop};

/// Every filter with the locale key of its name, in the order that the picker lists them.
pub(crate) const EVENT_FILTERS: &[(Kind, Key)] = &[
    (Kind::Election, keys::SOUGHT_ELECTION),
    (Kind::Commit, keys::SOUGHT_COMMIT),
    (Kind::Rejection, keys::SOUGHT_REJECTION),
    (Kind::Truncation, keys::SOUGHT_TRUNCATION),
    (Kind::Snapshot, keys::SOUGHT_SNAPSHOT),
    (Kind::Membership, keys::SOUGHT_MEMBERSHIP),
    (Kind::Client, keys::SOUGHT_CLIENT),
    (Kind::Crash, keys::SOUGHT_CRASH),
    (Kind::Restart, keys::SOUGHT_RESTART),
    (Kind::Fault, keys::SOUGHT_FAULT),
    (Kind::Violation, keys::SOUGHT_VIOLATION),
    (Kind::Message(MessageType::MsgApp), keys::SOUGHT_APP),
    (
        Kind::Message(MessageType::MsgAppResp),
        keys::SOUGHT_APP_RESP,
    ),
    (Kind::Message(MessageType::MsgVote), keys::SOUGHT_VOTE),
    (Kind::Message(MessageType::MsgSnap), keys::SOUGHT_SNAP),
    (
        Kind::Message(MessageType::MsgHeartbeat),
        keys::SOUGHT_HEARTBEAT,
    ),
];

impl Store {
    /// Jumps to the next or previous event that matches the filter. Shows a notice if there is
    /// none.
    pub(super) fn seek_match(&mut self, direction: Direction) -> bool {
        if direction == Direction::Next {
            self.start_clock();
        }
        let Some(kind) = self.playback.event_filter else {
            return match direction {
                Direction::Next => self.step_forward(Stop::Interesting),
                Direction::Previous => self.step_back(Stop::Interesting),
            };
        };
        self.pause();
        self.run.has_user_moved = true;
        if self.run.timeline.find(kind, direction) {
            self.show_position();
            return true;
        }
        let filter = EVENT_FILTERS.iter().find(|(other, _)| *other == kind);
        let name = filter.map_or_else(String::new, |(_, key)| self.text(*key));
        let key = match direction {
            Direction::Next => keys::NOTICE_NONE_AHEAD,
            Direction::Previous => keys::NOTICE_NONE_BEFORE,
        };
        self.notify(key, vec![("what", name)])
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::Time;
    use timeline::Kinds;

    #[test]
    fn a_search_stops_only_at_matching_events() {
        let mut store = Store::with_scenario("figure-8");
        store.reduce(Time::Seek(0));
        store.reduce(Time::SetEventFilter(Some(Kind::Crash)));
        let mut found = Vec::new();
        for _ in 0..3 {
            store.reduce(Time::NextMatch);
            found.push(store.position());
            let mark = store.run.timeline.summary_at(store.position());
            assert!(mark.kinds.intersects(Kinds::CRASH));
        }
        assert!(found.windows(2).all(|pair| pair[0] < pair[1]), "{found:?}");
        store.reduce(Time::PrevMatch);
        assert_eq!(store.position(), found[1]);
    }

    #[test]
    fn a_search_without_a_match_keeps_the_position_and_shows_a_notice() {
        let mut store = Store::with_scenario("first-light");
        let here = store.position();
        store.reduce(Time::SetEventFilter(Some(Kind::Violation)));
        store.reduce(Time::PrevMatch);
        assert_eq!(store.position(), here);
        assert_eq!(store.view.notices.list().len(), 1);
    }
}
