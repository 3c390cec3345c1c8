//! Tests that each rule has a saved run that violates an invariant with the rule off, and none with
//! the rule on.
use cluster::Cluster;
use cluster::rule::Rule;
use script::{OpenOptions, play};
use std::path::Path;
use swarm::{Hunt, RandomRun, Recipe};
use test_support::sweep;

/// Returns the script of the saved run that violates an invariant with `rule` off.
pub(crate) fn saved_run(rule: Rule) -> String {
    let directory = Path::new(env!("CARGO_MANIFEST_DIR")).join("../scenarios/modified");
    let path = directory.join(format!("{rule}.raft"));
    std::fs::read_to_string(path).unwrap_or_else(|error| panic!("{rule}: {error}"))
}

#[test]
fn saved_runs_violate_their_invariant_only_without_the_rule() {
    for rule in Rule::ALL {
        let text = saved_run(rule);
        let mut run = play(&text, &OpenOptions::default())
            .unwrap_or_else(|errors| panic!("{rule}: {}", errors[0]));
        let invariant = Hunt::for_rule(rule).invariant;
        assert!(text.ends_with(&format!("expect violated({invariant})\n")), "{rule}");
        assert!(run.timeline.lab().rules().off().eq([rule]));

        run.timeline.seek(0);
        let cluster = run.timeline.lab().cluster().expect("the script runs a cluster");
        let mut config = cluster.config().clone();
        config.rules.set(rule, true);
        let mut unmodified = Cluster::new(config).expect("the configuration is valid");
        while run.timeline.position() < run.timeline.len() && run.timeline.step() {
            unmodified.apply(&run.timeline.last_input().expect("a step has an input"));
            assert_eq!(unmodified.violations(), [], "{rule}");
        }
    }
}

#[test]
fn hunts_with_all_rules_find_no_violation() {
    for rule in Rule::ALL {
        for seed in sweep::seeds(20) {
            let mut run = RandomRun::new(seed, Recipe::Hunt(Hunt::for_rule(rule)), None);
            run.play(600);
            assert_eq!(run.violation(), None, "{rule}, seed {seed}");
        }
    }
}

#[test]
fn a_hunt_finds_and_shrinks_a_violation() {
    let rule = Rule::PersistBeforeSend;
    let hunt = Hunt::for_rule(rule);
    let found = (0..200).find_map(|seed| {
        let mut run = RandomRun::new(seed, Recipe::Hunt(hunt), Some(rule));
        while run.inputs().len() < 600 && !swarm::violates(run.cluster(), hunt.invariant) {
            run.step();
        }
        swarm::violates(run.cluster(), hunt.invariant).then_some(run)
    });
    let run = found.expect("some seed violates the invariant");
    let fails = |config: &_, inputs: &[_]| {
        let mut cluster = cluster::Cluster::new(cluster::ClusterConfig::clone(config)).unwrap();
        inputs.iter().for_each(|input| drop(cluster.apply(input)));
        swarm::violates(&cluster, hunt.invariant)
    };
    let (config, inputs) = swarm::shrink(run.config(), run.inputs(), fails);
    assert!(fails(&config, &inputs) && inputs.len() < run.inputs().len());
    for left_out in 0..inputs.len() {
        let rest = [&inputs[..left_out], &inputs[left_out + 1..]].concat();
        assert!(!fails(&config, &rest), "input {left_out} could be left out");
    }
    let text = swarm::script(&config, &inputs);
    let again = play(&text, &OpenOptions::default()).expect("the written script runs");
    let cluster = again.timeline.lab().cluster().expect("the script runs a cluster");
    assert!(swarm::violates(cluster, hunt.invariant));
}

#[test]
fn the_hunts_for_the_bugs_of_etcd_find_them_only_without_the_fix() {
    for rule in [Rule::PersistBeforeCampaign, Rule::OneUnappliedChange] {
        let hunt = Hunt::for_rule(rule);
        let violates = |seed, rule_off| {
            let mut run = RandomRun::new(seed, Recipe::Hunt(hunt), rule_off);
            run.play(2_500);
            run.violation().is_some()
        };
        let seed = (0..100).find(|seed| violates(*seed, Some(rule)));
        let seed = seed.expect("some seed has the bug");
        for seed in sweep::seeds(100).into_iter().chain([seed]) {
            assert!(!violates(seed, None), "{rule}, seed {seed}");
        }
    }
}
