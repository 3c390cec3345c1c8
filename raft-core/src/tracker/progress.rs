//! The leader's view of one follower, and its transitions between Probe, Replicate and Snapshot.

use super::inflights::Inflights;
use super::state::ProgressState;
use crate::types::Index;
use std::cmp::{max, min};
use std::fmt;

/// The leader's view of a follower's log, and the state of replication to it (etcd `Progress`).
#[derive(Clone, Debug, Default, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Progress {
    /// Highest index at which the follower's log is known to match the leader's (etcd `Match`;
    /// `match` is a Rust keyword). Invariant: `matched < next`.
    pub matched: Index,
    /// Index of the next entry to send. Entries between `matched` and `next` are in flight.
    pub next: Index,
    /// Highest commit index sent to the follower; a heartbeat may lower it. Together with `next`,
    /// it determines whether another message could advance the follower's commit index.
    pub sent_commit: Index,
    /// The replication state.
    pub state: ProgressState,
    /// Index of the snapshot in flight in [`ProgressState::Snapshot`], otherwise 0.
    pub pending_snapshot: Index,
    /// Whether the follower responded since the last CheckQuorum; always true for the leader
    /// itself.
    pub recent_active: bool,
    /// Whether sending `MsgApp` is paused: in Probe after a message with entries, and in Replicate
    /// while `inflights` is full. A heartbeat response clears the flag.
    pub msg_app_flow_paused: bool,
    /// The `MsgApp` messages in flight; used only in Replicate.
    pub inflights: Inflights,
    /// Whether the follower is a learner.
    pub is_learner: bool,
}

impl Progress {
    /// Enters `state` unpaused and with nothing in flight (etcd `ResetState`).
    #[cfg_attr(feature = "calls", traced(etcd = ResetState))]
    pub(crate) fn reset_state(&mut self, state: ProgressState) {
        self.msg_app_flow_paused = false;
        self.pending_snapshot = 0;
        self.state = state;
        self.inflights.reset();
    }

    /// Enters Probe, to search for the last matching entry (etcd `BecomeProbe`). Probing starts
    /// after `matched`, or after the pending snapshot if that is later.
    #[cfg_attr(feature = "calls", traced(etcd = BecomeProbe))]
    pub fn become_probe(&mut self) {
        if self.state == ProgressState::Snapshot {
            let snapshot = self.pending_snapshot;
            self.reset_state(ProgressState::Probe);
            self.next = max(self.matched + 1, snapshot + 1);
        } else {
            self.reset_state(ProgressState::Probe);
            self.next = self.matched + 1;
        }
        self.sent_commit = min(self.sent_commit, self.next - 1);
    }

    /// Enters Replicate, to send the entries after `matched` without waiting for responses (etcd
    /// `BecomeReplicate`).
    #[cfg_attr(feature = "calls", traced(etcd = BecomeReplicate))]
    pub fn become_replicate(&mut self) {
        self.reset_state(ProgressState::Replicate);
        self.next = self.matched + 1;
    }

    /// Enters Snapshot, pausing replication until the snapshot at `snapshoti` is delivered (etcd
    /// `BecomeSnapshot`).
    #[cfg_attr(feature = "calls", traced(etcd = BecomeSnapshot))]
    pub fn become_snapshot(&mut self, snapshoti: Index) {
        self.reset_state(ProgressState::Snapshot);
        self.pending_snapshot = snapshoti;
        self.next = snapshoti + 1;
        self.sent_commit = snapshoti;
    }

    /// Records that a `MsgApp` with `entries` entries and `bytes` payload bytes was sent (etcd
    /// `SentEntries`). In Replicate, this advances `next` and pauses sending if `inflights` is
    /// full. In Probe, it pauses sending unless the message was empty. Panics in the Snapshot
    /// state.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    #[cfg_attr(feature = "calls", traced(etcd = SentEntries))]
    pub fn sent_entries(&mut self, entries: u64, bytes: u64) {
        match self.state {
            ProgressState::Replicate => {
                if entries > 0 {
                    self.next += entries;
                    self.inflights.add(self.next - 1, bytes);
                }
                self.msg_app_flow_paused = self.inflights.full();
            }
            ProgressState::Probe => {
                // Wait for the response to this probe.
                if entries > 0 {
                    self.msg_app_flow_paused = true;
                }
            }
            state => panic!("sending append in unhandled state {state}"),
        }
    }

