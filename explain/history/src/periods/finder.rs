//! Samples what the open steady writes wait for, and puts each slow or failed one into a period.

use super::faults::Link;
use super::laggards::Laggards;
use super::moment::{Attempt, Moment};
use super::outages::{Election, Outages};
use super::{BadPeriod, BadPeriods, Cause, is_slow};
use crate::History;
use crate::happening::Happening;
use crate::measurements::Write;
use crate::operation::{Fate, OperationId};
use crate::replay::Step;
use cluster::event::{ClientEvent, Event, LossReason, NetworkEvent, UnknownReason};
use litemap::LiteMap;
use status::Status;

/// The virtual time between two samples. A slow write has a dozen of them.
const SAMPLE_MS: u64 = 40;

#[derive(Clone, Default)]
pub(crate) struct PeriodFinder {
    /// The open writes that are not slow yet, oldest first. No others are sampled, so a backlog
    /// costs nothing.
    young: Vec<YoungWrite>,
    outages: Outages,
    laggards: Laggards,
    /// The time at which each link has last lost a message, without being cut.
    losses: LiteMap<Link, u64>,
    next_sample_ms: u64,
}

#[derive(Clone)]
struct YoungWrite {
    id: OperationId,
    attempt: Attempt,
    /// Each cause that has held it up, and for how many milliseconds.
    shares: Vec<(Cause, u64)>,
    /// Why it is certain to fail.
    doom: Option<Cause>,
}

impl YoungWrite {
    fn add(&mut self, cause: Cause, ms: u64) {
        match self.shares.iter_mut().find(|(known, _)| *known == cause) {
            Some((_, share)) => *share += ms,
            None => self.shares.push((cause, ms)),
        }
    }

    /// Of several causes, it returns one whose period goes on, or else the longest.
    fn into_cause(self, periods: &BadPeriods) -> Cause {
        let rank = |(cause, ms): &(Cause, u64)| {
            (periods.continued_by(cause, self.attempt.sent_ms).is_some(), *ms)
        };
        let main = self.shares.into_iter().max_by_key(rank).map(|(cause, _)| cause);
        self.doom.or(main).unwrap_or(Cause::Unclear)
    }
}

impl PeriodFinder {
    /// Call this after the fates and the measurements of the step are known.
    pub(crate) fn read(
        &mut self,
        step: &Step,
        history: &mut History,
        happenings: &mut Vec<Happening>,
    ) {
        while self.young.first().is_some_and(|it| is_slow(it.attempt.sent_ms, step.lab.now_ms())) {
            self.blame(0, step, history, happenings);
        }
        if self.young.is_empty() && !status::has_load(step.lab) {
            self.outages.skip();
        } else if self.outages.read(step) {
            self.record_outage(step, history);
        }
        if !step.is_quiet && history.measurements.period().is_some() {
            self.follow_losses(step);
            self.follow_writes(step, history, happenings);
            self.follow_dooms(step, happenings);
            if status::has_load(step.lab) {
                self.laggards.follow_snapshots(step, happenings);
            }
            for event in step.events {
                if let Event::Client(event) = event {
                    self.follow_client(step, event, history, happenings);
                }
            }
        }
        self.sample(step, history, happenings);
    }

    fn record_outage(&self, step: &Step, history: &mut History) {
        history.outages.push(step.position, self.outages.ongoing().cloned());
        let periods = &mut history.measurements.periods;
        if let Some(outage) = self.outages.recent(step.lab.now_ms())
            && let Some(number) = periods.continued_by(&outage.cause, outage.election.start_ms)
        {
            periods.change(number, step.position, |it| it.election = outage.election);
        }
    }

    fn follow_losses(&mut self, step: &Step) {
        for event in step.events {
            if let Event::Network(NetworkEvent::Lost { message, reason }) = event
                && matches!(reason, LossReason::Chance | LossReason::Dropped)
                && !message.kind.is_heartbeat()
            {
                self.losses.insert((message.from, message.to), step.lab.now_ms());
            }
        }
    }

    /// Opens the writes that are sent in this step.
    fn follow_writes(&mut self, step: &Step, history: &History, happenings: &[Happening]) {
        for happening in happenings {
            if let Happening::Sent { id, node, .. } = *happening
                && let Some(request) = history.operation(id).request
                && request.is_steady_write()
            {
                let attempt = Attempt { request, node, sent_ms: step.lab.now_ms(), entry: None };
                self.young.push(YoungWrite { id, attempt, shares: Vec::new(), doom: None });
            }
        }
    }

