//! The runs that the tests analyse.

use cluster::Cluster;
use script::library;
use swarm::RandomRun;
use timeline::Timeline;
use timeline::lab::Lab;

/// The number of steps in a random run.
pub(crate) const RUN_LENGTH: usize = 600;

pub(crate) fn scenario(id: &str) -> Timeline {
    let source = library::source(id).expect("it is built in");
    script::open(source, &library::default_options(id)).expect("it runs")
}

pub(crate) fn random_run(seed: u64) -> Timeline {
    let mut run = RandomRun::on_any_host(seed);
    let mut timeline = Timeline::new(Lab::Cluster(Cluster::clone(run.cluster())));
    timeline.set_checkpoint_gap(50);
    run.play(RUN_LENGTH);
    for input in run.inputs() {
        // The run also lists the inputs that were rejected.
        let _ = timeline.push(input.clone());
    }
    timeline
}
