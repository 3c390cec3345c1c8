//! Checks whether the followers' logs confirm that a leader was lost.
use super::loss::LeaderLoss;
use crate::event::{Event, EventKind, VoteOutcome};
use crate::finding::{Finding, FindingKind};
use crate::time::Time;

impl LeaderLoss<'_> {
    /// Returns whether a voter lost its leader soon after the cause. A follower waits for up to two
    /// election timeouts before it reacts.
    fn loses_leader(&self, voter: usize, cause: &Finding) -> bool {
        let mut events =
            self.history
                .member_events(voter, cause.from, self.detection_deadline(cause));
        events.any(|event: &Event| match event.kind {
            EventKind::VoteAnswered { answer, .. } => answer == VoteOutcome::Granted,
            EventKind::ElectionStarted { .. } | EventKind::LeaderChanged { .. } => true,
            _ => false,
        })
    }

    /// Returns the time by which every follower must have noticed the cause.
    fn detection_deadline(&self, cause: &Finding) -> Time {
        cause.from.plus(3 * self.history.election_timeout)
    }

    /// Returns whether a majority kept following this leader, which refutes the suspected cause.
    pub fn still_has_followers(&self, cause: &Finding) -> bool {
        let noticed = self.detection_deadline(cause);
        let follows = |voter: &&usize| {
            let mut later = self
                .history
                .member_events(**voter, noticed, self.history.end());
            let is_running =
                later.next().is_some() && self.history.process_at(**voter, noticed).is_some();
            **voter != self.leader() && is_running && !self.loses_leader(**voter, cause)
        };
        let voters = self.history.voters(cause.from);
        self.until > noticed && voters.iter().filter(follows).count() + 1 > voters.len() / 2
    }

    /// Returns whether the whole cluster had no leader between the cause and the next election.
    /// That is the case if the voters not shown to lack a leader are too few to form a majority.
    pub fn is_leaderless(&self, cause: &Finding) -> bool {
        if cause.kind.is_harmless() {
            return true;
        }
        let is_end = self.next.is_none()
            && self.until.since(cause.from) < 10 * self.history.election_timeout;
        if is_end && cause.kind == FindingKind::Stopped {
            return false;
        }
        let middle = Time(cause.from.0 / 2 + self.until.0 / 2);
        let lacks_leader = |voter: &&usize| {
            let voter = **voter;
            let mut processes = self.history.processes[voter].iter();
            let is_known = processes
                .next()
                .is_some_and(|first| self.history.has_log(voter) || first.until <= middle);
            let has_ended = is_known && self.history.process_at(voter, middle).is_none();
            let is_lost_leader = voter == self.leader()
                && self.has_leader_log()
                && cause.kind != FindingKind::Unknown;
            is_lost_leader || has_ended || self.loses_leader(voter, cause)
        };
        let voters = self.history.voters(cause.from);
        let count = match self.history.knows_voters(cause.from) {
            true => voters.len(),
            false => voters.len().max(3),
        };
        voters.iter().filter(lacks_leader).count() >= count - count / 2
    }
}
