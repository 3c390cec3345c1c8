//! Tests the simulated cluster through its public API.
mod async_writes;
mod blocked_proposals;
mod clients;
mod crash;
mod invalid_inputs;
mod load;
mod machines;
mod membership;
mod network;
mod network_faults;
mod settings;
mod snapshots;
mod support;
mod waiting_reads;
