//! The state of a cluster under steady writes. It never comes to rest, so it has this state
//! instead of a result.

use super::Conclusion;
use super::budget::{self, Rank, Sentence};
use crate::measurements::{Response, Write};
use crate::periods::{Cause, Outage, SLOW_MS, Trigger, Trouble, Wait};
use crate::{View, count_while};
use cluster::view::NodeView;
use i18n::keys;
use i18n::rich_text::RichText;
use raft_core::{NONE, StateType};
use sentences::typed_args;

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
        let own_leader = step.node(client.lead).filter(|it| it.role == StateType::Leader);
        let leader = own_leader.or(status::leader(&step.nodes));
        if let Some(leader) = leader
            && let Some(fault) = Trigger::of_fault(step, leader)
        {
            return vec![fault.sentence(speaker, leader.id), retrying];
        }
        let Some(leader) = leader else {
            let mut sentences = self.without_leader(self.history.outage_at(self.position));
            sentences.push(retrying);
            return sentences;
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
        let transfer = [Wait::Transfer(leader.lead_transferee)];
        let waits = match leader.lead_transferee {
            NONE => self.ongoing_waits(client, rate),
            _ => Some(&transfer[..]),
        };
        let Some(waits) = waits else {
            let state = if self.has_recent_success(leader, rate) {
                keys::CONCLUSION_LOAD_COMMITS
            } else {
                keys::CONCLUSION_LOAD_LEADS
            };
            return vec![say(state, leader.id), route];
        };
        let lacks_group_commit = |wait: &Wait| {
            let node = wait.append_thread();
            node.zip(step.lab.cluster()).is_some_and(|(node, it)| !it.has_group_commit(node))
        };
        let reason = if waits.iter().any(lacks_group_commit) {
            say(keys::CONCLUSION_LOAD_UNBATCHED, NONE)
        } else {
            say(keys::CONCLUSION_LOAD_RATE, NONE)
        };
        vec![Wait::sentence(speaker, waits, keys::PERIOD_WRITES_WAIT), reason]
    }

    fn without_leader(&self, outage: Option<&Outage>) -> Vec<Option<RichText>> {
        let (speaker, step) = (&self.speaker, &self.speaker.step);
        if !step.nodes.iter().any(|it| step.has_working_quorum(it)) {
            return vec![speaker.say(keys::CONCLUSION_LOAD_NO_QUORUM, &[])];
        }
        let waiting = speaker.say(keys::CONCLUSION_LOAD_NO_LEADER, &[]);
        let cause = outage.and_then(|outage| match outage.trigger {
            _ if outage.has_hasty_elections() => speaker.say(keys::PERIOD_HASTY_ELECTIONS, &[]),
            Trigger::Crash
            | Trigger::Timeout(_)
            | Trigger::Return(_)
            | Trigger::Transfer(_)
            | Trigger::SteppedDown => outage.trigger.sentence(speaker, outage.leader),
            // The others describe a leader, which there no longer is.
            _ => None,
        });
        vec![cause, waiting]
    }

    /// Returns the cause of the bad period that lasts, unless the present state would show it.
    fn ongoing_waits(&self, client: &NodeView, rate: u64) -> Option<&[Wait]> {
        let periods = self.history.measurements.periods.until(self.position);
        let latest = periods.max_by_key(|it| it.sent.1)?;
        let Cause::Waits(waits) = &latest.cause else {
            return None;
        };
        let has_passed = match waits[0] {
            Wait::Transfer(_) => true,
            Wait::Client(node, trouble) => (node, trouble) != (client.id, Trouble::Behind),
            _ => false,
        };
        (!has_passed && latest.sent.1 >= self.recent_ms(rate)).then_some(waits)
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
