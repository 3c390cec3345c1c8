//! All integration tests, in one binary so that they are linked only once.

#[path = "support/cluster.rs"]
mod cluster;
mod confchange;
#[path = "support/disk.rs"]
mod disk;
mod example;
mod paper;
mod quorum;
mod released;
mod rules;
mod serialized;
mod starting;
mod swarm;
mod traps_election;
mod traps_membership;
mod traps_replication;
mod wire;
