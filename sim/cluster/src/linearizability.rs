//! Checks whether a history of requests is linearizable. A history is linearizable if a single copy
//! of the data could have produced it by executing each request at some point between its call and
//! its reply (Herlihy and Wing; section 8 of the Raft paper).
//!
//! [`Search`] checks one key, because requests for different keys are independent. It keeps every
//! [`Linearization`] that is consistent with the history so far. When a reply arrives, it lets open
//! writes take effect just in time and keeps the linearizations that produce this reply (Wing and
//! Gong's search in Lowe's order, with equal states merged). If none is left, the history is not
//! linearizable.
//!
//! A write with an unknown outcome may take effect at any later time, or never. If two
//! linearizations differ only in which of these writes they have applied, the one that applied a
//! subset can still do everything that the other can, so the other is dropped.
//!
//! The search is bounded. If a reply leads to more than [`MAX_LINEARIZATIONS`] candidates, which
//! takes about six concurrent writes to one key, it is not checked. Neither are later replies for
//! that key, until the key has no open requests. The search then restarts from the key's current
//! value. More than [`MAX_OPEN_READS`] concurrent reads of the key suspend it in the same way.
//! [`KeyHistory`] adds a check that has no bound, but finds only reads of overwritten values.
mod key_history;
mod linearization;
mod overwrites;
#[cfg(test)]
mod tests;

pub(crate) use key_history::KeyHistory;

use crate::input::{Request, RequestId};
use crate::kv::Reply;
use linearization::Linearization;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The maximum number of linearizations that are examined for one reply.
pub(crate) const MAX_LINEARIZATIONS: usize = 512;

/// The maximum number of concurrent reads of a key. Every linearization tracks each of them.
pub(crate) const MAX_OPEN_READS: usize = 512;

/// The value of a key, or `None` if the key does not exist.
pub(crate) type Value = Option<Arc<str>>;

/// The state of the linearizability search for one key.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Search {
    /// The requests that are waiting for a reply or might still take effect, by request id.
    open: BTreeMap<u64, OpenOperation>,
    /// The linearizations that fit the history so far. The set is empty only while the search is
    /// suspended because it exceeded its bound.
    candidates: BTreeSet<Linearization>,
}

/// A request that is waiting for a reply or might still take effect.
#[derive(Clone, Debug, PartialEq)]
struct OpenOperation {
    request: Request,
    /// Whether the client gave up, so that the write may take effect at any time, or never.
    outcome_unknown: bool,
}

/// The result of checking the outcome of a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Verdict {
    /// At least one linearization produces the outcome.
    Linearizable,
    /// No linearization produces the outcome.
    NotLinearizable {
        /// The values that the key could have had between the call and the reply, sorted.
        possible: Vec<Value>,
    },
    /// A read returned a value that was overwritten before it began, or was never written.
    Overwritten,
    /// A write reports that it had no effect, but a read has returned its value.
    SeenWithoutEffect,
    /// There were too many linearizations to examine.
    Unchecked,
}

impl Verdict {
    pub(crate) fn is_violation(&self) -> bool {
        !matches!(self, Self::Linearizable | Self::Unchecked)
    }
}

impl Search {
    /// Creates the search for a key that has the given value and no requests.
    pub(crate) fn new(value: Value) -> Self {
        Self {
            open: BTreeMap::new(),
            candidates: [Linearization::new(value)].into(),
        }
    }

    /// Returns the number of requests that are waiting for a reply or might still take effect.
    pub(crate) fn open_count(&self) -> usize {
        self.open.len()
    }

    /// Records the call of a request. `newest` is the key's committed value, from which a suspended
    /// search restarts.
    pub(crate) fn record_call(&mut self, id: u64, request: &Request, newest: &Value) {
        // Newest first, because the writes with an unknown outcome accumulate at the start.
        let mut open = self.open.values().rev();
        if self.candidates.is_empty() && open.all(|open| open.outcome_unknown) {
            self.candidates.insert(Linearization::new(newest.clone()));
        }
        let is_read = matches!(request, Request::Get { .. });
        let open = OpenOperation {
            request: request.clone(),
            outcome_unknown: false,
        };
        self.open.insert(id, open);
        if is_read {
            if self.candidates.first().map(Linearization::open_reads) >= Some(MAX_OPEN_READS) {
                self.candidates.clear();
            }
            self.map_candidates(|candidate| candidate.begin_read(id));
        }
    }

    /// Records that a plain proposal, which belongs to no request, sets the key now. Suspends the
    /// search if it exceeds its bound.
    pub(crate) fn record_write(&mut self, value: &Value) {
        let Some(mut candidates) = self.explore(None, |_| Decision::KeepAndExpand) else {
            self.candidates.clear();
            return;
        };
        candidates
            .iter_mut()
            .for_each(|candidate| candidate.set(value));
        self.candidates = candidates.into_iter().collect();
    }

