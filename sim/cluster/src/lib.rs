//! A deterministic simulator of a Raft cluster: hosts with disks, a network with seeded delays, and
//! clients, all under a virtual clock.
//!
//! Every operation is an [`Input`](input::Input), every effect is an [`Event`](event::Event), and
//! the invariants are checked after each input. The same seed and the same inputs give the same
//! run, bit for bit, both natively and in WebAssembly.
//!
//! The crate does no I/O and never reads real time. Stepping back in a run is in `timeline`, and
//! parsing scripts is in `script`.
#![forbid(unsafe_code)]

#[cfg(feature = "calls")]
#[macro_use]
extern crate traced;
// The expansion of `#[traced]` refers to `crate::calls`.
#[cfg(feature = "calls")]
use raft_core::calls::{self, unrecorded};

/// Runs `work`. Without the feature `calls`, there is no recording to suspend.
#[cfg(not(feature = "calls"))]
fn unrecorded<T>(work: impl FnOnce() -> T) -> T {
    work()
}

pub mod event;
pub mod facts;
pub mod input;
pub mod view;

mod clients;
mod cluster;
mod config;
mod disk;
#[cfg(feature = "calls")]
pub mod function_names;
mod host;
pub mod kv;
mod linearizability;
pub mod log_tail;
mod network;
mod snap_store;
mod storage;
mod transport_report;
mod version;
mod wal;

pub mod invariants;
pub mod observe;
pub mod prng;
pub mod rule;
pub mod serialize;
pub mod units;

pub use cluster::{BackoffRound, Cluster};
pub use config::{ClusterConfig, ClusterError, HostKind, MAX_NODES};
pub use disk::Disk;
pub use version::SimulatorVersion;
