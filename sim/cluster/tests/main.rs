//! Staged hosts from outside: stories, faults, crashes between any two stages.
mod async_writes;
mod clients;
mod crash;
mod machines;
mod membership;
mod network;
mod network_faults;
mod refusals;
mod settings;
mod snapshots;
mod support;