    /// Closes a request, and keeps only the linearizations that produce its reply. After a
    /// violation the search restarts from `newest`, the key's committed value. If the search
    /// exceeds its bound, it is suspended.
    pub(crate) fn check_reply(&mut self, id: u64, reply: &Reply, newest: &Value) -> Verdict {
        let matching = self.explore(Some((id, reply)), |candidate| candidate.decide(id, reply));
        let values = self
            .candidates
            .iter()
            .flat_map(|candidate| candidate.possible_values(id));
        let possible: BTreeSet<Value> = values.collect();
        self.open.remove(&id);
        let Some(candidates) = matching else {
            self.candidates.clear();
            return Verdict::Unchecked;
        };
        if self.candidates.is_empty() {
            return Verdict::Unchecked;
        }
        if candidates.is_empty() {
            self.restart(newest);
            let possible = possible.into_iter().collect();
            return Verdict::NotLinearizable { possible };
        }
        self.candidates = candidates
            .into_iter()
            .map(|candidate| candidate.without_request(id))
            .collect();
        Verdict::Linearizable
    }

    /// Records that a request finished without a reply. A write may then take effect at any later
    /// time, or never.
    pub(crate) fn record_unknown(&mut self, id: u64) {
        let Some(open) = self.open.get_mut(&id) else {
            return;
        };
        if matches!(open.request, Request::Get { .. }) {
            self.open.remove(&id);
            self.map_candidates(|candidate| candidate.clone().without_request(id));
        } else {
            open.outcome_unknown = true;
            self.map_candidates(|candidate| candidate.forget_reply(id));
        }
    }

    /// Closes a request that was reported as failed, and keeps only the linearizations in which it
    /// has not taken effect. If there are none, reports a violation and restarts from `newest`, the
    /// key's committed value.
    pub(crate) fn check_failure(&mut self, id: u64, newest: &Value) -> Verdict {
        self.open.remove(&id);
        if self.candidates.is_empty() {
            return Verdict::Unchecked;
        }
        let not_applied = |candidate: &&Linearization| !candidate.has_applied(id);
        let candidates = self.candidates.iter().filter(not_applied).cloned();
        self.candidates = candidates
            .map(|candidate| candidate.without_request(id))
            .collect();
        if self.candidates.is_empty() {
            self.restart(newest);
            return Verdict::NotLinearizable {
                possible: Vec::new(),
            };
        }
        Verdict::Linearizable
    }

    /// Restarts the search after a violation, with a single linearization in which no open write
    /// has taken effect.
    fn restart(&mut self, newest: &Value) {
        let mut candidate = Linearization::new(newest.clone());
        for (id, open) in &self.open {
            if matches!(open.request, Request::Get { .. }) {
                candidate = candidate.begin_read(*id);
            }
        }
        self.candidates = [candidate].into();
    }

    /// Replaces every linearization with the result of `change`, merging equal results.
    fn map_candidates(&mut self, change: impl Fn(&Linearization) -> Linearization) {
        self.candidates = self.candidates.iter().map(change).collect();
    }

    /// Returns whether the request `id` overwrites the key while nothing can observe its value.
    /// Applying a write with an unknown outcome before it then changes nothing. A long load leaves
    /// hundreds of those. Other requests try them all, because the shortcut could change which
    /// replies of a released run are checked.
    fn hides_unknown_writes(&self, id: u64) -> bool {
        let is_put = |open: &OpenOperation| matches!(open.request, Request::Put { .. });
        RequestId(id).is_steady_write() && self.open.values().all(is_put)
    }

    /// Applies open writes to the current linearizations in every order, breadth first, and returns
    /// the results that `decide` keeps. Returns `None` if the search exceeds its bound. `answered`
    /// is the request id and the reply that are being checked, if any.
    fn explore(
        &self,
        answered: Option<(u64, &Reply)>,
        decide: impl Fn(&Linearization) -> Decision,
    ) -> Option<Vec<Linearization>> {
        let mut seen: Vec<Linearization> = self.candidates.iter().cloned().collect();
        let skips_unknown = answered.is_some_and(|(id, _)| self.hides_unknown_writes(id));
        let mut kept = Vec::new();
        let mut position = 0;
        while position < seen.len() {
            let candidate = seen[position].clone();
            position += 1;
            let decision = decide(&candidate);
            if decision != Decision::Expand && decision != Decision::Prune {
                kept.push(candidate.clone());
            }
            if matches!(decision, Decision::Prune | Decision::Keep) {
                continue;
            }
            for (id, open) in &self.open {
                if skips_unknown && open.outcome_unknown {
                    continue;
                }
                if let Some(next) = candidate.with_write(*id, &open.request, open.outcome_unknown)
                    && !seen
                        .iter()
                        .any(|other| other.subsumes(&next, &self.open, answered))
                {
                    seen.push(next);
                }
                if seen.len() > MAX_LINEARIZATIONS {
                    return None;
                }
            }
        }
        Some(kept)
    }
}

/// The action that `explore` takes for a linearization.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Decision {
    /// Keep it without applying more writes, because it already produces the reply.
    Keep,
    /// Keep it, and also try applying more writes.
    KeepAndExpand,
    /// Discard it, but try applying more writes, which might produce the reply.
    Expand,
    /// Discard it, because applying more writes cannot produce the reply.
    Prune,
}
