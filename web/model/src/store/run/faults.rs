//! Faults that take more than one command: partitions and random faults.

pub mod partition;
pub(super) mod random;
pub(super) mod target;
