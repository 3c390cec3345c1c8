//! The result of an experiment: what has come of the actions since the cluster was last at rest.

use super::happening::{Happening, Note};
use super::operation::{Fate, Loss, OperationId};
use super::rest::Standing;
use super::rows::nodes_of;
use super::{History, Whereabouts, count_while};
use cluster::view::NodeView;
use i18n::keys::{self, Key};
use raft_core::{Index, NodeId, StateType};
use std::collections::BTreeSet;
use story::args;
use story::format::{self, Depth};
use story::i18n::Locale;
use story::rich_text::{self, OptionalParts, RichText, Segment, ValueKind};
use timeline::Timeline;

/// The most groups of writes whose reasons a result gives. The history has the others.
const MAX_REASONS: usize = 3;

/// The result of an experiment, in words.
#[derive(Clone, Debug, PartialEq)]
pub struct Conclusion {
    pub headline: RichText,
    /// The nodes that the headline names.
    pub nodes: Vec<NodeId>,
    /// The index of the last undecided write, if the headline names it.
    pub waiting_index: Option<Index>,
    /// The reasons, the lesser outcomes and the remaining faults.
    pub explanation: RichText,
}

impl History {
    /// Returns the first action of the experiment that ends at `position`. If that experiment has
    /// settled or discarded older writes, it continues the one that has sent them.
    pub fn experiment_start(&self, position: usize) -> Option<usize> {
        let start_of = |position| {
            let count = count_while(&self.experiments, |start| *start <= position);
            Some(self.experiments[count.checked_sub(1)?])
        };
        let start = start_of(position)?;
        let writes = self.notes_between(start, position).filter_map(|it| match &it.happening {
            Happening::Repair(repair) => repair.writes.first().copied(),
            other => other.write(),
        });
        writes.min().map_or(Some(start), |oldest| start_of(self.operations[oldest].position))
    }

    /// Sums up the steps from `since` to the position of `run`. Returns `None` if the state of the
    /// cluster says more, as it does after a violation or under a leader that is not a member.
    pub fn conclusion(
        &self,
        run: &Timeline,
        since: usize,
        locale: Locale,
        depth: Depth,
    ) -> Option<Conclusion> {
        let standing = &Standing::of(run.lab());
        let is_removed =
            |leader: &NodeView| leader.progress.iter().all(|it| it.follower != leader.id);
        if !run.lab().violations().is_empty() || standing.leader().is_some_and(is_removed) {
            return None;
        }
        let notes = &Vec::from_iter(self.notes_between(since, run.position()));
        let mut writer =
            Writer { history: self, run, notes, standing, locale, depth, sentences: Vec::new() };
        let decided = BTreeSet::from_iter(notes.iter().filter_map(|it| it.happening.write()));
        let with_fate = |test: fn(&Fate) -> bool| {
            Vec::from_iter(decided.iter().copied().filter(|id| writer.fate(*id).is_some_and(test)))
        };
        let lost = with_fate(|it| matches!(it, Fate::Never(_)));
        let committed = with_fate(|it| matches!(it, Fate::Committed { .. }));

        writer.tell_lost(&lost, &committed);
        let last_undecided = writer.tell_undecided();
        let waiting_index = if lost.is_empty() { last_undecided } else { None };
        let has_new_leader = writer.tell_new_leader(since);
        writer.tell_repairs();
        if lost.is_empty() {
            writer.tell_committed(&committed);
        }
        writer.tell_other_outcome();
        if writer.sentences.is_empty() && standing.leader().is_none() {
            return None;
        }
        writer.tell_faults(has_new_leader);

        let mut sentences = writer.sentences.into_iter();
        let (headline, nodes) = sentences.next()?;
        let explanation = rich_text::join_sentences(locale, sentences.map(|(text, _)| text));
        Some(Conclusion { headline, nodes, waiting_index, explanation })
    }

    fn notes_between(&self, first: usize, last: usize) -> impl Iterator<Item = &Note> {
        (self.notes_until(first.saturating_sub(1))..self.notes_until(last))
            .map(|at| &self.notes[at])
    }
}

/// Collects the sentences of a result. The first becomes its headline.
struct Writer<'a> {
    history: &'a History,
    run: &'a Timeline,
    notes: &'a [&'a Note],
    standing: &'a Standing,
    locale: Locale,
    depth: Depth,
    /// Each with the nodes that it names.
    sentences: Vec<(RichText, Vec<NodeId>)>,
}

