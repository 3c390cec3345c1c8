//! Deprecated aliases that keep the former names of public items compiling.
use crate::{Hunt, RandomRun, last_message_id, run_violates, violates};
use cluster::event::Event;
use cluster::input::Input;
use cluster::rule::Rule;
use cluster::{Cluster, ClusterConfig};

/// The former name of [`Hunt::for_rule`].
#[deprecated(note = "renamed to `Hunt::for_rule`")]
pub fn hunt_of(rule: Rule) -> Hunt {
    Hunt::for_rule(rule)
}

/// The former name of [`last_message_id`].
#[deprecated(note = "renamed to `last_message_id`")]
pub fn last_sent(events: &[Event], last: u64) -> u64 {
    last_message_id(events, last)
}

/// The former name of [`violates`].
#[deprecated(note = "renamed to `violates`")]
pub fn breaks(cluster: &Cluster, invariant: &str) -> bool {
    violates(cluster, invariant)
}

/// The former name of [`run_violates`].
#[deprecated(note = "renamed to `run_violates`")]
pub fn run_breaks(config: &ClusterConfig, inputs: &[Input], invariant: &str) -> bool {
    run_violates(config, inputs, invariant)
}

impl RandomRun {
    /// The former name of [`RandomRun::play_until_violated`].
    #[deprecated(note = "renamed to `RandomRun::play_until_violated`")]
    pub fn play_until_broken(&mut self, invariant: &str, length: usize) -> bool {
        self.play_until_violated(invariant, length)
    }

    /// The former name of [`RandomRun::event_count`].
    #[deprecated(note = "renamed to `RandomRun::event_count`")]
    pub fn events(&self) -> u64 {
        self.event_count()
    }
}
