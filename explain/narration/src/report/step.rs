//! The reports of one step, and how they are shortened.

use super::join::Axis;
use super::{NotableHeadline, Report};
use crate::fact::typed_args;
use crate::properties::is_essential;
use crate::step_context::StepContext;
use i18n::Locale;
use i18n::keys::{Key, SEVERAL_STEPS};
use i18n::rich_text::{self, RichText};
use std::ops::{Deref, DerefMut};

/// The reports of a step, of which there is at least one. It dereferences to the most important.
#[derive(Clone, Debug, PartialEq)]
pub struct StepReports {
    /// In the order in which they happened.
    pub(crate) all: Vec<Report>,
    /// The place of the most important one.
    pub(crate) main: usize,
}

impl Deref for StepReports {
    type Target = Report;

    fn deref(&self) -> &Report {
        self.main()
    }
}

impl DerefMut for StepReports {
    fn deref_mut(&mut self) -> &mut Report {
        &mut self.all[self.main]
    }
}

impl From<Report> for StepReports {
    fn from(report: Report) -> Self {
        StepReports { all: vec![report], main: 0 }
    }
}

impl StepReports {
    pub(crate) fn main(&self) -> &Report {
        &self.all[self.main]
    }

    /// Iterates over the reports in the order in which they happened.
    pub fn reports_in_order(&self) -> impl Iterator<Item = &Report> {
        self.all.iter()
    }

    /// Returns the reports that happened before the main one, and after it.
    pub fn before_and_after(&self) -> (&[Report], &[Report]) {
        (&self.all[..self.main], &self.all[self.main + 1..])
    }

    /// Iterates over the reports other than the main one, in order.
    pub fn also(&self) -> impl Iterator<Item = &Report> {
        let (before, after) = self.before_and_after();
        before.iter().chain(after)
    }

    /// Iterates over the main report, and then over the others.
    pub fn reports(&self) -> impl Iterator<Item = &Report> {
        std::iter::once(self.main()).chain(self.also())
    }

    /// Renders the general rules that the reports leave out, each once.
    pub fn render_omitted_rules(&self, locale: Locale) -> RichText {
        let mut seen = Vec::from_iter(self.rules());
        let mut texts = Vec::new();
        for report in &self.all {
            for rule in &report.omitted_rules {
                if !seen.contains(rule) {
                    seen.push(*rule);
                    texts.push(report.render(locale, *rule));
                }
            }
        }
        rich_text::join_sentences(locale, texts.into_iter())
    }

    /// Returns a report that satisfies `test`, preferably the main one.
    pub(crate) fn find(&self, test: impl Fn(&Report) -> bool) -> Option<Report> {
        self.reports().find(|it| test(it)).cloned()
    }

    /// Returns the headline if playback should stop at it. If it is routine but another report of
    /// the step is not, returns the headline of that report.
    pub fn notable_headline(&self) -> Option<NotableHeadline> {
        NotableHeadline::of_step(self.main(), self.all.iter())
    }

    pub(crate) fn rules(&self) -> impl Iterator<Item = Key> {
        self.all.iter().flat_map(Report::rules)
    }

    /// Leaves out the rules in `stated`, and any other rule after its first use.
    pub(crate) fn omit_rules(&mut self, mut stated: Vec<Key>) {
        for report in &mut self.all {
            report.omitted_rules.extend(report.reasons.extract_if(.., |key| stated.contains(key)));
            stated.extend(report.rules());
        }
    }

    /// Merges the reports of one kind, in the place of the first of them.
    pub(crate) fn merge(&mut self, now: &StepContext) {
        let mut groups = Vec::<Vec<Report>>::new();
        let main = self.main;
        for (at, report) in self.all.drain(..).enumerate() {
            let place = groups.iter().position(|group| report.continues(&group[0], now));
            if at == main {
                self.main = place.unwrap_or(groups.len());
            }
            match place {
                Some(place) => groups[place].push(report),
                None => groups.push(vec![report]),
            }
        }
        for mut group in groups {
            let mut last = group.pop().expect("a group has a report");
            last.covered.extend(group.iter().flat_map(|it| &it.covered));
            last.include(group, now);
            self.all.push(last);
        }
        self.join(now);
    }

    fn join(&mut self, now: &StepContext) {
        for axis in [Axis::Entries, Axis::Nodes] {
            let main = self.main;
            for (at, report) in std::mem::take(&mut self.all).into_iter().enumerate() {
                let place = self.all.iter_mut().position(|it| it.join_along(axis, &report, now));
                if at == main {
                    self.main = place.unwrap_or(self.all.len());
                }
                if place.is_none() {
                    self.all.push(report);
                }
            }
        }
    }

    /// Makes the last step of a series also tell the `skipped` steps before it.
    pub(crate) fn sum_up(&mut self, skipped: Vec<StepReports>, now: &StepContext) {
        let steps = skipped.len();
        if steps == 0 {
            return;
        }
        let is_about_requests = skipped.iter().all(|it| self.main().continues(it.main(), now));
        let mut untold = Vec::from_iter(skipped.into_iter().flat_map(|it| it.all));
        if is_about_requests {
            for report in &mut self.all {
                let earlier = untold.extract_if(.., |it| report.continues(it, now)).collect();
                report.include(earlier, now);
            }
            self.all[self.main].count_as_more();
        } else {
            self.all[self.main].set(typed_args![skipped = steps]);
            self.all[self.main].reasons.push(SEVERAL_STEPS);
        }
        self.keep_essentials(untold, now);
    }

    /// Adds the latest essential headline of each kind from earlier steps, if it still holds.
    /// The other reports become parts of the main one.
    fn keep_essentials(&mut self, earlier: Vec<Report>, now: &StepContext) {
        let mut parts = Vec::new();
        for mut report in earlier.into_iter().rev() {
            let is_like = |it: &Report| {
                it.headline == report.headline
                    && it.subject.nodes.iter().all(|id| report.subject.nodes.contains(id))
            };
            let is_kept = is_essential(report.headline)
                && report.holds(report.headline, now)
                && !self.all.iter().any(is_like);
            if is_kept {
                report.reasons.clear();
                report.covered.clear();
                self.all.push(report);
            } else {
                parts.push(report);
            }
        }
        self.all[self.main].parts.extend(parts.into_iter().rev());
        self.join(now);
    }
}
