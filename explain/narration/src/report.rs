//! A report: the checked sentences about one thing that happened, and the facts that they show.

mod join;
mod notable;
mod plural;
mod render;
mod step;

pub use notable::NotableHeadline;
pub use step::StepReports;

use crate::arg::Arg;
use crate::claims::ClaimChecker;
use crate::draft::{Draft, Suggestion};
use crate::fact::{self, Args};
use crate::keys::{self, Key};
use crate::namesakes;
use crate::properties::{Importance, Row};
use crate::step_context::StepContext;
use crate::subject::StepSubject;
use sentences::style::Style;

/// What a headline tells.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum HeadlineSubject {
    /// The event at this position in the step.
    Event(usize),
    ClusterState,
}

/// A headline with its reasons and facts. It is the same in every language.
#[derive(Clone, Debug, PartialEq)]
pub struct Report {
    /// The sentence that says what happened.
    pub headline: Key,
    /// The sentences that explain the headline, in reading order.
    pub reasons: Vec<Key>,
    /// The general rules that are left out of the reasons, because the run has stated them before.
    pub(crate) omitted_rules: Vec<Key>,
    /// What to try next.
    pub suggestion: Option<Suggestion>,
    /// Whether the headline reports a violated invariant.
    pub is_violation: bool,
    /// Whether the headline is about an event. Otherwise it describes the state of the cluster.
    pub is_event: bool,
    pub(crate) args: Vec<(&'static str, Arg)>,
    /// What the headline is about.
    pub subject: StepSubject,
    /// The positions, among the step's events, of those that the report accounts for.
    pub covered: Vec<usize>,
    /// The single reports that this one sums up.
    pub parts: Vec<Report>,
    /// How often the step has the same event, such as a dropped proposal with the same text.
    occurrences: usize,
    style: Style,
}

impl Report {
    /// Keeps the sentences of a draft whose claims hold. The draft's `preferred` draft is tried
    /// first. Returns `None` if the claims of no headline hold.
    pub(crate) fn from_draft(
        step: &StepContext,
        draft: Draft,
        subject: HeadlineSubject,
    ) -> Option<Self> {
        if let Some(preferred) = draft.preferred
            && let Some(report) = Self::from_draft(step, *preferred, subject)
        {
            return Some(report);
        }
        let args = &draft.args;
        let holds = |sentence: &Key| ClaimChecker { step, args }.all_claims_hold(*sentence);
        let headline = Some(draft.headline).filter(holds)?;
        let chosen = draft.reasons.into_iter();
        let chosen = chosen.filter_map(|alternatives| alternatives.into_iter().find(holds));
        let mut reasons: Vec<_> = chosen.collect();
        let mut told = std::iter::once(&headline).chain(&reasons);
        if fact::short.get(args).is_some()
            && let Some(at) = told.position(|it| Row::of(*it).counts_voters)
        {
            reasons.insert(at, keys::TOLD_JOINT_SHORT);
        }
        // In a trace or an etcd test script, the user can only move in time. That is also all that
        // the suggestion after a violation proposes.
        let can_act = step.lab.is_interactive() || draft.is_violation;
        let mut suggestions = draft.suggestions.into_iter();
        let suggestion =
            suggestions.find(|next| (next.steps_forward || can_act) && holds(&next.sentence));
        let mut args = draft.args;
        // Reading the logs for namesakes is costly, and a search compares only notable arguments.
        let row = Row::of(headline);
        let needs_name = step.is_rendered || !row.is_routine && row.importance != Importance::Minor;
        if needs_name && let Some(value) = fact::value.get_mut(&mut args) {
            namesakes::qualify(step, headline, value);
        }
        let mut covered = draft.covered;
        let mut event = None;
        if let HeadlineSubject::Event(at) = subject {
            covered.push(at);
            event = step.events.get(at);
        }
        let step_subject = if step.is_rendered {
            let mut stated = draft.subject;
            stated.quoted = stated.quoted.or_else(|| fact::value.get(&args)?.span());
            StepSubject::new(step, event, stated)
        } else {
            Default::default()
        };
        Some(Self {
            headline,
            reasons,
            omitted_rules: Vec::new(),
            suggestion,
            is_violation: draft.is_violation,
            is_event: subject != HeadlineSubject::ClusterState,
            args,
            subject: step_subject,
            covered,
            parts: Vec::new(),
            occurrences: 1,
            style: Style::of(step),
        })
    }

    /// Returns the key of the suggestion.
    pub fn suggestion_key(&self) -> Option<Key> {
        self.suggestion.map(|it| it.sentence)
    }

    /// Returns whether the suggestion is to step forward.
    pub fn suggests_step(&self) -> bool {
        self.suggestion.is_some_and(|it| it.steps_forward)
    }

    /// Returns whether the headline says that every running member has every entry.
    pub fn is_quiet(&self) -> bool {
        matches!(
            self.headline,
            keys::TOLD_QUIET | keys::TOLD_QUIET_RUNNING | keys::TOLD_QUIET_BROKEN
        )
    }

    /// Iterates over the headline and the reasons.
    pub fn keys(&self) -> impl Iterator<Item = Key> {
        std::iter::once(self.headline).chain(self.reasons.iter().copied())
    }

    /// Iterates over the general rules that the report states.
    pub(crate) fn rules(&self) -> impl Iterator<Item = Key> {
        self.reasons.iter().copied().filter(|key| Row::of(*key).is_rule)
    }

    /// Appends a reason if its claims hold, with the facts that only it uses.
    pub(crate) fn add_reason(&mut self, step: &StepContext, sentence: Key, own_args: &Args) {
        let args = &[&self.args, own_args].concat();
        if (ClaimChecker { step, args }).all_claims_hold(sentence) {
            self.reasons.push(sentence);
            self.args.extend_from_slice(own_args);
        }
    }

    /// Returns whether the claims of one of the report's sentences hold at the step `now`, at which
    /// it is shown.
    fn holds(&self, sentence: Key, now: &StepContext) -> bool {
        ClaimChecker { step: now, args: &self.args }.all_claims_hold(sentence)
    }

    /// Replaces the values of some facts, or adds them.
    fn set(&mut self, args: &Args) {
        self.args.retain(|(own, _)| args.iter().all(|(new, _)| new != own));
        self.args.extend_from_slice(args);
    }
}
