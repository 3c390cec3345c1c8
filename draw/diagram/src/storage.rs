//! The Storage diagram, whose lanes are those of the logs, opened into `unstable`, `Storage` and
//! the WAL.
pub(crate) mod content;
pub(crate) mod marks;
