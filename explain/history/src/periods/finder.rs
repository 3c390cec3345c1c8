//! Samples what the open steady writes wait for, and puts each slow or failed one into a period.

use super::laggards::Laggards;
use super::outages::Outages;
use super::waits::{Attempt, Link, Moment, Wait};
use super::{BadPeriod, Cause, MAX_GAP_MS, SLOW_MS};
use crate::History;
use crate::happening::Happening;
use crate::operation::{Fate, OperationId};
use crate::replay::Step;
use cluster::event::{ClientEvent, Event, LossReason, NetworkEvent, UnknownReason};
use cluster::input::RequestId;
use litemap::LiteMap;
use status::Status;
use std::sync::Arc;

/// The virtual time between two samples. A slow write has a dozen of them.
const SAMPLE_MS: u64 = 40;

/// A wait gets no blame unless a write has spent this long in it.
const NOTABLE_MS: u64 = SLOW_MS / 4;

#[derive(Clone, Default)]
pub(crate) struct PeriodFinder {
    open: LiteMap<RequestId, OpenWrite>,
    /// For each period, how many of its writes blame each wait.
    blames: Vec<Vec<(Wait, usize)>>,
    outages: Outages,
    laggards: Laggards,
    /// The time at which each link has last lost a message, without being cut.
    losses: LiteMap<Link, u64>,
    next_sample_ms: u64,
}

#[derive(Clone)]
struct OpenWrite {
    id: OperationId,
    attempt: Attempt,
    shares: Vec<Share>,
    /// Why it is certain to fail.
    doom: Option<Wait>,
    period: Option<usize>,
}

/// The time that a write has spent in one wait.
#[derive(Clone, Copy)]
struct Share {
    wait: Wait,
    ms: u64,
    /// The part of `ms` in which no other wait was going to end first.
    deciding_ms: u64,
    is_blamed: bool,
}

impl OpenWrite {
    fn add(&mut self, wait: Wait, ms: u64, is_deciding: bool) {
        let at = self.shares.iter().position(|it| it.wait == wait).unwrap_or_else(|| {
            self.shares.push(Share { wait, ms: 0, deciding_ms: 0, is_blamed: false });
            self.shares.len() - 1
        });
        self.shares[at].ms += ms;
        self.shares[at].deciding_ms += if is_deciding { ms } else { 0 };
    }

    /// Returns the longest wait of the kind that has taken most of the time.
    fn main_wait(&self) -> Wait {
        let of_kind = |wait: Wait| -> u64 {
            self.shares.iter().filter(|it| it.wait.is_like(wait)).map(|it| it.deciding_ms).sum()
        };
        let notable = self.shares.iter().filter(|it| of_kind(it.wait) >= NOTABLE_MS);
        let longest = notable.max_by_key(|it| (of_kind(it.wait), it.deciding_ms));
        let doom = self.doom.filter(|it| *it != Wait::Unclear);
        doom.or(longest.map(|it| it.wait)).unwrap_or(Wait::Unclear)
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
        if self.open.is_empty() && !status::has_load(step.lab) {
            return self.outages.skip();
        }
        if self.outages.read(step, happenings) {
            self.record_outage(step, history);
        }
        if !step.is_quiet {
            self.follow_losses(step);
            self.follow_writes(step, history, happenings);
            self.follow_dooms(step, history, happenings);
            self.laggards.follow_snapshots(step, happenings);
            for event in step.events {
                if let Event::Client(event) = event {
                    self.follow_client(step, event, history, happenings);
                }
            }
        }
        self.sample(step, history, happenings);
    }

