//! The sentences of a result about writes and membership changes.

use super::{Rank, Writer};
use crate::happening::Happening;
use crate::operation::{Effect, Fate, Loss, OperationId, Revocation, Whereabouts};
use i18n::keys::{self, Key};
use i18n::rich_text::RichText;
use raft_core::{EntryId, NodeId};
use sentences::arg::Arg;
use sentences::fact::Args;
use sentences::speaker::word_count;
use sentences::typed_args;
use sorting::SortWithKey;
use status::DropCause;
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// The most groups into which writes of one fate are divided, which bounds the cost of that.
const MAX_GROUPS: usize = 8;
/// A group whose names have more words is called by its number of writes.
const MAX_NAME_WORDS: usize = 14;

impl Writer<'_> {
    /// Returns the operations whose fate satisfies `test`, among those that the experiment has
    /// sent, settled or discarded.
    fn with_fate(&self, test: fn(&Fate) -> bool) -> Vec<OperationId> {
        let mut ids = BTreeSet::new();
        for note in self.notes {
            ids.extend(note.happening.operation());
            if let Happening::Discard(_, discard) = &note.happening {
                ids.extend(discard.ids());
            }
        }
        let is_users = |id: &OperationId| {
            !self.view.preparations.contains(&self.view.history.operation(*id).position)
        };
        let has_fate = |id: &OperationId| self.view.fate(*id).is_some_and(test);
        ids.into_iter().filter(is_users).filter(has_fate).collect()
    }

    /// Returns the undecided operations, even those of earlier experiments.
    fn undecided(&self) -> Vec<OperationId> {
        let (history, position) = (self.view.history, self.view.position);
        let counts = history.counts_at(position);
        let newest_first = (0..history.operations_until(position)).rev();
        let ids = newest_first.filter(|id| matches!(self.view.fate(*id), Some(Fate::Undecided(_))));
        let mut ids = Vec::from_iter(ids.take(counts.undecided + counts.undecided_changes));
        ids.reverse();
        ids
    }

    fn committed_writes(&self) -> Vec<OperationId> {
        let mut ids = self.with_fate(|it| matches!(it, Fate::Committed { .. }));
        ids.retain(|id| self.view.history.operation(*id).command().is_some());
        ids
    }

    /// Returns whether a node's commit index has reached every committed copy of a write. The Paper
    /// view calls a write committed before that.
    fn is_known(&self, id: OperationId) -> bool {
        let reached = self.view.speaker.step.lab.committed().unwrap_or(0);
        matches!(self.view.fate(id), Some(Fate::Committed { entries, .. })
            if entries.iter().all(|it| it.index <= reached))
    }

    pub(super) fn name(&mut self, ids: &[OperationId]) -> Arg {
        self.named.extend(ids);
        let is_long =
            word_count(self.view.speaker.locale, &self.view.names_text(ids)) > MAX_NAME_WORDS;
        if is_long {
            Arg::Set(vec![Arg::Proposals(ids.len())])
        } else {
            self.view.names_or_count(ids)
        }
    }

    /// Returns the rank of the latest verdict on some writes.
    fn rank_of(&self, ids: &[OperationId]) -> Rank {
        let verdict =
            |id: &OperationId| self.view.history.operation(*id).verdict_at(self.view.position);
        self.rank_at(ids.iter().filter_map(verdict).map(|it| it.position).max().unwrap_or(0))
    }

    /// Tells an outcome of some writes, and returns whether the sentence's claims hold.
    fn tell_group(
        &mut self,
        ids: &[OperationId],
        sentence: Key,
        own: &Args,
        reasons: Vec<RichText>,
    ) -> bool {
        let is_alarm = sentence == keys::CONCLUSION_LEADER_LACKS
            || matches!(self.view.fate(ids[0]), Some(Fate::Revoked(_)));
        let rank = if is_alarm { Rank::Alarm } else { self.rank_of(ids) };
        let args = [own, typed_args![values = self.name(ids), count = ids.len()]].concat();
        self.say(rank, sentence, &args, reasons)
    }

    /// Divides some writes into groups that share their reasons, the largest first.
    fn by_reason(&self, ids: Vec<OperationId>) -> Vec<Vec<OperationId>> {
        let mut groups: Vec<Vec<OperationId>> = Vec::new();
        for id in ids {
            match groups.iter().position(|group| self.view.share_reason(group[0], id)) {
                Some(at) => groups[at].push(id),
                None if groups.len() < MAX_GROUPS => groups.push(vec![id]),
                None => {}
            }
        }
        groups.sort_with_key(|group| Reverse(group.len()));
        groups
    }

    pub(super) fn tell_revoked(&mut self) {
        for ids in self.by_reason(self.with_fate(|it| matches!(it, Fate::Revoked(_)))) {
            let (sentence, node) = match self.view.fate(ids[0]) {
                Some(Fate::Revoked(Revocation::Replaced(_))) => (keys::CONCLUSION_REPLACED, 0),
                Some(Fate::Revoked(Revocation::DiskLost(node))) => (keys::CONCLUSION_WIPED, *node),
                _ => (keys::CONCLUSION_VANISHED, 0),
            };
            self.tell_group(&ids, sentence, typed_args![node], self.view.reasons(&ids));
        }
        if self.violation().is_some() {
            self.tell_missing_in_leader();
        }
    }

    /// Tells the committed writes that the leader is about to replace.
    fn tell_missing_in_leader(&mut self) {
        let (view, step) = (self.view, &self.view.speaker.step);
        let Some(leader) = step.latest_leader() else {
            return;
        };
        let lacks = |entry: &EntryId| {
            entry.index >= leader.log.first
                && step.term_at(leader.id, entry.index) != Some(entry.term)
        };
        let is_missing = |id: &OperationId| matches!(view.fate(*id), Some(Fate::Committed { entries, .. }) if entries.iter().all(lacks));
        let ids =
            Vec::from_iter((0..view.history.operations_until(view.position)).filter(is_missing));
        if !ids.is_empty() {
            let args = typed_args![node = leader.id];
            self.tell_group(&ids, keys::CONCLUSION_LEADER_LACKS, args, Vec::new());
        }
    }

    /// Tells the writes that can never commit, and the undecided ones.
    pub(super) fn tell_uncommitted(&mut self) {
        let mut groups = self.by_reason(self.with_fate(|it| matches!(it, Fate::Never(_))));
        let has_one_loss = groups.len() == 1;
        groups.extend(self.by_reason(self.undecided()));
        groups.sort_with_key(|group| Reverse(group.len()));
        for ids in &groups {
            let (sentence, node) = match self.view.fate(ids[0]) {
                Some(Fate::Undecided(_)) => {
                    self.tell_undecided(ids);
                    continue;
                }
                Some(&Fate::Never(Loss::Crash(node))) => {
                    if has_one_loss && self.tell_survivors(ids, node) {
                        continue;
                    }
                    (keys::CONCLUSION_LOST_WITH, node)
                }
                Some(&Fate::Never(Loss::Dropped(node, Some(DropCause::ChangeIgnored(_))))) => {
                    (keys::CONCLUSION_CHANGE_IGNORED, node)
                }
                _ => (keys::CONCLUSION_NEVER, 0),
            };
            self.tell_group(ids, sentence, typed_args![node], self.view.reasons(ids));
        }
    }

    /// Contrasts the writes that were `lost` in a crash with the earlier ones that are committed.
    /// Returns whether there are any.
    fn tell_survivors(&mut self, lost: &[OperationId], node: NodeId) -> bool {
        let history = self.view.history;
        let crash =
            history.operation(lost[0]).verdict_at(self.view.position).map_or(0, |it| it.position);
        let mut survivors = self.committed_writes();
        survivors.retain(|id| history.operation(*id).position < crash && self.is_known(*id));
        if survivors.is_empty() {
            return false;
        }
        let (values, other_values) = (self.name(lost), self.name(&survivors));
        let args = typed_args![values, other_values, node, count = lost.len()];
        let reason = self.view.speaker.say(keys::CONCLUSION_ONLY_IN_MEMORY, args);
        self.say(
            self.rank_of(&[lost, &survivors].concat()),
            keys::CONCLUSION_LOST_WITH_BUT_SURVIVED,
            args,
            Vec::from_iter(reason),
        )
    }

    fn tell_undecided(&mut self, ids: &[OperationId]) {
        let is_blocked = |id: &OperationId| {
            matches!(self.view.fate(*id), Some(Fate::Undecided(Whereabouts::Blocked(_))))
        };
        let sentence = match self.view.speaker.step.working_leader() {
            None if !ids.iter().any(is_blocked) => keys::CONCLUSION_WAITS,
            _ => keys::CONCLUSION_UNDECIDED,
        };
        let index = |id: &OperationId| match self.view.fate(*id)? {
            Fate::Undecided(Whereabouts::Log(entry)) => Some(entry.index),
            _ => None,
        };
        let waiting_index = ids.iter().filter_map(index).max();
        if self.tell_group(ids, sentence, &[], self.view.reasons(ids))
            && let Some(told) = self.sentences.last_mut()
        {
            told.waiting_index = waiting_index;
        }
    }

    /// Tells the committed writes whose effect is not what their commit suggests.
    pub(super) fn tell_surprises(&mut self) {
        let (mut ignored, mut skipped) = (BTreeSet::new(), BTreeSet::new());
        for note in self.notes {
            if !note.happening.operation().is_some_and(|id| self.is_known(id)) {
                continue;
            }
            match note.happening {
                Happening::Effect(id, Effect::NotSwapped(ref found)) => {
                    let args = typed_args![reply = Arg::Quoted(found.clone())];
                    self.tell_group(&[id], keys::CONCLUSION_NOT_SWAPPED, args, Vec::new());
                }
                Happening::Effect(id, Effect::OutsideWindow) => ignored.extend([id]),
                Happening::Skipped(id) => skipped.extend([id]),
                Happening::Repeated { id, after, ref entries } => {
                    self.tell_repeated(id, after, entries)
                }
                _ => {}
            }
        }
        if let ids @ [first, ..] = &Vec::from_iter(ignored)[..] {
            let reason = self.view.effect(self.view.history.operation(*first));
            self.tell_group(ids, keys::CONCLUSION_OUTSIDE_WINDOW, &[], Vec::from_iter(reason));
        }
        if !skipped.is_empty() {
            self.tell_group(&Vec::from_iter(skipped), keys::CONCLUSION_SKIPPED, &[], Vec::new());
        }
    }

    fn tell_repeated(&mut self, id: OperationId, after: Option<OperationId>, entries: &[EntryId]) {
        let step = &self.view.speaker.step;
        let (Some(furthest), Some(last)) =
            (step.nodes.iter().max_by_key(|it| step.applied(it)), entries.last())
        else {
            return;
        };
        if self.named.contains(&id) {
            return;
        }
        let args =
            typed_args![attempts = entries.len() - 1, node = furthest.id, index = last.index];
        let reasons = Vec::from_iter(self.view.speaker.say(keys::FATE_REPEATED, &[]));
        if let Some(other_values) = after.map(|it| self.name(&[it])) {
            let args = [args, typed_args![other_values]].concat();
            if self.tell_group(&[id], keys::CONCLUSION_REPEATED_AFTER, &args, reasons.clone()) {
                return;
            }
        }
        self.tell_group(&[id], keys::CONCLUSION_REPEATED, args, reasons);
    }

    /// Tells that some writes are committed, and where they are applied.
    pub(super) fn tell_committed(&mut self, ids: &[OperationId]) {
        let (known, unknown): (Vec<_>, Vec<_>) = ids.iter().partition(|id| self.is_known(**id));
        if !unknown.is_empty() {
            self.tell_group(&unknown, keys::CONCLUSION_COMMITTED_UNKNOWN, &[], Vec::new());
        }
        self.tell_applied(&known);
    }

    fn tell_applied(&mut self, ids: &[OperationId]) {
        let first_index = |id: &OperationId| match self.view.fate(*id)? {
            Fate::Committed { entries, .. } => Some(entries[0].index),
            _ => None,
        };
        let Some(index) = ids.iter().filter_map(first_index).max() else {
            return;
        };
        let step = &self.view.speaker.step;
        // After a violation, a node can have applied other entries at these indexes.
        let is_uniform = step.guarantees_hold();
        let nodes = step.node_ids_where(&|node| is_uniform && step.applied(node) >= index);
        let sentence = match nodes.len() {
            0 => keys::CONCLUSION_COMMITTED,
            count if count == step.nodes.len() => keys::CONCLUSION_APPLIED_EVERYWHERE,
            _ => keys::CONCLUSION_APPLIED,
        };
        self.tell_group(ids, sentence, typed_args![nodes, index], Vec::new());
    }

    /// Returns the committed writes of the experiment that no sentence has named.
    pub(super) fn untold_commits(&self) -> Vec<OperationId> {
        let mut ids = self.committed_writes();
        ids.retain(|id| !self.named.contains(id));
        ids
    }
}
