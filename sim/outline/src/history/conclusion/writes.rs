//! The sentences of a result about writes and membership changes.

use super::{Rank, Writer};
use crate::history::drops::DropCause;
use crate::history::happening::Happening;
use crate::history::operation::{Effect, Fate, Loss, OperationId, Revocation, Whereabouts};
use crate::history::repairs::Discard;
use i18n::keys::{self, Key};
use i18n::rich_text::RichText;
use raft_core::{EntryId, NodeId};
use std::collections::BTreeSet;
use wording::arg::Arg;
use wording::fact::Args;
use wording::speaker::word_count;
use wording::typed_args;

/// The most groups of writes that a result names. It counts the others.
const MAX_GROUPS: usize = 2;
/// A group whose names have more words is called by its number of writes.
const MAX_NAME_WORDS: usize = 14;

impl Writer<'_> {
    /// Returns the operations whose fate satisfies `test`, among those that the experiment has
    /// sent, settled or discarded.
    fn with_fate(&self, test: fn(&Fate) -> bool) -> Vec<OperationId> {
        let mut ids = BTreeSet::new();
        for note in self.notes {
            ids.extend(note.happening.operation());
            ids.extend(note.happening.discard().into_iter().flat_map(Discard::ids));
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

    fn is_named(&self, id: OperationId) -> bool {
        self.groups.iter().any(|group| group.contains(&id))
    }

    /// Returns the names of a group, unless the result has too many others.
    pub(super) fn name(&mut self, ids: &[OperationId]) -> Option<Arg> {
        if !ids.iter().all(|id| self.is_named(*id)) {
            if self.groups.len() == MAX_GROUPS {
                return None;
            }
            self.groups.push(ids.iter().copied().collect());
        }
        let is_long =
            word_count(self.view.speaker.locale, &self.view.names_text(ids)) > MAX_NAME_WORDS;
        Some(if is_long { Arg::Set(vec![Arg::Proposals(ids.len())]) } else { self.view.names(ids) })
    }

    /// Tells an outcome of some writes, if the result can still name them.
    fn tell_group(
        &mut self,
        ids: &[OperationId],
        sentence: Key,
        own: &Args,
        reasons: Vec<RichText>,
    ) -> bool {
        let Some(values) = self.name(ids) else {
            return false;
        };
        let args = [own, typed_args![values, count = ids.len()]].concat();
        self.say(Rank::Outcome, sentence, &args, reasons)
    }

    /// Divides some writes into groups that share their reasons.
    fn by_reason(&self, ids: Vec<OperationId>) -> Vec<Vec<OperationId>> {
        let mut groups: Vec<Vec<OperationId>> = Vec::new();
        for id in ids {
            match groups.iter().position(|group| self.view.share_reason(group[0], id)) {
                Some(at) => groups[at].push(id),
                None if groups.len() < MAX_GROUPS => groups.push(vec![id]),
                None => {}
            }
        }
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

    pub(super) fn tell_never(&mut self) {
        let groups = self.by_reason(self.with_fate(|it| matches!(it, Fate::Never(_))));
        for ids in &groups {
            let (sentence, node) = match self.view.fate(ids[0]) {
                Some(&Fate::Never(Loss::Crash(node))) => {
                    if groups.len() == 1 && self.tell_survivors(ids, node) {
                        continue;
                    }
                    (keys::CONCLUSION_LOST_WITH, node)
                }
                Some(&Fate::Never(Loss::Dropped(node, DropCause::ChangeIgnored(_)))) => {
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
        survivors.retain(|id| history.operation(*id).position < crash);
        if survivors.is_empty() || !self.groups.is_empty() {
            return false;
        }
        let (Some(values), Some(other_values)) = (self.name(lost), self.name(&survivors)) else {
            return false;
        };
        let args = typed_args![values, other_values, node, count = lost.len()];
        let reason = self.view.speaker.say(keys::CONCLUSION_ONLY_IN_MEMORY, args);
        self.say(
            Rank::Outcome,
            keys::CONCLUSION_LOST_WITH_BUT_SURVIVED,
            args,
            Vec::from_iter(reason),
        )
    }

    pub(super) fn tell_undecided(&mut self) {
        let sentence = match self.view.speaker.step.working_leader() {
            Some(_) => keys::CONCLUSION_UNDECIDED,
            None => keys::CONCLUSION_WAITS,
        };
        for ids in self.by_reason(self.undecided()) {
            let index = |id: &OperationId| match self.view.fate(*id)? {
                Fate::Undecided(Whereabouts::Log(entry)) => Some(entry.index),
                _ => None,
            };
            if self.sentences.is_empty() {
                self.waiting_index = ids.iter().filter_map(index).max();
            }
            self.tell_group(&ids, sentence, &[], self.view.reasons(&ids));
        }
    }

    /// Tells the committed writes whose effect is not what their commit suggests.
    pub(super) fn tell_surprises(&mut self) {
        let (mut ignored, mut skipped) = (BTreeSet::new(), BTreeSet::new());
        for note in self.notes {
            let is_committed = |id| matches!(self.view.fate(id), Some(Fate::Committed { .. }));
            if !note.happening.operation().is_some_and(is_committed) {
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
        if self.is_named(id) || self.name(&[id]).is_none() {
            return;
        }
        let args =
            typed_args![attempts = entries.len() - 1, node = furthest.id, index = last.index];
        let reasons = Vec::from_iter(self.view.speaker.say(keys::FATE_REPEATED, &[]));
        if let Some(other_values) = after.and_then(|it| self.name(&[it])) {
            let args = [args, typed_args![other_values]].concat();
            if self.tell_group(&[id], keys::CONCLUSION_REPEATED_AFTER, &args, reasons.clone()) {
                return;
            }
        }
        self.tell_group(&[id], keys::CONCLUSION_REPEATED, args, reasons);
    }

    /// Tells that some writes are committed, and where they are applied.
    pub(super) fn tell_committed(&mut self, ids: &[OperationId]) {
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
        ids.retain(|id| !self.is_named(*id));
        ids
    }

    /// Counts the writes of each fate of which some are not named. If the experiment has no
    /// outcome, the earlier writes are counted.
    pub(super) fn count_writes(&mut self) {
        let (speaker, counts) =
            (&self.view.speaker, self.view.history.counts_at(self.view.position));
        let revoked = self.with_fate(|it| matches!(it, Fate::Revoked(_)));
        let never = self.with_fate(|it| matches!(it, Fate::Never(_)));
        let fates = [
            (keys::CONCLUSION_ALL_LOST, counts.revoked, revoked),
            (keys::CONCLUSION_ALL_COMMITTED, counts.committed, self.committed_writes()),
            (keys::CONCLUSION_ALL_NEVER, counts.never, never),
            (keys::CONCLUSION_ALL_UNDECIDED, counts.undecided, self.undecided()),
        ];
        let has_no_outcome = self.sentences.iter().all(|it| it.rank == Rank::Circumstance);
        // The steady writes that commit have no notes, so only a count can tell of them.
        let has_load = self.notes.iter().any(|it| matches!(it.happening, Happening::Load(_)));
        let is_unnamed = |id: &OperationId| {
            self.view.history.operation(*id).command().is_some() && !self.is_named(*id)
        };
        let mut parts = Vec::new();
        for (phrase, count, ids) in fates {
            if count > 0 && (has_no_outcome || has_load || ids.iter().any(is_unnamed)) {
                parts.extend(speaker.say_plainly(phrase, typed_args![count]));
            }
        }
        if !parts.is_empty() && !self.sentences.is_empty() {
            let text = parts.join(&speaker.locale.get(keys::WORD_AND));
            self.say(Rank::Count, keys::CONCLUSION_IN_ALL, typed_args![text], Vec::new());
        }
    }
}
