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
//! value.
#[cfg(test)]
mod tests;
mod way;

use crate::collect_by_insert;
use crate::input::Request;
use crate::kv::Reply;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use way::Way;

/// The maximum number of linearizations that are examined for one reply.
pub const WAYS: usize = 512;

/// The value of a key, or `None` if the key does not exist.
pub type Value = Option<Arc<str>>;

/// The state of the linearizability search for one key.
#[derive(Clone, Debug, PartialEq)]
pub struct Search {
    /// The requests that are waiting for a reply or might still take effect, by request id.
    open: BTreeMap<u64, Open>,
    /// The linearizations that fit the history so far. The set is empty only while the search is
    /// suspended because it exceeded its bound.
    ways: BTreeSet<Way>,
}

/// A request that is waiting for a reply or might still take effect.
#[derive(Clone, Debug, PartialEq)]
struct Open {
    request: Request,
    /// Whether the client gave up, so that the write may take effect at any time, or never.
    lost: bool,
}

/// The result of checking the outcome of a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// At least one linearization produces the outcome.
    Explained,
    /// No linearization produces the outcome.
    Broken {
        /// The values that the key could have had between the call and the reply, sorted.
        possible: Vec<Value>,
    },
    /// There were too many linearizations to examine.
    NotJudged,
}

impl Search {
    /// Creates the search for a key that has the given value and no requests.
    pub fn new(value: Value) -> Self {
        Self {
            open: BTreeMap::new(),
            ways: collect_by_insert([Way::new(value)]),
        }
    }

    /// Records the call of a request. `newest` is the key's committed value, from which a suspended
    /// search restarts.
    pub fn call(&mut self, id: u64, request: &Request, newest: &Value) {
        if self.ways.is_empty() && self.open.values().all(|open| open.lost) {
            self.ways.insert(Way::new(newest.clone()));
        }
        let reads = matches!(request, Request::Get { .. });
        let open = Open {
            request: request.clone(),
            lost: false,
        };
        self.open.insert(id, open);
        if reads {
            self.change_ways(|way| way.begin_read(id));
        }
    }

    /// Records that a plain proposal, which belongs to no request, sets the key now.
    pub fn set(&mut self, value: &Value) {
        let Some(mut ways) = self.explore(None, |_| Decision::Keep) else {
            self.ways.clear();
            return;
        };
        ways.iter_mut().for_each(|way| way.set(value));
        self.ways = collect_by_insert(ways);
    }

    /// Checks the reply to a request. After a violation the search restarts from `newest`.
    pub fn answer(&mut self, id: u64, reply: &Reply, newest: &Value) -> Verdict {
        let explained = self.explore(Some((id, reply)), |way| way.judge(id, reply));
        let values = self.ways.iter().flat_map(|way| way.possible_values(id));
        let possible: BTreeSet<Value> = collect_by_insert(values);
        self.open.remove(&id);
        let Some(ways) = explained else {
            self.ways.clear();
            return Verdict::NotJudged;
        };
        if self.ways.is_empty() {
            return Verdict::NotJudged;
        }
        if ways.is_empty() {
            self.restart(newest);
            let possible = possible.into_iter().collect();
            return Verdict::Broken { possible };
        }
        self.ways = collect_by_insert(ways.into_iter().map(|way| way.without(id)));
        Verdict::Explained
    }

    /// Records that a request finished without a reply. A write may then take effect at any later
    /// time, or never.
    pub fn lose(&mut self, id: u64) {
        let Some(open) = self.open.get_mut(&id) else {
            return;
        };
        if matches!(open.request, Request::Get { .. }) {
            self.open.remove(&id);
            self.change_ways(|way| way.clone().without(id));
        } else {
            open.lost = true;
            self.change_ways(|way| way.forget_result(id));
        }
    }

    /// Checks that a request that was reported as failed has not taken effect.
    pub fn fail(&mut self, id: u64, newest: &Value) -> Verdict {
        self.open.remove(&id);
        if self.ways.is_empty() {
            return Verdict::NotJudged;
        }
        let done = |way: &&Way| !way.has_done(id);
        let ways = self.ways.iter().filter(done).cloned();
        self.ways = collect_by_insert(ways.map(|way| way.without(id)));
        if self.ways.is_empty() {
            self.restart(newest);
            return Verdict::Broken {
                possible: Vec::new(),
            };
        }
        Verdict::Explained
    }

    /// Restarts the search after a violation, with a single linearization in which no open write
    /// has taken effect.
    fn restart(&mut self, newest: &Value) {
        let mut way = Way::new(newest.clone());
        for (id, open) in &self.open {
            if matches!(open.request, Request::Get { .. }) {
                way = way.begin_read(*id);
            }
        }
        self.ways = collect_by_insert([way]);
    }

    fn change_ways(&mut self, change: impl Fn(&Way) -> Way) {
        self.ways = collect_by_insert(self.ways.iter().map(change));
    }

    /// Applies open writes to the current linearizations in every order, breadth first, and returns
    /// the results that `decide` keeps. Returns `None` if the search exceeds its bound.
    fn explore(
        &self,
        answered: Option<(u64, &Reply)>,
        judge: impl Fn(&Way) -> Decision,
    ) -> Option<Vec<Way>> {
        let mut seen: Vec<Way> = self.ways.iter().cloned().collect();
        let mut kept = Vec::new();
        let mut at = 0;
        while at < seen.len() {
            let way = seen[at].clone();
            at += 1;
            let decision = judge(&way);
            if decision != Decision::Later && decision != Decision::Never {
                kept.push(way.clone());
            }
            if matches!(decision, Decision::Never | Decision::Enough) {
                continue;
            }
            for (id, open) in &self.open {
                if let Some(next) = way.after(*id, &open.request, open.lost)
                    && !seen
                        .iter()
                        .any(|other| other.subsumes(&next, &self.open, answered))
                {
                    seen.push(next);
                }
            }
            if seen.len() > WAYS {
                return None;
            }
        }
        Some(kept)
    }
}

/// The action that `explore` takes for a linearization.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Decision {
    /// Keep it without applying more writes, because it already produces the reply.
    Enough,
    /// Keep it, and also try applying more writes.
    Keep,
    /// Discard it, but try applying more writes, which might produce the reply.
    Later,
    /// Discard it, because applying more writes cannot produce the reply.
    Never,
}
