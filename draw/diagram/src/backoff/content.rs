//! What the Backoff diagram shows: one backoff under each probe strategy, up to one probe.
mod screen_reader;

use crate::content::labels::caret_names;
use crate::content::labels::{self, Depth};
use crate::content::palette::Palette;
use crate::request::Request;
use crate::request::backoff::{Follower, NoBackoff, ShownBackoff};
use i18n::{Key, Locale, args, keys};
use raft_core::{Index, NodeId, ProbeStrategy};
use what_if::strategies::{BackoffComparison, Course, Hint, RejectedProbe, Strategy};

/// What the Backoff diagram reads from a request.
pub(crate) struct ProbesContext<'a> {
    pub shown: Result<Probes<'a>, NoBackoff>,
    /// The followers that the user can choose from.
    pub followers: Vec<Follower>,
    /// The follower whose button is pressed.
    pub chosen: Option<NodeId>,
    /// The selected node.
    pub selected: Option<NodeId>,
    pub locale: Locale,
}

impl<'a> ProbesContext<'a> {
    pub(crate) fn new(request: &'a Request) -> Self {
        let (locale, depth) = (request.locale, request.look.depth);
        let probes = |it: &'a ShownBackoff| Probes {
            backoff: &it.comparison,
            probe: it.probe,
            locale,
            depth,
        };
        let choices = request.backoff.as_ref();
        ProbesContext {
            shown: match choices {
                Some(choices) => choices.shown.as_ref().map(probes).map_err(NoBackoff::clone),
                None => Err(NoBackoff {
                    reason: locale.get(keys::PROBES_NONE).into_owned(),
                    offers_rejection: false,
                }),
            },
            followers: choices.map_or_default(|it| it.followers.clone()),
            chosen: choices.and_then(|it| it.chosen),
            selected: request.selection.node,
            locale,
        }
    }
}

/// A backoff up to one probe of each strategy.
#[derive(Clone, Copy)]
pub struct Probes<'a> {
    pub backoff: &'a BackoffComparison,
    /// The number of the last probe that is shown, from 1.
    pub probe: usize,
    pub locale: Locale,
    pub depth: Depth,
}

/// The probes of one strategy that are shown.
pub(crate) struct Row<'a> {
    pub course: &'a Course,
    /// There is at least one.
    pub rejections: &'a [RejectedProbe],
    pub latest: RejectedProbe,
    pub has_ended: bool,
    /// Whether the run itself uses this strategy.
    pub is_actual: bool,
}

/// The texts about one strategy.
pub struct StrategyKeys {
    pub name: Key,
    /// Where the strategy is described or used.
    pub source: Key,
    /// How the strategy moves `Next`.
    pub rule: Key,
}

impl StrategyKeys {
    pub fn of(strategy: Strategy) -> Self {
        let [name, source, rule] = match strategy {
            Strategy::Setting(ProbeStrategy::Decrement) => {
                [keys::PROBES_DECREMENT, keys::PROBES_DECREMENT_SOURCE, keys::PROBES_DECREMENT_RULE]
            }
            Strategy::Setting(ProbeStrategy::LastIndex) => {
                [keys::PROBES_LAST, keys::PROBES_LAST_SOURCE, keys::PROBES_LAST_RULE]
            }
            Strategy::ConflictingTerm => {
                [keys::PROBES_CONFLICT, keys::PROBES_CONFLICT_SOURCE, keys::PROBES_CONFLICT_RULE]
            }
            Strategy::Setting(ProbeStrategy::TermHint) => {
                [keys::PROBES_HINT, keys::PROBES_HINT_SOURCE, keys::PROBES_HINT_RULE]
            }
        };
        StrategyKeys { name, source, rule }
    }
}

impl Follower {
    /// Returns the texts for the follower's button, longest first.
    pub(crate) fn names(&self) -> [String; 2] {
        let node = labels::node(self.node);
        match self.letter {
            Some(letter) => [format!("({letter}) {node}"), format!("({letter})")],
            None => [node, self.node.to_string()],
        }
    }
}

