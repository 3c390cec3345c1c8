//! Runs simulated clusters with random inputs, checking all invariants.
//!
//! A seed determines both the cluster and the inputs. A run that violates an invariant can be
//! [shrunk](shrink) and [written as a script](script()). The crate does no I/O.
mod arrivals;
mod config;
mod hunt;
mod inputs;
mod logs;
mod machines;
mod plans;
mod search;
mod shrinking;

pub use config::{machines_config, random_hosts};
pub use hunt::Hunt;
pub use inputs::{last_message_id, random_input};
pub use logs::random_logs;
pub use machines::{random_machine_input, recovery};
pub use search::{Found, Search, SearchSpace};
pub use shrinking::{shrink, shrink_violation};

use arrivals::Arrivals;
use cluster::event::{Event, Violation};
use cluster::input::{Input, NodeInput};
use cluster::prng::Prng;
use cluster::rule::Rule;
use cluster::{Cluster, ClusterConfig};
use config::random_network_config;
use inputs::random_load;
use plans::Plan;
use timeline::Timeline;
use timeline::lab::Lab;

/// The maximum number of inputs in a run.
pub const RUN_LENGTH: usize = 2_000;

/// The PRNG stream that generates configurations and inputs.
const SWARM_STREAM: u64 = 2_000;
/// The PRNG stream of [`Plan::interrupt_catching_up`].
const INTERRUPTION_STREAM: u64 = SWARM_STREAM + 100;
/// The average number of random inputs between two such plans.
const INTERRUPTION_GAP: u64 = 500;
/// The same in a hunt.
const HUNT_GAP: u64 = 50;

/// The strategy for picking the random inputs of a run.
#[derive(Clone, Debug)]
pub enum Recipe {
    /// Picks any input, starting with the clock running. All seeds have network faults, and about
    /// half also have host faults.
    Everything,
    /// Picks inputs that are likely to violate an invariant when a rule is off, with the clock off.
    Hunt(Hunt),
    /// Picks a broad mix of inputs, to reach a state in which a condition holds.
    Search(SearchSpace),
}

/// A random run in progress. Each input is recorded before it is applied, so that it is not lost in
/// a panic.
#[derive(Clone, Debug)]
pub struct RandomRun {
    recipe: Recipe,
    rng: Prng,
    config: ClusterConfig,
    /// The simulator, which is always a [`Lab::Cluster`].
    lab: Lab,
    inputs: Vec<Input>,
    event_count: u64,
    /// The percentage of inputs that are [`Input::Next`].
    next_percent: u64,
    /// Whether the run includes host and disk faults.
    host_faults: bool,
    /// The id of the newest message.
    last_id: u64,
    planned: Plan,
    /// Decides when and how a node is interrupted while it catches up.
    interruptions: Prng,
    arrivals: Arrivals,
}

impl RandomRun {
    /// Creates a run without any inputs yet, optionally with one rule switched off.
    pub fn new(seed: u64, recipe: Recipe, rule_off: Option<Rule>) -> Self {
        Self::adjusted(seed, recipe, rule_off, |_| {})
    }

    /// Works like [`new`](Self::new) with [`Recipe::Everything`], and also picks
    /// [random hosts](random_hosts). Replay the inputs on a clone of the new run's cluster.
    pub fn on_any_host(seed: u64) -> Self {
        Self::adjusted(seed, Recipe::Everything, None, |config| random_hosts(seed, config))
    }

    /// Works like [`on_any_host`](Self::on_any_host), and also picks [initial logs](random_logs).
    pub fn from_any_start(seed: u64) -> Self {
        Self::adjusted(seed, Recipe::Everything, None, |config| {
            random_hosts(seed, config);
            random_logs(seed, config);
        })
    }

    /// Works like [`new`](Self::new), and lets `adjust` change the random configuration.
    pub fn adjusted(
        seed: u64,
        recipe: Recipe,
        rule_off: Option<Rule>,
        adjust: impl FnOnce(&mut ClusterConfig),
    ) -> Self {
        let mut rng = Prng::stream(seed, SWARM_STREAM);
        let host_faults = rng.below(2) == 0;
        let mut config = match &recipe {
            Recipe::Hunt(hunt) => hunt.config(seed),
            Recipe::Search(space) => space.config(&mut rng, seed, host_faults),
            Recipe::Everything if host_faults => machines_config(&mut rng, seed),
            Recipe::Everything => random_network_config(&mut rng, seed),
        };
        if let Some(rule) = rule_off {
            config.rules.set(rule, false);
        }
        adjust(&mut config);
        let cluster = Cluster::new(config.clone()).unwrap_or_else(|error| {
            panic!("seed {seed}: random configurations are valid: {error}")
        });
        let next_percent = 85 + rng.below(15);
        let mut planned = Plan::default();
        if matches!(recipe, Recipe::Everything) && config.async_writes && rng.below(2) == 0 {
            planned.extend(plans::group_commit(&cluster));
        }
        Self {
            next_percent,
            recipe,
            rng,
            config,
            lab: Lab::Cluster(cluster),
            inputs: Vec::new(),
            event_count: 0,
            host_faults,
            last_id: 0,
            planned,
            interruptions: Prng::stream(seed, INTERRUPTION_STREAM),
            arrivals: Arrivals::default(),
        }
    }

