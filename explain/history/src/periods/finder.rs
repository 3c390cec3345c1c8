//! Samples what the open steady writes wait for, and puts each slow or failed one into a period.

use super::laggards::Laggards;
use super::moment::{Attempt, Moment};
use super::outages::Outages;
use super::{BadPeriod, BadPeriods, Cause, Leaderless, is_slow};
use crate::History;
use crate::happening::Happening;
use crate::measurements::Write;
use crate::operation::{Fate, Loss, OperationId};
use crate::replay::Step;
use cluster::event::{ClientEvent, Event, LossReason, NetworkEvent, UnknownReason};
use litemap::LiteMap;
use status::Status;
use status::faults::Link;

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
    leaderless: Leaderless,
}

impl YoungWrite {
    fn add(&mut self, cause: Cause, ms: u64) {
        match self.shares.iter_mut().find(|(known, _)| *known == cause) {
            Some((_, share)) => *share += ms,
            None => self.shares.push((cause, ms)),
        }
    }

    /// Of several causes, it returns its doom, one whose period goes on, or else the longest. A
    /// passing one comes last.
    fn into_cause(self, periods: &BadPeriods) -> Cause {
        let rank = |(cause, ms): &(Cause, u64)| {
            let goes_on = periods.continued_by(cause, self.attempt.sent_ms).is_some();
            (!cause.is_passing(), self.doom.as_ref() == Some(cause), goes_on, *ms)
        };
        let causes = self.shares.into_iter().chain(self.doom.clone().map(|cause| (cause, 0)));
        causes.max_by_key(rank).map_or(Cause::Unclear, |(cause, _)| cause)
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
            self.outages = Outages::default();
        } else if self.outages.read(step) {
            history.outages.push(step.position, self.outages.cause.clone());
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
                // The write can be lost before the next sample.
                let status = Status::of(step.lab);
                let moment = Moment::new(step, &status, self.outages.cause.as_ref(), &self.losses);
                let shares = Vec::from_iter(moment.blockage_of(attempt).map(|cause| (cause, 0)));
                let (doom, leaderless) = Default::default();
                self.young.push(YoungWrite { id, attempt, shares, doom, leaderless });
            }
        }
    }

    /// Notes why some writes can never commit. Later samples would only see the aftermath.
    fn follow_dooms(&mut self, step: &Step, happenings: &[Happening]) {
        for happening in happenings {
            if let Happening::Verdict { id, fate: Fate::Never(loss), .. } = *happening
                && let Some(place) = self.young.iter().position(|it| it.id == id)
            {
                self.doom(place, step, Some(loss));
            }
        }
    }

    /// Notes why the young write at some place is certain to fail, unless that is known.
    fn doom(&mut self, place: usize, step: &Step, loss: Option<Loss>) {
        let (write, status) = (&mut self.young[place], Status::of(step.lab));
        let moment = Moment::new(step, &status, self.outages.cause.as_ref(), &self.losses);
        write.doom = write.doom.take().or_else(|| moment.doom_of(write.attempt, loss));
        if let Some(Loss::ForwardingLost { to, .. }) = loss {
            write.leaderless.forwarded_to = Some(to);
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
            if let ClientEvent::RequestUnknown { reason: UnknownReason::Crashed, .. } = event {
                self.doom(place, step, None);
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

        let (status, outage) = (Status::of(step.lab), self.outages.cause.as_ref());
        let moment = Moment::new(step, &status, outage, &self.losses);
        let has_late_vote = matches!(outage, Some(Cause::NoLeader(_))) && status.has_late_vote();
        self.laggards.read(&moment, happenings);
        for write in self.young.iter_mut().filter(|it| it.doom.is_none()) {
            write.leaderless.has_late_votes |= has_late_vote;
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
        let (seen, cause) = (write.leaderless, write.into_cause(periods));
        let is_leaderless = matches!(cause, Cause::NoLeader(_));
        let number = periods.continued_by(&cause, sent_ms).unwrap_or_else(|| {
            let (sent, slowest_ms, [slow, failed, waiting]) = ((sent_ms, sent_ms), 0, [0; 3]);
            let leaderless = Leaderless::default();
            let period =
                BadPeriod { sent, start, slow, failed, waiting, slowest_ms, cause, leaderless };
            let number = periods.add(step.position, period);
            happenings.push(Happening::BadPeriod(number));
            number
        });
        periods.change(number, step.position, |period| {
            period.sent = (period.sent.0.min(sent_ms), period.sent.1.max(sent_ms));
            period.start = period.start.min(start);
            period.waiting += 1;
            if is_leaderless {
                let Leaderless { has_late_votes, forwarded_to } = &mut period.leaderless;
                *has_late_votes |= seen.has_late_votes;
                *forwarded_to = forwarded_to.or(seen.forwarded_to);
            }
        });
        if let Some(write) = history.measurements.write_mut(request) {
            write.period = Some(number);
        }
    }
}
