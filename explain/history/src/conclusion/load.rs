//! The state of a cluster under steady writes. It never comes to rest, so it has this state
//! instead of a result.

use super::Conclusion;
use super::budget::{self, Rank, Sentence};
use crate::measurements::{Response, Write};
use crate::periods::{BadPeriod, Cause};
use crate::{View, count_while};
use cluster::view::NodeView;
use i18n::keys;
use i18n::rich_text::RichText;
use raft_core::NONE;
use sentences::typed_args;
use status::slowness::{SLOW_MS, SlowPart};

impl View<'_> {
    /// Says whether the steady writes commit, or why not. Returns `None` without a load.
    pub fn load_state(&self) -> Option<Conclusion> {
        let step = &self.speaker.step;
        let (count, client) = step.lab.cluster()?.load()?;
        let client = step.node(client)?;
        let mut sentences = if step.lab.config()?.clock {
            self.load_sentences(client, count)
        } else {
            vec![self.speaker.say(keys::CONCLUSION_LOAD_CLOCK_OFF, &[])]
        }
        .into_iter()
        .flatten();
        let state = sentences.next().map(|it| Sentence::new(Rank::Latest, it, sentences.collect()));
        let reminder = self.reminder().map(|text| Sentence::new(Rank::Alarm, text, Vec::new()));
        budget::fit(self.speaker.locale, reminder.into_iter().chain(state).collect())
    }

    /// Returns the headline, and then its reasons.
    fn load_sentences(&self, client: &NodeView, rate: u64) -> Vec<Option<RichText>> {
        let (speaker, step) = (&self.speaker, &self.speaker.step);
        let say = |key, node| speaker.say(key, typed_args![node, peer = client.id, count = rate]);
        // Without a leader, the client tries another node with almost every write.
        let retrying = say(keys::CONCLUSION_LOAD_CLIENT, NONE);
        let outage = self.history.outage_at(self.position);
        let Some(leader) = step.latest_leader().filter(|_| outage.is_none()) else {
            return [self.without_commits(outage, rate), vec![retrying]].concat();
        };
        let route = if leader.id == client.id {
            keys::CONCLUSION_LOAD_CLIENT_TO_LEADER
        } else {
            keys::CONCLUSION_LOAD_CLIENT_TO_OTHER
        };
        let route = say(route, leader.id);
        if !status::works(client) || !step.can_respond(client, leader) {
            return vec![say(keys::CONCLUSION_LOAD_CLIENT_STRANDED, leader.id), route];
        }
        let transfer = Cause::Transfer(leader.lead_transferee);
        let cause = match leader.lead_transferee {
            NONE => self
                .ongoing_period(rate)
                .map(|it| &it.cause)
                .filter(|it| matches!(it, Cause::Slow(_))),
            _ => Some(&transfer),
        };
        let Some(cause) = cause else {
            let state = if self.has_recent_success(leader, rate) {
                keys::CONCLUSION_LOAD_COMMITS
            } else {
                keys::CONCLUSION_LOAD_LEADS
            };
            return vec![say(state, leader.id), route];
        };
        let lacks_group_commit = |part: &SlowPart| {
            matches!((*part, step.lab.cluster()), (SlowPart::AppendThread(node), Some(cluster))
                if !cluster.has_group_commit(node))
        };
        let reason = match cause {
            Cause::Slow(it) if it.parts.iter().any(lacks_group_commit) => {
                keys::CONCLUSION_LOAD_UNBATCHED
            }
            _ => keys::CONCLUSION_LOAD_RATE,
        };
        [self.sentences_of(cause), vec![say(reason, NONE)]].concat()
    }

    fn sentences_of(&self, cause: &Cause) -> Vec<Option<RichText>> {
        cause.sentences(&self.speaker, keys::PERIOD_WRITES_WAIT, 0).into_iter().map(Some).collect()
    }

    fn without_commits(&self, outage: Option<&Cause>, rate: u64) -> Vec<Option<RichText>> {
        let has_late_votes = self.ongoing_period(rate).is_some_and(BadPeriod::has_late_votes);
        let headline = match outage {
            Some(cause @ Cause::Blocked(..)) => return self.sentences_of(cause),
            _ if has_late_votes => self.speaker.say(keys::PERIOD_LATE_VOTES, &[]),
            Some(cause @ Cause::NoLeader(Some(_))) => self.sentences_of(cause).remove(0),
            _ => None,
        };
        vec![headline, self.speaker.say(keys::CONCLUSION_LOAD_NO_LEADER, &[])]
    }

    /// Returns the bad period that the latest writes belong to.
    fn ongoing_period(&self, rate: u64) -> Option<&BadPeriod> {
        let periods = self.history.measurements.periods.until(self.position);
        periods.max_by_key(|it| it.sent.1).filter(|it| it.sent.1 >= self.recent_ms(rate))
    }

    fn has_recent_success(&self, leader: &NodeView, rate: u64) -> bool {
        let (writes, now_ms) = (&self.history.measurements.writes, self.speaker.step.lab.now_ms());
        let [first, end] =
            [self.recent_ms(rate), now_ms].map(|ms| count_while(writes, |it| it.sent_ms < ms));
        let has_succeeded = |write: &Write| {
            matches!(write.response, Response::Success { after_ms, term }
                if term == leader.term && write.sent_ms + after_ms < now_ms)
        };
        (first..end).any(|at| has_succeeded(&writes[at]))
    }

    /// Returns the time since which at least one write has had the time to turn out slow.
    fn recent_ms(&self, rate: u64) -> u64 {
        self.speaker.step.lab.now_ms().saturating_sub(2 * SLOW_MS + 1_000 / rate)
    }
}