    /// Notes why some writes can never commit. Later samples would only see the aftermath.
    fn follow_dooms(&mut self, step: &Step, happenings: &[Happening]) {
        let mut moment = None;
        for happening in happenings {
            if let Happening::Verdict { id, fate: Fate::Never(loss), .. } = *happening
                && let Some(write) = self.young.iter_mut().find(|it| it.id == id)
            {
                let moment = moment.get_or_insert_with(|| {
                    Moment::new(Status::of(step.lab), &self.outages, &self.losses)
                });
                write.doom = moment.doom_of(write.attempt, Some(loss));
            }
        }
    }

    fn follow_client(
        &mut self,
        step: &Step,
        event: &ClientEvent,
        history: &mut History,
        happenings: &mut Vec<Happening>,
    ) {
        let request = event.request();
        if !event.is_failure() && !matches!(event, ClientEvent::RequestAnswered { .. }) {
            return;
        }
        if let Some(place) = self.young.iter().position(|it| it.attempt.request == request) {
            let write = &mut self.young[place];
            if let ClientEvent::RequestUnknown { reason: UnknownReason::Crashed, .. } = event {
                let moment = Moment::new(Status::of(step.lab), &self.outages, &self.losses);
                write.doom = write.doom.take().or(moment.doom_of(write.attempt, None));
            }
            if event.is_failure() {
                self.blame(place, step, history, happenings);
            } else {
                self.young.remove(place);
            }
        }
        let measurements = &mut history.measurements;
        if let Some(&mut Write { sent_ms, period: Some(number), .. }) =
            measurements.write_mut(request)
        {
            measurements.periods.change(number, step.position, |period| {
                period.waiting -= 1;
                if event.is_failure() {
                    period.failed += 1;
                } else {
                    period.slow += 1;
                    period.slowest_ms = period.slowest_ms.max(step.lab.now_ms() - sent_ms);
                }
            });
        }
    }

    /// The state after a step lasts until the next one, so it counts for every sample until then.
    fn sample(&mut self, step: &Step, history: &History, happenings: &mut Vec<Happening>) {
        let first_ms = self.next_sample_ms.max(step.lab.now_ms().next_multiple_of(SAMPLE_MS));
        if self.young.is_empty() {
            return;
        }
        let Some(until_ms) = step.lab.peek().filter(|it| *it > first_ms) else { return };
        self.next_sample_ms = until_ms.next_multiple_of(SAMPLE_MS);

        let moment = Moment::new(Status::of(step.lab), &self.outages, &self.losses);
        self.laggards.read(&moment, happenings);
        for write in self.young.iter_mut().filter(|it| it.doom.is_none()) {
            write.attempt.entry = history.operation(write.id).entries(step.position).last();
            if let Some(cause) = moment.cause_of(write.attempt) {
                write.add(cause, self.next_sample_ms - first_ms);
            }
        }
    }

    /// Moves the young write at some place into the period of its cause.
    fn blame(
        &mut self,
        place: usize,
        step: &Step,
        history: &mut History,
        happenings: &mut Vec<Happening>,
    ) {
        let write = self.young.remove(place);
        let Attempt { request, sent_ms, .. } = write.attempt;
        let start = history.operation(write.id).position;
        let periods = &mut history.measurements.periods;
        let cause = write.into_cause(periods);
        let number = periods.continued_by(&cause, sent_ms).unwrap_or_else(|| {
            let outage = self.outages.recent(sent_ms).filter(|it| it.cause == cause);
            let election = outage.map_or_else(Election::default, |it| it.election);
            let (sent, slowest_ms, [slow, failed, waiting]) = ((sent_ms, sent_ms), 0, [0; 3]);
            let period =
                BadPeriod { sent, start, slow, failed, waiting, slowest_ms, cause, election };
            let number = periods.add(step.position, period);
            happenings.push(Happening::BadPeriod(number));
            number
        });
        periods.change(number, step.position, |period| {
            period.sent = (period.sent.0.min(sent_ms), period.sent.1.max(sent_ms));
            period.start = period.start.min(start);
            period.waiting += 1;
        });
        if let Some(write) = history.measurements.write_mut(request) {
            write.period = Some(number);
        }
    }
}
