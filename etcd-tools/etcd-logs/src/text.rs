//! Turns the results of the analysis into English and Chinese text.
mod advice;
mod caveats;
mod destructive_advice;
mod explanation;
mod findings;
mod format;
mod recovery;
mod summary;
mod unpack;

pub use format::duration;
pub use summary::Downtime;

/// A finding as text. Member names are enclosed in `**`, and commands in backticks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Explanation {
    /// What happened.
    pub headline: String,
    /// Why there was no leader, or why the finding is harmless.
    pub why: String,
    /// How certain the finding is, and which missing log would settle it.
    pub sure: String,
    /// Other possible causes and how to rule them out or, for a proved finding, what the logs
    /// cannot tell. Empty if there is nothing to add.
    pub unlike: String,
    /// What an operator should do. A step that can lose data appears only if the logs show that its
    /// precondition holds, and follows a backup.
    pub remedy: String,
}
