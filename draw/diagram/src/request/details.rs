//! The details that a picture has or lacks, apart from its layers.

/// The default suits a picture that follows the narration of a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Details {
    /// Whether the picture illustrates only its subject, and not whatever the step has done. It
    /// then leaves out the strips, tints and messages that the subject does not need.
    pub is_about_subject: bool,
    /// Whether a focus in the Storage diagram only opens its lanes, and leaves the others full.
    pub focus_only_opens: bool,
    /// Whether the lanes keep their timers and votes beside a drawing of the network.
    pub keeps_elections: bool,
    /// Whether a summary of several steps notes every snapshot, instead of every vote.
    pub notes_snapshots: bool,
    /// Whether a dashed bar can mark the committed entries that a node does not know as such.
    pub has_unknown_commits: bool,
    /// Whether the legend also explains thin lines and examples of quorums.
    pub has_full_legend: bool,
    /// Whether to leave out the delay and the loss with which every link starts.
    pub hides_link_settings: bool,
    /// Whether the Paper view has `matchIndex` and `nextIndex` only if they are the subject.
    pub hides_paper_progress: bool,
    /// Whether a summary highlights a full `Inflights` only if it has just changed.
    pub ignores_full_window: bool,
    /// Whether a summary leaves out heartbeats while the clock is stopped.
    pub hides_still_heartbeats: bool,
    /// Whether the etcd view has only the paper's two values, unless `Storage` or `unstable` is
    /// named.
    pub keeps_paper_values: bool,
}
