//! The state of a cluster under steady writes. It never comes to rest, so it has this state
//! instead of a result.

use super::Conclusion;
use super::budget::{self, Rank, Sentence};
use crate::history::View;
use crate::history::pace::{Pace, Queue, SLOW_MS};
use cluster::view::NodeView;
use i18n::keys::{self, Key};
use raft_core::NodeId;
use wording::typed_args;

impl View<'_> {
    /// Says whether the steady writes commit, or what they wait for. Returns `None` without a load.
    pub fn load_state(&self) -> Option<Conclusion> {
        let step = &self.speaker.step;
        let cluster = step.lab.cluster()?;
        let (count, client_node) = cluster.load()?;
        let leader = step.leaders().into_iter().find(|it| step.has_working_quorum(it));
        let can_elect = step.nodes.iter().any(|it| step.has_working_quorum(it));
        let has_clock = step.lab.config()?.clock;
        let (sentence, node) = match leader {
            _ if !has_clock => (keys::CONCLUSION_LOAD_CLOCK_OFF, 0),
            None if can_elect => (keys::CONCLUSION_LOAD_NO_LEADER, 0),
            None => (keys::CONCLUSION_LOAD_NO_QUORUM, 0),
            Some(leader) => self.pace_under(leader, step.node(client_node)?),
        };
        // Without a leader, the client tries another node with almost every write.
        let client = match leader {
            Some(leader) if leader.id == client_node => keys::CONCLUSION_LOAD_CLIENT_TO_LEADER,
            Some(_) => keys::CONCLUSION_LOAD_CLIENT_TO_OTHER,
            None => keys::CONCLUSION_LOAD_CLIENT,
        };
        let args = typed_args![node, peer = client_node, count, limit = SLOW_MS];
        let mut reasons = Vec::new();
        if has_clock {
            reasons.extend(self.speaker.say(client, args));
        }
        if sentence == keys::CONCLUSION_LOAD_APPEND_THREAD && !cluster.has_group_commit(node) {
            reasons.extend(self.speaker.say(keys::CONCLUSION_LOAD_UNBATCHED, args));
        }
        let reminder = self.reminder().map(|text| Sentence::new(Rank::Alarm, text, Vec::new()));
        let state =
            self.speaker.say(sentence, args).map(|it| Sentence::new(Rank::Latest, it, reasons));
        budget::fit(self.speaker.locale, reminder.into_iter().chain(state).collect())
    }

    /// Returns a sentence, and the node that it names.
    fn pace_under(&self, leader: &NodeView, client_node: &NodeView) -> (Key, NodeId) {
        if !status::works(client_node) || !self.speaker.step.can_respond(client_node, leader) {
            return (keys::CONCLUSION_LOAD_CLIENT_STRANDED, leader.id);
        }
        match self.history.pace_at(self.position) {
            Pace::Unknown => (keys::CONCLUSION_LOAD_LEADS, leader.id),
            Pace::Prompt => (keys::CONCLUSION_LOAD_COMMITS, leader.id),
            Pace::Slow(None) => (keys::CONCLUSION_LOAD_SLOW, leader.id),
            Pace::Slow(Some(Queue::Inflights)) => (keys::CONCLUSION_LOAD_INFLIGHTS, leader.id),
            Pace::Slow(Some(Queue::Disk(node))) => (keys::CONCLUSION_LOAD_DISK, node),
            Pace::Slow(Some(Queue::AppendThread(node))) => {
                (keys::CONCLUSION_LOAD_APPEND_THREAD, node)
            }
        }
    }
}
