//! The released form of a step's reports. It adapts the crate's own form, [`Report`].

use crate::arg::Arg;
use crate::draft::Suggestion;
use crate::i18n::Locale;
use crate::keys::{Key, Sentence};
use crate::report::{NotableHeadline, Report, StepReports};
use crate::rich_text::{self, RichText};
use crate::sentences::released;
use crate::subject::StepSubject;
use raft_core::NodeId;
use std::borrow::Cow;

/// The sentences that describe a step, with their arguments. It is the same in every language.
#[derive(Clone, Debug, PartialEq)]
pub struct StepDescription {
    /// The sentence that says what happened. It is [`Sentence::Plain`] if no other variant has its
    /// text.
    pub headline: Sentence,
    /// The sentences that explain the headline, in reading order.
    /// [`render_reasons`](Self::render_reasons) adds those that [`Sentence`] has no variant for.
    pub reasons: Vec<Sentence>,
    /// The sentence that proposes what to try next, if there is one and [`Sentence`] has a variant
    /// for it.
    pub suggestion: Option<Sentence>,
    /// Whether the suggestion is to step forward.
    pub suggests_step: bool,
    /// Whether the headline reports a violated invariant.
    pub is_violation: bool,
    /// Whether the headline is about an event. Otherwise it describes the state of the cluster.
    pub is_event: bool,
    report: Report,
    parts: Vec<StepDescription>,
    also: Vec<StepDescription>,
    /// The number of reports in `also` that happened before this one.
    earlier: usize,
}

impl From<Report> for StepDescription {
    fn from(mut report: Report) -> Self {
        StepDescription {
            headline: released(report.headline).unwrap_or(Sentence::Plain),
            reasons: report.reasons.iter().copied().filter_map(released).collect(),
            suggestion: report.suggestion.and_then(|it| released(it.sentence)),
            suggests_step: report.suggestion.is_some_and(|it| it.steps_forward),
            is_violation: report.is_violation,
            is_event: report.is_event,
            parts: report.parts.drain(..).map(Self::from).collect(),
            report,
            also: Vec::new(),
            earlier: 0,
        }
    }
}

impl From<StepReports> for StepDescription {
    fn from(StepReports { mut all, main }: StepReports) -> Self {
        let description = Self::from(all.remove(main));
        Self { also: all.into_iter().map(Self::from).collect(), earlier: main, ..description }
    }
}

impl From<StepDescription> for Report {
    fn from(description: StepDescription) -> Self {
        let mut report = match description.edited() {
            Cow::Owned(report) => report,
            Cow::Borrowed(_) => description.report,
        };
        report.parts = description.parts.into_iter().map(Self::from).collect();
        report
    }
}

impl From<StepDescription> for StepReports {
    fn from(mut description: StepDescription) -> Self {
        let mut all = Vec::from_iter(description.also.drain(..).map(Report::from));
        let main = description.earlier;
        all.insert(main, description.into());
        StepReports { all, main }
    }
}

