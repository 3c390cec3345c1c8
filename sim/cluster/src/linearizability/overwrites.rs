//! Finds reads of a value that was overwritten before they began, at any concurrency.
//!
//! A write or a read that has finished is a [`Sighting`]: the key had its value at some moment
//! after its call. A read that begins afterwards can return a different value only if a write of
//! that value can have taken effect after that call. Every linearizable history meets this
//! condition, but so do some others.
//!
//! Each call and each response takes logarithmic time.
#[cfg(test)]
mod tests;

use super::{Value, Verdict};
use crate::input::Request;
use crate::kv::Reply;
use imbl::OrdMap;
use std::collections::{BTreeMap, BTreeSet};

/// A position in the history of one key.
type Moment = u64;

/// The state of the check for one key.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Overwrites {
    now: Moment,
    sightings: LatestSightings,
    /// The requests that are waiting for a response, by request id.
    calls: BTreeMap<u64, Call>,
    /// The value and the request id of each write that might still take effect.
    pending: BTreeSet<(Value, u64)>,
    /// For each value, the moment by which all of its other writes had taken effect.
    written_by: OrdMap<Value, Moment>,
}

#[derive(Clone, Debug, PartialEq)]
struct Call {
    at: Moment,
    /// The sightings that had finished before the call.
    sightings: LatestSightings,
    /// The value that the request writes, or `None` for a read.
    writes: Option<Value>,
}

/// Evidence that the key had `value` at or after the moment `since`.
#[derive(Clone, Debug, PartialEq)]
struct Sighting {
    value: Value,
    since: Moment,
}

/// The latest sighting, followed by the latest sighting of a different value.
#[derive(Clone, Debug, Default, PartialEq)]
struct LatestSightings([Option<Sighting>; 2]);

impl LatestSightings {
    fn add(&mut self, new: Sighting) {
        let [latest, other] = &mut self.0;
        let is_later =
            |old: &Option<Sighting>| old.as_ref().is_none_or(|old| old.since < new.since);
        let is_same_value = latest.as_ref().is_some_and(|old| old.value == new.value);
        match (is_later(latest), is_same_value) {
            (true, true) => *latest = Some(new),
            (true, false) => *other = latest.replace(new),
            (false, false) if is_later(other) => *other = Some(new),
            (false, _) => {}
        }
    }

    /// Returns the latest moment at or after which the key had a value other than `value`.
    fn differs_since(&self, value: &Value) -> Option<Moment> {
        let other = self.0.iter().flatten().find(|it| it.value != *value);
        other.map(|it| it.since)
    }
}

impl Overwrites {
    /// Creates the check for a key that has the given value and no requests.
    pub(super) fn new(value: &Value) -> Self {
        let mut overwrites = Self::default();
        overwrites.record_write(value);
        overwrites
    }

    pub(super) fn record_call(&mut self, id: u64, request: &Request) {
        let writes = match request {
            Request::Put { value, .. } | Request::Cas { value, .. } => Some(Some(value.clone())),
            Request::Delete { .. } => Some(None),
            Request::Get { .. } => None,
        };
        if let Some(value) = &writes {
            self.pending.insert((value.clone(), id));
        }
        let call = Call {
            at: self.advance(),
            sightings: self.sightings.clone(),
            writes,
        };
        self.calls.insert(id, call);
    }

    /// Records that the key is set now, without a request.
    pub(super) fn record_write(&mut self, value: &Value) {
        let now = self.advance();
        self.written_by.insert(value.clone(), now);
        self.record_sighting(value, now);
    }

    /// Closes a request whose write may take effect at any later time, or never.
    pub(super) fn record_unknown(&mut self, id: u64) {
        self.calls.remove(&id);
    }

    /// Closes a request that reports that it had no effect. Fails if a read has seen its write.
    pub(super) fn check_failure(&mut self, id: u64) -> Result<(), Verdict> {
        let Some(value) = self.calls.remove(&id).and_then(|call| call.writes) else {
            return Ok(());
        };
        if self.pending.remove(&(value, id)) {
            Ok(())
        } else {
            Err(Verdict::SeenWithoutEffect)
        }
    }

    /// Closes a request with its reply. Fails for a read of a value that no write can explain.
    pub(super) fn check_reply(&mut self, id: u64, reply: &Reply) -> Result<(), Verdict> {
        if *reply == (Reply::Swapped { swapped: false }) {
            return self.check_failure(id);
        }
        let Some(call) = self.calls.remove(&id) else {
            return Ok(());
        };
        if let Some(value) = &call.writes {
            self.settle(value, id);
            self.record_sighting(value, call.at);
        } else if let Reply::Value(value) = reply {
            if !self.explain_read(&call, value) {
                return Err(Verdict::Overwritten);
            }
            self.record_sighting(value, call.at);
        }
        Ok(())
    }

    /// Returns whether the read `call` can have seen a write of `value`. If only one pending write
    /// explains the read, records that this write has taken effect.
    fn explain_read(&mut self, call: &Call, value: &Value) -> bool {
        let written_by = self.written_by.get(value).copied();
        if written_by > call.sightings.differs_since(value) {
            return true;
        }
        let of_value = (value.clone(), 0)..=(value.clone(), u64::MAX);
        let mut writes = self.pending.range(of_value).map(|(_, id)| *id);
        let (first, second) = (writes.next(), writes.next());
        if let (Some(only), None) = (first, second) {
            self.settle(value, only);
        }
        first.is_some()
    }

    /// Records that the write `id` has taken effect by now, unless that was known earlier.
    fn settle(&mut self, value: &Value, id: u64) {
        if self.pending.remove(&(value.clone(), id)) {
            let now = self.advance();
            self.written_by.insert(value.clone(), now);
        }
    }

    fn record_sighting(&mut self, value: &Value, since: Moment) {
        let value = value.clone();
        self.sightings.add(Sighting { value, since });
    }

    fn advance(&mut self) -> Moment {
        self.now += 1;
        self.now
    }
}
