//! Tests of the logs under steady writes.
use super::*;
use std::collections::BTreeSet;

const CRASH: &str = "cluster nodes=5 seed=1\ncampaign 1\nrun 500ms\nload 10/s\nmark start\nrun 3s\ncrash 1\nrun 4s\nrestart 1\nrun 2s";

/// Checks that the lanes stay, and returns the place of the newest entry at some steps, for each
/// size of the pane.
fn places_of_newest_entry(script: &str) -> [Vec<i32>; 3] {
    let mut run = run_to_end(script);
    [APP, EMBED, PHONE].map(|size| {
        let (mut lanes, mut places) = (BTreeSet::new(), Vec::new());
        for position in (run.named("start").unwrap()..run.len()).step_by(53) {
            run.seek(position);
            let vm = checked(&of_run(&run), size);
            lanes.insert(Vec::from_iter(vm.lanes.iter().map(|lane| lane.top)));
            let longest = run.lab().nodes().into_iter().max_by_key(|it| it.log.last).unwrap();
            let newest = vm.lane(longest.id).all(Role::Cell).find(|it| it.id == longest.log.last);
            let area = first_box(newest.expect("the newest entry is not folded"));
            if longest.log.last > 15 {
                places.push(area.x);
            }
        }
        assert_eq!(lanes.len(), 1, "{size:?}");
        assert!(places.len() > 100, "{size:?}");
        places
    })
}

#[test]
fn the_lanes_stay_and_the_newest_entry_passes_through_fixed_columns() {
    let without_burst = script::pin_to_version(CRASH, cluster::SimulatorVersion::V4);
    for places in places_of_newest_entry(&without_burst) {
        assert!(places.iter().all(|x| *x == places[0]), "{places:?}");
    }
}

/// The writes that have waited for the election are appended at once. The logs then end at so many
/// indexes that the cells are narrower for a moment.
#[test]
fn a_burst_after_an_election_moves_no_lane_and_the_columns_only_briefly() {
    for places in places_of_newest_entry(CRASH) {
        assert!(places.iter().filter(|x| **x != places[0]).count() <= 2, "{places:?}");
    }
}

#[test]
fn a_state_machine_with_one_line_shows_its_newest_value() {
    let run = run_to_end("cluster nodes=7 seed=1\ncampaign 1\nrun 500ms\nload 1/s\nrun 5900ms");
    let vm = checked(&of_run(&run), PaneSize::new(860.0, 420.0));
    let machines = Vec::from_iter(vm.all(Role::Machine).map(Group::words));
    assert!(machines.len() == 7 && machines.iter().all(|it| it.contains("e=1")), "{machines:?}");
}
