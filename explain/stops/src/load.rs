//! Which steps matter under steady writes. Thousands of steps pass in a second, so this is decided
//! from their events, without narrating them.

use cluster::event::{ClientEvent, Event, LogEvent, NetworkEvent, NodeEvent};
use i18n::{Locale, args, keys};
use timeline::journal::{Fact, Topic};
use timeline::{EventKinds, Timeline};

use crate::episode;
use crate::stop::Episode;

/// Returns whether the last step is only a part of the steady writes, or a heartbeat among them.
pub fn is_routine(run: &Timeline) -> bool {
    let Some(cluster) = run.lab().cluster() else {
        return false;
    };
    let is_steady = |it: &Event| matches!(it, Event::Client(it) if it.request().is_steady_write());
    let is_under_load = cluster.load().is_some()
        || cluster.has_open_steady_write(0..u64::MAX)
        || run.events().iter().any(is_steady);
    if !is_under_load {
        return false;
    }
    let aborts_transfer = |event: &Event| {
        matches!(*event, Event::Node(NodeEvent::Ticked { node })
            if cluster.aborted_transferee(node).is_some())
    };
    let unusual =
        EventKinds::ROLE | EventKinds::REJECT | EventKinds::TRANSFER | EventKinds::MEMBERS;
    !run.summary_at(run.position()).kinds.intersects(unusual)
        && !run.events().iter().any(is_election_message)
        && !run.events().iter().any(aborts_transfer)
        && !is_turning_point(run)
}

/// Returns whether Play waits at the last step even under steady writes: it has an action, a fault,
/// a new leader, discarded entries or the user's own request. A failed write and the backoff for a
/// follower count only once after each action, because a lossy network repeats them forever.
pub fn is_turning_point(run: &Timeline) -> bool {
    let (here, journal) = (run.position(), run.journal());
    let action = journal.latest(Topic::Action, here).unwrap_or(0);
    let earlier = |topic| journal.until(topic, here - 1).take_while(|it| it.position > action);
    let is_news = |event: &Event| match event {
        Event::Client(event) if event.request().is_steady_write() => {
            event.is_failure() && earlier(Topic::SteadyWriteFailure).next().is_none()
        }
        Event::Client(_) => true,
        Event::Log(LogEvent::RejectHandled { follower, stale: false, .. }) => {
            !earlier(Topic::Repair(*follower)).any(|it| matches!(it.fact, Fact::BackedOff(_)))
        }
        _ => false,
    };
    let always = EventKinds::CRASH
        | EventKinds::RESTART
        | EventKinds::ELECTION
        | EventKinds::TRUNCATE
        | EventKinds::VIOLATION;
    action == here
        || run.summary_at(here).kinds.intersects(always)
        || run.events().iter().any(is_news)
}

fn is_election_message(event: &Event) -> bool {
    matches!(event, Event::Network(NetworkEvent::Delivered { message })
        if episode::of_message(message) == Episode::Election)
}

/// Counts the steady writes of some steps, which a transcript does not tell singly.
#[derive(Default, PartialEq)]
pub struct Tally {
    sent: usize,
    succeeded: usize,
    failed: usize,
}

impl Tally {
    pub fn add(&mut self, events: &[Event]) {
        for event in events {
            if let Event::Client(event) = event
                && event.request().is_steady_write()
            {
                match event {
                    ClientEvent::RequestSent { .. } => self.sent += 1,
                    ClientEvent::RequestAnswered { .. } => self.succeeded += 1,
                    _ => self.failed += 1,
                }
            }
        }
    }

    /// Returns the counts as a sentence, unless all are 0, and starts again.
    pub fn take(&mut self, locale: Locale) -> Option<String> {
        if *self == Tally::default() {
            return None;
        }
        let Tally { sent, succeeded, failed } = std::mem::take(self);
        Some(locale.format(keys::LOAD_TALLY, args![sent, succeeded, failed]))
    }
}

/// Tells that the steady writes have just started or stopped.
pub fn switch_text(run: &Timeline, locale: Locale) -> Option<String> {
    run.last_input().filter(|it| it.is_load())?;
    Some(match run.lab().cluster()?.load() {
        Some((rate, node)) => {
            locale.format(keys::LOAD_STARTS, args![rate, node = format!("n{node}")])
        }
        None => locale.get(keys::LOAD_STOPS).into_owned(),
    })
}
