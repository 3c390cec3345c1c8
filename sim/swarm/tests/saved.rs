//! Tests that runs can be saved as scripts and opened again.
use cluster::input::{Input, NodeInput};
use cluster::prng::Prng;
use cluster::{Cluster, ClusterConfig};
use proptest::prelude::*;
use script::{OpenOptions, format, library, open, write};
use swarm::{last_message_id, machines_config, random_input, random_machine_input};
use test_support::sweep;
use timeline::Timeline;
use timeline::lab::Lab;

/// Returns a run with some marks and with random inputs of every kind, many of them rejected.
fn random_timeline(seed: u64, count: usize) -> Timeline {
    let mut rng = Prng::new(seed);
    let config = machines_config(&mut rng, seed);
    let cluster = Cluster::new(config).expect("the configuration is valid");
    let mut timeline = Timeline::new(Lab::Cluster(cluster));
    let mut sent = 0;
    for at in 0..count {
        let cluster = timeline.lab().cluster().expect("the simulator is a cluster");
        let input = match rng.below(6) {
            0 => random_machine_input(&mut rng, cluster),
            _ => random_input(&mut rng, cluster.node_count(), sent, 70),
        };
        let _rejected = timeline.push(input);
        sent = last_message_id(timeline.events(), sent);
        if at % 97 == 0 {
            timeline.name_position(&format!("mark {at}"));
        }
    }
    timeline
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: sweep::cases(48),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn runs_survive_saving(seed: u64) {
        let saved = random_timeline(seed, 500);
        let text = write(&saved);
        let opened = open(&text, &OpenOptions::default());
        let opened = opened.map_err(|error| TestCaseError::fail(format!("{error}\n{text}")))?;
        prop_assert_eq!(saved.inputs(), opened.inputs());
        prop_assert_eq!(saved.lab(), opened.lab());
        prop_assert_eq!(saved.names(), opened.names());
        prop_assert_eq!(format(&text), Ok(text));
        // The web app saves the other branches input by input.
        for input in saved.inputs().iter().chain([Input::Wait { ms: 1_500 }]) {
            let command = script::command_text(&input);
            prop_assert_eq!(script::parse_command_text(&command), Some(input), "{}", command);
        }
    }
}

#[test]
fn a_message_to_a_member_without_a_machine_is_saved() {
    let text =
        "cluster nodes=3 seed=1\nrun 2s\npropose-conf-change leader v6\nrun 300ms\nhold to=6\n";
    let run = open(text, &OpenOptions::default()).expect("the script runs");
    let written = write(&run);
    assert!(written.contains("to=6"), "{written}");
    open(&written, &OpenOptions::default()).expect("the saved script runs");
}

#[test]
fn saving_writes_the_entire_run_from_any_position() {
    for id in library::ALL {
        let source = library::source(id).expect(id);
        let mut timeline = open(source, &OpenOptions::default()).expect("the script runs");
        let text = write(&timeline);
        timeline.seek(timeline.len() / 2);
        assert_eq!(write(&timeline), text, "{id}");
        let opened = open(&text, &OpenOptions::default()).expect("the script runs");
        timeline.seek(usize::MAX);
        assert!(timeline.lab() == opened.lab(), "{id}");
    }
}

#[test]
fn repeated_steps_are_combined() {
    let cluster = Cluster::new(ClusterConfig::with_nodes(3, 4)).expect("a valid configuration");
    let mut timeline = Timeline::new(Lab::Cluster(cluster));
    for input in [Input::Next, Input::Next, Input::Node(2, NodeInput::Crash), Input::Next] {
        timeline.push(input).expect("the input is valid");
    }
    assert_eq!(write(&timeline), "cluster nodes=3 seed=4\nrun 89ms\ncrash 2\nrun 70ms\n");
}
