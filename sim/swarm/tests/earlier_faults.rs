//! Tests that the random runs find the faults of simulator version 3. `swarm.rs` runs the same
//! seeds without them.
use cluster::SimulatorVersion;
use std::panic;
use swarm::{RUN_LENGTH, RandomRun, Recipe};

const SEEDS: u64 = 1_000;

/// Returns the finished run, or the message with which it has panicked.
fn play(seed: u64, version: SimulatorVersion) -> Result<RandomRun, String> {
    let played = panic::catch_unwind(|| {
        let mut run =
            RandomRun::adjusted(seed, Recipe::Everything, None, |it| it.version = version);
        run.play(RUN_LENGTH);
        run
    });
    played.map_err(|payload| *payload.downcast().expect("the message has values"))
}

/// Finds the first seed whose run has a fault in version 3, and checks that it has none today.
fn assert_found_and_fixed(has_fault: impl Fn(Result<RandomRun, String>) -> bool) {
    let seed = (0..SEEDS).find(|seed| has_fault(play(*seed, SimulatorVersion::V3)));
    let today = play(seed.expect("no run has the fault"), SimulatorVersion::default());
    assert_eq!(today.map(|run| run.violation().cloned()), Ok(None), "seed {seed:?}");
}

#[test]
fn a_forwarded_message_that_crosses_a_cut_link_is_found() {
    assert_found_and_fixed(|played| played.is_err_and(|it| it.contains("over the cut link")));
}

#[test]
fn the_stale_read_of_a_removed_leader_is_found() {
    assert_found_and_fixed(|played| {
        played.is_ok_and(|run| swarm::violates(run.cluster(), "linearizable-history"))
    });
}
