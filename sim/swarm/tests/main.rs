//! Tests properties that must hold for all random runs.
mod decisions;
mod earlier_faults;
mod group_commit;
mod initial_logs;
mod modified_rules;
mod recording;
mod replay;
mod saved;
mod swarm;