impl StepDescription {
    /// Returns the report with the changes that a program has made to the public fields.
    fn edited(&self) -> Cow<'_, Report> {
        let mut report = Cow::Borrowed(&self.report);
        let suggestion = self
            .suggestion_key()
            .map(|sentence| Suggestion { sentence, steps_forward: self.suggests_step });
        let fields = (self.key_of(self.headline), suggestion, self.is_violation, self.is_event);
        if fields != (report.headline, report.suggestion, report.is_violation, report.is_event) {
            let report = report.to_mut();
            (report.headline, report.suggestion, report.is_violation, report.is_event) = fields;
        }
        if !report.reasons.iter().copied().filter_map(released).eq(self.reasons.iter().copied()) {
            report.to_mut().reasons = self.reasons.iter().map(|reason| reason.key()).collect();
        }
        report
    }

    fn key_of(&self, sentence: Sentence) -> Key {
        match sentence {
            Sentence::Plain => self.report.headline,
            _ => sentence.key(),
        }
    }

    /// Returns the key of the suggestion, even if [`Sentence`] has no variant for it.
    pub fn suggestion_key(&self) -> Option<Key> {
        let own = self.report.suggestion.map(|it| it.sentence);
        self.suggestion.map(Sentence::key).or_else(|| own.filter(|key| released(*key).is_none()))
    }

    /// Returns the single reports that this one sums up, in order. Most reports have none.
    pub fn parts(&self) -> &[StepDescription] {
        &self.parts
    }

    /// Returns what the headline is about.
    pub fn subject(&self) -> &StepSubject {
        &self.report.subject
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
    pub fn before_and_after(&self) -> (&[StepDescription], &[StepDescription]) {
        self.also.split_at(self.earlier)
    }

    /// Iterates over all reports of the step in the order in which they happened.
    pub fn reports_in_order(&self) -> impl Iterator<Item = &StepDescription> {
        let (before, after) = self.before_and_after();
        before.iter().chain([self]).chain(after)
    }

    /// Iterates over the keys of the headline and of all reasons, in reading order.
    pub fn keys(&self) -> impl Iterator<Item = Key> {
        Vec::from_iter(self.edited().sentences()).into_iter()
    }

    /// Returns the positions, among the step's events, of those that this report accounts for.
    pub fn covered_events(&self) -> &[usize] {
        &self.report.covered
    }

    /// Returns the first node that the suggestion names in a language, if it names any.
    pub fn suggested_node(&self, locale: Locale) -> Option<NodeId> {
        let text = locale.get(self.suggestion_key()?);
        text.split(['{', '}']).find_map(|placeholder| {
            match self.report.args.iter().find(|(name, _)| *name == placeholder)? {
                (_, Arg::Node(id)) => Some(*id),
                _ => None,
            }
        })
    }

    /// Renders a sentence in a language, with the arguments of this step.
    pub fn render(&self, locale: Locale, sentence: Sentence) -> RichText {
        self.render_key(locale, self.key_of(sentence))
    }

    /// Like [`render`](Self::render), for a sentence that need not have a variant.
    pub fn render_key(&self, locale: Locale, key: Key) -> RichText {
        self.report.render(locale, key)
    }

    pub(crate) fn render_template(&self, locale: Locale, template: &str) -> RichText {
        self.report.render_template(locale, template)
    }

    /// Renders the general rules that the step's reports leave out, each once.
    pub fn render_omitted_rules(&self, locale: Locale) -> RichText {
        let mut seen = Vec::from_iter(self.reports().flat_map(|it| it.report.rules()));
        let mut texts = Vec::new();
        for Self { report, .. } in self.reports_in_order() {
            for rule in &report.omitted_rules {
                if !seen.contains(rule) {
                    seen.push(*rule);
                    texts.push(report.render(locale, *rule));
                }
            }
        }
        rich_text::join_sentences(locale, texts.into_iter())
    }

    /// Renders all reasons in a language, one after the other.
    pub fn render_reasons(&self, locale: Locale) -> RichText {
        self.render_all(locale, self.keys().skip(1))
    }

    /// Renders each reason by itself.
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
        self.report.values(locale)
    }

    /// Returns whether the headline says that every running member has every entry.
    pub fn is_quiet(&self) -> bool {
        matches!(self.headline, Sentence::Quiet | Sentence::QuietRunning | Sentence::QuietBroken)
    }

    /// Returns whether the headline is still worth reading after later steps. That holds for a
    /// leader's commits and for notable headlines that are not routine.
    pub fn belongs_in_history(&self) -> bool {
        let notable = self.edited().notable_headline();
        self.headline == Sentence::Knows || notable.is_some_and(|headline| !headline.is_routine())
    }

    /// Returns the headline if playback should stop at it. Returns `None` for a headline about the
    /// state of the cluster or about a minor stage of replication. If the headline is routine but
    /// another report of the step is not, returns the headline of that report.
    pub fn notable_headline(&self) -> Option<NotableHeadline> {
        NotableHeadline::of_step(&self.edited(), self.also.iter().map(|it| &it.report))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draft::Draft;
    use crate::format::Depth;
    use crate::report::HeadlineSubject::ClusterState;
    use crate::step_context::StepContext;
    use i18n::keys::{REPORT_LEARNER_RULE, TOLD_NOBODY};

    #[test]
    fn a_suggestion_needs_no_variant_of_the_released_enum() {
        let run = script::open("cluster nodes=3", &Default::default()).expect("the script runs");
        let step = StepContext::with_timeline(&run, Depth::Etcd);
        let draft = Draft::new(TOLD_NOBODY, &[]).suggest(REPORT_LEARNER_RULE);
        let report = Report::from_draft(&step, draft, ClusterState).expect("it makes no claim");
        let shown = crate::Narrator::default().abridge(&run, Depth::Etcd, report.into());
        assert_eq!((shown.suggestion, shown.suggestion_key()), (None, Some(REPORT_LEARNER_RULE)));
    }
}
