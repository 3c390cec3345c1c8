//! Which headlines are worth a stop, and whether two of them tell the same news.

use super::Report;
use crate::arg::Arg;
use crate::fact;
use crate::keys::{self, Key};
use crate::properties::{Importance, Row};

impl Report {
    /// Returns `None` for a headline about the state of the cluster or about a minor stage.
    pub fn notable_headline(&self) -> Option<NotableHeadline> {
        let headline = self.headline;
        let row = Row::of(headline);
        // Every node applies a membership change, but only a change at a different index is news.
        let is_compared = |(name, _): &&(&str, Arg)| {
            headline != keys::TOLD_CHANGE_APPLIED || *name == fact::index.placeholder
        };
        let args = || self.args.iter().filter(is_compared).cloned().collect();
        (self.is_event && row.importance != Importance::Minor)
            .then(|| NotableHeadline { headline, args: (!row.is_routine).then(args) })
    }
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
    pub fn key(&self) -> Key {
        self.headline
    }

    /// Returns whether this kind of headline follows every proposal or election.
    pub fn is_routine(&self) -> bool {
        self.args.is_none()
    }

    /// Returns whether both have the same sentence about the same nodes, whatever else differs.
    pub fn is_like(&self, other: &Self) -> bool {
        self.headline == other.headline
            && self.nodes().next().is_some()
            && self.nodes().eq(other.nodes())
    }

    fn nodes(&self) -> impl Iterator<Item = &(&'static str, Arg)> {
        self.args.iter().flatten().filter(|(_, arg)| matches!(arg, Arg::Node(_)))
    }

    /// Returns the headline of a step's `main` report, unless that is routine or minor and one of
    /// the `others` is not.
    pub(crate) fn of_step<'a>(
        main: &'a Report,
        others: impl Iterator<Item = &'a Report>,
    ) -> Option<Self> {
        let mut headlines =
            std::iter::once(main).chain(others).filter_map(Report::notable_headline);
        headlines.find(|headline| !headline.is_routine()).or_else(|| main.notable_headline())
    }
}
