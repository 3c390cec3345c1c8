//! The sentences about one probe of the Backoff diagram.

use crate::i18n::{Key, Locale, args, keys};
use diagram::backoff::{Probes, StrategyKeys};
use narration::rich_text::{self, OptionalParts, RichText, Segment, ValueKind};
use what_if::strategies::{Course, DirectRepair, Strategy};

pub(crate) struct Teller<'a> {
    pub probes: Probes<'a>,
    /// Whether the run has had another repair or another leader since the backoff.
    pub is_earlier: bool,
    pub later_repair: Option<DirectRepair>,
}

/// Says that the latest repair has needed no rejection, and why.
pub(crate) fn direct_repair_text(locale: Locale, repair: DirectRepair) -> String {
    let DirectRepair { leader, follower, index, .. } = repair;
    locale.format(keys::PROBES_NO_REJECTION, args![leader, node = follower, index])
}

impl Teller<'_> {
    pub(crate) fn say(&self, key: Key, args: &[(&str, String)]) -> RichText {
        let args = self.probes.with_names(args);
        let parts = OptionalParts::default();
        rich_text::render(self.probes.locale, parts, key, &args, &|_| ValueKind::Literal)
    }

    /// Returns the headline, and the sentences that explain it.
    pub(crate) fn headline_and_explanation(&self) -> (RichText, Vec<RichText>) {
        let (headline, strategy) = self.headline();
        let rule = match strategy {
            Some(Strategy::Setting(_)) | None if self.probes.backoff.is_replicating => {
                keys::PROBES_REPLICATING_RULE
            }
            Some(strategy) => StrategyKeys::of(strategy).rule,
            None => keys::PROBES_NO_DIFFERENCE,
        };
        let locale = self.probes.locale;
        let mark = self.is_earlier.then(|| self.say(keys::PROBES_EARLIER, &[]));
        let repair =
            self.later_repair.map(|it| vec![Segment::Plain(direct_repair_text(locale, it))]);
        let headline = rich_text::join_sentences(locale, mark.into_iter().chain([headline]));
        (headline, repair.into_iter().chain([self.say(rule, &[])]).collect())
    }

    /// Returns the headline, and the strategy that it is about.
    fn headline(&self) -> (RichText, Option<Strategy>) {
        let Probes { backoff, probe, .. } = self.probes;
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
        let backoff = self.probes.backoff;
        let index = backoff.first_index();
        match backoff.follower_log.at(index) {
            Some(own) => self.say(keys::PROBES_TOLD_CONFLICT, args![index, own]),
            None => self.say(keys::PROBES_TOLD_MISSING, args![index]),
        }
    }

    /// Compares the fastest strategy with the slowest. Of equal ones, it names the newest and the
    /// oldest.
    fn result(&self) -> (RichText, Option<Strategy>) {
        let courses = &self.probes.backoff.courses;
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
        self.probes
            .backoff
            .courses
            .iter()
            .filter(|it| is_wanted(it))
            .map(|it| it.strategy)
            .collect()
    }

    /// Lists the names of strategies.
    fn names(&self, strategies: &[Strategy]) -> String {
        let locale = self.probes.locale;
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
