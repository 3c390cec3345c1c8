//! The clients' requests in the order of their events, with the proof that a read is stale or with
//! the points at which the requests can have taken effect.
use super::{Content, Found, Interval, Kind};
use cluster::input::Request;
use cluster::kv::Reply;
use cluster::view::{RequestOutcome, RequestView};
use raft_core::Index;
use sorting::SortWithKey;
use std::sync::Arc;
use timeline::journal::Topic;

/// A history has at most this many requests, which also bounds the search for an order.
const MAX_REQUESTS: usize = 4;
/// The number of finished requests among which the proof of a stale read is sought.
const MAX_SEARCHED: usize = 64;

/// The value of a key, or `None` if the key does not exist.
type Value = Option<Arc<str>>;

/// Requests on an axis whose slots hold their events in order.
#[derive(Clone, Debug, PartialEq)]
pub struct History {
    /// In the order of the calls.
    pub bars: Vec<Bar>,
    pub slots: usize,
    pub witness: Option<Witness>,
    /// The values of a single copy of the key that explain all results, each with the slot from
    /// which the copy has it. It is empty unless the bars have points.
    pub copy: Vec<(usize, Value)>,
}

/// One request.
#[derive(Clone, Debug, PartialEq)]
pub struct Bar {
    pub request: RequestView,
    /// The slot of the call.
    pub start: usize,
    /// The slot of the response, if the client has received one.
    pub end: Option<usize>,
    /// The slot of the linearization point.
    pub point: Option<usize>,
}

/// A request that had written or read a newer value before a stale read began.
#[derive(Clone, Debug, PartialEq)]
pub struct Witness {
    /// Its place in [`History::bars`].
    pub bar: usize,
    pub value: Value,
}

impl Bar {
    pub fn is_stale(&self) -> bool {
        missed_value(&self.request).is_some()
    }
}

/// Returns the newer value that a stale read has missed.
fn missed_value(request: &RequestView) -> Option<&Value> {
    match &request.ending.as_ref()?.outcome {
        RequestOutcome::Answered { stale, .. } => stale.as_ref().map(|it| &it.newest),
        _ => None,
    }
}

/// Returns the moment at which the client has learned the outcome.
fn response_moment(request: &RequestView) -> Option<u64> {
    let ending = request.ending.as_ref()?;
    (!matches!(ending.outcome, RequestOutcome::Unknown { .. })).then_some(ending.moment)
}

fn answer(request: &RequestView) -> Option<(&Reply, Index)> {
    match &request.ending.as_ref()?.outcome {
        RequestOutcome::Answered { reply, index, .. } => Some((reply, *index)),
        _ => None,
    }
}

/// Returns the value that a request sets if it takes effect.
fn written_value(request: &RequestView) -> Option<Value> {
    match (&request.request, answer(request)) {
        (Request::Put { value, .. }, _)
        | (Request::Cas { value, .. }, Some((Reply::Swapped { swapped: true }, _))) => {
            Some(Some(value.clone()))
        }
        (Request::Delete { .. }, _) => Some(None),
        _ => None,
    }
}

fn read_value(request: &RequestView) -> Option<Value> {
    match answer(request)? {
        (Reply::Value(value), _) => Some(value.clone()),
        _ => None,
    }
}

impl Interval<'_> {
    /// Returns the latest stale read of the interval, with the requests that prove it.
    pub(super) fn stale_read(self) -> Option<Found> {
        let lab = self.run.lab();
        let ends = Vec::from_iter(self.notes(Topic::RequestEnd).take(MAX_SEARCHED));
        let ended = lab.finished_requests(ends.len());
        let (read, end) =
            ended.iter().rev().zip(ends).find(|(it, _)| missed_value(it).is_some())?;
        let mut others = [lab.finished_requests(MAX_SEARCHED), lab.open_requests()].concat();
        others.retain(|it| it.request.key() == read.request.key() && it.called < read.called);
        let witness = find_witness(read, &others)?;
        let value = read_value(witness);
        let writer = others.iter().rfind(|it| value.is_some() && written_value(it) == value);
        let history = History::new(writer.into_iter().chain([witness, read]).cloned().collect());
        Some(Found {
            kind: Kind::History,
            content: Content::History(history),
            changed_at: end.position,
        })
    }

    /// Returns the latest requests that reach into the interval.
    pub(super) fn requests(self) -> Option<Found> {
        let lab = self.run.lab();
        let ended = self.notes(Topic::RequestEnd).take(MAX_REQUESTS).count();
        let mut requests = [lab.finished_requests(ended), lab.open_requests()].concat();
        requests.sort_with_key(|it| it.called);
        requests.drain(..requests.len().saturating_sub(MAX_REQUESTS));
        let content = Content::History((!requests.is_empty()).then(|| History::new(requests))?);
        Some(Found { kind: Kind::History, content, changed_at: self.run.position() })
    }
}

