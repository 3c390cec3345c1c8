//! Caveats: the parts of the input that the analysis does not model, attached to a finding.
use crate::finding::{Finding, Value};
use crate::placeholder::Placeholder;

/// A reason to trust a finding less. It is stored in [`Finding::values`] with one value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Caveat {
    /// The value quotes a line which reports that the members' data differ.
    InconsistentData,
    /// The value quotes an error that was logged at about the same time.
    UnrecognizedError,
    /// The value is a term whose leader contradicts other lines.
    InconsistentTerms,
    /// The value is a member whose log begins after the finding does.
    LogStartsLate,
    /// The value is a member that its peers still heard after its log ends.
    LogEndsEarly,
    /// The value is a member whose log lacks lines that etcd must have written.
    LogHasGaps,
    /// The value is the number of members in the logs. No line confirms the cluster's size.
    UnknownVoters,
    /// The value is the number of lines that were dropped to save memory.
    DroppedLines,
    /// The value is a member of another cluster, whose log was ignored.
    OtherCluster,
}

impl Caveat {
    /// All caveats, from the most to the least important.
    pub(crate) const ALL: [Self; 9] = [
        Self::InconsistentData,
        Self::UnrecognizedError,
        Self::InconsistentTerms,
        Self::LogStartsLate,
        Self::LogEndsEarly,
        Self::LogHasGaps,
        Self::UnknownVoters,
        Self::DroppedLines,
        Self::OtherCluster,
    ];

    /// Returns the key in [`Finding::values`]. Callers of this crate see it, so it must not change.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::InconsistentData => "inconsistent-data",
            Self::UnrecognizedError => "unrecognized-error",
            Self::InconsistentTerms => "inconsistent-terms",
            Self::LogStartsLate => "log-starts-late",
            Self::LogEndsEarly => "log-ends-early",
            Self::LogHasGaps => "log-has-gaps",
            Self::UnknownVoters => "unknown-voters",
            Self::DroppedLines => "dropped-lines",
            Self::OtherCluster => "other-cluster",
        }
    }
}

impl Finding {
    /// Returns the value of a caveat, or `None` if the finding does not have that caveat.
    pub(crate) fn caveat(&self, caveat: Caveat) -> Option<&Value> {
        let stored = self.values.iter().find(|(name, _)| *name == caveat.name());
        stored.map(|(_, value)| value)
    }

    /// Returns whether the finding exists only to report its caveat.
    pub(crate) fn is_warning(&self) -> bool {
        self.value(Placeholder::Warning).is_some()
    }

    pub(crate) fn has_caveats(&self) -> bool {
        let mut all = Caveat::ALL.iter();
        all.any(|caveat| self.caveat(*caveat).is_some())
    }
}
