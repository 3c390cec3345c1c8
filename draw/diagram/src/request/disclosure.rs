//! Which answers a picture may reveal, both in its marks and in its text for screen readers.

/// What a picture may show while a question is open, or could come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Disclosure {
    /// Whether to show totals, causes, and the colours for right and wrong.
    pub verdicts: bool,
    /// Whether to show facts that no node knows yet, and decisions that no node has made yet.
    pub forecasts: bool,
    /// Whether to show the total of a count that is still undecided.
    pub open_totals: bool,
    /// Whether to show what remains from earlier steps, such as an old hint, which could look like
    /// the answer.
    pub leftovers: bool,
}

impl Disclosure {
    /// Hides nothing.
    pub const ALL: Self =
        Disclosure { verdicts: true, forecasts: true, open_totals: true, leftovers: true };
    /// Hides only what has not happened yet.
    pub const NO_FORECASTS: Self = Disclosure { forecasts: false, open_totals: false, ..Self::ALL };
    /// Also hides the conclusions from what has happened.
    pub const NO_VERDICTS: Self = Disclosure { verdicts: false, ..Self::NO_FORECASTS };
}
