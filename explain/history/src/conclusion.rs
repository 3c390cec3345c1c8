//! The result of an experiment: what has come of the actions since the cluster was last at rest.
//!
//! The first sentence is the headline. [`Rank`] has their order.

mod budget;
mod load;
mod nodes;
mod requests;
mod writes;

use super::View;
use super::happening::{Happening, Note};
use super::operation::OperationId;
use budget::{Rank, Sentence};
use i18n::keys::{self, Key};
use i18n::rich_text::RichText;
use raft_core::{Index, NodeId};
use sentences::arg::Arg;
use sentences::fact::{self, Args};
use sentences::typed_args;
use std::collections::BTreeSet;

/// The result of an experiment, in words.
#[derive(Clone, Debug, PartialEq)]
pub struct Conclusion {
    pub headline: RichText,
    /// The nodes that the headline names.
    pub nodes: Vec<NodeId>,
    /// The index of the last undecided write, if the result names it.
    pub waiting_index: Option<Index>,
    /// The reasons, the lesser outcomes and the remaining faults.
    pub explanation: RichText,
}

impl View<'_> {
    /// Sums up the steps from `since` to the one that is shown. Returns `None` if the state of the
    /// cluster says more, as it does after a first election or a leader's own removal.
    pub fn conclusion(&self, since: usize) -> Option<Conclusion> {
        let (step, locale) = (&self.speaker.step, self.speaker.locale);
        step.lab.cluster()?;
        let notes = &Vec::from_iter(self.history.notes_between(since, self.position));
        let mut writer = Writer {
            view: self,
            notes,
            latest_actions: start_of_latest_actions(notes),
            sentences: Vec::new(),
            named: BTreeSet::new(),
        };
        writer.tell_violation();
        writer.tell_revoked();
        writer.tell_stale_read();
        writer.recall_alarms();
        writer.tell_uncommitted();
        let leader = step.working_leader();
        if let Some(node) = leader.filter(|it| !status::is_member(it.id, it)).map(|it| it.id) {
            if writer.sentences.is_empty() {
                return None;
            }
            writer.say(Rank::Older, keys::TOLD_LEADER_REMOVED, typed_args![node], Vec::new());
        }
        writer.tell_surprises();
        writer.tell_failed_requests();
        if !writer.tell_stale_leaders() {
            writer.tell_new_leader(since);
        }
        // A repair can name a write of which another copy is committed.
        let commits = writer.untold_commits();
        writer.tell_repairs();
        writer.tell_committed(&commits);
        writer.tell_answers();
        if writer.sentences.is_empty() && leader.is_none() {
            return None;
        }
        writer.tell_faults();
        budget::fit(locale, writer.sentences)
    }

    /// Recalls an earlier loss of a committed write, or else the first violation.
    fn reminder(&self) -> Option<RichText> {
        let count = self.history.counts_at(self.position).revoked;
        if count > 0 {
            return self.speaker.say(keys::CONCLUSION_EARLIER_LOSS, typed_args![count]);
        }
        let rule = Arg::invariant(self.speaker.step.lab.violations().first()?.invariant);
        self.speaker.say(keys::CONCLUSION_EARLIER_VIOLATION, typed_args![rule])
    }

    /// Returns the result of the latest experiment as one line, or else the state of the cluster.
    pub fn result_line(&self) -> String {
        let (step, locale) = (&self.speaker.step, self.speaker.locale);
        let since = self.history.experiment_start(self.position);
        let has_bad_news =
            self.history.notes_between(since, self.position).any(|it| it.happening.is_bad_news());
        let of_load = if has_bad_news { None } else { self.load_state() };
        let result = of_load.or_else(|| self.conclusion(since));
        let text = result.and_then(|it| self.join(vec![it.headline, it.explanation]));
        let state = || narration::describe_step(step.lab, &[], step.depth).headline_text(locale);
        locale.format(keys::HISTORY_RESULT, i18n::args![text = text.unwrap_or_else(state)])
    }
}

/// Collects the sentences of a result.
struct Writer<'a> {
    view: &'a View<'a>,
    notes: &'a [&'a Note],
    /// The position of the first of the latest actions.
    latest_actions: usize,
    sentences: Vec<Sentence>,
    /// The writes that the sentences name.
    named: BTreeSet<OperationId>,
}

/// Actions at one virtual time count as one.
fn start_of_latest_actions(notes: &[&Note]) -> usize {
    let mut actions = notes.iter().filter(|it| it.happening.is_action());
    let last_ms = actions.clone().next_back().map(|it| it.at_ms);
    actions.find(|it| Some(it.at_ms) == last_ms).map_or(0, |it| it.position)
}

impl Writer<'_> {
    /// Adds a sentence with its `reasons`, and returns whether its claims hold.
    fn say(&mut self, rank: Rank, sentence: Key, args: &Args, reasons: Vec<RichText>) -> bool {
        let Some(text) = self.view.speaker.say(sentence, args) else {
            return false;
        };
        let template = self.view.speaker.locale.get(sentence);
        let shown = [fact::node, fact::nodes]
            .into_iter()
            .filter(|it| template.contains(&format!("%{{{}}}", it.placeholder)));
        let nodes = shown.filter_map(|it| it.get(args)).flat_map(Arg::nodes).copied().collect();
        self.sentences.push(Sentence { nodes, ..Sentence::new(rank, text, reasons) });
        true
    }

    /// Returns the rank of an outcome at a position.
    fn rank_at(&self, position: usize) -> Rank {
        if position >= self.latest_actions { Rank::Latest } else { Rank::Older }
    }

    /// Adds the outcome of a note, which needs no reason.
    fn tell(&mut self, note: &Note, sentence: Key, args: &Args) {
        self.say(self.rank_at(note.position), sentence, args, Vec::new());
    }

    /// Returns the name of the first invariant that the experiment has violated.
    fn violation(&self) -> Option<&'static str> {
        self.notes.iter().find_map(|note| match note.happening {
            Happening::Violation(name) => Some(name),
            _ => None,
        })
    }

    fn tell_violation(&mut self) {
        if let Some(name) = self.violation() {
            let args = typed_args![rule = Arg::invariant(name)];
            self.say(Rank::Alarm, keys::CONCLUSION_VIOLATION, args, Vec::new());
        }
    }

    /// A later experiment must not look as if all were well.
    fn recall_alarms(&mut self) {
        if self.notes.iter().any(|it| it.happening.is_alarming()) {
            return;
        }
        if let Some(text) = self.view.reminder() {
            self.sentences.push(Sentence::new(Rank::Alarm, text, Vec::new()));
        }
    }
}
