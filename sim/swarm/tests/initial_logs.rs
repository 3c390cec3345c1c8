//! Tests safety and liveness of nodes whose logs have several uncommitted membership changes.
use cluster::input::Input;
use cluster::{Cluster, ClusterConfig, Disk, SimulatorVersion};
use raft_core::Entry;
use script::{OpenOptions, play};
use swarm::{RUN_LENGTH, RandomRun, Recipe, random_hosts, random_logs};
use test_support::sweep;

const UNSAFE_COMMIT: &str = "committed-is-durable";

fn random_run(seed: u64, version: SimulatorVersion) -> RandomRun {
    let mut run = RandomRun::adjusted(seed, Recipe::Everything, None, |config| {
        random_hosts(seed, config);
        random_logs(seed, config);
        config.version = version;
    });
    run.play(RUN_LENGTH);
    run
}

#[track_caller]
fn assert_passes(source: &str) {
    if let Err(errors) = play(source, &OpenOptions::default()) {
        panic!("{}\n{source}", errors[0]);
    }
}

#[test]
fn the_unsafe_commit_of_simulator_version_5_is_found_and_written_as_a_script() {
    let mut runs = (0..100).map(|seed| (seed, random_run(seed, SimulatorVersion::V5)));
    let found = runs.find(|(_, run)| swarm::violates(run.cluster(), UNSAFE_COMMIT));
    let (seed, run) = found.expect("some run has the fault");
    assert_eq!(random_run(seed, SimulatorVersion::default()).violation(), None, "seed {seed}");

    let (config, inputs) = swarm::shrink_violation(run.config(), run.inputs(), UNSAFE_COMMIT);
    let source = swarm::script(&config, &inputs);
    assert_passes(&format!("{source}expect violated({UNSAFE_COMMIT})"));
}

#[test]
fn an_isolated_node_commits_none_of_its_changes() {
    for (version, expected) in [(5, "committed(1) == 2"), (6, "committed(1) == 1")] {
        let is_safe = if version == 5 { "violated" } else { "!violated" };
        assert_passes(&format!(
            "cluster voters=(1,2,3) learners=(4,5) clock=off simulator={version}
            disk 1 1: 1+v4 1+v5 commit=1\ndisk 2 1: commit=1\ndisk 3 1: commit=1
            isolate 1\ncampaign 1\nstabilize\nexpect {expected}
            campaign 2\nstabilize\nexpect leader == 2 && {is_safe}"
        ));
    }
}

/// If n2 declined to campaign, there would be no leader, because n3 and n4 need its vote.
#[test]
fn a_node_that_has_lost_its_commit_index_is_elected_if_it_has_the_longest_log() {
    let options = ["", "prevote=true checkquorum=true", "async-writes=true", "host=etcdserver"];
    for (seed, options) in (1..=5).flat_map(|seed| options.map(|it| (seed, it))) {
        // n4 is a learner in one case, and unknown to n2 in the other.
        for members in ["voters=(1,2,3) learners=(4,5)", "voters=(1,2,3)"] {
            assert_passes(&format!(
                "cluster nodes=5 seed={seed} {options}
                disk 1 1: 1+v4 1+r1 commit=2 {members}\ndisk 2 1: 1+v4 1+r1 commit=1 {members}
                disk 3 1: 1+v4 commit=2 {members}\ndisk 4 1: 1+v4 commit=2 {members}
                disk 5 {members}\ncrash 1\ncrash 5\nrun 20s
                put 3 x=1\nrun 1s\nexpect answered(1) && voters(3) == (2,3,4) && !violated"
            ));
        }
    }
}

/// Returns whether some node commits an entry that no initial log has, within a minute.
fn makes_progress(config: &ClusterConfig) -> bool {
    let initial_term = config.disks.iter().map(|disk| disk.state.term).max();
    let mut cluster = Cluster::new(config.clone()).expect("the configuration is valid");
    let has_new_commit = |cluster: &Cluster| {
        let log = cluster.leader().and_then(|id| cluster.raft(id)).map(|raft| raft.log());
        log.and_then(|log| log.term(log.committed()).ok()) > initial_term
    };
    while cluster.now_ms() < 60_000 && !has_new_commit(&cluster) {
        cluster.apply(&Input::Next);
    }
    has_new_commit(&cluster)
}

#[test]
fn connected_nodes_with_the_same_changes_elect_a_leader() {
    // In these, the node with the longest log is removed or demoted, and then a voter again.
    let once_stalled = [666, 990, 1_251, 1_391];
    sweep::map(sweep::seeds(2_000).chain(once_stalled), |seed| {
        let mut config = ClusterConfig {
            pre_vote: seed % 2 == 0,
            step_down_on_removal: seed % 3 == 0,
            ..ClusterConfig::with_nodes(1 + seed % 5, seed)
        };
        random_logs(seed, &mut config);
        let Some(Disk { entries, state, .. }) = config.disks.first().cloned() else {
            return;
        };
        for disk in &mut config.disks {
            (disk.entries, disk.state) = (entries.clone(), state);
        }
        // Any node can have the longest log, also a learner.
        let longest = seed as usize / 5 % config.disks.len();
        let (term, index) = (state.term, entries.len() as u64 + 1);
        config.disks[longest].entries.push(Entry { term, index, ..Entry::default() });
        assert!(makes_progress(&config), "seed {seed}");
    });
}

#[test]
fn a_learner_with_the_longest_log_campaigns_if_the_voters_need_its_vote() {
    assert_passes(
        "cluster voters=(1,2,3) learners=(4,5)
        disk 1 1+v4 1+v5\ndisk 2 1+v4 1+v5\ndisk 4 1+v4 1+v5 1:x=1\ncrash 3\ncrash 5\nrun 20s
        expect leader == 4 && committed(1) == 4 && !violated",
    );
}
