//! The reports of one step, and how they are shortened.

use super::join::Axis;
use super::{NotableHeadline, Report};
use crate::fact::typed_args;
use crate::sentences::is_essential;
use crate::step_context::StepContext;
use i18n::keys::{Key, SEVERAL_STEPS};

/// The reports of a step, of which there is at least one.
pub(crate) struct StepReports {
    /// In the order in which they happened.
    pub all: Vec<Report>,
    /// The place of the most important one.
    pub main: usize,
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

    /// Returns a report that satisfies `test`, preferably the main one.
    pub(crate) fn find(&self, test: impl Fn(&Report) -> bool) -> Option<Report> {
        std::iter::once(self.main()).chain(&self.all).find(|it| test(it)).cloned()
    }

    pub(crate) fn notable_headline(&self) -> Option<NotableHeadline> {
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
    pub(crate) fn merge(&mut self, now: Option<&StepContext>) {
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

    fn join(&mut self, now: Option<&StepContext>) {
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
    pub(crate) fn sum_up(&mut self, skipped: Vec<StepReports>, now: Option<&StepContext>) {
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
    fn keep_essentials(&mut self, earlier: Vec<Report>, now: Option<&StepContext>) {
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
