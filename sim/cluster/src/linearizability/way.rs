//! One possible order in which the requests for a key took effect.
use super::{Decision, Open, Value};
use crate::collect_by_insert;
use crate::input::Request;
use crate::kv::Reply;
use std::collections::{BTreeMap, BTreeSet};

/// The state that one possible order of the requests leads to.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Way {
    /// The current value of the key.
    value: Value,
    /// The open writes that have taken effect, with their replies.
    done: BTreeMap<u64, Reply>,
    /// For each open read, the values that the key has had since the read was called.
    seen: BTreeMap<u64, BTreeSet<Value>>,
}

impl Way {
    pub(super) fn new(value: Value) -> Self {
        Self {
            value,
            done: BTreeMap::new(),
            seen: BTreeMap::new(),
        }
    }

    /// Returns a copy with a newly called read, which can return the current value.
    pub(super) fn begin_read(&self, id: u64) -> Self {
        let mut way = self.clone();
        way.seen.insert(id, collect_by_insert([self.value.clone()]));
        way
    }

    /// Sets the value of the key, which every open read may then return.
    pub(super) fn set(&mut self, value: &Value) {
        self.value = value.clone();
        for seen in self.seen.values_mut() {
            if !seen.contains(value) {
                seen.insert(value.clone());
            }
        }
    }

    pub(super) fn has_done(&self, id: u64) -> bool {
        self.done.contains_key(&id)
    }

    /// Returns a copy in which the reply of a write is normalized, because no client will see it.
    pub(super) fn forget_result(&self, id: u64) -> Self {
        let mut way = self.clone();
        way.done.entry(id).and_modify(|reply| *reply = Reply::Put);
        way
    }

    /// Removes a request that has finished.
    pub(super) fn without(mut self, id: u64) -> Self {
        self.done.remove(&id);
        self.seen.remove(&id);
        self
    }

    /// Returns the values that a read could return. For a write, returns the current value.
    pub(super) fn possible_values(&self, id: u64) -> Vec<Value> {
        match self.seen.get(&id) {
            Some(seen) => seen.iter().cloned().collect(),
            None => vec![self.value.clone()],
        }
    }

    /// Decides whether this linearization produces `reply` for request `id`, or still could after
    /// more writes.
    pub(super) fn judge(&self, id: u64, reply: &Reply) -> Decision {
        let explains = match (reply, self.done.get(&id)) {
            (Reply::Value(value), _) => self.seen.get(&id).is_some_and(|seen| seen.contains(value)),
            (_, Some(done)) if done != reply => return Decision::Never,
            (_, done) => done.is_some(),
        };
        if explains {
            Decision::Enough
        } else {
            Decision::Later
        }
    }

    /// Returns the linearization after an open write takes effect. Returns `None` for a read, for a
    /// write that has already taken effect, and for a write with an unknown outcome that would not
    /// change the value.
    pub(super) fn after(&self, id: u64, request: &Request, lost: bool) -> Option<Self> {
        if self.has_done(id) {
            return None;
        }
        let (value, reply) = effect(&self.value, request)?;
        if lost && value == self.value {
            return None;
        }
        let mut way = self.clone();
        way.set(&value);
        way.done.insert(id, if lost { Reply::Put } else { reply });
        Some(way)
    }

    /// Returns whether every history that can follow from `other` can also follow from `self`.
    ///
    /// The two must be equal, except that `other` may have applied more writes with an unknown
    /// outcome, and `self` may offer more values to reads. For the read in `answered`, only the
    /// returned value matters.
    pub(super) fn subsumes(
        &self,
        other: &Self,
        open: &BTreeMap<u64, Open>,
        answered: Option<(u64, &Reply)>,
    ) -> bool {
        let lost = |id: &u64| open.get(id).is_some_and(|open| open.lost);
        let used = |(id, reply): (&u64, &Reply)| other.done.get(id) == Some(reply);
        let must = |id: &u64| lost(id) || self.done.contains_key(id);
        let covers = |id, own: &BTreeSet<Value>, offered: &BTreeSet<Value>| match answered {
            Some((read, Reply::Value(value))) if read == id => {
                own.contains(value) || !offered.contains(value)
            }
            _ => own.is_superset(offered),
        };
        self.value == other.value
            && self.done.iter().all(used)
            && other.done.keys().all(must)
            && other.seen.iter().all(|(id, offered)| {
                self.seen
                    .get(id)
                    .is_some_and(|own| covers(*id, own, offered))
            })
    }
}

/// Returns the value after a write and the write's reply, or `None` for a read.
pub(super) fn effect(value: &Value, request: &Request) -> Option<(Value, Reply)> {
    Some(match request {
        Request::Put { value, .. } => (Some(value.clone()), Reply::Put),
        Request::Delete { .. } => {
            let existed = value.is_some();
            (None, Reply::Deleted { existed })
        }
        Request::Cas {
            expected,
            value: new,
            ..
        } => {
            let swapped = value == expected;
            let after = if swapped {
                Some(new.clone())
            } else {
                value.clone()
            };
            (after, Reply::Swapped { swapped })
        }
        Request::Get { .. } => return None,
    })
}
