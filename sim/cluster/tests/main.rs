//! Tests the simulated cluster through its public API.
mod async_writes;
mod clients;
mod compat;
mod crash;
mod machines;
mod membership;
mod network;
mod network_faults;
mod refusals;
mod settings;
mod snapshots;
mod support;
