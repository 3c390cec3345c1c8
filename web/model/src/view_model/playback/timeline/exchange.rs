//! Finds the exchange that the sequence diagram is about: a repair, an election or some writes.
use super::TimelineOptions;
use crate::i18n::Locale;
use causes::evidence::deliveries;
use cluster::event::{Event, NetworkEvent};
use cluster::input::MessageId;
use diagram::MessageWords;
use litemap::LiteMap;
use narration::Matter;
use raft_core::{MessageType, NodeId};
use std::ops::RangeInclusive;
use timeline::journal::{Fact, Topic};
use timeline::{Flight, Timeline};

/// The number of messages on each side of the current step among which an exchange is sought.
const REACH: usize = 1_500;
/// A longer exchange is shown in parts of this many messages.
const MAX_MESSAGES: usize = 24;
/// Writes belong to one exchange unless no message is in flight for this long.
const MAX_PAUSE_MS: u64 = 40;
/// The most steps that are replayed to read the fields of an exchange.
const MAX_REPLAYED_STEPS: usize = 3_000;

pub(super) struct Exchange {
    /// In the order of sending. There is at least one.
    pub flights: Vec<Flight>,
    /// From the first sending to the last arrival.
    pub positions: RangeInclusive<usize>,
}

impl Exchange {
    /// Returns the exchange that the headline is about, or else the latest.
    pub(super) fn find(run: &Timeline, options: TimelineOptions) -> Option<Self> {
        let (here, until) = (run.position(), options.visible_to.unwrap_or(run.len()));
        let all = run.chronicle().flights();
        let sent = all.partition_point(|it| it.sent <= here);
        let near = all.range(sent.saturating_sub(REACH)..all.len().min(sent + REACH));
        let mut flights =
            Vec::from_iter(near.filter(|it| !it.kind.is_heartbeat() && it.sent <= until));

        let mut past = flights.iter().filter(|it| it.sent <= here);
        let is_of_matter = |it: &&Flight| match options.matter {
            Matter::Election { candidate, .. } => candidate_of(it) == Some(candidate),
            Matter::Log(node) => [it.from, it.to].contains(&node),
            _ => false,
        };
        let named = past.clone().rfind(|it| Some(it.id) == options.message);
        let anchor =
            *named.or_else(|| past.clone().rfind(is_of_matter)).or_else(|| past.next_back())?;

        if let Some(candidate) = candidate_of(&anchor) {
            let span = campaign_around(run, candidate, anchor.sent);
            flights.retain(|it| candidate_of(it) == Some(candidate) && span.contains(&it.sent));
        } else if let Some((first, last)) = repair_around(run, &anchor) {
            let pair = [anchor.from, anchor.to];
            let is_between = |it: &Flight| pair.contains(&it.from) && pair.contains(&it.to);
            flights.retain(|it| is_between(it) && it.sent < last && end_of(run, it) >= first);
        } else {
            flights.retain(|it| candidate_of(it).is_none());
            flights = burst_around(run, &flights, anchor.id);
        }
        let flights = flights.chunks(MAX_MESSAGES).find(|it| it.contains(&anchor))?.to_vec();
        let last = flights.iter().map(|it| end_of(run, it)).max()?.min(until);
        Some(Exchange { positions: flights[0].sent..=last, flights })
    }

    /// Replays the exchange, because the chronicle keeps neither fields nor effects.
    pub(super) fn words(
        &self,
        run: &Timeline,
        locale: Locale,
        options: TimelineOptions,
    ) -> LiteMap<MessageId, MessageWords> {
        let (start, lab) = run.checkpoint(self.positions.start() - 1);
        let end = (self.positions.start() + MAX_REPLAYED_STEPS).min(*self.positions.end());
        let (mut lab, mut words) = (lab.clone(), LiteMap::new());
        for input in (start..end).filter_map(|at| run.inputs().get(at)) {
            let events = lab.apply(&input);
            let mut has_arrival = false;
            for event in &events {
                match event {
                    Event::Network(
                        NetworkEvent::Sent { message } | NetworkEvent::Duplicated { message, .. },
                    ) if self.flights.iter().any(|it| it.id == message.id) => {
                        words.insert(
                            message.id,
                            MessageWords::new(locale, options.depth, message, lab.probe()),
                        );
                    }
                    Event::Network(NetworkEvent::Delivered { message }) => {
                        has_arrival |= words.contains_key(&message.id)
                    }
                    _ => {}
                }
            }
            if has_arrival && !options.hides_effects {
                for delivery in deliveries(&lab, &events) {
                    if let Some(words) = words.get_mut(&delivery.message.id) {
                        words.add_effect(locale, options.depth, &delivery, &events);
                    }
                }
            }
        }
        words
    }
}

fn end_of(run: &Timeline, flight: &Flight) -> usize {
    flight.end.map_or(run.len(), |(position, _)| position)
}

fn candidate_of(flight: &Flight) -> Option<NodeId> {
    match flight.kind {
        MessageType::MsgVote | MessageType::MsgPreVote => Some(flight.from),
        MessageType::MsgVoteResp | MessageType::MsgPreVoteResp => Some(flight.to),
        _ => None,
    }
}

/// Returns the positions from a candidate's last campaign before `position` up to its next.
fn campaign_around(run: &Timeline, candidate: NodeId, position: usize) -> RangeInclusive<usize> {
    let mut end = usize::MAX;
    for note in run.journal().until(Topic::Election(candidate), usize::MAX) {
        match note.fact {
            Fact::Campaigned { .. } if note.position <= position => return note.position..=end,
            Fact::Campaigned { .. } => end = note.position - 1,
            _ => {}
        }
    }
    0..=end
}

/// Returns the positions of the first rejection and of the end of the repair that has `flight`.
fn repair_around(run: &Timeline, flight: &Flight) -> Option<(usize, usize)> {
    let follower = if flight.kind.is_response() { flight.from } else { flight.to };
    let (mut first, mut last) = (None, usize::MAX);
    for note in run.journal().until(Topic::Repair(follower), usize::MAX) {
        match note.fact {
            Fact::Acknowledged | Fact::Superseded if note.position <= flight.sent => break,
            Fact::Acknowledged | Fact::Superseded => (first, last) = (None, note.position),
            Fact::Rejected(_) => first = Some(note.position),
            _ => {}
        }
    }
    first.filter(|it| *it <= end_of(run, flight)).map(|first| (first, last))
}

/// Returns the messages that follow each other without a pause, around the one with this ID. An
/// action while no message is in flight counts as a pause, because a run can lack a clock.
fn burst_around(run: &Timeline, flights: &[Flight], id: MessageId) -> Vec<Flight> {
    let ms = |position| run.summary_at(position).at_ms;
    let (mut burst, mut busy_until) = (Vec::<Flight>::new(), 0);
    for flight in flights {
        let follows_action = run.journal().latest(Topic::Action, flight.sent) > Some(busy_until);
        if follows_action || ms(flight.sent) > ms(busy_until) + MAX_PAUSE_MS {
            if flight.id > id {
                break;
            }
            burst.clear();
        }
        burst.push(*flight);
        busy_until = busy_until.max(end_of(run, flight));
    }
    burst
}