    /// Applies random inputs until any invariant is violated or the run has `length` inputs.
    pub fn play(&mut self, length: usize) {
        while self.inputs.len() < length && self.lab.violations().is_empty() {
            self.step();
        }
    }

    /// Picks, records and applies one random input, and returns its events.
    ///
    /// # Panics
    ///
    /// Panics if the simulator lets a message cross a cut link, or loses one on a link that is up.
    pub fn step(&mut self) -> Vec<Event> {
        self.step_adjusted(|input| input)
    }

    /// Works like [`step`](Self::step), and lets `adjust` change the random input.
    pub fn step_adjusted(&mut self, adjust: impl FnOnce(Input) -> Input) -> Vec<Event> {
        let input = adjust(self.next_input());
        self.inputs.push(input.clone());
        let events = self.lab.apply(&input);
        self.arrivals.check(expect_cluster(&self.lab), &events);
        self.event_count += events.len() as u64;
        self.last_id = last_message_id(&events, self.last_id);
        events
    }

    /// Takes the next planned input, or picks a random one according to the recipe. With host
    /// faults, it occasionally plans a [`recovery`] or the removal of the leader. If a crash can
    /// leave a node's disk behind its messages, it also plans such crashes.
    fn next_input(&mut self) -> Input {
        let (rng, cluster) = (&mut self.rng, expect_cluster(&self.lab));
        if let Recipe::Search(space) = &self.recipe {
            return space.next_input(rng, cluster, self.last_id);
        }
        if cluster.next_to_start().is_some() {
            return Input::Next;
        }
        if let Some(input) = self.planned.next_input(cluster) {
            return input;
        }
        let config = cluster.config();
        let gap = if let Recipe::Hunt(_) = self.recipe { HUNT_GAP } else { INTERRUPTION_GAP };
        if (config.async_writes || config.torn_tail) && self.interruptions.below(gap) == 0 {
            self.planned.interrupt_catching_up(&mut self.interruptions, cluster);
        }
        if let Recipe::Hunt(hunt) = &self.recipe {
            return hunt.next_input(rng, cluster);
        }
        let nodes = cluster.node_count();
        let is_host_input =
            self.host_faults && rng.below(100) >= self.next_percent && rng.below(2) == 0;
        match rng.below(150) {
            0 if self.host_faults => {
                self.planned.extend(recovery(cluster));
                if rng.below(8) == 0 {
                    self.planned.extend(plans::leader_removal(rng, cluster));
                }
                Input::Next
            }
            1..=5 => Input::Node(1 + rng.below(nodes), NodeInput::Propose { data: "k=v".into() }),
            6 if rng.below(4) == 0 => random_load(rng, nodes),
            _ if is_host_input => random_machine_input(rng, cluster),
            _ => random_input(rng, nodes, self.last_id, self.next_percent),
        }
    }

    /// Returns the configuration that the run started with.
    pub fn config(&self) -> &ClusterConfig {
        &self.config
    }

    /// Returns the cluster in its current state.
    pub fn cluster(&self) -> &Cluster {
        expect_cluster(&self.lab)
    }

    /// Returns all inputs so far, including rejected ones.
    pub fn inputs(&self) -> &[Input] {
        &self.inputs
    }

    /// Returns the number of events so far.
    pub fn event_count(&self) -> u64 {
        self.event_count
    }

    /// Returns the first invariant violation, if there is one.
    pub fn violation(&self) -> Option<&Violation> {
        self.lab.violations().first()
    }
}

fn expect_cluster(lab: &Lab) -> &Cluster {
    lab.cluster().expect("a random run always simulates a cluster")
}

/// Applies the inputs to a new cluster and returns the result, or `None` if the configuration is
/// invalid.
fn replay(config: &ClusterConfig, inputs: &[Input]) -> Option<Lab> {
    let mut lab = Lab::Cluster(Cluster::new(config.clone()).ok()?);
    for input in inputs {
        lab.apply(input);
    }
    Some(lab)
}

/// Returns whether the cluster has violated the named invariant so far.
pub fn violates(cluster: &Cluster, invariant: &str) -> bool {
    let violations = cluster.violations();
    violations.iter().any(|found| found.invariant == invariant)
}

fn ends_violated(mut cluster: Cluster, inputs: &[Input], invariant: &str) -> bool {
    inputs.iter().any(|input| {
        cluster.apply(input);
        violates(&cluster, invariant)
    })
}

/// Writes a run as a script, omitting rejected inputs. Returns an empty string if the configuration
/// is invalid.
pub fn script(config: &ClusterConfig, inputs: &[Input]) -> String {
    let Ok(cluster) = Cluster::new(config.clone()) else {
        return String::new();
    };
    let mut timeline = Timeline::new(Lab::Cluster(cluster));
    for input in inputs {
        // Rejected inputs are not recorded.
        drop(timeline.push(input.clone()));
    }
    script::write(&timeline)
}
