//! The indexes that no fold may cross, because the fold would hide a difference.
use super::index_set::Span;
use raft_core::Index;

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Boundaries {
    /// A fold does not continue after one of these indexes. They are in order.
    pub cuts: Vec<Index>,
    /// The ranges that are folded last: the indexes that the headline names, and those that
    /// unacknowledged appends or a pending snapshot cover.
    pub watched: Vec<Span>,
}

impl Boundaries {
    /// Returns the boundaries that keep a fold wholly inside or outside of each range.
    pub(crate) fn around(spans: impl Iterator<Item = Span>) -> Self {
        let mut cuts =
            Vec::from_iter(spans.flat_map(|(first, last)| [first.saturating_sub(1), last]));
        cuts.sort_unstable();
        Boundaries { cuts, watched: Vec::new() }
    }

    pub(crate) fn include(&mut self, other: &Boundaries) {
        self.cuts.extend(&other.cuts);
        self.cuts.sort_unstable();
        self.cuts.dedup();
        self.watched.extend(&other.watched);
    }

    /// Splits ranges of indexes at the boundaries. Returns the pieces in the order in which to fold
    /// them: oldest first, but those inside a `watched` range last.
    pub(crate) fn split(&self, runs: Vec<Span>) -> Vec<Span> {
        let mut pieces = Vec::new();
        for (mut first, last) in runs {
            for &cut in &self.cuts {
                if (first..last).contains(&cut) {
                    pieces.push((first, cut));
                    first = cut + 1;
                }
            }
            pieces.push((first, last));
        }
        let is_watched =
            |piece: &Span| self.watched.iter().any(|it| it.0 <= piece.0 && piece.1 <= it.1);
        let (watched, others): (Vec<_>, Vec<_>) = pieces.into_iter().partition(is_watched);
        [others, watched].concat()
    }
}
