//! Helpers that the tests of several crates share.

pub mod allocations;
pub mod corpus;
pub mod merged;
pub mod misleading;
pub mod panes;
pub mod recorded_errors;
pub mod sweep;
