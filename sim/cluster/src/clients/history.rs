//! Feeds every call and return to the linearizability check. Local reads are left out because they
//! are allowed to be stale.
use super::Clients;
use crate::input::{Request, RequestId};
use crate::kv::{Command, Reply, parse_plain_proposal};
use crate::linearizability::{KeyHistory, Value, Verdict};
use crate::view::{RequestOutcome, RequestView, Stale};
use raft_core::{Entry, EntryType};
use std::sync::Arc;

/// The maximum number of possible values that the description of a violation lists.
const MAX_LISTED_VALUES: usize = 5;

impl Clients {
    /// Adds the call of a request to the history of its key, unless the request is a local read.
    pub(super) fn record_call(&mut self, id: RequestId, request: &Request) {
        let newest = self.committed_kv.text(request.key());
        let fresh = || Arc::new(KeyHistory::new(&newest, self.version));
        let history = self.histories.entry(request.key().clone());
        if !request.is_local_read() {
            Arc::make_mut(history.or_insert_with(fresh)).record_call(id.0, request, &newest);
        }
    }

    /// Adds the outcome of a request to the history, and fills in `stale` if a read missed a newer
    /// value. Counts the outcome if it could not be checked.
    pub(super) fn record_return(
        &mut self,
        view: &RequestView,
        outcome: &mut RequestOutcome,
    ) -> Verdict {
        let verdict = self.check_outcome(view, outcome);
        if verdict == Verdict::Unchecked {
            self.unchecked_answers += 1;
            self.unchecked_keys.insert(view.request.key().clone());
        }
        if let RequestOutcome::Answered {
            reply: Reply::Value(read),
            stale,
            ..
        } = outcome
            && (verdict.is_violation() || view.request.is_local_read())
        {
            *stale = self.staleness(view.request.key(), read);
        }
        verdict
    }

    /// Passes the outcome of a request to the history of its key.
    fn check_outcome(&mut self, view: &RequestView, outcome: &RequestOutcome) -> Verdict {
        let key = view.request.key();
        match self.histories.get_mut(key) {
            Some(history) if !view.request.is_local_read() => {
                Arc::make_mut(history).check(view.id.0, outcome, &self.committed_kv.text(key))
            }
            _ => Verdict::Linearizable,
        }
    }

    /// Adds a committed plain proposal to the history if it sets a key that requests use.
    pub(super) fn record_entry(&mut self, entry: &Entry) {
        let data = entry.data.as_slice();
        let is_plain_proposal = entry.entry_type == EntryType::EntryNormal
            && !data.is_empty()
            && Command::decode(data).is_none();
        if self.histories.is_empty() || !is_plain_proposal {
            return;
        }
        let (key, value) = parse_plain_proposal(data);
        if let Some(history) = self.histories.get_mut(&key) {
            Arc::make_mut(history).record_write(&Some(value));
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

/// Describes an outcome that is not linearizable. Returns `None` for any other verdict.
pub(super) fn describe_violation(
    view: &RequestView,
    outcome: &RequestOutcome,
    verdict: &Verdict,
) -> Option<String> {
    let reason = match verdict {
        Verdict::Linearizable | Verdict::Unchecked => return None,
        Verdict::Overwritten => {
            "the value was overwritten before the request began, or was never written".to_owned()
        }
        Verdict::SeenWithoutEffect => "a read has returned its new value".to_owned(),
        Verdict::NotLinearizable { possible } => {
            let first = possible.iter().take(MAX_LISTED_VALUES);
            let values: Vec<_> = first.map(|v| v.as_deref().unwrap_or("none")).collect();
            format!("the value could only be {}", values.join(" or "))
        }
    };
    let RequestView {
        id, request, node, ..
    } = view;
    Some(match outcome {
        RequestOutcome::Answered { reply, .. } => format!(
            "request {} ({request}) on n{node} returned {reply}, which no valid order of the \
             requests allows: {reason}",
            id.0
        ),
        _ => format!(
            "request {} ({request}) on n{node} was reported as failed, but it took effect",
            id.0
        ),
    })
}
