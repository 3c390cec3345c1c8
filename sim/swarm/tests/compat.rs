//! Tests that the former names of public items still compile under their old paths.
#![allow(deprecated)]
use cluster::rule::Rule;
use swarm::{RandomRun, Recipe, breaks, hunt_of, last_sent, run_breaks};

#[test]
fn former_names_still_work() {
    let hunt = hunt_of(Rule::PersistVote);
    let mut run = RandomRun::new(1, Recipe::Hunt(hunt), None);
    assert!(!run.play_until_broken(hunt.invariant, 100));
    assert!(!breaks(run.cluster(), hunt.invariant));
    assert!(!run_breaks(run.config(), run.inputs(), hunt.invariant));
    assert_eq!(run.events(), run.event_count());
    assert_eq!(last_sent(&[], 7), 7);
}
