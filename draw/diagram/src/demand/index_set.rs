//! A set of log indexes, held as ranges because a log can be very long.
use raft_core::Index;

/// An inclusive range of indexes.
pub(crate) type Span = (Index, Index);

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct IndexSet {
    /// Ordered by their first index. They can overlap.
    spans: Vec<Span>,
}

impl IndexSet {
    pub(crate) fn of(span: Span) -> Self {
        let mut set = IndexSet::default();
        set.add_span(span);
        set
    }

    pub(crate) fn add_span(&mut self, (first, last): Span) {
        let first = first.max(1);
        if first <= last {
            let at = self.spans.partition_point(|span| span.0 < first);
            self.spans.insert(at, (first, last));
        }
    }

    pub(crate) fn add_set(&mut self, other: &IndexSet) {
        for span in &other.spans {
            if !self.spans.contains(span) {
                self.add_span(*span);
            }
        }
    }

    pub(crate) fn add_all(&mut self, indexes: impl IntoIterator<Item = Index>) {
        for index in indexes {
            self.add_span((index, index));
        }
    }

    /// Returns the runs of indexes in `1..=end` that are not in the set, in order.
    pub(crate) fn gaps(&self, end: Index) -> Vec<Span> {
        let (mut gaps, mut next) = (Vec::new(), 1);
        for &(first, last) in &self.spans {
            if next < first && next <= end {
                gaps.push((next, end.min(first - 1)));
            }
            next = next.max(last.saturating_add(1));
        }
        if next <= end {
            gaps.push((next, end));
        }
        gaps
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_gaps_lie_between_overlapping_spans() {
        let mut set = IndexSet::default();
        set.add_span((6, 9));
        set.add_all([0, 7, 3, 30]);
        assert_eq!(set.gaps(12), [(1, 2), (4, 5), (10, 12)]);
        assert_eq!(set.gaps(4), [(1, 2), (4, 4)]);
    }
}
