//! The swarm's runs, which have every setting and fault. Only the names of their writes differ.

use super::record::change_name;
use cluster::input::{Input, NodeInput, Request};
use std::collections::BTreeSet;
use swarm::{RUN_LENGTH, RandomRun};
use timeline::Timeline;
use timeline::lab::Lab;

/// Gives every write its own text, by which the oracle knows it.
#[derive(Default)]
struct Names {
    writes: u64,
    changes: BTreeSet<String>,
}

pub(super) fn random(seed: u64) -> Timeline {
    let (mut random, mut names) = (RandomRun::on_any_host(seed), Names::default());
    let mut run = Timeline::new(Lab::Cluster(random.cluster().clone()));
    if random.config().bootstrap {
        let voters = random.config().voters.iter();
        names
            .changes
            .extend(voters.map(|id| format!("the membership change “make n{id} a voter”")));
    }
    for _ in 0..RUN_LENGTH {
        random.step_adjusted(|input| names.make_unique(input));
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
