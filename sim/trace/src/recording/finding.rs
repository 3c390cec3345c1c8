//! A violation that a trace reveals.

use cluster::event::Violation;

/// An invariant violation and its location in a trace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The number of the line that reveals the violation, from 1.
    pub line: usize,
    /// The position at which a timeline that plays the trace shows the violation.
    pub position: usize,
    /// The invariant and the evidence.
    pub violation: Violation,
    /// The index of the record that reveals the violation.
    pub(super) record: usize,
}