    /// Returns whether sending `commit` could advance the follower's commit index (etcd
    /// `CanBumpCommit`).
    pub fn can_bump_commit(&self, commit: Index) -> bool {
        commit > self.sent_commit && self.sent_commit < self.next - 1
    }

    /// Records that a message with commit index `commit` was sent (etcd `SentCommit`).
    pub fn sent_commit(&mut self, commit: Index) {
        self.sent_commit = commit;
    }

    /// Records that the follower acknowledged the log up to index `n`: advances `matched` and
    /// `next`, and unpauses sending. Returns false and changes nothing if the acknowledgement is
    /// stale (etcd `MaybeUpdate`).
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    #[cfg_attr(feature = "calls", traced(etcd = MaybeUpdate))]
    pub fn maybe_update(&mut self, n: Index) -> bool {
        if n <= self.matched {
            return false;
        }
        self.matched = n;
        self.next = max(self.next, n + 1);
        self.msg_app_flow_paused = false;
        true
    }

    /// Lowers `next` after the follower rejected a `MsgApp` with previous index `rejected`. In
    /// Probe, `match_hint` is the previous index to try next. Returns false if the rejection is
    /// stale (etcd `MaybeDecrTo`).
    #[cfg_attr(feature = "calls", traced(etcd = MaybeDecrTo))]
    pub fn maybe_decr_to(&mut self, rejected: Index, match_hint: Index) -> bool {
        if self.state == ProgressState::Replicate {
            // A rejection at or below Match is stale.
            if rejected <= self.matched {
                return false;
            }
            // Replicate ignores the hint: Match is known.
            self.next = self.matched + 1;
            self.sent_commit = min(self.sent_commit, self.next - 1);
            return true;
        }
        // Only the response to the latest probe counts.
        if self.next - 1 != rejected {
            return false;
        }
        let next = min(rejected, match_hint + 1);
        self.next = max(next, self.matched + 1);
        self.sent_commit = min(self.sent_commit, self.next - 1);
        self.msg_app_flow_paused = false;
        true
    }

    /// Returns whether sending `MsgApp` to the follower is paused (etcd `IsPaused`).
    pub fn is_paused(&self) -> bool {
        match self.state {
            ProgressState::Probe | ProgressState::Replicate => self.msg_app_flow_paused,
            ProgressState::Snapshot => true,
        }
    }

    /// Returns the fields that log lines show.
    pub fn summary(&self) -> ProgressSummary {
        ProgressSummary {
            state: self.state,
            matched: self.matched,
            next: self.next,
            is_learner: self.is_learner,
            paused: self.is_paused(),
            pending_snapshot: self.pending_snapshot,
            recent_active: self.recent_active,
            inflight: self.inflights.count(),
            inflight_full: self.inflights.full(),
        }
    }
}

impl fmt::Display for Progress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.summary().fmt(f)
    }
}

/// A copy of the [`Progress`] fields that log lines show.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ProgressSummary {
    /// The replication state.
    pub state: ProgressState,
    /// Highest index at which the follower's log is known to match the leader's.
    pub matched: Index,
    /// Index of the next entry to send.
    pub next: Index,
    /// Whether the follower is a learner.
    pub is_learner: bool,
    /// Whether sending `MsgApp` is paused.
    pub paused: bool,
    /// Index of the snapshot in flight, or 0 if there is none.
    pub pending_snapshot: Index,
    /// Whether the follower responded since the last CheckQuorum.
    pub recent_active: bool,
    /// Number of `MsgApp` messages in flight.
    pub inflight: usize,
    /// Whether `Inflights` is full.
    pub inflight_full: bool,
}

