//! Tells several requests, or several similar steps, in one report.

use super::{NotableHeadline, StepDescription, released_among};
use crate::arg::Arg;
use crate::fact::typed_args;
use crate::sentences::plural_wording;
use i18n::keys;

impl StepDescription {
    /// Returns the single reports that this one sums up, in order. Most reports have none.
    #[doc(hidden)]
    pub fn parts(&self) -> &[StepDescription] {
        &self.parts
    }

    /// Returns whether `next` says the same about another request to the same node.
    pub(super) fn is_continued_by(&self, next: &Self) -> bool {
        self.headline_key == next.headline_key
            && plural_wording(self.headline_key).is_some()
            && self.arg("node") == next.arg("node")
    }

    /// Makes this report also tell the requests of the `earlier` one. It keeps only the reasons
    /// that hold for all of them.
    pub(super) fn include(&mut self, mut earlier: Self) {
        let mut parts = earlier.take_parts();
        parts.extend(self.take_parts());
        let holds_for_all =
            |key: &_| plural_wording(*key).is_some() && earlier.reason_keys.contains(key);
        self.reason_keys.retain(holds_for_all);
        self.reasons = released_among(&self.reason_keys);
        self.absorb(&earlier);
        self.subject.indexes =
            Vec::from_iter(parts[0].subject.entry.into_iter().chain(self.subject.entry));
        let first_value = parts[0].arg("value").cloned().unwrap_or(Arg::Entries(Vec::new()));
        self.args.retain(|(name, _)| !["first_value", "several"].contains(name));
        self.args.extend_from_slice(typed_args![first_value, several = parts.len()]);
        self.parts = parts;
    }

    /// Returns whether the report stands for several requests.
    pub(super) fn is_plural(&self) -> bool {
        self.arg("first_value").is_some()
    }

    /// Returns the reports about the single requests of this one.
    fn take_parts(&mut self) -> Vec<Self> {
        if self.parts.is_empty() {
            return vec![self.clone().among(Vec::new(), 0)];
        }
        std::mem::take(&mut self.parts)
    }

    /// Makes the description of the last step of a series also tell the `skipped` steps before it.
    #[doc(hidden)]
    #[must_use]
    pub fn after_series(mut self, skipped: &[StepDescription]) -> Self {
        if !skipped.iter().all(|step| step.is_continued_by(&self)) {
            self.args.extend_from_slice(typed_args![skipped = skipped.len()]);
            self.reason_keys.push(keys::SEVERAL_STEPS);
            self.parts.splice(0..0, skipped.iter().flat_map(Self::reports_in_order).cloned());
            return self;
        }
        let mut unmatched = Vec::new();
        for step in skipped.iter().rev() {
            self.include(step.clone());
            for earlier in step.also.iter().rev().cloned() {
                match self.also.iter_mut().find(|report| earlier.is_continued_by(report)) {
                    Some(report) => report.include(earlier),
                    None => unmatched.push(earlier),
                }
            }
        }
        self.parts.extend(unmatched.into_iter().rev());
        self
    }
}

impl NotableHeadline {
    /// Returns whether both have the same sentence about the same nodes, whatever else differs.
    #[doc(hidden)]
    pub fn is_like(&self, other: &Self) -> bool {
        self.headline == other.headline
            && self.nodes().next().is_some()
            && self.nodes().eq(other.nodes())
    }

    fn nodes(&self) -> impl Iterator<Item = &(&'static str, Arg)> {
        self.args.iter().flatten().filter(|(_, arg)| matches!(arg, Arg::Node(_)))
    }
}