impl<'a> Probes<'a> {
    /// Returns `args` together with the placeholders that every text about the backoff can use.
    pub fn with_names<'n>(&self, args: &[(&'n str, String)]) -> Vec<(&'n str, String)> {
        let [match_name, next_name] = caret_names(self.depth);
        let (leader, node) = (self.backoff.leader, self.backoff.follower);
        [args![leader, node, match_name, next_name], args].concat()
    }

    pub(crate) fn fill(&self, key: Key, args: &[(&str, String)]) -> String {
        self.locale.format(key, &self.with_names(args))
    }

    /// Returns the texts about a strategy. The paper has no Replicate state, so it is not the
    /// source of a row in which that state decides.
    pub(crate) fn keys_of(&self, strategy: Strategy) -> StrategyKeys {
        let keys = StrategyKeys::of(strategy);
        match strategy {
            Strategy::Setting(ProbeStrategy::Decrement) if self.backoff.is_replicating => {
                StrategyKeys { source: keys::PROBES_REPLICATING_SOURCE, ..keys }
            }
            _ => keys,
        }
    }

    pub(crate) fn rows(&self) -> impl Iterator<Item = Row<'a>> {
        let Probes { backoff, probe, .. } = *self;
        backoff.courses.iter().map(move |course| {
            let rejections = &course.rejections[..probe.clamp(1, course.rejections.len())];
            Row {
                course,
                rejections,
                latest: rejections[rejections.len() - 1],
                has_ended: probe >= course.probe_count(),
                is_actual: course.strategy == backoff.actual,
            }
        })
    }

    pub(crate) fn palette(&self) -> Palette {
        let BackoffComparison { leader_log, follower_log, term, .. } = self.backoff;
        Palette::of_terms([leader_log.all(), follower_log.all(), &[*term]].concat())
    }

    pub(crate) fn hint(&self, hint: Hint) -> String {
        let is_etcd = self.depth == Depth::Etcd;
        let (key, index, term) = match hint {
            Hint::None => (keys::PICTURE_HOPS_NO_HINT, 0, 0),
            Hint::LastIndex(index) => (keys::PICTURE_HOPS_LAST_INDEX, index, 0),
            Hint::FirstOfTerm(it) => (keys::PROBES_FIRST_OF_TERM, it.index, it.term),
            Hint::Candidate(it) if is_etcd => {
                return format!("RejectHint {}, LogTerm {}", it.index, it.term);
            }
            Hint::Candidate(it) => (keys::PICTURE_HOPS_TERM_HINT, it.index, it.term),
        };
        self.fill(key, args![index, term])
    }

    /// Returns how a rejection moves `Next`, such as `Next 11 → 4`.
    pub(crate) fn next_move(&self, rejection: RejectedProbe) -> String {
        format!("{} {} → {}", caret_names(self.depth)[1], rejection.index + 1, rejection.next)
    }

    /// Returns the texts for what follows from a row's latest rejection, longest first: a snapshot,
    /// or the entries that no probe checks.
    pub(crate) fn consequences(&self, row: &Row) -> Vec<String> {
        if row.has_ended && row.course.needs_snapshot {
            return vec![self.fill(keys::PROBES_SNAPSHOT, &[])];
        }
        let Some(skipped) = skipped(row.latest).map(labels::range) else {
            return Vec::new();
        };
        let mut texts = vec![self.fill(keys::PROBES_SKIPS, args![skipped])];
        // Entries after the hint are skipped because of the follower's terms.
        if let Hint::Candidate(hint) = row.latest.hint
            && hint.index + 1 >= row.latest.index
            && !self.backoff.is_replicating
        {
            texts.insert(0, self.fill(keys::PROBES_SKIPS_OWN, args![skipped, term = hint.term]));
        }
        texts
    }
}

/// Returns the entries between a rejected probe and the following one.
pub(crate) fn skipped(rejection: RejectedProbe) -> Option<(Index, Index)> {
    (rejection.next < rejection.index).then(|| (rejection.next, rejection.index - 1))
}
