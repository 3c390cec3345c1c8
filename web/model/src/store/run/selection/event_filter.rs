//! The event filter, which selects the events that a search stops at and the timeline shows.
use crate::i18n::{Key, keys};
use crate::store::run::player::Player;
use raft_core::MessageType;
use timeline::{Direction, EventFilter, Stop};

/// Every filter with the locale key of its name, in the order that the picker lists them.
pub(crate) const EVENT_FILTERS: &[(EventFilter, Key)] = &[
    (EventFilter::Election, keys::SOUGHT_ELECTION),
    (EventFilter::Commit, keys::SOUGHT_COMMIT),
    (EventFilter::Rejection, keys::SOUGHT_REJECTION),
    (EventFilter::Truncation, keys::SOUGHT_TRUNCATION),
    (EventFilter::Snapshot, keys::SOUGHT_SNAPSHOT),
    (EventFilter::Membership, keys::SOUGHT_MEMBERSHIP),
    (EventFilter::Client, keys::SOUGHT_CLIENT),
    (EventFilter::Crash, keys::SOUGHT_CRASH),
    (EventFilter::Restart, keys::SOUGHT_RESTART),
    (EventFilter::Fault, keys::SOUGHT_FAULT),
    (EventFilter::Violation, keys::SOUGHT_VIOLATION),
    (EventFilter::Message(MessageType::MsgApp), keys::SOUGHT_APP),
    (EventFilter::Message(MessageType::MsgAppResp), keys::SOUGHT_APP_RESP),
    (EventFilter::Message(MessageType::MsgVote), keys::SOUGHT_VOTE),
    (EventFilter::Message(MessageType::MsgSnap), keys::SOUGHT_SNAP),
    (EventFilter::Message(MessageType::MsgHeartbeat), keys::SOUGHT_HEARTBEAT),
];

impl Player<'_> {
    /// Pauses and jumps to the next or previous event that matches the filter, or shows a notice if
    /// there is none. Without a filter, steps to a notable event. A forward search can turn the
    /// virtual clock on.
    pub(in crate::store) fn seek_match(&mut self, direction: Direction) {
        if direction == Direction::Next {
            self.start_clock();
        }
        let Some(filter) = self.playback.event_filter else {
            return match direction {
                Direction::Next => self.step_forward(Stop::Interesting),
                Direction::Previous => self.step_back(Stop::Interesting),
            };
        };
        self.playback.pause();
        self.run.user.has_moved = true;
        if self.run.timeline.find(filter, direction) {
            self.show_position();
            return;
        }
        let listed = EVENT_FILTERS.iter().find(|(other, _)| *other == filter);
        let name = listed.map_or_else(String::new, |(_, key)| self.locale.get(*key).into_owned());
        let key = match direction {
            Direction::Next => keys::NOTICE_NONE_AHEAD,
            Direction::Previous => keys::NOTICE_NONE_BEFORE,
        };
        self.notices.inform(key, vec![("what", name)]);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::Time;
    use crate::store::Store;
    use timeline::EventKinds;

    #[test]
    fn a_search_stops_only_at_matching_events() {
        let mut store = Store::with_scenario("figure-8");
        store.reduce(Time::Seek(0));
        store.reduce(Time::SetEventFilter(Some(EventFilter::Crash)));
        let mut found = Vec::new();
        for _ in 0..3 {
            store.reduce(Time::NextMatch);
            found.push(store.position());
            let summary = store.run.timeline.summary_at(store.position());
            assert!(summary.kinds.intersects(EventKinds::CRASH));
        }
        assert!(found.windows(2).all(|pair| pair[0] < pair[1]), "{found:?}");
        store.reduce(Time::PrevMatch);
        assert_eq!(store.position(), found[1]);
    }

    #[test]
    fn a_search_without_a_match_keeps_the_position_and_shows_a_notice() {
        let mut store = Store::with_scenario("first-light");
        let here = store.position();
        store.reduce(Time::SetEventFilter(Some(EventFilter::Violation)));
        store.reduce(Time::PrevMatch);
        assert_eq!(store.position(), here);
        assert_eq!(store.view.notices.list().len(), 1);
    }
}
