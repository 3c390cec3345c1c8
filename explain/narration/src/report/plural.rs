//! Tells the same thing about several requests or proposals in one report.

use super::Report;
use crate::arg::Arg;
use crate::fact::{self, typed_args};
use crate::properties::{Plural, Row};
use crate::step_context::StepContext;
use i18n::keys::{Key, SEVERAL_ATTEMPTS, TOLD_RETRY};
use std::collections::BTreeSet;

impl Report {
    /// Returns whether the plural of `sentence` can stand for both reports.
    fn shares(&self, other: &Self, sentence: Key) -> bool {
        let agrees = |plural: &Plural| plural.common.iter().all(|it| self.agrees_in(other, *it));
        other.keys().any(|key| key == sentence) && Plural::of(sentence).is_some_and(agrees)
    }

    /// Returns whether `earlier` says the same about another request, and is still true `now`.
    pub(super) fn continues(&self, earlier: &Self, now: &StepContext) -> bool {
        self.headline == earlier.headline
            && self.shares(earlier, self.headline)
            && earlier.holds(self.headline, now)
    }

    /// Makes this report also tell the `earlier` ones, each of which it
    /// [continues](Self::continues). It keeps the reasons that hold for all of them.
    pub(super) fn include(&mut self, earlier: Vec<Self>, now: &StepContext) {
        if earlier.is_empty() {
            return;
        }
        let singles = |it: Self| if it.parts.is_empty() { vec![it] } else { it.parts };
        let parts = Vec::from_iter(earlier.into_iter().chain([self.clone()]).flat_map(singles));
        let holds_for_all =
            |key: &Key| parts.iter().all(|part| self.shares(part, *key) && part.holds(*key, now));
        let (kept, dropped): (Vec<_>, Vec<_>) =
            self.reasons.iter().copied().partition(holds_for_all);
        self.reasons = kept;
        self.omitted_rules.extend(dropped.into_iter().filter(|key| Row::of(*key).is_rule));

        let mut members = Vec::from_iter(parts.iter().flat_map(Self::values_told).cloned());
        let attempts = members.len();
        // A request is one request, however often it is sent.
        let mut requests = BTreeSet::new();
        members.retain(|member| member.request().is_none_or(|id| requests.insert(id)));
        if attempts > members.len() {
            self.set(typed_args![attempts]);
            self.reasons.insert(0, SEVERAL_ATTEMPTS);
        }
        if let [first, _, ..] = &members[..] {
            let (first_value, several) = (first.clone(), Arg::Count(members.len() as u64));
            self.set(typed_args![first_value, several, values = Arg::Set(members)]);
        }
        self.subject.indexes =
            parts[0].subject.entry.into_iter().chain(self.subject.entry).collect();
        self.parts = parts;
    }

    /// Says that the requests come on top of some that were told just before. A retried request
    /// can be one of those.
    pub(super) fn count_as_more(&mut self) {
        let count = fact::several.get(&self.args).and_then(Arg::number);
        if let Some(count) = count
            && self.headline != TOLD_RETRY
        {
            self.set(typed_args![several = Arg::More(count)]);
        }
    }

    fn values_told(&self) -> impl Iterator<Item = &Arg> {
        std::iter::repeat_n(fact::value.get(&self.args), self.occurrences).flatten()
    }
}
