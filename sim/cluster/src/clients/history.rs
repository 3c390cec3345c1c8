//! Feeds every call and return to the linearizability check. Local reads are left out because they
//! are allowed to be stale.
use super::Clients;
use crate::input::{Request, RequestId};
use crate::kv::{Command, Reply, parse_plain_proposal};
use crate::linearizability::{Search, Value, Verdict};
use crate::view::{RequestOutcome, RequestView, Stale};
use raft_core::{Entry, EntryType};
use std::sync::Arc;

/// The maximum number of possible values that the description of a violation lists.
const MAX_LISTED_VALUES: usize = 5;

impl Clients {
    /// Adds the call of a request to the history of its key, unless the request is a local read.
    pub(super) fn record_call(&mut self, id: RequestId, request: &Request) {
        let newest = self.committed_kv.text(request.key());
        let fresh = || Arc::new(Search::new(newest.clone()));
        let search = self.searches.entry(request.key().clone());
        if !request.is_local_read() {
            Arc::make_mut(search.or_insert_with(fresh)).record_call(id.0, request, &newest);
        }
    }

    /// Adds the outcome of a request to the history, and fills in `stale` if a read missed a newer
    /// value. Returns a description of the violation if the outcome is not linearizable.
    pub(super) fn record_return(
        &mut self,
        view: &RequestView,
        outcome: &mut RequestOutcome,
    ) -> Option<String> {
        let violation = self.check_outcome(view, outcome);
        if let RequestOutcome::Answered {
            reply: Reply::Value(read),
            stale,
            ..
        } = outcome
            && (violation.is_some() || view.request.is_local_read())
        {
            *stale = self.staleness(view.request.key(), read);
        }
        violation
    }

    /// Passes the outcome of a request to the search of its key, and counts it if it could not be
    /// checked. Returns a description of the violation if the outcome is not linearizable.
    fn check_outcome(&mut self, view: &RequestView, outcome: &RequestOutcome) -> Option<String> {
        if view.request.is_local_read() {
            return None;
        }
        let newest = self.committed_kv.text(view.request.key());
        let search = Arc::make_mut(self.searches.get_mut(view.request.key())?);
        let verdict = match outcome {
            RequestOutcome::Answered { reply, .. } => search.check_reply(view.id.0, reply, &newest),
            RequestOutcome::Failed => search.check_failure(view.id.0, &newest),
            RequestOutcome::Unknown { .. } => {
                search.record_unknown(view.id.0);
                Verdict::Linearizable
            }
        };
        match verdict {
            Verdict::Linearizable => {}
            Verdict::Unchecked => self.unchecked_answers += 1,
            Verdict::NotLinearizable { possible } => {
                return Some(describe_violation(view, outcome, &possible));
            }
        }
        None
    }

    /// Adds a committed plain proposal to the history if it sets a key that requests use.
    pub(super) fn record_entry(&mut self, entry: &Entry) {
        let data = entry.data.as_slice();
        let is_plain_proposal = entry.entry_type == EntryType::EntryNormal
            && !data.is_empty()
            && Command::decode(data).is_none();
        if self.searches.is_empty() || !is_plain_proposal {
            return;
        }
        let (key, value) = parse_plain_proposal(data);
        if let Some(search) = self.searches.get_mut(&key) {
            Arc::make_mut(search).record_write(&Some(value));
        }
    }

    /// Returns the newest committed value of `key` if it differs from the value that was `read`.
    fn staleness(&self, key: &str, read: &Value) -> Option<Stale> {
        let newest = self.committed_kv.text(key);
        (newest != *read).then(|| Stale {
            newest,
            committed: self.committed_kv.applied(),
        })
    }
}

/// Describes an outcome that is not linearizable. `possible` lists the values that the key could
/// have had.
fn describe_violation(view: &RequestView, outcome: &RequestOutcome, possible: &[Value]) -> String {
    let RequestView {
        id, request, node, ..
    } = view;
    match outcome {
        RequestOutcome::Answered { reply, .. } => {
            let first = possible.iter().take(MAX_LISTED_VALUES);
            let values: Vec<_> = first.map(|v| v.as_deref().unwrap_or("none")).collect();
            format!(
                "request {} ({request}) on n{node} returned {reply}, which no valid order of the \
                 requests allows: the value could only be {}",
                id.0,
                values.join(" or ")
            )
        }
        _ => format!(
            "request {} ({request}) on n{node} was reported as failed, but it took effect",
            id.0
        ),
    }
}
