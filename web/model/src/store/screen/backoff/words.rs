//! The sentences about one probe of the Backoff diagram.

use crate::i18n::{Key, args, keys};
use diagram::probes::{Probes, StrategyKeys};
use narration::rich_text::{self, OptionalParts, RichText, ValueKind};
use what_if::strategies::{Course, Strategy};

pub(crate) struct Teller<'a>(pub Probes<'a>);

impl Teller<'_> {
    pub(crate) fn say(&self, key: Key, args: &[(&str, String)]) -> RichText {
        let args = self.0.with_names(args);
        let parts = OptionalParts::default();
        rich_text::render(self.0.locale, parts, key, &args, &|_| ValueKind::Literal)
    }

    /// Returns the headline, and the key of the rule that explains it.
    pub(crate) fn headline_and_rule(&self) -> (RichText, Key) {
        let (headline, strategy) = self.headline();
        let rule = match strategy {
            Some(Strategy::Setting(_)) | None if self.0.backoff.is_replicating => {
                keys::PROBES_REPLICATING_RULE
            }
            Some(strategy) => StrategyKeys::of(strategy).rule,
            None => keys::PROBES_NO_DIFFERENCE,
        };
        (headline, rule)
    }

    /// Returns the headline, and the strategy that it is about.
    fn headline(&self) -> (RichText, Option<Strategy>) {
        let Probes { backoff, probe, .. } = self.0;
        if probe == 1 {
            return (self.first_probe(), Some(backoff.actual));
        }
        if probe == backoff.probe_count() {
            return self.result();
        }
        let ending = |needs_snapshot| {
            self.strategies(&|it| it.probe_count() == probe && it.needs_snapshot == needs_snapshot)
        };
        let (key, strategies) = match (ending(false), ending(true)) {
            (accepted, _) if !accepted.is_empty() => (keys::PROBES_TOLD_ACCEPTS, accepted),
            (_, compacted) if !compacted.is_empty() => (keys::PROBES_TOLD_SNAPSHOT, compacted),
            _ => (keys::PROBES_TOLD_REJECTS, self.strategies(&|it| it.probe_count() > probe)),
        };
        (self.say(key, args![probe, names = self.names(&strategies)]), strategies.last().copied())
    }

    fn first_probe(&self) -> RichText {
        let backoff = self.0.backoff;
        let index = backoff.first_index();
        match backoff.follower_log.at(index) {
            Some(own) => self.say(keys::PROBES_TOLD_CONFLICT, args![index, own]),
            None => self.say(keys::PROBES_TOLD_MISSING, args![index]),
        }
    }

    /// Compares the fastest strategy with the slowest. Of equal ones, it names the newest and the
    /// oldest.
    fn result(&self) -> (RichText, Option<Strategy>) {
        let courses = &self.0.backoff.courses;
        let (mut fastest, mut slowest) = (&courses[0], &courses[0]);
        for course in courses {
            if course.probe_count() <= fastest.probe_count() {
                fastest = course;
            } else if course.probe_count() > slowest.probe_count() {
                slowest = course;
            }
        }
        let (count, most) = (fastest.rejections.len(), slowest.rejections.len());
        if count == most {
            return (self.say(keys::PROBES_TOLD_SAME, args![count]), None);
        }
        let [names, slowest] = [fastest, slowest].map(|it| self.names(&[it.strategy]));
        let headline = self.say(keys::PROBES_TOLD_DIFFER, args![count, most, names, slowest]);
        (headline, Some(fastest.strategy))
    }

    fn strategies(&self, is_wanted: &dyn Fn(&Course) -> bool) -> Vec<Strategy> {
        self.0.backoff.courses.iter().filter(|it| is_wanted(it)).map(|it| it.strategy).collect()
    }

    /// Lists the names of strategies.
    fn names(&self, strategies: &[Strategy]) -> String {
        let locale = self.0.locale;
        let name = |it: &Strategy| {
            locale.format(keys::PROBES_NAME, args![name = locale.get(StrategyKeys::of(*it).name)])
        };
        let mut names = Vec::from_iter(strategies.iter().map(name));
        let last = names.pop().unwrap_or_default();
        if names.is_empty() {
            return last;
        }
        locale.format(
            keys::PROBES_AND,
            args![others = names.join(&locale.get(keys::WORD_LIST)), last],
        )
    }
}
