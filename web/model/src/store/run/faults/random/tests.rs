//! Tests the random faults through the commands that they add to a run.

use crate::action::{Command, Time};
use crate::store::Store;
use cluster::input::{Input, NodeInput};
use test_support::sweep;

fn with_faults(seed: u64, own: &str) -> Store {
    let mut store = Store::fresh();
    store.open_script_text(&format!("cluster nodes=5 seed={seed}\ncampaign 1\nrun 500ms\n{own}"));
    store.reduce(Command::ToggleRandomFaults);
    store
}

/// Runs with faults for 20 s, and then until the last one is repaired. Returns their commands.
fn run_out(store: &mut Store) -> Vec<String> {
    (0..2).for_each(|_| store.complete(Time::Skip));
    store.reduce(Command::ToggleRandomFaults);
    store.complete(Time::Skip);
    let random = store
        .run
        .timeline
        .inputs()
        .interventions()
        .filter(|(at, _)| *at >= store.run.setup.start_position);
    random.map(|(_, input)| script::command_text(input)).collect()
}

#[test]
fn every_fault_is_undone_by_its_inverse_and_the_users_own_stay() {
    let commands = sweep::map(sweep::seeds(12), |seed| {
        let own = ["set loss=1%", "crash 5\nset fsync=50ms node=4\ncut 1->2"][seed as usize % 2];
        let mut store = with_faults(seed, own);
        let commands = run_out(&mut store);
        let faults = |store: &Store| {
            let cluster = store.lab().cluster().unwrap();
            (
                cluster.links(),
                Vec::from_iter(cluster.nodes().iter().map(|it| (it.up, cluster.fsync_ms(it.id)))),
            )
        };
        let after = faults(&store);
        store.reduce(Time::Seek(store.run.setup.start_position));
        assert_eq!(after, faults(&store), "{commands:?}");
        let touches_own = |it: &String| {
            it.ends_with(['4', '5']) || it.contains("1->2") || it.contains("partition")
        };
        assert!(
            commands.len() >= 4 && !(own.contains("cut") && commands.iter().any(touches_own)),
            "{commands:?}"
        );
        commands
    });
    let has = |word| commands.iter().flatten().any(|it| it.contains::<&str>(word));
    let kinds = ["crash", "restart", ") (", "partition (1,2,3,4,5)", "delay=", "fsync="];
    assert!(
        !has("heal")
            && !has("whole")
            && (!sweep::has_known_coverage() || kinds.into_iter().all(has)),
        "{commands:?}"
    );
}

#[test]
fn the_same_seed_gives_the_same_faults_in_play_and_in_a_skip() {
    let (mut skipped, mut played) = (with_faults(3, ""), with_faults(3, ""));
    skipped.complete(Time::Skip);
    played.reduce(Time::SetSpeed(crate::store::base::speed::Speed::new(2)));
    played.repeat(60, Time::Elapsed(100.0));
    let shared = played.run.timeline.inputs().common_prefix(skipped.run.timeline.inputs());
    assert_eq!(shared, skipped.run.timeline.len());
}

#[test]
fn a_node_that_the_user_has_taken_over_is_not_repaired() {
    let crashed = |store: &Store| store.lab().nodes().iter().find(|it| !it.up).map(|it| it.id);
    let mut store =
        (1..).map(|seed| with_faults(seed, "")).find(|it| crashed(it).is_some()).unwrap();
    let node = crashed(&store).unwrap();
    store.reduce(Input::Node(node, NodeInput::Restart));
    store.reduce(Input::Node(node, NodeInput::Crash));
    run_out(&mut store);
    assert_eq!(crashed(&store), Some(node));
}
