//! One possible order in which the requests for a key took effect.
use super::{Decision, OpenOperation, Value};
use crate::input::Request;
use crate::kv::Reply;
use litemap::LiteMap;
use std::collections::{BTreeMap, BTreeSet};

/// The state that one possible order of the requests leads to.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Linearization {
    /// The current value of the key.
    value: Value,
    /// The open writes that have taken effect, with their replies.
    applied: LiteMap<u64, Reply>,
    /// For each open read, the values that the key has had since the read was called.
    readable: LiteMap<u64, BTreeSet<Value>>,
}

impl Linearization {
    pub(super) fn new(value: Value) -> Self {
        Self {
            value,
            applied: LiteMap::new(),
            readable: LiteMap::new(),
        }
    }

    /// Returns a copy with a newly called read, which can return the current value.
    pub(super) fn begin_read(&self, id: u64) -> Self {
        let mut candidate = self.clone();
        candidate.readable.insert(id, [self.value.clone()].into());
        candidate
    }

    /// Sets the value of the key, which every open read may then return.
    pub(super) fn set(&mut self, value: &Value) {
        self.value = value.clone();
        for (_, readable) in &mut self.readable {
            if !readable.contains(value) {
                readable.insert(value.clone());
            }
        }
    }

    pub(super) fn open_reads(&self) -> usize {
        self.readable.len()
    }

    pub(super) fn has_applied(&self, id: u64) -> bool {
        self.applied.contains_key(&id)
    }

    /// Returns a copy in which the reply of write `id` is replaced with `Reply::Put`. No client
    /// will see that reply, so linearizations that differ only in it can be merged.
    pub(super) fn forget_reply(&self, id: u64) -> Self {
        let mut candidate = self.clone();
        candidate
            .applied
            .entry(id)
            .and_modify(|reply| *reply = Reply::Put);
        candidate
    }

    /// Removes a request that has finished.
    pub(super) fn without_request(mut self, id: u64) -> Self {
        self.applied.remove(&id);
        self.readable.remove(&id);
        self
    }

    /// Returns the values that a read could return. For a write, returns the current value.
    pub(super) fn possible_values(&self, id: u64) -> Vec<Value> {
        match self.readable.get(&id) {
            Some(readable) => readable.iter().cloned().collect(),
            None => vec![self.value.clone()],
        }
    }

    /// Decides whether this linearization produces `reply` for request `id`, or still could after
    /// more writes.
    pub(super) fn decide(&self, id: u64, reply: &Reply) -> Decision {
        let explains = match (reply, self.applied.get(&id)) {
            (Reply::Value(value), _) => self
                .readable
                .get(&id)
                .is_some_and(|readable| readable.contains(value)),
            (_, Some(actual)) if actual != reply => return Decision::Prune,
            (_, actual) => actual.is_some(),
        };
        if explains {
            Decision::Keep
        } else {
            Decision::Expand
        }
    }

    /// Returns the linearization after an open write takes effect. Returns `None` for a read, for a
    /// write that has already taken effect, and for a write with an unknown outcome that would not
    /// change the value.
    pub(super) fn with_write(
        &self,
        id: u64,
        request: &Request,
        outcome_unknown: bool,
    ) -> Option<Self> {
        if self.has_applied(id) {
            return None;
        }
        let (value, reply) = apply_write(&self.value, request)?;
        if outcome_unknown && value == self.value {
            return None;
        }
        let mut candidate = self.clone();
        candidate.set(&value);
        candidate
            .applied
            .insert(id, if outcome_unknown { Reply::Put } else { reply });
        Some(candidate)
    }

    /// Returns whether every history that can follow from `other` can also follow from `self`.
    ///
    /// The two must be equal, except that `other` may have applied more writes with an unknown
    /// outcome, and `self` may offer more values to reads. For the read in `answered`, only the
    /// returned value matters.
    pub(super) fn subsumes(
        &self,
        other: &Self,
        open: &BTreeMap<u64, OpenOperation>,
        answered: Option<(u64, &Reply)>,
    ) -> bool {
        let outcome_unknown = |id: &u64| open.get(id).is_some_and(|open| open.outcome_unknown);
        let also_in_other = |(id, reply): (&u64, &Reply)| other.applied.get(id) == Some(reply);
        let is_accounted_for = |id: &u64| outcome_unknown(id) || self.applied.contains_key(id);
        let covers = |id, own: &BTreeSet<Value>, offered: &BTreeSet<Value>| match answered {
            Some((read, Reply::Value(value))) if read == id => {
                own.contains(value) || !offered.contains(value)
            }
            _ => own.is_superset(offered),
        };
        self.value == other.value
            && self.applied.iter().all(also_in_other)
            && other.applied.keys().all(is_accounted_for)
            && other.readable.iter().all(|(id, offered)| {
                self.readable
                    .get(id)
                    .is_some_and(|own| covers(*id, own, offered))
            })
    }
}

/// Returns the value after a write and the write's reply, or `None` for a read.
pub(super) fn apply_write(value: &Value, request: &Request) -> Option<(Value, Reply)> {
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
