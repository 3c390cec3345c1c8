//! Shortens a description: it leaves out general rules, and joins the reports of one kind.

use super::{StepDescription, released_among};
use crate::arg::Arg;
use crate::i18n::Locale;
use crate::keys::Key;
use crate::rich_text::{self, RichText};
use crate::sentences::{PER_NODE_ARGS, Row};
use raft_core::NodeId;

impl StepDescription {
    /// Iterates over the general rules that the step's reports state.
    pub(crate) fn rules(&self) -> impl Iterator<Item = Key> {
        let reasons = self.reports().flat_map(|report| &report.reason_keys);
        reasons.copied().filter(|key| Row::of(*key).is_rule)
    }

    /// Leaves out the rules in `stated`, and any other rule after its first use. Joins each
    /// report to an earlier one of its kind.
    pub(crate) fn abridged(mut self, mut stated: Vec<Key>) -> Self {
        let mut all = std::mem::take(&mut self.also);
        let main_at = self.earlier;
        all.insert(main_at, self);
        let (mut reports, mut earlier) = (Vec::<Self>::new(), 0);
        for (at, mut report) in all.into_iter().enumerate() {
            report.omit_rules(&mut stated);
            let place = report.join_to(&mut reports);
            if at == main_at {
                earlier = place;
            }
        }
        reports.remove(earlier).among(reports, earlier)
    }

    /// Makes this report a part of one of `reports`, or else adds it. Returns that report's place.
    fn join_to(mut self, reports: &mut Vec<Self>) -> usize {
        if let Some(place) = reports.iter().position(|it| it.is_continued_by(&self)) {
            self.include(reports.remove(place));
            reports.insert(place, self);
            return place;
        }
        reports.iter_mut().position(|it| it.join(&self)).unwrap_or_else(|| {
            reports.push(self);
            reports.len() - 1
        })
    }

    fn omit_rules(&mut self, stated: &mut Vec<Key>) {
        let keys = self.reason_keys.iter().copied();
        (self.omitted_rules, self.reason_keys) = keys.partition(|key| stated.contains(key));
        self.reasons = released_among(&self.reason_keys);
        stated.extend(self.reason_keys.iter().filter(|key| Row::of(**key).is_rule));
    }

    /// Renders the general rules that the step's reports leave out, each once.
    #[doc(hidden)]
    pub fn render_omitted_rules(&self, locale: Locale) -> RichText {
        let mut seen = Vec::from_iter(self.rules());
        let mut texts = Vec::new();
        for report in self.reports_in_order() {
            for rule in &report.omitted_rules {
                if !seen.contains(rule) {
                    seen.push(*rule);
                    texts.push(report.render_template(locale, &locale.get(*rule)));
                }
            }
        }
        rich_text::join_sentences(locale, texts.into_iter())
    }

    /// Makes this report also stand for `next`, if that tells the same event on another node.
    /// Returns whether it does.
    #[doc(hidden)]
    pub fn join(&mut self, next: &Self) -> bool {
        let Some(shared) = Row::of(self.headline_key).shared.map(|it| it.placeholder) else {
            return false;
        };
        let is_specific = |key: &Key| !Row::of(*key).is_rule;
        let can_be_shared = |key: Key| Row::of(key).shared.is_some();
        let carried = joined_range(self.arg("carried"), next.arg("carried"));
        let agrees = |name| {
            name == shared
                || PER_NODE_ARGS.contains(&name)
                || name == "carried" && carried.is_some()
                || is_same(self.arg(name), next.arg(name))
        };
        let is_same_event = self.keys().filter(is_specific).eq(next.keys().filter(is_specific))
            && next.keys().all(|key| self.keys().any(|own| own == key))
            && self.keys().filter(is_specific).all(can_be_shared)
            && self.args.iter().all(|(name, _)| agrees(*name));
        if is_same_event {
            let mut nodes = [self.nodes(shared), next.nodes(shared)].concat();
            nodes.sort_unstable();
            nodes.dedup();
            self.args.insert(0, (shared, Arg::Nodes(nodes)));
            self.args.splice(0..0, carried.map(|range| ("carried", range)));
            self.absorb(next);
            self.subject.widen(&next.subject);
        }
        is_same_event
    }

    pub(super) fn arg(&self, name: &str) -> Option<&Arg> {
        let found = self.args.iter().find(|(key, _)| *key == name);
        found.map(|(_, arg)| arg)
    }

    fn nodes(&self, name: &str) -> &[NodeId] {
        match self.arg(name) {
            Some(Arg::Node(id)) => std::slice::from_ref(id),
            Some(Arg::Nodes(ids)) => ids,
            _ => &[],
        }
    }
}

/// Returns the entries of two messages as one range, if there is no gap between them.
fn joined_range(a: Option<&Arg>, b: Option<&Arg>) -> Option<Arg> {
    let (&Arg::Indexes(first, last), &Arg::Indexes(other_first, other_last)) = (a?, b?) else {
        return None;
    };
    let touch = first <= other_last + 1 && other_first <= last + 1;
    touch.then(|| Arg::Indexes(first.min(other_first), last.max(other_last)))
}

/// Compares two values. The copies of an entry on two nodes can differ in their durability.
fn is_same(a: Option<&Arg>, b: Option<&Arg>) -> bool {
    let ids = |arg: Option<&Arg>| {
        let entries = match arg? {
            Arg::Entries(entries) => &entries[..],
            Arg::Namesake(entry, _) => std::slice::from_ref(entry),
            _ => return None,
        };
        Some(Vec::from_iter(entries.iter().map(|it| (it.index, it.term))))
    };
    a == b || ids(a).is_some_and(|own| Some(own) == ids(b))
}