/// Returns the last request that had ended before a stale read began, and that had written or read
/// a value from later in the log.
fn find_witness<'r>(read: &RequestView, others: &'r [RequestView]) -> Option<&'r RequestView> {
    let (_, applied) = answer(read)?;
    missed_value(read)?;
    let proves = |other: &&RequestView| {
        let value = written_value(other).or_else(|| read_value(other));
        other.request.key() == read.request.key()
            && response_moment(other).is_some_and(|moment| moment < read.called)
            && answer(other).is_some_and(|(_, index)| index > applied)
            && value.is_some_and(|value| Some(value) != read_value(read))
    };
    others.iter().filter(proves).max_by_key(|it| response_moment(it))
}

impl History {
    fn new(mut requests: Vec<RequestView>) -> Self {
        requests.sort_with_key(|it| it.called);
        let witness = requests.iter().rev().find_map(|read| {
            let found = find_witness(read, &requests)?;
            let value = written_value(found).or_else(|| read_value(found))?;
            Some(Witness { bar: requests.iter().position(|it| it.id == found.id)?, value })
        });
        let order = linearize(&requests).unwrap_or_default();
        let bar = |request| Bar { request, start: 0, end: None, point: None };
        let bars = requests.into_iter().map(bar).collect();
        let mut history = History { bars, slots: 0, witness, copy: Vec::new() };
        history.assign_slots(&order);
        history.copy = history.values_in(&order);
        history
    }

    /// Gives a slot to each call and response, and to the point of each request in `order`.
    fn assign_slots(&mut self, order: &[usize]) {
        let mut events = Vec::new();
        for (at, Bar { request, .. }) in self.bars.iter().enumerate() {
            events.push((request.called, at));
            events.extend(response_moment(request).map(|moment| (moment, at)));
        }
        events.sort_with_key(Clone::clone);
        let mut waiting = order;
        for (moment, at) in events {
            let is_call = moment == self.bars[at].request.called;
            // A request takes effect as late as it can without overlapping a later one.
            let due = match waiting.iter().position(|it| *it == at) {
                Some(own) if !is_call => own + 1,
                _ if is_call => {
                    waiting.iter().take_while(|it| self.bars[**it].request.called < moment).count()
                }
                _ => 0,
            };
            for taken in &waiting[..due] {
                self.bars[*taken].point = Some(self.next_slot());
            }
            waiting = &waiting[due..];
            let slot = self.next_slot();
            if is_call {
                self.bars[at].start = slot;
            } else {
                self.bars[at].end = Some(slot);
            }
        }
    }

    fn next_slot(&mut self) -> usize {
        self.slots += 1;
        self.slots - 1
    }

    fn values_in(&self, order: &[usize]) -> Vec<(usize, Value)> {
        let value = |(place, at): (usize, &usize)| {
            let Bar { request, point, .. } = &self.bars[*at];
            match written_value(request) {
                Some(value) => Some(((*point)?, value)),
                None => read_value(request).filter(|_| place == 0).map(|value| (0, value)),
            }
        };
        order.iter().enumerate().filter_map(value).collect()
    }
}

/// Returns an order in which a single copy of one key gives every result. A write without a
/// response is in it only if a result needs it.
fn linearize(requests: &[RequestView]) -> Option<Vec<usize>> {
    let key = requests.first()?.request.key();
    let is_simple = |it: &RequestView| {
        it.request.key() == key && matches!(it.request, Request::Put { .. } | Request::Get { .. })
    };
    let has_order = requests.iter().all(|it| is_simple(it) && missed_value(it).is_none());
    let mut order = Vec::new();
    (has_order && extend_order(requests, &mut order, None)).then_some(order)
}

/// `value` is that of the key after `order`, or `None` while it is unknown.
fn extend_order(requests: &[RequestView], order: &mut Vec<usize>, value: Option<&Value>) -> bool {
    let mut left = Vec::from_iter((0..requests.len()).filter(|at| !order.contains(at)));
    let answered = left.iter().filter(|at| answer(&requests[**at]).is_some());
    let Some(first_response) = answered.filter_map(|at| response_moment(&requests[*at])).min()
    else {
        return true;
    };
    left.sort_with_key(|at| answer(&requests[*at]).is_none());
    for at in left {
        let request = &requests[at];
        let has_failed = answer(request).is_none() && response_moment(request).is_some();
        let is_explained = |read: &Value| match value {
            Some(value) => value == read,
            // A value that the history writes is not also assumed to precede it.
            None => requests.iter().all(|it| written_value(it).as_ref() != Some(read)),
        };
        let after = written_value(request).or_else(|| read_value(request).filter(is_explained));
        if let Some(after) = after.filter(|_| !has_failed && request.called < first_response) {
            order.push(at);
            if extend_order(requests, order, Some(&after)) {
                return true;
            }
            order.pop();
        }
    }
    false
}
