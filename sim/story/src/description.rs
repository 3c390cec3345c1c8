//! The description of a step, and which descriptions playback stops at.

mod brevity;
mod series;

use crate::arg::Arg;
use crate::claims::ClaimChecker;
use crate::draft::Draft;
use crate::fact;
use crate::format::Depth;
use crate::i18n::Locale;
use crate::keys::{self, Key, Sentence};
use crate::namesakes;
use crate::rich_text::{self, OptionalParts, RichText, ValueKind};
use crate::sentences::{self, Importance, Row};
use crate::step_context::StepContext;
use crate::subject::StepSubject;
use i18n::keys::{WORD_QUORUM, WORD_SMALL_QUORUM};
use raft_core::{NodeId, Rule};

/// What a headline tells.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum HeadlineSubject {
    /// The event at this position in the step.
    Event(usize),
    ClusterState,
}

/// The sentences that describe a step, with their arguments. It is the same in every language.
#[derive(Clone, Debug, PartialEq)]
pub struct StepDescription {
    /// The sentence that says what happened. It is [`Sentence::Plain`] if no other variant has its
    /// text.
    pub headline: Sentence,
    /// The sentences that explain the headline, in reading order.
    /// [`render_reasons`](Self::render_reasons) adds those that [`Sentence`] has no variant for.
    pub reasons: Vec<Sentence>,
    /// The sentence that proposes what to try next, if there is one.
    pub suggestion: Option<Sentence>,
    /// Whether the suggestion is to step forward.
    pub suggests_step: bool,
    /// Whether the headline reports a violated invariant.
    pub is_violation: bool,
    /// Whether the headline is about an event. Otherwise it describes the state of the cluster.
    pub is_event: bool,
    /// The key of the headline, which might have no variant of [`Sentence`].
    headline_key: Key,
    /// The keys of all reasons.
    reason_keys: Vec<Key>,
    /// The general rules that are left out of the reasons, because the run has stated them before.
    omitted_rules: Vec<Key>,
    subject: StepSubject,
    /// The single reports that this one sums up.
    parts: Vec<StepDescription>,
    also: Vec<StepDescription>,
    /// The number of reports in `also` that happened before this one.
    earlier: usize,
    covered: Vec<usize>,
    args: Vec<(&'static str, Arg)>,
    depth: Depth,
    /// Whether Raft's guarantees hold, so that the texts may mention them.
    guarantees_hold: bool,
    /// Whether a quorum is a majority, which it is unless the rule `quorum-size` is off.
    is_quorum_majority: bool,
}

impl StepDescription {
    /// Keeps the sentences of a draft whose claims hold. The draft's `preferred` draft is tried
    /// first. Returns `None` if the claims of no headline hold.
    ///
    /// This is the only constructor, so every sentence of a description has been checked.
    pub(crate) fn from_draft(
        step: &StepContext,
        draft: Draft,
        subject: HeadlineSubject,
    ) -> Option<Self> {
        if let Some(preferred) = draft.preferred
            && let Some(description) = Self::from_draft(step, *preferred, subject)
        {
            return Some(description);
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
        let needs_name = step.is_rendered || Row::of(headline).importance == Importance::Notable;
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
            headline: sentences::released(headline).unwrap_or(Sentence::Plain),
            reasons: released_among(&reasons),
            suggestion: suggestion.and_then(|it| sentences::released(it.sentence)),
            suggests_step: suggestion.is_some_and(|suggestion| suggestion.steps_forward),
            is_violation: draft.is_violation,
            is_event: subject != HeadlineSubject::ClusterState,
            headline_key: headline,
            reason_keys: reasons,
            omitted_rules: Vec::new(),
            subject: step_subject,
            parts: Vec::new(),
            also: Vec::new(),
            earlier: 0,
            covered,
            args,
            depth: step.depth,
            guarantees_hold: step.guarantees_hold(),
            is_quorum_majority: step.is_rule_enabled(Rule::QuorumSize),
        })
    }

    /// Adds the less important reports of the same step, of which the first `earlier` happened
    /// before this one.
    pub(crate) fn among(self, also: Vec<Self>, earlier: usize) -> Self {
        Self { also, earlier, ..self }
    }

    /// Returns whether two reports have the same headline, reasons and arguments.
    pub(crate) fn repeats(&self, other: &Self) -> bool {
        self.keys().eq(other.keys()) && self.args == other.args
    }

