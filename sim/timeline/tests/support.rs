//! Helpers that build timelines of three-node clusters.
use cluster::event::Event;
use cluster::prng::Prng;
use swarm::{last_sent, random_input};
use timeline::Timeline;
use timeline::lab::Lab;

/// Runs a script and returns its timeline.
pub fn opened(script: &str) -> Timeline {
    script::open(script, &Default::default()).expect("it runs")
}

/// Returns the timeline of a three-node cluster before its first step.
pub fn unstarted(seed: u64) -> Timeline {
    opened(&format!("cluster nodes=3 seed={seed}"))
}

/// Tries `tries` random inputs, of which `idle_percent` percent only let time pass.
pub fn act_at_random(timeline: &mut Timeline, seed: u64, tries: usize, idle: u64) {
    let (mut draws, mut sent) = (Prng::new(seed), 0);
    for _ in 0..tries {
        let input = random_input(&mut draws, 3, sent, idle);
        if timeline.push(input).is_ok() {
            sent = last_sent(timeline.events(), sent);
        }
    }
}

/// Returns a run with random inputs, including faults.
pub fn faulty_run(seed: u64, tries: usize) -> Timeline {
    let mut timeline = unstarted(seed);
    act_at_random(&mut timeline, seed, tries, 92);
    timeline
}

/// Returns the simulator and the events at the current position, which a seek must restore.
pub fn moment(timeline: &Timeline) -> (Lab, Vec<Event>) {
    (timeline.lab().clone(), timeline.events().to_vec())
}
