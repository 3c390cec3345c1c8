//! Test fixtures: real runs at known positions.
#[cfg(test)]
mod long_logs;
pub mod moves;
pub mod oracle;
pub mod overlaps;
pub mod reading;

#[cfg(test)]
pub(crate) use long_logs::{long_logs, long_logs_context};

use crate::request::layers::Layers;
use cluster::input::{Input, NodeInput};
use cluster::prng::Prng;
use raft_core::{NodeId, ProbeStrategy};
use script::{self, OpenOptions, library};
use timeline::Timeline;

/// Returns a cluster that has just elected a leader.
pub fn elected_cluster(nodes: u64) -> Timeline {
    script::fresh_cluster(nodes, 7, ProbeStrategy::TermHint).expect("the opening scenario runs")
}

/// Returns the cluster of the paper's Figure 7, just after n1 is elected.
pub fn figure_7() -> Timeline {
    let source = library::source("figure-7").expect("figure 7 is built in");
    let mut run = script::open(source, &OpenOptions::default()).expect("figure 7 runs");
    run.seek(run.named("elected").expect("the election has a mark"));
    run
}

/// Returns the id of the current leader.
pub fn leader(run: &Timeline) -> NodeId {
    status::leader(&run.lab().nodes()).expect("there is a leader").id
}

pub fn push_input(run: &mut Timeline, input: Input) {
    run.push(input).expect("the input applies");
}

pub fn propose(run: &mut Timeline, node: NodeId, data: &str) {
    let data = data.into();
    push_input(run, Input::Node(node, NodeInput::Propose { data }));
}

/// Returns a three-node cluster whose leader has just received a proposal, and the leader's id.
pub fn cluster_with_proposal(data: &str) -> (Timeline, NodeId) {
    let mut run = elected_cluster(3);
    let node = leader(&run);
    propose(&mut run, node, data);
    (run, node)
}

/// Steps until an event satisfies `predicate`. Panics if none does.
#[cfg(test)]
pub(crate) fn step_until_event(
    run: &mut Timeline,
    predicate: impl Fn(&cluster::event::Event) -> bool,
) {
    for _ in 0..2_000 {
        assert!(run.step_until(timeline::Stop::Input), "the run has another step");
        if run.events().iter().any(&predicate) {
            return;
        }
    }
    panic!("no such event in 2,000 steps");
}

/// Returns some of the `layers`. Some results have few of them, and some nearly all.
pub fn random_layers(rng: &mut Prng, layers: Layers) -> Layers {
    let tenths = [2, 5, 9][rng.below(3) as usize];
    layers.iter().filter(|_| rng.below(10) < tenths).collect()
}