    /// Makes this report also stand for the events of `repetition`.
    pub(crate) fn absorb(&mut self, repetition: &Self) {
        self.covered.extend(&repetition.covered);
    }

    /// Appends a reason if its claims hold, with the arguments that only it uses.
    pub(crate) fn add_reason(
        &mut self,
        step: &StepContext,
        sentence: Key,
        own_args: &[(&'static str, Arg)],
    ) {
        let args = &[&self.args, own_args].concat();
        if (ClaimChecker { step, args }).all_claims_hold(sentence) {
            self.reason_keys.push(sentence);
            self.reasons = released_among(&self.reason_keys);
            self.args.extend_from_slice(own_args);
        }
    }

    /// Returns what the headline is about.
    #[doc(hidden)]
    pub fn subject(&self) -> &StepSubject {
        &self.subject
    }

    /// Returns the step's other reports, in the order of their events. Their own lists are empty.
    pub fn also(&self) -> &[StepDescription] {
        &self.also
    }

    /// Iterates over all reports of the step: this one, then those of [`also`](Self::also).
    pub fn reports(&self) -> impl Iterator<Item = &StepDescription> {
        std::iter::once(self).chain(&self.also)
    }

    /// Splits [`also`](Self::also) into the reports that happened before this one, and after it.
    #[doc(hidden)]
    pub fn before_and_after(&self) -> (&[StepDescription], &[StepDescription]) {
        self.also.split_at(self.earlier)
    }

    /// Iterates over all reports of the step in the order in which they happened.
    #[doc(hidden)]
    pub fn reports_in_order(&self) -> impl Iterator<Item = &StepDescription> {
        let (before, after) = self.before_and_after();
        before.iter().chain([self]).chain(after)
    }

    /// Iterates over the keys of the headline and of all reasons, in reading order.
    #[doc(hidden)]
    pub fn keys(&self) -> impl Iterator<Item = Key> {
        // A program can edit the public list.
        let reasons = if self.reasons == released_among(&self.reason_keys) {
            self.reason_keys.clone()
        } else {
            self.reasons.iter().map(|reason| reason.key()).collect()
        };
        std::iter::once(self.key_of(self.headline)).chain(reasons)
    }

    fn key_of(&self, sentence: Sentence) -> Key {
        match sentence {
            Sentence::Plain => self.headline_key,
            _ => sentence.key(),
        }
    }

    /// Returns the positions, among the step's events, of those that this report accounts for.
    pub fn covered_events(&self) -> &[usize] {
        &self.covered
    }

    /// Returns the first node that the suggestion names in a language, if it names any.
    pub fn suggested_node(&self, locale: Locale) -> Option<NodeId> {
        let text = locale.get(self.suggestion?.key());
        text.split(['{', '}']).find_map(|placeholder| {
            match self.args.iter().find(|(name, _)| *name == placeholder)? {
                (_, Arg::Node(id)) => Some(*id),
                _ => None,
            }
        })
    }

    /// Renders a sentence in a language, with the arguments of this step.
    pub fn render(&self, locale: Locale, sentence: Sentence) -> RichText {
        self.render_key(locale, self.key_of(sentence))
    }

    #[doc(hidden)]
    #[must_use]
    #[deprecated(note = "a report is the same at every later step")]
    pub fn in_retrospect(self) -> Self {
        self
    }

    fn render_key(&self, locale: Locale, key: Key) -> RichText {
        let key =
            if self.is_plural() { sentences::plural_wording(key).unwrap_or(key) } else { key };
        let key = sentences::wording_in_view(key, self.depth);
        self.render_template(locale, &locale.get(sentences::wording(key, &self.args)))
    }

    /// Renders a text with markup and placeholders, with the arguments of this step.
    pub(crate) fn render_template(&self, locale: Locale, template: &str) -> RichText {
        let parts =
            OptionalParts { details: self.depth == Depth::Etcd, guarantees: self.guarantees_hold };
        let kind_of = |placeholder: &str| {
            let arg = self.args.iter().find(|(name, _)| *name == placeholder);
            arg.map_or(ValueKind::Literal, |(_, arg)| arg.kind())
        };
        let values = self.values(locale);
        let mut template = template.to_owned();
        if !self.is_quorum_majority {
            // The usual Chinese word for a quorum means "majority".
            let [usual, small] = [WORD_QUORUM, WORD_SMALL_QUORUM];
            template = template.replace(&*locale.get(usual), &locale.get(small));
        }
        for ((name, arg), (_, text)) in self.args.iter().zip(&values) {
            if matches!(arg, Arg::Localized(_) | Arg::QuorumSize { .. }) {
                template = rich_text::close_up(&template, name, text);
            }
        }
        rich_text::render_template(locale, parts, &template, &values, &kind_of)
    }

    /// Renders all reasons in a language, one after the other.
    pub fn render_reasons(&self, locale: Locale) -> RichText {
        self.render_all(locale, self.keys().skip(1))
    }

    /// Renders each reason by itself.
    #[doc(hidden)]
    pub fn render_each_reason(&self, locale: Locale) -> Vec<RichText> {
        self.keys().skip(1).map(|key| self.render_key(locale, key)).collect()
    }

    /// Renders the headline in a language, followed by its reasons.
    pub fn render_report(&self, locale: Locale) -> RichText {
        self.render_all(locale, self.keys())
    }

    fn render_all(&self, locale: Locale, keys: impl Iterator<Item = Key>) -> RichText {
        let texts = keys.map(|key| self.render_key(locale, key));
        rich_text::join_sentences(locale, texts)
    }

    /// Returns the headline in a language, without styles.
    pub fn headline_text(&self, locale: Locale) -> String {
        rich_text::plain(&self.render(locale, self.headline))
    }

    /// Returns the name of each placeholder with its text in a language.
    pub fn values(&self, locale: Locale) -> Vec<(&'static str, String)> {
        let args = self.args.iter();
        args.map(|(name, arg)| (*name, arg.text(locale, self.depth))).collect()
    }

    /// Returns whether the headline says that every running member has every entry.
    pub fn is_quiet(&self) -> bool {
        matches!(self.headline, Sentence::Quiet | Sentence::QuietRunning | Sentence::QuietBroken)
    }

    /// Returns whether the headline is still worth reading after later steps. That holds for a
    /// leader's commits and for notable headlines that are not routine.
    pub fn belongs_in_history(&self) -> bool {
        let notable = self.own_notable_headline();
        self.headline == Sentence::Knows || notable.is_some_and(|headline| !headline.is_routine())
    }

    /// Returns the headline if playback should stop at it. Returns `None` for a headline about the
    /// state of the cluster or about a minor stage of replication. If the headline is routine but
    /// another report of the step is not, returns the headline of that report.
    pub fn notable_headline(&self) -> Option<NotableHeadline> {
        let mut headlines = self.reports().filter_map(Self::own_notable_headline);
        let important = headlines.find(|headline| !headline.is_routine());
        important.or_else(|| self.own_notable_headline())
    }

    fn own_notable_headline(&self) -> Option<NotableHeadline> {
        let headline = self.key_of(self.headline);
        let importance = Row::of(headline).importance;
        // Every node applies a membership change, but only a change at a different index is news.
        let is_compared = |(name, _): &&(&str, Arg)| {
            headline != keys::TOLD_CHANGE_APPLIED || *name == fact::index.placeholder
        };
        let args = || self.args.iter().filter(is_compared).cloned().collect();
        (self.is_event && importance != Importance::Minor).then(|| NotableHeadline {
            headline,
            args: (importance == Importance::Notable).then(args),
        })
    }
}

fn released_among(keys: &[Key]) -> Vec<Sentence> {
    let sentences = keys.iter().copied().filter_map(sentences::released);
    sentences.collect()
}

/// A headline that playback stops at, for comparison with the previous stop.
///
/// Two values are equal if they have the same sentence and arguments. Routine headlines are
/// compared without their arguments, so that the same news from several nodes is one stop.
#[derive(Clone, Debug, PartialEq)]
pub struct NotableHeadline {
    headline: Key,
    /// The arguments, or `None` for a routine headline.
    args: Option<Vec<(&'static str, Arg)>>,
}

impl NotableHeadline {
    /// The routine headline of a node that applies an entry.
    pub(crate) const APPLIES: Self = NotableHeadline { headline: keys::TOLD_APPLIES, args: None };

    /// Returns the key of the sentence, which is the same whatever its arguments are.
    #[doc(hidden)]
    pub fn key(&self) -> Key {
        self.headline
    }

    /// Returns whether this kind of headline follows every proposal or election.
    pub fn is_routine(&self) -> bool {
        self.args.is_none()
    }
}