impl fmt::Display for ProgressSummary {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{} match={} next={}",
            self.state, self.matched, self.next
        )?;
        if self.is_learner {
            f.write_str(" learner")?;
        }
        if self.paused {
            f.write_str(" paused")?;
        }
        if self.pending_snapshot > 0 {
            write!(f, " pendingSnap={}", self.pending_snapshot)?;
        }
        if !self.recent_active {
            f.write_str(" inactive")?;
        }
        if self.inflight > 0 {
            let full = if self.inflight_full { "[full]" } else { "" };
            write!(f, " inflight={}{full}", self.inflight)?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn progress(state: ProgressState, matched: Index, next: Index) -> Progress {
        Progress {
            state,
            matched,
            next,
            recent_active: true,
            inflights: Inflights::new(2, 0),
            ..Progress::default()
        }
    }

    #[test]
    fn display_matches_etcd() {
        let mut all = progress(ProgressState::Snapshot, 1, 2);
        all.inflights.add(5, 1);
        all.pending_snapshot = 123;
        all.is_learner = true;
        all.recent_active = false;
        let text =
            "StateSnapshot match=1 next=2 learner paused pendingSnap=123 inactive inflight=1";
        assert_eq!(all.to_string(), text);
        let mut full = progress(ProgressState::Replicate, 1, 2);
        full.sent_entries(1, 1);
        full.sent_entries(1, 1);
        assert_eq!(
            full.to_string(),
            "StateReplicate match=1 next=4 paused inflight=2[full]"
        );
    }

    #[test]
    fn a_probe_with_entries_pauses_and_an_empty_one_does_not() {
        let mut probe = progress(ProgressState::Probe, 0, 1);
        probe.sent_entries(0, 0);
        assert!(!probe.is_paused());
        probe.sent_entries(3, 30);
        assert!(probe.is_paused());
        assert_eq!((probe.next, probe.inflights.count()), (1, 0));
    }

    #[test]
    fn replication_pauses_exactly_while_the_window_is_full() {
        let mut replicate = progress(ProgressState::Replicate, 0, 1);
        replicate.sent_entries(1, 1);
        assert!(!replicate.is_paused());
        replicate.sent_entries(1, 1);
        assert!(replicate.is_paused());
        replicate.msg_app_flow_paused = false;
        replicate.sent_entries(0, 0);
        assert!(
            replicate.is_paused(),
            "an empty message while full pauses again"
        );
        assert!(replicate.maybe_update(1));
        assert!(!replicate.is_paused());
    }

    #[test]
    fn probing_resumes_after_the_snapshot_or_the_match_index() {
        for (matched, pending, next) in [(1, 10, 11), (20, 10, 21), (1, 0, 2)] {
            let mut progress = progress(ProgressState::Snapshot, matched, matched + 1);
            progress.pending_snapshot = pending;
            progress.become_probe();
            assert_eq!((progress.next, progress.pending_snapshot), (next, 0));
        }
    }

    #[test]
    fn become_snapshot_moves_next_past_the_snapshot() {
        let mut progress = progress(ProgressState::Probe, 1, 5);
        progress.become_snapshot(10);
        assert_eq!(
            (progress.matched, progress.next, progress.sent_commit),
            (1, 11, 10)
        );
    }

    #[test]
    fn an_update_only_moves_forward() {
        for (index, matched, next, updated) in [
            (2, 3, 5, false),
            (3, 3, 5, false),
            (4, 4, 5, true),
            (7, 7, 8, true),
        ] {
            let mut progress = progress(ProgressState::Probe, 3, 5);
            assert_eq!(progress.maybe_update(index), updated);
            assert_eq!((progress.matched, progress.next), (matched, next));
        }
    }

    #[test]
    fn a_rejection_while_replicating_ignores_the_hint() {
        for (rejected, next, changed) in [(5, 10, false), (4, 10, false), (9, 6, true)] {
            let mut progress = progress(ProgressState::Replicate, 5, 10);
            assert_eq!(progress.maybe_decr_to(rejected, 1), changed);
            assert_eq!(progress.next, next, "rejected {rejected}");
        }
    }

    #[test]
    fn a_rejected_probe_goes_back_to_the_hint_but_never_to_the_match() {
        let cases = [
            (0, 10, 9, 2, 3, true),
            (0, 10, 9, 9, 9, true),
            (0, 10, 5, 5, 10, false),
            (0, 2, 1, 2, 1, true),
            (4, 10, 9, 0, 5, true),
        ];
        for (matched, next, rejected, hint, expected, changed) in cases {
            let mut progress = progress(ProgressState::Probe, matched, next);
            progress.msg_app_flow_paused = true;
            let case = (matched, next, rejected, hint);
            assert_eq!(progress.maybe_decr_to(rejected, hint), changed, "{case:?}");
            assert_eq!(progress.next, expected, "{case:?}");
            assert_eq!(progress.is_paused(), !changed, "{case:?}");
        }
    }

    #[test]
    fn can_bump_commit_only_if_the_followers_commit_index_can_advance() {
        let mut progress = progress(ProgressState::Replicate, 5, 8);
        progress.sent_commit(5);
        assert!(progress.can_bump_commit(6));
        assert!(!progress.can_bump_commit(5));
        progress.sent_commit(7);
        assert!(
            !progress.can_bump_commit(9),
            "all entries sent are covered already"
        );
    }
}
