//! Two drivers that run etcd's own test scripts and reproduce their output byte for byte:
//! [`interaction`] for `rafttest`, and [`suites`] for the small quorum and confchange suites.
//!
//! These drivers do not simulate the stages or the timing of a host, because etcd's harness does
//! not. The harness's quirks are reproduced, not fixed.
#![forbid(unsafe_code)]

pub mod interaction;
pub mod suites;