impl<'a> Writer<'a> {
    fn fate(&self, id: OperationId) -> Option<&'a Fate> {
        Some(&self.history.operations[id].verdict_at(self.run.position())?.fate)
    }

    fn say(
        &mut self,
        key: Key,
        nodes: &[NodeId],
        writes: &[OperationId],
        own: &[(&'static str, String)],
    ) {
        let (locale, count) = (self.locale, writes.len());
        let shared = args![
            count,
            nodes = format::nodes(locale, nodes),
            writes = self.history.names(locale, writes)
        ];
        let args = [own, shared].concat();
        let text = rich_text::render(locale, OptionalParts::default(), key, &args, &|_| {
            ValueKind::Literal
        });
        self.sentences.push((text, nodes.to_vec()));
    }

    fn tell_lost(&mut self, lost: &[OperationId], committed: &[OperationId]) {
        let Some(first) = lost.first().and_then(|id| self.fate(*id)) else {
            return;
        };
        let crashed = match first {
            Fate::Never(Loss::Crash(node))
                if lost.iter().all(|id| self.fate(*id) == Some(first)) =>
            {
                Some(*node)
            }
            _ => None,
        };
        // A write that was sent after the lost ones might never have been in danger.
        let have_survived = committed.last() < lost.last();
        let key = match (crashed, committed) {
            (Some(_), []) => keys::CONCLUSION_LOST_WITH,
            (Some(_), _) if have_survived => keys::CONCLUSION_LOST_WITH_BUT_SURVIVED,
            (Some(_), _) => keys::CONCLUSION_LOST_WITH_BUT_COMMITTED,
            (None, []) => keys::CONCLUSION_NEVER,
            (None, _) => keys::CONCLUSION_NEVER_BUT_COMMITTED,
        };
        let others = self.history.names(self.locale, committed);
        self.say(key, crashed.as_slice(), lost, args![others, other_count = committed.len()]);
        self.tell_reasons(lost, !committed.is_empty());
    }

    /// Returns the highest index at which a log has one of them.
    fn tell_undecided(&mut self) -> Option<Index> {
        let position = self.run.position();
        let sent = (0..self.history.operations_until(position)).rev();
        let undecided = sent.filter(|id| matches!(self.fate(*id), Some(Fate::Undecided(_))));
        let mut writes = Vec::from_iter(undecided.take(self.history.counts_at(position).undecided));
        if writes.is_empty() {
            return None;
        }
        writes.reverse();
        let key = if self.standing.leader().is_some() {
            keys::CONCLUSION_UNDECIDED
        } else {
            keys::CONCLUSION_WAITS
        };
        self.say(key, &[], &writes, &[]);
        self.tell_reasons(&writes, false);
        let index = |id: &OperationId| match self.fate(*id)? {
            Fate::Undecided(Whereabouts::Log(entry)) => Some(entry.index),
            _ => None,
        };
        writes.iter().filter_map(index).max()
    }

    /// Gives the reasons for the fates of `writes`. It names them again if they have different
    /// reasons, or if the last sentence `names_others` too.
    fn tell_reasons(&mut self, writes: &[OperationId], names_others: bool) {
        let (locale, lab) = (self.locale, self.run.lab());
        let fates = Vec::from_iter(writes.iter().filter_map(|id| Some((*id, self.fate(*id)?))));
        for group in fates.chunk_by(|(_, a), (_, b)| a.is_like_in(b, lab)).take(MAX_REASONS) {
            let reason = match group[0].1 {
                Fate::Never(loss) => loss.text(locale, self.depth, group.len()),
                Fate::Undecided(place) => place.text(locale, lab, group.len()),
                Fate::Committed { .. } => continue,
            };
            if names_others || group.len() < writes.len() {
                let members = Vec::from_iter(group.iter().map(|(id, _)| *id));
                self.say(keys::CONCLUSION_REASON, &[], &members, args![reason]);
            } else {
                self.sentences.push((vec![Segment::Plain(reason)], Vec::new()));
            }
        }
    }

    /// Returns whether there is a new leader. The first leader of a run is not a change.
    fn tell_new_leader(&mut self, since: usize) -> bool {
        let Some(leader) = self.standing.leader() else {
            return false;
        };
        let elected = |note: &Note| match note.happening {
            Happening::Elected { node, term } => Some((node, term)),
            _ => None,
        };
        if !self.notes.iter().any(|it| elected(it) == Some((leader.id, leader.term))) {
            return false;
        }
        let before = (0..self.history.notes_until(since)).rev().map(|at| &self.history.notes[at]);
        let mut leaders = before.chain(self.notes.iter().copied()).filter_map(elected);
        let Some((previous, _)) = leaders.find(|(_, term)| *term < leader.term) else {
            return false;
        };
        let key = if previous == leader.id {
            keys::CONCLUSION_LEADER_AGAIN
        } else {
            keys::CONCLUSION_NEW_LEADER
        };
        self.say(key, &[leader.id], &[], args![term = leader.term]);
        true
    }

    /// Tells the latest repair, for all followers that have discarded the same entries.
    fn tell_repairs(&mut self) {
        let committed = self.run.lab().committed().unwrap_or(0);
        let up_to_date = self.standing.ids_where(&|node| node.up && node.log.last >= committed);
        let repairs = self.notes.iter().filter_map(|note| match &note.happening {
            Happening::Repair(repair) if up_to_date.contains(&repair.follower) => {
                Some((*note, repair))
            }
            _ => None,
        });
        let Some((_, told)) = repairs.clone().max_by_key(|(_, it)| it.discarded.is_some()) else {
            return;
        };
        let alike =
            repairs.filter(|(_, it)| (it.discarded, &it.writes) == (told.discarded, &told.writes));
        let nodes = nodes_of(&Vec::from_iter(alike.map(|(note, _)| note)));
        match self.history.discarded_text(told, self.locale) {
            Some(entries) => self.say(keys::CONCLUSION_DISCARDED, &nodes, &[], args![entries]),
            None => self.say(keys::CONCLUSION_CAUGHT_UP, &nodes, &[], &[]),
        }
    }

    fn tell_committed(&mut self, writes: &[OperationId]) {
        let first_index = |id: &OperationId| match self.fate(*id)? {
            Fate::Committed { indexes, .. } => indexes.first(),
            _ => None,
        };
        let Some(&last) = writes.iter().filter_map(first_index).max() else {
            return;
        };
        let applied = |node: &NodeView| {
            if self.depth == Depth::Etcd { node.log.applied } else { node.log.machine }
        };
        let nodes = self.standing.ids_where(&|node| applied(node) >= last);
        match nodes.len() {
            0 => self.say(keys::CONCLUSION_COMMITTED, &[], writes, &[]),
            count if count == self.standing.nodes.len() => {
                self.say(keys::CONCLUSION_APPLIED_EVERYWHERE, &[], writes, &[])
            }
            _ => self.say(keys::CONCLUSION_APPLIED, &nodes, writes, &[]),
        }
    }

    /// Tells the latest read or membership change.
    fn tell_other_outcome(&mut self) {
        let is_told = |note: &&&Note| {
            matches!(note.happening, Happening::ReadAnswered { .. } | Happening::Members(_))
        };
        if let Some(note) = self.notes.iter().rfind(is_told) {
            let outcome = self.history.word(&[note], self.locale, self.depth).text;
            self.say(keys::CONCLUSION_OTHER, &[], &[], args![outcome]);
        }
    }

    /// Names the remaining faults, and the leader despite them unless it `is_named` already.
    fn tell_faults(&mut self, is_named: bool) {
        let standing = self.standing;
        let leader = standing.leader().map(|it| it.id);
        let is_cut_off = |node: &NodeView| {
            node.up && leader.is_some_and(|it| !standing.are_connected(it, node.id))
        };
        let leads_in_vain =
            |node: &NodeView| node.role == StateType::Leader && Some(node.id) != leader;
        let faults = [
            (keys::CONCLUSION_DOWN, standing.ids_where(&|node| !node.up)),
            (keys::CONCLUSION_PAUSED, standing.ids_where(&|node| node.paused)),
            (keys::CONCLUSION_STALLED, standing.ids_where(&|node| node.host.disk_stalled)),
            (keys::CONCLUSION_CUT_OFF, standing.ids_where(&is_cut_off)),
            (keys::CONCLUSION_STALE_LEADER, standing.ids_where(&leads_in_vain)),
        ];
        let faults = Vec::from_iter(faults.into_iter().filter(|(_, nodes)| !nodes.is_empty()));
        match leader {
            Some(leader) if !is_named && !faults.is_empty() => {
                self.say(keys::CONCLUSION_STILL_LEADS, &[leader], &[], &[])
            }
            Some(_) => {}
            None => self.say(keys::CONCLUSION_NO_QUORUM, &[], &[], &[]),
        }
        for (key, nodes) in faults {
            self.say(key, &nodes, &[], &[]);
        }
        if leader.is_none() && standing.links.iter().any(|link| link.cut) {
            self.say(keys::CONCLUSION_LINKS_CUT, &[], &[], &[]);
        }
        if !self.sentences.is_empty() && standing.links.iter().any(|link| link.loss > 0) {
            self.say(keys::CONCLUSION_LOSSY, &[], &[], &[]);
        }
    }
}
