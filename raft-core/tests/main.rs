//! All integration tests, in one binary so that they are linked only once.

#[path = "support/cluster.rs"]
mod cluster;
mod confchange;
mod election;
mod example;
mod fixes;
#[path = "support/flaky_storage.rs"]
mod flaky_storage;
mod membership;
mod paper;
mod quorum;
mod released;
mod replication;
mod rules;
mod serialized;
mod sole_voter;
mod startup;
mod swarm;
mod wire;
