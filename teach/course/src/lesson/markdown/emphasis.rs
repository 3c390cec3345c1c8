//! Pairs runs of `*` and `_` by CommonMark's delimiter algorithm.
//!
//! CommonMark ignores a `*` between a letter and punctuation. Chinese has no spaces, so that rule
//! would break `**提交。**然后`. Next to non-ASCII text such a run is accepted and reported.
use super::inlines::{Cell, Role};
use super::{Finding, Unsupported};

/// The maximum number of unclosed runs. The limit keeps parsing linear.
const MAX_OPENERS: usize = 64;

/// Whether a run can act as one end of an emphasis.
#[derive(Clone, Copy, PartialEq)]
enum Flanking {
    No,
    /// Only by the exception for non-ASCII text.
    Tolerated,
    Yes,
}

/// A run of `*` or `_`.
#[derive(Clone, Copy)]
pub(super) struct Run {
    character: u8,
    length: usize,
    /// The cells that are not paired yet are `start..end`.
    start: usize,
    end: usize,
    opens: Flanking,
    closes: Flanking,
}

impl Run {
    /// Classifies `length` copies of `character`, starting at the cell `start`, by their neighbors.
    pub(super) fn new(
        character: u8,
        start: usize,
        length: usize,
        [before, after]: [char; 2],
    ) -> Self {
        let flanking = |outside: char, inside: char| {
            if inside.is_whitespace() || character == b'_' && outside.is_alphanumeric() {
                Flanking::No
            } else if inside.is_alphanumeric() || !outside.is_alphanumeric() {
                Flanking::Yes
            } else if inside.is_ascii() && outside.is_ascii() {
                Flanking::No
            } else {
                Flanking::Tolerated
            }
        };
        Self {
            character,
            length,
            start,
            end: start + length,
            opens: flanking(before, after),
            closes: flanking(after, before),
        }
    }

    /// Applies CommonMark's "rule of three", which makes `*a**b**c*` nest.
    fn pairs_with(&self, closer: &Self) -> bool {
        let is_ambiguous = self.closes == Flanking::Yes || closer.opens == Flanking::Yes;
        let is_excluded =
            (self.length + closer.length).is_multiple_of(3) && !self.length.is_multiple_of(3);
        self.character == closer.character && !(is_ambiguous && is_excluded)
    }
}

/// Pairs `runs`, and turns their paired cells into the starts and ends of styles.
pub(super) fn pair_runs(runs: &[Run], cells: &mut [Cell], findings: &mut Vec<Finding>) {
    let mut openers: Vec<Run> = Vec::new();
    for mut run in runs.iter().copied() {
        let line = cells[run.start].line;
        while run.closes != Flanking::No
            && run.start < run.end
            && let Some(at) = openers.iter().rposition(|opener| opener.pairs_with(&run))
        {
            let opener = &mut openers[at];
            if opener.opens == Flanking::Tolerated || run.closes == Flanking::Tolerated {
                findings.push((line, Unsupported::EmphasisAtPunctuation));
            }
            let is_strong = opener.end - opener.start > 1 && run.end - run.start > 1;
            let role = if is_strong { Role::Strong } else { Role::Emphasis };
            for _ in 0..=usize::from(is_strong) {
                opener.end -= 1;
                cells[opener.end].role = role(1);
                cells[run.start].role = role(-1);
                run.start += 1;
            }
            let is_left = opener.start < opener.end;
            openers.truncate(at + usize::from(is_left));
        }
        if run.opens != Flanking::No && run.start < run.end {
            if openers.len() == MAX_OPENERS {
                findings.push((line, Unsupported::NestedSpan));
                openers.clear();
            }
            openers.push(run);
        }
    }
}
