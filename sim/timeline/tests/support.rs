//! Helpers that build timelines of three-node clusters.
use cluster::event::Event;
use cluster::prng::Prng;
use swarm::{last_message_id, random_input};
use timeline::Timeline;
use timeline::lab::Lab;

/// Runs a script and returns its timeline.
pub(crate) fn run_script(script: &str) -> Timeline {
    script::open(script, &Default::default()).expect("the script runs")
}

/// Returns the timeline of a three-node cluster before its first step.
pub(crate) fn new_timeline(seed: u64) -> Timeline {
    run_script(&format!("cluster nodes=3 seed={seed}"))
}

/// Pushes `tries` random inputs and skips those that are rejected. About `idle_percent` percent of
/// them only let time pass.
pub(crate) fn push_random_inputs(
    timeline: &mut Timeline,
    seed: u64,
    tries: usize,
    idle_percent: u64,
) {
    let (mut rng, mut sent) = (Prng::new(seed), 0);
    for _ in 0..tries {
        let input = random_input(&mut rng, 3, sent, idle_percent);
        if timeline.push(input).is_ok() {
            sent = last_message_id(timeline.events(), sent);
        }
    }
}

/// Returns a run with random inputs, including faults.
pub(crate) fn faulty_run(seed: u64, tries: usize) -> Timeline {
    let mut timeline = new_timeline(seed);
    push_random_inputs(&mut timeline, seed, tries, 92);
    timeline
}

/// Returns the simulator and the events at the current position, which a seek must restore.
pub(crate) fn current_state(timeline: &Timeline) -> (Lab, Vec<Event>) {
    (timeline.lab().clone(), timeline.events().to_vec())
}
