//! The swarm's runs, which have every setting and fault. Only the names of their writes differ.

use super::record::{change_name, name_of};
use cluster::input::{Input, NetworkInput, NodeInput, Request};
use std::collections::BTreeSet;
use swarm::{RUN_LENGTH, RandomRun, Recipe};
use timeline::Timeline;
use timeline::lab::Lab;

/// Gives every write its own text, by which the oracle knows it.
#[derive(Default)]
struct Names {
    writes: u64,
    changes: BTreeSet<String>,
}

/// The number of steps after which a run with lasting faults isolates its next node.
const CYCLE: u64 = 650;

pub(super) fn random(seed: u64) -> Timeline {
    adjusted(RandomRun::on_any_host(seed), |_, input| input)
}

/// Returns a run from random logs with steady writes, whose faults last long enough for bad periods
/// and repairs. By itself, the swarm heals the network much more often.
pub(super) fn with_lasting_faults(seed: u64) -> Timeline {
    let random = RandomRun::adjusted(seed, Recipe::Everything, None, |config| {
        swarm::random_hosts(seed, config);
        swarm::random_logs(seed, config);
        config.check_quorum |= !seed.is_multiple_of(4);
    });
    let nodes = random.cluster().node_count();
    adjusted(random, |step, input| match (step % CYCLE, input) {
        (10, _) => Input::Network(NetworkInput::Isolate { node: 1 + (seed + step) % nodes }),
        (11, _) => Input::load(3, None),
        (500, _) => Input::Network(NetworkInput::Heal),
        (_, Input::Network(NetworkInput::Heal) | Input::SetClock { .. }) => Input::Next,
        (_, input) => input,
    })
}

/// `adjust` gets the number of each of the swarm's inputs, and returns the input to use instead.
fn adjusted(mut random: RandomRun, adjust: impl Fn(u64, Input) -> Input) -> Timeline {
    let mut names = Names::default();
    let mut run = Timeline::new(Lab::Cluster(random.cluster().clone()));
    if random.config().bootstrap {
        let voters = random.config().voters.iter();
        names
            .changes
            .extend(voters.map(|id| format!("the membership change “make n{id} a voter”")));
    }
    let initial_entries = random.config().disks.iter().flat_map(|disk| &disk.entries);
    names.changes.extend(initial_entries.map(name_of));
    for step in 0..RUN_LENGTH as u64 {
        random.step_adjusted(|input| names.make_unique(adjust(step, input)));
    }
    for input in random.inputs() {
        // Many of the swarm's inputs are invalid on purpose.
        run.push(input.clone()).ok();
    }
    run
}

impl Names {
    fn make_unique(&mut self, input: Input) -> Input {
        let Input::Node(node, input) = input else { return input };
        self.writes += 1;
        let (key, value) = ("x".into(), self.writes.to_string().into());
        let ask = |request| NodeInput::Ask { request };
        let unique = match input {
            NodeInput::Propose { .. } => NodeInput::Propose { data: format!("x={value}").into() },
            NodeInput::Ask { request } => ask(match request {
                Request::Put { .. } => Request::Put { key, value },
                Request::Cas { expected, .. } => {
                    Request::Cas { key, expected: expected.or(Some("0".into())), value }
                }
                Request::Delete { .. } => Request::Delete { key: format!("y{value}").into() },
                Request::Get { mode, .. } => Request::Get { key, mode },
            }),
            NodeInput::ProposeConfChange { ref change }
                if !self.changes.insert(change_name(change)) =>
            {
                return Input::Next;
            }
            other => other,
        };
        Input::Node(node, unique)
    }
}
