//! Combines the two checks of the history of a key.
use super::overwrites::Overwrites;
use super::{Search, Value, Verdict};
use crate::input::Request;
use crate::version::SimulatorVersion;
use crate::view::RequestOutcome;

/// The exact but bounded [`Search`] for one key, and the partial but unbounded [`Overwrites`].
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct KeyHistory {
    search: Search,
    /// `None` in the runs of earlier releases, whose goals must be met at the same steps.
    overwrites: Option<Overwrites>,
}

impl KeyHistory {
    /// Creates the history of a key that has the given value and no requests.
    pub(crate) fn new(value: &Value, version: SimulatorVersion) -> Self {
        Self {
            search: Search::new(value.clone()),
            overwrites: version
                .finds_overwritten_reads()
                .then(|| Overwrites::new(value)),
        }
    }

    /// Returns the number of requests that are waiting for a reply or might still take effect.
    pub(crate) fn open_count(&self) -> usize {
        self.search.open_count()
    }

    /// Records the call of a request. `newest` is the key's committed value.
    pub(crate) fn record_call(&mut self, id: u64, request: &Request, newest: &Value) {
        self.search.record_call(id, request, newest);
        if let Some(overwrites) = &mut self.overwrites {
            overwrites.record_call(id, request);
        }
    }

    /// Records that a plain proposal, which belongs to no request, sets the key now.
    pub(crate) fn record_write(&mut self, value: &Value) {
        self.search.record_write(value);
        if let Some(overwrites) = &mut self.overwrites {
            overwrites.record_write(value);
        }
    }

    /// Closes a request, and checks its outcome. After a violation, checking continues from
    /// `newest`, the key's committed value, so that correct replies are not blamed for it.
    pub(crate) fn check(&mut self, id: u64, outcome: &RequestOutcome, newest: &Value) -> Verdict {
        let searched = self.search_outcome(id, outcome, newest);
        let Some(overwrites) = &mut self.overwrites else {
            return searched;
        };
        let checked = match outcome {
            RequestOutcome::Answered { reply, .. } => overwrites.check_reply(id, reply),
            RequestOutcome::Failed => overwrites.check_failure(id),
            RequestOutcome::Unknown { .. } => {
                overwrites.record_unknown(id);
                Ok(())
            }
        };
        // The search has the better evidence, because it lists the possible values.
        let verdict = match checked {
            Err(violation) if !searched.is_violation() => violation,
            _ => searched,
        };
        if verdict.is_violation() {
            overwrites.record_write(newest);
        }
        verdict
    }

    fn search_outcome(&mut self, id: u64, outcome: &RequestOutcome, newest: &Value) -> Verdict {
        match outcome {
            RequestOutcome::Answered { reply, .. } => self.search.check_reply(id, reply, newest),
            RequestOutcome::Failed => self.search.check_failure(id, newest),
            RequestOutcome::Unknown { .. } => {
                self.search.record_unknown(id);
                Verdict::Linearizable
            }
        }
    }
}