    fn record_outage(&self, step: &Step, history: &mut History) {
        Arc::make_mut(&mut history.outages).push((step.position, self.outages.ongoing().cloned()));
        let Some(outage) = self.outages.all.last() else { return };
        let wait = Wait::Outage(self.outages.all.len() - 1);
        for (number, blames) in self.blames.iter().enumerate() {
            if blames[0].0 == wait {
                let periods = &mut history.measurements.periods;
                periods
                    .change(number, step.position, |it| it.cause = Cause::Outage(outage.clone()));
            }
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
                let write = OpenWrite { id, attempt, shares: Vec::new(), doom: None, period: None };
                self.open.insert(request, write);
            }
        }
    }

    /// Notes why some writes can never commit. Later samples would only see the aftermath.
    fn follow_dooms(&mut self, step: &Step, history: &History, happenings: &[Happening]) {
        let mut moment = None;
        for happening in happenings {
            if let Happening::Verdict { id, fate: Fate::Never(loss), .. } = *happening
                && let Some(write) =
                    history.operation(id).request.and_then(|it| self.open.get_mut(&it))
            {
                let moment = moment.get_or_insert_with(|| {
                    Moment::new(Status::of(step.lab), &self.outages, &self.losses)
                });
                write.doom = Some(moment.doom_of(write.attempt, Some(loss)));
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
        let Some(write) = self.open.get_mut(&event.request()) else { return };
        match *event {
            ClientEvent::RequestSent { .. } => return,
            ClientEvent::RequestRetried { node, .. } => return write.attempt.node = node,
            ClientEvent::RequestUnknown { reason: UnknownReason::Crashed, .. } => {
                let moment = Moment::new(Status::of(step.lab), &self.outages, &self.losses);
                write.doom.get_or_insert(moment.doom_of(write.attempt, None));
            }
            _ => {}
        }
        let took_ms = step.lab.now_ms() - write.attempt.sent_ms;
        if event.is_failure() || took_ms > SLOW_MS {
            let number = self.blame(event.request(), step, history, happenings);
            history.measurements.periods.change(number, step.position, |period| {
                period.waiting -= 1;
                if event.is_failure() {
                    period.failed += 1;
                } else {
                    period.slow += 1;
                    period.slowest_ms = period.slowest_ms.max(took_ms);
                }
            });
        }
        self.open.remove(&event.request());
    }

    /// The state after a step lasts until the next one, so it counts for every sample until then.
    fn sample(&mut self, step: &Step, history: &mut History, happenings: &mut Vec<Happening>) {
        let now_ms = step.lab.now_ms();
        let first_ms = self.next_sample_ms.max(now_ms.next_multiple_of(SAMPLE_MS));
        if self.open.is_empty() {
            return;
        }
        let Some(until_ms) = step.lab.peek().filter(|it| *it > first_ms) else { return };
        self.next_sample_ms = until_ms.next_multiple_of(SAMPLE_MS);
        let ms = self.next_sample_ms - first_ms;

        let moment = Moment::new(Status::of(step.lab), &self.outages, &self.losses);
        self.laggards.read(&moment, happenings);
        let mut overdue = Vec::new();
        for (request, write) in self.open.iter_mut() {
            if write.doom.is_none() {
                write.attempt.entry = history.operation(write.id).entries(step.position).last();
                for (at, wait) in moment.waits_of(write.attempt).into_iter().enumerate() {
                    if !moment.is_usual(wait) {
                        write.add(wait, ms, at == 0);
                    }
                }
            }
            if now_ms > write.attempt.sent_ms + SLOW_MS {
                overdue.push(*request);
            }
        }
        for request in overdue {
            self.blame(request, step, history, happenings);
        }
    }

    /// Puts a write into a period unless it has one, and adds its notable waits to the cause.
    /// Returns the number of that period.
    fn blame(
        &mut self,
        request: RequestId,
        step: &Step,
        history: &mut History,
        happenings: &mut Vec<Happening>,
    ) -> usize {
        let known = self.open[&request].period;
        let number = known.unwrap_or_else(|| self.join_period(request, step, history, happenings));
        let write = self.open.get_mut(&request).expect("the write is open");
        let main = known.is_none().then(|| write.main_wait());
        let kind = self.blames[number][0].0;
        let mut blamed = Vec::from_iter(main);
        for share in write.shares.iter_mut().filter(|it| !it.is_blamed) {
            if Some(share.wait) == main {
                share.is_blamed = true;
            } else if share.wait.is_like(kind) && share.ms >= NOTABLE_MS {
                share.is_blamed = true;
                blamed.push(share.wait);
            }
        }
        write.period = Some(number);
        if !blamed.is_empty() {
            let cause = self.add_blames(number, &blamed);
            history.measurements.periods.change(number, step.position, |it| it.cause = cause);
        }
        number
    }

    fn join_period(
        &mut self,
        request: RequestId,
        step: &Step,
        history: &mut History,
        happenings: &mut Vec<Happening>,
    ) -> usize {
        let write = &self.open[&request];
        let (wait, sent_ms) = (write.main_wait(), write.attempt.sent_ms);
        let start = history.operation(write.id).position;
        let periods = &mut history.measurements.periods;
        let is_near = |number: &usize| {
            let sent = periods.get(*number, step.position).map(|it| it.sent);
            sent.is_some_and(|(_, last_ms)| sent_ms <= last_ms + MAX_GAP_MS)
        };
        let alike = self.blames.iter().rposition(|it| it[0].0.is_like(wait));
        let number = alike.filter(is_near).unwrap_or_else(|| {
            self.blames.push(vec![(wait, 0)]);
            let cause = Cause::Waits(vec![wait]);
            let (sent, [slow, failed, waiting]) = ((sent_ms, sent_ms), [0; 3]);
            let period = BadPeriod { sent, start, slow, failed, waiting, slowest_ms: 0, cause };
            let number = periods.add(step.position, period);
            happenings.push(Happening::BadPeriod(number));
            number
        });
        periods.change(number, step.position, |period| {
            period.sent = (period.sent.0.min(sent_ms), period.sent.1.max(sent_ms));
            period.start = period.start.min(start);
            period.waiting += 1;
        });
        history.measurements.put_into_period(request, number);
        number
    }

    /// Returns the new cause of a period. It leaves out the waits that few of its writes blame.
    fn add_blames(&mut self, number: usize, waits: &[Wait]) -> Cause {
        let blames = &mut self.blames[number];
        for wait in waits {
            match blames.iter_mut().find(|(known, _)| known == wait) {
                Some((_, count)) => *count += 1,
                None => blames.push((*wait, 1)),
            }
        }
        if let Wait::Outage(outage) = blames[0].0 {
            return Cause::Outage(self.outages.all[outage].clone());
        }
        let most = blames.iter().map(|(_, count)| *count).max().unwrap_or(0);
        let usual = blames.iter().filter(|(_, count)| 4 * count > most);
        Cause::Waits(usual.map(|(wait, _)| *wait).collect())
    }
}
