//! The sentences of a result about the leader, the followers and the remaining faults.

use super::{Rank, Writer};
use crate::happening::{Happening, Note};
use crate::reasons::why_rejected;
use crate::repairs::CatchUp;
use crate::rows::nodes_of;
use cluster::view::NodeView;
use i18n::keys::{self, Key};
use raft_core::{NodeId, StateType};
use sentences::typed_args;
use timeline::journal::RoleEnd;

impl Writer<'_> {
    /// Tells of the leaders beside the one that has a quorum, and returns whether there are any.
    pub(super) fn tell_stale_leaders(&mut self) -> bool {
        let step = &self.view.speaker.step;
        let Some(leader) = step.working_leader() else {
            return false;
        };
        let nodes = step.node_ids_where(&|it| it.role == StateType::Leader && it.id != leader.id);
        let args = typed_args![node = leader.id, nodes = nodes.clone()];
        !nodes.is_empty() && self.say(Rank::Trouble, keys::CONCLUSION_LEADERS, args, Vec::new())
    }

    /// The first leader of a run is not a change.
    pub(super) fn tell_new_leader(&mut self, since: usize) {
        let Some(leader) = self.view.speaker.step.working_leader() else {
            return;
        };
        let elected = |note: &Note| match note.happening {
            Happening::RoleEnded(node, RoleEnd::Elected { term }) => Some((node, term)),
            _ => None,
        };
        let Some(election) =
            self.notes.iter().find(|it| elected(it) == Some((leader.id, leader.term)))
        else {
            return;
        };
        let before = self.view.history.notes_between(0, since.saturating_sub(1)).rev();
        let mut leaders = before.chain(self.notes.iter().copied()).filter_map(elected);
        let Some((previous, _)) = leaders.find(|(_, term)| *term < leader.term) else {
            return;
        };
        let sentence = if previous == leader.id {
            keys::CONCLUSION_LEADER_AGAIN
        } else {
            keys::CONCLUSION_NEW_LEADER
        };
        self.tell(election, sentence, typed_args![node = leader.id, term = leader.term]);
    }

    /// Tells the repair with the most to say, for all followers whose repair was the same.
    pub(super) fn tell_repairs(&mut self) {
        let step = &self.view.speaker.step;
        let is_level = |id: NodeId| step.node(id).is_some_and(|it| step.has_caught_up(it));
        let repairs = self.notes.iter().filter_map(|note| match &note.happening {
            Happening::CaughtUp(repair) if is_level(repair.follower) => Some((*note, &**repair)),
            _ => None,
        });
        let weight = |repair: &CatchUp| (repair.discard.is_some(), !repair.unsynced.is_empty());
        let Some((note, told)) = repairs.clone().max_by_key(|(_, it)| weight(it)) else {
            return;
        };
        let alike = repairs.filter(|(_, it)| it.discard == told.discard);
        let nodes = nodes_of(&Vec::from_iter(alike.map(|(note, _)| note)));
        let rank = self.rank_at(note.position);
        if !self.tell_discard(rank, told, &nodes) && !self.tell_recovery(rank, told) {
            self.tell(note, keys::CONCLUSION_CAUGHT_UP, typed_args![nodes]);
        }
    }

    fn tell_discard(&mut self, rank: Rank, repair: &CatchUp, nodes: &[NodeId]) -> bool {
        let Some(discard) = &repair.discard else {
            return false;
        };
        let ids = discard.ids();
        let values = if ids.is_empty() { self.view.discarded(discard) } else { self.name(&ids) };
        let reasons = self.view.discarded_copy(discard);
        let args = typed_args![nodes = nodes.to_vec(), values];
        self.say(rank, keys::CONCLUSION_DISCARDED, args, reasons)
    }

    /// Tells how a follower has got back the writes that it had lost in a crash.
    fn tell_recovery(&mut self, rank: Rank, repair: &CatchUp) -> bool {
        if repair.unsynced.is_empty() {
            return false;
        }
        let values = self.name(&repair.unsynced);
        let reason = why_rejected(&self.view.speaker, repair);
        let args = typed_args![nodes = vec![repair.follower], values];
        self.say(rank, keys::CONCLUSION_RECOVERED, args, Vec::from_iter(reason))
    }

    /// Names the remaining faults, and whether there is a quorum despite them.
    pub(super) fn tell_faults(&mut self) {
        let step = &self.view.speaker.step;
        let leader = step.working_leader();
        let with_link_fault = |sentence| {
            (sentence, step.node_ids_where(&|node| self.link_fault(node) == Some(sentence)))
        };
        let mut faults = vec![
            (keys::CONCLUSION_DOWN, step.node_ids_where(&|node| !node.up)),
            (keys::CONCLUSION_PAUSED, step.node_ids_where(&|node| node.paused)),
            (keys::CONCLUSION_STALLED, step.node_ids_where(&|node| node.host.disk_stalled)),
            with_link_fault(keys::CONCLUSION_CUT_OFF),
            with_link_fault(keys::CONCLUSION_HEARS_NOTHING),
            with_link_fault(keys::CONCLUSION_MATCH_LAGS),
            with_link_fault(keys::CONCLUSION_UNHEARD),
        ];
        faults.retain(|(_, nodes)| !nodes.is_empty());
        let [match_name, _] = step.progress_names();
        let leader_id = leader.map_or(0, |it| it.id);
        let is_only_news = self.sentences.is_empty() && !faults.is_empty();
        let mut say = |rank, sentence, nodes: Vec<NodeId>| {
            let args = typed_args![node = leader_id, leader = leader_id, nodes, match_name];
            self.say(rank, sentence, args, Vec::new());
        };
        if leader.is_none() {
            let can_elect = step.nodes.iter().any(|it| step.has_working_quorum(it));
            let sentence = if can_elect {
                keys::CONCLUSION_NO_QUORUM
            } else {
                keys::CONCLUSION_NO_NODE_HAS_QUORUM
            };
            say(Rank::Trouble, sentence, Vec::new());
        } else if is_only_news {
            say(Rank::Fault, keys::CONCLUSION_STILL_LEADS, Vec::new());
        }
        for (sentence, nodes) in faults {
            say(Rank::Fault, sentence, nodes);
        }
        if leader.is_none() && !step.links.cuts.is_empty() {
            say(Rank::Fault, keys::CONCLUSION_LINKS_CUT, Vec::new());
        }
        if step.links.are_lossy && !self.sentences.is_empty() {
            self.say(Rank::Fault, keys::CONCLUSION_LOSSY, &[], Vec::new());
        }
    }

    /// Returns the sentence for the links between a running member and the leader, unless they are
    /// up in both directions.
    fn link_fault(&self, node: &NodeView) -> Option<Key> {
        let step = &self.view.speaker.step;
        let leader = step.working_leader()?;
        if !node.up || !status::is_member(node.id, leader) {
            return None;
        }
        match (step.links.reaches(leader.id, node.id), step.links.reaches(node.id, leader.id)) {
            (true, true) => None,
            (false, false) => Some(keys::CONCLUSION_CUT_OFF),
            (false, true) => Some(keys::CONCLUSION_HEARS_NOTHING),
            (true, false) if status::has_acknowledged(node.id, leader) => {
                Some(keys::CONCLUSION_UNHEARD)
            }
            (true, false) => Some(keys::CONCLUSION_MATCH_LAGS),
        }
    }
}
